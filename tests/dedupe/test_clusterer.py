"""The clusterer computes the same clusters after failures, and with any number of writers."""

import random
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import datetime
from pathlib import Path

import pytest

from aggregator.dedupe import clusterer, duplicates
from aggregator.dedupe.assignments import ClusteredStory
from aggregator.index import open_index
from aggregator.index.embedded import storage
from aggregator.index.embedded.assignments import SqliteAssignments
from aggregator.index.embedded.database import Database
from aggregator.index.embedded.storage import SqliteStorage
from aggregator.model import Story
from tests.invented import events
from tests.support.stories import count_stories_in_memory, make_clusterable_story, make_wire_story

CRAWLERS = 10
Groups = Mapping[str, tuple[frozenset[str], str | None]]  # by story: its event, and of which one it is a copy


class Killed(BaseException):
    """The process ends here."""


@pytest.fixture(scope="module")
def news() -> list[list[Story]]:
    """The stories of each crawler: all tell of the same two events within ten days, every third in borrowed words."""
    chance = random.Random(4)
    told = events(chance)[:2]
    wires = ["\n\n".join(event.paragraphs(chance)) for event in told]
    sites: list[list[Story]] = []
    for site in range(CRAWLERS):
        bodies = [wires[n] if (site + n) % 3 == 0 else "\n\n".join(told[n].paragraphs(chance)) for n in range(2)]
        sites.append(
            [
                make_clusterable_story(
                    f"{site}-{n}", told[n].title(chance), body, at=site + chance.random(), site=f"site{site}"
                )
                for n, body in enumerate(bodies)
            ]
        )
    return sites


def groups(address: str, stories: Sequence[Story]) -> Groups:
    """Where the stories belong in the end."""
    index = open_index(address)
    index.refresh()
    found = [one for one in index.get([one.id for one in stories]) if one]
    index.close()
    members = {one.cluster: frozenset(other.id for other in found if other.cluster == one.cluster) for one in found}
    return {one.id: (members[one.cluster], one.duplicate_of) for one in found}


@pytest.fixture
def undisturbed(tmp_path: Path, news: list[list[Story]]) -> Groups:
    address, stories = f"embedded:{tmp_path / 'undisturbed'}", [one for site in news for one in site]
    index = open_index(address)
    index.put(stories)
    index.close()
    found = groups(address, stories)
    assert 1 < len({event for event, _ in found.values()}) < len(stories) / 2
    assert any(first for _, first in found.values())
    return found


def _dying(moment: int, *, is_written: bool) -> Callable[..., None]:
    """`RecordPlaces.save`, which ends the process at the call of this number, before or after it has written."""
    move, calls = SqliteAssignments.save, iter(range(1_000))

    def dying(self: SqliteAssignments, *arguments) -> None:
        is_last = next(calls) == moment
        if not is_last or is_written:
            move(self, *arguments)
        if is_last:
            raise Killed

    return dying


@pytest.mark.parametrize("is_written", [False, True])
@pytest.mark.parametrize("moment", range(3))
def test_a_clusterer_that_is_killed_at_any_moment_leaves_the_groups_of_an_undisturbed_one(
    tmp_path: Path,
    news: list[list[Story]],
    undisturbed: Groups,
    monkeypatch: pytest.MonkeyPatch,
    moment: int,
    is_written: bool,
) -> None:
    monkeypatch.setattr(clusterer, "BATCH_SIZE", 4)
    address, stories = f"embedded:{tmp_path / 'killed'}", [one for site in news for one in site]
    index = open_index(address)
    index.put(stories[CRAWLERS:])
    index.cluster_pending()
    index.put(stories[:CRAWLERS])  # they are earlier, so that others move with them
    with monkeypatch.context() as patched:
        patched.setattr(SqliteAssignments, "save", _dying(moment, is_written=is_written))
        with pytest.raises(Killed):
            index.cluster_pending()
    index.cluster_pending()  # a clusterer that failed forgets what it has not written
    index.close()
    assert groups(address, stories) == undisturbed


def test_ten_crawlers_at_once_give_the_groups_of_one(
    tmp_path: Path, news: list[list[Story]], undisturbed: Groups
) -> None:
    address = f"embedded:{tmp_path / 'ten'}"
    open_index(address).close()

    def crawl(stories: Sequence[Story]) -> None:
        index = open_index(address)
        for one in stories:
            index.put([one])
            index.cluster_pending()
        index.close()

    with ThreadPoolExecutor(CRAWLERS) as pool:
        list(pool.map(crawl, news))
    assert groups(address, [one for site in news for one in site]) == undisturbed


def test_only_a_clusterer_that_failed_reads_again_what_is_written_however_many_stories_there_are(
    tmp_path: Path, news: list[list[Story]], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(clusterer, "MAX_LOADED_STORIES", 1)
    index = open_index(f"embedded:{tmp_path / 'index'}")
    told, read = SqliteAssignments.clustered_between, list[str]()

    def noted(self: SqliteAssignments, since: datetime, until: datetime) -> Iterator[ClusteredStory]:
        read.append("anew")
        return told(self, since, until)

    monkeypatch.setattr(SqliteAssignments, "clustered_between", noted)
    for one in news[0]:
        index.put([one])
        index.cluster_pending()
    known = len(read)
    index.put([replace(news[0][0], id="more")])
    index.cluster_pending()
    assert len(read) == known
    index.put([replace(news[0][0], id="still more")])
    with monkeypatch.context() as patched:
        patched.setattr(SqliteAssignments, "save", _dying(0, is_written=False))
        with pytest.raises(Killed):
            index.cluster_pending()
    index.cluster_pending()
    assert len(read) > known
    index.close()


def test_a_greater_index_takes_no_more_steps_to_say_which_stories_wait(tmp_path: Path) -> None:
    database = Database(tmp_path / "record.sqlite")
    record, steps = SqliteStorage(tmp_path / "record.sqlite"), [0]

    def step() -> None:
        steps[-1] += 1

    record.put([make_clusterable_story("new", "A title", "A text")])
    places = SqliteAssignments(database)
    for size in (0, 1_000):
        record.load([make_clusterable_story(f"{number}", "", "", cluster=f"{number}") for number in range(size)])
        with database.connection() as db:
            db.set_progress_handler(step, 1)
        assert [*places.pending(10)] == ["new"]
        steps.append(0)
    assert steps[0] == steps[1] > 0


def test_a_clusterer_holds_few_whole_stories_however_many_wait_and_are_copies(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for module, name, limit in (
        (clusterer, "CHUNK_SIZE", 5),
        (duplicates, "CHUNK_SIZE", 5),
        (storage, "MAX_CACHED_GET", 0),
    ):
        monkeypatch.setattr(module, name, limit)
    index = open_index(f"embedded:{tmp_path / 'index'}")
    index.put([make_wire_story(f"s{number}", f"text{number % 20}", site="waiting") for number in range(60)])
    assert count_stories_in_memory("waiting") == 0
    move, most = SqliteAssignments.save, list[int]()

    def counted(self: SqliteAssignments, *arguments) -> None:
        most.append(count_stories_in_memory("waiting"))
        move(self, *arguments)

    monkeypatch.setattr(SqliteAssignments, "save", counted)
    index.cluster_pending()
    assert index.counts().duplicates == 40
    assert 0 < max(most) <= 10
    index.close()
