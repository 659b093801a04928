"""A duplicate is left out of a search only if its original is in it."""

from collections.abc import Iterator
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import Index, Search
from aggregator.model import Correction
from aggregator.search import stand_ins
from aggregator.search.analytics.timeline import count_over_time
from aggregator.utils.days import Clock
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import make_finder, result_ids
from tests.support.stories import day, make_story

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
