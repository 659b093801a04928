from collections.abc import Iterator, Sequence
from contextlib import closing, nullcontext
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.attribution import Attributor, load
from aggregator.cli.events import show
from aggregator.index import open_index
from aggregator.index.query.nodes import Exact
from aggregator.model import Story
from tests.support.cli import CliRunner
from tests.support.coverage import make_story_at_url
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story, store_as_event

ORIGINAL_BODY = (
    "Odalys Merrowick rowed across the lake of Ober in a tin boat. Nobody on the shore believed it at first."
)
ORIGIN_LINE = "quaystreet credits People"
CREDITING_BODY = "Odalys Merrowick rowed across the lake of Ober, PEOPLE reports."


class FakeIndex:
    """The methods of an index that the command calls."""

    def get_entry(self, kind: str, key: str) -> None:
        """The key-value store is empty."""

    def __init__(self, stories: Sequence[Story]) -> None:
        self._stories = stories

    def get(self, ids: Sequence[str]) -> tuple[Story | None, ...]:
        return tuple(next((story for story in self._stories if story.id == key), None) for key in ids)

    def scan(self, query: Exact) -> Iterator[Story]:
        assert query.field == "cluster"
        return (story for story in self._stories if story.cluster == query.value)


@pytest.fixture
def stories(monkeypatch: pytest.MonkeyPatch) -> list[Story]:
    """Two stories in one cluster, and a third without a cluster."""
    attributor = Attributor(load())
    first = make_story_at_url(
        "https://people.com/lake/", "Odalys Merrowick rows", ORIGINAL_BODY, attributor, fetched_min=90, published_min=0
    )
    second = make_story_at_url(
        "https://www.quaystreet.example/lake",
        "\x1b[31mRowing",
        CREDITING_BODY,
        attributor,
        fetched_min=60,
        published_min=50,
    )
    clustered = [replace(story, cluster=first.id) for story in (first, second)]
    unclustered = make_story_at_url("https://a.example/", "Alone", ORIGINAL_BODY)
    stories = [*clustered, unclustered]
    monkeypatch.setattr(show, "open_project_index", lambda _: nullcontext(FakeIndex(stories)))
    return stories


def test_a_cluster_is_shown_as_a_timeline_with_credits_and_without_grades(
    run: CliRunner, stories: Sequence[Story]
) -> None:
    result = run("clusters", "show", stories[0].id)
    assert result.returncode == 0
    title, origin, earliest, _, header, first_row, second_row = result.stdout.splitlines()
    assert title == "Odalys Merrowick rows"
    assert origin == ORIGIN_LINE
    assert earliest == "earliest fetched: quaystreet; earliest by its own date: People"
    assert header.split() == ["published", "fetched", "outlet", "sources"]
    assert first_row.startswith("2026-11-20 12:00  2026-11-20 13:30  People")
    assert first_row.split()[4:] == ["People"]
    assert second_row.split()[4:] == ["quaystreet", "credits", "People"]


def test_a_cluster_has_the_same_headline_as_in_the_list(run: CliRunner, data_dir: Path) -> None:
    titles = ("You won't believe this", "Odalys Merrowick rows across lake", "Odalys Merrowick crosses lake in a boat")
    stories = [
        make_outlet_story(f"site{number}", NOON + timedelta(minutes=number), title=title)
        for number, title in enumerate(titles)
    ]
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        store_as_event(index, *stories)
        index.refresh()
    (event,) = run("clusters", "list", "--format", "jsonl").records
    assert event["headline"] in titles[1:]
    assert run("clusters", "show", event["id"]).stdout.splitlines()[0] == event["headline"]


def test_a_removed_story_is_marked_in_the_timeline_and_does_not_give_the_headline(
    run: CliRunner, stories: list[Story]
) -> None:
    stories[0] = replace(stories[0], removed=stories[0].fetched)
    output = run("clusters", "show", stories[0].id).stdout
    assert stories[0].title not in output
    assert "People (removed)" in output


def test_a_cluster_is_found_by_the_id_of_any_of_its_stories(run: CliRunner, stories: Sequence[Story]) -> None:
    assert run("clusters", "show", stories[1].id).stdout == run("clusters", "show", stories[0].id).stdout


def test_json_has_the_timeline_nodes_and_edges(run: CliRunner, stories: Sequence[Story]) -> None:
    record = run("clusters", "show", stories[0].id, "--format", "json").json
    first, second, _ = stories
    assert record["cluster"] == first.id
    assert record["origin"]["story"] == first.id
    assert record["first_dated"] == first.id
    assert record["first_seen"] == second.id
    assert [entry["role"] for entry in record["timeline"]] == ["broke", "repeats"]
    assert [(edge["source"], edge["target"]) for edge in record["edges"]] == [
        (second.id, "outlet:people"),
        (second.id, first.id),
    ]
    assert {node["id"] for node in record["nodes"]} == {first.id, second.id, "outlet:people"}


def test_the_mermaid_graph_has_no_control_characters(run: CliRunner, stories: Sequence[Story]) -> None:
    result = run("clusters", "show", stories[0].id, "-f", "mermaid")
    assert result.stdout.splitlines()[0] == "flowchart RL"
    assert result.stdout.splitlines()[-1] == "    s2 -->|outlet itself| s1"
    assert "\x1b" not in result.stdout


def test_an_unknown_id_and_a_story_without_a_cluster_are_errors(run: CliRunner, stories: Sequence[Story]) -> None:
    for cluster_id in ("nope", stories[2].id):
        result = run("clusters", "show", cluster_id)
        assert result.returncode == 1
        assert result.stdout == ""
        assert f"cluster {cluster_id!r} is not in the index" in result.stderr


def test_an_empty_index_has_no_cluster(run: CliRunner) -> None:
    assert "is not in the index" in run("clusters", "show", "nope").stderr


def test_a_large_cluster_is_truncated_with_a_note(
    run: CliRunner, stories: Sequence[Story], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(show, "MAX_STORIES", 1)
    result = run("clusters", "show", stories[0].id, "-f", "json")
    assert len(result.json["timeline"]) == 1
    assert "more than 1 stories" in result.stderr
