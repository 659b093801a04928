"""Recognises known people whose name a story misspells by one letter, as in "Ruth Quilfrod"."""

from collections import defaultdict
from collections.abc import Iterable, Iterator

from rapidfuzz.distance import OSA

from aggregator.people.matching.meanings import Meanings
from aggregator.people.resolving.state import StoryState

MIN_NAME_CHARS = 9  # in a shorter name, one letter often makes a different name: "Al Fenn", "Al Penn"


def differs_by_one_edit(text: str, other: str) -> bool:
    """Return whether the texts differ by one inserted, deleted or replaced letter, or by two swapped ones."""
    return OSA.distance(text, other, score_cutoff=1) == 1


class MisspellingFinder:
    """Finds the known person behind a misspelt name."""

    def __init__(self, meanings: Meanings) -> None:
        self._meanings = meanings
        self._people_by_word: defaultdict[str, list[tuple[str, str]]] = defaultdict(list)  # values: (name, id)
        for name, slug in meanings.well_known_names.items():
            for word in _first_and_last_word(name):
                self._people_by_word[word].append((name, slug))

    def find_person(self, name: str, story: StoryState) -> str | None:
        """Return the id of the only person whose name is one edit away from this folded name, or None.

        A person whom the story also names correctly always matches. Any other well-known person matches only in an
        entertainment story, and only if the misspelt word is not a name itself.
        """
        if len(name) < MIN_NAME_CHARS:
            return None
        in_story = (
            slug
            for slug in sorted(story.identified_ids)
            for alias in story.used_aliases[slug]
            if " " in alias and differs_by_one_edit(name, alias)
        )
        if slug := _single_id(in_story):
            return slug
        is_entertainment = story.identified_ids or story.rules.SHOWBIZ_WORDS & story.words
        return _single_id(self._find_well_known(name)) if is_entertainment else None

    def _find_well_known(self, name: str) -> Iterator[str]:
        first, last = _first_and_last_word(name)
        people: list[tuple[str, str]] = []
        if last not in self._meanings.surnames:
            people += self._people_by_word.get(first, ())
        if first not in self._meanings.first_names:
            people += self._people_by_word.get(last, ())
        return (slug for known_name, slug in people if differs_by_one_edit(name, known_name))


def _first_and_last_word(name: str) -> tuple[str, str]:
    return name.partition(" ")[0], name.rpartition(" ")[2]


def _single_id(slugs: Iterable[str]) -> str | None:
    unique = set(slugs)
    return unique.pop() if len(unique) == 1 else None
