"""Scores people tagging on the labelled headlines and stories, with the scorer that comes with them."""

import json
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from aggregator.people import Gazetteer
from benchmarks import labelled

GOSSIP_SETS = ("headlines", "stories")
GENERAL_SETS = ("el_news-fair", "el_oke-2015-train", "el_oke-2016-train", "el_rss-500", "el_derczynski")
KINDS: Mapping[str, tuple[str, ...]] = {
    "closed": ("--closed",),
    "open": (),
    "about": ("--role", "about"),
    "known": ("--closed",),
}
"""The scorer's options. closed: people in its reference list. open: everyone. about: subjects. known: our gazetteer."""


class Scores(NamedTuple):
    """Precision, recall and F1 over the people of all texts."""

    p: float
    r: float
    f1: float

    def __str__(self) -> str:
        return " ".join(f"{value:.3f}" for value in self)


class LabelledSets:
    """Combines several sets into one tagger input, and scores the tagger's output.

    folder: where answers are written. gazetteer: required for the "known" scores.
    """

    def __init__(self, sets: Sequence[str], folder: Path, gazetteer: Gazetteer | None = None) -> None:
        self.sets = sets
        self._reference_list = _write_reference_list(gazetteer, folder / "known.jsonl") if gazetteer else None
        self._root = labelled.locate("people")
        self._folder = folder
        self.rows = tuple(row for name in sets for row in self._read_set(name))
        self.lines = "".join(json.dumps(row) + "\n" for row in self.rows)

    def _read_set(self, name: str) -> Iterable[dict[str, Any]]:
        for line in (self._root / f"{name}.jsonl").read_text().splitlines():
            row = json.loads(line)
            yield {"id": f"{name}:{row['id']}", "title": row["title"], "text": row["text"]}

    def score_answers(self, answers: str) -> dict[tuple[str, str], Scores]:
        """Score a tagger's answers to `lines` (JSON Lines {id, celebrities}), by set and kind of scoring."""
        by_set: dict[str, list[dict[str, Any]]] = defaultdict(list)
        for answer in map(json.loads, answers.splitlines()):
            name, _, answer["id"] = answer["id"].partition(":")
            by_set[name].append(answer)
        return {
            (name, kind): self._score(name, kind, by_set[name])
            for name in self.sets
            for kind in KINDS
            if (kind != "about" or name in GOSSIP_SETS)
            and (kind != "known" or self._reference_list)  # general sets have no roles
        }

    def _score(self, name: str, kind: str, answers: Iterable[dict[str, Any]]) -> Scores:
        reference = (
            self._reference_list if kind == "known" and self._reference_list else self._root / "reference_names.jsonl"
        )
        script, truth = self._root / "evaluate.py", self._root / f"{name}.jsonl"
        known_qids = set(re.findall(r'"(Q\d+)"', truth.read_text() + reference.read_text()))
        file = labelled.write_jsonl(self._folder / f"{name}.jsonl", (_keep_qids(row, known_qids) for row in answers))
        result = json.loads(labelled.run_scorer(script, truth, file, "--gazetteer", reference, *KINDS[kind]))
        return Scores(result["P"], result["R"], result["F1"])


def _keep_qids(answer: dict[str, Any], known_qids: set[str]) -> dict[str, Any]:
    """Remove the Wikidata ids that the scorer lacks. It would count a correct name with such an id as wrong."""
    people = [person if person.get("qid") in known_qids else person | {"qid": None} for person in answer["celebrities"]]
    return answer | {"celebrities": people}


def _write_reference_list(gazetteer: Gazetteer, path: Path) -> Path:
    """Write our people in the format of the scorer's reference list."""
    people = (entry.person for entry in gazetteer.entries.values())
    rows = ({"id": person.id, "name": person.name, "aliases": person.aliases, "qid": person.qid} for person in people)
    return labelled.write_jsonl(path, rows)


def scores_to_figures(scores: Mapping[tuple[str, str], Scores]) -> dict[str, float]:
    """Return the scores under the names that floors.toml uses, such as "stories_f1_closed", for `Results`."""
    return {
        f"{name.replace('-', '_')}_{measure}_{kind}": value
        for (name, kind), set_scores in scores.items()
        for measure, value in set_scores._asdict().items()
    }
