"""Reviewing newcomers through the API."""

import logging
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from fastapi import FastAPI
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.errors import IndexUnavailable
from aggregator.index import Index
from aggregator.model import UnlinkedName
from aggregator.people import load
from aggregator.people.gazetteer.changes.operations import Retire
from aggregator.people.gazetteer.journal import Journal
from aggregator.web.context import AppContext
from aggregator.web.requests import api_keys, body_limit
from tests.support.backends import fill_index
from tests.support.index_copy import open_index_copy
from tests.support.newsroom import NOON, PEOPLE, make_full_story
from tests.support.web import NOW, make_app_from_context, make_client

pytestmark = pytest.mark.usefixtures("empty_gazetteer")

PATH = "/api/v1/newcomers"
REVIEWS = f"{PATH}/reviews"
ACCEPT_IDA = {"name": "Ida Umber", "verdict": "person"}


@pytest.fixture
def people_file(tmp_path: Path) -> Path:
    people_file = tmp_path / "people.toml"
    people_file.write_text(PEOPLE, encoding="utf-8")
    return people_file


@pytest.fixture(scope="module")
def index_dir(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """An index folder with three stories from two outlets, which all name Ida Umber and Ole Fenn."""
    folder = tmp_path_factory.mktemp("named")
    names = [UnlinkedName(name, "about", 0.5) for name in ("Ida Umber", "Ole Fenn")]
    fill_index(
        folder,
        [
            make_full_story(
                slug,
                title=f"Of the {slug}",
                body=f"It rained. Ida Umber sang of the {slug}. Ole Fenn danced. It rained.",
                site="quaystreet" if number else "harbourpost",
                published=NOON - timedelta(days=number),
                names=names,
            )
            for number, slug in enumerate(("harbour", "lamp", "boat"))
        ],
    )
    return folder


@pytest.fixture
def filled_index(index_dir: Path, tmp_path: Path) -> Iterator[Index]:
    """A copy of that index for a single test."""
    with open_index_copy(index_dir, tmp_path / "index") as index:
        yield index


def make_review_app(index: Index, people_file: Path, **settings: object) -> FastAPI:
    changes = {"web_rate": 100_000.0, "people_file": people_file, **settings}
    return make_app_from_context(
        AppContext(Config.load().model_copy(update=changes), index, load(people_file), lambda: NOW)
    )


@pytest.fixture
def client(filled_index: Index, people_file: Path) -> Iterator[TestClient]:
    """A client without a key."""
    with make_client(make_review_app(filled_index, people_file)) as client:
        yield client


def make_auth_header(index: Index, name: str, *scopes: str) -> dict[str, str]:
    """Create an API key and return its Authorization header."""
    return {"Authorization": f"Bearer {api_keys.add(index, name, scopes, NOW.now.date())}"}


@pytest.fixture
def auth(filled_index: Index) -> dict[str, str]:
    """The Authorization header of a key with the review scope."""
    return make_auth_header(filled_index, "newsdesk", "review")


def post_review(client: TestClient, auth: dict[str, str], status: int, **body: str) -> Any:
    response = client.post(REVIEWS, json=body, headers=auth)
    assert response.status_code == status, response.text
    return response.json()


def list_names(client: TestClient, auth: dict[str, str]) -> list[str]:
    return [newcomer["name"] for newcomer in client.get(PATH, headers=auth).json()]


def test_newcomers_are_listed_with_counts_outlets_and_context(client: TestClient, auth: dict[str, str]) -> None:
    response = client.get(PATH, headers=auth)
    ida, ole = response.json()
    assert ida["name"] == "Ida Umber"
    assert ole["name"] == "Ole Fenn"
    assert ida["stories"] == 3
    assert ida["about"] == 3
    assert ida["outlets"] == ["quaystreet", "harbourpost"]
    assert ida["people"][0] == {"id": "odalys-merrowick", "name": "Odalys Merrowick"}
    assert ida["contexts"][0]["text"] == "Ida Umber sang of the harbour."
    assert response.headers["cache-control"] == "no-store"
    assert len(client.get(PATH, params={"limit": 1}, headers=auth).json()) == 1


def test_an_accepted_newcomer_becomes_a_celebrity(client: TestClient, auth: dict[str, str], people_file: Path) -> None:
    decision = post_review(client, auth, 201, **ACCEPT_IDA, reason="sings at the harbour")
    assert decision["told"] == "add Ida Umber as ida-umber"
    assert decision["reason"] == (
        "by newsdesk; sings at the harbour; a newcomer in 3 stories of quaystreet, harbourpost"
    )
    assert client.get("/api/v1/celebrities/ida-umber", headers=auth).json()["name"] == "Ida Umber"
    assert list_names(client, auth) == ["Ole Fenn"]
    (entry,) = Journal(people_file).read().active_entries
    assert entry.number == decision["number"]
    assert entry.operation.describe() == decision["told"]


def test_a_rejected_newcomer_is_not_proposed_again(client: TestClient, auth: dict[str, str]) -> None:
    assert post_review(client, auth, 201, name="ole fenn", verdict="nobody")["told"] == "reject Ole Fenn"
    assert list_names(client, auth) == ["Ida Umber"]
    assert client.get("/api/v1/celebrities/ole-fenn").status_code == 404


def test_a_newcomer_can_become_an_alias(client: TestClient, auth: dict[str, str]) -> None:
    description = post_review(client, auth, 201, name="Ida Umber", verdict="alias", of="odalys-merrowick")["told"]
    assert description == "add alias Ida Umber to odalys-merrowick"
    (person,) = client.get("/api/v1/celebrities", params={"name": "Ida Umber"}, headers=auth).json()
    assert person["id"] == "odalys-merrowick"
    assert post_review(client, auth, 404, name="Ole Fenn", verdict="alias", of="nobody-known")["status"] == 404


def test_repeating_a_decision_returns_the_first_result(
    client: TestClient, auth: dict[str, str], people_file: Path
) -> None:
    for body in (ACCEPT_IDA, {"name": "Ole Fenn", "verdict": "nobody"}):
        first = post_review(client, auth, 201, **body, reason="first")
        assert post_review(client, auth, 200, **body, reason="second") == first
    assert len(Journal(people_file).read().entries) == 2


def test_concurrent_identical_decisions_are_recorded_once(
    client: TestClient, auth: dict[str, str], people_file: Path
) -> None:
    def post(_: int) -> tuple[int, Any]:
        response = client.post(REVIEWS, json=ACCEPT_IDA, headers=auth)
        return response.status_code, response.json()["number"]

    with ThreadPoolExecutor(6) as pool:
        results = list(pool.map(post, range(6)))
    assert sorted(results) == [(200, 1)] * 5 + [(201, 1)]
    assert len(Journal(people_file).read().entries) == 1


def test_a_contradictory_decision_returns_409(client: TestClient, auth: dict[str, str], people_file: Path) -> None:
    post_review(client, auth, 201, **ACCEPT_IDA)
    problem = post_review(client, auth, 409, name="Ida Umber", verdict="nobody")
    assert problem["title"] == "Conflict"
    assert "a name of ida-umber" in problem["detail"]
    Journal(people_file).write(Retire("ida-umber"))
    assert "already in use" in post_review(client, auth, 409, **ACCEPT_IDA)["detail"]
    assert len(Journal(people_file).read().entries) == 2


def test_changes_to_the_journal_by_another_process_take_effect(
    client: TestClient, auth: dict[str, str], people_file: Path
) -> None:
    assert list_names(client, auth) == ["Ida Umber", "Ole Fenn"]
    number = post_review(client, auth, 201, **ACCEPT_IDA)["number"]
    Journal(people_file).undo(number)
    assert list_names(client, auth) == ["Ida Umber", "Ole Fenn"]
    assert post_review(client, auth, 201, **ACCEPT_IDA)["number"] == number + 2


@pytest.mark.parametrize(
    ("body", "status"),
    [
        ({"name": "Nobody Here", "verdict": "person"}, 404),
        ({"name": "Ida Umber"}, 422),
        ({"name": "", "verdict": "person"}, 422),
        ({"name": "x" * 201, "verdict": "person"}, 422),
        ({"name": "Ida Umber", "verdict": "perhaps"}, 422),
        ({"name": "Ida Umber", "verdict": "alias"}, 422),
        ({"name": "Ida Umber", "verdict": "person", "of": "odalys-merrowick"}, 422),
        ({"name": "Ida Umber", "verdict": "person", "reason": "x" * 501}, 422),
        ({"name": "Ida Umber", "verdict": "person", "more": 1}, 422),
        ({"name": ["Ida Umber"], "verdict": "person"}, 422),
        ([], 422),
        ("Ida Umber", 422),
        (None, 422),
    ],
)
def test_an_invalid_review_returns_problem_details(
    client: TestClient, auth: dict[str, str], people_file: Path, body: Any, status: int
) -> None:
    response = client.post(REVIEWS, json=body, headers=auth)
    assert response.status_code == status
    assert response.headers["content-type"] == "application/problem+json"
    assert len(response.json()["detail"]) > 5
    assert Journal(people_file).read().entries == ()


@pytest.mark.parametrize(
    ("body", "content_type"),
    [
        (b"[" * 15_000, "application/json"),
        (b'{"name": ' + b"1" * 10_000 + b"}", "application/json"),
        (b"\xff\xfe", "application/json"),
        (b'{"name": "Ida Umber", "verdict": "person"}', "text/plain"),
        (b"name=Ida+Umber&verdict=person", "application/x-www-form-urlencoded"),
    ],
)
def test_a_body_that_is_not_valid_json_is_rejected(
    client: TestClient, auth: dict[str, str], people_file: Path, body: bytes, content_type: str
) -> None:
    response = client.post(REVIEWS, content=body, headers={**auth, "Content-Type": content_type})
    assert response.status_code in (400, 422)
    assert response.headers["content-type"] == "application/problem+json"
    assert Journal(people_file).read().entries == ()


def test_an_oversized_body_returns_413(client: TestClient, auth: dict[str, str]) -> None:
    assert client.post(REVIEWS, content=b" " * (body_limit.MAX_BODY_BYTES + 1), headers=auth).status_code == 413


@pytest.mark.parametrize(
    "header", [None, "", "Bearer", "Bearer x", "Basic eDp5", "Bearer agg_newsdesk_" + "0" * 64, "agg_newsdesk_0"]
)
def test_requests_without_a_valid_key_return_401(
    client: TestClient, auth: dict[str, str], people_file: Path, header: str | None
) -> None:
    assert auth
    headers = {} if header is None else {"Authorization": header}
    for response in (client.get(PATH, headers=headers), client.post(REVIEWS, json=ACCEPT_IDA, headers=headers)):
        assert response.status_code == 401
        assert response.headers["content-type"] == "application/problem+json"
        assert response.headers["www-authenticate"].startswith("Bearer ")
        assert "`aggregator keys add NAME --may review`" in response.json()["detail"]
    assert not Journal(people_file).path.exists()


def test_a_key_without_the_review_scope_returns_403(client: TestClient, filled_index: Index, people_file: Path) -> None:
    response = client.post(REVIEWS, json=ACCEPT_IDA, headers=make_auth_header(filled_index, "watcher", "watch"))
    assert response.status_code == 403
    assert response.json()["title"] == "Not allowed"
    assert "The API key watcher may watch, not review" in response.json()["detail"]
    assert not Journal(people_file).path.exists()


def test_a_revoked_key_is_rejected_on_the_next_request(
    client: TestClient, auth: dict[str, str], filled_index: Index
) -> None:
    assert client.get(PATH, headers=auth).status_code == 200
    api_keys.revoke(filled_index, "newsdesk")
    assert client.get(PATH, headers=auth).status_code == 401


def test_the_key_never_appears_in_logs_or_responses(
    client: TestClient, auth: dict[str, str], filled_index: Index, caplog: pytest.LogCaptureFixture, monkeypatch: Any
) -> None:
    secret = auth["Authorization"].rpartition("_")[2]
    with caplog.at_level(logging.DEBUG):
        bodies = [
            post_review(client, auth, 201, **ACCEPT_IDA),
            post_review(client, auth, 422, name="", verdict="person"),
        ]
        monkeypatch.setattr(filled_index, "get_entry", Mock(side_effect=ZeroDivisionError("a fault")))
        bodies.append(post_review(client, auth, 500, **ACCEPT_IDA))
        monkeypatch.setattr(filled_index, "get_entry", Mock(side_effect=IndexUnavailable("away")))
        bodies.append(post_review(client, auth, 503, **ACCEPT_IDA))
    assert "wrote by=newsdesk journal 1: add Ida Umber as ida-umber" in caplog.messages
    assert "ZeroDivisionError" in caplog.text
    assert secret not in f"{caplog.text}{bodies}"


def test_an_unwritable_journal_returns_503_without_revealing_its_path(
    client: TestClient, auth: dict[str, str], people_file: Path, caplog: pytest.LogCaptureFixture
) -> None:
    Journal(people_file).path.mkdir()
    problem = post_review(client, auth, 503, **ACCEPT_IDA)
    assert str(people_file.parent) not in problem["detail"]
    assert "people.jsonl" in caplog.text


@pytest.mark.usefixtures("frozen_rate_limits")
def test_each_key_has_its_own_rate_limit(filled_index: Index, people_file: Path, auth: dict[str, str]) -> None:
    client = make_client(make_review_app(filled_index, people_file, web_rate=10.0))
    statuses = [client.get(PATH, headers=auth).status_code for _ in range(11)]
    assert statuses == [200] * 10 + [429]
    response = client.get(PATH, headers=auth)
    assert response.json()["title"] == "Too many requests"
    assert response.headers["retry-after"] == "1"
    assert client.get(PATH, headers=make_auth_header(filled_index, "another", "review")).status_code == 200
