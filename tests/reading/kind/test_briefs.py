"""Short pages that declare no article."""

from dataclasses import replace
from datetime import timedelta
from functools import reduce
from itertools import permutations

import pytest

from aggregator.config import Config
from aggregator.drops import Consent, Drop, Listing, NoText, Video
from aggregator.model import HEADLINE, Headline
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.revisions.marks import story_marks
from aggregator.revisions.merge import merge_story, retag
from tests.support.pages import FETCHED, PARAGRAPHS, TITLE, URL, make_article, make_page

pytestmark = pytest.mark.usefixtures("small_gazetteer")
BRIEF = "Mira Solano has bought a lighthouse, her manager told the Glitter Post on Thursday evening."
NOTICE_TITLE = "Glitter Post is down for maintenance"
NOTICE = "Glitter Post is undergoing scheduled maintenance, and will be back online within the hour or soon after."
FULL = " ".join(PARAGRAPHS[:2])
OTHER_WORDS_URL = "https://lantern.example/news/tower-of-the-week/"
NOT_FREE = '<script type="application/ld+json">{"@type": "WebPage", "isAccessibleForFree": false}</script>'


def read(text=BRIEF, extra="", title=TITLE, url=URL, hour=0, **fields):
    markup = make_article(f"<p>{text}</p>", after=extra).replace(TITLE, title)
    page = replace(make_page(markup, url, **fields), fetched=FETCHED + timedelta(hours=hour))
    return ReadPipeline.of(Config.load()).read(page).story


@pytest.mark.parametrize("text", [BRIEF, f"{BRIEF} “Well… it leaks,” she said.", f"{BRIEF} Well... it leaks."])
def test_a_brief_is_a_story(text):
    story = read(text, headline=Headline(TITLE, summary=f"<p>{text}</p>"))
    assert (story.kind, story.body) == ("story", text)


@pytest.mark.parametrize(
    ("text", "extra", "message"),
    [
        (BRIEF.replace(" evening", ""), "", "too short; it has fewer than 15 words"),
        ("The servers are being moved to another town tonight, and all should be well again by noon.", "", "unrelated"),
        (f"{BRIEF} She also…", "", "fewer than 40 words of text, and its text ends in an ellipsis"),
        (f"{BRIEF} She also [...] Read on", "", "ellipsis"),
        (f"{BRIEF} She also … Continue reading {TITLE}", "", "ellipsis"),
        (f"{BRIEF} To read the full story, please subscribe or log in.", "", "subscribe for the rest"),
        (BRIEF, "<div class='paywall'><p>Want the rest? <a href='/join'>Subscribe</a></p></div>", "subscribe for"),
        (BRIEF, NOT_FREE, "not free"),
        (BRIEF, "<script src='/app.js'></script>", "JavaScript"),
    ],
)
def test_a_notice_or_teaser_is_dropped_with_its_reason(text, extra, message):
    with pytest.raises(NoText, match=message):
        read(text, extra)


def test_the_caption_of_a_video_is_no_brief():
    with pytest.raises(Video):
        read(extra="<video></video>")
    assert read(extra="<aside><video></video></aside>").body == BRIEF


def test_the_dated_introduction_of_a_listing_is_no_brief():
    types = '<script type="application/ld+json">{"@type": ["Article", "CollectionPage"]}</script>'
    with pytest.raises(Listing):
        read(extra=types, listed=FETCHED)


@pytest.mark.parametrize("title", ["About the Lantern", "The Lantern"])
def test_an_undated_page_about_the_site_is_no_brief(title):
    text = "The Lantern is a small paper about the singers of the coast, and it appears on every weekday."
    with pytest.raises(Drop):
        read(text, title=title, url="https://lantern.example/news/who-is-behind-this.html")


def test_a_longer_summary_is_preferred_even_after_it_has_left_the_feed():
    stored = merge_story(None, read(headline=Headline(TITLE, summary=PARAGRAPHS[0])))
    story = merge_story(stored, read(hour=1))
    assert (story.kind, story.body) == (HEADLINE, PARAGRAPHS[0])


def test_a_brief_replaces_no_full_text_in_any_order_of_merging():
    for versions in permutations([read(FULL), read(hour=1), read(hour=2)]):
        story = reduce(merge_story, versions * 2, None)
        assert (story.body, story.edits) == (FULL, ())


def test_a_brief_that_grows_is_kept_as_a_revision():
    story = reduce(merge_story, [read(), read(FULL, hour=1)] * 2, None)
    assert [text.body for text in (*story.revisions, story)] == [BRIEF, FULL]
    assert [edit.kind for edit in story.edits] == ["unverified"]


def test_an_edit_between_briefs_is_still_silent():
    story = reduce(merge_story, [read(), read(BRIEF.replace("Thursday", "Friday"), hour=1)], None)
    assert list(story_marks(story)) == ["silent"]


def test_a_brief_that_grows_with_a_correction_is_corrected():
    correction = "</p><p>Correction: An earlier version of this story misstated the day of the sale."
    story = reduce(merge_story, [read(), read(FULL + correction, hour=1)], None)
    assert [edit.kind for edit in story.edits] == ["corrected"]


def test_retagging_takes_back_the_mark_that_an_earlier_release_gave_a_grown_brief():
    story = reduce(merge_story, [read(), read(FULL, hour=1)], None)
    accused = replace(story, edits=(replace(story.edits[0], kind="silent"),))
    assert retag(accused, accused) == story


