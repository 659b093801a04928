"""The tagger keeps its precision and recall on ambiguous names, families, royals, titles of works and teasers."""

from collections import Counter

import pytest

from aggregator.people import Tagger
from tests.support.people_passages import find_label_errors, load_floors, load_passages, score_passages, tag_passages

MIN_PASSAGES_PER_CLASS = 8  # with fewer, a single passage changes the score too much


def test_all_labels_are_ids_in_the_gazetteer(shipped_tagger: Tagger) -> None:
    assert [
        error for passage in load_passages() for error in find_label_errors(passage, shipped_tagger.gazetteer)
    ] == []


def test_every_class_has_enough_positive_and_negative_passages() -> None:
    sizes = Counter(passage.kind for passage in load_passages())
    assert set(sizes) == set(load_floors())
    assert set(sizes) == {passage.kind for passage in load_passages() if passage.people}
    assert set(sizes) == {passage.kind for passage in load_passages() if passage.traps}
    assert min(sizes.values()) >= MIN_PASSAGES_PER_CLASS
    assert len({passage.id for passage in load_passages()}) == sizes.total()


@pytest.mark.parametrize("kind", sorted(load_floors()))
def test_each_class_meets_its_minimum_precision_and_recall(kind: str, shipped_tagger: Tagger) -> None:
    passages = tuple(passage for passage in load_passages() if passage.kind == kind)
    scores = score_passages(passages, tag_passages(passages, shipped_tagger))
    errors = "\n".join(scores.errors)
    assert scores.precision >= load_floors()[kind]["precision"], errors
    assert scores.recall >= load_floors()[kind]["recall"], errors
