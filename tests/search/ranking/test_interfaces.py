"""The command, the API and Python order events by weight or by heat."""

import json
from datetime import UTC, datetime
from pathlib import Path

import pytest

import aggregator
from aggregator.errors import BadInput
from aggregator.index import Index
from tests.support.cli import run_in_subprocess
from tests.support.headlines import make_tagged_story
from tests.support.web import make_app, make_client

BY_WEIGHT, BY_HEAT = ["split", "coat"], ["coat", "split"]


@pytest.fixture
def index(store) -> Index:
    """An index whose stories are dated in the future, so that their heat does not depend on the clock."""
    later = 20_000
    return store(
        make_tagged_story("split", "Zora Quill files for divorce from her husband", later),
        make_tagged_story("coat", "Why the coat is green:", later),
        make_tagged_story("coat-2", "Why the coat is green:", later, "coat"),
        make_tagged_story("gone", "Milo Vance sells his boat", later, removed=datetime(2026, 11, 1, tzinfo=UTC)),
    )


@pytest.mark.parametrize(("query", "ids"), [("", BY_HEAT), ("&sort=weight", BY_WEIGHT)])
def test_the_api_sorts_by_heat_by_default_and_by_weight_on_request(index: Index, query: str, ids: list[str]) -> None:
    events = make_client(make_app(index)).get(f"/api/v1/clusters?limit=5{query}").json()
    assert [event["id"] for event in events if event["id"] != "gone"] == ids


def test_python_sorts_by_weight_on_request(index: Index, tmp_path: Path) -> None:
    with aggregator.open(f"embedded:{tmp_path}") as news:
        assert [event.id for event in news.clusters(sort="weight")] == BY_WEIGHT
        assert news.clusters()[0].id == BY_HEAT[0]
        with pytest.raises(BadInput, match="unknown sort order"):
            news.clusters(sort="size")


@pytest.mark.parametrize(("options", "ids"), [((), BY_WEIGHT), (("--sort", "heat"), BY_HEAT)])
def test_the_command_sorts_by_weight_and_leaves_out_withdrawn_events(
    index: Index, tmp_path: Path, options: tuple[str, ...], ids: list[str]
) -> None:
    result = run_in_subprocess(
        tmp_path, "clusters", "list", "--format", "jsonl", *options, INDEX=f"embedded:{tmp_path}"
    )
    assert [json.loads(line)["id"] for line in result.stdout.splitlines()] == ids
