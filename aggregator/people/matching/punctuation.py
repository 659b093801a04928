"""Tells a name from ordinary words that differ from it only in punctuation, which folding removes."""

import re
from collections.abc import Collection

from aggregator.people.english import FUNCTION_WORDS
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.people.matching.matcher import NameHit
from aggregator.people.matching.pairs import WELL_KNOWN_FAME
from aggregator.people.spelling.fold import Folded, key
from aggregator.people.spelling.vocabulary import is_dictionary_word

_CONTRACTION = re.compile(r"\w['’‘ʼ`´](?:d|ll|m|re|s|t|ve)$", re.IGNORECASE)


def is_lookalike(text: Folded, hit: NameHit, person_ids: Collection[str], gazetteer: Gazetteer) -> bool:
    """Return whether the words in the text only look like a name of these people, once punctuation is removed.

    "I'd" is not I.D, "Zelda's" is not Zelda S, and "A Day" is not A-Day, unless that is a well-known name.
    """
    if " " not in hit.name or not person_ids:
        return False
    printed = text.original_text(hit.start, hit.end)
    if all(_lacks_ampersand(printed, gazetteer.entries[person_id]) for person_id in person_ids):
        return True
    is_contraction = _CONTRACTION.search(printed)
    if not is_contraction and not _is_plain_english(printed):
        return False
    entries = [gazetteer.entries[person_id] for person_id in person_ids]
    spellings = [alias.text for entry in entries for alias in entry.aliases if key(alias.text) == hit.name]
    if not spellings:  # it is a couple's name or a short form
        return False
    if is_contraction:
        return not any(map(_CONTRACTION.search, spellings))
    is_one_word = all(" " not in spelling for spelling in spellings)
    return is_one_word and all(entry.fame < WELL_KNOWN_FAME for entry in entries)


def _lacks_ampersand(printed: str, entry: Entry) -> bool:
    """Return whether the words lack the "&" in the name of a project's band: "Finch Marlow" is not Finch & Marlow."""
    if not entry.is_own_band or len(printed.split()) != len(key(printed).split()):
        return False
    spellings = [alias.text for alias in entry.aliases if key(alias.text) == key(printed)]
    return bool(spellings) and all(" & " in spelling for spelling in spellings) and "&" not in printed


def _is_plain_english(printed: str) -> bool:
    """Return whether the text is one ordinary word, or several that begin with a word such as "a"."""
    first, *others = printed.lower().split()
    if not others:
        return first.isalpha() and is_dictionary_word(first)
    return first in FUNCTION_WORDS and all(len(word) == 1 or is_dictionary_word(word) for word in others)
