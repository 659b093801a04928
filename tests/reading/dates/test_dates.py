"""Choosing the dates of a story among the candidates: metadata, visible text, the URL and the feed."""

from datetime import UTC, datetime, timedelta

import pytest

from aggregator.reading import Reading
from aggregator.reading.dates import dates
from tests.support.pages import BODY, FETCHED, extract_story, make_article, make_page, utc

JSON_LD = (
    "<script type='application/ld+json'>"
    '{{"@type": "NewsArticle", "headline": "x", "datePublished": "{published}", "dateModified": "{modified}"}}</script>'
)


def test_declared_dates_are_preferred() -> None:
    head = JSON_LD.format(published="2026-11-05T15:45:00-05:00", modified="2026-11-06T09:00:00Z")
    story = extract_story(make_article(head=head, before="<time datetime='2026-11-07T00:00:00Z'>Nov 7</time>"))
    assert story.published == utc(2026, 11, 5, 20, 45)
    assert story.updated == utc(2026, 11, 6, 9)
    assert story.published_source == "json-ld"
    assert story.published_confidence > 0.9


@pytest.mark.parametrize(
    "published", ["2026-11-05", "2026-11-05T00:00:00", "2026-11-05T00:00Z", "20261105T000000+00:00"]
)
def test_midnight_in_utc_or_without_a_zone_has_day_precision(published: str) -> None:
    story = extract_story(make_article(head=JSON_LD.format(published=published, modified="")))
    assert story.published == utc(2026, 11, 5)
    assert story.published_precision == "day"


@pytest.mark.parametrize("published", ["2026-11-05T00:00:00+01:00", "2026-11-04T23:00:00Z"])
def test_a_date_with_a_time_has_minute_precision(published: str) -> None:
    story = extract_story(make_article(head=JSON_LD.format(published=published, modified="")))
    assert story.published == utc(2026, 11, 4, 23)
    assert story.published_precision == "minute"


def test_an_update_before_the_publication_is_ignored() -> None:
    head = JSON_LD.format(published="2026-11-05T15:45:00Z", modified="2026-11-01T09:00:00Z")
    assert extract_story(make_article(head=head)).updated is None


@pytest.mark.parametrize("published", ["2031-01-01T00:00:00Z", "1969-12-31T00:00:00Z", "soon"])
def test_an_impossible_declared_date_falls_back_to_the_printed_date(published: str) -> None:
    head = JSON_LD.format(published=published, modified=published)
    story = extract_story(make_article(head=head, before="<p class='date'>November 5, 2026 3:45 PM EST</p>"))
    assert story.published == utc(2026, 11, 5, 20, 45)
    assert story.updated is None


def test_a_date_takes_the_time_from_another_source_with_the_same_day() -> None:
    head = JSON_LD.format(published="2026-11-05", modified="") + (
        "<meta property='article:published_time' content='2026-11-05T08:30:00+00:00'>"
    )
    assert extract_story(make_article(head=head)).published == utc(2026, 11, 5, 8, 30)


def test_the_date_falls_back_to_the_feed() -> None:
    feed_date = FETCHED - timedelta(days=2)
    story = extract_story(make_article(), listed=feed_date)
    assert story.published == feed_date
    assert story.published_source == "feed"


def test_an_unmarked_date_below_the_headline_is_found() -> None:
    story = extract_story(make_article(before="<p>Posted Nov. 5th, 2026 3:45 PM EST in Music</p>"))
    assert story.published == utc(2026, 11, 5, 20, 45)
    assert story.published_source == "text"


def test_dates_of_comments_and_related_stories_are_ignored() -> None:
    after = (
        "<div class='related'><time datetime='2026-10-01'>October 1, 2026</time></div>"
        "<div class='comments'><time datetime='2026-11-20'>November 20, 2026</time></div>"
    )
    story = extract_story(make_article(before="<time datetime='2026-11-05T10:00:00Z'>5 Nov</time>", after=after))
    assert story.published == utc(2026, 11, 5, 10)


def test_a_date_in_a_short_first_sentence_is_ignored() -> None:
    body = f"<p>On 3 March 1998, Mira Solano stood on a stage for the first time.</p>{BODY}"
    assert extract_story(make_article(body=body), "https://www.glitterpost.example/mira").published is None


@pytest.mark.parametrize(
    ("opening", "published"),
    [("NEW QUAY, November 5, 2026 – ", utc(2026, 11, 5)), ("On 3 March 1998, ", None), ("Le 3 mars 1998, ", None)],
)
def test_a_paragraph_gives_the_date_only_if_it_starts_with_a_dateline(opening: str, published: datetime | None) -> None:
    body = f"<p>{opening}Mira Solano stood on a stage{' and sang of the sea' * 12}.</p>{BODY}"
    assert extract_story(make_article(body=body), "https://www.glitterpost.example/mira").published == published


