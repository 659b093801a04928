"""Managing watches through the API."""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from starlette.testclient import TestClient

from aggregator.index import Index, audit_log
from aggregator.watch import Watch, add_watch, get_watch, list_watches, pause_watch
from aggregator.watch.store import MAX_WATCHES, get_feed_secret
from aggregator.web.requests import api_keys
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story
from tests.support.web import NOW, add_stories, make_app, make_client

PATH = "/api/v1/watchlists"
HARBOUR = {"name": "harbour", "query": "about:odalys-merrowick", "to": ["feed"]}
WEBHOOK_URL = "https://hooks.example/T0/secret-path?token=s3cret"


@pytest.fixture
def client(index: Index) -> TestClient:
    """A client without a key."""
    return make_client(make_app(index, timezone="Europe/London"))


@pytest.fixture
def auth(index: Index) -> dict[str, str]:
    """The Authorization header of a key with the watch scope."""
    return {"Authorization": f"Bearer {api_keys.add(index, 'desk', ['watch'], NOW.now.date())}"}


def post_watch(client: TestClient, auth: dict[str, str], status: int, **body: Any) -> Any:
    response = client.post(PATH, json=body, headers=auth)
    assert response.status_code == status, response.text
    return response.json()


def test_a_new_watch_is_stored_with_all_its_fields(
    client: TestClient, auth: dict[str, str], index: Index, caplog: pytest.LogCaptureFixture
) -> None:
    with caplog.at_level("INFO"):
        created = post_watch(client, auth, 201, **HARBOUR, pace="hourly", quiet="22:00-07:00")
    watch = get_watch(index, "harbour")
    assert watch.query == "about:odalys-merrowick"
    assert watch.channels == ("feed",)
    assert watch.pace == "hourly"
    assert watch.quiet == "22:00-07:00"
    assert watch.since == NOW.now
    assert watch.timezone == "Europe/London"
    assert created["secret"] == get_feed_secret(index, "harbour")
    assert "wrote by=desk watch harbour added" in caplog.messages
    assert created["secret"] not in caplog.text
    assert client.get(created["feed"]).status_code == 200


def test_the_secret_is_returned_only_once_and_webhook_urls_are_masked(
    client: TestClient, auth: dict[str, str], index: Index
) -> None:
    created = post_watch(client, auth, 201, **HARBOUR | {"to": ["feed", WEBHOOK_URL]})
    assert created["to"] == ["feed", "https://hooks.example/…"]
    responses = [
        client.get(PATH, headers=auth),
        client.get(f"{PATH}/harbour", headers=auth),
        client.post(PATH, json=HARBOUR | {"to": ["feed", WEBHOOK_URL]}, headers=auth),
    ]
    assert [response.status_code for response in responses] == [200] * 3
    assert not [response for response in responses if created["secret"] in response.text or "s3cret" in response.text]
    (listed,), detail, again = (response.json() for response in responses)
    assert detail == again == created | dict.fromkeys(("secret", "meaning", "last_week"))
    assert listed == detail | {"feed": None}
    assert [response.headers["cache-control"] for response in responses[:2]] == ["no-store"] * 2


def test_adding_the_same_watch_again_returns_the_existing_watch(
    client: TestClient, auth: dict[str, str], index: Index
) -> None:
    post_watch(client, auth, 201, **HARBOUR)
    pause_watch(index, "harbour")
    assert post_watch(client, auth, 200, **HARBOUR)["paused"]
    problem = post_watch(client, auth, 409, **HARBOUR | {"query": "boats"})
    assert "another watch 'harbour'" in problem["detail"]
    assert len(list_watches(index)) == 1


def test_concurrent_identical_requests_create_a_single_watch(client: TestClient, auth: dict[str, str]) -> None:
    with ThreadPoolExecutor(6) as pool:
        responses = list(pool.map(lambda _: client.post(PATH, json=HARBOUR, headers=auth), range(6)))
    assert sorted(response.status_code for response in responses) == [200] * 5 + [201]
    assert sum(response.json()["secret"] is not None for response in responses) == 1


