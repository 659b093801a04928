"""The spellings that matched are listed, and a preview says exactly what the job `retag` then removes."""

import random
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from typing import get_args

import pytest

from aggregator.config import Config
from aggregator.index import Index, open_index
from aggregator.operations.corrections.corrector import Corrector
from aggregator.operations.corrections.spellings import SpellingReview
from aggregator.people import load
from aggregator.people.gazetteer.changes.operations import Merge, SetSpellings
from aggregator.people.gazetteer.journal import ChangeRefused, Journal
from aggregator.people.gazetteer.spelling_rules import SpellingRule, SpellingUse
from aggregator.people.gazetteer.version import version
from tests.support.backends import BACKENDS, temporary_index
from tests.support.newsroom import NOON, ODALYS, PEOPLE, TAVIAN, make_full_story
from tests.support.stories import unique_body
from tests.support.wrong_page import (
    HOST_TITLES,
    NICKNAME,
    SINGER_TITLES,
    add_wrong_page,
    list_titles,
    make_tagged_story,
    run_retag,
)

pytestmark = pytest.mark.usefixtures("small_gazetteer")
NICKNAME_OFF = (SpellingRule(NICKNAME, "off"),)
SPELLINGS = (NICKNAME, "MERRY ODALYS", "Odalys Merrowick’s", "Merrowick", "Odalys", "The Merrow", "#OdalysMerrowick")


@pytest.fixture
def config(tmp_path: Path) -> Config:
    people_file = tmp_path / "people.toml"
    people_file.write_text(PEOPLE, encoding="utf-8")
    return Config.load().model_copy(update={"people_file": people_file, "digest_dir": tmp_path / "digests"})


@pytest.fixture(params=BACKENDS)
def any_index(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Index]:
    with temporary_index(request, tmp_path) as address, closing(open_index(address)) as index:
        yield index


def make_review(index: Index, config: Config, max_stories: int | None = None) -> SpellingReview:
    return SpellingReview(index, load(config.people_file), ODALYS.id, max_stories)


def save(index: Index, config: Config, rules: tuple[SpellingRule, ...]) -> None:
    Journal(config.people_file).write(SetSpellings(ODALYS.id, rules))
    run_retag(index, config)


def test_spellings_are_counted_by_story_with_derived_forms_and_captions(index: Index, config: Config) -> None:
    add_wrong_page(index, config)
    spellings = make_review(index, config).list_spellings()
    counts = [(spelling.text, spelling.stories) for spelling in spellings]
    assert counts == [(NICKNAME, 3), ("Odalys Merrowick", 2), ("Odalys", 1), ("Merrowick", 1)]
    example = spellings[-1].example
    assert example is not None
    assert (example.before, example.after) == ("She bakes at night, and ", "'s bread is gone by nine.")


def test_a_spelling_that_is_switched_off_stays_in_the_list(index: Index, config: Config) -> None:
    add_wrong_page(index, config)
    save(index, config, NICKNAME_OFF)
    last = make_review(index, config).list_spellings()[-1]
    assert (last.text, last.use, last.stories) == (NICKNAME, "off", 0)


@pytest.mark.slow
def test_a_preview_counts_what_any_change_removes_and_an_undo_restores_it(
    any_index: Index, config: Config, rng: random.Random
) -> None:
    def write_sentences() -> str:
        return " ".join(f"We saw {text} there." for text in rng.sample(SPELLINGS, rng.randint(0, 2)))

    for number in range(40):
        body = f"{write_sentences()} {unique_body(str(number))}"
        any_index.put([make_tagged_story(config, number, f"Story {number}", body, write_sentences())])
    run_retag(any_index, config)
    before = list_titles(any_index)
    removed_counts = set()
    for _ in range(5):
        review = make_review(any_index, config)
        chosen = rng.sample(review.list_spellings(), 3)
        rules = tuple(SpellingRule(each.text, rng.choice(get_args(SpellingUse)[1:])) for each in chosen)
        preview = review.preview(rules)
        save(any_index, config, rules)
        removed = before - list_titles(any_index)
        assert (preview.total, preview.removed) == (len(before), len(removed))
        assert {example.title for example in preview.examples} == removed
        Journal(config.people_file).undo()
        run_retag(any_index, config)
        assert list_titles(any_index) == before
        removed_counts.add(len(removed))
    assert len(removed_counts) > 1


