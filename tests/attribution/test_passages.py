"""The attributor's scores on labelled passages, with and without credits."""

from collections import Counter

from aggregator.attribution import Attributor, Outlets
from tests.support.attribution_passages import find_credits, load_passages, score_passages

MIN_PRECISION = 0.97
MIN_RECALL = 0.97
MIN_KIND_ACCURACY = 0.95
MIN_STANCE_ACCURACY = 0.95
MIN_CLASS_RECALL = 0.90  # checked for each class, so that a single broken cue is noticed


def test_all_labels_are_ids_in_the_outlet_table(outlets: Outlets) -> None:
    labelled_ids = {outlet for passage in load_passages() for outlet in (*passage.credits, *passage.traps)}
    assert labelled_ids - outlets.entries.keys() == set()
    assert [passage.id for passage in load_passages() if passage.credits.keys() & passage.traps] == []


def test_there_are_enough_passages_with_and_without_credits() -> None:
    sizes = Counter(bool(passage.credits) for passage in load_passages())
    assert sizes[True] >= 100
    assert sizes[False] >= 90
    assert len({passage.id for passage in load_passages()}) == sizes.total()


def test_the_overall_scores_meet_their_minimums(attributor: Attributor) -> None:
    scores = score_passages(load_passages(), find_credits(load_passages(), attributor))
    errors = "\n".join(scores.errors)
    assert scores.precision >= MIN_PRECISION, errors
    assert scores.recall >= MIN_RECALL, errors
    assert scores.kinds >= MIN_KIND_ACCURACY
    assert scores.stances >= MIN_STANCE_ACCURACY


def test_every_class_meets_the_minimum_recall(attributor: Attributor) -> None:
    for kind in sorted({passage.kind for passage in load_passages()}):
        passages = [passage for passage in load_passages() if passage.kind == kind]
        scores = score_passages(passages, find_credits(passages, attributor))
        assert scores.recall >= MIN_CLASS_RECALL, "\n".join(scores.errors)
