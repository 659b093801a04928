"""Derives names for linked people that the gazetteer doesn't list: "Kim and Kanye", "the Beckhams", "the Sussexes".

The functions take the well-known people as a mapping from id to `Outline`, the short form of a gazetteer entry.
"""

from collections.abc import Iterable, Iterator, Mapping

from aggregator.people import english
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.rows import Outline
from aggregator.people.matching.names import given_name, plural, surname
from aggregator.people.spelling.fold import key

PAIR_RULE = "first names of a pair"
WELL_KNOWN_FAME = 2  # from this level of fame, first names or a family name can identify people

PersonIds = tuple[str, ...]
Pair = tuple[Outline, Outline]


def derive_first_name_pairs(
    gazetteer: Gazetteer, well_known: Mapping[str, Outline]
) -> Iterator[tuple[tuple[str, str], PersonIds]]:
    """Yield the first names of linked people, such as ("kim", "kanye"), with the best known pair that has them."""
    return _pick_best_known(_linked_pairs(gazetteer, well_known))


def _linked_pairs(gazetteer: Gazetteer, well_known: Mapping[str, Outline]) -> Iterator[tuple[tuple[str, str], Pair]]:
    for person_id, person in well_known.items():
        for other_id in sorted(gazetteer.linked(person_id) & well_known.keys()):
            other = well_known[other_id]
            first_names = _first_or_only_name(person), _first_or_only_name(other)
            if all(first_names):
                yield first_names, (person, other)


def _first_or_only_name(person: Outline) -> str:
    return given_name(person.names[0]) or key(person.names[0])


def derive_family_names(well_known: Mapping[str, Outline]) -> Iterator[tuple[str, PersonIds]]:
    """Yield the plural of each surname or title that spouses share ("beckhams", "sussexes"), with their ids."""
    for family_name, person_ids in _pick_best_known(_spouses_by_shared_name(well_known)):
        yield plural(family_name), person_ids


def _spouses_by_shared_name(well_known: Mapping[str, Outline]) -> Iterator[tuple[str, Pair]]:
    for person in well_known.values():
        for link_kind, other_id in person.links:
            if link_kind == "spouse" and other_id in well_known:
                spouse = well_known[other_id]
                for family_name in _family_names(person) & _family_names(spouse):
                    yield family_name, (person, spouse)


def _family_names(person: Outline) -> set[str]:
    """Return the surname and the places in titles ("sussex" in "Duke of Sussex"), leaving out common ones."""
    names = {surname(person.names[0])}
    for alias in person.names:
        words = key(alias).split()
        if len(words) == 3 and words[0] in english.TITLES and words[1] == "of":
            names.add(words[2])
    return names - {""} - english.COMMON_WORDS - english.SURNAMES


def _pick_best_known[Name: (str, tuple[str, str])](
    named_pairs: Iterable[tuple[Name, Pair]],
) -> Iterator[tuple[Name, PersonIds]]:
    """Yield each name with the ids of its best-known pair, the one whose less famous member is the most famous."""
    best: dict[Name, tuple[int, PersonIds]] = {}
    for name, pair in named_pairs:
        fame = min(person.fame for person in pair)
        if name not in best or best[name][0] < fame:
            best[name] = fame, tuple(person.slug for person in pair)
    for name, (_, person_ids) in best.items():
        yield name, person_ids
