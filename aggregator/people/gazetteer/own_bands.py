"""Gives a project's own band or duo an entry, so that stories are tagged with it as they are with a shipped band."""

from dataclasses import replace

from aggregator.people.gazetteer.entry import BAND, FROM_USER, Alias, Entry, Group
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.vocabulary import MIN_COINED_CHARS, is_dictionary_word, load_vocabulary

MUSIC_KINDS = ("band", "duo")
FAME = 2  # as for a person in the people file


def is_own_band(group: Group) -> bool:
    """Return whether a group is a band or a duo of the people file."""
    return group.kind in MUSIC_KINDS and group.origin == FROM_USER


def build_band_entry(group: Group) -> Entry:
    """Return the entry of a band. A name of ordinary words gets the condition `{music}`, unless it has another."""
    aliases = tuple(map(_add_condition, group.aliases))
    return Entry.of(group.id, group.name, aliases, occupations=(BAND,), fame=FAME, source=group.source)


def _add_condition(alias: Alias) -> Alias:
    if alias.needs or not all(map(_is_ordinary, key(alias.text).split())):
        return alias
    return replace(alias, needs=frozenset(["music"]))


def _is_ordinary(word: str) -> bool:
    """Return whether a folded word may stand in a story for something other than the band."""
    vocabulary = load_vocabulary()
    if len(word) < MIN_COINED_CHARS or word.isdigit():
        return True
    is_other_name = vocabulary.may_be_given(word) or word in vocabulary.non_person_names
    return is_other_name or vocabulary.is_ordinary(word) or is_dictionary_word(word)
