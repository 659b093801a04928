"""Scores people tagging on the labelled headlines and stories, with `benchmarks.scorers.people`."""

import json
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple

from aggregator.people import Gazetteer
from benchmarks import labelled
from benchmarks.scorers.people import (
    ReferenceList,
    ReferencePerson,
    TaggerAnswer,
    TextLabels,
    compare_texts,
    compute_figures,
)
from benchmarks.scorers.rows import read_rows

GOSSIP_SETS = ("headlines", "stories")
GENERAL_SETS = ("el_news-fair", "el_oke-2015-train", "el_oke-2016-train", "el_rss-500", "el_derczynski")


class Scores(NamedTuple):
    """Precision, recall and F1 over the people of all texts."""

    p: float
    r: float
    f1: float

    def __str__(self) -> str:
        return " ".join(f"{value:.3f}" for value in self)


class LabelledSets:
    """Combines several sets into one tagger input, and scores the tagger's output.

    gazetteer: required for the "known" scores.
    """

    def __init__(self, sets: Sequence[str], gazetteer: Gazetteer | None = None) -> None:
        self.sets = sets
        root = labelled.locate("people")
        self._texts = {name: read_rows(root / f"{name}.jsonl", TextLabels) for name in sets}
        self._reference_file = root / "reference_names.jsonl"
        self._gazetteer = gazetteer
        self.rows = tuple(row for name in sets for row in self._list_inputs(name))
        self.lines = "".join(json.dumps(row) + "\n" for row in self.rows)

    def _list_inputs(self, name: str) -> Iterable[dict[str, Any]]:
        for text in self._texts[name]:
            yield {"id": f"{name}:{text.id}", "title": text.title, "text": text.text}

    def score_answers(self, answers: str) -> dict[tuple[str, str], Scores]:
        """Score a tagger's answers to `lines` (JSON Lines {id, celebrities}), by set and kind of scoring.

        "closed" counts the people in the reference list, "open" everyone, "about" the subjects, and "known" the people
        in our gazetteer.
        """
        by_set: dict[str, list[TaggerAnswer]] = defaultdict(list)
        for answer in map(json.loads, answers.splitlines()):
            name, _, answer["id"] = answer["id"].partition(":")
            by_set[name].append(TaggerAnswer.model_validate(answer))
        reference = ReferenceList(read_rows(self._reference_file, ReferencePerson))
        our_people = _build_reference_list(self._gazetteer) if self._gazetteer else None
        scores = {}
        for name, texts in self._texts.items():
            compare = partial(compare_texts, texts, by_set[name])
            kinds = {"closed": compare(reference, is_closed=True), "open": compare(reference)}
            if name in GOSSIP_SETS:  # general sets have no roles
                kinds["about"] = compare(reference, role="about")
            if our_people:
                kinds["known"] = compare(our_people, is_closed=True)
            for kind, comparisons in kinds.items():
                figures = compute_figures(comparisons)
                scores[name, kind] = Scores(figures["P"], figures["R"], figures["F1"])
        return scores


def _build_reference_list(gazetteer: Gazetteer) -> ReferenceList:
    people = (entry.person for entry in gazetteer.entries.values())
    return ReferenceList([ReferencePerson.model_validate(person, from_attributes=True) for person in people])


def scores_to_figures(scores: Mapping[tuple[str, str], Scores]) -> dict[str, float]:
    """Return the scores under the names that floors.toml uses, such as "stories_f1_closed", for `Results`."""
    return {
        f"{name.replace('-', '_')}_{measure}_{kind}": value
        for (name, kind), set_scores in scores.items()
        for measure, value in set_scores._asdict().items()
    }
