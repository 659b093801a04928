from datetime import UTC, datetime

import pytest

from tests.support.pages import BODY, extract_story, make_article, utc

DAY = datetime(2026, 11, 5, tzinfo=UTC)
UNDATED_URL = "https://www.glitterpost.example/mira-solano-buys-a-lighthouse"
PUBLISHED_META = "<meta property='article:published_time' content='2026-11-05T00:00:00Z'>"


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
def test_unrelated_dates_below_the_story_are_ignored(line: str) -> None:
    assert extract_story(make_article(after=f"<div>{line}</div>"), UNDATED_URL).published is None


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
def test_a_date_is_found_next_to_a_label_or_other_words(line: str) -> None:
    assert extract_story(make_article(before=f"<p>{line}</p>"), UNDATED_URL).published == DAY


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
def test_an_earlier_unrelated_date_does_not_override_the_declared_date(line: str) -> None:
    assert extract_story(make_article(head=PUBLISHED_META, before=f"<p>{line}</p>"), UNDATED_URL).published == DAY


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
def test_published_and_updated_dates_in_one_line_are_distinguished(language: str, line: str) -> None:
    story = extract_story(make_article(before=f"<p>{line}</p>", language=language), UNDATED_URL)
    assert story.published == DAY.replace(hour=15, minute=45)
    assert story.updated == datetime(2026, 11, 6, 16, 20, tzinfo=UTC)


def test_an_unmarked_date_after_the_body_has_low_confidence() -> None:
    short = "".join(f"<p>{paragraph}</p>" for paragraph in BODY.split("</p>")[:2])
    date_before_body = extract_story(make_article(body=short, before="<p>November 5, 2026</p>"), UNDATED_URL)
    date_after_body = extract_story(make_article(body=short, after="<p>November 5, 2026</p>"), UNDATED_URL)
    assert date_before_body.published == DAY
    assert date_after_body.published == DAY
    assert date_before_body.published_confidence > 0.5
    assert date_after_body.published_confidence < 0.5


@pytest.mark.parametrize("path", ["2026/11/5/mira", "2026/11/05", "a/20261105/mira"])
def test_a_date_in_the_url_is_found_in_several_formats(path: str) -> None:
    assert extract_story(make_article(), f"https://www.glitterpost.example/{path}").published == DAY


def test_a_seven_digit_number_in_the_url_is_not_a_date() -> None:
    assert extract_story(make_article(), "https://www.glitterpost.example/2026115-mira").published is None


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
def test_local_date_formats_are_parsed(language: str, line: str) -> None:
    published = extract_story(
        make_article(before=f"<p class='date'>{line}</p>", language=language), UNDATED_URL
    ).published
    assert published
    assert published.date() == DAY.date()


def test_the_date_falls_back_to_the_url() -> None:
    story = extract_story(
        make_article(), url="https://www.glitterpost.example/2026/11/05/mira-solano-buys-a-lighthouse-up-north"
    )
    assert story.published == utc(2026, 11, 5)
    assert story.published_source == "url"


@pytest.mark.parametrize("timestamp", ["2026-11-04T20:00:00Z", "2026-11-05T15:45:00Z", "2026-11-06T07:30:00Z"])
def test_the_url_date_takes_a_printed_time_of_that_day_in_any_time_zone(timestamp: str) -> None:
    lines = f"<time datetime='2026-10-01T08:00:00Z'>1 October</time><time datetime='{timestamp}'>today</time>"
    url = "https://www.glitterpost.example/2026/11/05/mira-solano-buys-a-lighthouse-up-north"
    assert extract_story(make_article(before=lines), url=url).published == datetime.fromisoformat(timestamp)


def test_a_month_name_in_the_url_decides_the_order_of_day_and_month() -> None:
    url = "https://www.glitterpost.example/2026/{}/05/mira-solano-buys-a-lighthouse-up-north"
    for month in ("november", "nov"):
        story = extract_story(make_article(before="<p>05/11/2026</p>"), url=url.format(month))
        assert story.published == utc(2026, 11, 5)
    assert extract_story(make_article(), url=url.format("maynard")).published_source != "url"


@pytest.mark.parametrize("path", ["2026/11/mira-buys-a-lighthouse", "20261105123456/mira", "2026/13/45/mira"])
def test_an_incomplete_or_invalid_date_in_the_url_is_ignored(path: str) -> None:
    assert extract_story(make_article(), url=f"https://www.glitterpost.example/{path}").published_source != "url"


