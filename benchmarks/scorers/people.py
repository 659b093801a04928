"""Scores a tagger of people: `python -m benchmarks.scorers.people LABELS ANSWERS`.

Method
  The set of people that the tagger found in a text is compared with the labelled set. A text without an answer
  counts as one in which nobody was found. The result is one JSON object:

  docs, gold, pred  the numbers of texts, of labelled people and of tagged people
  P, R, F1          precision, recall and F1 over the people of all texts
  macroF1           the mean of each text's F1, which is 1 if both sets are empty
  exact             the share of texts whose two sets are equal
  teaser_tagged     how many of the people in `teaser_only` were tagged

  A person is looked up in the reference list by Wikidata id (qid), and then by name or alias. Anybody else is
  identified by qid, or by name if there is none. So give a person's qid in all labels or in none. A tagger's qid is
  ignored if neither the labels nor the list have it. Case, accents and punctuation don't matter in a name.

Files (JSON Lines, which may be gzipped)
  LABELS       {"id": "1", "title": "...", "text": "...", "others": ["Ivo Marsh"], "teaser_only": ["Bram Tolliver"],
                "celebrities": [{"name": "Odessa Quill", "qid": "Q1", "role": "about"}]}
  ANSWERS      {"id": "1", "celebrities": [{"name": "Odessa Quill", "qid": "Q1", "role": "about"}]}
  --gazetteer  {"id": "odessa-quill", "name": "Odessa Quill", "qid": "Q1", "aliases": ["Dess"]}

  Only `id`, `celebrities` and `name` are required. A role is "about" (the default) or "mention". Tagging one of
  `others` is neither right nor wrong. The people in `teaser_only` appear only in links to other stories.
  `aggregator people tag < LABELS > ANSWERS` writes this program's answers.
"""

import argparse
import json
import re
import unicodedata
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import fmean
from typing import Any, Literal

from benchmarks.scorers.rows import ScorerRow, read_rows, require_known_ids, require_unique_ids

_PLAIN_LETTERS = str.maketrans({"ø": "o", "Ø": "O", "ł": "l", "Ł": "L", "ß": "ss", "æ": "ae"})  # NFKD leaves these


class PersonLabel(ScorerRow):
    """A person in a text, according to the labels or to a tagger."""

    name: str
    qid: str | None = None
    role: Literal["about", "mention"] | None = "about"


class TaggerAnswer(ScorerRow):
    """The people that a tagger found in a text."""

    id: str
    celebrities: tuple[PersonLabel, ...]


class TextLabels(TaggerAnswer):
    """The right answer for a text."""

    title: str | None = None
    text: str = ""
    others: tuple[str, ...] = ()
    teaser_only: tuple[str, ...] = ()


class ReferencePerson(ScorerRow):
    """An entry of the reference list."""

    id: str
    name: str
    qid: str | None = None
    aliases: tuple[str, ...] = ()


class ReferenceList:
    """Decides which names mean the same person. A main name wins over an alias, and otherwise the first entry wins."""

    def __init__(self, people: Sequence[ReferencePerson] = ()) -> None:
        self.by_qid = {person.qid: person.id for person in people if person.qid}
        self._by_name: dict[str, str] = {}
        names = [(person.name, person.id) for person in people]
        aliases = [(alias, person.id) for person in people for alias in person.aliases]
        for name, id in names + aliases:
            self._by_name.setdefault(fold_name(name), id)
        self.ids = {*self._by_name.values(), *self.by_qid.values()}

    def identify(self, name: str, qid: str | None = None) -> str:
        """Return the person's id in the list, or else the qid, or else a key that is made from the name."""
        if qid and qid in self.by_qid:
            return self.by_qid[qid]
        key = fold_name(name)
        return self._by_name.get(key) or qid or f"name:{key}"


@dataclass(frozen=True, slots=True)
class TextComparison:
    """The ids of the people that a text should have, of those that it got, and of those in its teasers."""

    labels: TextLabels
    expected: set[str]
    actual: set[str]
    teasers: list[str]

    @property
    def f1(self) -> float:
        total = len(self.expected) + len(self.actual)
        return 2 * len(self.expected & self.actual) / total if total else 1.0


