"""A story from a feed's entry counts as edited only if the outlet has changed the entry, however we clean it."""

import asyncio
import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from html import escape

import pytest
import time_machine

from aggregator.config import Config
from aggregator.crawl.discovery.article import page_from_feed
from aggregator.crawl.discovery.feeds import parse_feed
from aggregator.crawl.discovery.sitemaps import parse_sitemap
from aggregator.model import Page
from aggregator.pipeline.archive.runs import ArchiveWriter, read_records
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.posts.same_post import has_fetch
from aggregator.pipeline.rechecks.edit_check import EditChecker
from aggregator.revisions.merge import merge_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")
START = datetime(2026, 11, 23, tzinfo=UTC)
URL, TITLE = "https://news.example/2026/nova-vale-buys-a-ferry", "Nova Vale buys a ferry and moves in"
SUMMARY = "Nova Vale has bought a retired river ferry and lives on it with two dogs."
ADDITION = "The singer owes the harbour 900 pounds, according to a neighbour."
CAPTION = "Nova Vale waves from the quay in Leeds on Monday."
MORE = f' <a href="{URL}">Continue reading {TITLE}</a>'


def rss(summary=SUMMARY + MORE, title=TITLE, extra=""):
    picture = f'<media:content url="/a.jpg"><media:description>{CAPTION}</media:description></media:content>'
    entry = f"<title>{title}</title><link>{URL}</link>{picture}<description>{escape(summary)}</description>{extra}"
    feed = (
        f'<rss version="2.0" xmlns:media="http://search.yahoo.com/mrss/"><channel><item>{entry}</item></channel></rss>'
    )
    return parse_feed(feed.encode(), URL)[0]


def json_feed(summary=SUMMARY):
    return parse_feed(json.dumps({"items": [{"url": URL, "title": TITLE, "summary": summary}]}).encode(), URL)[0]


def wordpress(summary=SUMMARY):
    post = {"link": URL, "title": {"rendered": TITLE}, "excerpt": {"rendered": summary}}
    return parse_feed(json.dumps([post]).encode(), URL)[0]


def cleaned_as(link, **fields):
    """The link as another release would have cleaned it."""
    return replace(link, headline=replace(link.headline, **fields))


def without_checksum(link, **fields):
    return cleaned_as(link, checksum="", original_title="", original_summaries=(), **fields)


class History:
    """One story, with its archive. It stands in for the index and the workers."""

    def __init__(self, archive):
        self.archive = archive
        self.story = None
        self.hours = 0
        self.pipeline = ReadPipeline.of(Config.load())

    def get(self, ids):
        return [self.story] * len(ids)

    async def read(self, page):
        return self.pipeline.read(page).story

    def crawl(self, *links):
        for link in links:
            self.hours += 1
            now = START + timedelta(hours=self.hours)
            page = page_from_feed(URL, "news", now, link.headline, link.text)
            page = page or Page(URL, b"", "news", now, 403, headline=link.headline)
            with time_machine.travel(now, tick=False), ArchiveWriter(self.archive) as writer:
                writer.write(page)
            self._index(page)
        return self.story

    def replay(self, step=1):
        for path in sorted(self.archive.glob("done/*"))[::step]:
            for record in read_records(path):
                self._index(record.page)
        return self.story

    def _index(self, page):
        item = replace(Item.of(page), story=self.pipeline.read(page).story)
        checked = asyncio.run(EditChecker(self, self, self.archive, lambda story, topics: None).check(item))
        if not has_fetch(checked, item.read):
            checked = replace(checked, fetches=(*checked.fetches, item.to_fetch()))
        self.story = merge_story(self.story, checked)


@pytest.fixture
def history(tmp_path):
    return History(tmp_path / "archive")


def list_kinds(story):
    return [edit.kind for edit in story.edits]


@pytest.mark.parametrize("make_link", [rss, json_feed, wordpress])
@pytest.mark.parametrize("fields", [{"summary": "Nova Vale"}, {"summary": ADDITION}, {"title": f"{TITLE} - News"}])
def test_any_change_of_cleaning_replaces_the_text_without_a_revision(history, make_link, fields):
    story = history.crawl(cleaned_as(make_link(), **fields), make_link())
    assert (story.title, story.body, story.revision) == (TITLE, SUMMARY, 1)


def test_that_holds_for_a_feeds_full_text(history):
    text = "".join(f"<p>On day {day}, {SUMMARY}</p>" for day in range(8))
    link = rss(extra=f"<content:encoded>{escape(text)}</content:encoded>")
    story = history.crawl(replace(link, text=f"{link.text}<p>{ADDITION}</p>"), link)
    assert (story.body.count(SUMMARY), ADDITION in story.body, story.revision) == (8, False, 1)


