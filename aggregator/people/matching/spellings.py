"""What recognition asks of all names at once. It takes half a second to make, and is kept for a user's own people."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from itertools import islice

from aggregator.people import english
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import IN_TITLE
from aggregator.people.gazetteer.rows import Outline, outlines
from aggregator.people.gazetteer.sqlite_table import in_memory
from aggregator.people.matching.names import given, parts
from aggregator.people.matching.pairs import WELL_KNOWN, first_names, surnames
from aggregator.people.matching.variants import lookup
from aggregator.people.spelling.fold import folds, key, single_spaced

HOUSEHOLD = 3  # fame from which a bare surname in a headline means somebody
COMMON_SURNAMES = english.SURNAMES | english.COMMON_WORDS
_COMMON_NAMES = english.COMMON_WORDS | english.TITLES | english.FUNCTION_WORDS | english.FIRST_NAMES | english.PLACES

People = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Spellings:
    """All ids are those of people, all names are folded.

    forms: what stands in a text → the name by which it is looked up. others: a name → who bears it, but for the one
    whose id it is ("al fenn" of "al-fenn"). given, surnames: of everybody. known: full names of the well-known → id.
    famous: a bare name → whom it means in a headline. household: a surname → whom it means wherever nobody else is
    called so. called: a first name, and what it is shortened to → household names and those who belong to them.
    pairs: two first names → a couple. families: a plural → a couple. latest: the year of the last birth.
    joined: a name of several words, written as one → that name. single, several: all that a misspelt name may have
    meant, of one word and of several; a line each in UTF-8, which is read in a tenth of the time of a table.
    """

    forms: Mapping[str, str]
    others: Mapping[str, People]
    given: Mapping[str, None]
    surnames: Mapping[str, None]
    known: Mapping[str, str]
    famous: Mapping[str, str]
    household: Mapping[str, str]
    called: Mapping[str, People]
    pairs: Mapping[tuple[str, str], People]
    families: Mapping[str, People]
    latest: int
    joined: Mapping[str, str]
    single: bytes
    several: bytes


def spellings(gazetteer: Gazetteer) -> Spellings:
    """The spellings of everybody, of couples and of phrases that mean nobody; made once for each gazetteer."""
    if gazetteer.derived.spellings is None:
        gazetteer.derived.spellings = _spellings(gazetteer)
    return gazetteer.derived.spellings


def load(gazetteer: Gazetteer) -> None:
    """Read the tables that a tagger queries for every word from the cache file into memory."""
    tables = spellings(gazetteer)
    gazetteer.derived.ties = in_memory(gazetteer.ties)
    gazetteer.derived.spellings = replace(
        tables,
        forms=in_memory(tables.forms),
        others=in_memory(tables.others),
        given=in_memory(tables.given),
        surnames=in_memory(tables.surnames),
        famous=in_memory(tables.famous),
        household=in_memory(tables.household),
        called=in_memory(tables.called),
        families=in_memory(tables.families),
    )


def _spellings(gazetteer: Gazetteer) -> Spellings:
    known: dict[str, Outline] = {}
    names: list[str] = []
    bearers: list[tuple[str, int]] = []
    whole: list[int] = []  # where the canonical names of people are among the names
    latest = 0
    for outline in outlines(gazetteer.entries):
        if not outline.is_band:
            whole.append(len(names))
        names.extend(outline.names)
        bearers.append((outline.slug, len(outline.names)))
        latest = max(latest, outline.born)
        if outline.fame >= WELL_KNOWN:
            known[outline.slug] = outline
    names += (couple.name for couple in gazetteer.couples)
    names += gazetteer.phrases
    folded = folds(names)
    halves = [parts(names[place], folded[place]) for place in whole]
    others = _others(bearers, map(single_spaced, folded))
    famous, household = _standing_out(gazetteer, known.values(), others)
    forms, families = lookup(names, folded), dict(surnames(known))
    last_names = dict.fromkeys(family for _, family in halves if family)
    groups = (key(alias.text) for group in gazetteer.groups for alias in group.aliases if not alias.needs)
    meant = dict.fromkeys((*forms.values(), *groups, *families))
    return Spellings(
        forms=forms,
        others=others,
        given=dict.fromkeys(first for first, _ in halves if first),
        surnames=last_names,
        known={key(one.names[0]): slug for slug, one in known.items() if " " in one.names[0]},
        famous=famous,
        household=household,
        called=_called(gazetteer, known.values()),
        pairs=dict(first_names(gazetteer, known)),
        families=families,
        latest=latest,
        joined={name.replace(" ", ""): name for form, name in forms.items() if form == name and " " in name},
        single=_lines((*(name for name in meant if " " not in name), *sorted(famous.keys() & last_names))),
        several=_lines(name for name in meant if " " in name),
    )


def _lines(names: Iterable[str]) -> bytes:
    """Each name once, on a line of its own."""
    return "\n".join(dict.fromkeys(names)).encode()


def _others(bearers: Iterable[tuple[str, int]], keys: Iterator[str]) -> dict[str, People]:
    """bearers: ids with the number of their names. keys: of all these names, one after the other."""
    found: dict[str, People] = {}
    for slug, count in bearers:
        for name in islice(keys, count):
            if name.replace(" ", "-") != slug and slug not in found.get(name, ()):
                found[name] = (*found.get(name, ()), slug)
    return found


def _standing_out(
    gazetteer: Gazetteer, known: Iterable[Outline], others: Mapping[str, People]
) -> tuple[dict[str, str], dict[str, str]]:
    """Whom a first name or a surname means in a headline, and whom a surname means in a story, too."""
    firsts: dict[str, list[Outline]] = {}
    families: dict[str, list[Outline]] = {}
    for outline in known:  # the little-known do not take a headline from the others
        if not outline.is_band:
            first, family = parts(outline.names[0])
            firsts.setdefault(first, []).append(outline)
            families.setdefault(family, []).append(outline)
    stand_out = ((name, _stands_out(name, bearers)) for name, bearers in families.items())
    famous = {name: slug for name, slug in stand_out if slug and name not in firsts}
    for name, bearers in firsts.items():
        if len(bearers) == 1 and name not in families and is_rare(name):
            famous.setdefault(name, bearers[0].slug)
    household = {
        name: outline.slug
        for name, bearers in families.items()
        for outline in bearers
        if outline.slug in others.get(name, ())
        for alias in gazetteer.entries[outline.slug].aliases
        if IN_TITLE in alias.needs and key(alias.text) == name
    }
    return famous, household


def _stands_out(name: str, known: list[Outline]) -> str | None:
    """The one household name among the well-known bearers of a surname that is no common one."""
    household = [outline.slug for outline in known if outline.fame >= HOUSEHOLD]
    return household[0] if name and name not in COMMON_SURNAMES and len(household) == 1 else None


def is_rare(name: str) -> bool:
    """Whether a first name is neither common nor an ordinary word."""
    return len(name) > 3 and name not in _COMMON_NAMES


def _called(gazetteer: Gazetteer, known: Iterable[Outline]) -> dict[str, People]:
    famous = [outline.slug for outline in known if outline.fame >= HOUSEHOLD]
    theirs = {other for slug in famous for other in (slug, *gazetteer.linked(slug))}
    found: dict[str, list[str]] = {}
    for outline in outlines(gazetteer.entries, sorted(theirs)):
        first = given(outline.names[0])
        for name in (first, *english.NICKNAMES.get(first, ())) if first else ():
            found.setdefault(name, []).append(outline.slug)
    return {name: tuple(sorted(slugs)) for name, slugs in found.items()}
