"""How a date is written on a page: in words and figures, languages and calendars."""

from dataclasses import replace
from datetime import datetime, timedelta

import pytest

from aggregator.reading import Reading
from aggregator.reading.dates import dates
from tests.pages import BODY, FETCHED, article, at, page, read

UNDATED_URL = "https://www.glitterpost.example/news/mira-solano-buys-a-lighthouse"


def test_a_relative_date_counts_from_the_fetch() -> None:
    assert read(article(before="<span class='posted-on'>2 hours ago</span>")).published == FETCHED - timedelta(hours=2)


@pytest.mark.parametrize("word", ["updated", "Modified:", "mis à jour le"])
def test_the_words_before_an_element_with_a_date_say_that_it_is_of_a_change(word: str) -> None:
    shown, later = (f"<time datetime='2026-11-0{day}T08:00Z'>Nov {day}, 2026</time>" for day in (5, 6))
    story = read(article(before=f"<p>{shown}, {word} {later}</p>"))
    assert story.published == at(2026, 11, 5, 8)
    assert story.updated == at(2026, 11, 6, 8)


def test_published_wins_over_updated_in_one_line() -> None:
    story = read(article(before="<p class='meta-date'>Updated November 9, 2026. Published November 5, 2026</p>"))
    assert story.published == at(2026, 11, 5)


@pytest.mark.parametrize(
    ("language", "line", "published"),
    [
        ("de", "05.11.2026", at(2026, 11, 5)),
        ("fr", "05/11/2026", at(2026, 11, 5)),
        ("en", "05/11/2026", at(2026, 5, 11)),
        ("de", "05.11.2026 - 15.45 Uhr", at(2026, 11, 5, 14, 45)),
    ],
)
def test_the_language_of_a_page_says_whether_its_day_comes_first(language: str, line: str, published: datetime) -> None:
    markup = f"<html lang='{language}'><body><h1>Mira Sails</h1><p class='date'>{line}</p>{BODY}</body></html>"
    assert read(markup, UNDATED_URL).published == published


def test_an_abbreviated_date_is_read_in_full() -> None:
    line = "<abbr itemprop='datePublished' title='2026-11-05T08:00:00-07:00'>08:00</abbr>"
    before = f"<div itemscope itemtype='https://schema.org/BlogPosting'>{line}</div>"
    assert read(article(before=before)).published == at(2026, 11, 5, 15)


@pytest.mark.parametrize(
    ("line", "published", "updated"),
    [
        ("By <b>Ida Falk</b>, Reporter | Nov. 22, 2026 1:30 AM EST | 35 comments", at(2026, 11, 22, 6, 30), None),
        ("By <b>Ida Falk</b> | 2 hours ago | <a href='#c'>35 comments</a>", at(2026, 11, 23, 10), None),
        ("By <b>Ida Falk</b> | 3 hours ago | UPDATED: 1 hour ago", at(2026, 11, 23, 9), at(2026, 11, 23, 11)),
        (
            "By <b>Ida Falk</b> | Nov. 22, 2026 1:30 AM EST | UPDATED: Nov. 22, 2026 4:00 AM EST",
            at(2026, 11, 22, 6, 30),
            at(2026, 11, 22, 9),
        ),
    ],
)
def test_a_date_beside_the_byline_is_read_to_the_minute(
    line: str, published: datetime, updated: datetime | None
) -> None:
    story = read(article(before=f"<div class='auth'>{line}</div>"))
    assert story.published == published
    assert story.updated == updated


@pytest.mark.parametrize(
    ("language", "line", "published"),
    [
        ("it", "2 ore fa", at(2026, 11, 23, 10)),
        ("nl", "2 uur geleden", at(2026, 11, 23, 10)),
        ("pl", "2 godziny temu", at(2026, 11, 23, 10)),
        ("pt", "há 2 horas", at(2026, 11, 23, 10)),
        ("ru", "2 часа назад", at(2026, 11, 23, 10)),
        ("es", "ayer", at(2026, 11, 22)),
        ("it", "ieri", at(2026, 11, 22)),
        ("ja", "2026年11月5日 15時45分", at(2026, 11, 5, 15, 45)),
        ("ko", "2026년 11월 5일 15시 45분", at(2026, 11, 5, 15, 45)),
    ],
)
def test_a_date_line_of_another_language_is_read(language: str, line: str, published: datetime) -> None:
    story = read(article(before=f"<p class='date'>{line}</p>", language=language))
    assert story.published == published
    assert story.published_precision == ("minute" if published.hour else "day")


@pytest.mark.parametrize(
    ("language", "after", "published"),
    [
        ("en", "", at(2026, 5, 11)),
        ("en-GB", "", at(2026, 11, 5)),
        ("en-US", "", at(2026, 5, 11)),
        ("hu", "", at(2026, 11, 5)),
        ("en", "<p>Sails are sold until 28/12/2026</p>", at(2026, 11, 5)),
        ("en", "<p>Sails are sold until 12/28/2026</p>", at(2026, 5, 11)),
        ("en-GB", "<p>Sails are sold until 12/28/2026</p>", at(2026, 5, 11)),
    ],
)
def test_the_order_of_day_and_month_is_that_of_the_page(language: str, after: str, published: datetime) -> None:
    markup = article(before="<p class='date'>05/11/2026</p>", after=after, language=language)
    assert read(markup, UNDATED_URL).published == published


