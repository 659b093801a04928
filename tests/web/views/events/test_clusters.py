from dataclasses import replace

import pytest
from lxml import html
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.web.views.events.cluster_detail import MAX_CHANGES, MAX_TIMELINE_STORIES
from tests.support.event_texts import GUESTS, WEDDING
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import unique_body
from tests.support.web import API, END_OF_BODY, add_stories, get_json, get_page, get_text, make_app, make_client
from tests.support.wedding import COPY, FIRST, SECOND, UNRELATED, make_crediting_story


def test_the_hottest_clusters_of_a_search_are_listed(wedding_client: TestClient) -> None:
    first, second = get_json(wedding_client, "/clusters")
    assert first["id"] == FIRST.id
    assert first["size"] == 3
    assert first["outlets"] == ["tattle", "gab", "echo"]
    assert first["span_hours"] == 4.0
    assert first["people"][0]["id"] == "odalys-merrowick"
    assert first["heat"] > second["heat"]
    assert [
        cluster["id"] for cluster in get_json(wedding_client, "/clusters", site="tattle2", celebrity="The Merrow")
    ] == [UNRELATED.id]
    assert [cluster["id"] for cluster in get_json(wedding_client, "/clusters", limit=1, until="2026-11-20")] == [
        FIRST.id
    ]
    assert get_json(wedding_client, "/clusters", until="2026-11-19") == []


def test_a_cluster_has_its_origin_timeline_and_copy_edges(wedding_client: TestClient) -> None:
    response = wedding_client.get(f"{API}/clusters/{FIRST.id}")
    detail = response.json()
    coverage = detail["coverage"]
    assert coverage["origin"]["story"] == FIRST.id
    assert coverage["origin"]["name"] == "tattle"
    assert [(entry["name"], entry["role"]) for entry in coverage["timeline"]][::2] == [
        ("tattle", "broke"),
        ("echo", "repeats"),
    ]
    assert [entry["id"] for entry in detail["stories"]] == [entry["story"] for entry in coverage["timeline"]]
    assert {"source": COPY.id, "target": SECOND.id, "kind": "copies", "kinds": [], "stance": None} in coverage["edges"]
    assert END_OF_BODY not in response.text
    validators = {"If-None-Match": response.headers["etag"]}
    assert wedding_client.get(f"{API}/clusters/{FIRST.id}", headers=validators).status_code == 304


def test_a_cluster_shows_later_edits_of_its_stories(wedding_client: TestClient, wedding_index: Index) -> None:
    later = replace(FIRST, title="Zora Quill wed Milo Vance", fetched=NOON.replace(hour=18), text_hash="another")
    add_stories(wedding_index, [later])
    (changed,) = get_json(wedding_client, f"/clusters/{FIRST.id}")["changed"]
    assert changed["story"] == FIRST.id
    assert changed["change"]["number"] == 1
    assert changed["change"]["body"] is None
    pieces = [(piece["op"], piece["text"].strip()) for piece in changed["change"]["title"]]
    assert pieces == [("same", "Zora Quill"), ("gone", "marries"), ("new", "wed"), ("same", "Milo Vance")]
    page = get_page(wedding_client, f"/clusters/{FIRST.id}")
    (edit,) = page.cssselect(".edit")
    assert [get_text(piece) for piece in (*edit.cssselect("del"), *edit.cssselect("ins"))] == ["marries", "wed"]
    assert edit.cssselect("a")[0].get("href") == f"/stories/{FIRST.id}#revisions"
    assert not get_page(wedding_client, f"/clusters/{UNRELATED.id}").cssselect(".edit")


def test_only_the_latest_changes_are_listed(index: Index) -> None:
    for n in range(MAX_CHANGES + 2):
        add_stories(index, [replace(FIRST, title=f"Title {n}", fetched=NOON.replace(minute=n), text_hash=f"{n}")])
    changed = get_json(make_client(make_app(index)), f"/clusters/{FIRST.id}")["changed"]
    assert [entry["change"]["number"] for entry in changed] == list(range(MAX_CHANGES + 1, 1, -1))


def test_clusters_are_listed_for_a_celebrity(wedding_client: TestClient) -> None:
    path = "/celebrities/odalys-merrowick/clusters"
    assert [cluster["id"] for cluster in get_json(wedding_client, path, mentions=True)] == [FIRST.id, UNRELATED.id]
    assert [cluster["id"] for cluster in get_json(wedding_client, path, limit=1, mentions=True)] == [FIRST.id]
    assert get_json(wedding_client, path, until="2026-11-19", mentions=True) == []
    assert get_json(wedding_client, "/celebrities/tavian-brightwater/clusters", mentions=True) == []


def test_the_id_of_a_story_resolves_to_its_cluster(wedding_client: TestClient) -> None:
    assert get_json(wedding_client, f"/clusters/{COPY.id}")["cluster"]["id"] == FIRST.id
    response = wedding_client.get(f"/clusters/{SECOND.id}")
    assert response.status_code == 307
    assert response.headers["location"] == f"/clusters/{FIRST.id}"
    assert "no event" in get_text(get_page(wedding_client, "/clusters/nothing", 404))


