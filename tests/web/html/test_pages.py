import re
from dataclasses import replace
from datetime import timedelta

import pytest
from lxml import html
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index
from aggregator.model import Notice
from aggregator.web.context import AppContext
from aggregator.web.html.files import WELL_KNOWN_PATHS
from aggregator.web.requests.headers import POLICY
from aggregator.web.views.front import EVENTS_PER_PAGE, LINE_EVENTS
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import unique_body
from tests.support.web import (
    END_OF_BODY,
    HOSTILE,
    NOW,
    add_stories,
    get_page,
    get_text,
    list_headlines,
    make_app,
    make_app_from_context,
    make_client,
    make_web_gazetteer,
)

PAGES = (
    "/",
    "/search",
    "/search?q=lighthouse&copies=true",
    "/search?celebrity=hostile&author=" + "%3Cscript%3E",
    "/celebrities/odalys-merrowick",
    "/celebrities",
    "/celebrities/hostile",
    "/celebrities/tavian-brightwater",
    "/celebrities?name=%3Cscript%3Ex",
    "/celebrities?name=Odavian",
    f"/clusters/{make_full_story().id}",
    "/report?celebrity=hostile&celebrity=odalys-merrowick&period=today",
    "/sites",
    "/words",
    "/digests",
    "/digests/2026-11-20",
    "/celebrities/nobody",
    "/search?since=%3Cscript%3E",
)


@pytest.mark.parametrize("path", PAGES)
def test_no_page_has_inline_scripts_or_styles_or_loads_from_another_host(client: TestClient, path: str) -> None:
    response = client.get(path)
    page = html.fromstring(response.text)
    assert response.headers["content-security-policy"] == POLICY
    assert not page.xpath("//style | //iframe | //*[@style] | //@*[starts-with(name(), 'on')]")
    scripts = [(element.get("src", "").partition("?")[0], element.text) for element in page.cssselect("script")]
    assert scripts == [("/suggest.js", None), ("/keys.js", None)]
    urls = [
        element.get("href") or element.get("action") or element.get("src")
        for element in page.cssselect("head link, form, img")
    ]
    assert all(url and url.startswith("/") for url in urls)
    links = [element.get("href") or "" for element in page.cssselect("a")]
    assert {url.partition(":")[0] for url in links if ":" in url.partition("/")[0]} <= {"https"}
    assert len(page.cssselect("h1")) == 1
    assert len(response.content) < 100_000


@pytest.mark.parametrize("path", PAGES)
def test_no_page_shows_the_full_text_of_a_story(client: TestClient, path: str) -> None:
    assert END_OF_BODY not in client.get(path).text


def test_markup_in_a_title_is_escaped(client: TestClient) -> None:
    assert HOSTILE in list_headlines(get_page(client, "/search?celebrity=hostile"))


def test_headlines_in_other_languages_have_lang_and_dir_attributes(index: Index) -> None:
    invalid = replace(make_full_story("odd", title="Odd", body=unique_body("odd")), language='x" onclick="y')
    spanish = replace(make_full_story("faro", title="El faro", body="Se encendió el faro."), language="es")
    hebrew = replace(make_full_story("ivrit", title="המגדלור", body="מישהו הדליק את המנורה."), language="he")
    add_stories(index, [invalid, spanish, hebrew, make_full_story("plain", title="Plain", body=unique_body("plain"))])
    page = get_page(make_client(make_app(index)), "/search")
    assert {
        get_text(heading): (heading.get("lang"), heading.get("dir")) for heading in page.cssselect("article h2")
    } == {
        "Odd": (None, "auto"),
        "El faro": ("es", None),
        "המגדלור": ("he", "rtl"),
        "Plain": (None, None),
    }


@pytest.mark.parametrize("language", ["ckb", "iw", "ar-EG"])
def test_a_headline_runs_from_right_to_left_if_its_language_does(index: Index, language: str) -> None:
    add_stories(index, [replace(make_full_story("lamp", title="Lamp", body=unique_body("lamp")), language=language)])
    (heading,) = get_page(make_client(make_app(index)), "/search").cssselect("article h2")
    assert heading.get("dir") == "rtl"


def test_the_front_page_ranks_the_events_of_the_last_24_hours(client: TestClient) -> None:
    page = get_page(client, "/")
    assert get_text(page.cssselect("h1")[0]) == "Friday, 20 November"
    assert list_headlines(page) == ["Odalys Merrowick opens a bakery", HOSTILE]
    assert [link.get("href").split("/")[1] for link in page.cssselect(".sources > p a")] == ["clusters", "stories"]
    first, second = (get_text(element) for element in page.cssselect("article .sources > p"))
    assert first.startswith("Edited without notice quaystreet, 10 hours ago 2 outlets")
    assert second == f"quaystreet, 8 hours ago: details of {HOSTILE}"
    time_element = page.cssselect("article time")[0]
    assert time_element.get("title") == "Friday, 20 November 2026, 10:00 UTC"


