"""Known people whose names a story misspells by one letter: "Ruth Quilfrod"."""

from collections import defaultdict
from collections.abc import Iterable, Iterator

from rapidfuzz.distance import OSA

from aggregator.people.matching.meanings import Meanings
from aggregator.people.resolving.reading import Reading

SHORTEST = 9  # letters and spaces of a name: one letter makes another name of a shorter one ("Al Fenn", "Al Penn")


def is_slip(one: str, other: str) -> bool:
    """Whether the texts differ by one inserted, deleted or replaced letter, or by two swapped ones."""
    return OSA.distance(one, other, score_cutoff=1) == 1


class Slips:
    """Who is meant by a name that nobody bears."""

    def __init__(self, meanings: Meanings) -> None:
        self._meanings = meanings
        self._alike: defaultdict[str, list[tuple[str, str]]] = defaultdict(list)
        for name, slug in meanings.known.items():
            for part in (name.partition(" ")[0], name.rpartition(" ")[2]):
                self._alike[part].append((name, slug))

    def meant(self, name: str, story: Reading) -> str | None:
        """The id of the one person whose name this nearly is.

        Whoever the story names rightly, too, is meant for sure. Anybody else is only in a story of show business, and
        only if the part that is written otherwise is no name by itself.
        """
        if len(name) < SHORTEST:
            return None
        named = ((used, slug) for slug in sorted(story.anchored) for used in story.used[slug])
        if slug := _only(slug for used, slug in named if " " in used and is_slip(name, used)):
            return slug
        is_show = bool(story.anchored or story.rules.SHOWBIZ_WORDS & story.words)
        first, last = name.partition(" ")[0], name.rpartition(" ")[2]
        return _only(self._near(name, first, last)) if is_show else None

    def _near(self, name: str, first: str, last: str) -> Iterator[str]:
        if last not in self._meanings.surnames:
            yield from (slug for known, slug in self._alike.get(first, ()) if is_slip(name, known))
        if first not in self._meanings.given:
            yield from (slug for known, slug in self._alike.get(last, ()) if is_slip(name, known))


def _only(slugs: Iterable[str]) -> str | None:
    found = set(slugs)
    return found.pop() if len(found) == 1 else None