def test_the_cluster_page_has_a_timeline_with_nested_duplicates_and_an_outlet_tree(wedding_client: TestClient) -> None:
    page = get_page(wedding_client, f"/clusters/{FIRST.id}")
    assert "3 stories at 3 outlets" in get_text(page.cssselect("#timeline")[0])
    assert "gab credits tattle" in get_text(page.cssselect(".origin")[0])
    second, first = page.cssselect("#evidence > .card")
    assert not page.cssselect(".first")  # one credit is too little to call it first
    assert get_text(first).startswith("The story above: tattle")
    assert get_text(second.cssselect("h3")[0]) == SECOND.title
    assert get_text(second.cssselect("details summary")[0]) == "1 duplicate"
    assert "shares text with gab" in get_text(second.cssselect("details article")[0])
    (tree,) = page.cssselect(".tree")
    assert get_text(tree) == "tattle gab echo"
    assert get_text(tree.cssselect("ul ul ul")[-1]) == "echo"
    assert not tree.cssselect("b")
    rows = [element.get("href").removeprefix("#") for element in tree.cssselect("a")]
    assert rows == [element.get("id") for element in (first, second)]


def test_a_branch_of_forty_outlets_is_partly_collapsed(index: Index) -> None:
    stories = [
        make_crediting_story(f"site{n}x", f"Title {n}", unique_body(f"site{n}x"), 10, "Velvet") for n in range(40)
    ]
    add_stories(index, stories)
    index.regroup(dict.fromkeys([story.id for story in stories], stories[0].id))
    index.refresh()
    (tree,) = get_page(make_client(make_app(index)), f"/clusters/{stories[0].id}").cssselect(".tree")
    assert get_text(tree.cssselect("details summary")[0]) == "34 more outlets"
    assert {get_text(item) for item in tree.cssselect("ul ul li:not(:has(*))")} == {story.site for story in stories}


@pytest.mark.parametrize(
    ("hour", "credited", "sentence"),
    [
        (12, ("Velvet",), "Velvet had it first; tattle and gab credit it."),
        (10, (), "2 stories at 2 outlets"),
    ],
)
def test_the_page_explains_an_uncrawled_origin_and_says_nothing_of_an_unclear_one(
    index: Index, hour: int, credited: tuple[str, ...], sentence: str
) -> None:
    add_stories(index, [make_crediting_story("tattle", FIRST.title, WEDDING, 10, *credited)])
    add_stories(index, [make_crediting_story("gab", SECOND.title, GUESTS, hour, *credited)])
    (story,) = index.get([FIRST.id])
    page = get_page(make_client(make_app(index)), f"/clusters/{story.cluster if story else None}")
    assert sentence.lower() in get_text(page).lower()


def test_a_large_cluster_shows_only_its_first_stories(index: Index) -> None:
    stories = [make_full_story(f"s{n}", body=unique_body(f"s{n}x"), people=[]) for n in range(MAX_TIMELINE_STORIES + 1)]
    add_stories(index, stories)
    index.regroup(dict.fromkeys([story.id for story in stories], stories[0].id))
    index.refresh()
    response = make_client(make_app(index)).get(f"/clusters/{stories[0].id}")
    page = html.fromstring(response.text)
    assert "61 stories at 1 outlet " in get_text(page.cssselect("#timeline")[0])
    assert "These are the first 60 stories." in get_text(page.cssselect("main")[0])
    assert len(page.cssselect("#evidence .card")) == MAX_TIMELINE_STORIES
    assert len(response.content) < 100_000


def test_a_story_links_to_its_cluster(wedding_client: TestClient) -> None:
    (link,) = get_page(wedding_client, f"/stories/{SECOND.id}").cssselect(".rubric a")
    assert (get_text(link), link.get("href")) == ("All 3 stories", f"/clusters/{FIRST.id}")
    assert not get_page(wedding_client, f"/stories/{UNRELATED.id}").cssselect(".rubric a[href^='/clusters/']")


def test_search_results_show_how_many_other_outlets_cover_the_event(wedding_client: TestClient) -> None:
    page = get_page(wedding_client, "/search?q=lighthouse")
    assert page.cssselect(".ours")[-1].text == "3 outlets"


def test_a_cluster_is_cached_between_requests(
    wedding_client: TestClient, wedding_index: Index, monkeypatch: pytest.MonkeyPatch
) -> None:
    before = wedding_client.get(f"/clusters/{FIRST.id}").text
    monkeypatch.setattr(wedding_index, "scan", lambda _: pytest.fail("it is read again"))
    assert wedding_client.get(f"/clusters/{FIRST.id}").text == before
    assert wedding_client.get(f"/stories/{FIRST.id}").status_code == 200


def test_two_sites_of_the_same_outlet_count_once(index: Index) -> None:
    stories = [replace(story, publisher="The Tattle") for story in (FIRST, SECOND)]
    add_stories(index, stories)
    index.regroup({story.id: FIRST.id for story in stories})
    index.refresh()
    client = make_client(make_app(index))
    page = get_page(client, f"/clusters/{FIRST.id}")
    assert "2 stories at 1 outlet " in get_text(page.cssselect("#timeline")[0])
    assert get_text(get_page(client, f"/stories/{FIRST.id}").cssselect(".rubric h2")[0]) == "More on this event"
