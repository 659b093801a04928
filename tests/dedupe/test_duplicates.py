"""Copies among stories, as a desk finds them."""

from aggregator.clusters.copies import Text
from aggregator.dedupe import duplicates
from aggregator.dedupe.duplicates import DuplicateFinder
from tests.index.stories import story


def test_no_more_texts_are_kept_than_are_compared_with_the_next_ones() -> None:
    known = DuplicateFinder(lambda ids: [None for _ in ids])
    known._keep(
        story(f"s{number}", body=f"Story {number} of the harbour.") for number in range(duplicates.COMPARED + 9)
    )
    texts = [known._text(f"s{number}") for number in range(duplicates.COMPARED + 9)]
    assert known._texts.cache_info().currsize == duplicates.COMPARED
    assert known._text(f"s{duplicates.COMPARED}") is texts[duplicates.COMPARED]
    assert known._text("s0") == Text.of("Story 0 of the harbour.")


def test_a_text_that_has_changed_is_compared_as_it_is_now() -> None:
    known = DuplicateFinder(lambda ids: [None for _ in ids])
    known._keep([story("s", body="Ida Umber opens a bakery.")])
    known._text("s")
    known._keep([story("s", body="Ida Umber closes a bakery.")])
    assert known._text("s").original == "Ida Umber closes a bakery."
