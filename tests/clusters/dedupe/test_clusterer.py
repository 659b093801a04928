"""The clusterer computes the same clusters after failures, and with any number of writers."""

import random
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from aggregator.clusters.dedupe import clusterer, originals
from aggregator.index import open_index
from aggregator.index.embedded import indexer, storage
from aggregator.index.embedded.assignments import SqliteAssignments
from aggregator.index.embedded.database import Database
from aggregator.index.embedded.storage import SqliteStorage
from aggregator.model import Story
from tests.support.invented_events import make_events
from tests.support.stories import count_stories_in_memory, make_clusterable_story, make_wire_story

CRAWLERS = 10
Groups = Mapping[str, tuple[frozenset[str], str | None]]  # by story id: the cluster's members, and duplicate_of


class Killed(BaseException):
    """Simulates the end of the process."""


@pytest.fixture(scope="module")
def stories_by_site() -> list[list[Story]]:
    """Return each crawler's stories. All cover the same two events within ten days, and a third are wire copies."""
    rng = random.Random(4)
    events = make_events(rng)[:2]
    wire_bodies = ["\n\n".join(event.make_paragraphs(rng)) for event in events]
    sites: list[list[Story]] = []
    for site in range(CRAWLERS):
        bodies = [
            wire_bodies[n] if (site + n) % 3 == 0 else "\n\n".join(events[n].make_paragraphs(rng)) for n in range(2)
        ]
        sites.append(
            [
                make_clusterable_story(
                    f"{site}-{n}", events[n].make_title(rng), body, at=site + rng.random(), site=f"site{site}"
                )
                for n, body in enumerate(bodies)
            ]
        )
    return sites


def load_groups(address: str, stories: Sequence[Story]) -> Groups:
    """Return the final cluster members and the original of each story."""
    index = open_index(address)
    index.refresh()
    stored = [story for story in index.get([story.id for story in stories]) if story]
    index.close()
    members = {
        story.cluster: frozenset(other.id for other in stored if other.cluster == story.cluster) for story in stored
    }
    return {story.id: (members[story.cluster], story.duplicate_of) for story in stored}


@pytest.fixture
def expected_groups(tmp_path: Path, stories_by_site: list[list[Story]]) -> Groups:
    address, stories = f"embedded:{tmp_path / 'undisturbed'}", [story for site in stories_by_site for story in site]
    index = open_index(address)
    index.put(stories)
    index.close()
    groups = load_groups(address, stories)
    assert 1 < len({event for event, _ in groups.values()}) < len(stories) / 2
    assert any(original for _, original in groups.values())
    return groups


def make_crashing_save(call_number: int, *, is_written: bool) -> Callable[..., None]:
    """Return a `SqliteAssignments.save` that raises Killed on the given call, before or after writing."""
    save, calls = SqliteAssignments.save, iter(range(1_000))

    def crashing_save(self: SqliteAssignments, *arguments) -> None:
        is_last = next(calls) == call_number
        if not is_last or is_written:
            save(self, *arguments)
        if is_last:
            raise Killed

    return crashing_save


@pytest.mark.parametrize("is_written", [False, True])
@pytest.mark.parametrize("call_number", range(3))
@pytest.mark.slow
def test_clusters_are_the_same_after_a_crash_at_any_point(
    tmp_path: Path,
    stories_by_site: list[list[Story]],
    expected_groups: Groups,
    monkeypatch: pytest.MonkeyPatch,
    call_number: int,
    is_written: bool,
) -> None:
    monkeypatch.setattr(clusterer, "BATCH_SIZE", 4)
    address, stories = f"embedded:{tmp_path / 'killed'}", [story for site in stories_by_site for story in site]
    index = open_index(address)
    index.put(stories[CRAWLERS:])
    index.cluster_pending()
    index.put(stories[:CRAWLERS])  # earlier stories, which change the clusters of the others
    with monkeypatch.context() as patched:
        patched.setattr(SqliteAssignments, "save", make_crashing_save(call_number, is_written=is_written))
        with pytest.raises(Killed):
            index.cluster_pending()
    index.cluster_pending()  # a failed clusterer discards its unsaved assignments
    index.close()
    assert load_groups(address, stories) == expected_groups


def test_ten_concurrent_crawlers_give_the_same_clusters_as_one(
    tmp_path: Path, stories_by_site: list[list[Story]], expected_groups: Groups
) -> None:
    address = f"embedded:{tmp_path / 'ten'}"
    open_index(address).close()

    def crawl(stories: Sequence[Story]) -> None:
        index = open_index(address)
        for story in stories:
            index.put([story])
            index.cluster_pending()
        index.close()

    with ThreadPoolExecutor(CRAWLERS) as pool:
        list(pool.map(crawl, stories_by_site))
    assert load_groups(address, [story for site in stories_by_site for story in site]) == expected_groups


def test_listing_pending_stories_does_not_scan_the_index(tmp_path: Path) -> None:
    database = Database(tmp_path / "record.sqlite")
    story_storage, steps = SqliteStorage(tmp_path / "record.sqlite"), [0]

    def count_step() -> None:
        steps[-1] += 1

    story_storage.put([make_clusterable_story("new", "A title", "A text")])
    assignments = SqliteAssignments(database)
    for size in (0, 1_000):
        story_storage.load([make_clusterable_story(f"{number}", "", "", cluster=f"{number}") for number in range(size)])
        with database.connection() as db:
            db.set_progress_handler(count_step, 1)
        assert [*assignments.pending(10)] == ["new"]
        steps.append(0)
    assert 0 < steps[1] <= steps[0]


@pytest.mark.slow
def test_the_clusterer_keeps_few_stories_in_memory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for module, name, limit in (
        (clusterer, "CHUNK_SIZE", 5),
        (originals, "CHUNK_SIZE", 5),
        (storage, "MAX_CACHED_GET", 0),
        (indexer, "COMMIT_DELAY_S", 600),  # or the background indexer loads all stories on a slow machine
    ):
        monkeypatch.setattr(module, name, limit)
    index = open_index(f"embedded:{tmp_path / 'index'}")
    index.put([make_wire_story(f"s{number}", f"text{number % 20}", site="waiting") for number in range(60)])
    assert count_stories_in_memory("waiting") == 0
    save, story_counts = SqliteAssignments.save, list[int]()

    def count_and_save(self: SqliteAssignments, *arguments) -> None:
        story_counts.append(count_stories_in_memory("waiting"))
        save(self, *arguments)

    monkeypatch.setattr(SqliteAssignments, "save", count_and_save)
    index.cluster_pending()
    assert index.counts().duplicates == 40
    assert 0 < max(story_counts) <= 10
    index.close()
