"""What the API tells of people."""

from starlette.testclient import TestClient

from aggregator.index import Index
from tests.newsroom import TAVIAN, story, told_otherwise
from tests.web.conftest import application, client_of, fill, got, titles


def test_celebrities_are_found_by_any_name(client: TestClient) -> None:
    (merrow,) = got(client, "/celebrities", name="the merrow")
    assert merrow["id"] == "odalys-merrowick"
    assert merrow["stories"] == 2
    assert merrow["born"] == 1991
    assert [(one["id"], one["kind"]) for one in merrow["related"]] == [("tavian-brightwater", "spouse")]
    assert [one["id"] for one in got(client, "/celebrities", name="Odavian")] == [
        "odalys-merrowick",
        "tavian-brightwater",
    ]
    assert "did you mean Odalys Merrowick" in got(client, "/celebrities", 404, name="Odalis Merowick")["detail"]


def test_a_celebrity_has_a_timeline_in_any_zone(client: TestClient) -> None:
    path = "/celebrities/tavian-brightwater/timeline"
    days = got(client, path)
    assert [one["stories"] for one in days["periods"]] == [1] * 30
    weeks = got(client, path, unit="week", since="2026-11-09", until="2026-11-20", timezone="Asia/Tokyo")
    assert [(one["start"], one["stories"]) for one in weeks["periods"]] == [
        ("2026-11-09T00:00:00+09:00", 7),
        ("2026-11-16T00:00:00+09:00", 5),
    ]
    assert "not a time zone" in got(client, path, 400, timezone="Mars/Olympus")["detail"]
    assert "not a time zone" in got(client, path, 400, timezone="../../etc/passwd")["detail"]


def test_a_celebrity_has_company_words_and_stories(client: TestClient) -> None:
    (hostile, tavian) = got(client, "/celebrities/odalys-merrowick/with")
    assert tavian["name"] == "Tavian Brightwater"
    assert tavian["stories"] == 1
    assert tavian["share"] == 0.5
    assert hostile["stories"] == 1
    assert "boat" in [term["text"] for term in got(client, "/celebrities/tavian-brightwater/terms")]
    assert titles(got(client, "/celebrities/tavian-brightwater/stories", limit=2)) == [
        "Odalys Merrowick opens a bakery",
        "Day 1 of the boat race",
    ]
    assert "search by name" in got(client, "/celebrities/nobody", 404)["detail"]


def test_who_trends_is_told(index: Index) -> None:
    fill(index, [story(f"s{n}", title=f"Day {n}", body=told_otherwise(f"s{n}x"), people=[TAVIAN]) for n in range(8)])
    (one,) = got(client_of(application(index)), "/celebrities/trending")
    assert one["name"] == "Tavian Brightwater"
    assert one["stories"] == 8
    assert one["before"] == 0