@pytest.mark.parametrize(
    ("line", "published"),
    [("05/11/2026", at(2026, 11, 5)), ("05/10/2026", at(2026, 5, 10)), ("11/05/2026", at(2026, 11, 5))],
)
def test_a_day_that_may_be_a_month_is_one_of_the_last_week_if_it_can_be(line: str, published: datetime) -> None:
    visited = replace(page(article(before=f"<p>{line}</p>")), fetched=at(2026, 11, 8))
    assert dates.extract_dates(Reading.open(visited)).published == published


@pytest.mark.parametrize("word", ["Aktualisiert", "Letzte Änderung:", "Actualizada el", "Güncelleme:", "Обновлено"])
def test_a_later_change_is_called_so_in_many_languages(word: str) -> None:
    story = read(article(before=f"<p class='date'>{word} 09.11.2026</p><p class='date'>05.11.2026</p>", language="de"))
    assert story.published == at(2026, 11, 5)
    assert story.updated == at(2026, 11, 9)


@pytest.mark.parametrize(
    "shown",
    [
        "<time datetime='1793893500'>5 Nov</time>",
        "<span class='posted' data-utime='1793893500000'>3 weeks ago</span>",
        "<script>var post = {publishedAt: 1, 'published_at': 1793893500000}</script>",
    ],
)
def test_a_moment_in_seconds_or_milliseconds_is_read(shown: str) -> None:
    assert read(article(before=shown), url="https://www.glitterpost.example/mira").published == at(2026, 11, 5, 15, 45)


def test_a_short_year_after_points_is_of_a_day_not_of_an_hour() -> None:
    assert read(article(before="<p>05.11.26</p>", language="de")).published == at(2026, 11, 5)


@pytest.mark.parametrize(
    ("shown", "published"),
    [
        ("Today at 10:15", at(2026, 11, 23, 10, 15)),
        ("Yesterday at 6:40 PM EST", at(2026, 11, 22, 23, 40)),
        ("Friday 9:30 AM", at(2026, 11, 20, 9, 30)),
        ("Posted on Nov 15", at(2026, 11, 15)),
        ("Dec. 28", at(2025, 12, 28)),
    ],
)
def test_a_day_may_be_told_by_the_day_of_the_visit(shown: str, published: datetime) -> None:
    assert read(article(before=f"<p class='date'>{shown}</p>")).published == published


def test_what_javascript_makes_of_a_date_is_read_to_the_minute() -> None:
    before = "<time datetime='Sun Nov 15 2026 15:21:41 GMT+0100 (CET)'>Nov 15, 2026</time>"
    assert read(article(before=before)).published == at(2026, 11, 15, 14, 21, 41)


@pytest.mark.parametrize(
    ("language", "shown"),
    [
        ("ar", "١٥ نوفمبر ٢٠٢٦"),
        ("fa", "۲۴ آبان ۱۴۰۵"),
        ("fa", "۱۴۰۵/۰۸/۲۴ - ۱۴:۳۰"),
        ("hi", "15 नवंबर 2026"),
        ("hu", "2026. november 15."),
        ("ja", "令和8年11月15日"),
        ("sv", "Publicerad 15 november 2026 kl 14.30"),
        ("th", "15 พฤศจิกายน 2569"),
        ("th", "15/11/2569"),
    ],
)
def test_a_day_is_read_in_other_scripts_and_calendars(language: str, shown: str) -> None:
    published = read(article(before=f"<p class='date'>{shown}</p>", language=language)).published
    assert published
    assert published.date() == at(2026, 11, 15).date()


def test_of_several_labelled_days_that_of_the_publication_is_taken() -> None:
    before = "<p>Received: 1 March 2026 Accepted: 2 May 2026 Published: 15 November 2026</p>"
    assert read(article(before=before)).published == at(2026, 11, 15)


@pytest.mark.parametrize(
    "shown",
    [
        "<p class='date'><b>Nov</b> <i>05</i><span>2026</span></p>",
        "<p>samedi 5 novembre 2026</p>",
        "<time datetime='2026-11-05'></time>",
        "<p>Published <b>November 5, 2026</b> Updated <b>November 9, 2026</b></p>",
        "<p>05.11.2026 " + "The harbour office has told the paper that it will be sold. " * 5 + "</p>",
    ],
)
def test_a_day_is_read_however_the_markup_parts_it_from_the_words_around(shown: str) -> None:
    assert read(article(before=shown)).published == at(2026, 11, 5)


@pytest.mark.parametrize("line", ["Thu, 05/11/2026 - 15:45", "Thu, 11/05/2026 - 15:45"])
def test_the_day_of_the_week_tells_the_day_from_the_month(line: str) -> None:
    story = read(article(before=f"<p>Submitted on {line}</p>"))
    assert story.published == at(2026, 11, 5, 15, 45)
    assert story.published_confidence >= 0.6


def test_a_day_that_may_be_a_month_is_a_guess_unless_the_page_has_it_in_another_form() -> None:
    line = "<p class='date'>05/11/2026</p>"
    assert read(article(before=line), UNDATED_URL).published_confidence <= 0.5
    told = read(article(before=line, after="<a href='/archive/2026-11-05'>More of this day</a>"), UNDATED_URL)
    assert told.published == at(2026, 11, 5)
    assert told.published_confidence == 0.65
