import re
from dataclasses import replace
from datetime import timedelta

import pytest
from lxml import html
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index
from aggregator.model import Notice
from aggregator.service.context import AppContext
from aggregator.web.html.files import WELL_KNOWN_PATHS
from aggregator.web.requests.headers import POLICY
from aggregator.web.views.front import EVENTS_PER_PAGE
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
def test_no_page_has_a_script_or_style_in_it_or_anything_of_another_host(client: TestClient, path: str) -> None:
    answer = client.get(path)
    page = html.fromstring(answer.text)
    assert answer.headers["content-security-policy"] == POLICY
    assert not page.xpath("//style | //iframe | //*[@style] | //@*[starts-with(name(), 'on')]")
    scripts = [(one.get("src", "").partition("?")[0], one.text) for one in page.cssselect("script")]
    assert scripts == [("/suggest.js", None), ("/keys.js", None)]
    loaded = [one.get("href") or one.get("action") or one.get("src") for one in page.cssselect("head link, form, img")]
    assert all(address and address.startswith("/") for address in loaded)
    links = [one.get("href") or "" for one in page.cssselect("a")]
    assert {url.partition(":")[0] for url in links if ":" in url.partition("/")[0]} <= {"https"}
    assert len(page.cssselect("h1")) == 1
    assert len(answer.content) < 100_000


@pytest.mark.parametrize("path", PAGES)
def test_no_page_has_the_end_of_a_story(client: TestClient, path: str) -> None:
    assert END_OF_BODY not in client.get(path).text


def test_a_title_of_markup_is_shown_as_it_is(client: TestClient) -> None:
    assert HOSTILE in list_headlines(get_page(client, "/search?celebrity=hostile"))


def test_a_text_in_another_language_says_so_and_in_which_direction_it_is_read(index: Index) -> None:
    odd = replace(make_full_story("odd", title="Odd", body=unique_body("odd")), language='x" onclick="y')
    spanish = replace(make_full_story("faro", title="El faro", body="Se encendió el faro."), language="es")
    hebrew = replace(make_full_story("ivrit", title="המגדלור", body="מישהו הדליק את המנורה."), language="he")
    add_stories(index, [odd, spanish, hebrew, make_full_story("plain", title="Plain", body=unique_body("plain"))])
    page = get_page(make_client(make_app(index)), "/search")
    assert {get_text(head): (head.get("lang"), head.get("dir")) for head in page.cssselect("article h2")} == {
        "Odd": (None, "auto"),
        "El faro": ("es", None),
        "המגדלור": ("he", "rtl"),
        "Plain": (None, None),
    }


def test_the_first_page_has_the_events_of_the_last_24_hours_the_best_first(client: TestClient) -> None:
    page = get_page(client, "/")
    assert get_text(page.cssselect("h1")[0]) == "Friday, 20 November"
    assert list_headlines(page) == ["Odalys Merrowick opens a bakery", HOSTILE]
    assert [link.get("href").split("/")[1] for link in page.cssselect("article h2 a")] == ["clusters", "stories"]
    first, second = (get_text(one) for one in page.cssselect("article .byline"))
    assert (
        first == "quaystreet, first reported by Harbour <Post> +1 outlet: Odalys Merrowick opens a bakery 8 hours ago"
    )
    assert second == "quaystreet 8 hours ago"
    moment = page.cssselect("article time")[0]
    assert moment.get("title") == "Friday, 20 November 2026, 12:00 UTC"


def test_the_first_page_shows_the_last_day_with_stories_if_today_has_none(index: Index) -> None:
    add_stories(index, [make_full_story(published=NOON - timedelta(days=9))])
    page = get_page(make_client(make_app(index)), "/")
    assert get_text(page.cssselect("h1")[0]) == "Wednesday, 11 November"
    assert len(list_headlines(page)) == 1


def test_the_events_of_a_day_can_be_narrowed_to_a_person_an_outlet_and_a_language(client: TestClient) -> None:
    page = get_page(client, "/?day=2026-11-19&celebrity=&site=&language=")
    assert list_headlines(page) == ["Day 1 of the boat race"]
    assert list_headlines(get_page(client, "/?celebrity=tavian-brightwater")) == ["Odalys Merrowick opens a bakery"]
    assert list_headlines(get_page(client, "/?site=harbourpost")) == ["Odalys Merrowick opens a bakery"]
    chosen = get_page(client, "/?site=harbourpost").cssselect("select[name=site] option[selected]")
    assert [get_text(one) for one in chosen] == ["harbourpost"]
    nothing = get_page(client, "/?language=he")
    assert list_headlines(nothing) == []
    assert "/search?language=he" in [link.get("href") for link in nothing.cssselect(".empty-state a")]
    assert "day: write it as 2026-11-05" in get_text(get_page(client, "/?day=yesterdayish", 422))


