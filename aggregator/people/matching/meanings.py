"""What every name of the gazetteer can mean."""

from collections.abc import Iterable, Set
from dataclasses import dataclass

from aggregator.people import english
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.people.matching.pairs import WELL_KNOWN
from aggregator.people.matching.spellings import COMMON_SURNAMES, HOUSEHOLD, is_rare, spellings
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.language import LANGUAGES

__all__ = ["HOUSEHOLD", "WELL_KNOWN", "Meaning", "Meanings"]
LONGEST_ACRONYM = 4  # letters
_OTHERS: dict[str | None, Set[str]] = {None: frozenset(), **{code: LANGUAGES.keys() - {code} for code in LANGUAGES}}


@dataclass(frozen=True, slots=True)
class Meaning:
    """One thing that a name can mean: these people, if what it needs is there. No people: nobody ("Harry Potter").

    is_common: many people who are in no gazetteer bear the name, too, so that something else must speak for these.
    fame: of the best known of them. is_acronym: nothing but capitals spells it ("SZA").
    """

    people: tuple[str, ...]
    needs: frozenset[str]
    rule: str
    confidence: float
    is_common: bool = False
    fame: int = 1
    is_acronym: bool = False


class Meanings:
    """Folded name → what it can mean. Meanings are made when they are asked for: 1 in 1,000 is.

    The attributes are those of `Spellings`.
    """

    def __init__(self, gazetteer: Gazetteer) -> None:
        self._gazetteer = gazetteer
        spelt = spellings(gazetteer)
        self.forms, self.given, self.surnames, self.latest = spelt.forms, spelt.given, spelt.surnames, spelt.latest
        self.household, self.called, self.known = spelt.household, spelt.called, spelt.known
        self.pairs, self.families = spelt.pairs, spelt.families
        self.single, self.several = spelt.single, spelt.several
        self._others, self._famous, self._joined = spelt.others, spelt.famous, spelt.joined
        self._written: dict[str, list[Meaning]] = {}
        for couple in gazetteer.couples:
            meaning = Meaning(couple.people, frozenset(), "couple", 0.95)
            self._written.setdefault(key(couple.name), []).append(meaning)
        nobody = Meaning((), frozenset(), "not a person", 1.0)
        for phrase in gazetteer.phrases:
            self._written.setdefault(key(phrase), []).append(nobody)

    def of(self, name: str, language: str | None = None) -> tuple[Meaning, ...]:
        """What the folded *name* can mean; given a language, in its stories: names of other languages mean nobody."""
        others = _OTHERS[language]
        made = (
            _meaning(entry, alias) for entry, alias in self._aliases(name) if not alias.needs or alias.needs - others
        )
        return (*made, *self._written.get(name, ()))

    def languages(self, name: str) -> frozenset[str]:
        """The languages whose press uses the folded *name* by itself."""
        return frozenset[str]().union(*(alias.needs for _, alias in self._aliases(name))) & LANGUAGES.keys()

    def _aliases(self, name: str) -> list[tuple[Entry, Alias]]:
        """All who bear the folded *name*, with how they are written."""
        own, known = name.replace(" ", "-"), self._gazetteer.entries
        slugs = (own, *self._others.get(name, ())) if own in known else self._others.get(name, ())
        return [(known[slug], alias) for slug in slugs for alias in known[slug].aliases if key(alias.text) == name]

    def bearers(self, name: str) -> tuple[str, ...]:
        """Ids of all whom any spelling of a name can mean, the best known first."""
        found = {slug: meaning.fame for meaning in self.of(key(name)) for slug in meaning.people}
        return tuple(sorted(found, key=lambda slug: -found[slug]))

    def joined(self, word: str) -> str | None:
        """Whom a name of several words, written as one, means; None unless one person bears it and needs nothing."""
        spelt = self._aliases(self._joined.get(word, ""))
        return spelt[0][0].person.id if len(spelt) == 1 and not spelt[0][1].needs else None

    def famous(self, name: str) -> str | None:
        """The one household name behind a bare surname, or the only well-known bearer of a rare first name."""
        return self._famous.get(name)

    def is_rare(self, name: str) -> bool:
        """Whether a first name is neither common nor an ordinary word."""
        return is_rare(name)


def meanings(gazetteer: Gazetteer) -> Meanings:
    """The meanings of a gazetteer, made once for each."""
    if gazetteer.derived.meanings is None:
        gazetteer.derived.meanings = Meanings(gazetteer)
    return gazetteer.derived.meanings


def _meaning(entry: Entry, alias: Alias) -> Meaning:
    rule, confidence = ("full name", 1.0) if alias is entry.aliases[0] else ("alias", 0.95)
    words = key(alias.text).split()
    if alias.needs or entry.fame >= HOUSEHOLD or len(words) != 2:
        sure = confidence - 0.15 * bool(alias.needs)
        is_acronym = alias.text.isupper() and (len(alias.text) <= LONGEST_ACRONYM or bool(alias.needs))
        return Meaning((entry.person.id,), alias.needs, rule, sure, fame=entry.fame, is_acronym=is_acronym)
    is_common = words[0] in english.FIRST_NAMES and words[1] in COMMON_SURNAMES
    needs = _fields(entry.person.occupations) if is_common else frozenset[str]()
    return Meaning((entry.person.id,), needs, rule, confidence - 0.1 * is_common, is_common, entry.fame)


def _fields(occupations: Iterable[str]) -> frozenset[str]:
    return frozenset[str]().union(*(english.OCCUPATION_TOPICS.get(trade, frozenset()) for trade in occupations))
