from datetime import UTC, datetime

import pytest

from tests.pages import BODY, article, at, read

DAY = datetime(2026, 11, 5, tzinfo=UTC)
SILENT = "https://www.glitterpost.example/mira-solano-buys-a-lighthouse"  # an address without a day
DECLARED = "<meta property='article:published_time' content='2026-11-05T00:00:00Z'>"


@pytest.mark.parametrize(
    "line",
    [
        "© November 9, 2026 Glitter Post Ltd.",
        "Copyright 2026-11-09 Glitter Post. All rights reserved.",
        "© 2026 Glitter Post. Printed on January 1, 2026",
        "Privacy policy. Effective date: May 25, 2018",
        "Terms of use last updated March 1, 2020",
        "Offer ended November 1, 2026",
        "Ida Falk joined the Glitter Post on March 1, 2020",
        "Page generated on November 22, 2026 at 3:00 PM",
        "<ul><li>March 3, 2026 – Lund</li><li>March 5, 2026 – Visby</li></ul>",
        "<table><tr><td>June 3, 2026</td><td>Lund</td></tr><tr><td>June 4, 2026</td><td>Visby</td></tr></table>",
    ],
)
def test_a_page_is_not_dated_by_what_speaks_of_something_else(line: str) -> None:
    assert read(article(after=f"<div>{line}</div>"), SILENT).published is None


@pytest.mark.parametrize(
    "line",
    [
        "Thursday, November 5, 2026",
        "First published on November 5, 2026 in Music",
        "This page was published on November 5, 2026.",
        "November 5, 2026 by Ida Falk",
        "By Ida Falk on November 5, 2026",
        "Ida Falk, Entertainment Reporter, November 5, 2026",
        "Lund, 5 November 2026 ⋅ 4 min read",
        "Press release, November 5, 2026",
        "5<sup>th</sup> November 2026",
        "NOVEMBER 5TH, 2026",
        "Nov.5,2026",
        "Date: 5/nov/2026",
        "5-Nov-26",
        "Reading time: 4 minutes in all. Published on November 5, 2026",
    ],
)
def test_a_date_may_have_a_label_or_a_word_beside_it(line: str) -> None:
    assert read(article(before=f"<p>{line}</p>"), SILENT).published == DAY


@pytest.mark.parametrize(
    "line",
    [
        "Release date: March 26, 2024",
        "Her memoir was published on March 26, 2024",
        "Solano told the Washington Post on March 26, 2024",
        "Filming began in Lund on March 26, 2024",
        "Aired March 26, 2024",
        "Episode 12, March 26, 2024",
        "March 26, 1996 (age 30)",
        "Getty Images, March 26, 2024",
        "March 3, 1944 – March 26, 2024",
        "Harbour Festival, 23-26 March 2024",
    ],
)
def test_an_earlier_day_of_something_else_below_the_headline_does_not_beat_the_declared_one(line: str) -> None:
    assert read(article(head=DECLARED, before=f"<p>{line}</p>"), SILENT).published == DAY


@pytest.mark.parametrize(
    ("language", "line"),
    [
        ("en", "15:45, 5 Nov 2026 Updated 16:20, 6 Nov 2026"),
        ("es", "05/11/2026 15:45 Actualizado al 06/11/2026 16:20"),
        ("fi", "Julkaistu 5.11.2026 klo 15.45 Päivitetty 6.11.2026 klo 16.20"),
        ("ko", "등록 2026.11.05 15:45 수정 2026.11.06 16:20"),
        ("ja", "公開日：2026.11.05 15:45　更新日：2026.11.06 16:20"),
        ("pl", "Data utworzenia: 5 listopada 2026, 15:45. Aktualizacja: 6 listopada 2026, 16:20"),
        ("ro", "Publicat: 05.11.2026, 15:45 Actualizat: 06.11.2026, 16:20"),
        ("tr", "Giriş Tarihi: 5.11.2026 15:45 Güncelleme Tarihi: 6.11.2026 16:20"),
    ],
)
def test_the_publication_and_the_last_change_are_told_apart_in_one_line(language: str, line: str) -> None:
    story = read(article(before=f"<p>{line}</p>", language=language), SILENT)
    assert story.published == DAY.replace(hour=15, minute=45)
    assert story.updated == datetime(2026, 11, 6, 16, 20, tzinfo=UTC)


