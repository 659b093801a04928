"""Lookup tables over all names in the gazetteer. They take about a second to build, so `people.cache` stores them."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from itertools import islice

from aggregator.people import english
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import IN_TITLE
from aggregator.people.gazetteer.gazetteer import BUILD_LOCK
from aggregator.people.gazetteer.rows import Outline, iter_outlines
from aggregator.people.gazetteer.sqlite_table import in_memory
from aggregator.people.matching.names import given_name, split_name
from aggregator.people.matching.pairs import WELL_KNOWN_FAME, PersonIds, derive_family_names, derive_first_name_pairs
from aggregator.people.matching.syllables import index_korean_names
from aggregator.people.matching.variants import map_variants
from aggregator.people.spelling.fold import fold_names, key, single_spaced

HOUSEHOLD_FAME = 3  # a household name: the surname alone identifies the person in a headline
COMMON_SURNAMES = english.SURNAMES | english.COMMON_WORDS
_NOT_RARE = english.COMMON_WORDS | english.TITLES | english.FUNCTION_WORDS | english.FIRST_NAMES | english.PLACES


@dataclass(frozen=True, slots=True)
class Spellings:
    """The lookup tables. All names are folded, and all ids are person ids.

    forms: each spelling that may occur in a text → the name's lookup key.
    ids_by_alias: name → ids. To save space it omits an id that is just the name ("al-fenn" for "al fenn").
    first_names, surnames: those of everyone, as mappings without values.
    well_known_names: the full name of each well-known person → id.
    headline_names: a surname or rare first name → the id that it identifies in a headline.
    household_surnames: a surname → the id that it identifies in any story that has no one else of that name.
    ids_by_first_name: a first name or its nickname → household names and the people linked to them.
    pairs: two first names → the ids of a couple.
    families: a plural surname → the ids of a couple.
    unspaced_names: a multi-word name without its spaces → the name.
    one_word_names, multi_word_names: the candidates for spelling correction. They are lines of UTF-8, which load ten
    times faster than a table.
    korean_names: the joined syllables of a Korean name → the name.
    ids_by_name_part: a first name or a surname → everybody whose main name has it.
    """

    forms: Mapping[str, str]
    ids_by_alias: Mapping[str, PersonIds]
    first_names: Mapping[str, None]
    surnames: Mapping[str, None]
    well_known_names: Mapping[str, str]
    headline_names: Mapping[str, str]
    household_surnames: Mapping[str, str]
    ids_by_first_name: Mapping[str, PersonIds]
    pairs: Mapping[tuple[str, str], PersonIds]
    families: Mapping[str, PersonIds]
    latest_birth_year: int
    unspaced_names: Mapping[str, str]
    one_word_names: bytes
    multi_word_names: bytes
    korean_names: Mapping[str, str] = field(default_factory=dict)
    ids_by_name_part: Mapping[str, PersonIds] = field(default_factory=dict)


def get_spellings(gazetteer: Gazetteer) -> Spellings:
    """Return the tables for the gazetteer's people, couples and non-person phrases, building them on first use."""
    if gazetteer.derived.spellings is None:
        with BUILD_LOCK:
            gazetteer.derived.spellings = gazetteer.derived.spellings or _build_spellings(gazetteer)
    spellings: Spellings = gazetteer.derived.spellings
    return spellings


def preload_tables(gazetteer: Gazetteer) -> None:
    """Read the tables that a tagger queries for every word from the cache file into memory.

    The aliases' ids and the links stay in the file. They take 10 MiB, and are needed only for a name that was found.
    """
    tables = get_spellings(gazetteer)
    gazetteer.derived.spellings = replace(
        tables,
        forms=in_memory(tables.forms),
        first_names=in_memory(tables.first_names),
        surnames=in_memory(tables.surnames),
        headline_names=in_memory(tables.headline_names),
        household_surnames=in_memory(tables.household_surnames),
        ids_by_first_name=in_memory(tables.ids_by_first_name),
        families=in_memory(tables.families),
        korean_names=in_memory(tables.korean_names),
    )


def is_rare(name: str) -> bool:
    """Return whether a first name is longer than three letters, and neither a common name nor an ordinary word."""
    return len(name) > 3 and name not in _NOT_RARE


def _build_spellings(gazetteer: Gazetteer) -> Spellings:
    well_known: dict[str, Outline] = {}
    names: list[str] = []
    alias_counts: list[tuple[str, int]] = []
    canonical_indexes: dict[str, int] = {}  # into `names`, by id; bands are left out
    latest_birth_year = 0
    for person in gazetteer.outlines.values():
        if not person.is_band:
            canonical_indexes[person.slug] = len(names)
        names.extend(person.names)
        alias_counts.append((person.slug, len(person.names)))
        latest_birth_year = max(latest_birth_year, person.born)
        if person.fame >= WELL_KNOWN_FAME:
            well_known[person.slug] = person
    names += (couple.name for couple in gazetteer.couples)
    names += gazetteer.phrases

    folded = fold_names(names)
    forms = map_variants(names, folded)
    split_names = [split_name(names[index], folded[index]) for index in canonical_indexes.values()]
    surnames = dict.fromkeys(surname for _, surname in split_names if surname)
    ids_by_alias = _index_aliases(alias_counts, map(single_spaced, folded))
    alias_keys = map(single_spaced, folded)
    korean_names = index_korean_names(list(islice(alias_keys, count)) for _, count in alias_counts)
    by_first_name, by_surname = _group_by_name_parts(well_known.values())
    headline_names = _find_headline_names(by_first_name, by_surname)
    families = dict(derive_family_names(well_known))

    group_names = (key(alias.text) for group in gazetteer.groups for alias in group.aliases if not alias.needs)
    all_names = dict.fromkeys((*forms.values(), *group_names, *families))
    one_word_names = [name for name in all_names if " " not in name] + sorted(headline_names.keys() & surnames)
    return Spellings(
        forms=forms,
        ids_by_alias=ids_by_alias,
        first_names=dict.fromkeys(first_name for first_name, _ in split_names if first_name),
        surnames=surnames,
        well_known_names={
            key(person.names[0]): person.slug for person in well_known.values() if " " in person.names[0]
        },
        headline_names=headline_names,
        household_surnames=_find_household_surnames(gazetteer, by_surname, ids_by_alias),
        ids_by_first_name=_index_first_names(gazetteer, well_known.values()),
        pairs=dict(derive_first_name_pairs(gazetteer, well_known)),
        families=families,
        latest_birth_year=latest_birth_year,
        unspaced_names={name.replace(" ", ""): name for form, name in forms.items() if form == name and " " in name},
        one_word_names=_encode_unique_lines(one_word_names),
        multi_word_names=_encode_unique_lines(name for name in all_names if " " in name),
        korean_names=korean_names,
        ids_by_name_part=_index_name_parts(canonical_indexes, split_names),
    )


