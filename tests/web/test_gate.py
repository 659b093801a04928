"""With WEB_PRIVATE, reading needs a key."""

import re
from base64 import b64encode
from unittest.mock import patch

import pytest
from fastapi.routing import iter_route_contexts
from starlette.responses import Response
from starlette.testclient import TestClient
from starlette.websockets import WebSocketDisconnect

from aggregator.errors import IndexUnavailable
from aggregator.index import Index
from aggregator.web import pictures
from aggregator.web.requests import api_keys, rate
from tests.support.forms import FormUser, get_notices
from tests.support.newsroom import make_full_story
from tests.support.web import NOW, add_stories, get_text, make_app, make_client

SHORT_LIST = {
    *("/sign-in", "/unsubscribe/{key}/{secret}", "/confirm/{key}/{secret}", "/feeds/watches/{token}.atom"),
    *("/style.css", "/manage.css", "/suggest.js", "/keys.js", "/icon.svg", "/favicon.ico", "/robots.txt"),
    *("/healthz", "/readyz"),
}
METHODS = ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS")
SEARCH, API_SEARCH, FEED = "/search?q=bakery", "/api/v1/search?q=bakery", "/feeds/search.atom"
PROXY_HEADER = {"X-Require-Private": "1"}


@pytest.fixture
def key(index: Index) -> str:
    """A key that only reads, for an index with one story."""
    add_stories(index, [make_full_story()])
    return api_keys.add(index, "rita", (), NOW.now.date())


@pytest.fixture
def client(index: Index, key: str) -> TestClient:
    return make_client(make_app(index, web_private=True))


@pytest.fixture
def browser(client: TestClient, index: Index) -> FormUser:
    return FormUser(make_client(client.app), index)


def bearer(key):
    return {"Authorization": f"Bearer {key}"}


def basic(key):
    return {"Authorization": "Basic " + b64encode(f"anybody:{key}".encode()).decode()}


def is_refusal(response):
    if response.status_code == 303:
        return response.headers["location"].startswith("/sign-in?next=")
    return response.status_code in (401, 403)


def test_every_route_is_closed_for_every_method_unless_it_is_on_the_short_list(client):
    paths = {route.path for route in iter_route_contexts(client.app.routes)}
    assert len(paths) > 80
    assert paths > SHORT_LIST
    with patch.object(client.app.router, "middleware_stack", side_effect=AssertionError("it was routed")):
        for path in paths - SHORT_LIST:
            for method in METHODS:
                response = client.request(method, re.sub(r"\{.+?\}", "x", path))
                assert is_refusal(response), (method, path)
                assert response.headers["cache-control"] == "no-store"


def test_an_open_path_leads_to_no_closed_route(client):
    closed = [route for route in iter_route_contexts(client.app.routes) if route.path not in SHORT_LIST]
    for path in SHORT_LIST:
        example = re.sub(r"\{.+?\}", "x", path)
        assert not is_refusal(client.get(example)), path
        assert [route.path for route in closed if route.path_regex.match(example)] == []


def test_a_new_route_is_closed(client, key):
    client.app.add_api_route("/new", lambda: "news")
    assert is_refusal(client.get("/new"))
    assert client.get("/new", headers=bearer(key)).json() == "news"


def test_a_new_websocket_is_closed(client):
    async def accept(websocket):
        await websocket.accept()

    client.app.router.add_websocket_route("/new", accept)
    with pytest.raises(WebSocketDisconnect), client.websocket_connect("/new"):
        pass


@pytest.mark.parametrize("path", ["/celebrities/{}", "/api/v1/celebrities/{}", "/search?celebrity={}"])
def test_a_refusal_does_not_depend_on_what_exists(client, path):
    known, unknown = (client.get(path.format(name)) for name in ("odalys-merrowick", "nobody-at-all"))
    assert (known.status_code, known.text) == (unknown.status_code, unknown.text)


def test_readiness_gives_no_count(client):
    assert client.get("/readyz").text == "ready\n"


@pytest.mark.parametrize(
    ("path", "scheme"), [(API_SEARCH, "Bearer"), ("/metrics", "Bearer"), (FEED, "Basic"), ("/rss", "Basic")]
)
def test_only_a_feed_asks_for_a_password(client, path, scheme):
    response = client.get(path)
    assert (response.status_code, response.headers["www-authenticate"].split()[0]) == (401, scheme)


def test_a_program_with_a_wrong_key_is_not_sent_to_a_form(client):
    assert client.get("/search.csv", headers=bearer("wrong")).status_code == 401


@pytest.mark.parametrize("target", [SEARCH, "/?since=friday", "/search?q=site:a,b+%22caf%C3%A9%22", "/"])
def test_a_browser_comes_back_to_the_page_that_it_asked_for(browser, key, target):
    page = browser.open(target)
    assert "This site is private" in get_text(page)
    response = browser.client.post("/sign-in", data={"key": key, "next": page.forms[0].fields["next"]})
    assert response.headers["location"] == target


def test_a_browser_comes_back_under_a_path_prefix(index, key):
    browser = FormUser(make_client(make_app(index, web_private=True, web_address="http://testserver/news")), index)
    assert "opens a bakery" in get_text(browser.press(browser.open(f"/news{SEARCH}"), "Sign in", key=key))


@pytest.mark.parametrize("target", ["", "/editor", "/watches"])
def test_a_reader_who_asked_for_no_page_of_theirs_gets_the_front_page(client, key, target):
    assert client.post("/sign-in", data={"key": key, "next": target}).headers["location"] == "/"


