"""Adds the other spellings of typed words to a query: "costar" is "co-star" and "co star", and "cant" is "can't".

The index splits words at hyphens and spaces, and keeps apostrophes. So the spellings of a word follow from its letters
alone, whatever the index holds, and both backends look up the same ones. Each differs from the query in one place.
A word also keeps to its meaning, where its stem has several (see `senses`).
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache, lru_cache
from itertools import pairwise, permutations
from pathlib import Path

from aggregator.index.query.abbreviations import respell_phrase, respell_with_neighbour
from aggregator.index.query.analysis import STOP_WORDS, normalize_word, split_words, stem, stems, tokens, words
from aggregator.index.query.nodes import (
    Best,
    Between,
    Exact,
    FixedWords,
    Node,
    Or,
    Phrase,
    Preferring,
    Weighted,
    Words,
    all_of,
    map_children,
)
from aggregator.index.query.senses import OTHER_NAME_SIZE, exclude_other_name, find_sense, keep_sense
from aggregator.index.query.word_forms import spell_with_digraphs
from aggregator.utils.wordlists import load_dictionary, read_list

MAX_SPELLINGS = 200  # in one query; each is two clauses, and a search server may allow only 1,024
MAX_REGIONAL_FORMS = 60  # with abbreviations; counted apart, so that the rarer spellings of earlier words leave room
MAX_SENSE_FORMS = 170  # counted apart too
MAX_SENSE_DEPTH = 14  # of a word that keeps to its meaning, which adds four more levels
MAX_DEPTH = 18  # of the words in a query; spellings add four levels, and Elasticsearch allows only so many
MAX_PHRASE_WORDS = 10  # a longer phrase has too many spellings, and was most likely pasted
MIN_COMPOUND_CHARS, MAX_COMPOUND_CHARS = 4, 20
MAX_INITIALS = 3  # letters of a word that may be printed with full stops
RARE_SPELLING_WEIGHT = 0.5  # a rarer spelling, or one of two words, has up to twice the BM25 of the typed one
_STOP_WORDS = frozenset(STOP_WORDS)
_DATA = Path(__file__).parent / "data"
_SMALL_WORDS = _STOP_WORDS.union(read_list(_DATA / "small_words.txt"))
_NUMBER_FORMS = dict(pair for line in read_list(_DATA / "numbers.txt") for pair in permutations(line.split(), 2))
_SPLIT_NUMBER = re.compile(r"\d(?!,\d{3}(?!\d))\W\d")  # by anything but a comma before thousands
_ARTICLE = re.compile(r"(?:an?|the) \w\w")
_APOSTROPHE_OFFSETS = (1, 2, -2, -1)  # "O'Dowda", "Ja'Marr", "you're", "can't"
_JOINER = re.compile(r"\W")
REGIONAL_PAIRS_FILE = Path(__file__).parent / "data" / "british_american.txt"
_PREFIX_CHARS = 3  # that all forms of a word share


def add_spellings(node: Node, max_spellings: int = MAX_SPELLINGS) -> Node:
    """Return the query with the other spellings of its words added, as the backends run it.

    Beyond *max_spellings*, words match only as they were typed.
    """
    return _Speller(max_spellings).rewrite(node)


def join_neighbours(typed: Sequence[str], position: int) -> list[str]:
    """Return the other spellings of a word together with a neighbouring word, such as "bakeoff" or "season three".

    The neighbour must not be a stop word. A number gets its other form only beside a neighbour, because most
    stories have a "three" somewhere.
    """
    spellings: list[str] = []
    for pair in pairwise(map(str.lower, typed[max(0, position - 1) : position + 2])):
        if all(_is_spelt(word) and stems(word) for word in pair):
            spellings += _join(*pair)
            if typed[position].lower() in _NUMBER_FORMS:
                spellings.append(" ".join(_NUMBER_FORMS.get(word, word) for word in pair))
    return spellings


class _Speller:
    def __init__(self, max_spellings: int) -> None:
        self._remaining = max_spellings
        self._remaining_regional = MAX_REGIONAL_FORMS
        self._remaining_sense_forms = MAX_SENSE_FORMS

    def rewrite(self, node: Node, depth: int = 0) -> Node:
        if depth > MAX_DEPTH or isinstance(node, Exact | Between):
            return node
        if isinstance(node, FixedWords):
            node = Or(node.parts)  # its spellings depend on the rest of this query
        match node:
            case Preferring(part, better):
                part, *bonuses = (self.rewrite(each, depth + 1) for each in (part, *better))
                return Preferring(part, tuple(bonuses))
            case Phrase():
                return self._rewrite_phrase(node, depth)
            case Words():
                return self._rewrite_words(node, depth)
        return map_children(node, lambda child: self.rewrite(child, depth + 1))

    def _rewrite_phrase(self, node: Phrase, depth: int) -> Node:
        if not node.has_spellings:
            return node
        terms = [term.text for term in words(node.text)]
        if node.is_exact and len(terms) <= MAX_PHRASE_WORDS:
            return self._either(node, _phrase_spellings(node.text), depth, respell_phrase(terms))
        return node if node.slop else self._either(node, (), depth)

    def _rewrite_words(self, node: Words, depth: int) -> Node:
        typed = split_words(node.text)
        required = []
        for position, word in enumerate(typed):
            if stems(word):
                spellings = (*_word_spellings(word), *join_neighbours(typed, position))
                abbreviations = respell_with_neighbour(typed, position)
                required.append(self._either(Words(word, node.field), spellings, depth, abbreviations))
        for name, other in node.other_names:
            if depth <= MAX_SENSE_DEPTH and self._remaining_sense_forms >= OTHER_NAME_SIZE:
                self._remaining_sense_forms -= OTHER_NAME_SIZE
                required.append(exclude_other_name(name, other, node.field))
        return all_of(*required)

    def _either(
        self, node: Words | Phrase, spellings: Sequence[str], depth: int, abbreviations: Sequence[str] = ()
    ) -> Node:
        as_typed = self._keep_sense(node, depth)
        with_digraphs = spell_with_digraphs(node.text)
        if with_digraphs != node.text.lower() and with_digraphs not in load_dictionary():  # "Süd" is not "sued"
            spellings = (with_digraphs, *spellings)
        spellings = spellings[: self._remaining]
        regional = _regional_forms(normalize_word(node.text)) if isinstance(node, Words) else ()
        regional = (*regional, *abbreviations)[: self._remaining_regional]
        self._remaining_regional -= len(regional)
        self._remaining -= len(spellings)
        if not spellings and not regional:
            return as_typed
        # A contraction has no other forms: without its apostrophe, "you're" has the stem "your".
        is_exact = node.is_exact if isinstance(node, Phrase) else "'" in normalize_word(node.text)
        others = [Phrase(text, field=node.field, is_exact=is_exact) for text in spellings]
        others += (Phrase(text, field=node.field, is_exact=True) for text in regional)
        return Best((as_typed, Weighted(Best(tuple(others)), RARE_SPELLING_WEIGHT)))

    def _keep_sense(self, node: Words | Phrase, depth: int) -> Node:
        is_exact = isinstance(node, Phrase) and node.is_exact
        sense = None if is_exact or depth > MAX_SENSE_DEPTH else find_sense(node.text)
        if sense is None or sense.size > self._remaining_sense_forms:
            return node
        self._remaining_sense_forms -= sense.size
        return keep_sense(node, sense)


@lru_cache(maxsize=1024)
def _word_spellings(typed: str) -> tuple[str, ...]:
    """Return the other spellings of one typed word, such as "co star" for "costar".

    Stems leave out stop words, so "notable" is not split into "not able".
    """
    terms = words(typed)
    if len(terms) != 1:
        return ("".join(term.text for term in terms),) if _is_spelt(typed) else ()  # "d'Amelio" is two terms
    word = terms[0].text
    spellings = (text for text in _respell(word) if not text.endswith("'s"))  # stems have no possessive
    return tuple(text for text in spellings if _STOP_WORDS.isdisjoint(text.split()))


@lru_cache(maxsize=256)
def _phrase_spellings(text: str) -> tuple[str, ...]:
    """Return the other spellings of a phrase, each with one word respelt or two neighbours joined.

    The index drops possessives. So that "Friends" finds no "friend", the last word is never taken for one.
    """
    terms = [term.text for term in words(text)]
    spellings = []
    for position, word in enumerate(terms):
        before, after = terms[:position], terms[position + 1 :]
        if word not in _STOP_WORDS:
            others = _respell(word, is_alone=len(terms) == 1)
            spellings += [[*before, other, *after] for other in others if after or not other.endswith("'s")]
        if after and _is_spelt(word) and _is_spelt(after[0]):
            spellings += [[*before, joined, *after[1:]] for joined in _join(word, after[0])]
    for position, token in enumerate(tokens(text)[: len(terms)]):
        if token.lower().endswith(("'s", "’s")):
            spellings.append([*terms[:position], f"{terms[position]}s", *terms[position + 1 :]])
    return tuple(dict.fromkeys(map(" ".join, spellings)))


def _join(first: str, second: str) -> Iterator[str]:
    """Yield two words joined into a compound or into initials, where that keeps their meaning."""
    if _is_same_when_joined(f"{first} {second}"):
        yield first + second
    if len(first) == len(second) == 1 and (first + second).isalpha():
        yield f"{first}.{second}"


def _respell(word: str, *, is_alone: bool = True) -> Iterator[str]:
    """Yield a normalised word respelt with other punctuation: none, a space, an apostrophe, full stops or commas."""
    if not _is_spelt(word) or _SPLIT_NUMBER.search(word):
        return
    if word.isalnum():
        yield from (text for text in _punctuate(word) if _is_same_when_joined(text, is_alone=is_alone))
        return
    yield _JOINER.sub(" ", word)
    if _is_same_when_joined(word, is_alone=is_alone):
        yield _JOINER.sub("", word)


def _punctuate(word: str) -> Iterator[str]:
    if word.isdigit():
        yield from () if word.startswith("0") else {f"{int(word):,}"} - {word}
    elif len(word) > 1:
        offsets = sorted({offset % len(word) for offset in _APOSTROPHE_OFFSETS} - {0})
        yield from (f"{word[:offset]}'{word[offset:]}" for offset in offsets)
        if len(word) <= MAX_INITIALS:
            yield from (".".join(word), " ".join(word))
        if len(word) >= MIN_COMPOUND_CHARS:
            yield from (f"{word[:offset]} {word[offset:]}" for offset in range(1, len(word) - word.endswith("s")))


def _is_same_when_joined(text: str, *, is_alone: bool = True) -> bool:
    """Return whether a text can lose its spaces and punctuation without becoming another word or number.

    A word of the dictionary means something of its own, unless it is a compound of these parts.
    is_alone: the text is not part of a phrase that would show that "us" is "U.S.".
    """
    parts = _JOINER.split(text)
    if "".join(parts) not in load_dictionary():
        return not (_SPLIT_NUMBER.search(text) or _ARTICLE.match(text) or _STOP_WORDS.issuperset(parts))
    if " " in text:
        return _SMALL_WORDS.isdisjoint(parts) and len(parts[-1]) > 1 and parts[-1] in load_dictionary()
    return text.endswith(("n't", "'s")) or ("." in text and not is_alone)


def _is_spelt(word: str) -> bool:
    """Return whether a word may have other spellings, because it is short enough and in the Latin script."""
    return len(word) <= MAX_COMPOUND_CHARS and all(term.text.isascii() for term in words(word))


@lru_cache(maxsize=1024)
def _regional_forms(word: str) -> tuple[str, ...]:
    """Return the American forms of a normalised British word, or the reverse.

    Match them exactly, because "organize" has the stem "organ".
    """
    others = _load_regional_pairs().get(word[:_PREFIX_CHARS], {})
    return tuple(others[form] for form in others if stem(form) == stem(word)) if word in others else ()


@cache
def _load_regional_pairs() -> dict[str, dict[str, str]]:
    pairs: dict[str, dict[str, str]] = defaultdict(dict)
    for line in read_list(REGIONAL_PAIRS_FILE):
        for word, other in permutations(line.split()):
            pairs[word[:_PREFIX_CHARS]][word] = other
    return pairs