def test_the_front_page_shows_the_last_day_with_stories_if_today_has_none(index: Index) -> None:
    add_stories(index, [make_full_story(published=NOON - timedelta(days=9))])
    page = get_page(make_client(make_app(index)), "/")
    assert get_text(page.cssselect("h1")[0]) == "Wednesday, 11 November"
    assert len(list_headlines(page)) == 1


def test_the_front_page_filters_by_day_person_outlet_and_language(client: TestClient) -> None:
    page = get_page(client, "/?day=2026-11-19&celebrity=&site=&language=")
    assert list_headlines(page) == ["Day 1 of the boat race"]
    assert list_headlines(get_page(client, "/?celebrity=tavian-brightwater")) == ["Odalys Merrowick opens a bakery"]
    assert list_headlines(get_page(client, "/?site=harbourpost")) == ["Odalys Merrowick opens a bakery"]
    selected = get_page(client, "/?site=harbourpost").cssselect("select[name=site] option[selected]")
    assert [get_text(element) for element in selected] == ["harbourpost"]
    empty_page = get_page(client, "/?language=he")
    assert list_headlines(empty_page) == []
    assert "/search?language=he" in [link.get("href") for link in empty_page.cssselect(".empty-state a")]
    assert "day: write it as 2026-11-05" in get_text(get_page(client, "/?day=yesterdayish", 422))


def test_the_front_page_is_paginated(index: Index) -> None:
    add_stories(
        index,
        [
            make_full_story(f"s{n}", title=f"Event {n}", body=unique_body(f"s{n}x"), people=[])
            for n in range(EVENTS_PER_PAGE + LINE_EVENTS + 2)
        ],
    )
    client = make_client(make_app(index))
    first = get_page(client, "/")
    (more,) = first.cssselect("a[rel=next]")
    assert get_text(more) == "Next 2"
    second = get_page(client, more.get("href"))
    lines = [get_text(link) for link in first.cssselect(".rest h3 a")]
    assert (len(list_headlines(first)), len(lines), second.cssselect(".rest")) == (EVENTS_PER_PAGE, LINE_EVENTS, [])
    assert len({*list_headlines(first), *lines, *list_headlines(second)}) == EVENTS_PER_PAGE + LINE_EVENTS + 2
    assert not second.cssselect("a[rel=next]")


def test_the_front_page_with_its_styles_and_scripts_has_less_than_40_kilobytes(index: Index) -> None:
    headline = "A headline that has as many words as most of them have, in event"
    add_stories(
        index,
        [make_full_story(f"s{n}", title=f"{headline} {n}", body=unique_body(f"s{n}x")) for n in range(EVENTS_PER_PAGE)],
    )
    client = make_client(make_app(index))
    page = get_page(client, "/")
    assert len(list_headlines(page)) == EVENTS_PER_PAGE
    paths = ["/", *page.xpath("//link[@rel='stylesheet']/@href | //script/@src")]
    compressed_bytes = sum(int(client.get(path).headers["content-length"]) for path in paths)
    assert compressed_bytes < 40_000  # a slow connection of 400 kbit/s transfers this in 0.8 s


def test_the_front_page_has_a_teaser_for_yesterdays_digest(index: Index) -> None:
    day = NOON - timedelta(days=1)
    race = make_full_story("race", title="A <race>", body=unique_body("race"), published=day)
    spanish = replace(
        make_full_story("carrera", site="port", title="Regata", body=unique_body("carrera"), published=day),
        language="es",
    )
    add_stories(
        index,
        [race, spanish, make_full_story("calm", title="Calm", body=unique_body("calm"), published=day, people=[])],
    )
    index.regroup({race.id: spanish.id, spanish.id: spanish.id})
    index.refresh()
    client = make_client(make_app(index))
    (teaser,) = get_page(client, "/").xpath("//section[@aria-labelledby='yesterday']")
    assert get_text(teaser) == "Yesterday’s digest A <race>"
    assert list_headlines(get_page(client, teaser.cssselect("a")[0].get("href")))[0] == "A <race>"


