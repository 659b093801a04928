"""Text analysis that matches Elasticsearch's, so that both backends find and rank the same stories.

A text is indexed in two forms. *Words* are split at Unicode word boundaries (UAX #29) and have no case, accents or
possessive; they serve quoted, prefix and fuzzy queries. *Stems* are the Snowball English stems of those words, without
stop words, which leave a gap in the positions. `scripts` and `forms` add what other languages need.
"""

import re
from collections.abc import Callable, Container, Iterable, Iterator
from dataclasses import dataclass
from functools import cache, lru_cache
from itertools import accumulate, compress, count
from pathlib import Path

from rapidfuzz import process
from rapidfuzz.distance import OSA
from tantivy import Filter, TextAnalyzer, TextAnalyzerBuilder, Tokenizer

from aggregator.index.query.writing_systems import (
    ELISION,
    HAN,
    HANGUL,
    HIRAGANA,
    KATAKANA,
    MARKS,
    THAI,
    UNSPACED,
    normalize_scripts,
)
from aggregator.utils.printable import replace_surrogates
from aggregator.utils.wordlists import read_list

STOP_WORDS = read_list(Path(__file__).parent / "data" / "stop_words.txt")
MAX_TERM_BYTES = 255
MIN_FUZZY_CHARS = 5  # shorter words are never treated as misspelt

# tantivy's simple tokenizer is ten times as fast as its regex tokenizer, but splits at all punctuation. So a joiner
# inside a word ("o'brien", "u.s", "2,000") is escaped as a modifier letter that ordinary text does not contain.
_JOINER_ESCAPES = {"'": "\u02b9", ".": "\u02d1", ",": "\u02d0", ";": "\u02bb", ":": "\u02bc", "·": "\u02bd"}
_ESCAPE_JOINERS = str.maketrans(_JOINER_ESCAPES)
_UNESCAPE_JOINERS = str.maketrans({escape: joiner for joiner, escape in _JOINER_ESCAPES.items()})
_JOINER = re.compile(r"[.',;:·](?:(?<=[^\W\d_][.':·])(?=[^\W\d_])|(?<=\d[.',;])(?=\d))")
_POSSESSIVE = re.compile(r"'[sS](?<=[^\W\d_]'.)(?!\w)")  # after a digit, the "s" is a separate word
_NUMERALS = re.compile(
    "["
    "\u00b2-\u00b3\u00b9\u00bc-\u00be\u09f4-\u09f9\u0b72-\u0b77\u0bf0-\u0bf2\u0c78-\u0c7e\u0d58-\u0d5e"
    "\u0d70-\u0d78\u0f2a-\u0f33\u1369-\u137c\u17f0-\u17f9\u19da\u2070\u2074-\u2079\u2080-\u2089"
    "\u2150-\u215f\u2189\u2460-\u249b\u24ea-\u24ff\u2776-\u2793\u2cfd\u3192-\u3195\u3220-\u3229"
    "\u3248-\u324f\u3251-\u325f\u3280-\u3289\u32b1-\u32bf\ua830-\ua835"
    "]"
)  # "²", "½", "①": not part of a word in Unicode, but digits to tantivy's tokenizer
# Patterns with large character classes are slow to compile, so that is left until they are used.
_compiled: Callable[[str], re.Pattern[str]] = cache(re.compile)
_LETTER = rf"[^\W_{UNSPACED}]"  # or digit
_IN_WORD = r"(?:[.'’‘＇:·](?<=[^\W\d_].)(?=[^\W\d_])|[.'’‘＇,;](?<=\d.)(?=\d))"
_WORD_PART = rf"(?:{_IN_WORD}(?<!(?={ELISION}).){_LETTER}++|[{MARKS}]++{_LETTER}*+)"
_TOKEN = rf"({_LETTER}++(?>{_WORD_PART}*)|[{UNSPACED}][{MARKS}]*|&)"
# Japanese changes its script between words. More than four Han characters are several words, whose ends are unknown.
_WRITTEN_WORD = (
    rf"{_LETTER}+(?:{_IN_WORD}{_LETTER}+|[{MARKS}]+{_LETTER}*)*|(?<![{HAN}])[{HAN}]{{2,4}}(?![{HAN}])|[{HAN}]"
    rf"|[{HIRAGANA}]+|[{KATAKANA}]+|[{HANGUL}]+|[{THAI}][{THAI}{MARKS}]*|&"
)


@dataclass(frozen=True, slots=True)
class TextTerm:
    """A word or stem. position: its index among all words of the text. start, end: its character offsets."""

    text: str
    position: int
    start: int
    end: int


def prepare_text(text: str) -> str:
    """Rewrite a text so that `word_analyzer` and `stem_analyzer` split it at Unicode word boundaries."""
    text = normalize_scripts(replace_surrogates(text))
    if not text.isascii():
        text = _NUMERALS.sub(" ", text).replace("’", "'").replace("‘", "'").replace("＇", "'")
    text = _POSSESSIVE.sub("", text)
    return _JOINER.sub(lambda match: _JOINER_ESCAPES[match[0]], text)


def escape_joiners(term: str) -> str:
    """Return a term in the form in which tantivy stores it."""
    return term.translate(_ESCAPE_JOINERS)