def test_a_deleted_watch_returns_404(client: TestClient, auth: dict[str, str], index: Index) -> None:
    post_watch(client, auth, 201, **HARBOUR)
    response = client.delete(f"{PATH}/harbour", headers=auth)
    assert response.status_code == 204
    assert response.content == b""
    assert list_watches(index) == ()
    for method in ("GET", "DELETE"):
        again = client.request(method, f"{PATH}/harbour", headers=auth)
        assert again.status_code == 404
        assert again.json()["detail"][:27] == "There is no watch 'harbour'"


@pytest.mark.parametrize(
    ("change", "status", "message"),
    [
        ({"to": ["file:/tmp/x"]}, 400, "writes on the server itself"),
        ({"to": ["https://127.0.0.1/hook"]}, 400, "is not allowed"),
        ({"to": ["http://hooks.example/x"]}, 400, "without TLS"),
        ({"to": ["mail:ada@example.org"]}, 400, "MAIL_SERVER and MAIL_FROM are not set"),
        ({"to": ["pigeon:ada"]}, 400, "invalid channel"),
        ({"to": []}, 422, "to"),
        ({"to": ["feed"] * 11}, 422, "to"),
        ({"query": "title:(("}, 400, "can't be saved as it is"),
        ({"query": "   "}, 400, "query"),
        ({"query": "x" * 4001}, 422, "query"),
        ({"quiet": "25:00-07:00"}, 400, "invalid quiet hours"),
        ({"timezone": "../../etc/passwd"}, 400, "unknown time zone"),
        ({"name": "Upper"}, 422, "name"),
        ({"name": "a" * 41}, 422, "name"),
        ({"name": "digest"}, 400, "invalid watch name"),
        ({"pace": "always"}, 422, "pace"),
        ({"more": 1}, 422, "more"),
    ],
)
def test_an_invalid_watch_is_rejected_with_the_reason(
    client: TestClient, auth: dict[str, str], index: Index, change: dict[str, Any], status: int, message: str
) -> None:
    assert message in post_watch(client, auth, status, **HARBOUR | change)["detail"]
    assert list_watches(index) == ()


def test_the_number_of_watches_is_limited(client: TestClient, auth: dict[str, str], index: Index) -> None:
    for number in range(MAX_WATCHES):
        index.put_entry("watch", f"w{number}", {}, None)
    assert f"{MAX_WATCHES} watches is reached" in post_watch(client, auth, 400, **HARBOUR)["detail"]


def test_every_route_needs_a_key_with_the_watch_scope(client: TestClient, index: Index) -> None:
    reviewer = {"Authorization": f"Bearer {api_keys.add(index, 'reviewer', ['review'], NOW.now.date())}"}
    requests = [("GET", PATH, None), ("POST", PATH, HARBOUR), ("GET", f"{PATH}/a", None), ("DELETE", f"{PATH}/a", None)]
    requests.append(("PATCH", f"{PATH}/a", {"pace": "daily"}))
    for headers, status in (({}, 401), (reviewer, 403)):
        responses = [client.request(method, path, json=body, headers=headers) for method, path, body in requests]
        assert [response.status_code for response in responses] == [status] * 5
    assert list_watches(index) == ()


