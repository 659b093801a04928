"""Suggests a known person for an unknown name: a misspelling, another form of the first name, or a married name."""

from collections import defaultdict
from collections.abc import Iterator
from itertools import islice

from rapidfuzz import fuzz, process

from aggregator.people.gazetteer import Gazetteer
from aggregator.people.matching.names import given_name, split_name, surname
from aggregator.people.spelling.fold import fold_names, key, single_spaced
from aggregator.people.unknown.guess import Guess

__all__ = ["Guess", "SimilarNames"]

MIN_SIMILARITY = 80.0  # 0..100, for a misspelling; applies to the whole name and to each word
MAX_CANDIDATES = 10  # names that are compared word by word
SHARED_PREFIX_CHARS = 3  # "Dan" and "Daniel"
MAX_NAME_CHARS = 100  # no name in the gazetteer is longer


class SimilarNames:
    """An index of the known people by full name, first name and surname."""

    def __init__(self, gazetteer: Gazetteer) -> None:
        self._gazetteer = gazetteer
        self._id_by_name: dict[str, str] = {}
        self._ids_by_surname: defaultdict[str, list[str]] = defaultdict(list)
        self._ids_by_first_name: defaultdict[str, list[str]] = defaultdict(list)
        outlines = gazetteer.outlines.values()
        folded_names = iter(fold_names([name for outline in outlines for name in outline.names]))
        for outline in outlines:
            for name in map(single_spaced, islice(folded_names, len(outline.names))):
                if " " in name:
                    self._id_by_name.setdefault(name, outline.slug)
            first_name, last_name = split_name(outline.names[0])
            self._ids_by_surname[last_name].append(outline.slug)
            self._ids_by_first_name[first_name].append(outline.slug)

    def guess(self, name: str) -> Guess | None:
        """The known person that the name probably refers to, or None."""
        query = key(name[:MAX_NAME_CHARS])
        similar = process.extract(
            query, self._id_by_name.keys(), scorer=fuzz.ratio, limit=MAX_CANDIDATES, score_cutoff=MIN_SIMILARITY
        )
        for known_name, _, _ in similar:
            if _all_words_are_similar(query, known_name):
                return Guess(self._id_by_name[known_name], f"like {known_name!r}")
        return next(self._guess_from_name_parts(given_name(query), surname(query)), None)

    def _guess_from_name_parts(self, first_name: str, last_name: str) -> Iterator[Guess]:
        """People with a longer or shorter form of the first name, then those whose relative has the surname."""
        if not first_name or not last_name:
            return
        for slug in self._ids_by_surname[last_name]:
            prefix = given_name(self._gazetteer.person(slug).name)[:SHARED_PREFIX_CHARS]
            if len(prefix) == SHARED_PREFIX_CHARS and first_name.startswith(prefix):
                yield Guess(slug, "another form of the first name")
        for slug in self._ids_by_first_name[first_name]:
            relatives = (self._gazetteer.person(other).name for other in sorted(self._gazetteer.linked(slug)))
            if last_name in map(surname, relatives):
                yield Guess(slug, "the surname of a relative")


def _all_words_are_similar(name: str, other: str) -> bool:
    """Compared by word, so that a long surname does not make "ida umber" a misspelling of "linda umber"."""
    words, other_words = name.split(), other.split()
    return len(words) == len(other_words) and all(
        fuzz.ratio(word, other_word) >= MIN_SIMILARITY for word, other_word in zip(words, other_words, strict=True)
    )
