import re
from datetime import timedelta
from typing import Any

import pytest
from pydantic import TypeAdapter
from starlette.testclient import TestClient

from aggregator.errors import IndexUnavailable
from aggregator.index import Index, IndexResponse, Search
from aggregator.web.api.newcomers import ReviewRequest
from aggregator.web.api.others import Suggestions
from aggregator.web.api.responses import EXAMPLES
from aggregator.web.api.watchlists import WatchRequest as Watchlist
from aggregator.web.requests.parameters import MAX_PAGE_SIZE, TimeRangeParams
from aggregator.web.views.assignments import ClusterMembership
from aggregator.web.views.cluster_detail import ClusterDetail
from aggregator.web.views.clusters import ClusterSummary
from aggregator.web.views.newcomers import NewcomerSummary, ReviewResult
from aggregator.web.views.schemas import StoryDetail, StoryPage
from aggregator.web.views.timelines import Timeline
from aggregator.web.views.watchlists import WatchDetail
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import unique_body
from tests.support.web import API, END_OF_BODY, HOSTILE, add_stories, get_json, list_titles, make_app, make_client


def test_a_name_in_the_words_is_told_and_can_be_switched_off(client: TestClient) -> None:
    found = get_json(client, "/search", q="the merrow bakery")
    (one,) = found["people"]
    assert one["text"] == "the merrow"
    assert [who["id"] for who in one["people"]] == ["odalys-merrowick"]
    assert one["used"] is True
    assert get_json(client, "/search", q="the merrow bakery", off="the merrow")["people"] == []
    assert get_json(client, "/search", q="the merrow bakery", literal="true")["people"] == []


def test_a_search_finds_by_words_and_says_where_they_stand(client: TestClient) -> None:
    found = get_json(client, "/search", q="bakery")
    assert found["total"] == 1
    assert list_titles(found) == ["Odalys Merrowick opens a bakery"]
    title = found["stories"][0]["title"]
    assert [title["text"][start:end] for start, end in title["marks"]] == ["bakery"]
    (excerpt,) = found["stories"][0]["excerpts"][:1]
    assert [excerpt["text"][start:end] for start, end in excerpt["marks"]] == ["bakery"]


@pytest.mark.parametrize(
    ("asked", "total"),
    [
        ({"celebrity": "The Merrow"}, 2),
        ({"celebrity": ["The Merrow", "Tavi B"]}, 1),
        ({"celebrity": "Odavian"}, 31),
        ({"site": ["HarbourPost", "quaystreet"], "copies": "true"}, 33),
        ({"author": "perpetua lindgarth", "q": "bakery"}, 1),
        ({"language": "EN", "kind": "story", "q": "lighthouse"}, 2),
        ({"since": "2026-11-19", "until": "2026-11-19"}, 1),
        ({"q": "race", "since": "3 days ago"}, 3),
        ({}, 32),
    ],
)
def test_a_search_is_narrowed(client: TestClient, asked: dict[str, Any], total: int) -> None:
    assert get_json(client, "/search", **asked)["total"] == total


def test_facets_have_people_by_name(client: TestClient) -> None:
    facets = get_json(client, "/search", q="bakery", facets="true")["facets"]
    assert {"value": "odalys-merrowick", "name": "Odalys Merrowick", "stories": 1} in facets["celebrity"]
    assert facets["site"] == [{"value": "quaystreet", "name": "quaystreet", "stories": 1}]
    assert get_json(client, "/search", q="bakery")["facets"] is None


def test_what_is_taken_otherwise_is_said(client: TestClient) -> None:
    (note,) = get_json(client, "/search", q='"bakery')["notes"]
    assert "plain words" in note


@pytest.mark.parametrize("asked", [{}, {"q": "day"}, {"q": "latest day", "sort": "relevance"}])
def test_pages_stay_whole_while_stories_arrive(index: Index, asked: dict[str, Any]) -> None:
    add_stories(
        index,
        [
            make_full_story(f"s{n}", title=f"Day {n}", body=unique_body(f"s{n}x"), published=NOON - timedelta(hours=n))
            for n in range(9)
        ],
    )
    client = make_client(make_app(index))
    first = get_json(client, "/search", **asked, limit=4)
    add_stories(
        index,
        [
            make_full_story(
                f"new{n}", title=f"New day {n}", body=unique_body(f"n{n}x"), published=NOON + timedelta(hours=n)
            )
            for n in range(5)
        ],
    )
    second = get_json(client, "/search", **asked, limit=4, after=first["next"])
    third = get_json(client, "/search", **asked, limit=4, after=second["next"])
    assert sorted(list_titles(first) + list_titles(second) + list_titles(third)) == [f"Day {n}" for n in range(9)]
    assert third["next"] is None


def test_a_cursor_of_another_search_is_refused(client: TestClient) -> None:
    cursor = get_json(client, "/search", limit=1)["next"]
    assert "another search" in get_json(client, "/search", 400, q="race", after=cursor)["detail"]
    assert "not a cursor" in get_json(client, "/search", 400, after="x")["detail"]


