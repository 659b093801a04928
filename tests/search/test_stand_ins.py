"""A duplicate is left out of a search only if its original is in it."""

from collections.abc import Iterator
from random import Random
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import Index, Search
from aggregator.index.query.nodes import Words
from aggregator.model import Correction, Story
from aggregator.search import stand_ins
from aggregator.search.analytics.timeline import count_over_time
from aggregator.utils.days import Clock
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import make_finder, result_ids
from tests.support.stories import day, make_person, make_story

CORRECTIONS = {"ferry": (), "raft": (Correction("1", "hide"),), "yacht": (Correction("2", "remove-person", "zora"),)}
STORIES = (
    *(make_story(id, f"A {id}", cluster=id, corrections=corrections) for id, corrections in CORRECTIONS.items()),
    *(
        make_story(f"{id}-copy", f"A {id}", "With trombones.", at=3 - age, site="glint", cluster=id, duplicate_of=id)
        for age, id in enumerate(CORRECTIONS)
    ),
    make_story("own", "A pier", site="glint", cluster="own"),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index((), request, tmp_path_factory) as index:
        index.load(STORIES)
        index.refresh()
        yield index


@pytest.mark.parametrize(
    ("text", "ids"), [("ferry", ["ferry"]), ("trombones", ["ferry-copy"]), ("site:glint", ["ferry-copy", "own"])]
)
def test_a_copy_stands_in_unless_its_original_matches_or_is_corrected(index: Index, text: str, ids: list[str]) -> None:
    result = make_finder(index, day(4))(text, is_by_event=True)
    assert (result_ids(result), result.response.total) == (ids, len(ids))
    clock = Clock(ZoneInfo("UTC"), day(4))
    periods = count_over_time(index, result.search.query, clock, "day", stand_ins=result.search.stand_ins)
    assert sum(period.stories for period in periods) == len(ids)


def test_a_stand_in_is_counted_on_later_pages(index: Index) -> None:
    find = make_finder(index, day(4))
    second = find("trombones ferry", Search(limit=1, after=find("trombones ferry", Search(limit=1)).response.next))
    assert (result_ids(second), second.counted.response.total) == (["ferry"], 1)


def test_of_too_many_copies_the_newest_stand_in(index: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(stand_ins, "MAX_COPIES", 1)
    assert result_ids(make_finder(index, day(4))("trombones")) == ["ferry-copy"]


def test_the_id_of_a_merged_event_finds_its_stories(index: Index) -> None:
    assert result_ids(make_finder(index, day(4))("cluster:ferry-copy")) == ["ferry"]


PEOPLE = {"Zora Quill": "zora-quill", "Milo Vance": "milo-vance", "Kit Ambrose": "kit-ambrose"}


def make_versions(rng: Random) -> list[Story]:
    """Return more stories than MANY_HITS for each person. A later version may add a person, a word or a day."""
    stories = []
    for number in range(3 * stand_ins.MANY_HITS):
        id, people = f"s{number}", rng.sample(sorted(PEOPLE.values()), rng.randint(1, 2))
        word = rng.choice(("A divorce.", "A marathon."))
        original = make_story(id, id, word, at=rng.randint(1, 3), cluster=id, people=tuple(map(make_person, people)))
        stories.append(original)
        for version in range(rng.choice((0, 0, 1, 2))):
            named = tuple(map(make_person, sorted({*people, rng.choice(sorted(PEOPLE.values()))})))
            body = f"{word} {rng.choice(('A breakup.', 'No more.'))}"
            fields = {"site": "glint", "cluster": id, "duplicate_of": id, "people": named}
            stories.append(make_story(f"{id}-{version}", id, body, at=rng.randint(3, 4), **fields))
    return stories


@pytest.fixture(params=BACKENDS)
def versions_index(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory, rng: Random
) -> Iterator[Index]:
    with open_filled_index((), request, tmp_path_factory) as index:
        index.load(make_versions(rng))
        index.refresh()
        yield index


def test_a_story_is_listed_and_counted_once_if_any_of_its_versions_matches(versions_index: Index) -> None:
    texts = [*PEOPLE, "celebrity:zora-quill", "Zora Quill Milo Vance", "Zora Quill OR Kit Ambrose", "Kit Ambrose split"]
    find, stand_in_count = make_finder(versions_index, day(5)), 0
    for text in (*texts, *(f"{text} since:2026-11-04" for text in texts)):
        versions = find(text, Search(sort="newest", limit=500, deduplicated=False)).response.hits
        result = find(text, Search(sort="newest", limit=500))
        listed = sorted(hit.story.event_id for hit in result.response.hits)
        assert listed == sorted({hit.story.event_id for hit in versions})
        matches = stand_ins.count_matches(versions_index, result.search.query)
        assert matches.total == result.response.total == len(listed)
        assert sorted(row.value for row in matches.top_values(versions_index, "cluster", 500)) == listed
        stand_in_count += len(matches.stand_ins)
    assert stand_in_count


def test_a_count_brings_back_nothing_that_was_hidden_or_corrected(index: Index) -> None:
    assert stand_ins.count_matches(index, Words("trombones")).total == 1