def test_a_date_that_is_not_marked_is_doubted_where_the_text_has_begun() -> None:
    short = "".join(f"<p>{paragraph}</p>" for paragraph in BODY.split("</p>")[:2])
    near = read(article(body=short, before="<p>November 5, 2026</p>"), SILENT)
    far = read(article(body=short, after="<p>November 5, 2026</p>"), SILENT)
    assert near.published == far.published == DAY
    assert near.published_confidence > 0.5 > far.published_confidence


@pytest.mark.parametrize("path", ["2026/11/5/mira", "2026/11/05", "a/20261105/mira"])
def test_the_day_of_an_address_may_have_one_figure_and_stand_at_its_end(path: str) -> None:
    assert read(article(), f"https://www.glitterpost.example/{path}").published == DAY


def test_figures_in_an_address_that_are_one_number_are_no_day() -> None:
    assert read(article(), "https://www.glitterpost.example/2026115-mira").published is None


@pytest.mark.parametrize(
    ("language", "line"),
    [
        ("ar", "5 تشرين الثاني 2026"),
        ("fa", "14 آبان 1405"),
        ("fi", "5. marraskuuta 2026"),
        ("lt", "2026 m. lapkričio 5 d."),
        ("zh", "11月05日"),
        ("cs", "před 18 dny"),
        ("id", "18 hari lalu"),
        ("ja", "18日前"),
        ("ko", "18일 전"),
        ("uk", "18 днів тому"),
    ],
)
def test_a_day_is_read_as_the_country_prints_it(language: str, line: str) -> None:
    published = read(article(before=f"<p class='date'>{line}</p>", language=language), SILENT).published
    assert published
    assert published.date() == DAY.date()


def test_the_url_dates_a_page_without_any_other_sign() -> None:
    story = read(article(), url="https://www.glitterpost.example/2026/11/05/mira-solano-buys-a-lighthouse-up-north")
    assert story.published == at(2026, 11, 5)
    assert story.published_source == "url"


@pytest.mark.parametrize("printed", ["2026-11-04T20:00:00Z", "2026-11-05T15:45:00Z", "2026-11-06T07:30:00Z"])
def test_the_day_of_the_url_takes_the_time_that_is_printed_for_that_day_in_any_zone(printed: str) -> None:
    lines = f"<time datetime='2026-10-01T08:00:00Z'>1 October</time><time datetime='{printed}'>today</time>"
    url = "https://www.glitterpost.example/2026/11/05/mira-solano-buys-a-lighthouse-up-north"
    assert read(article(before=lines), url=url).published == datetime.fromisoformat(printed)


def test_a_month_of_the_url_may_be_a_name_and_tells_which_number_is_the_day() -> None:
    url = "https://www.glitterpost.example/2026/{}/05/mira-solano-buys-a-lighthouse-up-north"
    for month in ("november", "nov"):
        assert read(article(before="<p>05/11/2026</p>"), url=url.format(month)).published == at(2026, 11, 5)
    assert read(article(), url=url.format("maynard")).published_source != "url"


@pytest.mark.parametrize("path", ["2026/11/mira-buys-a-lighthouse", "20261105123456/mira", "2026/13/45/mira"])
def test_what_is_no_day_in_a_url_dates_nothing(path: str) -> None:
    assert read(article(), url=f"https://www.glitterpost.example/{path}").published_source != "url"


