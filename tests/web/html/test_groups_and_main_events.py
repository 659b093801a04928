"""The page of a group, a person's main events, and whom a recent report means."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index
from aggregator.model import Mention, Story
from aggregator.people import Gazetteer, load
from aggregator.people.gazetteer.entry import Alias, Group, Relationship
from aggregator.web.context import AppContext
from aggregator.web.requests import api_keys
from tests.support.gazetteer_entries import make_entry
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import make_named_person, make_story, unique_body
from tests.support.web import (
    NOW,
    SHIPPED,
    add_stories,
    get_page,
    get_text,
    list_headlines,
    list_menu,
    make_app_from_context,
    make_client,
)

MARA, PIP, IVO = map(make_named_person, ("Mara Quill", "Pip Quill", "Ivo Rell"))


def make_client_with(index: Index, *stories: Story) -> TestClient:
    index.load(stories)
    index.refresh()
    people = (
        make_entry("Mara Quill", born=1958, occupations=("singer",)),
        make_entry("Pip Quill", born=2015),
        make_entry("Ivo Rell", links=(Relationship("partner", MARA.id),)),
        make_entry("Una Brack", occupations=("politician",)),
    )
    family = Group.of(
        "quill-family", "The House of Quill", (Alias("The Quills"),), "family", (MARA.id, PIP.id), SHIPPED
    )
    cast = Group.of("high-tide", "High Tide", (), "cast", (MARA.id, IVO.id), SHIPPED)
    shipped = (replace(person, source=SHIPPED) for person in people)
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    return make_client(
        make_app_from_context(AppContext(config, index, Gazetteer.of(shipped, groups=[family, cast]), lambda: NOW))
    )


def make_event(id: str, title: str, outlets: int = 1, days_ago: int = 0, **fields: Any) -> list[Story]:
    fields = {"people": (MARA,), "cluster": f"{id}-0", "published": NOON - timedelta(days=days_ago)} | fields
    return [make_story(f"{id}-{n}", title, site=f"site{n}", **fields) for n in range(outlets)]


def test_a_group_has_a_page_with_its_members_and_their_news_but_no_minors(index: Index) -> None:
    client = make_client_with(
        index,
        *make_event("boat", "Mara Quill buys a boat in the harbour"),
        *make_event("pony", "Pip Quill rides a pony at the fair", people=(PIP,)),
        *make_event("film", "Ivo Rell makes a film about kettles", people=(IVO,)),
    )
    page = get_page(client, "/celebrities/quill-family")
    assert get_text(page.cssselect("h1")[0]) == "The House of Quill"
    assert list_headlines(page) == ["Mara Quill buys a boat in the harbour"]
    assert [link.get("href") for link in page.cssselect("aside a")] == ["/celebrities/mara-quill"]
    search = get_page(client, page.cssselect(".pages a")[0].get("href"))
    assert "Mara Quill buys a boat in the harbour" in list_headlines(search)


def test_the_page_of_a_projects_band_has_the_news_of_its_members_for_a_key(index, small_gazetteer, tmp_path) -> None:
    people = "".join(f'[[person]]\nname = "{person.name}"\n' for person in (MARA, IVO))
    band = f'[[group]]\nname = "Zorvanauts"\nkind = "band"\nmembers = ["{MARA.name}", "{IVO.name}"]\n'
    (tmp_path / "people.toml").write_text(people + band, encoding="utf-8")
    tour, boat = "Zorvanauts announce a tour of village halls", "Mara Quill buys a boat in the harbour"
    index.load([*make_event("tour", tour, people=(make_named_person("Zorvanauts"),)), *make_event("boat", boat)])
    index.refresh()
    context = AppContext(Config.load(), index, load(tmp_path / "people.toml"), lambda: NOW)
    client = make_client(make_app_from_context(context))
    assert list_headlines(get_page(client, "/celebrities/zorvanauts")) == [tour]
    client.headers["Authorization"] = f"Bearer {api_keys.add(index, 'ada', ['watch'], NOW.now.date())}"
    page = get_page(client, "/celebrities/zorvanauts")
    assert set(list_headlines(page)) == {tour, boat}


def test_a_name_of_a_group_leads_to_its_page(index: Index) -> None:
    client = make_client_with(index)
    (link,) = get_page(client, "/celebrities/mara-quill").xpath("//li[span='Part of']//a[contains(., 'Quill')]")
    for path in (link.get("href"), "/celebrities/the-quills"):
        assert client.get(path).headers["location"] == "/celebrities/quill-family"


def test_a_family_is_not_called_a_family_twice(index: Index) -> None:
    rows = get_page(make_client_with(index), "/celebrities/mara-quill").xpath("//li[span='Part of']")
    assert sorted(map(get_text, rows)) == ["Part of High Tide cast, with Ivo Rell", "Part of The House of Quill"]


def test_the_heaviest_events_of_the_past_year_follow_the_latest_stories(index: Index) -> None:
    main = ["Mara Quill wins the prize for her last album", "Mara Quill leaves her band after thirty years"]
    anecdotes = [
        story for n in range(22) for story in make_event(f"tale{n}", f"Mara Quill once sang song {n} at a school", 1, n)
    ]
    client = make_client_with(
        index,
        *make_event("old", "Mara Quill sells her house by the sea", 20, 400),
        *make_event("prize", main[0], 14, 200),
        *make_event("band", main[1], 6, 30),
        *make_event("hat", "Mara Quill wears a hat at the races", 2, 2),
        *anecdotes,
    )
    page = get_page(client, "/celebrities/mara-quill")
    assert [get_text(title) for title in page.cssselect("[aria-labelledby=main-events] h3")] == main[::-1]


def test_one_outlets_major_news_stays_a_main_event_after_its_follow_ups(index: Index) -> None:
    titles = (
        "Mara Quill files for divorce from Ivo Rell (and it looks set to get NASTY)",
        "Mara Quill will amend her divorce filings to share custody with Ivo Rell",
        "Mara Quill gets flowers from fans after her divorce filings",
    )
    name = Mention(MARA.id, "title", 0, len(MARA.name), MARA.name, "full name", 1.0)
    fields = {"people": (MARA,), "mentions": (name,), "cluster": "0", "happenings": ("split",)}
    stories = [make_story(str(n), titles[n], published=NOON - timedelta(hours=9 - n), **fields) for n in range(3)]
    page = get_page(make_client_with(index, *stories), "/celebrities/mara-quill")
    assert [get_text(title) for title in page.cssselect("article h2, article h3")] == [titles[0]]


def test_a_recent_report_says_whom_we_mean(index: Index) -> None:
    title = "Mara Quill marries Ivo Rell"
    add_stories(index, [make_full_story(title=title, body=unique_body("wedding"), people=[MARA, IVO])])
    (report,) = get_page(make_client_with(index), "/celebrities/mara-quill").cssselect("aside .evidence")
    assert get_text(report).endswith(
        "may be about somebody else. This page is for Mara Quill, the singer born in 1958."
    )


def test_the_most_covered_people_are_in_the_order_of_their_numbers_with_politicians_apart(index: Index) -> None:
    client = make_client_with(
        index,
        *make_event("vote", "Una Brack calls a vote", 5, people=(make_named_person("Una Brack"),)),
        *make_event("list", "The ten richest actors", 3, people=(replace(IVO, role="mention"),)),
        *make_event("boat", "Mara Quill buys a boat in the harbour", 2),
    )
    page = get_page(client, "/celebrities")
    rows = page.cssselect("#covered, #politicians, .roster li > p:first-child, .names li")
    assert [get_text(row) for row in rows][1:] == [
        "Ivo Rell 3 stories",
        "Mara Quill 2 stories",
        "Politicians",
        "Una Brack 5 stories",
    ]


@pytest.mark.parametrize(
    ("name", "group"),
    [("quills", "quill-family"), ("the Quill family", "quill-family"), ("cast of High Tide", "high-tide")],
)
def test_a_search_and_find_lead_to_a_group_by_its_everyday_names(index: Index, name: str, group: str) -> None:
    client = make_client_with(index)
    assert client.get("/celebrities", params={"name": name}).headers["location"] == f"/celebrities/{group}"
    links = get_page(client, f"/search?q={name}").cssselect(".matched-people a")
    assert links[0].get("href") == f"/celebrities/{group}"


@pytest.mark.parametrize("subject", ["quill-family", MARA.id])
def test_alert_me_offers_the_feed_to_a_reader_who_is_not_signed_in(index: Index, subject: str) -> None:
    client = make_client_with(index, *make_event("boat", "Mara Quill buys a boat in the harbour"))
    feed = list_menu(get_page(client, f"/celebrities/{subject}"), "Alert me")["Atom"]
    assert "Mara Quill buys a boat in the harbour" in client.get(feed).text
