"""Folded English words that show whether an unknown name belongs to a person."""

from aggregator.people import english
from aggregator.people.word_lists import WordLists

_LISTS = WordLists("en_unknown_names")

OCCUPATIONS = english.HONORIFICS | _LISTS.words("OCCUPATIONS")
"""Words before a name that say what the person does."""

RANKS = _LISTS.words("RANKS")
"""The occupations that are capitalised before a name."""

PLACE_FIRST_WORDS = _LISTS.words("PLACE_FIRST_WORDS")
"""First words of the name of a place or a team."""

PLACE_PREPOSITIONS = _LISTS.words("PLACE_PREPOSITIONS")
"""Words that precede a place more often than a person."""

SPEECH_VERBS = _LISTS.words("SPEECH_VERBS")
"""Verbs that introduce a quotation."""

APPOSITION_WORDS = _LISTS.words("APPOSITION_WORDS")
"""Words after "Name, " that start a description of the person."""

PORTRAYAL_WORDS = _LISTS.words("PORTRAYAL_WORDS")
"""Words before the name of a fictional character."""

BIRTH_NAME_WORDS = _LISTS.words("BIRTH_NAME_WORDS")
"""Words before a person's former name."""

RECAP_WORDS = _LISTS.words("RECAP_WORDS")
"""Words of an episode recap, in which most names belong to characters."""

REALITY_SHOW_WORDS = _LISTS.words("REALITY_SHOW_WORDS")
"""Words of a recap of a reality show, in which the names belong to real people."""

CASTING_WORDS = _LISTS.words("CASTING_WORDS")
"""Words near "as Name" that make the name a role."""

CREDIT_WORDS = _LISTS.words("CREDIT_WORDS")
"""Words before the name of a photographer, writer or other contributor to the page."""

PARTNER_VERBS = _LISTS.words("PARTNER_VERBS")
"""Words directly before a partner's name."""

PARTNER_WORDS_BEFORE_TO = _LISTS.words("PARTNER_WORDS_BEFORE_TO")
"""Words before "to" and a partner's name: "married to"."""

AGENCIES = _LISTS.words("AGENCIES")
"""Picture agencies, which follow a photographer's name after a slash."""