def _encode_unique_lines(names: Iterable[str]) -> bytes:
    return "\n".join(dict.fromkeys(names)).encode()


def _index_aliases(alias_counts: Iterable[tuple[str, int]], alias_keys: Iterator[str]) -> dict[str, PersonIds]:
    """Return the ids of the people who have each alias, leaving out an alias that only spells its owner's id.

    alias_counts: each id with its number of aliases. alias_keys: the keys of those aliases, in the same order.
    """
    ids_by_alias: dict[str, PersonIds] = {}
    for person_id, count in alias_counts:
        for alias in islice(alias_keys, count):
            if alias.replace(" ", "-") != person_id and person_id not in ids_by_alias.get(alias, ()):
                ids_by_alias[alias] = (*ids_by_alias.get(alias, ()), person_id)
    return ids_by_alias


def _index_name_parts(ids: Iterable[str], split_names: Iterable[tuple[str, str]]) -> dict[str, PersonIds]:
    """Map first names and surnames to ids. A surname such as "van tarn" also counts without its particles."""
    ids_by_part: dict[str, list[str]] = {}
    for person_id, (first_name, surname) in zip(ids, split_names, strict=True):
        parts = [first_name, surname]
        if " " in surname and surname.split()[0] in english.PARTICLES:
            parts.append(surname.split()[-1])
        for part in filter(None, parts):
            ids_by_part.setdefault(part, []).append(person_id)
    return {part: tuple(person_ids) for part, person_ids in ids_by_part.items()}


def _group_by_name_parts(people: Iterable[Outline]) -> tuple[dict[str, list[Outline]], dict[str, list[Outline]]]:
    """Group people by first name and by surname. Bands have neither."""
    by_first_name: dict[str, list[Outline]] = {}
    by_surname: dict[str, list[Outline]] = {}
    for person in people:
        if not person.is_band:
            first_name, surname = split_name(person.names[0])
            by_first_name.setdefault(first_name, []).append(person)
            by_surname.setdefault(surname, []).append(person)
    return by_first_name, by_surname


def _find_headline_names(
    by_first_name: Mapping[str, list[Outline]], by_surname: Mapping[str, list[Outline]]
) -> dict[str, str]:
    """Find the uncommon surnames of exactly one household name, and the rare first names of exactly one person.

    Only well-known people are passed in, because a little-known namesake doesn't make a headline ambiguous.
    """
    ids_by_name: dict[str, str] = {}
    for surname, people in by_surname.items():
        household_ids = [person.slug for person in people if person.fame >= HOUSEHOLD_FAME]
        if len(household_ids) == 1 and surname and surname not in COMMON_SURNAMES and surname not in by_first_name:
            ids_by_name[surname] = household_ids[0]
    for first_name, people in by_first_name.items():
        if len(people) == 1 and first_name not in by_surname and is_rare(first_name):
            ids_by_name[first_name] = people[0].slug
    return ids_by_name


def _find_household_surnames(
    gazetteer: Gazetteer, by_surname: Mapping[str, list[Outline]], ids_by_alias: Mapping[str, PersonIds]
) -> dict[str, str]:
    """Find the surnames that the gazetteer also lists as an alias for headlines."""
    ids_by_surname: dict[str, str] = {}
    for surname, people in by_surname.items():
        for person in people:
            if person.slug not in ids_by_alias.get(surname, ()):
                continue
            aliases = gazetteer.entries[person.slug].aliases
            if any(IN_TITLE in alias.needs and key(alias.text) == surname for alias in aliases):
                ids_by_surname[surname] = person.slug
    return ids_by_surname


def _index_first_names(gazetteer: Gazetteer, well_known: Iterable[Outline]) -> dict[str, PersonIds]:
    household_ids = {person.slug for person in well_known if person.fame >= HOUSEHOLD_FAME}
    with_linked_ids = household_ids.union(*map(gazetteer.linked, household_ids))
    ids_by_name: dict[str, list[str]] = {}
    for person in iter_outlines(gazetteer.entries, sorted(with_linked_ids)):
        first_name = given_name(person.names[0])
        if not first_name:
            continue
        for name in (first_name, *english.NICKNAMES.get(first_name, ())):
            ids_by_name.setdefault(name, []).append(person.slug)
    return {name: tuple(sorted(person_ids)) for name, person_ids in ids_by_name.items()}
