"""Word lists that tell first names from ordinary words."""

from collections.abc import Container
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from aggregator.people import english
from aggregator.people.spelling.fold import key
from aggregator.utils.wordlists import load_dictionary, read_list

DATA = Path(__file__).parent.parent / "data"
MIN_GIVEN_NAME_CHARS = 3  # shorter ones prove nothing: "an", "do" and "so" are names too
MIN_COINED_CHARS = 4  # of a word that is made up as a name; a shorter one may be an abbreviation
# Each inflected ending, with what replaces it in the base form.
_INFLECTIONS = (("ies", "y"), ("es", ""), ("s", ""), ("ed", ""), ("ed", "e"), ("d", ""), ("ing", ""), ("ing", "e"))
_INFLECTION_LAST_LETTERS = ("s", "d", "g")


@dataclass(frozen=True)
class Vocabulary:
    """Sets of folded words (lower case, no accents).

    given: first names.
    gazetteer_first_names: the first names of known people. Some are also words ("Apple", "Sierra").
    ordinary: the base forms of words that occur in headlines and in the names of places, outlets and works.
    non_person_names: the full names of fictional characters, outlets, brands and places.
    """

    given: frozenset[str]
    gazetteer_first_names: Container[str]
    ordinary: frozenset[str]
    non_person_names: frozenset[str]

    def is_given(self, word: str) -> bool:
        """Return whether the word is a first name and rarely anything else."""
        is_word = word in self.ordinary or word in english.COMMON_WORDS
        return word in self.given and len(word) >= MIN_GIVEN_NAME_CHARS and not is_word

    def may_be_given(self, word: str) -> bool:
        """Return whether the word can be a first name, even if it has other meanings ("Grace", "Paris")."""
        return (word in self.given or word in self.gazetteer_first_names) and word not in english.FUNCTION_WORDS

    def is_ordinary(self, word: str) -> bool:
        """Return whether the word, or its base form, is an ordinary word that is rarely part of a name."""
        if word in self.ordinary or word in english.FUNCTION_WORDS:
            return True
        if not word.endswith(_INFLECTION_LAST_LETTERS):
            return False
        return any(base in self.ordinary and base not in english.FUNCTION_WORDS for base in _possible_base_forms(word))


def _possible_base_forms(word: str) -> list[str]:
    """Undo the inflection in words such as "splits", "splitting", "dated" and "stories"."""
    base_forms = []
    for ending, replacement in _INFLECTIONS:
        if word.endswith(ending) and len(word) > len(ending) + 2:
            stem = word[: -len(ending)]
            base_forms.append(stem + replacement)
            if ending in ("ed", "ing") and stem[-1] == stem[-2]:  # a doubled consonant
                base_forms.append(stem[:-1])
    return base_forms


def is_dictionary_word(word: str) -> bool:
    """Return whether a folded word is in an English dictionary.

    Unlike `Vocabulary.is_ordinary`, this covers rare words.
    """
    return word in load_dictionary()


def load_vocabulary(gazetteer_first_names: Container[str] = frozenset()) -> Vocabulary:
    """Combine the word lists in data/ with a gazetteer's first names."""
    return Vocabulary(
        _read_words("given_names.txt"),
        gazetteer_first_names,
        _read_words("ordinary_words.txt"),
        _read_non_person_names(),
    )


@cache
def _read_words(file_name: str) -> frozenset[str]:
    """Return the set of words in a data file.

    The files hold words that are already folded, since folding 9,000 of them would slow every start.
    """
    return frozenset(word for line in read_list(DATA / file_name) for word in line.split())


@cache
def _read_non_person_names() -> frozenset[str]:
    return frozenset(map(key, read_list(DATA / "not_names.txt")))
