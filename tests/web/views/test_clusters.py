from dataclasses import replace
from typing import Any

import pytest
from lxml import html
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.web.views.cluster_detail import MAX_CHANGES, MAX_TIMELINE_STORIES
from tests.support.event_texts import GUESTS, WEDDING
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import unique_body
from tests.support.web import END_OF_BODY, add_stories, get_page, get_text, make_app, make_client
from tests.support.wedding import COPY, FIRST, SECOND, UNRELATED, make_crediting_story

API = "/api/v1/clusters"


def got(client: TestClient, path: str) -> Any:
    answer = client.get(path)
    assert answer.status_code == 200, answer.text
    return answer.json()


def test_the_hottest_clusters_of_a_search_are_listed(wed: TestClient) -> None:
    first, second = got(wed, API)
    assert first["id"] == FIRST.id
    assert first["size"] == 3
    assert first["outlets"] == ["tattle", "gab", "echo"]
    assert first["span_hours"] == 4.0
    assert first["people"][0]["id"] == "odalys-merrowick"
    assert first["heat"] > second["heat"]
    assert [one["id"] for one in got(wed, f"{API}?site=tattle2&celebrity=The+Merrow")] == [UNRELATED.id]
    assert [one["id"] for one in got(wed, f"{API}?limit=1&until=2026-11-20")] == [FIRST.id]
    assert got(wed, f"{API}?until=2026-11-19") == []


def test_a_cluster_tells_who_broke_it_who_follows_and_who_repeats(wed: TestClient) -> None:
    answer = wed.get(f"{API}/{FIRST.id}")
    told = answer.json()
    coverage = told["coverage"]
    assert coverage["origin"]["story"] == FIRST.id
    assert coverage["origin"]["name"] == "tattle"
    assert [(one["name"], one["role"]) for one in coverage["timeline"]][::2] == [
        ("tattle", "broke"),
        ("echo", "repeats"),
    ]
    assert [one["id"] for one in told["stories"]] == [one["story"] for one in coverage["timeline"]]
    assert {"source": COPY.id, "target": SECOND.id, "kind": "copies", "kinds": [], "stance": None} in coverage["edges"]
    assert END_OF_BODY not in answer.text
    assert wed.get(f"{API}/{FIRST.id}", headers={"If-None-Match": answer.headers["etag"]}).status_code == 304


def test_a_cluster_tells_what_was_changed_later(wed: TestClient, wedding: Index) -> None:
    later = replace(FIRST, title="Zora Quill wed Milo Vance", fetched=NOON.replace(hour=18), text_hash="another")
    add_stories(wedding, [later])
    (changed,) = got(wed, f"{API}/{FIRST.id}")["changed"]
    assert changed["story"] == FIRST.id
    assert changed["change"]["number"] == 1
    assert changed["change"]["body"] is None
    pieces = [(one["op"], one["text"].strip()) for one in changed["change"]["title"]]
    assert pieces == [("same", "Zora Quill"), ("gone", "marries"), ("new", "wed"), ("same", "Milo Vance")]
    page = get_page(wed, f"/clusters/{FIRST.id}")
    (told,) = page.cssselect(".edits li")
    assert [get_text(one) for one in (*told.cssselect("del"), *told.cssselect("ins"))] == ["marries", "wed"]
    assert told.cssselect("a")[0].get("href") == f"/stories/{FIRST.id}#revisions"
    assert not get_page(wed, f"/clusters/{UNRELATED.id}").cssselect(".edits")


def test_of_many_changes_the_latest_are_told(index: Index) -> None:
    for n in range(MAX_CHANGES + 2):
        add_stories(index, [replace(FIRST, title=f"Title {n}", fetched=NOON.replace(minute=n), text_hash=f"{n}")])
    changed = got(make_client(make_app(index)), f"{API}/{FIRST.id}")["changed"]
    assert [one["change"]["number"] for one in changed] == list(range(MAX_CHANGES + 1, 1, -1))


def test_a_celebrity_has_their_clusters(wed: TestClient) -> None:
    path = "/api/v1/celebrities/odalys-merrowick/clusters"
    assert [one["id"] for one in got(wed, path)] == [FIRST.id, UNRELATED.id]
    assert [one["id"] for one in got(wed, f"{path}?limit=1")] == [FIRST.id]
    assert got(wed, f"{path}?until=2026-11-19") == []
    assert got(wed, "/api/v1/celebrities/tavian-brightwater/clusters") == []


def test_a_story_leads_to_the_cluster_that_it_is_in(wed: TestClient) -> None:
    assert got(wed, f"{API}/{COPY.id}")["cluster"]["id"] == FIRST.id
    answer = wed.get(f"/clusters/{SECOND.id}")
    assert answer.status_code == 307
    assert answer.headers["location"] == f"/clusters/{FIRST.id}"
    assert "no event" in get_text(get_page(wed, "/clusters/nothing", 404))