def test_a_story_has_its_revisions_copies_and_credits_but_not_its_whole_text(client: TestClient) -> None:
    key = get_json(client, "/search", q="bakery")["stories"][0]["id"]
    answer = client.get(f"{API}/stories/{key}")
    whole = answer.json()
    assert END_OF_BODY not in answer.text
    assert whole["body"] is None
    (earlier,) = whole["revisions"]
    assert earlier["number"] == 1
    assert earlier["kind"] == "silent"
    assert earlier["body"] is None
    assert [(piece["text"].strip(), piece["op"]) for piece in earlier["title"]] == [
        ("Odalys", "same"),
        ("to open", "gone"),
        ("Merrowick opens", "new"),
        ("a bakery", "same"),
    ]
    assert whole["story"]["marks"] == ["silent"]
    assert [one["site"] for one in whole["copies"]] == ["harbourpost"]
    assert whole["story"]["credits"][0]["outlet"] == "Harbour <Post>"


def test_whole_texts_are_given_only_where_the_operator_says_so(stocked: Index) -> None:
    client = make_client(make_app(stocked, web_full_text=True))
    key = get_json(client, "/search", q="bakery")["stories"][0]["id"]
    whole = get_json(client, f"/stories/{key}")
    assert whole["body"].endswith("in another town.")
    assert whole["revisions"][0]["body"].startswith("An earlier text.")
    assert END_OF_BODY not in client.get(f"{API}/search?q=bakery").text


def test_a_site_that_falls_silent_is_quiet(index: Index) -> None:
    gone = [
        make_full_story(f"g{n}", site="gone", body=unique_body(f"g{n}x"), published=NOON - timedelta(days=10 + n))
        for n in range(20)
    ]
    add_stories(index, [*gone, make_full_story(published=NOON)])
    client = make_client(make_app(index))
    assert [(one["name"], one["status"], one["last_day"], one["last_week"]) for one in get_json(client, "/sites")] == [
        ("gone", "quiet", 0, 0),
        ("quaystreet", "live", 1, 1),
    ]
    health = get_json(client, "/health")
    assert health["status"] == "ok"
    assert health["quiet_sites"] == 1


def test_a_digest_is_that_of_its_day(client: TestClient) -> None:
    digest = get_json(client, "/digests/2026-11-20")
    assert digest["stories"] == 3
    assert digest["duplicates"] == 1
    assert digest["sections"][0]["name"] == "Odalys Merrowick"
    assert get_json(client, "/digests/2026-13-01", 422)["title"] == "Invalid request"
    assert "out of range" in get_json(client, "/digests/0001-01-01", 400)["detail"]
    assert "out of range" in get_json(client, "/digests/9999-12-31", 400)["detail"]


def test_names_are_completed(client: TestClient) -> None:
    (person,) = get_json(client, "/suggest", q="bright")["suggestions"]
    assert person["kind"] == "celebrity"
    assert person["text"] == "Tavian Brightwater"
    assert person["value"] == "tavian-brightwater"
    (event,) = get_json(client, "/suggest", q="baker odal")["suggestions"]
    headline = "Odalys Merrowick opens a bakery"
    assert event == {"kind": "event", "text": headline, "value": make_full_story().id, "alias": ""}
    (site,) = get_json(client, "/suggest", q="quay")["suggestions"]
    assert site["kind"] == "site"
    assert site["value"] == "quaystreet"


@pytest.mark.parametrize(
    ("path", "parameters", "status"),
    [
        ("/nothing", {}, 404),
        ("/search", {"q": "x" * 1001}, 422),
        ("/search", {"limit": MAX_PAGE_SIZE + 1}, 422),
        ("/search", {"site": ["s"] * 11}, 422),
        ("/search", {"since": "no date at all"}, 400),
        ("/search", {"since": "2026-11-02", "until": "2026-11-01"}, 400),
        ("/search", {"celebrity": "Nobody Known"}, 404),
        ("/stories/x", {}, 404),
        ("/clusters/x", {}, 404),
        ("/clusters", {"limit": 21}, 422),
        ("/clusters", {"celebrity": "Nobody Known"}, 404),
        ("/stories/%00", {}, 422),
        ("/celebrities", {}, 422),
        ("/celebrities/tavian-brightwater/timeline", {"unit": "hour", "since": "1999"}, 400),
    ],
)
def test_a_mistake_is_a_problem_in_a_sentence(
    client: TestClient, path: str, parameters: dict[str, Any], status: int
) -> None:
    answer = client.get(f"{API}{path}", params=parameters)
    assert answer.status_code == status
    assert answer.headers["content-type"] == "application/problem+json"
    problem = answer.json()
    assert problem["status"] == status
    assert 5 < len(problem["detail"]) <= 500


@pytest.mark.parametrize("path", ["/search", "/search/timeline", "/clusters", "/celebrities/tavian-brightwater/with"])
def test_a_parameter_that_does_not_exist_is_refused_not_ignored(client: TestClient, path: str) -> None:
    detail = get_json(client, path, 422, query="bakery")["detail"]
    assert detail == "query: there is no such parameter; see /api/v1/openapi.json"


