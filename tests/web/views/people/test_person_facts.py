"""A celebrity's facts on their page and in the API."""

from dataclasses import replace
from datetime import timedelta

import pytest
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index
from aggregator.index.query.nodes import Everything
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import FROM_LIST, Provenance, Relationship
from aggregator.web.context import AppContext
from tests.support.bands import make_band_gazetteer, make_band_story
from tests.support.gazetteer_entries import make_entry
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import make_named_person, unique_body
from tests.support.web import NOW, add_stories, get_json, get_page, get_text, make_app_from_context, make_client

MARA, IVO, PIP, OTTO = map(make_named_person, ("Mara Quill", "Ivo Rell", "Pip Quill", "Otto Vane"))


@pytest.fixture
def client(index: Index) -> TestClient:
    links = (
        Relationship("spouse", "otto-vane", 1995, 2001),
        Relationship("spouse", "ivo-rell", 2005),
        Relationship("child", "pip-quill"),
    )
    people = (
        make_entry("Mara Quill", "Mad Mara", born=1970, links=links),
        replace(make_entry("Otto Vane", born=1960), died=2020),
        make_entry("Ivo Rell"),
        make_entry("Pip Quill", born=2015),
    )
    headlines = [
        ("Mara Quill and Ivo Rell split after 21 years", [MARA, IVO]),
        ("Mara Quill pays tribute after Gil Thorne dies at 80", [MARA, make_named_person("Gil Thorne")]),
        ("Mara Quill brings her old hit back from the dead", [MARA]),
        ("Former agent of Mara Quill dead at 95", [MARA]),
        ("Ivo Rell, Star Of Many Films, Dies At 61", [IVO]),
        *((f"Pip Quill rides pony number {number}", [PIP]) for number in range(6)),
    ]
    stories = [
        make_full_story(f"s{number}", title=title, body=unique_body(f"w{number}x"), people=tags)
        for number, (title, tags) in enumerate(headlines)
    ]
    past = NOON - timedelta(days=3)
    stories += [make_full_story(f"p{n}", body=unique_body(f"p{n}x"), people=[OTTO], published=past) for n in range(20)]
    add_stories(index, stories)
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    gazetteer = Gazetteer.of(replace(person, source="cast.csv:2") for person in people)
    return make_client(make_app_from_context(AppContext(config, index, gazetteer, lambda: NOW)))


def test_a_profile_has_dated_relationships_the_notice_and_a_credited_report(client: TestClient) -> None:
    mara = get_json(client, "/celebrities/mara-quill")
    related = [(item["id"], item["status"], item["since"], item["until"]) for item in mara["related"]]
    assert related == [("ivo-rell", "unknown", 2005, None), ("otto-vane", "former", 1995, 2001)]
    assert [(item["happening"], item["related"]) for item in mara["reports"]] == [("split", "ivo-rell")]
    page = get_page(client, "/celebrities/mara-quill")
    spouse, former = map(get_text, page.xpath("//section[@aria-labelledby='related']//li"))
    assert spouse.startswith("Ivo Rell married in 2005")
    assert "split after 21 years" in spouse
    assert "quaystreet, 20 November 2026" in spouse
    assert former == "Otto Vane spouse, 1995\N{EN DASH}2001"
    assert mara["notice"].startswith("Unverified")
    assert mara["notice"] in get_text(page)
    assert "Mad Mara" not in get_text(page)
    assert not page.cssselect("meta[name=robots]")


def test_a_death_is_among_the_stories_and_not_among_the_facts(client: TestClient) -> None:
    ivo = get_json(client, "/celebrities/ivo-rell")
    assert ivo["died"] is None
    assert [item["happening"] for item in ivo["reports"]] == ["split"]
    assert get_text(get_page(client, "/celebrities/ivo-rell")).count("Recent report") == 1


