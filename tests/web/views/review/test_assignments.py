"""Moving stories between clusters through the API."""

from typing import Any

import pytest
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.web.requests import api_keys
from tests.support.web import API, NOW
from tests.support.wedding import COPY, FIRST, SECOND, UNRELATED


@pytest.fixture
def auth(wedding_index: Index) -> dict[str, str]:
    return {"Authorization": f"Bearer {api_keys.add(wedding_index, 'newsdesk', ['review'], NOW.now.date())}"}


def request_move(
    client: TestClient, auth: dict[str, str], method: str, cluster: str, story: str, status: int = 200
) -> Any:
    response = client.request(method, f"{API}/clusters/{cluster}/stories/{story}", headers=auth)
    assert response.status_code == status, response.text
    return response.json()


def get_member_ids(client: TestClient, cluster: str) -> set[str]:
    return {story["id"] for story in client.get(f"{API}/clusters/{cluster}").json()["stories"]}


def test_a_story_can_be_removed_with_its_duplicates_and_added_again(
    wedding_client: TestClient, auth: dict[str, str]
) -> None:
    assert get_member_ids(wedding_client, FIRST.id) == {FIRST.id, SECOND.id, COPY.id}
    removed = request_move(wedding_client, auth, "DELETE", FIRST.id, SECOND.id)
    assert removed == {"story": SECOND.id, "cluster": SECOND.id, "joined": "put here by newsdesk"}
    assert get_member_ids(wedding_client, FIRST.id) == {FIRST.id}
    assert get_member_ids(wedding_client, SECOND.id) == {SECOND.id, COPY.id}
    problem = request_move(wedding_client, auth, "DELETE", FIRST.id, SECOND.id, 404)
    assert f"is not in the cluster '{FIRST.id}'" in problem["detail"]
    assert request_move(wedding_client, auth, "DELETE", SECOND.id, SECOND.id) == removed
    restored = request_move(wedding_client, auth, "PUT", FIRST.id, SECOND.id)
    assert restored == removed | {"cluster": FIRST.id}
    assert request_move(wedding_client, auth, "PUT", FIRST.id, SECOND.id) == restored
    assert get_member_ids(wedding_client, FIRST.id) == {FIRST.id, SECOND.id, COPY.id}


def test_a_story_can_be_moved_to_the_cluster_of_another_story(
    wedding_client: TestClient, auth: dict[str, str], caplog: pytest.LogCaptureFixture
) -> None:
    with caplog.at_level("INFO"):
        assert request_move(wedding_client, auth, "PUT", SECOND.id, UNRELATED.id)["cluster"] == FIRST.id
    assert f"wrote by=newsdesk story {UNRELATED.id} into cluster {FIRST.id}" in caplog.messages
    assert get_member_ids(wedding_client, UNRELATED.id) == {FIRST.id, SECOND.id, COPY.id, UNRELATED.id}
    assert wedding_client.get(f"/api/v1/stories/{UNRELATED.id}").json()["joined"] == "put here by newsdesk"


def test_an_impossible_move_is_rejected_with_the_reason(wedding_client: TestClient, auth: dict[str, str]) -> None:
    assert "is a duplicate of" in request_move(wedding_client, auth, "PUT", UNRELATED.id, COPY.id, 409)["detail"]
    problem = request_move(wedding_client, auth, "DELETE", FIRST.id, FIRST.id, 409)
    assert "has its id from the story" in problem["detail"]
    assert "There is no story 'nobody'" in request_move(wedding_client, auth, "PUT", FIRST.id, "nobody", 404)["detail"]
    problem = request_move(wedding_client, auth, "PUT", "nothing", SECOND.id, 404)
    assert "There is no cluster 'nothing'" in problem["detail"]
    assert get_member_ids(wedding_client, FIRST.id) == {FIRST.id, SECOND.id, COPY.id}


@pytest.mark.parametrize("method", ["PUT", "DELETE"])
def test_moving_a_story_needs_the_review_scope(wedding_client: TestClient, wedding_index: Index, method: str) -> None:
    watcher = {"Authorization": f"Bearer {api_keys.add(wedding_index, 'watcher', ['watch'], NOW.now.date())}"}
    assert request_move(wedding_client, {}, method, FIRST.id, SECOND.id, 401)["title"] == "API key required"
    assert request_move(wedding_client, watcher, method, FIRST.id, SECOND.id, 403)["title"] == "Not allowed"
    assert get_member_ids(wedding_client, FIRST.id) == {FIRST.id, SECOND.id, COPY.id}
