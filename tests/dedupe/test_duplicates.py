"""The text cache of the duplicate finder."""

from aggregator.dedupe import duplicates
from aggregator.dedupe.duplicates import DuplicateFinder
from tests.support.stories import make_story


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