@pytest.mark.parametrize("more", ["She asked fans to subscribe for the whole story.", "Subscribe to our newsletter."])
def test_a_brief_may_mention_a_subscription(more):
    assert read(f"{BRIEF}</p><p>{more}").body.startswith(BRIEF)


def test_a_request_to_subscribe_outside_the_post_makes_it_no_teaser():
    pop_up = "<div class='subscribe-modal'><p>Subscribe now to keep reading all that we publish.</p></div>"
    markup = make_article(f"<p>{BRIEF}</p>").replace("</body>", f"{pop_up}</body>")
    assert ReadPipeline.of(Config.load()).read(make_page(markup)).story.body == BRIEF


@pytest.mark.parametrize("slug", ["teo-brandt-paints/", "teo_brandt_paints_4711.html"])
def test_a_page_without_a_word_of_its_address_is_no_brief(slug):
    with pytest.raises(NoText, match="no word in common with its address"):
        read(NOTICE, title=NOTICE_TITLE, url=f"https://lantern.example/news/{slug}", listed=FETCHED)


@pytest.mark.parametrize("name", ["Mira Solano", "Singer Zuleyka"])
def test_a_brief_about_somebody_may_have_any_address(name):
    text, title = (line.replace("Mira Solano", name) for line in (BRIEF, TITLE))
    assert read(text, title=title, url="https://lantern.example/blog/blog-post-title-one-x7k2p").body == text


def test_a_brief_with_a_date_of_its_own_may_have_an_address_in_other_words():
    dated = f"<span class='date'>5 hours ago</span></p><p>{BRIEF}"
    assert read(dated, url=OTHER_WORDS_URL).body == BRIEF


def test_the_date_in_a_masthead_is_not_that_of_a_brief():
    markup = make_article(f"<p>{NOTICE}</p>").replace(TITLE, NOTICE_TITLE)
    markup = markup.replace("</nav>", "<span class='date'>November 23, 2026</span></nav>")
    with pytest.raises(NoText, match="no word in common with its address"):
        ReadPipeline.of(Config.load()).read(make_page(markup, OTHER_WORDS_URL))


@pytest.mark.parametrize("title", [TITLE, "Mira Solano looks for a new home"])
def test_a_brief_with_words_of_its_feeds_headline_may_have_an_address_in_other_words(title):
    assert read(url=OTHER_WORDS_URL, listed=FETCHED, headline=Headline(title)).body == BRIEF


def test_a_page_that_fits_neither_its_address_nor_its_feed_gives_way_to_the_headline():
    assert read(url=OTHER_WORDS_URL, listed=FETCHED, headline=Headline("Teo Brandt paints a tower")).kind == HEADLINE


@pytest.mark.parametrize(
    "path",
    [
        "singer-loves-lighthouses",
        "short-news-4711",
        "view_news_item.php?id=4711",
        "solano-buys-it/full-story-page",
        "home-at-last-for-dr.-solano",
        "film-music-stage/4711",
        "0abc1def-2fab-4cde-8bad-9fed0ace",
    ],
)
def test_an_address_with_a_shared_word_or_without_a_headline_raises_no_doubt(path):
    assert read(url=f"https://lantern.example/{path}", listed=FETCHED).body == BRIEF


def test_an_address_in_another_script_raises_no_doubt():
    text = "Певица Мира Солано купила старый маяк на берегу моря, сообщил вечером её менеджер нашей газете по телефону."
    url = "https://lantern.example/news/pevitsa-kupila-mayak"
    assert read(text, title="Мира Солано купила маяк", url=url, listed=FETCHED).body == text


BANNER = "<div class='cookie-banner'>We use cookies to count our readers. <button>Accept</button></div>"
DECLARED = '<script type="application/ld+json">{"@type": "NewsArticle", "datePublished": "2026-11-23T09:00Z"}</script>'


@pytest.mark.parametrize("markup", ["", DECLARED])
def test_a_cookie_banner_makes_no_wall_of_a_brief(markup):
    assert read(extra=markup + BANNER).body == BRIEF


@pytest.mark.parametrize(
    ("text", "banner"),
    [
        (BRIEF, BANNER.replace("Accept", "Accept to continue")),
        (f"{BRIEF} She also…", BANNER),
        ("The choice is yours, and you may change it at any time in the settings at the foot of each page.", BANNER),
        ("Before the story of Mira Solano: we and our partners use cookies, and ask you to accept all of them.", ""),
    ],
    ids=["condition", "teaser", "another text", "in the text"],
)
def test_a_consent_wall_is_still_one(text, banner):
    with pytest.raises(Consent):
        read(text, DECLARED + banner)


def test_a_short_text_beside_a_cookie_banner_replaces_no_full_text():
    story = reduce(merge_story, [read(FULL, DECLARED), read(extra=DECLARED + BANNER, hour=1)], None)
    assert (story.body, story.edits) == (FULL, ())


TEASING_ENTRY = Headline("Guess which famous star sleeps near water nowadays")
SPIDERS_DATE = {"published": "2026-11-23T09:00:00+00:00", "published_source": "spider"}


def test_a_page_that_only_its_spider_dates_may_have_a_teasing_headline_in_its_feed():
    assert read(FULL, headline=TEASING_ENTRY, spider_values=SPIDERS_DATE).body == FULL


def test_a_spiders_date_makes_no_story_of_a_notice():
    notice = f"{NOTICE} " * 3
    assert read(notice, title=NOTICE_TITLE, headline=TEASING_ENTRY, spider_values=SPIDERS_DATE).kind == HEADLINE