def fold_name(name: str) -> str:
    """Return the Latin words of a name, in lower case and without accents, or the whole name if it has none.

    This doesn't use the program's own folding, so that a change to the tagger can't change how it is scored.
    """
    decomposed = unicodedata.normalize("NFKD", name.translate(_PLAIN_LETTERS))
    plain = "".join(char for char in decomposed if not unicodedata.combining(char) and char not in "'‘’")
    words = re.findall("[a-z0-9]+", plain.lower())
    return " ".join(words) or name.casefold()


def compare_texts(
    texts: Sequence[TextLabels],
    answers: Iterable[TaggerAnswer],
    reference: ReferenceList,
    *,
    role: str = "all",
    is_closed: bool = False,
) -> list[TextComparison]:
    """Compare each text's labels with its answer. is_closed: count only the people of the reference list."""
    tags = {answer.id: answer.celebrities for answer in answers}
    known_qids = {person.qid for text in texts for person in text.celebrities}.union(reference.by_qid)

    def identify_all(people: Iterable[PersonLabel]) -> set[str]:
        ids = set()
        for person in people:
            if role in ("all", person.role):
                qid = person.qid if person.qid in known_qids else None
                ids.add(reference.identify(person.name, qid))
        return ids & reference.ids if is_closed else ids

    comparisons = []
    for text in texts:
        others = {reference.identify(name) for name in text.others}
        actual = identify_all(tags.get(text.id, ())) - others
        teasers = [reference.identify(name) for name in text.teaser_only]
        comparisons.append(TextComparison(text, identify_all(text.celebrities), actual, teasers))
    return comparisons


def compute_figures(texts: Sequence[TextComparison]) -> dict[str, Any]:
    """Return the figures that the command prints, for at least one text."""
    right = sum(len(text.expected & text.actual) for text in texts)
    expected = sum(len(text.expected) for text in texts)
    actual = sum(len(text.actual) for text in texts)
    precision = right / actual if actual else 0.0
    recall = right / expected if expected else 0.0
    shares = {
        "P": precision,
        "R": recall,
        "F1": 2 * precision * recall / (precision + recall) if right else 0.0,
        "macroF1": fmean(text.f1 for text in texts),
        "exact": fmean(text.expected == text.actual for text in texts),
    }
    figures: dict[str, Any] = {"docs": len(texts), "gold": expected, "pred": actual}
    figures |= {name: round(share, 3) for name, share in shares.items()}
    if teasers := [id in text.actual for text in texts for id in text.teasers]:
        figures["teaser_tagged"] = f"{sum(teasers)}/{len(teasers)}"
    return figures


def _print_errors(texts: Iterable[TextComparison]) -> None:
    for text in texts:
        if text.expected != text.actual:
            print(text.labels.id, text.labels.title or text.labels.text[:110])
        for id in sorted(text.expected - text.actual):
            print(f"    missing {id}")
        for id in sorted(text.actual - text.expected):
            print(f"    extra {id}")


def main(arguments: Sequence[str] | None = None) -> None:
    """Score the files that the arguments name."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("labels", type=Path, metavar="LABELS")
    parser.add_argument("answers", type=Path, metavar="ANSWERS")
    parser.add_argument("--gazetteer", type=Path, metavar="FILE", help="the reference list")
    parser.add_argument("--closed", action="store_true", help="count only the people of the reference list")
    parser.add_argument("--role", choices=("all", "about", "mention"), default="all", help="count only this role")
    parser.add_argument("--errors", action="store_true", help="also print the missing and extra people of each text")
    options = parser.parse_args(arguments)
    if options.closed and not options.gazetteer:
        parser.error("--closed needs a reference list. Add --gazetteer FILE.")

    texts = read_rows(options.labels, TextLabels)
    answers = read_rows(options.answers, TaggerAnswer)
    people = read_rows(options.gazetteer, ReferencePerson) if options.gazetteer else []
    text_ids, answer_ids = [text.id for text in texts], [answer.id for answer in answers]
    require_unique_ids(text_ids, options.labels)
    require_unique_ids(answer_ids, options.answers)
    require_known_ids(answer_ids, text_ids, str(options.answers), "the labelled texts")

    comparisons = compare_texts(texts, answers, ReferenceList(people), role=options.role, is_closed=options.closed)
    if options.errors:
        _print_errors(comparisons)
    print(json.dumps(compute_figures(comparisons)))


if __name__ == "__main__":
    main()
