"""Reads the happenings of a headline by its grammar alone, for the kinds and languages that have no classifier."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from aggregator.happenings.grammar import Headline, is_passive, is_verb
from aggregator.happenings.patterns import section_pattern

OF_COUPLES = frozenset({"split", "engaged", "married", "pregnant", "birth", "miscarriage", "dating"})
OF_OPPONENTS = frozenset({"lawsuit", "feud"})


@dataclass(frozen=True, slots=True)
class HappeningMention:
    """One place where a headline names a happening.

    people: the ids of those to whom it happens. is_passing: it is not the news. is_rumour: it is asked or rumoured.
    is_reference: it is spoken of as something known, as in "NAME's death" and "the lawsuit", and not reported.
    """

    kind: str
    people: frozenset[str]
    is_passing: bool = False
    is_rumour: bool = False
    is_reference: bool = False

    @property
    def is_stated(self) -> bool:
        """Whether the headline directly reports it as news."""
        return not (self.is_passing or self.is_rumour or self.is_reference)


def read_by_rules(headline: Headline, kind: str, about: frozenset[str]) -> Iterator[HappeningMention]:
    """Yield each place where a headline names a happening. about: see `find_parties`."""
    for cue in section_pattern("headlines.txt", kind).finditer(headline.text):
        people = find_parties(headline, cue, kind, about)
        is_noun = not is_verb(cue) if kind in ("death", "arrest") else headline.is_definite(cue)
        is_reference = is_noun and kind not in OF_COUPLES and not headline.is_new(cue)
        yield HappeningMention(kind, people, headline.is_passing(cue), headline.is_rumour(cue), is_reference)


def find_parties(headline: Headline, cue: re.Match[str], kind: str, about: frozenset[str]) -> frozenset[str]:
    """The ids of those to whom a happening happens. about: those of the story, for a headline that names nobody."""
    if not headline.people:
        return about
    if kind == "death":
        return frozenset()  # only the classifier may say who has died
    if headline.is_passing(cue) and headline.has_several_subjects(cue):
        return frozenset(headline.names_beside(cue))
    if kind not in OF_OPPONENTS:
        return frozenset(headline.parties(cue, "partner" if kind in OF_COUPLES else ""))
    if is_passive(cue):
        return frozenset(headline.parties(cue))
    # The sides of a dispute can stand anywhere: "NAME's former driver says that she never paid, in new lawsuit".
    return frozenset(headline.parties(cue) | headline.named_in_news() | about - headline.named())
