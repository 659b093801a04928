"""Date formats on a page: words and numbers, in many languages and calendars."""

from dataclasses import replace
from datetime import datetime, timedelta

import pytest

from aggregator.reading import Reading
from aggregator.reading.dates import dates
from tests.support.pages import BODY, FETCHED, extract_story, make_article, make_page, utc

UNDATED_URL = "https://www.glitterpost.example/news/mira-solano-buys-a-lighthouse"


def test_a_relative_date_counts_from_the_fetch_time() -> None:
    story = extract_story(make_article(before="<span class='posted-on'>2 hours ago</span>"))
    assert story.published == FETCHED - timedelta(hours=2)


@pytest.mark.parametrize("label", ["updated", "Modified:", "mis à jour le"])
def test_a_label_before_a_time_element_marks_the_update(label: str) -> None:
    earlier, later = (f"<time datetime='2026-11-0{day}T08:00Z'>Nov {day}, 2026</time>" for day in (5, 6))
    story = extract_story(make_article(before=f"<p>{earlier}, {label} {later}</p>"))
    assert story.published == utc(2026, 11, 5, 8)
    assert story.updated == utc(2026, 11, 6, 8)


def test_published_is_preferred_to_updated_in_one_line() -> None:
    story = extract_story(
        make_article(before="<p class='meta-date'>Updated November 9, 2026. Published November 5, 2026</p>")
    )
    assert story.published == utc(2026, 11, 5)


@pytest.mark.parametrize(
    ("language", "line", "published"),
    [
        ("de", "05.11.2026", utc(2026, 11, 5)),
        ("fr", "05/11/2026", utc(2026, 11, 5)),
        ("en", "05/11/2026", utc(2026, 5, 11)),
        ("de", "05.11.2026 - 15.45 Uhr", utc(2026, 11, 5, 14, 45)),
    ],
)
def test_the_page_language_decides_the_order_of_day_and_month(language: str, line: str, published: datetime) -> None:
    markup = f"<html lang='{language}'><body><h1>Mira Sails</h1><p class='date'>{line}</p>{BODY}</body></html>"
    assert extract_story(markup, UNDATED_URL).published == published


def test_the_title_of_an_abbr_element_gives_the_date() -> None:
    line = "<abbr itemprop='datePublished' title='2026-11-05T08:00:00-07:00'>08:00</abbr>"
    before = f"<div itemscope itemtype='https://schema.org/BlogPosting'>{line}</div>"
    assert extract_story(make_article(before=before)).published == utc(2026, 11, 5, 15)


@pytest.mark.parametrize(
    ("line", "published", "updated"),
    [
        ("By <b>Ida Falk</b>, Reporter | Nov. 22, 2026 1:30 AM EST | 35 comments", utc(2026, 11, 22, 6, 30), None),
        ("By <b>Ida Falk</b> | 2 hours ago | <a href='#c'>35 comments</a>", utc(2026, 11, 23, 10), None),
        ("By <b>Ida Falk</b> | 3 hours ago | UPDATED: 1 hour ago", utc(2026, 11, 23, 9), utc(2026, 11, 23, 11)),
        (
            "By <b>Ida Falk</b> | Nov. 22, 2026 1:30 AM EST | UPDATED: Nov. 22, 2026 4:00 AM EST",
            utc(2026, 11, 22, 6, 30),
            utc(2026, 11, 22, 9),
        ),
    ],
)
def test_a_date_next_to_the_byline_keeps_its_time(line: str, published: datetime, updated: datetime | None) -> None:
    story = extract_story(make_article(before=f"<div class='auth'>{line}</div>"))
    assert story.published == published
    assert story.updated == updated


@pytest.mark.parametrize(
    ("language", "line", "published"),
    [
        ("it", "2 ore fa", utc(2026, 11, 23, 10)),
        ("nl", "2 uur geleden", utc(2026, 11, 23, 10)),
        ("pl", "2 godziny temu", utc(2026, 11, 23, 10)),
        ("pt", "há 2 horas", utc(2026, 11, 23, 10)),
        ("ru", "2 часа назад", utc(2026, 11, 23, 10)),
        ("es", "ayer", utc(2026, 11, 22)),
        ("it", "ieri", utc(2026, 11, 22)),
        ("ja", "2026年11月5日 15時45分", utc(2026, 11, 5, 15, 45)),
        ("ko", "2026년 11월 5일 15시 45분", utc(2026, 11, 5, 15, 45)),
    ],
)
def test_dates_in_other_languages_are_parsed(language: str, line: str, published: datetime) -> None:
    story = extract_story(make_article(before=f"<p class='date'>{line}</p>", language=language))
    assert story.published == published
    assert story.published_precision == ("minute" if published.hour else "day")


@pytest.mark.parametrize(
    ("language", "after", "published"),
    [
        ("en", "", utc(2026, 5, 11)),
        ("en-GB", "", utc(2026, 11, 5)),
        ("en-US", "", utc(2026, 5, 11)),
        ("hu", "", utc(2026, 11, 5)),
        ("en", "<p>Sails are sold until 28/12/2026</p>", utc(2026, 11, 5)),
        ("en", "<p>Sails are sold until 12/28/2026</p>", utc(2026, 5, 11)),
        ("en-GB", "<p>Sails are sold until 12/28/2026</p>", utc(2026, 5, 11)),
    ],
)
def test_the_locale_and_other_dates_on_the_page_decide_the_order_of_day_and_month(
    language: str, after: str, published: datetime
) -> None:
    markup = make_article(before="<p class='date'>05/11/2026</p>", after=after, language=language)
    assert extract_story(markup, UNDATED_URL).published == published


