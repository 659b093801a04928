"""Looks up Korean names, which are the same with spaces, with hyphens or joined."""

from aggregator.people import Gazetteer
from aggregator.people.matching.meanings import get_meanings
from aggregator.people.matching.syllables import is_korean_name, join_syllables
from aggregator.people.spelling.fold import key


def find_respelled_ids(name: str, gazetteer: Gazetteer) -> tuple[str, ...]:
    """Return the ids of the person who is listed under another spelling of a name, unless this one is listed too."""
    if gazetteer.lookup(name):
        return ()
    listed = get_meanings(gazetteer).korean_names.get(join_syllables(key(name)))
    return gazetteer.lookup_ids(listed) if listed else ()


def list_other_spellings(name: str) -> list[str]:
    """Return a Korean name with its given name joined, or split: "Pyo Ra On" for "Pyo Raon". Other names have none."""
    if not is_korean_name(key(name)):
        return []
    family, _, given = key(name).partition(" ")
    if " " in given:
        return [f"{family} {given.replace(' ', '')}".title()]
    splits = (f"{family} {given[:at]} {given[at:]}" for at in range(1, len(given)))
    return [split.title() for split in splits if is_korean_name(split)]
