"""Which words of a query may be a name, and which known name a misspelt one is similar to."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import pairwise

from rapidfuzz import fuzz, process

from aggregator.index.query.analysis import fuzzy_matches
from aggregator.people import english
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.vocabulary import load_vocabulary
from aggregator.search.words.topics import find_topic
from aggregator.utils.wordlists import load_dictionary

# Similarities are from 0 to 100.
MIN_NAME_SIMILARITY = 84.0  # of a misspelt name as a whole
MIN_WORD_SIMILARITY = 65.0  # of each of its words
MIN_REST_SIMILARITY = 60.0  # of the other words, if one is correct and the others start correctly ("tom cruz")
MIN_EACH_SIMILARITY = 70.0  # of each word, if none is correct but all start correctly
MIN_SINGLE_SIMILARITY = 80.0  # of a name of one word, which must also start with the same letter
MIN_CANDIDATE_SIMILARITY = 76.0  # of a name that is then compared word by word
MAX_CANDIDATES = 16  # names that are compared word by word
MIN_SINGLE_CHARS = 5  # a shorter single word is never a misspelt name
MAX_NAME_WORDS = 4  # in a misspelt name


def candidate_ranges(forms: Sequence[str], fixed: Collection[int], sure: Collection[int]) -> Iterator[tuple[int, int]]:
    """Yield the ranges [start, end) of words that may be a misspelt name, the longest first.

    fixed: positions of the words in recognised names of several words.
    sure: positions of one-word names, which may be part of a longer misspelt name ("kim kardashain").
    """
    for size in range(MAX_NAME_WORDS, 0, -1):
        for start in range(len(forms) - size + 1):
            positions = range(start, start + size)
            unresolved = [
                position
                for position in positions
                if position not in sure and forms[position] and forms[position] not in english.FUNCTION_WORDS
            ]
            if (
                unresolved
                and not any(position in fixed for position in positions)
                and (size > 1 or len(forms[start]) >= MIN_SINGLE_CHARS)
            ):
                yield start, start + size


def extended_ranges(forms: Sequence[str], names: Sequence[tuple[int, int]]) -> Iterator[tuple[int, int]]:
    """Yield the ranges that add one word to a recognised name, and may be a longer misspelt name.

    An example is "milly bobby brown". The added word is never an ordinary one.
    names: the ranges [start, end) of the recognised names of several words.
    """
    taken = {*range(start, end) for start, end in names}
    for start, end in names:
        for added in (start - 1, end):
            is_free = 0 <= added < len(forms) and added not in taken
            if is_free and not is_ordinary(forms[added]) and forms[added] not in english.FUNCTION_WORDS:
                yield min(start, added), max(end, added + 1)


class MisspellingIndex:
    """Finds the normalised names that misspelt words may mean.

    Only names with as many words and a matching initial are compared: about 5,000 of 60,000.
    """

    def __init__(self, names: Collection[str]) -> None:
        self._names = names
        self._by_initial: dict[tuple[int, str], list[str]] = {}

    def find(self, written: str) -> Iterator[str]:
        """Yield the names of which these normalised words may be a misspelling, the most similar first."""
        spaces, last_word_start = written.count(" "), written.rfind(" ") + 1
        candidates = self._with_initial(spaces, written[0])
        if last_word_start:
            candidates = [*candidates, *self._with_initial(spaces, f" {written[last_word_start]}")]
        scored = process.extract(
            written, candidates, scorer=fuzz.ratio, limit=MAX_CANDIDATES, score_cutoff=MIN_CANDIDATE_SIMILARITY
        )
        similarities = {name: similarity for name, similarity, _ in scored}  # a name may be there twice
        return (name for name, similarity in similarities.items() if _is_misspelling(written, name, similarity))

    def _with_initial(self, spaces: int, letter: str) -> list[str]:
        """Return the names that have this many spaces and start with this letter.

        If the letter has a space before it, as in " x", return those with a later word that starts with it.
        """
        names = self._by_initial.get((spaces, letter))
        if names is None:
            is_first = len(letter) == 1
            matching = (name for name in self._names if (name[0] == letter if is_first else letter in name))
            names = self._by_initial[spaces, letter] = [name for name in matching if name.count(" ") == spaces]
        return names


def _is_misspelling(written: str, spelling: str, similarity: float) -> bool:
    """Return whether the written name is a misspelling of a known spelling, comparing them word by word."""
    pairs = list(zip(written.split(), spelling.split(), strict=True))
    if len(pairs) == 1:
        return similarity >= MIN_SINGLE_SIMILARITY and not is_ordinary(written)
    word_similarities = [fuzz.ratio(*pair) for pair in pairs]
    begins_alike = all(typed_word[:2] == name_word[:2] for typed_word, name_word in pairs)
    is_close = min(word_similarities) >= (MIN_REST_SIMILARITY if 100 in word_similarities else MIN_EACH_SIMILARITY)
    is_partly_right = begins_alike and is_close and (100 in word_similarities or not is_ordinary(written))
    return is_partly_right or (similarity >= MIN_NAME_SIMILARITY and min(word_similarities) >= MIN_WORD_SIMILARITY)


def resembles_name_word(word: str, names: Iterable[str]) -> bool:
    """Return whether a normalised word is a part of one of these names. A longer word may have one typo."""
    text = " \n ".join(names)
    if f" {word} " in f" {text} ":
        return True
    return len(word) >= MIN_SINGLE_CHARS and any(fuzzy_matches(word, text.split(), edits=1))


def is_ordinary(name: str) -> bool:
    """Return whether every word of a normalised name is also an ordinary word."""
    words = load_vocabulary()
    return all(word in english.COMMON_WORDS or words.is_ordinary(word) or _is_topic_word(word) for word in name.split())


def is_given_name(word: str) -> bool:
    """Return whether a normalised word is a first name."""
    return word in load_vocabulary().given


def is_in_full_name(words: Sequence[str], at: int) -> bool:
    """Return whether the word at this position belongs to a pair of a first name and a possible surname."""
    pairs = pairwise(map(key, words[max(0, at - 1) : at + 2]))
    return any(is_given_name(first) and not is_ordinary(first) and not is_ordinary(last) for first, last in pairs)


def looks_like_full_name(words: Sequence[str], surnames: Collection[str]) -> bool:
    """Return whether the words may be somebody's full name.

    A word from the dictionary must also be known as a name, or be capitalised.
    """
    forms = list(map(key, words))
    if not 1 < len(words) <= MAX_NAME_WORDS or any(map(str.isdigit, "".join(forms))):
        return False
    if forms[0] in english.FUNCTION_WORDS or forms[-1] in english.FUNCTION_WORDS or any(map(_is_topic_word, forms)):
        return False
    is_rare_first = is_given_name(forms[0]) or not is_dictionary_word(forms[0])
    is_rare_last = not is_dictionary_word(forms[-1]) or (len(words) == 2 and forms[-1] in surnames)
    if len(words) == 2 and words[0][0].isupper() and words[1][0].isupper():
        return is_rare_first or is_rare_last
    return is_rare_first and is_rare_last


def is_dictionary_word(word: str) -> bool:
    """Return whether a normalised word is in the dictionary, or has a meaning other than a name."""
    return word in load_dictionary() or is_ordinary(word)


def stands_apart(forms: Sequence[str], at: int) -> bool:
    """Return whether a first name has no surname after it, or a surname has no first name before it."""
    if not is_given_name(forms[at]):
        return at == 0 or not is_given_name(forms[at - 1])
    after = forms[at + 1] if at + 1 < len(forms) else ""
    return not after or is_given_name(after) or is_ordinary(after) or after in english.FUNCTION_WORDS


def _is_topic_word(word: str) -> bool:
    return find_topic((word,), 0) is not None
