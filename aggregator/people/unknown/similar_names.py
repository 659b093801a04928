"""Suggests a known person for an unknown name: a misspelling, another form of the first name, or a married name."""

from collections import defaultdict
from collections.abc import Callable, Iterator

from rapidfuzz import fuzz, process

from aggregator.people.gazetteer import Gazetteer
from aggregator.people.matching.names import given_name, surname
from aggregator.people.spelling.fold import key
from aggregator.people.unknown.guess import Guess

__all__ = ["Guess", "SimilarNames"]

MIN_SIMILARITY = 80.0  # 0..100, for a misspelling; applies to the whole name and to each word
MAX_CANDIDATES = 10  # names that are compared word by word
SHARED_PREFIX_CHARS = 3  # "Dan" and "Daniel"
MAX_NAME_CHARS = 100  # no name in the gazetteer is longer


class SimilarNames:
    """Compares a name with the full names, first names and surnames of the known people."""

    def __init__(self, gazetteer: Gazetteer) -> None:
        self._gazetteer = gazetteer
        self._names = [name for name in gazetteer.ids_by_name if " " in name]
        self._lines = "\n".join(("", *self._names, ""))
        self._by_first_word: dict[str, list[str]] = defaultdict(list)
        for name in self._names:
            self._by_first_word[name.partition(" ")[0]].append(name)
        self._first_words = list(self._by_first_word)

    def guess(self, name: str) -> Guess | None:
        """Return a guess at the known person that the name probably refers to, or None."""
        query = key(name[:MAX_NAME_CHARS])
        by_parts = self._guess_from_name_parts(given_name(query), surname(query))
        return self._guess_misspelling(query) or next(by_parts, None)

    def _guess_misspelling(self, query: str) -> Guess | None:
        if not self._has_similar_name(query):
            return None
        similar = process.extract(
            query, self._names, scorer=fuzz.ratio, limit=MAX_CANDIDATES, score_cutoff=MIN_SIMILARITY
        )
        for known_name, _, _ in similar:
            for slug in self._gazetteer.ids_by_name[known_name]:
                is_own_name = known_name in (key(alias.text) for alias in self._gazetteer.entries[slug].aliases)
                if is_own_name and _all_words_are_similar(query, known_name):  # not that of a couple or a group
                    return Guess(slug, f"like {known_name!r}")
        return None

    def _has_similar_name(self, query: str) -> bool:
        """Return whether any name is similar in all words. Few are, and the first word rules most out quickly."""
        first_word = query.partition(" ")[0]
        words = process.extract(
            first_word, self._first_words, scorer=fuzz.ratio, limit=None, score_cutoff=MIN_SIMILARITY
        )
        return any(_all_words_are_similar(query, name) for word, _, _ in words for name in self._by_first_word[word])

    def _guess_from_name_parts(self, first_name: str, last_name: str) -> Iterator[Guess]:
        """Yield guesses at known people who share the surname or the first name.

        People with the surname and a longer or shorter form of the first name come first. Then come those with the
        first name and a relative who has the surname.
        """
        if not first_name or not last_name:
            return
        for slug in self._find_people(surname, last_name):
            prefix = given_name(self._gazetteer.person(slug).name)[:SHARED_PREFIX_CHARS]
            if len(prefix) == SHARED_PREFIX_CHARS and first_name.startswith(prefix):
                yield Guess(slug, "another form of the first name")
        for slug in self._find_people(given_name, first_name):
            relatives = (self._gazetteer.person(other).name for other in sorted(self._gazetteer.linked(slug)))
            if last_name in map(surname, relatives):
                yield Guess(slug, "the surname of a relative")

    def _find_people(self, get_part: Callable[[str], str], part: str) -> list[str]:
        """Return the ids of the people whose main name has this first name or surname, as `get_part` extracts it.

        A scan is faster than splitting all names, because only a few guesses follow each change of the gazetteer.
        """
        slugs = (slug for name in self._find_names(part) for slug in self._gazetteer.ids_by_name[name])
        return [slug for slug in slugs if get_part(self._gazetteer.outlines[slug].names[0]) == part]

    def _find_names(self, part: str) -> Iterator[str]:
        """Yield the names that contain a text. To search them as one string takes a third of the time of a loop."""
        end = 0
        while (position := self._lines.find(part, end)) >= 0:
            start, end = self._lines.rindex("\n", 0, position) + 1, self._lines.index("\n", position)
            yield self._lines[start:end]


def _all_words_are_similar(name: str, other: str) -> bool:
    """Return whether each word of a name is similar to the word at the same position in the other.

    They are compared by word, so that a long surname does not make "ida umber" a misspelling of "linda umber".
    """
    words, other_words = name.split(), other.split()
    return len(words) == len(other_words) and all(
        fuzz.ratio(word, other_word) >= MIN_SIMILARITY for word, other_word in zip(words, other_words, strict=True)
    )
