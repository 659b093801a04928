"""The duplicate finder: its cache, its candidates and its choice of the original."""

from dataclasses import replace

import pytest

from aggregator.clusters.dedupe import originals
from aggregator.clusters.dedupe.originals import DuplicateFinder
from aggregator.clusters.duplicates import ShingledText, duplicate_probability
from aggregator.model import Notice
from tests.support.backends import put_and_group
from tests.support.follow_ups import BACKGROUND, HOSPITAL, make_report, take_down
from tests.support.stories import make_clusterable_story, make_story, unique_body


def test_the_text_cache_has_a_size_limit() -> None:
    finder = DuplicateFinder(lambda ids: [None for _ in ids])
    finder._cache(
        make_story(f"s{number}", body=f"Story {number} of the harbour.") for number in range(originals.CACHED_TEXTS + 9)
    )
    texts = [finder._text(f"s{number}") for number in range(originals.CACHED_TEXTS + 9)]
    assert finder._prepare_text.cache_info().currsize == originals.CACHED_TEXTS
    assert finder._text(f"s{originals.CACHED_TEXTS}") is texts[originals.CACHED_TEXTS]
    assert finder._text("s0").original == "Story 0 of the harbour."


def test_a_changed_text_replaces_the_cached_one() -> None:
    finder = DuplicateFinder(lambda ids: [None for _ in ids])
    finder._cache([make_story("s", body="Ida Umber opens a bakery.")])
    finder._text("s")
    finder._cache([make_story("s", body="Ida Umber closes a bakery.")])
    assert finder._text("s").original == "Ida Umber closes a bakery."


def test_a_copy_is_found_among_many_reports_of_its_event(index):
    title = "Odessa Quill opens a harbour bakery"
    numbers = range(originals.MAX_CANDIDATES + 5)
    reports = [make_clusterable_story(f"r{number}", title, unique_body(f"report{number}x"), at=1) for number in numbers]
    put_and_group(index, reports)
    (copy,) = put_and_group(index, [make_clusterable_story("copy", title, reports[0].body, at=2)])
    assert copy.duplicate_of == "r0"


@pytest.mark.parametrize("is_history", [False, True])
def test_a_true_copy_is_not_freed_by_an_upgrade(is_history):
    original, copy = (replace(make_report(HOSPITAL, site=site), is_history=is_history) for site in ("quay", "port"))
    assert not originals.is_false_duplicate(copy, original)


def test_a_story_that_was_already_retracted_at_its_first_fetch_keeps_its_copy(index):
    original = replace(make_report(HOSPITAL), notices=(Notice("retraction", "We have retracted this story."),))
    _, copy = put_and_group(index, [original, make_report(HOSPITAL, 1, "port")])
    assert copy.duplicate_of == original.id


def test_a_copy_in_lower_case_is_as_likely_as_any_other():
    text = ShingledText(BACKGROUND)
    probability = duplicate_probability(text, text, 1.0)
    assert 0.99 < probability <= 1
    assert duplicate_probability(text, ShingledText(BACKGROUND.lower()), 1.0) == probability


def test_an_upgrade_frees_the_copy_of_an_original_that_is_gone(index):
    put_and_group(index, [make_report(HOSPITAL)])
    (original,) = put_and_group(index, [take_down(make_report(HOSPITAL), 3)])
    assert originals.is_false_duplicate(make_report(HOSPITAL, 1, "port"), original)