@cache
def word_analyzer() -> TextAnalyzer:
    """Return the analyzer that splits text into unstemmed words. Its input must come from `prepare_text`."""
    return _base_analyzer().build()


@cache
def stem_analyzer() -> TextAnalyzer:
    """Return the analyzer that drops stop words and stems English words. Its input must come from `prepare_text`."""
    return _base_analyzer().filter(Filter.custom_stopword(list(STOP_WORDS))).filter(Filter.stemmer("english")).build()


def _base_analyzer() -> TextAnalyzerBuilder:
    builder = TextAnalyzerBuilder(Tokenizer.simple()).filter(Filter.remove_long(MAX_TERM_BYTES + 1))
    return builder.filter(Filter.lowercase()).filter(Filter.ascii_fold())


@lru_cache(maxsize=64)  # one search analyses its query about ten times
def words(text: str) -> tuple[TextTerm, ...]:
    """Split a text into normalised words, including stop words."""
    return tuple(_tokenize(text, normalize_word))


@lru_cache(maxsize=64)
def stems(text: str, wanted: Container[str] | None = None) -> tuple[TextTerm, ...]:
    """Split a text into stems. Stop words are left out but keep their positions. wanted: return only these stems."""
    return tuple(_tokenize(text, stem, wanted))


def tokens(text: str) -> list[str]:
    """Split a text like `words`, but return the parts as they are written."""
    return _compiled(_TOKEN).findall(_without_numerals(text))


def match_tokens(text: str) -> Iterator[re.Match[str]]:
    """Yield the `tokens` of a text one by one, with their offsets."""
    return _compiled(_TOKEN).finditer(_without_numerals(text))


def select_tokens(text: str, is_wanted: Callable[[str], bool]) -> Iterator[TextTerm]:
    """Yield some of the `tokens` of a text, with their places."""
    return _tokenize(text, lambda token: token if is_wanted(token) else "")


def split_words(text: str) -> list[str]:
    """Split a query into the words that its writer sees. "l'actrice" and "결혼" are one word, but two `tokens` each."""
    return _compiled(_WRITTEN_WORD).findall(_without_numerals(text))


def _without_numerals(text: str) -> str:
    return text if text.isascii() else _NUMERALS.sub(" ", text)


def _tokenize(text: str, normalize: Callable[[str], str], wanted: Container[str] | None = None) -> Iterator[TextTerm]:
    """Yield the normalised terms of a text with their positions and offsets, or only those in `wanted`.

    Highlighting wants a few terms of a long text, so the loop runs only over those.
    """
    written, offsets = _split(text)
    terms = list(map(normalize, written))
    is_selected = terms if wanted is None else map(wanted.__contains__, terms)
    for position in compress(count(), is_selected):
        if terms[position]:
            yield TextTerm(terms[position], position, offsets[2 * position], offsets[2 * position + 1])


@lru_cache(maxsize=4)  # the title and the body of a hit are searched for stems, and then for forms
def _split(text: str) -> tuple[list[str], list[int]]:
    """Return the tokens, and the start and end of each in one flat list."""
    parts = _compiled(_TOKEN).split(_without_numerals(text))
    return parts[1::2], list(accumulate(map(len, parts)))


@lru_cache(maxsize=65_536)
def normalize_word(token: str) -> str:
    """Remove case, accents and the possessive. Returns "" for a token that is too long."""
    if token.isascii() and token.isalnum() and len(token) <= MAX_TERM_BYTES:  # most are, and the analyzer is slow
        return token.lower()
    return "".join(word_analyzer().analyze(prepare_text(token))).translate(_UNESCAPE_JOINERS)


@lru_cache(maxsize=65_536)
def stem(token: str) -> str:
    """Return the English stem of a token, or "" for a stop word or a token that is too long."""
    return "".join(stem_analyzer().analyze(prepare_text(token))).translate(_UNESCAPE_JOINERS)


def normalize_name(text: str) -> str:
    """Remove case, accents and repeated white space. Authors and unlinked names are compared in this form."""
    return " ".join(_name_analyzer().analyze(replace_surrogates(" ".join(text.split()))))


@cache
def _name_analyzer() -> TextAnalyzer:
    builder = TextAnalyzerBuilder(Tokenizer.whitespace())
    return builder.filter(Filter.lowercase()).filter(Filter.ascii_fold()).build()


def allowed_edits(text: str) -> int:
    """Return how many typos are corrected in a word: 1 or 2 by its length, and 0 for a short word or several words."""
    if " " in text or len(text) < MIN_FUZZY_CHARS:
        return 0
    return 1 if len(text) < 8 else 2


def fuzzy_matches(pattern: str, vocabulary: Iterable[str], edits: int) -> Iterator[str]:
    """Yield the words that have the pattern's first letter and are at most *edits* edits away from it.

    An insertion, a deletion, a substitution and a swap of adjacent letters each count as one edit.
    """
    for candidate, _, _ in process.extract_iter(pattern, vocabulary, scorer=OSA.distance, score_cutoff=edits):
        if candidate[:1] == pattern[:1]:
            yield candidate
