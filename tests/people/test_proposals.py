from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from aggregator.index import Index, open_index
from aggregator.model import Role, Story, UnlinkedName
from aggregator.people import Gazetteer
from aggregator.people.unknown.similar_names import Guess
from aggregator.search.analytics.newcomers import CachedProposal, Context, Proposals
from tests.support.stories import day, make_person, make_story

IDA = "Ida Umber"
UNKNOWN_NAMES = (UnlinkedName(IDA, "about", 0.5),)


def make_story_naming(key: str, *names: str, role: Role = "about", **fields: Any) -> Story:
    """Return a story that names these unknown people."""
    sentences = " ".join(f"{name} sang of {key} today." for name in names)
    body = f"It rains. {sentences} It rains."
    return make_story(
        key, f"Of {names[0]}", body, names=tuple(UnlinkedName(name, role, 0.5) for name in names), **fields
    )


@pytest.fixture
def index(tmp_path: Path) -> Iterator[Index]:
    index = open_index(f"embedded:{tmp_path}")
    yield index
    index.close()


def put_stories(index: Index, *stories: Story) -> None:
    index.put(stories)
    index.refresh()


def test_a_name_in_three_stories_from_two_outlets_is_proposed(index: Index, invented_gazetteer: Gazetteer) -> None:
    zelda = make_person("zelda-quarrymoor")
    put_stories(
        index,
        make_story_naming("a", IDA, at=1, people=(zelda,)),
        make_story_naming("b", IDA, at=2, people=(zelda, make_person("ib"))),
        make_story_naming("c", "IDA UMBER", at=3, site="gab", role="mention"),
    )
    (candidate,) = Proposals(index, invented_gazetteer)
    assert candidate.name == IDA
    assert candidate.stories == 3
    assert candidate.about == 2
    assert candidate.outlets == ("tattle", "gab")
    assert candidate.first == day(1)
    assert candidate.last == day(3)
    assert candidate.people == ("zelda-quarrymoor", "ib")
    assert candidate.guess is None
    assert candidate.contexts == (
        Context("IDA UMBER sang of c today.", "gab", "https://news.example/c"),
        Context("Ida Umber sang of b today.", "tattle", "https://news.example/b"),
        Context("Ida Umber sang of a today.", "tattle", "https://news.example/a"),
    )


def test_a_name_that_one_outlet_uses_on_several_days_is_proposed(index: Index, invented_gazetteer: Gazetteer) -> None:
    put_stories(index, make_story_naming("a", IDA, at=1), make_story_naming("b", IDA, at=3))
    assert [(proposal.name, proposal.days) for proposal in Proposals(index, invented_gazetteer)] == [(IDA, 2)]


@pytest.mark.parametrize(("days", "expected"), [(2, []), (3, [IDA])])
def test_headlines_that_do_not_introduce_a_name_need_three_days(
    index: Index, invented_gazetteer: Gazetteer, days: int, expected: list[str]
) -> None:
    put_stories(
        index,
        *(make_story(f"s{n}", f"New Photos Of {IDA}, Part {n}", "", at=n, names=UNKNOWN_NAMES) for n in range(days)),
    )
    assert [proposal.name for proposal in Proposals(index, invented_gazetteer)] == expected


def test_duplicates_and_a_single_outlet_on_one_day_are_not_enough(index: Index, invented_gazetteer: Gazetteer) -> None:
    put_stories(
        index,
        *(make_story_naming(key, IDA, "Ole Fenn") for key in ("a", "b")),
        make_story_naming("a", IDA, "Ole Fenn", keys=(1, 2)),
        replace(make_story_naming("a", IDA, "Ole Fenn", at=2, site="gab", keys=(1, 2)), id="copy"),
        make_story_naming("c", "Ole Fenn"),
    )
    assert [proposal.name for proposal in Proposals(index, invented_gazetteer)] == []


def test_a_person_already_in_the_gazetteer_is_not_proposed(index: Index, invented_gazetteer: Gazetteer) -> None:
    put_stories(index, *(make_story_naming(key, "Jane Oddlestone", IDA, site=key) for key in ("a", "b", "c")))
    assert [proposal.name for proposal in Proposals(index, invented_gazetteer)] == [IDA]


