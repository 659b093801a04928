"""Corrects the words of a query that neither a dictionary nor a story has."""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace

from rapidfuzz.distance import OSA

from aggregator.index import Index, Search
from aggregator.index.query.analysis import allowed_edits, fuzzy_matches, normalize_word, words
from aggregator.index.query.nodes import Fuzzy, Node, Words, all_of, conditions
from aggregator.people import Gazetteer
from aggregator.people.matching.meanings import get_meanings
from aggregator.people.spelling.fold import key
from aggregator.search.meaning import Interpretation
from aggregator.search.names.name_words import is_dictionary_word, is_given_name
from aggregator.search.words.common_words import find_corrections

SAMPLE_STORIES = 10  # the newest with a similar word


def find_word_corrections(
    index: Index, gazetteer: Gazetteer, query: Node, meaning: Interpretation, is_indexed: Callable[[str], bool]
) -> dict[str, str]:
    """Return the word that is meant by each misspelt word of a parsed query.

    meaning: that of the query, whose names are left alone. is_indexed: tells whether any story has a word.
    """
    in_names = {*key(chip.text).split() for chip in meaning.names}
    corrections = {}
    for word in dict.fromkeys(_list_plain_words(query)):
        if key(word) in in_names or not _may_be_misspelt(word, gazetteer) or is_indexed(word):
            continue
        meant = _find_meant_word(index, word)
        if not meant:
            continue
        if not word.istitle():
            corrections[word] = meant
        elif not is_dictionary_word(key(meant)):  # "Ringo" is a name that no story has, and not a misspelt "ring"
            corrections[word] = meant.capitalize()
    return corrections


def replace_words(query: Node, corrections: Mapping[str, str]) -> Node:
    """Return the query with its plain words corrected."""

    def correct(part: Node) -> Node:
        if not isinstance(part, Words) or part.field is not None or part.is_exact:
            return part
        return replace(part, text=" ".join(corrections.get(word, word) for word in part.text.split()))

    return all_of(*map(correct, conditions(query)))


def _list_plain_words(query: Node) -> Iterator[str]:
    for part in conditions(query):
        if isinstance(part, Words) and part.field is None and not part.is_exact:
            yield from part.text.split()


def _may_be_misspelt(word: str, gazetteer: Gazetteer) -> bool:
    """Return whether a word may be a typo: it has only letters, is long enough, and is not a known word or name.

    A real word or name that no story has is not a mistake: "charged" must not count the stories with "changed".
    """
    return word.isalpha() and allowed_edits(word) > 0 and not _is_known(word, gazetteer)


def _is_known(word: str, gazetteer: Gazetteer) -> bool:
    """Return whether a word is in a dictionary, or is a first name or a listed person's surname."""
    folded = key(word)
    return is_dictionary_word(folded) or is_given_name(folded) or folded in get_meanings(gazetteer).surnames


def _find_meant_word(index: Index, word: str) -> str:
    """Return the closest common word, or else the closest word of the newest stories. It is empty if none is close."""
    if common := find_corrections(index, word):
        return common[0]
    typed, edits = normalize_word(word), allowed_edits(word)
    hits = index.search(Search(Fuzzy(word, edits), "newest", SAMPLE_STORIES)).hits
    counts = Counter(term.text for hit in hits for term in words(f"{hit.story.title} {hit.story.body}"))
    similar = fuzzy_matches(typed, list(counts), edits)
    return min(similar, key=lambda other: (OSA.distance(typed, other), -counts[other], other), default="")
