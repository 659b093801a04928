"""Pages and feed entries whose text is hidden, cut off, or mixed with other text."""

import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.config import Config
from aggregator.crawl.discovery.feeds import parse_feed
from aggregator.model import HEADLINE, Headline, Page
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.pipeline.items.item import Item
from aggregator.revisions.merge import merge_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")
URL, TITLE = "https://news.example/2026/nova-vale-buys-a-ferry", "Nova Vale buys a ferry and moves in"
PARAGRAPHS = (
    "Nova Vale has bought a retired river ferry and lives on it with two dogs, the singer said on Monday morning.",
    "The boat carried cars across the river for thirty years, until a new bridge took all of its passengers away.",
    "She plans to turn the lower deck into a studio, and to record her next album there before the winter comes.",
    "Her neighbours in the harbour have asked her to rehearse only by day, because the walls are made of thin steel.",
)
TEXT = "".join(f"<p>{paragraph}</p>" for paragraph in PARAGRAPHS)
TEASERS = '<a href="/other"><figure><img src="/other.jpg"></figure></a>' * 5


def read(content, end="</article></body></html>", hour=0):
    html = f'<html lang="en"><title>{TITLE}</title><body><article><h1>{TITLE}</h1>{content}{end}'
    at = datetime(2026, 11, 23, tzinfo=UTC) + timedelta(hours=hour)
    page = Page(URL, html.encode(), "news", at, listed=at, headline=Headline(TITLE))
    item = replace(Item.of(page), story=ReadPipeline.of(Config.load()).read(page).story)
    return replace(item.read, fetches=(item.to_fetch(),))


def test_text_in_data_with_a_nested_headline_is_read():
    data = {"headlines": {"basic": TITLE}, "blocks": [{"content": paragraph} for paragraph in PARAGRAPHS]}
    assert read(f"{TEASERS}<script>page={json.dumps(data)};</script>").body == "\n\n".join(PARAGRAPHS)


@pytest.mark.parametrize("content", [TEASERS, "<video></video>"])
def test_a_listed_story_without_text_keeps_its_headline(content):
    assert read(content).kind == HEADLINE


def test_the_headline_of_a_paywall_is_not_free():
    story = read(f"<p>{PARAGRAPHS[0]}</p><p>Subscribe to read the rest of this story.</p>")
    assert (story.kind, story.is_free) == (HEADLINE, False)


def test_a_hover_card_is_no_part_of_its_sentence():
    name = '<span class="tooltip">Nova Vale<span class="tooltip-content">Theo Marsh sues his tailor</span></span>'
    assert read(TEXT.replace("Nova Vale", name)).body == "\n\n".join(PARAGRAPHS)


@pytest.mark.parametrize("hour", [0, 2], ids=["before the whole page", "after it"])
def test_a_page_that_broke_off_is_no_edit(hour):
    whole = read(TEXT, hour=1)
    story = merge_story(merge_story(None, whole), read(TEXT[:-70], end="", hour=hour))
    assert (story.body, story.edits) == (whole.body, ())


def test_a_site_that_never_closes_its_pages_can_still_edit_them():
    story = merge_story(merge_story(None, read(TEXT, end="")), read(TEXT.rpartition("<p>")[0], end="", hour=1))
    assert [edit.kind for edit in story.edits] == ["silent"]


@pytest.mark.parametrize(
    ("description", "summary"),
    [
        ("She sails.", "She sails."),
        (f'She sails… <a href="{URL}#more">Weiterlesen <b>→</b></a>', "She sails…"),
        (f'She sails <a href="{URL}">her ferry</a>.', f'She sails <a href="{URL}">her ferry</a>.'),
    ],
)
def test_a_feeds_summary_has_no_caption_and_no_link_to_read_on(description, summary):
    picture = '<media:content url="/a.jpg"><media:description>On a quay.</media:description></media:content>'
    entry = f"<title>{TITLE}</title><link>{URL}</link>{picture}<description><![CDATA[{description}]]></description>"
    feed = (
        f'<rss version="2.0" xmlns:media="http://search.yahoo.com/mrss/"><channel><item>{entry}</item></channel></rss>'
    )
    assert parse_feed(feed.encode(), "https://news.example/feed")[0].headline.summary.strip() == summary


@pytest.mark.parametrize("end", ["", "</article><footer>News</footer>", "</article><script></script>"])
def test_a_paragraph_that_is_removed_after_a_list_on_an_unclosed_page_is_an_edit(end):
    kept = f"{TEXT}<ul><li>Leeds on 3 March at the old corn exchange</li><li>Hull on 5 March in the town hall</li></ul>"
    claim = "<p>A neighbour claimed that the singer had never paid for the ferry, and that the harbour knew.</p>"
    story = merge_story(merge_story(None, read(kept + claim, end)), read(kept, end, hour=1))
    assert [edit.kind for edit in story.edits] == ["silent"]


@pytest.mark.parametrize("end", ["</article><footer>News</footer>", "</article></main><p>News"])
def test_a_page_whose_content_has_ended_did_not_break_off(end):
    shortened = TEXT.replace(", because the walls are made of thin steel.", "")
    story = merge_story(merge_story(None, read(TEXT)), read(shortened, end, hour=1))
    assert story.body.endswith("only by day")


def test_a_page_of_a_site_that_never_closes_them_can_still_break_off():
    story = merge_story(merge_story(None, read(TEXT, end="")), read(TEXT[:-70], end="", hour=1))
    assert story.edits == ()