def test_the_current_date_in_the_masthead_is_used_only_as_a_last_resort() -> None:
    masthead = "<div class='top'><span class='date-today'>Monday, November 23, 2026</span></div>"
    story = f"<div><div><div><h1>Mira Sails</h1><p>November 5, 2026</p>{BODY}</div></div></div>"
    assert extract_story(f"<body>{masthead}{story}</body>").published == utc(2026, 11, 5)
    undated_story = f"<div><div><div><h1>Mira Sails</h1>{BODY}</div></div></div>"
    assert extract_story(f"<body>{masthead}{undated_story}</body>").published == utc(2026, 11, 23)


@pytest.mark.parametrize("container", ["aside class='facts'", "ul class='nav meta'"])
def test_a_date_directly_below_the_headline_is_found_even_in_an_aside_or_a_nav(container: str) -> None:
    line = f"<{container}><li>November 5, 2026 3:45 PM EST</li></{container.split()[0]}>"
    story = extract_story(f"<body><div><h1>Mira Sails</h1></div>{line}{BODY}</body>")
    assert story.published == utc(2026, 11, 5, 20, 45)


@pytest.mark.parametrize("quote", ['"', '\\"'])
def test_the_date_of_a_client_rendered_page_comes_from_its_script(quote: str) -> None:
    state = '{"firstPublishedAt": "2026-13-45", "title": "Mira Sails", "publishedAt": "2026-11-05T15:45:00Z"}'
    markup = f"<body><h1>Mira Sails</h1>{BODY}<script>window.state = '{state.replace(chr(34), quote)}'</script></body>"
    story = extract_story(markup, url="https://www.glitterpost.example/mira-solano-buys-a-lighthouse")
    assert story.published == utc(2026, 11, 5, 15, 45)
    assert story.published_source == "script"


def test_a_date_at_the_end_of_a_paragraph_is_ignored() -> None:
    body = BODY.replace("</p>", " and it is hers, by the deed that both signed on November 2, 2026</p>", 1)
    story = extract_story(
        make_article(body=body), url="https://www.glitterpost.example/mira-solano-buys-a-lighthouse-up-north"
    )
    assert story.published_source != "text"


def test_a_date_in_a_layout_wrapper_is_found_but_one_in_the_sidebar_has_low_confidence() -> None:
    line = "<p class='date'>November 5, 2026</p>"
    story = extract_story(f"<body><div class='with-sidebar'><h1>Sails</h1>{line}{BODY}</div></body>")
    assert story.published == utc(2026, 11, 5)
    widget = f"<div class='elementor-widget-container'>{line}</div>"
    assert extract_story(f"<body><h1>Sails</h1>{widget}{BODY}</body>").published == utc(2026, 11, 5)
    story = extract_story(f"<body><h1>Sails</h1>{BODY}<div class='sidebar'>{line}</div></body>")
    assert story.published_confidence < 0.5


def test_a_date_directly_above_the_headline_is_found() -> None:
    story = f"<div><h5>November 5, 2026</h5><h1>Mira Sails</h1></div>{BODY}"
    assert extract_story(f"<body><div><p>November 23, 2026</p></div><div>{story}</div></body>").published == utc(
        2026, 11, 5
    )


def test_the_date_falls_back_to_the_image_url() -> None:
    head = "<meta property='og:image' content='https://img.glitterpost.example/2026/11/05/mira.jpg'>"
    assert extract_story(make_article(head=head)).published == utc(2026, 11, 5)
    assert extract_story(make_article(head=head, before="<p>November 7, 2026</p>")).published == utc(2026, 11, 7)


@pytest.mark.parametrize(
    "attribute",
    ["data-timestamp='1793836800'", "data-date='2026-11-05'", "property='dc:date dc:created' content='2026-11-05'"],
)
def test_a_date_is_found_in_an_attribute_with_a_date_name(attribute: str) -> None:
    assert extract_story(make_article(before=f"<span class='ts' {attribute}></span>"), UNDATED_URL).published == DAY


def test_a_relative_date_in_weeks_is_ignored() -> None:
    assert extract_story(make_article(before="<p class='date'>2 weeks ago</p>"), UNDATED_URL).published is None


