import math
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from uuid import uuid4

import pytest

from aggregator.index import Index, open_index
from aggregator.model import Story
from aggregator.query.nodes import Exact
from aggregator.search.analytics.trending import MIN_PROBABILITY, _rate, find_trending
from tests.support.backends import temporary_server_index
from tests.support.stories import day, make_person, make_story

NOW = day(29)
Counts = Mapping[str, tuple[int, int]]  # id → (stories of the last day, of the 28 days before it)
Holding = Callable[[Counts], AbstractContextManager[Index]]


def corpus(counts: Counts) -> list[Story]:
    recent = [
        make_story(f"{slug}-now-{n}", at=28.2 + n / 1000, people=(make_person(slug),))
        for slug in counts
        for n in range(counts[slug][0])
    ]
    past = [
        make_story(f"{slug}-{n}", at=0.5 + n % 27, people=(make_person(slug),))
        for slug in counts
        for n in range(counts[slug][1])
    ]
    return recent + past


@pytest.fixture
def holding(tmp_path: Path) -> Holding:
    """An index with so many stories of each."""

    @contextmanager
    def held(counts: Counts) -> Iterator[Index]:
        index = open_index(f"embedded:{tmp_path / uuid4().hex}")
        index.put(corpus(counts))
        index.refresh()
        yield index
        index.close()

    return held


def order(index: Index) -> list[str]:
    return [one.id for one in find_trending(index, NOW, 10)]


def test_who_has_more_than_usual_comes_before_who_always_has_most(holding: Holding) -> None:
    with holding({"star": (10, 280), "riser": (9, 28), "steady": (2, 56)}) as index:
        found = find_trending(index, NOW, 10)
        assert [one.id for one in found] == ["riser"]
        assert found[0].stories == 9
        assert found[0].before == 28
        assert found[0].lift > 5
        assert found[0].surprise > 3


def test_few_stories_of_a_newcomer_do_not_beat_many_of_somebody_known(holding: Holding) -> None:
    with holding({"newcomer": (2, 0), "riser": (12, 28), "rest": (10, 350)}) as index:
        assert order(index) == ["riser", "newcomer"]


def test_what_is_too_improbable_for_a_float_is_rated_nevertheless() -> None:
    assert _rate("late-star", stories=500, before=0, windows=20.0).surprise == -math.log10(MIN_PROBABILITY)


def test_one_story_is_not_a_trend(holding: Holding) -> None:
    with holding({"once": (1, 0), "rest": (10, 280)}) as index:
        assert order(index) == []


def test_an_index_without_a_past_ranks_by_stories(holding: Holding) -> None:
    with holding({"one": (1, 0), "few": (4, 0), "many": (9, 0)}) as index:
        assert order(index) == ["many", "few"]


def test_an_index_that_has_grown_makes_nobody_trend(holding: Holding) -> None:
    with holding({f"p{n}": (10, 28) for n in range(9)}) as index:
        assert order(index) == []


def test_nothing_now_is_nobody(holding: Holding) -> None:
    with holding({"gone": (0, 30)}) as index:
        assert order(index) == []


def test_a_burst_of_hundreds_is_still_distinguished_from_a_larger_one(holding: Holding) -> None:
    with holding({"large": (400, 1), "larger": (500, 1), "rest": (10, 280)}) as index:
        assert order(index) == ["larger", "large"]


def test_only_stories_that_match_are_looked_at(holding: Holding) -> None:
    with holding({"a": (5, 0), "b": (5, 0), "rest": (10, 280)}) as index:
        found = find_trending(index, NOW, 10, query=Exact("celebrity", "a"))
        assert [one.id for one in found] == ["a"]


@pytest.mark.elasticsearch
def test_both_backends_find_the_same(holding: Holding, elasticsearch: str) -> None:
    counts = {f"p{n}": (n % 9 + 1, n * 7 % 40) for n in range(20)}
    with temporary_server_index(elasticsearch, f"trending-{uuid4().hex[:8]}") as address, holding(counts) as here:
        there = open_index(address)
        there.put(corpus(counts))
        there.refresh()
        assert find_trending(there, NOW, 20) == find_trending(here, NOW, 20) != ()
        there.close()