def test_the_day_of_the_visit_above_the_headline_is_not_the_storys() -> None:
    masthead = "<div class='top'><span class='date-today'>Monday, November 23, 2026</span></div>"
    story = f"<div><div><div><h1>Mira Sails</h1><p>November 5, 2026</p>{BODY}</div></div></div>"
    assert read(f"<body>{masthead}{story}</body>").published == at(2026, 11, 5)
    alone = f"<div><div><div><h1>Mira Sails</h1>{BODY}</div></div></div>"
    assert read(f"<body>{masthead}{alone}</body>").published == at(2026, 11, 23)


@pytest.mark.parametrize("frame", ["aside class='facts'", "ul class='nav meta'"])
def test_a_date_right_below_the_headline_is_the_storys_whatever_holds_it(frame: str) -> None:
    line = f"<{frame}><li>November 5, 2026 3:45 PM EST</li></{frame.split()[0]}>"
    assert read(f"<body><div><h1>Mira Sails</h1></div>{line}{BODY}</body>").published == at(2026, 11, 5, 20, 45)


@pytest.mark.parametrize("quote", ['"', '\\"'])
def test_a_page_made_in_the_browser_is_dated_by_its_script(quote: str) -> None:
    state = '{"firstPublishedAt": "2026-13-45", "title": "Mira Sails", "publishedAt": "2026-11-05T15:45:00Z"}'
    markup = f"<body><h1>Mira Sails</h1>{BODY}<script>window.state = '{state.replace(chr(34), quote)}'</script></body>"
    story = read(markup, url="https://www.glitterpost.example/mira-solano-buys-a-lighthouse")
    assert story.published == at(2026, 11, 5, 15, 45)
    assert story.published_source == "script"


def test_a_day_that_a_sentence_of_the_story_ends_with_is_not_the_storys() -> None:
    body = BODY.replace("</p>", " and it is hers, by the deed that both signed on November 2, 2026</p>", 1)
    story = read(article(body=body), url="https://www.glitterpost.example/mira-solano-buys-a-lighthouse-up-north")
    assert story.published_source != "text"


def test_a_date_in_what_holds_the_headline_is_the_story_s_whatever_that_is_called() -> None:
    line = "<p class='date'>November 5, 2026</p>"
    assert read(f"<body><div class='with-sidebar'><h1>Sails</h1>{line}{BODY}</div></body>").published == at(2026, 11, 5)
    widget = f"<div class='elementor-widget-container'>{line}</div>"
    assert read(f"<body><h1>Sails</h1>{widget}{BODY}</body>").published == at(2026, 11, 5)
    assert read(f"<body><h1>Sails</h1>{BODY}<div class='sidebar'>{line}</div></body>").published_confidence < 0.5


def test_a_date_right_above_the_headline_is_the_storys() -> None:
    story = f"<div><h5>November 5, 2026</h5><h1>Mira Sails</h1></div>{BODY}"
    assert read(f"<body><div><p>November 23, 2026</p></div><div>{story}</div></body>").published == at(2026, 11, 5)


def test_the_day_in_the_address_of_the_picture_dates_a_page_without_any_other() -> None:
    head = "<meta property='og:image' content='https://img.glitterpost.example/2026/11/05/mira.jpg'>"
    assert read(article(head=head)).published == at(2026, 11, 5)
    assert read(article(head=head, before="<p>November 7, 2026</p>")).published == at(2026, 11, 7)


@pytest.mark.parametrize(
    "attribute",
    ["data-timestamp='1793836800'", "data-date='2026-11-05'", "property='dc:date dc:created' content='2026-11-05'"],
)
def test_the_name_of_an_attribute_may_say_that_it_is_a_date(attribute: str) -> None:
    assert read(article(before=f"<span class='ts' {attribute}></span>"), SILENT).published == DAY


def test_a_week_is_no_day() -> None:
    assert read(article(before="<p class='date'>2 weeks ago</p>"), SILENT).published is None


@pytest.mark.parametrize(("other", "published"), [("20261105T000000", DAY), ("20261119T000000", None)])
def test_scripts_date_a_page_if_all_of_them_name_one_day(other: str, published: datetime | None) -> None:
    script = f"<script>var page = {{'pubDate': '20261105T000000'}}, more = {{'publishedAt': '{other}'}}</script>"
    assert read(article(after=script), SILENT).published == published