@pytest.mark.parametrize(
    ("later", "heading"),
    [
        ("Fans leave flowers outside the theatre of Mara Quill", "Latest"),
        ("Mara Quill is not dead, says her agent", "Later headline"),
    ],
)
def test_the_card_of_a_death_has_the_later_headline_once_beneath_it(client, index, later, heading):
    death = "Mara Quill dies at 56"
    first = make_full_story("death", title=death, body=unique_body("death"), people=[MARA], site="quay")
    at = NOON + timedelta(hours=2)
    second = make_full_story("later", title=later, body=unique_body("later"), people=[MARA], published=at, fetched=at)
    add_stories(index, [first, second])
    index.regroup({second.id: first.id}, by="editor")
    card = get_page(client, "/celebrities/mara-quill").cssselect("#events article")[0]
    assert get_text(card).startswith(f"{death} {heading} {later}")
    assert get_text(card).count(later) == 1


def test_a_page_says_who_the_person_is_below_the_name_and_links_to_the_source(client: TestClient) -> None:
    page = get_page(client, "/celebrities/otto-vane")
    (identity,) = page.cssselect(".subject > p")
    assert get_text(identity).endswith("born 1960, died 2020 (unverified)")
    (notice,) = page.cssselect(identity.cssselect("a")[0].get("href"))
    assert get_text(notice).startswith("Unverified")


def test_a_minor_has_stories_only_and_is_neither_suggested_nor_trending(client: TestClient) -> None:
    page = get_page(client, "/celebrities/pip-quill")
    assert page.cssselect("meta[name=robots]")[0].get("content") == "noindex"
    assert "rides pony" in get_text(page)
    assert "2015" not in get_text(page)
    assert "Mara" not in get_text(page)
    pip = get_json(client, "/celebrities/pip-quill")
    assert pip["stories_only"] is True
    assert pip["born"] is None
    assert pip["related"] == []
    assert pip["stories"] == 6
    assert get_json(client, "/search", celebrity="Pip Quill")["total"] == 6
    assert [
        item["value"] for item in get_json(client, "/suggest", q="quill")["suggestions"] if item["kind"] == "celebrity"
    ] == ["mara-quill"]
    assert {item["id"] for item in get_json(client, "/celebrities/trending")} == {"mara-quill", "ivo-rell"}


@pytest.mark.parametrize("kind", ["partner", "ex"])
@pytest.mark.parametrize(("origin", "lines"), [(FROM_LIST, 0), (Provenance("wikidata", "2026-11"), 1)])
def test_a_romance_is_stated_only_with_a_source_but_a_report_is_always_shown(index, kind, origin, lines):
    title = "Mara Quill marries Ivo Rell"
    add_stories(index, [make_full_story(title=title, people=[MARA, IVO])])
    mara = make_entry("Mara Quill", links=(Relationship(kind, IVO.id, origin=origin),))
    gazetteer = Gazetteer.of([mara, make_entry("Ivo Rell")])
    client = make_client(make_app_from_context(AppContext(Config.load(), index, gazetteer, lambda: NOW)))
    for path in (f"/celebrities/{MARA.id}", f"/celebrities/{IVO.id}"):
        (section,) = get_page(client, path).cssselect("[aria-labelledby=related], [aria-label='Recent reports']")
        assert len(section.cssselect("li")) == lines
        assert get_text(section).count(title) == 1
        assert [relative["kind"] for relative in get_json(client, path)["related"]] == [kind]


def test_a_band_before_a_members_name_is_not_another_person_of_his_report(index: Index) -> None:
    divorce = make_band_story("Velmora Quartz singer Caspar Wendle files for divorce")
    tags = {"title": divorce.title, "people": divorce.people, "mentions": divorce.mentions}
    add_stories(index, [make_full_story(site, site=site, body=unique_body(site), **tags) for site in ("quay", "pier")])
    first, second = index.scan(Everything())
    index.regroup({second.id: first.event_id}, by="editor")
    context = AppContext(Config.load(), index, make_band_gazetteer(), lambda: NOW)
    singer = get_json(make_client(make_app_from_context(context)), "/celebrities/caspar-wendle")
    assert [report["happening"] for report in singer["reports"]] == ["split"]