def test_that_holds_for_a_sitemaps_title(history):
    entry = f'<url><loc>{URL}</loc><news:news xmlns:news="news"><news:title>{TITLE}</news:title></news:news></url>'
    (link,) = parse_sitemap(f"<urlset>{entry}</urlset>".encode(), URL, 10_000).links
    assert history.crawl(cleaned_as(link, title=f"{TITLE} - News"), link).revision == 1


def test_that_holds_while_comments_are_counted_and_after_the_entry_has_changed_elsewhere(history):
    first, second, third = rss(), *(rss(extra=f"<category>A</category><thr:total>{n}</thr:total>") for n in (1, 2))
    story = history.crawl(cleaned_as(first, summary=ADDITION), cleaned_as(second, summary=ADDITION), third)
    assert (story.body, story.revision) == (SUMMARY, 1)


@pytest.mark.parametrize("old_summary", [SUMMARY + MORE, CAPTION])
def test_a_text_without_a_checksum_is_no_revision_if_the_entry_still_has_it(history, old_summary):
    old = without_checksum(rss(), summary=old_summary)
    stories = [history.crawl(old, old, rss()), history.replay(-1), history.replay()]
    history.story = None
    stories.append(history.replay())
    assert [story.revision for story in stories] == [1, 1, 1, 1]
    assert stories[-1].body == SUMMARY


def test_a_false_mark_of_an_earlier_release_goes_with_the_next_fetch(history):
    assert list_kinds(history.crawl(without_checksum(rss(), summary=CAPTION), without_checksum(rss()))) == ["silent"]
    assert list_kinds(history.crawl(rss())) == []


@pytest.mark.parametrize("as_stored", [cleaned_as, without_checksum])
@pytest.mark.parametrize("old_summary", [SUMMARY, SUMMARY + MORE])
@pytest.mark.parametrize(
    "change",
    [
        {"summary": SUMMARY.replace("two", "40") + MORE},
        {"summary": f"{SUMMARY} {ADDITION}{MORE}"},
        {"summary": f"<p>{SUMMARY}</p><p>{ADDITION}</p>{MORE}"},
        {"summary": f"Nova Vale has bought a retired river ferry.{MORE}"},
        {"title": f"{TITLE} with Theo Marsh"},
        {"title": "Nova Vale buys a ferry"},
    ],
)
@pytest.mark.slow
def test_a_real_edit_is_found_during_an_upgrade(history, as_stored, old_summary, change):
    assert list_kinds(history.crawl(as_stored(rss(), summary=old_summary), rss(**change))) == ["silent"]


def test_an_earlier_edit_survives_a_change_of_cleaning(history):
    edited = rss(f"{ADDITION}{MORE}")
    story = history.crawl(rss(), cleaned_as(edited, summary=ADDITION + MORE), edited)
    assert [text.body for text in (*story.revisions, story)] == [SUMMARY, ADDITION]


def test_an_old_text_that_a_changed_entry_still_has_is_kept_without_a_mark(history):
    history.crawl(cleaned_as(rss(), summary=CAPTION), rss(extra="<category>Boats</category>"))
    assert list_kinds(history.story) == list_kinds(history.replay()) == ["unverified"]


@pytest.mark.parametrize("as_stored", [cleaned_as, without_checksum])
def test_a_real_edit_after_a_change_of_cleaning_is_compared_with_the_newly_cleaned_text(history, as_stored):
    edited = history.crawl(as_stored(rss(), summary=CAPTION), rss(), rss(ADDITION))
    for story in (edited, history.replay(), history.replay(-1)):
        assert [text.body for text in (*story.revisions, story)] == [SUMMARY, ADDITION]
        assert list_kinds(story) == ["silent"]


@pytest.mark.parametrize("step", [1, -1])
def test_another_decoding_of_an_entry_is_no_edit(history, step):
    titles = ["Zoë Müller buys a ferry and moves in", "Zo\ufffd M\ufffdller buys a ferry and moves in"][::step]
    assert list_kinds(history.crawl(*(rss(title=title) for title in titles))) == ["unverified"]


def test_an_edit_in_another_alphabet_is_still_one(history):
    story = history.crawl(rss(title="Певица купила старый паром"), rss(title="Певица продала новый маяк"))
    assert list_kinds(story) not in ([], ["unverified"])