def test_a_cluster_has_a_timeline_with_copies_under_their_first_and_a_tree_of_its_outlets(wed: TestClient) -> None:
    page = get_page(wed, f"/clusters/{FIRST.id}")
    assert "3 stories at 3 outlets in 4 hours" in get_text(page.cssselect(".heading .muted")[0])
    assert "tattle had it first" in get_text(page.cssselect(".note")[0])
    first, second = page.cssselect(".timeline > li")
    assert first.get("class") == "first"
    assert get_text(first.cssselect("h3")[0]) == FIRST.title
    assert get_text(second.cssselect("h3")[0]) == SECOND.title
    assert get_text(second.cssselect("details summary")[0]) == "1 duplicate: echo"
    assert "has the same text as gab" in get_text(second.cssselect("details li")[0])
    (tree,) = page.cssselect(".tree")
    assert get_text(tree) == "tattle gab echo"
    assert get_text(tree.cssselect("ul ul ul")[-1]) == "echo"
    assert get_text(tree.cssselect("b")[0]) == "tattle"  # who had it first
    rows = [one.get("href").removeprefix("#") for one in tree.cssselect("a")]
    assert rows == [one.get("id") for one in (first, second)]


def test_of_forty_outlets_on_one_branch_some_are_shown_at_once_and_all_can_be(index: Index) -> None:
    many = [make_crediting_story(f"site{n}x", f"Title {n}", unique_body(f"site{n}x"), 10, "Velvet") for n in range(40)]
    add_stories(index, many)
    index.regroup(dict.fromkeys([one.id for one in many], many[0].id))
    index.refresh()
    (tree,) = get_page(make_client(make_app(index)), f"/clusters/{many[0].id}").cssselect(".tree")
    assert get_text(tree.cssselect("details summary")[0]) == "34 more outlets"
    assert {get_text(one) for one in tree.cssselect("ul ul li:not(:has(*))")} == {one.site for one in many}


@pytest.mark.parametrize(
    ("hour", "credited", "sentence"),
    [
        (12, ("Velvet",), "Velvet had it first; tattle and gab credit it."),
        (10, (), "It is not clear who had it first: gab and tattle published in the same minute."),
    ],
)
def test_a_cluster_whose_origin_is_not_here_says_so(
    index: Index, hour: int, credited: tuple[str, ...], sentence: str
) -> None:
    add_stories(index, [make_crediting_story("tattle", FIRST.title, WEDDING, 10, *credited)])
    add_stories(index, [make_crediting_story("gab", SECOND.title, GUESTS, hour, *credited)])
    (told,) = index.get([FIRST.id])
    page = get_page(make_client(make_app(index)), f"/clusters/{told.cluster if told else None}")
    assert get_text(page.cssselect(".note")[0]).startswith(sentence)


def test_of_a_large_cluster_the_first_stories_are_told(index: Index) -> None:
    many = [make_full_story(f"s{n}", body=unique_body(f"s{n}x"), people=[]) for n in range(MAX_TIMELINE_STORIES + 1)]
    add_stories(index, many)
    index.regroup(dict.fromkeys([one.id for one in many], many[0].id))
    index.refresh()
    answer = make_client(make_app(index)).get(f"/clusters/{many[0].id}")
    page = html.fromstring(answer.text)
    assert "61 stories at 1 outlet, " in get_text(page.cssselect(".heading .muted")[0])
    assert "The first 60 stories." in get_text(page.cssselect("main")[0])
    assert len(page.cssselect(".timeline h3")) == MAX_TIMELINE_STORIES
    assert len(answer.content) < 100_000


def test_a_story_links_to_its_cluster_and_says_why_it_is_there(wed: TestClient) -> None:
    (note,) = get_page(wed, f"/stories/{SECOND.id}").cssselect(".note")
    assert note.cssselect("a")[0].get("href") == f"/clusters/{FIRST.id}"
    assert get_text(note).startswith("3 outlets cover this")
    assert "lighthouse" in get_text(note)
    assert not get_page(wed, f"/stories/{UNRELATED.id}").cssselect(".note")


def test_lists_of_stories_say_how_many_others_tell_of_the_same(wed: TestClient) -> None:
    (told,) = get_page(wed, "/search?q=lighthouse").cssselect(".byline > a")
    assert told.get("href") == f"/clusters/{FIRST.id}#timeline"
    assert get_text(told) == f"+2 outlets: {FIRST.title}"
    every = get_page(wed, "/search?q=lighthouse&stories=true").cssselect(".byline > a")
    assert sorted(map(get_text, every)) == sorted(f"+2 outlets: {one.title}" for one in (FIRST, SECOND))


def test_a_cluster_is_read_once_a_minute(wed: TestClient, wedding: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    before = wed.get(f"/clusters/{FIRST.id}").text
    monkeypatch.setattr(wedding, "scan", lambda _: pytest.fail("it is read again"))
    assert wed.get(f"/clusters/{FIRST.id}").text == before
    assert wed.get(f"/stories/{FIRST.id}").status_code == 200


def test_two_sites_of_one_outlet_are_one_outlet(index: Index) -> None:
    stories = [replace(one, publisher="The Tattle") for one in (FIRST, SECOND)]
    add_stories(index, stories)
    index.regroup({one.id: FIRST.id for one in stories})
    index.refresh()
    client = make_client(make_app(index))
    assert "2 stories at 1 outlet " in get_text(
        get_page(client, f"/clusters/{FIRST.id}").cssselect(".heading .muted")[0]
    )
    assert get_text(get_page(client, f"/stories/{FIRST.id}").cssselect(".note")[0]).startswith("2 stories cover this")