def test_events_that_do_not_fit_on_the_first_page_are_on_the_next(index: Index) -> None:
    add_stories(
        index,
        [
            make_full_story(f"s{n}", title=f"Event {n}", body=unique_body(f"s{n}x"), people=[])
            for n in range(EVENTS_PER_PAGE + 2)
        ],
    )
    client = make_client(make_app(index))
    first = get_page(client, "/")
    (more,) = first.cssselect("a[rel=next]")
    assert get_text(more) == "Next 2"
    second = get_page(client, more.get("href"))
    assert len({*list_headlines(first), *list_headlines(second)}) == EVENTS_PER_PAGE + 2
    assert not second.cssselect("a[rel=next]")


def test_the_first_page_can_be_read_within_two_seconds_on_a_slow_line_without_its_pictures(index: Index) -> None:
    headline = "A headline that has as many words as most of them have, in event"
    add_stories(
        index,
        [make_full_story(f"s{n}", title=f"{headline} {n}", body=unique_body(f"s{n}x")) for n in range(EVENTS_PER_PAGE)],
    )
    client = make_client(make_app(index))
    page = get_page(client, "/")
    assert len(list_headlines(page)) == EVENTS_PER_PAGE
    paths = ["/", *page.xpath("//link[@rel='stylesheet']/@href | //script/@src")]
    size = sum(int(client.get(path).headers["content-length"]) for path in paths)  # compressed
    trips = 4  # the connection, its encryption, the page, its style
    assert trips * 0.3 + size / 50_000 < 2  # 300 ms each, 400 kbit/s


def test_the_first_page_says_what_yesterdays_digest_tells(index: Index) -> None:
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
    assert get_text(teaser) == "Yesterday in three minutes A <race>, and 1 more event"
    assert list_headlines(get_page(client, teaser.cssselect("a")[0].get("href")))[0] == "A <race>"


def test_an_outlet_has_the_name_of_its_spec_or_that_on_its_stories(index: Index) -> None:
    add_stories(
        index, [replace(make_full_story(), publisher="Quay Street News"), make_full_story("copy", site="harbourpost")]
    )
    desk = AppContext(
        Config.load(), index, make_web_gazetteer(), lambda: NOW, site_names={"harbourpost": "The Harbour Post"}
    )
    client = make_client(make_app_from_context(desk))
    told = make_full_story("copy", site="harbourpost")
    for path in (
        "/",
        "/search?q=bakery&copies=true",
        "/sites",
        f"/clusters/{make_full_story().id}",
        f"/stories/{told.id}",
    ):
        page = get_text(get_page(client, path).cssselect("main")[0])
        assert "Quay Street News" in page or "The Harbour Post" in page, path
        assert "quaystreet" not in page, path
        assert "harbourpost" not in page, path


def test_the_name_on_the_pages_is_a_setting(stocked: Index) -> None:
    page = get_page(make_client(make_app(stocked, web_name="The Evening Tell")), "/sites")
    assert get_text(page.cssselect("a.name")[0]) == "The Evening Tell"
    assert get_text(page.cssselect("a.name mark")[0]) == "Tell"
    assert get_text(page.cssselect("title")[0]) == "Outlets · The Evening Tell"


def test_an_empty_index_has_pages(index: Index) -> None:
    client = make_client(make_app(index))
    assert "no stories yet" in get_text(get_page(client, "/"))
    for path in ("/search", "/sites", "/digests", "/digests/2026-11-20", "/celebrities/odalys-merrowick"):
        assert get_page(client, path) is not None


def test_a_story_has_its_people_credits_copies_and_earlier_texts(client: TestClient) -> None:
    (link,) = get_page(client, "/search?q=bakery").cssselect("article.event h2 a")
    page = get_page(client, link.get("href"))
    whole = get_text(page.cssselect("main")[0])
    for told in ("Harbour <Post> “told”", "main subject", "harbourpost"):
        assert told in whole
    assert [get_text(one) for one in page.cssselect("del")] == ["to open", "An earlier text."]
    assert "Merrowick opens" in [get_text(one) for one in page.cssselect("ins")]
    assert page.cssselect("a.button")[0].get("href") == "https://www.quaystreet.example/celebrity/bakery"


def test_a_copy_leads_to_what_was_seen_first(client: TestClient) -> None:
    (link,) = get_page(client, "/search?q=bakery&site=harbourpost&copies=true").cssselect("article.event h2 a")
    assert "A duplicate of a story at quaystreet" in get_text(get_page(client, link.get("href")))