def test_a_plus_before_a_time_zone_need_not_be_escaped(client: TestClient) -> None:
    answers = [client.get(f"{API}/search?until=2026-11-20T13:00:00{sign}01:00") for sign in ("+", "%2B")]
    assert [answer.status_code for answer in answers] == [200, 200]
    assert answers[0].json()["total"] == answers[1].json()["total"]
    assert TimeRangeParams(since="2026-11-20 13:00").since == "2026-11-20 13:00"


def test_nothing_is_written_and_nothing_else_is_listened_to(client: TestClient) -> None:
    for method in ("POST", "PUT", "PATCH", "DELETE"):
        assert client.request(method, f"{API}/search").status_code == 405


@pytest.mark.parametrize(
    "text",
    [HOSTILE, "\x00\x02\x03", "(" * 500, "a* " * 300, '"' * 999, "NOT NOT", "\ud800".encode("utf-8", "surrogatepass")],
)
def test_a_hostile_query_is_answered(client: TestClient, text: Any) -> None:
    for field in ("q", "author", "site"):
        assert client.get(f"{API}/search", params={field: text}).status_code in (200, 422)
    assert client.get(f"{API}/suggest", params={"q": text}).status_code in (200, 422)


def test_an_index_that_does_not_answer_is_503_without_its_address(
    stocked: Index, monkeypatch: pytest.MonkeyPatch
) -> None:
    def gone(_: Search) -> IndexResponse:
        raise IndexUnavailable("Elasticsearch at https://inside.example:9200 cannot be reached")

    monkeypatch.setattr(stocked, "search", gone)
    for path in (f"{API}/search", "/search"):
        answer = make_client(make_app(stocked)).get(path)
        assert answer.status_code == 503
        assert answer.headers["retry-after"] == "30"
        assert "inside.example" not in answer.text


def test_what_nobody_foresaw_is_a_problem_that_tells_nothing(stocked: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    def broken(_: Search) -> IndexResponse:
        raise ZeroDivisionError("a secret")

    monkeypatch.setattr(stocked, "search", broken)
    answer = make_client(make_app(stocked)).get(f"{API}/search")
    assert answer.status_code == 500
    assert answer.headers["content-type"] == "application/problem+json"
    assert "secret" not in answer.text
    assert answer.headers["content-security-policy"]


def test_a_search_says_why_a_story_was_found_if_asked(client: TestClient) -> None:
    best = get_json(client, "/search", q="the merrow bakery", explain=True)["stories"][0]
    assert set(best["why"]) > {"Odalys Merrowick", "bakery"}
    assert min(best["why"].values()) > 0
    assert get_json(client, "/search", q="bakery")["stories"][0]["why"] is None


def test_a_search_is_counted_over_time(client: TestClient) -> None:
    asked: dict[str, Any] = {"q": "race", "since": "2026-11-10", "until": "2026-11-12", "timezone": "Asia/Tokyo"}
    told = get_json(client, "/search/timeline", **asked)
    assert told["unit"] == "day"
    assert told["timezone"] == "Asia/Tokyo"
    assert [one["stories"] for one in told["periods"]] == [1, 1, 1]
    assert [one["stories"] for one in get_json(client, "/search/timeline", **asked, unit="week")["periods"]] == [3]
    assert sum(one["stories"] for one in get_json(client, "/search/timeline", q="zeppelin")["periods"]) == 0


def test_every_endpoint_is_described_with_an_example(client: TestClient) -> None:
    described = client.get(f"{API}/openapi.json").json()
    for path, methods in described["paths"].items():
        for method, told in methods.items():
            if "200" in told["responses"] and not path.startswith("/feeds/"):
                assert told["responses"]["200"]["content"]["application/json"]["example"], path
            if method != "get":
                assert told["security"]
                assert {"401", "403"} <= told["responses"].keys()
    assert len(described["paths"]) > 15


def test_the_description_names_the_key_as_openapi_allows(client: TestClient) -> None:
    (name,) = client.get(f"{API}/openapi.json").json()["components"]["securitySchemes"]
    assert re.fullmatch(r"[A-Za-z0-9._-]+", name)


@pytest.mark.parametrize(
    ("name", "kind"),
    [
        ("search", StoryPage),
        ("story", StoryDetail),
        ("clusters", tuple[ClusterSummary, ...]),
        ("cluster", ClusterDetail),
        ("placed", ClusterMembership),
        ("timeline", Timeline),
        ("suggest", Suggestions),
        ("newcomers", tuple[NewcomerSummary, ...]),
        ("decide", ReviewRequest),
        ("decision", ReviewResult),
        ("watch", Watchlist),
        ("watched", WatchDetail),
        ("watches", tuple[WatchDetail, ...]),
    ],
)
def test_an_example_is_what_an_answer_is(name: str, kind: type[Any]) -> None:
    adapter = TypeAdapter(kind)
    example = EXAMPLES[name]
    assert adapter.dump_python(adapter.validate_python(example), mode="json", exclude_unset=True) == example
