"""Gives a project's own band or duo an entry, so that stories are tagged with it as they are with a shipped band."""

import re
from collections.abc import Iterator
from dataclasses import replace

from aggregator.people.gazetteer.entry import BAND, FROM_USER, IN_CAPITALS, Alias, Entry, Group
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.vocabulary import MIN_COINED_CHARS, is_dictionary_word, load_vocabulary

MUSIC_KINDS = ("band", "duo")
FAME = 2  # as for a person in the people file

_AND = re.compile(r" and ", re.IGNORECASE)
_ARTICLE = re.compile(r"^the (?=\S+ \S)", re.IGNORECASE)  # without it, a single word would too often mean other things


def is_own_band(group: Group) -> bool:
    """Return whether a group is a band or a duo of the people file."""
    return group.kind in MUSIC_KINDS and group.origin == FROM_USER


def build_band_entry(group: Group) -> Entry:
    """Return the entry of a band. A name of ordinary words gets conditions, unless it has some."""
    aliases = tuple(map(add_conditions, group.aliases))
    return Entry.of(group.id, group.name, aliases, occupations=(BAND,), fame=FAME, source=group.source)


def add_conditions(alias: Alias) -> Alias:
    """Return a band's name with the conditions that ordinary words need. The user's own conditions stay."""
    words = key(alias.text).split()
    if alias.needs or not all(map(_is_ordinary, words)):
        return alias
    if len(words) == 1:  # any sentence may begin with it, so its capital says little
        return replace(alias, needs=frozenset(["music"]))
    return replace(alias, needs=frozenset(["music", IN_CAPITALS]))


def iter_variants(band: Entry) -> Iterator[Alias]:
    """Yield a band's names as other house styles print them: with "&" for "and" or the reverse, and without "The".

    A variant has the conditions of its name. Those that the band has as aliases are yielded too.
    """
    for alias in band.aliases:
        for text in (alias.text, _AND.sub(" & ", alias.text), alias.text.replace(" & ", " and ")):
            yield add_conditions(replace(alias, text=text))
            yield add_conditions(replace(alias, text=_ARTICLE.sub("", text)))


def _is_ordinary(word: str) -> bool:
    """Return whether a folded word may stand in a story for something other than the band."""
    vocabulary = load_vocabulary()
    if len(word) < MIN_COINED_CHARS or word.isdigit():
        return True
    is_other_name = vocabulary.may_be_given(word) or word in vocabulary.non_person_names
    return is_other_name or vocabulary.is_ordinary(word) or is_dictionary_word(word)