def test_an_unlisted_name_of_one_word_is_saved_with_its_watch(
    client: TestClient, auth: dict[str, str], index: Index
) -> None:
    titles = {"quay": "Kwabzo announces a tour of harbour towns", "port": "Fans cheer as Kwabzo returns a lost tuba"}
    add_stories(index, [make_outlet_story(site, title=title, people=()) for site, title in titles.items()])
    post_watch(client, auth, 201, **HARBOUR | {"query": "about:Kwabzo"})
    assert get_watch(index, "harbour").unlisted_names == ("Kwabzo",)


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({"query": "boats"}, {"query": "boats"}),
        ({"pace": "daily", "query": None}, {"pace": "daily"}),
        ({"quiet": "", "timezone": ""}, {"quiet": "", "timezone": "Europe/London"}),
        ({}, {}),
    ],
)
def test_a_change_keeps_all_other_fields_and_the_secret(
    client: TestClient, auth: dict[str, str], index: Index, change: dict[str, Any], expected: dict[str, str]
) -> None:
    created = post_watch(client, auth, 201, **HARBOUR, quiet="22:00-07:00", timezone="Asia/Tokyo")
    before = client.get(f"{PATH}/harbour", headers=auth).json()
    changed = client.patch(f"{PATH}/harbour", json=change, headers=auth).json()
    assert changed == before | expected
    assert client.get(f"{PATH}/harbour", headers=auth).json() == changed
    assert get_feed_secret(index, "harbour") == created["secret"]


def test_a_repeated_change_is_logged_once(client: TestClient, auth: dict[str, str], index: Index) -> None:
    post_watch(client, auth, 201, **HARBOUR)
    for _ in range(2):
        client.patch(f"{PATH}/harbour", json={"pace": "daily", "quiet": ""}, headers=auth)
    texts = {change.text for change in audit_log.load_changes(index)}
    assert texts == {"Added the watch “harbour”", "Changed the watch “harbour”: set pace to “daily”"}
    assert len(audit_log.load_changes(index)) == 2


def test_a_new_query_is_stored_with_its_time_and_its_unlisted_names(
    client: TestClient, auth: dict[str, str], index: Index
) -> None:
    titles = {"quay": "Kwabzo announces a tour of harbour towns", "port": "Fans cheer as Kwabzo returns a lost tuba"}
    add_stories(index, [make_outlet_story(site, title=title, people=()) for site, title in titles.items()])
    add_watch(index, Watch("harbour", "boats", ("feed",), NOON))
    client.patch(f"{PATH}/harbour", json={"query": "about:Kwabzo"}, headers=auth)
    watch = get_watch(index, "harbour")
    assert watch.unlisted_names == ("Kwabzo",)
    assert watch.query_changed == NOW.now
    assert watch.since == NOON  # so news that is waiting is not lost


@pytest.mark.parametrize(
    ("change", "status", "message"),
    [
        ({"query": "title:(("}, 400, "can't be saved as it is"),
        ({"query": "   "}, 400, "query"),
        ({"quiet": "25:00-07:00"}, 400, "invalid quiet hours"),
        ({"timezone": "Mars/Olympus"}, 400, "unknown time zone"),
        ({"pace": "weekly"}, 400, "a feed has no weekly report"),
        ({"to": ["file:/tmp/x"]}, 422, "to"),
        ({"name": "other"}, 422, "name"),
    ],
)
def test_a_change_with_an_invalid_value_changes_nothing(
    client: TestClient, auth: dict[str, str], index: Index, change: dict[str, Any], status: int, message: str
) -> None:
    post_watch(client, auth, 201, **HARBOUR)
    before = get_watch(index, "harbour")
    response = client.patch(f"{PATH}/harbour", json={"query": "boats", "pace": "daily"} | change, headers=auth)
    assert response.status_code == status
    assert message in response.json()["detail"]
    assert get_watch(index, "harbour") == before


def test_the_private_watch_of_another_key_cannot_be_told_from_a_missing_one(
    client: TestClient, auth: dict[str, str], index: Index
) -> None:
    missing = client.patch(f"{PATH}/harbour", json={"pace": "daily"}, headers=auth)
    add_watch(index, Watch("harbour", "boats", ("feed",), NOON, owner="ada", is_private=True))
    private = client.patch(f"{PATH}/harbour", json={"pace": "daily"}, headers=auth)
    assert private.status_code == 404
    assert private.json() == missing.json()
    assert get_watch(index, "harbour").pace == "15m"
