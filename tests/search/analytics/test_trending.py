"""Trending people: those who have more stories than usual."""

import math
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from uuid import uuid4

import pytest

from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Exact
from aggregator.model import Story
from aggregator.search.analytics.trending import MIN_PROBABILITY, _rate, find_trending
from tests.support.backends import temporary_server_index
from tests.support.stories import day, make_person, make_story

NOW = day(29)
Counts = Mapping[str, tuple[int, int]]  # by person id: stories on the last day, and in the 28 days before
IndexFactory = Callable[[Counts], AbstractContextManager[Index]]


def make_stories(counts: Counts) -> list[Story]:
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
def index_with(tmp_path: Path) -> IndexFactory:
    """Opens an index that has the given numbers of stories for each person."""

    @contextmanager
    def open_index_with(counts: Counts) -> Iterator[Index]:
        index = open_index(f"embedded:{tmp_path / uuid4().hex}")
        index.put(make_stories(counts))
        index.refresh()
        yield index
        index.close()

    return open_index_with


def list_trending_ids(index: Index) -> list[str]:
    return [trend.id for trend in find_trending(index, NOW, 10)]


def test_only_stories_about_a_person_count(index_with: IndexFactory) -> None:
    cast = (make_person("extra", "mention"), make_person("riser", "mention"))
    mentions = [make_story(f"cast-{n}", at=28.5, people=cast) for n in range(9)]
    mentions += [make_story(f"old-cast-{n}", at=1 + n % 27, people=cast[1:]) for n in range(300)]
    with index_with({"star": (10, 280), "riser": (5, 2)}) as index:
        index.put(mentions)
        index.refresh()
        trends = find_trending(index, NOW, 10)
    assert [(trend.id, trend.stories, trend.before) for trend in trends] == [("riser", 5, 2)]


def test_a_rise_in_stories_trends_and_constant_fame_does_not(index_with: IndexFactory) -> None:
    with index_with({"star": (10, 280), "riser": (9, 28), "steady": (2, 56)}) as index:
        trends = find_trending(index, NOW, 10)
        assert [trend.id for trend in trends] == ["riser"]
        assert trends[0].stories == 9
        assert trends[0].before == 28
        assert trends[0].lift > 5
        assert trends[0].surprise > 3


def test_a_large_rise_ranks_above_a_newcomer_with_few_stories(index_with: IndexFactory) -> None:
    with index_with({"newcomer": (2, 0), "riser": (12, 28), "rest": (10, 350)}) as index:
        assert list_trending_ids(index) == ["riser", "newcomer"]


def test_a_probability_too_small_for_a_float_is_clamped() -> None:
    assert _rate("late-star", stories=500, before=0, windows=20.0).surprise == -math.log10(MIN_PROBABILITY)


def test_one_story_is_not_a_trend(index_with: IndexFactory) -> None:
    with index_with({"once": (1, 0), "rest": (10, 280)}) as index:
        assert list_trending_ids(index) == []


def test_an_index_without_older_stories_ranks_by_count(index_with: IndexFactory) -> None:
    with index_with({"one": (1, 0), "few": (4, 0), "many": (9, 0)}) as index:
        assert list_trending_ids(index) == ["many", "few"]


def test_nobody_trends_if_everybody_has_more_stories(index_with: IndexFactory) -> None:
    with index_with({f"p{n}": (10, 28) for n in range(9)}) as index:
        assert list_trending_ids(index) == []


def test_nobody_trends_without_recent_stories(index_with: IndexFactory) -> None:
    with index_with({"gone": (0, 30)}) as index:
        assert list_trending_ids(index) == []


@pytest.mark.slow
def test_a_burst_of_hundreds_is_still_distinguished_from_a_larger_one(index_with: IndexFactory) -> None:
    with index_with({"large": (400, 1), "larger": (500, 1), "rest": (10, 280)}) as index:
        assert list_trending_ids(index) == ["larger", "large"]


def test_only_matching_stories_are_counted(index_with: IndexFactory) -> None:
    with index_with({"a": (5, 0), "b": (5, 0), "rest": (10, 280)}) as index:
        trends = find_trending(index, NOW, 10, query=Exact("celebrity", "a"))
        assert [trend.id for trend in trends] == ["a"]


@pytest.mark.elasticsearch
def test_both_backends_find_the_same_trends(index_with: IndexFactory, elasticsearch: str) -> None:
    counts = {f"p{n}": (n % 9 + 1, n * 7 % 40) for n in range(20)}
    with temporary_server_index(elasticsearch) as address, index_with(counts) as embedded:
        elastic = open_index(address)
        elastic.put(make_stories(counts))
        elastic.refresh()
        expected = find_trending(embedded, NOW, 20)
        assert expected
        assert find_trending(elastic, NOW, 20) == expected
        elastic.close()
