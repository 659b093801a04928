"""Two very long texts are compared only in part, or in large pieces."""

from aggregator.revisions import prose, worddiff
from aggregator.revisions.worddiff import DiffSegment, diff, measure_change

PARAGRAPHS = [f"The ferry with the number {number} left the harbour before the tide turned." for number in range(2000)]


def test_prose_is_found_only_at_the_start() -> None:
    text = "\n\n".join((PARAGRAPHS[0], "-" * 300_000, PARAGRAPHS[1]))
    assert len(prose._find_paragraphs(text)) == 1


def test_the_last_of_too_many_paragraphs_count_as_one() -> None:
    text = "\n\n".join(PARAGRAPHS)
    assert len(prose._find_paragraphs(text)) == 301
    assert len(worddiff._split_paragraphs(text)) == 1001


def test_a_long_changed_passage_is_replaced_in_one_piece() -> None:
    before, after = " ".join(PARAGRAPHS[:200]), " ".join(PARAGRAPHS[1:201])  # 2,600 words
    assert diff(before, after) == (DiffSegment("gone", before), DiffSegment("new", after))


def test_only_the_first_words_count_for_the_size_of_a_change() -> None:
    text = " ".join(PARAGRAPHS)  # 26,000 words
    size, _ = measure_change(("", text), ("", text + " It sank." * 1000))
    assert size == 0
