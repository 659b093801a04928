"""Which day is that of a story, of all that are declared, shown or in an address."""

from datetime import UTC, datetime, timedelta

import pytest

from aggregator.reading import Reading
from aggregator.reading.dates import dates
from tests.pages import BODY, FETCHED, article, at, page, read

JSON_LD = (
    "<script type='application/ld+json'>"
    '{{"@type": "NewsArticle", "headline": "x", "datePublished": "{published}", "dateModified": "{modified}"}}</script>'
)


def test_declared_dates_are_believed_first() -> None:
    head = JSON_LD.format(published="2026-11-05T15:45:00-05:00", modified="2026-11-06T09:00:00Z")
    story = read(article(head=head, before="<time datetime='2026-11-07T00:00:00Z'>Nov 7</time>"))
    assert story.published == at(2026, 11, 5, 20, 45)
    assert story.updated == at(2026, 11, 6, 9)
    assert story.published_source == "json-ld"
    assert story.published_confidence > 0.9


@pytest.mark.parametrize(
    "published", ["2026-11-05", "2026-11-05T00:00:00", "2026-11-05T00:00Z", "20261105T000000+00:00"]
)
def test_midnight_sharp_in_no_zone_of_ones_own_is_a_day_without_a_time(published: str) -> None:
    story = read(article(head=JSON_LD.format(published=published, modified="")))
    assert story.published == at(2026, 11, 5)
    assert story.published_precision == "day"


@pytest.mark.parametrize("published", ["2026-11-05T00:00:00+01:00", "2026-11-04T23:00:00Z"])
def test_a_date_with_a_time_is_known_to_the_minute(published: str) -> None:
    story = read(article(head=JSON_LD.format(published=published, modified="")))
    assert story.published == at(2026, 11, 4, 23)
    assert story.published_precision == "minute"


def test_an_update_before_the_publication_is_none() -> None:
    head = JSON_LD.format(published="2026-11-05T15:45:00Z", modified="2026-11-01T09:00:00Z")
    assert read(article(head=head)).updated is None


@pytest.mark.parametrize("published", ["2031-01-01T00:00:00Z", "1969-12-31T00:00:00Z", "soon"])
def test_impossible_declared_dates_give_way_to_the_printed_one(published: str) -> None:
    head = JSON_LD.format(published=published, modified=published)
    story = read(article(head=head, before="<p class='date'>November 5, 2026 3:45 PM EST</p>"))
    assert story.published == at(2026, 11, 5, 20, 45)
    assert story.updated is None


def test_a_day_is_sharpened_by_a_time_of_the_same_day() -> None:
    head = JSON_LD.format(published="2026-11-05", modified="") + (
        "<meta property='article:published_time' content='2026-11-05T08:30:00+00:00'>"
    )
    assert read(article(head=head)).published == at(2026, 11, 5, 8, 30)


def test_the_feed_knows_when_the_page_is_silent() -> None:
    listed = FETCHED - timedelta(days=2)
    story = read(article(), listed=listed)
    assert story.published == listed
    assert story.published_source == "feed"


def test_a_line_below_the_headline_is_read_without_any_mark() -> None:
    story = read(article(before="<p>Posted Nov. 5th, 2026 3:45 PM EST in Music</p>"))
    assert story.published == at(2026, 11, 5, 20, 45)
    assert story.published_source == "text"


def test_dates_of_comments_related_stories_and_the_footer_are_not_the_storys() -> None:
    after = (
        "<div class='related'><time datetime='2026-10-01'>October 1, 2026</time></div>"
        "<div class='comments'><time datetime='2026-11-20'>November 20, 2026</time></div>"
    )
    story = read(article(before="<time datetime='2026-11-05T10:00:00Z'>5 Nov</time>", after=after))
    assert story.published == at(2026, 11, 5, 10)


def test_a_short_paragraph_that_ends_as_a_sentence_does_dates_nothing() -> None:
    body = f"<p>On 3 March 1998, Mira Solano stood on a stage for the first time.</p>{BODY}"
    assert read(article(body=body), "https://www.glitterpost.example/mira").published is None


@pytest.mark.parametrize(
    ("opening", "published"),
    [("NEW QUAY, November 5, 2026 – ", at(2026, 11, 5)), ("On 3 March 1998, ", None), ("Le 3 mars 1998, ", None)],
)
def test_a_paragraph_begins_with_its_date_or_with_a_sentence(opening: str, published: datetime | None) -> None:
    body = f"<p>{opening}Mira Solano stood on a stage{' and sang of the sea' * 12}.</p>{BODY}"
    assert read(article(body=body), "https://www.glitterpost.example/mira").published == published


