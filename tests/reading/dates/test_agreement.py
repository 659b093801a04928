"""Sources that agree on a date outvote a single one."""

from datetime import datetime

import pytest

from tests.support.pages import extract_story, make_article, utc

URL = "https://www.glitterpost.example/news/mira-solano-buys-a-lighthouse"
PRINTED_DATE = "<p class='date'>November 20, 2026</p>"


def make_meta(name: str, value: str) -> str:
    return f"<meta property='article:{name}_time' content='{value}'>"


def test_a_stale_attribute_loses_to_the_text_of_its_element() -> None:
    stale = "<time datetime='2022-09-03'>November 20, 2026</time>"
    story = extract_story(make_article(head=make_meta("published", "2026-11-20T15:00Z"), before=stale), URL)
    assert story.published == utc(2026, 11, 20, 15)
    assert extract_story(make_article(before=stale), URL).published == utc(2026, 11, 20)


def test_metadata_and_feed_outvote_an_earlier_printed_date() -> None:
    markup = make_article(
        head=make_meta("published", "2026-11-20T15:00Z"), before="<time datetime='2022-09-03'></time>"
    )
    assert extract_story(markup, URL, listed=utc(2026, 11, 20, 15)).published == utc(2026, 11, 20, 15)


def test_printed_date_and_feed_outvote_stale_metadata() -> None:
    markup = make_article(head=make_meta("published", "2022-09-03T08:00Z"), before=PRINTED_DATE)
    assert extract_story(markup, URL, listed=utc(2026, 11, 20, 15)).published.date() == utc(2026, 11, 20).date()


def test_sources_that_agree_on_the_update_do_not_change_the_publication_date() -> None:
    markup = make_article(
        head=make_meta("published", "2022-09-03T08:00Z") + make_meta("modified", "2026-11-20T15:00Z"),
        before=PRINTED_DATE,
    )
    story = extract_story(markup, URL, listed=utc(2026, 11, 20, 15))
    assert story.published == utc(2022, 9, 3, 8)
    assert story.updated == utc(2026, 11, 20, 15)


def test_the_month_in_the_url_decides_the_order_of_day_and_month() -> None:
    url = "https://www.glitterpost.example/2026/03/mira-sails"
    assert extract_story(make_article(before="<p class='date'>01/03/2026</p>"), url).published == utc(2026, 3, 1)


def test_a_day_without_a_year_loses_to_a_feed_that_is_weeks_away() -> None:
    listed = utc(2026, 11, 20, 15)
    for line in ("<time>February 2</time>", "<p class='date'>Oct 3, 8:00 PM</p>"):
        assert extract_story(make_article(before=line), URL, listed=listed).published == listed
    assert extract_story(make_article(before="<time>November 17</time>"), URL, listed=listed).published.day == 17


def test_the_day_of_an_event_is_no_date_of_publication() -> None:
    assert extract_story(make_article(before="<span class='event-date'>Tue 2 February</span>"), URL).published is None


def test_a_day_that_is_labelled_as_the_publication_beats_a_feed_that_dates_the_story_again() -> None:
    markup = make_article(before="<p class='date'>Posted September 26</p>")
    assert extract_story(markup, URL, listed=utc(2026, 11, 20, 15)).published == utc(2026, 9, 26)


@pytest.mark.parametrize(
    "line",
    [
        "<span class='post-date'>August 28</span>",
        "<time itemprop='datePublished'>August 28</time>",
        "<div class='entry-meta'><span class='date'>August 28</span></div>",
    ],
)
def test_a_day_that_is_marked_as_that_of_the_post_beats_a_later_feed(line: str) -> None:
    assert extract_story(make_article(before=line), URL, listed=utc(2026, 11, 20, 15)).published == utc(2026, 8, 28)


@pytest.mark.parametrize("printed", ["11.03.26", "11.03.2026", "03/11/26", "03.11.26"])
@pytest.mark.parametrize("time", [utc(2026, 11, 3, 18, 20), utc(2026, 11, 4, 1, 20)])
def test_a_printed_day_has_the_order_that_agrees_with_the_metadata_or_the_feed(printed: str, time: datetime) -> None:
    line = f"<p class='date'>{printed}</p>"
    assert (
        extract_story(make_article(head=make_meta("published", time.isoformat()), before=line), URL).published == time
    )
    assert extract_story(make_article(before=line), URL, listed=time).published == time


@pytest.mark.parametrize(
    "markup", ["<svg><path d='M4 9c0 1.27.45 2 3 2z'/></svg>", "<script src='/app.js?v=1.13.20'></script>"]
)
def test_icons_and_scripts_do_not_decide_the_order_of_day_and_month(markup: str) -> None:
    page = make_article(before="<p class='date'>03/11/2026</p>", after=markup, language="en-GB")
    assert extract_story(page, URL).published == utc(2026, 11, 3)