def test_a_key_without_permissions_only_reads(browser, key):
    assert browser.client.get("/api/v1/watchlists", headers=bearer(key)).status_code == 403
    browser.client.post("/sign-in", data={"key": key})
    for path in ("/watches", "/editor", "/corrections"):
        assert "Your key may only read" in get_text(browser.open(path))


def test_revoking_a_key_ends_all_three_ways_to_read(client, browser, index, key):
    browser.client.post("/sign-in", data={"key": key})

    def can_read():
        responses = (
            browser.client.get(SEARCH),
            client.get(API_SEARCH, headers=bearer(key)),
            client.get(FEED, headers=basic(key)),
        )
        return ["Merrowick" in response.text for response in responses]

    assert can_read() == [True] * 3
    api_keys.revoke(index, "rita")
    assert can_read() == [False] * 3


def test_a_password_only_reads(client, index):
    key = api_keys.add(index, "ada", api_keys.SCOPES, NOW.now.date())
    assert client.post("/reader", data={"follows": "+odalys-merrowick"}, headers=basic(key)).status_code == 403
    assert client.get("/api/v1/watchlists", headers=basic(key)).status_code == 401


def test_a_session_wins_over_the_old_password_of_a_proxy(client, key):
    client.post("/sign-in", data={"key": key})
    assert client.get(SEARCH, headers=basic("open sesame")).status_code == 200


@pytest.mark.parametrize("header", [b"Basic", b"Basic !", b"Basic abc", b"Basic \xe9", b"Basic /w==", b"Bearer \xe9"])
def test_a_malformed_header_is_no_key(client, header):
    assert client.get(FEED, headers={b"Authorization": header}).status_code == 401


@pytest.mark.usefixtures("frozen_rate_limits")
def test_a_feed_reader_with_a_wrong_key_locks_nobody_out(index, key):
    client = make_client(make_app(index, web_private=True, web_rate=5.0))
    wrong_key = f"agg_rita_{'0' * 64}"
    assert {client.get(FEED, headers=basic(wrong_key)).status_code for _ in range(2 * rate.MAX_FAILURES)} == {401}
    assert {client.get(FEED, headers=basic(key)).status_code for _ in range(10)} == {200}
    assert client.post("/sign-in", data={"key": key}).status_code == 303


def test_a_form_of_a_session_that_has_ended_says_that_nothing_was_changed(browser, index, key):
    page = browser.press(browser.open(SEARCH), "Sign in", key=key)
    api_keys.revoke(index, "rita")
    assert "nothing was changed" in get_notices(browser.press(page, "Sign out", 403))


def test_a_refusal_does_not_become_not_modified(client):
    assert client.get(FEED, headers={"If-None-Match": "*"}).status_code == 401


def test_no_shared_cache_may_keep_anything(client, index, key):
    client.app.add_api_route("/picture", lambda: Response(headers=pictures.HEADERS))
    assert client.get("/picture", headers=bearer(key)).headers["cache-control"] == "private, max-age=604800"
    assert client.get("/celebrities/nobody", headers=bearer(key)).headers["cache-control"] == "no-store"

    owner = api_keys.add(index, "ada", ["watch"], NOW.now.date())
    client.post("/api/v1/watchlists", json={"name": "bread", "query": "bakery", "to": ["feed"]}, headers=bearer(owner))
    feed = client.get(client.get("/api/v1/watchlists/bread", headers=bearer(owner)).json()["feed"])
    assert (feed.status_code, feed.headers["cache-control"]) == (200, "no-store")


def test_without_the_index_nothing_can_be_read_but_the_metric_that_says_so(client, index, key):
    assert "aggregator_index_up 1" in client.get("/metrics", headers=bearer(key)).text
    assert client.get(SEARCH, headers=bearer(key)).status_code == 200
    with patch.object(index, "get_entry", side_effect=IndexUnavailable("the secret address does not answer")):
        metrics, page = (client.get(path, headers=bearer(key)) for path in ("/metrics", SEARCH))
    assert (metrics.status_code, metrics.text) == (200, "aggregator_index_up 0\n")
    assert page.status_code == 503
    assert not re.search("secret address|Merrowick", page.text)


@pytest.mark.parametrize(
    ("path", "way", "extra_reads"),
    [("/", "session", 0), (SEARCH, "session", 0), *((path, "header", 1) for path in ("/", SEARCH, API_SEARCH, FEED))],
)
def test_a_private_page_costs_at_most_one_more_request_to_the_index(index, key, path, way, extra_reads):
    def count_reads(*, is_private):
        client = make_client(make_app(index, web_private=is_private))
        if way == "session":
            client.post("/sign-in", data={"key": key})
        else:
            client.headers.update(bearer(key))
        client.get(path)
        with patch.object(index, "get_entry", wraps=index.get_entry) as get_entry:
            assert client.get(path).status_code == 200
        return get_entry.call_count

    assert count_reads(is_private=True) <= count_reads(is_private=False) + extra_reads


def test_an_open_server_refuses_a_proxy_that_asks_for_private_pages(index, key, caplog):
    client = make_client(make_app(index))
    for path in ("/", SEARCH, API_SEARCH, FEED, "/metrics"):
        response = client.get(path, headers=PROXY_HEADER)
        assert (response.status_code, response.headers["cache-control"]) == (503, "no-store")
        assert "WEB_PRIVATE is off" in response.text
    assert caplog.text.count("WEB_PRIVATE is off") == 1
    assert "Copy all of it from the mail" in client.get("/confirm/cut/off", headers=PROXY_HEADER).text
    assert client.get(SEARCH).status_code == 200