def test_what_was_weighed_for_the_last_change_is_noted() -> None:
    head = (
        "<meta property='article:published_time' content='2026-11-05T10:00:00Z'>"
        "<meta property='article:modified_time' content='2026-11-04T10:00:00Z'>"
        "<meta property='og:updated_time' content='2026-11-06T10:00:00Z'>"
    )
    reading = Reading.open(page(article(head=head)))
    dates.extract_dates(reading)
    weighed = [(note.value[:10], note.is_chosen) for note in reading.notes if note.field == "updated"]
    assert weighed == [("2026-11-04", False), ("2026-11-06", True)]


def test_a_declared_date_is_believed_before_the_day_of_the_url() -> None:
    url = "https://www.glitterpost.example/2026/11/05/mira-solano-buys-a-lighthouse-up-north"
    head = JSON_LD.format(published="2026-11-07T08:00:00Z", modified="")
    assert read(article(head=head), url=url).published == at(2026, 11, 7, 8)


def test_an_hour_without_a_day_is_not_todays() -> None:
    story = read(article(head="<meta name='pubdate' content='08:00'>", before="<p class='date'>November 5, 2026</p>"))
    assert story.published == at(2026, 11, 5)


@pytest.mark.parametrize("published", ["2026", "2026-10", "October 2026"])
def test_what_names_no_day_dates_nothing(published: str) -> None:
    head = JSON_LD.format(published=published, modified="")
    assert read(article(head=head, before="<p class='date'>November 5, 2026</p>")).published == at(2026, 11, 5)
    assert read(article(before="<p class='date'>3 months ago</p>")).published_source != "time"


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
def test_the_clock_of_the_publisher_is_told_beside_the_moment_in_utc(
    published: str, head: str, offset: int | None
) -> None:
    story = read(article(head=JSON_LD.format(published=published, modified="") + head))
    assert story.published is not None
    assert story.published.tzinfo == UTC
    assert story.published.date() == at(2026, 11, 6).date()
    assert story.published_offset == offset


def test_a_declared_update_wins_over_a_printed_one() -> None:
    head = "<meta property='article:modified_time' content='2026-11-07T08:00:00Z'>"
    line = "<p>November 5, 2026. Updated November 9, 2026</p>"
    assert read(article(head=head, before=line)).updated == at(2026, 11, 7, 8)


@pytest.mark.parametrize("name", ["date", "DC.date", "dcterms.date"])
def test_a_date_whose_name_does_not_say_which_gives_way_to_the_printed_one(name: str) -> None:
    head = f"<meta name='{name}' content='2026-11-09T10:00:00Z'>"
    assert read(article(head=head, before="<p class='date'>November 5, 2026</p>")).published == at(2026, 11, 5)
    assert read(article(head=head)).published == at(2026, 11, 9, 10)


BUILT = JSON_LD.format(published="2026-11-05T15:45:00Z", modified="2026-11-05T15:45:00Z")


@pytest.mark.parametrize("modified", ["2026-11-05T15:45:00Z", "2026-11-06T15:45:00Z", ""])
def test_an_earlier_day_beside_the_headline_beats_the_declared_one(modified: str) -> None:
    head = JSON_LD.format(published="2026-11-05T15:45:00Z", modified=modified)
    story = read(article(head=head, before="<p>Published Mar 26, 2024</p>"))
    assert story.published == at(2024, 3, 26)
    assert story.updated == (datetime.fromisoformat(modified) if modified else None)


@pytest.mark.parametrize("line", ["05/11/2026", "3 weeks ago", "Updated March 26, 2024"])
def test_the_declared_day_is_believed_if_what_is_shown_may_mean_the_same_or_a_change(line: str) -> None:
    assert read(article(head=BUILT, before=f"<p>{line}</p>")).published == at(2026, 11, 5, 15, 45)


def test_what_a_script_says_is_believed_before_the_day_of_a_change() -> None:
    script = "<script>window.state = {'publishedAt': '2026-11-05T15:45:00Z'}</script>"
    line = "<p class='date'>Updated November 9, 2026</p>"
    url = "https://www.glitterpost.example/mira-solano-buys-a-lighthouse"
    assert read(article(before=line, after=script), url=url).published == at(2026, 11, 5, 15, 45)