def test_a_date_below_the_link_of_its_author_is_no_other_story_s() -> None:
    box = "<div class='meta'><a href='/ida'>Ida Maria Falk Lindgarth</a><p class='date'>November 5, 2026</p></div>"
    assert read(article(after=box), SILENT).published == DAY
    other = box.replace("Ida Maria Falk Lindgarth", "Bo Lind sails to Gotland")
    assert read(article(after=other), SILENT).published is None


@pytest.mark.parametrize(
    "line",
    [
        "<p class='post-date'><span>Last updated</span> <span>on</span> <span class='date'>Nov 5, 2026</span></p>",
        "<time class='published-date' datetime='2026-11-05'><span>Updated November 5, 2026</span></time>",
    ],
)
def test_a_label_of_the_last_change_is_found_before_the_date_and_in_its_element(line: str) -> None:
    story = read(article(before=line), SILENT)
    assert story.updated == DAY
    assert story.published_confidence <= 0.5


def test_the_last_label_before_a_date_counts() -> None:
    line = "<p><b>Updated:</b> Nov 6, 2026, 09:20 GMT | First Published: Nov 5, 2026, 15:45 GMT</p>"
    story = read(article(before=line), SILENT)
    assert story.published == at(2026, 11, 5, 15, 45)
    assert story.updated == at(2026, 11, 6, 9, 20)


def test_the_minutes_that_a_text_takes_are_no_date() -> None:
    line = "<time datetime='PT4M'>4 min read</time> <time datetime='2026-11-05T15:45:00Z'>Nov 5</time>"
    assert read(article(before=f"<p class='date'>{line}</p>"), SILENT).published == at(2026, 11, 5, 15, 45)


def test_the_day_of_the_visit_above_the_headline_gives_way_to_a_date_below_it() -> None:
    top = "<div id='top'><a href='/'>Glitter Post</a> <span>Monday, 23 November 2026</span></div>"
    story = f"<div id='middle'><h1>Mira Sails</h1><p>By Ida Falk, 5 November 2026</p>{BODY}</div>"
    assert read(f"<body><div id='wrapper'>{top}{story}</div></body>", SILENT).published == DAY


def test_a_text_that_the_markup_calls_updated_gives_way_to_another() -> None:
    line = "<span class='updated hidden'>2026-11-19T08:00:00+00:00</span><span>November 5th, 2026</span>"
    story = read(article(before=f"<div>{line}</div>"), SILENT)
    assert story.published == DAY
    assert story.updated == at(2026, 11, 19, 8)


def test_a_printed_day_that_is_that_of_the_visit_is_a_guess_if_no_time_is_beside_it() -> None:
    assert read(article(before="<p>November 23, 2026</p>"), SILENT).published_confidence <= 0.5
    assert read(article(before="<p>November 23, 2026, 8:00</p>"), SILENT).published_confidence == 0.6


@pytest.mark.parametrize(
    "line",
    [
        "<img src='/mira.jpg'><p>November 5, 2026</p>",
        "<img src='/mira.jpg'><p>By Ida Falk, November 5, 2026</p>",
        "<img src='/ida.jpg' class='avatar'><p>Ida Falk, November 5, 2026</p>",
    ],
)
def test_a_date_alone_or_a_byline_below_a_picture_is_no_caption(line: str) -> None:
    assert read(article(before=f"<div>{line}</div>"), SILENT).published == DAY


def test_a_day_in_the_headline_is_that_of_what_it_tells() -> None:
    title, line = "Mira Solano Plays Lund on October 10, 2026", "<p>November 5, 2026</p>"
    assert read(f"<body><h1>{title}</h1>{BODY}</body>", SILENT).published is None
    assert read(f"<body><h1>{title}</h1>{line}{BODY}</body>", SILENT).published == DAY
    assert read(f"<body><h1>Mira Sails <small>November 5, 2026</small></h1>{BODY}</body>", SILENT).published == DAY