def test_digests_lead_from_month_to_day_to_celebrity(client: TestClient) -> None:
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


def test_a_digest_tells_of_each_event_once_with_who_else_has_it(index: Index) -> None:
    add_stories(
        index, [make_full_story(), make_full_story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1))]
    )
    page = get_page(make_client(make_app(index)), "/digests/2026-11-20")
    (event,) = page.cssselect("article")
    assert get_text(event.cssselect("h2")[0]) == "Odalys Merrowick opens a bakery"
    assert get_text(event.cssselect(".byline")[0]) == "quaystreet +1 outlet"
    assert get_text(
        get_page(make_client(make_app(index)), event.cssselect(".byline a")[0].get("href")).cssselect("h1")[0]
    )


def test_a_correction_is_told_with_its_story_and_in_the_digest(index: Index) -> None:
    note = "Correction: the bakery <b>opened</b> on Friday."
    add_stories(index, [replace(make_full_story(), notices=(Notice("correction", note),))])
    client = make_client(make_app(index))
    (told,) = get_page(client, "/digests/2026-11-20").xpath(
        "//section[@aria-labelledby='corrections-and-removals']//li"
    )
    assert get_text(told) == f"Odalys Merrowick opens a bakery corrected, quaystreet{note}"
    page = get_page(client, told.cssselect("a")[0].get("href"))
    assert [get_text(mark) for mark in page.cssselect(".marks li")] == ["corrected"]
    assert [get_text(one) for one in page.cssselect(".note")] == [note]


def test_a_mistake_is_a_page_with_a_sentence(client: TestClient) -> None:
    page = get_page(client, "/search?after=nonsense", 400)
    assert "is not a cursor" in get_text(page.cssselect("[role=alert]")[0])
    assert "nothing at this address" in get_text(get_page(client, "/nowhere", 404))


def test_what_never_changes_is_kept_by_the_browser(client: TestClient) -> None:
    address = get_page(client, "/").xpath("//link[@rel='stylesheet']/@href")[0]
    style = client.get(address)
    assert "immutable" in style.headers["cache-control"]
    assert not re.search(r"url\(|@import|https?:", style.text)
    script = client.get(get_page(client, "/").xpath("//script/@src")[0])
    assert "immutable" in script.headers["cache-control"]
    assert not re.search(r"https?:|innerHTML|eval", script.text)
    assert client.get("/icon.svg").headers["content-type"].startswith("image/svg+xml")
    assert "Disallow: /search" in client.get("/robots.txt").text


@pytest.mark.parametrize(("is_free", "told"), [(False, True), (True, False), (None, False)])
def test_a_reader_is_told_of_a_paywall_before_following_the_link(
    index: Index, is_free: bool | None, told: bool
) -> None:
    paid = replace(make_full_story(), is_free=is_free, publisher="Quay <Street>")
    add_stories(index, [paid])
    client = make_client(make_app(index))
    (link,) = get_page(client, f"/stories/{paid.id}").cssselect("p.next")
    assert ("behind a paywall" in get_text(link)) is told
    assert client.get(f"/api/v1/stories/{paid.id}").json()["publisher"] == "Quay <Street>"


def test_a_page_shows_a_story_as_soon_as_it_is_found(index: Index) -> None:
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
    assert ["regatta" in text or "pier" in text for text in after] == [True] * 4


def test_the_digest_of_yesterday_has_an_address_that_can_be_kept(client: TestClient) -> None:
    answer = client.get("/digests/yesterday")
    assert answer.status_code == 307
    assert answer.headers["location"] == "/digests/2026-11-19"


def test_a_page_behind_the_last_event_does_not_say_that_there_are_no_stories(client: TestClient) -> None:
    assert "No more events" in get_text(get_page(client, "/?page=50"))


def test_what_programs_ask_for_at_its_usual_address_is_there(client: TestClient) -> None:
    for address in WELL_KNOWN_PATHS:
        assert client.get(address, follow_redirects=True).status_code == 200


def test_the_day_of_a_digest_may_be_written_in_other_ways(client: TestClient) -> None:
    for written, address in (("2026-1-5", "/digests/2026-01-05"), ("2026-01", "/digests?month=2026-01")):
        assert client.get(f"/digests/{written}").headers["location"] == address
    assert "This day has not started yet." in get_text(get_page(client, "/digests/2030-01-05"))


def test_a_month_that_is_none_is_refused_in_words(client: TestClient) -> None:
    assert "'dec' is not a month; write it as 2026-11" in get_text(get_page(client, "/digests?month=dec", 400))
