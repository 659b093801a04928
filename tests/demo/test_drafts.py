"""The demo's draft stories and its people."""

import tomllib
from collections import Counter, defaultdict
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.demo import PEOPLE
from aggregator.demo.drafts import Draft, read_drafts
from aggregator.errors import BadInput
from tests.support.demo_client import NOW

VALID_DRAFT = """+++
title = "Wilma sings"
author = "A B"
hours_ago = 2
section = "Music"
summary = "She does."
caption = "Wilma"
hints = ["Wilma"]
+++

She sang
on.

## Later

@ 1.5 Still

> Sang.
"""


def load_people_names() -> set[str]:
    return {person["name"] for person in tomllib.loads(PEOPLE.read_text(encoding="utf-8"))["person"]}


def test_there_are_at_least_45_stories_from_four_outlets(drafts: tuple[Draft, ...]) -> None:
    assert len(drafts) >= 45
    assert set(Counter(draft.outlet for draft in drafts)) == {"glimmer", "dispatch", "scoopster", "farandula"}
    assert min(Counter(draft.outlet for draft in drafts).values()) >= 8


def test_every_story_has_150_to_450_words(drafts: tuple[Draft, ...]) -> None:
    assert all(150 <= draft.words <= 450 for draft in drafts), {draft.slug: draft.words for draft in drafts}


def test_every_hint_is_a_known_celebrity_who_is_named_in_the_text(drafts: tuple[Draft, ...]) -> None:
    for draft in drafts:
        assert draft.hints
        text = f"{draft.title} {draft.summary} " + " ".join(block.text for block in draft.blocks)
        for hint in draft.hints:
            assert hint in load_people_names()
            assert hint.removeprefix("Princess ").removeprefix("Prince ").split()[0] in text, (draft.slug, hint)


def test_every_celebrity_is_in_a_story(drafts: tuple[Draft, ...]) -> None:
    assert load_people_names() == {hint for draft in drafts for hint in draft.hints}


def test_several_celebrities_are_written_about_by_three_outlets(drafts: tuple[Draft, ...]) -> None:
    outlets = defaultdict(set)
    for draft in drafts:
        for hint in draft.hints:
            outlets[hint].add(draft.outlet)
    assert sum(len(outlet_names) >= 3 for outlet_names in outlets.values()) >= 8


def test_a_wire_story_is_copied_by_two_outlets_and_rewritten_by_others(
    drafts: tuple[Draft, ...],
) -> None:
    copies = [draft for draft in drafts if draft.slug == "juniper-hale-dashiell-marchetti-separate"]
    assert {copy.outlet for copy in copies} == {"glimmer", "dispatch"}
    assert copies[0].blocks == copies[1].blocks
    assert copies[0].title == copies[1].title
    rewrites = [draft for draft in drafts if draft.hints == copies[0].hints and not draft.agency]
    assert {draft.outlet for draft in rewrites} >= {"scoopster", "farandula"}


def test_a_wire_copy_can_have_a_different_headline(drafts: tuple[Draft, ...]) -> None:
    first, second = (draft for draft in drafts if draft.slug == "rocco-santabria-breaks-leg-winner")
    assert first.blocks == second.blocks
    assert first.title != second.title


def test_all_times_are_relative_to_now(drafts: tuple[Draft, ...]) -> None:
    later = read_drafts(NOW + timedelta(days=400))
    assert [draft.slug for draft in later] == [draft.slug for draft in drafts]
    assert {new.published - old.published for new, old in zip(later, drafts, strict=True)} == {timedelta(days=400)}
    assert all(draft.published <= draft.modified <= NOW for draft in drafts)
    assert all(NOW - draft.published < timedelta(days=7) for draft in drafts)


def test_couples_consist_of_known_celebrities() -> None:
    couples = tomllib.loads(PEOPLE.read_text(encoding="utf-8"))["couple"]
    assert len(couples) >= 3
    assert all(set(couple["people"]) <= load_people_names() for couple in couples)


def test_aliases_are_unique() -> None:
    tables = tomllib.loads(PEOPLE.read_text(encoding="utf-8"))
    aliases = [alias for person in tables["person"] for alias in (person["name"], *person["aliases"])]
    aliases += [name for couple in tables["couple"] for name in couple["names"]]
    assert [alias for alias, count in Counter(map(str.casefold, aliases)).items() if count > 1] == []


def test_paragraphs_are_unwrapped_and_markup_is_parsed(tmp_path: Path) -> None:
    (tmp_path / "glimmer").mkdir()
    (tmp_path / "glimmer" / "wilma-sings.md").write_text(VALID_DRAFT, encoding="utf-8")
    (draft,) = read_drafts(NOW, tmp_path)
    kinds = [(block.kind, block.text) for block in draft.blocks]
    assert kinds == [("text", "She sang on."), ("heading", "Later"), ("entry", "Still"), ("quote", "Sang.")]
    assert draft.blocks[2].at == NOW.replace(second=0) - timedelta(minutes=90)


@pytest.mark.parametrize(
    "content",
    [
        "no front matter",
        VALID_DRAFT.replace('title = "Wilma sings"\n', ""),
        VALID_DRAFT.replace("hours_ago = 2\n", ""),
        VALID_DRAFT.replace("section", "rubric"),
        VALID_DRAFT.replace("= 2", "= two"),
        VALID_DRAFT.replace("@ 1.5", "@ soon"),
    ],
)
def test_the_error_for_an_invalid_draft_names_the_file(tmp_path: Path, content: str) -> None:
    (tmp_path / "glimmer").mkdir()
    (tmp_path / "glimmer" / "wilma.md").write_text(content, encoding="utf-8")
    with pytest.raises(BadInput, match=r"wilma\.md"):
        read_drafts(NOW, tmp_path)