def test_proposals_are_ordered_by_story_count_and_suggest_a_likely_person(
    index: Index, invented_gazetteer: Gazetteer
) -> None:
    put_stories(
        index,
        *(make_story_naming(key, IDA, "Zelda Quarymoor", site=key) for key in ("a", "b", "c")),
        make_story_naming("d", "Zelda Quarymoor"),
    )
    first, second = Proposals(index, invented_gazetteer)
    assert first.name == "Zelda Quarymoor"
    assert first.guess == Guess("zelda-quarrymoor", "like 'zelda quarrymoor'")
    assert second.name == IDA
    assert second.guess is None


def test_a_name_that_no_story_uses_for_a_person_is_not_proposed(index: Index, invented_gazetteer: Gazetteer) -> None:
    names = (UnlinkedName("Ida Umber", "about", 0.5), UnlinkedName("Marla Moor", "about", 0.5))
    body = "Singer Ida Umber saw Marla Moor in the cinema. Marla Moor is two hours long."
    put_stories(index, *(make_story(key, "Of Marla Moor", body, names=names, site=key) for key in ("a", "b", "c")))
    (candidate,) = Proposals(index, invented_gazetteer)
    assert candidate.name == IDA
    assert candidate.worth == 3.0


def test_an_introduced_person_ranks_above_a_more_often_mentioned_one(
    index: Index, invented_gazetteer: Gazetteer
) -> None:
    put_stories(
        index,
        *(make_story_naming(key, "Ole Fenn", site=key, role="mention") for key in ("a", "b", "c", "d")),
        *(
            make_story(key, f"The {key}", f"{key} fell. Actress Ida Umber, 34, saw it.", names=UNKNOWN_NAMES, site=key)
            for key in "xyz"
        ),
    )
    first, second = Proposals(index, invented_gazetteer)
    assert first.name == IDA
    assert second.name == "Ole Fenn"
    assert first.contexts[0].text == "Actress Ida Umber, 34, saw it."


def test_a_name_in_a_single_story_can_be_looked_up(index: Index, invented_gazetteer: Gazetteer) -> None:
    put_stories(index, make_story_naming("a", IDA, "Ole Fenn", at=None))
    candidate = Proposals(index, invented_gazetteer).of("ida  umber")
    assert candidate
    assert candidate.name == IDA
    assert candidate.stories == 1
    assert candidate.first is None
    assert candidate.last is None
    assert Proposals(index, invented_gazetteer).of("Nobody Here") is None


def test_only_names_with_new_stories_are_read_again(index: Index, invented_gazetteer: Gazetteer) -> None:
    put_stories(index, *(make_story_naming(f"s{n}", IDA, "Ola Brandt", at=n) for n in range(3)))
    cache: dict[str, CachedProposal] = {}
    list(Proposals(index, invented_gazetteer, cache))
    before = dict(cache)
    put_stories(index, make_story_naming("new", IDA, at=5))
    assert list(Proposals(index, invented_gazetteer, cache)) == list(Proposals(index, invented_gazetteer))
    assert [cached.proposal.name for name, cached in cache.items() if cached is not before[name]] == [IDA]


@pytest.mark.parametrize("new_id", ["s1", "other"], ids=["rewritten", "deleted"])
def test_the_cache_quotes_no_text_that_is_gone(index: Index, invented_gazetteer: Gazetteer, new_id: str) -> None:
    put_stories(index, *(make_story_naming(f"s{n}", IDA, at=n) for n in range(3)))
    cache: dict[str, CachedProposal] = {}
    assert "sang of s1" in repr(list(Proposals(index, invented_gazetteer, cache)))
    index.delete(["s1"])
    put_stories(index, replace(make_story_naming(new_id, IDA, at=1), body=f"{IDA} sang no more."))
    assert "sang of s1" not in repr(list(Proposals(index, invented_gazetteer, cache)))