def test_the_candidates_for_the_update_are_recorded() -> None:
    head = (
        "<meta property='article:published_time' content='2026-11-05T10:00:00Z'>"
        "<meta property='article:modified_time' content='2026-11-04T10:00:00Z'>"
        "<meta property='og:updated_time' content='2026-11-06T10:00:00Z'>"
    )
    reading = Reading.open(make_page(make_article(head=head)))
    dates.extract_dates(reading)
    candidates = [(note.value[:10], note.is_chosen) for note in reading.notes if note.field == "updated"]
    assert candidates == [("2026-11-04", False), ("2026-11-06", True)]


def test_a_declared_date_is_preferred_to_the_url_date() -> None:
    url = "https://www.glitterpost.example/2026/11/05/mira-solano-buys-a-lighthouse-up-north"
    head = JSON_LD.format(published="2026-11-07T08:00:00Z", modified="")
    assert extract_story(make_article(head=head), url=url).published == utc(2026, 11, 7, 8)


def test_a_time_without_a_date_is_ignored() -> None:
    story = extract_story(
        make_article(head="<meta name='pubdate' content='08:00'>", before="<p class='date'>November 5, 2026</p>")
    )
    assert story.published == utc(2026, 11, 5)


@pytest.mark.parametrize("published", ["2026", "2026-10", "October 2026"])
def test_a_date_without_a_day_is_ignored(published: str) -> None:
    head = JSON_LD.format(published=published, modified="")
    story = extract_story(make_article(head=head, before="<p class='date'>November 5, 2026</p>"))
    assert story.published == utc(2026, 11, 5)
    assert extract_story(make_article(before="<p class='date'>3 months ago</p>")).published_source != "time"


@pytest.mark.parametrize(
    ("published", "head", "offset"),
    [
        ("2026-11-05T21:24:10-05:00", "", -300),
        ("2026-11-06T02:24:10Z", "<meta name='pubdate' content='2026-11-05 21:24:10'>", -300),
        ("2026-11-06T02:24:10Z", "<script>let page = {at: '2026-11-05T21:24:10-0500'}</script>", -300),
        ("2026-11-06T02:24:10Z", "", None),
        ("2026-11-06", "", None),
    ],
)
def test_the_utc_offset_of_the_publisher_is_recorded(published: str, head: str, offset: int | None) -> None:
    story = extract_story(make_article(head=JSON_LD.format(published=published, modified="") + head))
    assert story.published is not None
    assert story.published.tzinfo == UTC
    assert story.published.date() == utc(2026, 11, 6).date()
    assert story.published_offset == offset


def test_a_declared_update_is_preferred_to_a_printed_update() -> None:
    head = "<meta property='article:modified_time' content='2026-11-07T08:00:00Z'>"
    line = "<p>November 5, 2026. Updated November 9, 2026</p>"
    assert extract_story(make_article(head=head, before=line)).updated == utc(2026, 11, 7, 8)


@pytest.mark.parametrize("name", ["date", "DC.date", "dcterms.date"])
def test_a_printed_date_is_preferred_to_a_generic_date_meta_tag(name: str) -> None:
    head = f"<meta name='{name}' content='2026-11-09T10:00:00Z'>"
    story = extract_story(make_article(head=head, before="<p class='date'>November 5, 2026</p>"))
    assert story.published == utc(2026, 11, 5)
    assert extract_story(make_article(head=head)).published == utc(2026, 11, 9, 10)


DATED_JSON_LD = JSON_LD.format(published="2026-11-05T15:45:00Z", modified="2026-11-05T15:45:00Z")


@pytest.mark.parametrize("modified", ["2026-11-05T15:45:00Z", "2026-11-06T15:45:00Z", ""])
def test_an_earlier_date_near_the_headline_overrides_the_declared_date(modified: str) -> None:
    head = JSON_LD.format(published="2026-11-05T15:45:00Z", modified=modified)
    story = extract_story(make_article(head=head, before="<p>Published Mar 26, 2024</p>"))
    assert story.published == utc(2024, 3, 26)
    assert story.updated == (datetime.fromisoformat(modified) if modified else None)


@pytest.mark.parametrize("line", ["05/11/2026", "3 weeks ago", "Updated March 26, 2024"])
def test_an_ambiguous_relative_or_update_date_does_not_override_the_declared_date(line: str) -> None:
    story = extract_story(make_article(head=DATED_JSON_LD, before=f"<p>{line}</p>"))
    assert story.published == utc(2026, 11, 5, 15, 45)


def test_a_date_in_a_script_is_preferred_to_a_printed_update() -> None:
    script = "<script>window.state = {'publishedAt': '2026-11-05T15:45:00Z'}</script>"
    line = "<p class='date'>Updated November 9, 2026</p>"
    url = "https://www.glitterpost.example/mira-solano-buys-a-lighthouse"
    assert extract_story(make_article(before=line, after=script), url=url).published == utc(2026, 11, 5, 15, 45)


