"""What a reader hides or mutes is gone from every list, and a group can be followed and muted."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index
from aggregator.model import Evidence, Story
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Group
from aggregator.web.context import AppContext
from tests.support.gazetteer_entries import make_entry
from tests.support.newsroom import NOON
from tests.support.stories import make_named_person, make_story
from tests.support.web import NOW, SHIPPED, get_page, get_text, list_headlines, make_app_from_context, make_client

MARA, PIP, IVO = map(make_named_person, ("Mara Quill", "Pip Quill", "Ivo Rell"))
TITLES = {"quay": "Mara Quill buys a boat in the harbour", "port": "Mara Quill buys a red boat at an auction"}
LISTS = (
    "/",
    "/search?q=boat",
    "/celebrities",
    "/celebrities/quill-family",
    "/celebrities/mara-quill",
    "/clusters/quay",
    "/threads/boats",
)


def make_report(id: str, title: str, site: str, **fields: Any) -> Story:
    defaults = {"people": (MARA,), "cluster": id, "published": NOON, "url": f"https://{site}.example/{id}"}
    return make_story(id, title, site=site, **defaults | fields)


BOAT = [make_report(site, title, site, cluster="quay", thread="boats") for site, title in TITLES.items()]
PONY = make_report("pony", "Pip Quill rides a pony at the fair", "quay", people=(PIP,))
FILM = make_report("film", "Ivo Rell makes a film about kettles", "port", people=(IVO,))


def make_reader(index: Index, stories: list[Story], **lists: str) -> TestClient:
    """Return a client for these stories. lists: a value to add to each of these lists of the reader."""
    index.load(stories)
    index.refresh()
    people = [replace(make_entry(person.name, born=1970), source=SHIPPED) for person in (MARA, PIP, IVO)]
    family = Group.of("quill-family", "The House of Quill", (), "family", (MARA.id, PIP.id), SHIPPED)
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    context = AppContext(config, index, Gazetteer.of(people, groups=[family]), lambda: NOW)
    client = make_client(make_app_from_context(context))
    client.post("/reader", data={name: f"+{value}" for name, value in lists.items()})
    return client


@pytest.mark.parametrize(("hidden", "other"), [("quay", "port"), ("port", "quay")])
def test_another_outlet_replaces_a_hidden_one_for_that_reader_only(index: Index, hidden: str, other: str) -> None:
    client = make_reader(index, BOAT, hidden=hidden, follows=MARA.id)
    for path in LISTS:
        page = client.get(path).text
        assert TITLES[other] in page, path
        assert TITLES[hidden] not in page, path
        assert f"//{hidden}.example" not in page, path
    client.cookies.clear()
    assert f"//{hidden}.example" in client.get(f"/clusters/{BOAT[0].cluster}").text


def test_a_hidden_outlet_lends_no_excerpt_or_picture(index: Index) -> None:
    sentence = "Mara Quill has bought a red boat at an auction in the harbour, and she plans to sail it to the islands."
    rich = make_report("quay", "Guess who?", "quay", body=sentence, image="https://quay.example/boat.jpg")
    client = make_reader(index, [rich, make_report("port", TITLES["port"], "port", cluster="quay", body="")])
    assert get_page(client, "/").cssselect("article img")
    client.post("/reader", data={"hidden": "+quay"})
    assert not get_page(client, "/").cssselect("article img, article .excerpt")


def test_a_hidden_outlets_denial_stays_below_the_claim(index: Index) -> None:
    denial = Evidence("denial", "Mara Quill denied that she buys a boat in the harbour.", "body")
    later = NOON + timedelta(hours=1)
    answer = make_report(
        "port", "Mara Quill denies buying a boat", "port", cluster="quay", published=later, evidence=denial
    )
    client = make_reader(index, [BOAT[0], answer], hidden="port")
    for path in ("/", "/clusters/quay"):
        assert denial.sentence in get_text(get_page(client, path).cssselect(".denial")[0])


def test_what_only_a_hidden_outlet_has_is_shown_only_on_request(index: Index) -> None:
    client = make_reader(index, [PONY, FILM], hidden="quay", starred="pony")
    results = get_text(get_page(client, "/search?q=pony"))
    assert "Left out here: 1 headline" in results
    assert PONY.title not in results
    for path in ("/search?q=pony&site=quay", "/search?q=site:quay", "/?show=starred", "/clusters/pony"):
        assert PONY.title in client.get(path).text, path


def test_a_muted_group_is_gone_except_from_its_own_page(index: Index) -> None:
    client = make_reader(index, [*BOAT, PONY, FILM], mutes="quill-family")
    for path in ("/", "/search?q=today"):
        assert list_headlines(get_page(client, path)) == [FILM.title]
    assert "Quill" not in get_text(get_page(client, "/celebrities"))
    assert "Unmute The House of Quill" in get_text(get_page(client, "/"))
    assert PONY.title in list_headlines(get_page(client, "/celebrities/quill-family"))


@pytest.mark.parametrize(("others", "headlines"), [(1, []), (5, [FILM.title])])
def test_a_stray_story_about_a_muted_person_hides_no_large_event(
    index: Index, others: int, headlines: list[str]
) -> None:
    reports = [make_report(f"film{n}", FILM.title, f"site{n}", people=(IVO,), cluster="film0") for n in range(others)]
    stray = make_report("stray", "Mara Quill stays at home", "quay", cluster="film0")
    client = make_reader(index, [*reports, stray], mutes="quill-family")
    assert list_headlines(get_page(client, "/")) == headlines


def test_a_followed_member_stays_when_the_group_is_muted(index: Index) -> None:
    client = make_reader(index, [*BOAT, PONY], mutes="quill-family", follows=PIP.id)
    assert list_headlines(get_page(client, "/")) == [PONY.title]


def test_a_followed_group_brings_the_news_of_its_members(index: Index) -> None:
    client = make_reader(index, [PONY, FILM], follows="quill-family")
    page = get_page(client, "/")
    assert [get_text(link) for link in page.cssselect(".yours h3 a")] == [PONY.title]
    assert get_text(page.cssselect("[aria-labelledby=follow] li")[0]) == "The House of Quill 1 new story"
    assert list_headlines(get_page(client, "/?show=follows")) == [PONY.title]


def test_the_teaser_of_yesterdays_digest_has_no_muted_headline(index: Index) -> None:
    older = make_report("boat", TITLES["quay"], "quay", published=NOON - timedelta(days=1))
    client = make_reader(index, [older, FILM])
    assert older.title in client.get("/").text
    client.post("/reader", data={"mutes": f"+{MARA.id}"})
    assert older.title not in client.get("/").text


def test_muting_a_group_keeps_what_a_followed_member_does_with_the_others(index: Index) -> None:
    both = make_report("duet", "Pip Quill sings a duet with Mara Quill", "quay", people=(PIP, MARA))
    client = make_reader(index, [*BOAT, both], mutes="quill-family", follows=PIP.id)
    for path in ("/", "/search?q=today"):
        assert list_headlines(get_page(client, path)) == [both.title]
    client.post("/reader", data={"mutes": f"+{MARA.id}"})
    for path in ("/", "/search?q=today"):
        assert list_headlines(get_page(client, path)) == [both.title]


def test_a_muted_member_of_a_followed_group_stays_muted(index: Index) -> None:
    both = make_report("duet", "Pip Quill sings a duet with Mara Quill", "quay", people=(PIP, MARA))
    client = make_reader(index, [both], mutes=MARA.id, follows="quill-family")
    assert list_headlines(get_page(client, "/")) == []


@pytest.mark.parametrize("path", ["/", "/?since=monday"])
@pytest.mark.parametrize("lists", [{"mutes": "quill-family"}, {"muted_threads": "boats"}])
def test_a_page_that_mutes_have_emptied_says_so_and_can_undo_them(
    index: Index, path: str, lists: dict[str, str]
) -> None:
    client = make_reader(index, BOAT, **lists)
    page = get_page(client, path)
    assert get_text(page.cssselect(".empty-state h2")[0]) == "You have hidden or muted all of these events"
    (undo,) = page.cssselect("[aria-labelledby=hidden] button")
    client.post("/reader", data={undo.get("name"): undo.get("value")})
    assert list_headlines(get_page(client, path))


def test_the_download_of_a_digest_follows_a_group_like_its_page(index: Index) -> None:
    others = [
        make_report(f"film{n}{site}", f"Studio{n} shows film{n}", site, people=(), cluster=f"film{n}a")
        for n in range(15)
        for site in "abcd"
    ]
    path = f"/digests/{NOON.date()}/download?format=json"
    client = make_reader(index, [*others, PONY], follows="quill-family")
    assert PONY.title in client.get(f"/digests/{NOON.date()}").text
    assert [brief["title"] for brief in client.get(path).json()["watched"]] == [PONY.title]
