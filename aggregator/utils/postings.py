"""An inverted index in memory, which can read its lists from a file as they are needed."""

from bisect import bisect_left, insort
from collections.abc import Callable, Iterable

Posting = tuple[float, str]  # the time and the id of a story


class Postings(dict[str, list[Posting]]):
    """The stories under each key, sorted.

    read: returns the stored list of a key. load_stories: brings stories that were found here into memory, by id.
    """

    def __init__(
        self,
        read: Callable[[str], list[Posting]] = lambda key: [],
        load_stories: Callable[[Iterable[str]], None] = lambda ids: None,
    ) -> None:
        self._read = read
        self.load_stories = load_stories

    def __missing__(self, key: str) -> list[Posting]:
        return self.setdefault(key, self._read(key))

    def add(self, keys: Iterable[str], posting: Posting) -> None:
        for key in keys:
            insort(self[key], posting)

    def discard(self, keys: Iterable[str], posting: Posting) -> None:
        for postings in map(self.__getitem__, keys):
            position = bisect_left(postings, posting)
            if postings[position : position + 1] == [posting]:
                del postings[position]


def share_postings(read: Callable[[str], list[Posting]]) -> Callable[[str], list[Posting]]:
    """Wrap a function that reads lists, so that all of them have the same object for a story.

    This saves memory if a story is in many of the lists, but makes long lists slower to read.
    """
    shared: dict[Posting, Posting] = {}

    def read_shared(key: str) -> list[Posting]:
        return [shared.setdefault(posting, posting) for posting in read(key)]

    return read_shared
