"""The duplicate finder: its cache, its candidates and its choice of the original."""

from aggregator.dedupe import duplicates
from aggregator.dedupe.duplicates import DuplicateFinder
from tests.support.backends import put_and_group
from tests.support.stories import make_clusterable_story, make_story, unique_body


def test_the_text_cache_has_a_size_limit() -> None:
    finder = DuplicateFinder(lambda ids: [None for _ in ids])
    finder._cache(
        make_story(f"s{number}", body=f"Story {number} of the harbour.")
        for number in range(duplicates.CACHED_TEXTS + 9)
    )
    texts = [finder._text(f"s{number}") for number in range(duplicates.CACHED_TEXTS + 9)]
    assert finder._prepare_text.cache_info().currsize == duplicates.CACHED_TEXTS
    assert finder._text(f"s{duplicates.CACHED_TEXTS}") is texts[duplicates.CACHED_TEXTS]
    assert finder._text("s0").original == "Story 0 of the harbour."


def test_a_changed_text_replaces_the_cached_one() -> None:
    finder = DuplicateFinder(lambda ids: [None for _ in ids])
    finder._cache([make_story("s", body="Ida Umber opens a bakery.")])
    finder._text("s")
    finder._cache([make_story("s", body="Ida Umber closes a bakery.")])
    assert finder._text("s").original == "Ida Umber closes a bakery."


def test_a_copy_is_found_among_many_reports_of_its_event(index):
    title = "Odessa Quill opens a harbour bakery"
    numbers = range(duplicates.MAX_CANDIDATES + 5)
    reports = [make_clusterable_story(f"r{number}", title, unique_body(f"report{number}x"), at=1) for number in numbers]
    put_and_group(index, reports)
    (copy,) = put_and_group(index, [make_clusterable_story("copy", title, reports[0].body, at=2)])
    assert copy.duplicate_of == "r0"
