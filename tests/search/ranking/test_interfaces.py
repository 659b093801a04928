"""The command, the API and Python order events by weight or by heat, and leave out withdrawn ones."""

import json
from datetime import UTC, datetime
from pathlib import Path

import pytest

import aggregator
from aggregator.errors import BadInput
from aggregator.index import Index
from tests.support.cli import run_in_subprocess
from tests.support.headlines import make_tagged_story
from tests.support.stories import make_person
from tests.support.web import make_app, make_client

BY_WEIGHT, BY_HEAT = ["split", "coat"], ["coat", "split"]
LATER = 20_000  # days
REMOVED = datetime(2026, 11, 1, tzinfo=UTC)


@pytest.fixture
def index(store) -> Index:
    """An index whose stories are dated in the future, so that their heat does not depend on the clock."""
    return store(
        make_tagged_story("split", "Zora Quill files for divorce from her husband", LATER),
        make_tagged_story("coat", "Why the coat is green:", LATER),
        make_tagged_story("coat-2", "Why the coat is green:", LATER, "coat"),
        make_tagged_story("gone", "Milo Vance sells his boat", LATER, removed=REMOVED),
    )


@pytest.mark.parametrize(("query", "ids"), [("", BY_HEAT), ("&sort=weight", BY_WEIGHT)])
def test_the_api_sorts_by_heat_by_default_and_by_weight_on_request(index: Index, query: str, ids: list[str]) -> None:
    events = make_client(make_app(index)).get(f"/api/v1/clusters?limit=5{query}").json()
    assert [event["id"] for event in events] == ids


@pytest.mark.parametrize("mentions", [False, True])
def test_the_events_of_a_celebrity_lack_withdrawn_ones(store, mentions: bool) -> None:
    people = (make_person("odalys-merrowick"),)
    index = store(
        make_tagged_story("song", "Odalys Merrowick has a new song", LATER, people=people),
        make_tagged_story("yacht", "Odalys Merrowick sells a yacht", LATER, people=people, removed=REMOVED),
    )
    events = (
        make_client(make_app(index)).get(f"/api/v1/celebrities/odalys-merrowick/clusters?mentions={mentions}").json()
    )
    assert [event["id"] for event in events] == ["song"]


@pytest.mark.parametrize("sort", ["heat", "weight"])
def test_python_lists_an_event_whose_first_story_has_moved_to_another(store, tmp_path: Path, sort: str) -> None:
    store(
        make_tagged_story("boat", "Milo Vance sells his boat", LATER, "house"),
        make_tagged_story("boat-2", "Milo Vance has sold his boat", LATER, "boat"),
    )
    with aggregator.open(f"embedded:{tmp_path}") as news:
        assert sorted(event.id for event in news.clusters(sort=sort)) == ["boat", "house"]


def test_python_sorts_by_weight_on_request(index: Index, tmp_path: Path) -> None:
    with aggregator.open(f"embedded:{tmp_path}") as news:
        assert [event.id for event in news.clusters(sort="weight")] == BY_WEIGHT
        assert [event.id for event in news.clusters()] == BY_HEAT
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
