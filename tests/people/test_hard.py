"""The hard classes: ambiguous names, families, royals, works, teasers; no class may fall below what it reached."""

from collections import Counter

import pytest

from aggregator.people import Tagger
from tests.people.hard import find_label_errors, floors, passages, scored, tag_passages

MIN_PASSAGES_PER_CLASS = 8  # passages; with fewer, one of them moves the score by more than the floor is worth


def test_the_labels_are_people_of_the_gazetteer(shipped: Tagger) -> None:
    assert [fault for passage in passages() for fault in find_label_errors(passage, shipped.gazetteer)] == []


def test_every_class_has_enough_passages_with_and_without_its_people() -> None:
    sizes = Counter(passage.kind for passage in passages())
    assert set(sizes) == set(floors())
    assert set(sizes) == {passage.kind for passage in passages() if passage.people}
    assert set(sizes) == {passage.kind for passage in passages() if passage.traps}
    assert min(sizes.values()) >= MIN_PASSAGES_PER_CLASS
    assert len({passage.id for passage in passages()}) == sizes.total()


@pytest.mark.parametrize("kind", sorted(floors()))
def test_a_class_holds_its_floors(kind: str, shipped: Tagger) -> None:
    written = tuple(passage for passage in passages() if passage.kind == kind)
    scores = scored(written, tag_passages(written, shipped))
    errors = "\n".join(scores.errors)
    assert scores.precision >= floors()[kind]["precision"], errors
    assert scores.recall >= floors()[kind]["recall"], errors