def test_tags_from_an_editor_or_from_own_code_stay_and_are_not_counted(index: Index, config: Config) -> None:
    host_story, *_ = add_wrong_page(index, config)
    index.put([make_full_story("own", title="Tagged by a stage", body="Nobody is named.", people=(ODALYS,))])
    corrector = Corrector(config, index, lambda: load(config.people_file), "ada", NOON)
    corrector.correct("add-mention", host_story.id, ODALYS.id)
    assert make_review(index, config).preview(NICKNAME_OFF).removed == 1
    save(index, config, NICKNAME_OFF)
    assert list_titles(index) == {host_story.title, "Tagged by a stage", *SINGER_TITLES}


def test_with_a_limit_a_preview_reads_only_stories_that_print_the_spelling(index: Index, config: Config) -> None:
    add_wrong_page(index, config)
    newer = [make_tagged_story(config, -number, f"Odalys Merrowick sings {number}", "") for number in range(1, 5)]
    index.put(newer)
    index.refresh()
    exact = make_review(index, config, max_stories=3).preview(NICKNAME_OFF)
    assert (exact.total, exact.removed, exact.unchecked) == (8, 2, 0)
    partial = make_review(index, config, max_stories=1).preview(NICKNAME_OFF)
    assert (partial.removed, partial.unchecked) == (1, 2)
    assert [each.stories for each in make_review(index, config, max_stories=3).list_spellings()] == [3]


def test_switching_a_derived_spelling_on_again_restores_its_stories(index: Index, config: Config) -> None:
    story = make_tagged_story(config, 0, "A trend", "Fans posted #OdalysMerrowick all night.")
    index.put([story])
    save(index, config, (SpellingRule("OdalysMerrowick", "off"),))
    assert list_titles(index) == set()
    switched_on = (SpellingRule("odalysmerrowick", "on"),)
    assert make_review(index, config).preview(switched_on).may_restore
    save(index, config, switched_on)
    assert list_titles(index) == {story.title}


def test_a_change_edits_no_story(index: Index, config: Config) -> None:
    ids = [story.id for story in add_wrong_page(index, config)]
    before = index.get(ids)
    save(index, config, NICKNAME_OFF)
    assert list_titles(index).isdisjoint(HOST_TITLES)
    for old, new in zip(before, index.get(ids), strict=True):
        assert old is not None
        assert new is not None
        assert replace(new, people=old.people, mentions=old.mentions) == old


def test_rules_follow_a_merge_and_change_the_version_of_the_gazetteer(config: Config) -> None:
    journal = Journal(config.people_file)
    first_version = version(load(config.people_file))
    journal.write(SetSpellings(ODALYS.id, NICKNAME_OFF))
    assert version(load(config.people_file)) != first_version
    journal.write(Merge(ODALYS.id, TAVIAN.id))
    built, cached = load(config.people_file), load(config.people_file)
    assert built.spelling_rules == cached.spelling_rules == {TAVIAN.id: {"merry odalys": NICKNAME_OFF[0]}}


@pytest.mark.parametrize("rules", [(), (SpellingRule("?!", "off"),)])
def test_the_journal_refuses_a_change_without_a_spelling(config: Config, rules: tuple[SpellingRule, ...]) -> None:
    with pytest.raises(ChangeRefused, match="at least one spelling"):
        Journal(config.people_file).write(SetSpellings(ODALYS.id, rules))


def test_the_journal_refuses_a_repeated_change_so_that_one_undo_is_enough(config: Config) -> None:
    journal = Journal(config.people_file)
    journal.write(SetSpellings(ODALYS.id, NICKNAME_OFF))
    with pytest.raises(ChangeRefused, match="already set"):
        journal.write(SetSpellings(ODALYS.id, NICKNAME_OFF))
