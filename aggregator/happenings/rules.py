"""Reads the happenings of a headline by its grammar alone, for the kinds and languages that have no classifier."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from aggregator.happenings.grammar import Headline, is_passive, is_verb
from aggregator.happenings.patterns import language_pattern, section_pattern

OF_COUPLES = frozenset({"split", "engaged", "married", "pregnant", "birth", "miscarriage", "dating"})
OF_OPPONENTS = frozenset({"lawsuit", "feud"})
_YEAR = re.compile(r"\b(?:19|20)\d\d\b")
_CLAUSE_BORDER = re.compile(r"[:;,!?|]| [-–—] ")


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
    """Return the ids of the people to whom a happening happens, judging by the grammar of the headline.

    about: the ids of the people whom the story is about, which are used if the headline names nobody.
    """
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


def read_in_language(headline: Headline, kind: str, language: str, year: int) -> Iterator[HappeningMention]:
    """Yield whose happening it is in a headline that is not English. year: that of the story.

    It is news only in one of the plain wordings that the file of the language lists.
    """
    text = headline.text
    if _is_past(text, language, year) or _is_about_something_else(text, kind, language):
        return
    is_rumour = _is_rumour(text, language)
    for people in _read_reports(headline, kind, language):
        yield HappeningMention(kind, people, is_passing=is_rumour, is_rumour=is_rumour)
    if kind == "death" and is_rumour:
        return
    for people in filter(None, _read_references(headline, kind, language)):
        yield HappeningMention(kind, people, is_passing=True)


def _is_past(text: str, language: str, year: int) -> bool:
    """Return whether a headline looks back, as "NAME starb vor zehn Jahren" and "NAME starb 1997" do."""
    latest_year = max(map(int, _YEAR.findall(text)), default=year)
    return latest_year < year or language_pattern(language, "past").search(text) is not None


def _is_about_something_else(text: str, kind: str, language: str) -> bool:
    """Return whether the happening is not the person's own, as in "NAME stirbt im Film"."""
    return language_pattern(language, f"not own {kind}").search(text) is not None


def _is_rumour(text: str, language: str) -> bool:
    """Return whether a headline asks or doubts, as "NAME angeblich verlobt" does."""
    return "?" in text or language_pattern(language, "doubt").search(text) is not None


def _read_reports(headline: Headline, kind: str, language: str) -> Iterator[frozenset[str]]:
    """Yield the ids of the people in each plain report, such as "NAME ist tot"."""
    text = headline.text
    for report in language_pattern(language, f"news {kind}").finditer(text):
        clause = _CLAUSE_BORDER.split(text[: report.start()])[-1]
        rest = _CLAUSE_BORDER.split(text[report.end() :])[0]
        if _is_negated(clause, report[0], language) or _is_qualified(rest, kind, language):
            continue
        opponents = _find_opponents(headline, report, kind, language)
        if _leads_to_subject(clause, language):
            yield _first_names(headline, language, *report.span()) | opponents
        elif not _names_relative(clause, kind, language):
            yield opponents


def _is_negated(clause: str, report: str, language: str) -> bool:
    """Return whether a report or the clause before it has a negation, as "Nicht NAME ist tot" has."""
    _, _, last_part = report.rpartition(",")
    return language_pattern(language, "negation").search(clause + last_part) is not None


def _leads_to_subject(clause: str, language: str) -> bool:
    """Return whether a name after these words is the subject. In "Fahrer von NAME ist tot", it is not."""
    return language_pattern(language, "preposition").search(clause) is None


def _find_opponents(headline: Headline, report: re.Match[str], kind: str, language: str) -> frozenset[str]:
    """Return the ids of the other side of a dispute, which is the second name in "NAME verklagt NAME"."""
    if kind not in OF_OPPONENTS:
        return frozenset()
    names = language_pattern(language, "names").match(headline.text, report.end() + 1)
    return frozenset(headline.named(*names.span()) if names else ())


def _read_references(headline: Headline, kind: str, language: str) -> list[frozenset[str]]:
    """Return the ids of the people at each place that only speaks of a happening, as "Trauer um NAME" does."""
    if kind == "death":
        references = language_pattern(language, "own death").finditer(headline.text)
        return [_first_names(headline, language, *reference.span()) for reference in references]
    cues = language_pattern(language, kind).finditer(headline.text)
    return [_find_owners(headline, cue, kind, language) for cue in cues]


def _is_qualified(rest: str, kind: str, language: str) -> bool:
    """Return whether the rest of a clause denies the news of a couple, or shows that a split is that of others."""
    if kind == "split" and language_pattern(language, "of relative").match(rest.lstrip()):
        return True
    return kind in OF_COUPLES and language_pattern(language, "negation").search(rest) is not None


def _find_owners(headline: Headline, cue: re.Match[str], kind: str, language: str) -> frozenset[str]:
    """Return the ids of those whose happening a headline speaks of, in whatever words."""
    before, after = headline.text[: cue.start()], headline.text[cue.end() :]
    if _names_relative(before, kind, language) or language_pattern(language, "of relative").match(after.lstrip()):
        return frozenset()
    if kind == "split" or kind in OF_OPPONENTS:
        return frozenset(headline.named())
    if owner := language_pattern(language, "of names").match(headline.text, cue.end() + 1):
        return frozenset(headline.named(*owner.span()))
    names = language_pattern(language, "names").search(headline.text)
    if names is None:
        return frozenset()
    clause = _CLAUSE_BORDER.split(headline.text[: names.start()])[-1]
    return frozenset(headline.named(*names.span()) if _leads_to_subject(clause, language) else ())


def _first_names(headline: Headline, language: str, start: int, end: int) -> frozenset[str]:
    """Return the ids of the first person or couple in a part of a headline."""
    names = language_pattern(language, "names").search(headline.text, start, end)
    return frozenset(headline.named(*names.span()) if names else ())


def _names_relative(text: str, kind: str, language: str) -> bool:
    """Return whether a text brings in somebody else, other than the partner in the news of a couple."""
    sections = ("relative",) if kind in OF_COUPLES else ("relative", "partner")
    return any(language_pattern(language, section).search(text) for section in sections)