@pytest.mark.parametrize(("second_date", "published"), [("20261105T000000", DAY), ("20261119T000000", None)])
def test_dates_in_scripts_are_used_only_if_they_agree(second_date: str, published: datetime | None) -> None:
    script = f"<script>var page = {{'pubDate': '20261105T000000'}}, more = {{'publishedAt': '{second_date}'}}</script>"
    assert extract_story(make_article(after=script), UNDATED_URL).published == published


def test_a_date_next_to_an_author_link_is_used_but_not_next_to_a_teaser_link() -> None:
    box = "<div class='meta'><a href='/ida'>Ida Maria Falk Lindgarth</a><p class='date'>November 5, 2026</p></div>"
    assert extract_story(make_article(after=box), UNDATED_URL).published == DAY
    teaser = box.replace("Ida Maria Falk Lindgarth", "Bo Lind sails to Gotland")
    assert extract_story(make_article(after=teaser), UNDATED_URL).published is None


@pytest.mark.parametrize(
    "line",
    [
        "<p class='post-date'><span>Last updated</span> <span>on</span> <span class='date'>Nov 5, 2026</span></p>",
        "<time class='published-date' datetime='2026-11-05'><span>Updated November 5, 2026</span></time>",
    ],
)
def test_an_update_label_is_found_before_the_date_or_inside_its_element(line: str) -> None:
    story = extract_story(make_article(before=line), UNDATED_URL)
    assert story.updated == DAY
    assert story.published_confidence <= 0.5


def test_each_date_takes_the_nearest_preceding_label() -> None:
    line = "<p><b>Updated:</b> Nov 6, 2026, 09:20 GMT | First Published: Nov 5, 2026, 15:45 GMT</p>"
    story = extract_story(make_article(before=line), UNDATED_URL)
    assert story.published == utc(2026, 11, 5, 15, 45)
    assert story.updated == utc(2026, 11, 6, 9, 20)


def test_the_reading_time_is_not_a_date() -> None:
    line = "<time datetime='PT4M'>4 min read</time> <time datetime='2026-11-05T15:45:00Z'>Nov 5</time>"
    story = extract_story(make_article(before=f"<p class='date'>{line}</p>"), UNDATED_URL)
    assert story.published == utc(2026, 11, 5, 15, 45)


def test_a_date_below_the_headline_is_preferred_to_the_current_date_above_it() -> None:
    top = "<div id='top'><a href='/'>Glitter Post</a> <span>Monday, 23 November 2026</span></div>"
    story = f"<div id='middle'><h1>Mira Sails</h1><p>By Ida Falk, 5 November 2026</p>{BODY}</div>"
    assert extract_story(f"<body><div id='wrapper'>{top}{story}</div></body>", UNDATED_URL).published == DAY


def test_a_date_with_the_class_updated_is_not_the_publication_date() -> None:
    line = "<span class='updated hidden'>2026-11-19T08:00:00+00:00</span><span>November 5th, 2026</span>"
    story = extract_story(make_article(before=f"<div>{line}</div>"), UNDATED_URL)
    assert story.published == DAY
    assert story.updated == utc(2026, 11, 19, 8)


def test_the_current_date_without_a_time_has_low_confidence() -> None:
    assert extract_story(make_article(before="<p>November 23, 2026</p>"), UNDATED_URL).published_confidence <= 0.5
    assert extract_story(make_article(before="<p>November 23, 2026, 8:00</p>"), UNDATED_URL).published_confidence == 0.6


@pytest.mark.parametrize(
    "line",
    [
        "<img src='/mira.jpg'><p>November 5, 2026</p>",
        "<img src='/mira.jpg'><p>By Ida Falk, November 5, 2026</p>",
        "<img src='/ida.jpg' class='avatar'><p>Ida Falk, November 5, 2026</p>",
    ],
)
def test_a_date_or_a_byline_below_an_image_is_not_a_caption(line: str) -> None:
    assert extract_story(make_article(before=f"<div>{line}</div>"), UNDATED_URL).published == DAY


def test_a_date_that_is_part_of_the_headline_is_ignored() -> None:
    title, line = "Mira Solano Plays Lund on October 10, 2026", "<p>November 5, 2026</p>"
    assert extract_story(f"<body><h1>{title}</h1>{BODY}</body>", UNDATED_URL).published is None
    assert extract_story(f"<body><h1>{title}</h1>{line}{BODY}</body>", UNDATED_URL).published == DAY
    story = extract_story(f"<body><h1>Mira Sails <small>November 5, 2026</small></h1>{BODY}</body>", UNDATED_URL)
    assert story.published == DAY
