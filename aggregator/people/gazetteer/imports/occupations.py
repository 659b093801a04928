"""Maps the occupations in imported files to those of the gazetteer."""

from collections.abc import Iterable
from pathlib import Path

from aggregator.people.gazetteer.entry import OTHER_OCCUPATION
from aggregator.people.spelling.fold import key
from aggregator.text.wordlists import read_sections

OTHER = OTHER_OCCUPATION  # earlier releases offered this name
_SYNONYMS = read_sections(Path(__file__).with_suffix(".txt"))
_OCCUPATION_BY_WORD = {word: occupation for occupation, words in _SYNONYMS.items() for word in words}
TOPICS = {
    "actor": ("film", "tv"),
    "athlete": ("sport",),
    "comedian": ("comedy",),
    "designer": ("fashion",),
    "director": ("film",),
    "dj": ("music",),
    "influencer": ("influencer",),
    "model": ("fashion",),
    "musician": ("music",),
    "presenter": ("tv",),
    "producer": ("music",),
    "rapper": ("music",),
    "reality": ("reality",),
    "royal": ("royals",),
    "singer": ("music",),
    "streamer": ("streamer",),
}
"""The topics of each occupation. They become the conditions of an imported one-word name."""


def normalize_occupations(names: Iterable[str]) -> tuple[str, ...]:
    """The gazetteer's occupations for these names, without duplicates. (OTHER_OCCUPATION,) if none is recognised."""
    words = (word for name in names for word in key(name).split())
    occupations = dict.fromkeys(_OCCUPATION_BY_WORD[word] for word in words if word in _OCCUPATION_BY_WORD)
    return tuple(occupations) or (OTHER_OCCUPATION,)


def occupation_words(occupation: str) -> tuple[str, ...]:
    """The words by which stories print an occupation: "actor", "actress", "actriz" and so on."""
    return () if occupation == OTHER_OCCUPATION else (key(occupation), *_SYNONYMS.get(occupation, ()))