@pytest.mark.parametrize(
    "line", ["March 26, 2024</p><p>5 November 2026", "November 9, 2026", "It was on March 26, 2024"]
)
def test_the_declared_day_is_believed_if_none_other_or_several_stand_beside_the_headline(line: str) -> None:
    assert read(article(head=BUILT, before=f"<p>{line}</p>")).published == at(2026, 11, 5, 15, 45)


@pytest.mark.parametrize(
    "day",
    [
        "<figure><img src='a.jpg'><figcaption>Mira Solano, March 26, 2024</figcaption></figure>",
        "<div><img src='a.jpg'><p>Mira Solano in Lund, March 26, 2024</p></div>",
        "<p>She bought her first boat on March 26, 2024</p>",
        "<ul><li>Born: March 26, 1994</li></ul>",
        "<p class='birth-date'>March 26, 1994</p>",
        "<blockquote>Teo Brandt (@teo) <a href='/t'>March 26, 2024</a></blockquote>",
    ],
)
def test_the_day_of_a_picture_a_birth_or_a_sentence_is_not_the_storys(day: str) -> None:
    assert read(article(before=f"{day}<p>November 5, 2026</p>")).published == at(2026, 11, 5)
    assert read(article(head=BUILT, before=day)).published == at(2026, 11, 5, 15, 45)


def test_a_feed_that_dates_its_old_stories_anew_gives_way_to_the_page() -> None:
    listed = FETCHED - timedelta(hours=1)
    assert read(article(before="<p>November 5, 2026</p>"), listed=listed).published == at(2026, 11, 5)
    assert read(article(before="<p>November 23, 2026</p>"), listed=listed).published == listed


@pytest.mark.parametrize(
    "around",
    [
        {"after": "<div id='comments'><p>Lovely!</p><time datetime='2026-11-16T08:00Z'>Nov 16, 2026</time></div>"},
        {"after": "<aside><a href='/x'>Bo sails</a><time datetime='2026-11-16T08:00Z'>Nov 16, 2026</time></aside>"},
        {"after": "<div class='latest'><a href='/x'>Bo Lind sails</a> <span class='date'>Nov 16, 2026</span></div>"},
        {"after": "<p>Page made on November 23, 2026</p>"},
        {"before": "<p>On 3 March 2019 she bought her first boat.</p>"},
    ],
)
def test_the_day_of_a_comment_another_story_or_the_visit_is_not_that_of_a_story(around: dict[str, str]) -> None:
    assert read(article(**around)).published is None


@pytest.mark.parametrize(
    ("language", "shown"),
    [
        ("en", "Published November 10, 2026 8:18 PM. Updated November 13, 2026 12:40 PM"),
        ("fr", "publié le 10 novembre 2026 à 20h18 (mis à jour le 13 novembre 2026 à 12h40)"),
    ],
)
def test_the_day_of_a_change_that_is_declared_as_that_of_the_publication_gives_way(language: str, shown: str) -> None:
    head = "<meta property='article:published_time' content='2026-11-13T12:40:00Z'>"
    assert read(article(head=head, before=f"<p>{shown}</p>", language=language)).published == at(2026, 11, 10, 20, 18)


@pytest.mark.parametrize("name", ["date.release", "datetime", "uploadDate", "creation_date", "news_date", "og:regDate"])
def test_a_date_is_declared_under_many_names(name: str) -> None:
    assert read(article(head=f"<meta name='{name}' content='2026-11-05'>")).published == at(2026, 11, 5)


@pytest.mark.parametrize("name", ["last-modified", "dc:last_published"])
def test_the_last_change_alone_is_no_publication(name: str) -> None:
    story = read(article(head=f"<meta name='{name}' content='2026-11-05'>"))
    assert story.published is None
    assert story.updated == at(2026, 11, 5)


def test_no_story_is_published_after_its_last_change() -> None:
    built = "<meta name='date' content='2026-11-07T15:45:00Z'>"
    story = read(article(head=built, before="<p>Last updated: November 5, 2026 3:45 PM EST</p>"))
    assert story.published == at(2026, 11, 5, 20, 45)


def test_when_a_robot_should_come_again_is_no_change() -> None:
    assert read(article(head="<meta name='revisit-after' content='3 days'>")).updated is None


def test_a_page_with_dates_in_odd_places_is_read_without_an_error() -> None:
    for markup in ("5 November 2026", "<html class='caption'>5 November 2026<h1>Sails</h1>6 November 2026</html>"):
        assert read(f"{markup}{BODY}").published is not None