@pytest.mark.parametrize(
    ("line", "published"),
    [("05/11/2026", utc(2026, 11, 5)), ("05/10/2026", utc(2026, 5, 10)), ("11/05/2026", utc(2026, 11, 5))],
)
def test_an_ambiguous_date_is_resolved_to_the_last_week_if_possible(line: str, published: datetime) -> None:
    page = replace(make_page(make_article(before=f"<p>{line}</p>")), fetched=utc(2026, 11, 8))
    assert dates.extract_dates(Reading.open(page)).published == published


@pytest.mark.parametrize("label", ["Aktualisiert", "Letzte Änderung:", "Actualizada el", "Güncelleme:", "Обновлено"])
def test_update_labels_are_recognised_in_many_languages(label: str) -> None:
    story = extract_story(
        make_article(before=f"<p class='date'>{label} 09.11.2026</p><p class='date'>05.11.2026</p>", language="de")
    )
    assert story.published == utc(2026, 11, 5)
    assert story.updated == utc(2026, 11, 9)


@pytest.mark.parametrize(
    "date_text",
    [
        "<time datetime='1793893500'>5 Nov</time>",
        "<span class='posted' data-utime='1793893500000'>3 weeks ago</span>",
        "<script>var post = {publishedAt: 1, 'published_at': 1793893500000}</script>",
    ],
)
def test_a_unix_timestamp_in_seconds_or_milliseconds_is_parsed(date_text: str) -> None:
    story = extract_story(make_article(before=date_text), url="https://www.glitterpost.example/mira")
    assert story.published == utc(2026, 11, 5, 15, 45)


def test_a_dotted_date_with_a_two_digit_year_is_not_parsed_as_a_time() -> None:
    assert extract_story(make_article(before="<p>05.11.26</p>", language="de")).published == utc(2026, 11, 5)


@pytest.mark.parametrize(
    ("date_text", "published"),
    [
        ("Today at 10:15", utc(2026, 11, 23, 10, 15)),
        ("Yesterday at 6:40 PM EST", utc(2026, 11, 22, 23, 40)),
        ("Friday 9:30 AM", utc(2026, 11, 20, 9, 30)),
        ("Posted on Nov 15", utc(2026, 11, 15)),
        ("Dec. 28", utc(2025, 12, 28)),
    ],
)
def test_an_incomplete_date_is_completed_from_the_fetch_time(date_text: str, published: datetime) -> None:
    assert extract_story(make_article(before=f"<p class='date'>{date_text}</p>")).published == published


def test_a_javascript_date_string_is_parsed_with_its_time() -> None:
    before = "<time datetime='Sun Nov 15 2026 15:21:41 GMT+0100 (CET)'>Nov 15, 2026</time>"
    assert extract_story(make_article(before=before)).published == utc(2026, 11, 15, 14, 21, 41)


@pytest.mark.parametrize(
    ("language", "date_text"),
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
def test_dates_in_other_scripts_and_calendars_are_parsed(language: str, date_text: str) -> None:
    published = extract_story(make_article(before=f"<p class='date'>{date_text}</p>", language=language)).published
    assert published
    assert published.date() == utc(2026, 11, 15).date()


def test_the_date_labelled_published_is_chosen_among_several() -> None:
    before = "<p>Received: 1 March 2026 Accepted: 2 May 2026 Published: 15 November 2026</p>"
    assert extract_story(make_article(before=before)).published == utc(2026, 11, 15)


@pytest.mark.parametrize(
    "date_text",
    [
        "<p class='date'><b>Nov</b> <i>05</i><span>2026</span></p>",
        "<p>samedi 5 novembre 2026</p>",
        "<time datetime='2026-11-05'></time>",
        "<p>Published <b>November 5, 2026</b> Updated <b>November 9, 2026</b></p>",
        "<p>05.11.2026 " + "The harbour office has told the paper that it will be sold. " * 5 + "</p>",
    ],
)
def test_a_date_is_found_however_the_markup_splits_it(date_text: str) -> None:
    assert extract_story(make_article(before=date_text)).published == utc(2026, 11, 5)


@pytest.mark.parametrize("line", ["Thu, 05/11/2026 - 15:45", "Thu, 11/05/2026 - 15:45"])
def test_the_weekday_decides_the_order_of_day_and_month(line: str) -> None:
    story = extract_story(make_article(before=f"<p>Submitted on {line}</p>"))
    assert story.published == utc(2026, 11, 5, 15, 45)
    assert story.published_confidence >= 0.6


def test_an_ambiguous_date_has_low_confidence_unless_the_page_confirms_it() -> None:
    line = "<p class='date'>05/11/2026</p>"
    assert extract_story(make_article(before=line), UNDATED_URL).published_confidence <= 0.5
    story = extract_story(
        make_article(before=line, after="<a href='/archive/2026-11-05'>More of this day</a>"), UNDATED_URL
    )
    assert story.published == utc(2026, 11, 5)
    assert story.published_confidence == 0.65
