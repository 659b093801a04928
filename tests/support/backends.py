"""Creates, fills and deletes indexes on each backend."""

import json
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any
from urllib.request import Request, urlopen
from uuid import uuid4

import pytest

from aggregator.index import Index, open_index
from aggregator.model import Story
from tests.support.waiting import WAIT_LIMIT_S

SERVERS = [pytest.param(name, marks=pytest.mark.elasticsearch) for name in ("elasticsearch", "opensearch")]
BACKENDS = ("embedded", *SERVERS)


def request_json(url: str, method: str = "GET", body: object = None) -> Any:
    """Send a request directly to a search server and return the decoded response."""
    data = None if body is None else json.dumps(body).encode()
    with urlopen(
        Request(url, data, {"Content-Type": "application/json"}, method=method), timeout=WAIT_LIMIT_S
    ) as response:
        return json.load(response)


@contextmanager
def temporary_server_index(server_url: str, name: str = "") -> Iterator[str]:
    """Yield the address of an index on a server, and delete the index afterwards. The default name is random."""
    address = f"{server_url}/{name or f'test-{uuid4().hex[:12]}'}"
    yield address
    if indices := ",".join(request_json(f"{address}*/_alias")):
        request_json(f"{server_url}/{indices}", "DELETE")


@contextmanager
def temporary_index(request: pytest.FixtureRequest, folder: Path) -> Iterator[str]:
    """Yield the address of an empty index on the backend that `request.param` names."""
    if request.param == "embedded":
        yield f"embedded:{folder / 'index'}"
        return
    with temporary_server_index(request.getfixturevalue(request.param)) as address:
        yield address


@contextmanager
def open_filled_index(
    stories: Sequence[Story], request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Index]:
    """Yield an index with the stories on the backend that `request.param` names."""
    with (
        temporary_index(request, tmp_path_factory.mktemp("filled")) as address,
        closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as index,
    ):
        index.put(stories)
        index.refresh()
        yield index


def fill_index(folder: Path, stories: Sequence[Story]) -> None:
    """Store the stories in the embedded index in a folder."""
    with closing(open_index(f"embedded:{folder}")) as index:
        index.put(stories)
        index.refresh()


def put_and_group(index: Index, stories: Sequence[Story]) -> tuple[Story, ...]:
    """Store the stories, and return them with the duplicates, clusters and threads that the index assigned."""
    index.put(stories)
    index.refresh()
    return tuple(story for story in index.get([story.id for story in stories]) if story)


def clear_server_index(address: str) -> None:
    """Delete all documents of an index on a server. That takes 0.05 s of CPU, and creating an index takes 0.3 s."""
    request_json(f"{address}*/_refresh", "POST")
    request_json(f"{address}*/_delete_by_query?refresh=true", "POST", {"query": {"match_all": {}}})