def test_an_outlet_is_shown_by_its_configured_name_or_its_publisher_name(index: Index) -> None:
    add_stories(
        index, [replace(make_full_story(), publisher="Quay Street News"), make_full_story("copy", site="harbourpost")]
    )
    context = AppContext(
        Config.load(), index, make_web_gazetteer(), lambda: NOW, site_names={"harbourpost": "The Harbour Post"}
    )
    client = make_client(make_app_from_context(context))
    copy = make_full_story("copy", site="harbourpost")
    for path in (
        "/",
        "/search?q=bakery&copies=true",
        "/sites",
        f"/clusters/{make_full_story().id}",
        f"/stories/{copy.id}",
    ):
        page = get_text(get_page(client, path).cssselect("main")[0])
        assert "Quay Street News" in page or "The Harbour Post" in page, path
        assert "quaystreet" not in page, path
        assert "harbourpost" not in page, path


def test_the_site_name_is_configurable(sample_index: Index) -> None:
    page = get_page(make_client(make_app(sample_index, web_name="The Evening Tell")), "/sites")
    assert get_text(page.cssselect("a.name")[0]) == "The Evening Tell"
    assert get_text(page.cssselect("a.name mark")[0]) == "Tell"
    assert get_text(page.cssselect("title")[0]) == "Outlets · The Evening Tell"


def test_pages_work_with_an_empty_index(index: Index) -> None:
    client = make_client(make_app(index))
    assert "no stories yet" in get_text(get_page(client, "/"))
    for path in ("/search", "/sites", "/digests", "/digests/2026-11-20", "/celebrities/odalys-merrowick"):
        assert get_page(client, path) is not None


def test_a_story_page_shows_people_credits_duplicates_and_revisions(client: TestClient) -> None:
    (link,) = get_page(client, "/search?q=bakery&stories=true").cssselect(".sources > p a")
    page = get_page(client, link.get("href"))
    main_text = get_text(page.cssselect("main")[0])
    for phrase in ("CreditsHarbour <Post>", "People Odalys Merrowick", "harbourpost"):
        assert phrase in main_text
    assert [get_text(element) for element in page.cssselect("del")] == ["to open", "An earlier text."]
    assert "Merrowick opens" in [get_text(element) for element in page.cssselect("ins")]
    assert page.cssselect("a.button")[0].get("href") == "https://www.quaystreet.example/celebrity/bakery"


def test_the_page_of_a_duplicate_names_the_original(client: TestClient) -> None:
    (link,) = get_page(client, "/search?q=bakery&site=harbourpost&copies=true").cssselect(".sources > p a")
    assert "A duplicate of a story at quaystreet" in get_text(get_page(client, link.get("href")))


def test_digest_pages_link_from_month_to_day_to_celebrity(client: TestClient) -> None:
    page = get_page(client, "/digests?month=2026-11")
    assert get_text(page.cssselect("main li")[0]) == "Friday, 20 November 2026 2 stories"
    assert not page.cssselect("a[rel=next]")
    day = get_page(client, page.cssselect("main li a")[0].get("href"))
    assert day.cssselect("ul.people a")[0].get("href") == "/celebrities/odalys-merrowick"
    assert not day.cssselect("a[rel=next]")
    assert get_page(client, "/digests?month=2026-10").cssselect("a[rel=next]")
    for path, status in (
        ("/digests?month=2026-13", 400),
        ("/digests?month=0000-01", 400),
        ("/digests/9999-12-31", 400),
    ):
        assert get_page(client, path, status).cssselect("[role=alert]")


def test_a_digest_shows_each_event_once_with_its_outlet_count(index: Index) -> None:
    add_stories(
        index, [make_full_story(), make_full_story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1))]
    )
    page = get_page(make_client(make_app(index)), "/digests/2026-11-20")
    (event,) = page.cssselect("article")
    assert get_text(event.cssselect("h2")[0]) == "Odalys Merrowick opens a bakery"
    assert get_text(event.cssselect(".sources > p")[0]).startswith("quaystreet 2 outlets")
    event_page = get_page(make_client(make_app(index)), event.cssselect(".sources > p a")[0].get("href"))
    assert get_text(event_page.cssselect("h1")[0])


def test_a_correction_is_shown_on_its_story_and_in_the_digest(index: Index) -> None:
    note = "Correction: the bakery <b>opened</b> on Friday."
    add_stories(index, [replace(make_full_story(), notices=(Notice("correction", note),))])
    client = make_client(make_app(index))
    (item,) = get_page(client, "/digests/2026-11-20").xpath(
        "//section[@aria-labelledby='corrections-and-removals']//article"
    )
    assert list(map(get_text, item)) == ["Odalys Merrowick opens a bakery", note, "Corrected quaystreet"]
    page = get_page(client, item.cssselect("a")[0].get("href"))
    assert [get_text(mark) for mark in page.cssselect(".flag")] == ["Corrected"]
    assert [get_text(element) for element in page.cssselect(".opener .evidence q")] == [f"“{note}”"]