@pytest.mark.parametrize(
    "line", ["March 26, 2024</p><p>5 November 2026", "November 9, 2026", "It was on March 26, 2024"]
)
def test_conflicting_later_or_in_sentence_dates_do_not_override_the_declared_date(line: str) -> None:
    story = extract_story(make_article(head=DATED_JSON_LD, before=f"<p>{line}</p>"))
    assert story.published == utc(2026, 11, 5, 15, 45)


@pytest.mark.parametrize(
    "block",
    [
        "<figure><img src='a.jpg'><figcaption>Mira Solano, March 26, 2024</figcaption></figure>",
        "<div><img src='a.jpg'><p>Mira Solano in Lund, March 26, 2024</p></div>",
        "<p>She bought her first boat on March 26, 2024</p>",
        "<ul><li>Born: March 26, 1994</li></ul>",
        "<p class='birth-date'>March 26, 1994</p>",
        "<blockquote>Teo Brandt (@teo) <a href='/t'>March 26, 2024</a></blockquote>",
    ],
)
def test_dates_in_captions_sentences_quotes_and_birth_dates_are_ignored(block: str) -> None:
    assert extract_story(make_article(before=f"{block}<p>November 5, 2026</p>")).published == utc(2026, 11, 5)
    assert extract_story(make_article(head=DATED_JSON_LD, before=block)).published == utc(2026, 11, 5, 15, 45)


def test_an_earlier_printed_date_overrides_the_feed_date() -> None:
    feed_date = FETCHED - timedelta(hours=1)
    assert extract_story(make_article(before="<p>November 5, 2026</p>"), listed=feed_date).published == utc(2026, 11, 5)
    assert extract_story(make_article(before="<p>November 23, 2026</p>"), listed=feed_date).published == feed_date


@pytest.mark.parametrize(
    "parts",
    [
        {"after": "<div id='comments'><p>Lovely!</p><time datetime='2026-11-16T08:00Z'>Nov 16, 2026</time></div>"},
        {"after": "<aside><a href='/x'>Bo sails</a><time datetime='2026-11-16T08:00Z'>Nov 16, 2026</time></aside>"},
        {"after": "<div class='latest'><a href='/x'>Bo Lind sails</a> <span class='date'>Nov 16, 2026</span></div>"},
        {"after": "<p>Page made on November 23, 2026</p>"},
        {"before": "<p>On 3 March 2019 she bought her first boat.</p>"},
    ],
)
def test_a_page_with_only_unrelated_dates_has_no_publication_date(parts: dict[str, str]) -> None:
    assert extract_story(make_article(**parts)).published is None


@pytest.mark.parametrize(
    ("language", "line"),
    [
        ("en", "Published November 10, 2026 8:18 PM. Updated November 13, 2026 12:40 PM"),
        ("fr", "publié le 10 novembre 2026 à 20h18 (mis à jour le 13 novembre 2026 à 12h40)"),
    ],
)
def test_the_printed_publication_date_is_used_if_the_declared_date_is_the_update(language: str, line: str) -> None:
    head = "<meta property='article:published_time' content='2026-11-13T12:40:00Z'>"
    story = extract_story(make_article(head=head, before=f"<p>{line}</p>", language=language))
    assert story.published == utc(2026, 11, 10, 20, 18)


@pytest.mark.parametrize("name", ["date.release", "datetime", "uploadDate", "creation_date", "news_date", "og:regDate"])
def test_many_meta_tag_names_give_the_date(name: str) -> None:
    assert extract_story(make_article(head=f"<meta name='{name}' content='2026-11-05'>")).published == utc(2026, 11, 5)


@pytest.mark.parametrize("name", ["last-modified", "dc:last_published"])
def test_an_update_alone_gives_no_publication_date(name: str) -> None:
    story = extract_story(make_article(head=f"<meta name='{name}' content='2026-11-05'>"))
    assert story.published is None
    assert story.updated == utc(2026, 11, 5)


def test_the_publication_date_is_never_after_the_update() -> None:
    head = "<meta name='date' content='2026-11-07T15:45:00Z'>"
    story = extract_story(make_article(head=head, before="<p>Last updated: November 5, 2026 3:45 PM EST</p>"))
    assert story.published == utc(2026, 11, 5, 20, 45)


def test_revisit_after_is_not_an_update() -> None:
    assert extract_story(make_article(head="<meta name='revisit-after' content='3 days'>")).updated is None


def test_a_date_outside_any_element_is_found() -> None:
    beside_headline = "<html class='caption'>5 November 2026<h1>Sails</h1>6 November 2026</html>"
    days = [str(extract_story(f"{markup}{BODY}").published.date()) for markup in ("5 November 2026", beside_headline)]
    assert days == ["2026-11-05", "2026-11-06"]