def test_an_invalid_request_shows_an_error_page(client: TestClient) -> None:
    page = get_page(client, "/search?after=nonsense", 400)
    assert "is not a cursor" in get_text(page.cssselect("[role=alert]")[0])
    assert "nothing at this address" in get_text(get_page(client, "/nowhere", 404))


def test_static_files_are_cached_as_immutable(client: TestClient) -> None:
    address = get_page(client, "/").xpath("//link[@rel='stylesheet']/@href")[0]
    style = client.get(address)
    assert "immutable" in style.headers["cache-control"]
    assert not re.search(r"url\(|@import|https?:", style.text)
    script = client.get(get_page(client, "/").xpath("//script/@src")[0])
    assert "immutable" in script.headers["cache-control"]
    assert not re.search(r"https?:|innerHTML|eval", script.text)
    assert client.get("/icon.svg").headers["content-type"].startswith("image/svg+xml")
    assert "Disallow: /search" in client.get("/robots.txt").text


@pytest.mark.parametrize(("is_free", "has_warning"), [(False, True), (True, False), (None, False)])
def test_a_link_to_a_paywalled_story_has_a_warning(index: Index, is_free: bool | None, has_warning: bool) -> None:
    story = replace(make_full_story(), is_free=is_free, publisher="Quay <Street>")
    add_stories(index, [story])
    client = make_client(make_app(index))
    (link,) = get_page(client, f"/stories/{story.id}").cssselect(".controls")
    assert ("behind a paywall" in get_text(link)) is has_warning
    assert client.get(f"/api/v1/stories/{story.id}").json()["publisher"] == "Quay <Street>"


def test_pages_show_a_new_story_immediately(index: Index) -> None:
    add_stories(index, [make_full_story()])
    client = make_client(make_app(index))
    paths = ("/", f"/digests/{NOON:%Y-%m-%d}", "/celebrities/odalys-merrowick", "/sites")
    before = [client.get(path).text for path in paths]
    add_stories(
        index,
        [make_full_story("regatta", site="pier", title="Odalys Merrowick wins a regatta", body=unique_body("regatta"))],
    )
    after = [client.get(path).text for path in paths]
    assert not [text for text in before if "regatta" in text or "pier" in text]
    assert all("regatta" in text or "pier" in text for text in after)


def test_digests_yesterday_redirects_to_the_date(client: TestClient) -> None:
    response = client.get("/digests/yesterday")
    assert response.status_code == 307
    assert response.headers["location"] == "/digests/2026-11-19"


def test_a_page_number_past_the_end_says_no_more_events(client: TestClient) -> None:
    assert "No more events" in get_text(get_page(client, "/?page=50"))


def test_well_known_paths_exist(client: TestClient) -> None:
    for path in WELL_KNOWN_PATHS:
        assert client.get(path, follow_redirects=True).status_code == 200


def test_other_date_formats_redirect_to_the_canonical_digest_url(client: TestClient) -> None:
    for spelling, location in (("2026-1-5", "/digests/2026-01-05"), ("2026-01", "/digests?month=2026-01")):
        assert client.get(f"/digests/{spelling}").headers["location"] == location
    assert "This day has not started yet." in get_text(get_page(client, "/digests/2030-01-05"))


def test_an_invalid_month_returns_400_with_a_hint(client: TestClient) -> None:
    assert "'dec' is not a month; write it as 2026-11" in get_text(get_page(client, "/digests?month=dec", 400))


@pytest.mark.parametrize(
    ("menu", "value", "name"),
    [
        ("celebrity", "odalys-merrowick", "Odalys Merrowick"),
        ("site", "quay", "quay"),
        ("language", "de", "Deutsch"),
        ("happening", "married", "Wedding talk"),
    ],
)
def test_a_chosen_filter_without_stories_stays_in_its_menu(
    client: TestClient, menu: str, value: str, name: str
) -> None:
    page = get_page(client, f"/?day=2020-01-01&{menu}={value}")
    (option,) = page.xpath(f"//select[@name='{menu}']/option[@selected]")
    assert (option.get("value"), option.text) == (value, name)


@pytest.mark.parametrize("query", ["url:showbiz", 'url:showbiz "><b>ferry"'])
def test_a_refused_query_stays_in_the_search_box(client: TestClient, query: str) -> None:
    response = client.get("/search", params={"q": query})
    assert response.status_code == 400
    assert html.fromstring(response.text).get_element_by_id("q").value == query
