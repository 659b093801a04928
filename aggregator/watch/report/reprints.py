"""Finds the reprints among some stories. A reprint is a duplicate at another outlet than its original's."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace

from aggregator.index import Index, Search
from aggregator.index.query.nodes import Exact, all_of, match_ids
from aggregator.index.query.states import COPY
from aggregator.index.query.visibility import including_hidden
from aggregator.model import Story
from aggregator.search.stand_ins import Matches

COPIES_PER_PAGE = 500


@dataclass(frozen=True, slots=True)
class Reprint:
    """A duplicate at another outlet than its original's, with the names of both. The story may lack its text."""

    story: Story
    outlet: str
    original_outlet: str


@dataclass(frozen=True)
class ReprintFinder:
    """Finds reprints. It compares outlets by name, because one may have several sites.

    outlet: gives the name of a site's outlet.
    """

    index: Index
    outlet: Callable[[str], str]
    _original_sites: dict[str, str] = field(default_factory=dict)  # by the id of the original

    def find(self, stories: Matches, *, are_whole: bool = False) -> Iterator[Reprint]:
        """Yield the reprints that match a query, newest first, apart from those that count as its stories.

        are_whole: read the whole stories, and not only their headlines.
        """
        copies = all_of(stories.query, Exact("is", COPY))
        search = Search(copies, "newest", COPIES_PER_PAGE, deduplicated=False)
        if not are_whole:
            search = replace(search, headlines_only=True, extra_fields=("duplicate_of",))
        while True:
            page = self.index.search(search)
            yield from self._select([hit.story for hit in page.hits if hit.story.id not in stories.stand_ins])
            if page.next is None:
                return
            search = replace(search, after=page.next)

    def _select(self, copies: list[Story]) -> Iterator[Reprint]:
        self._load_sites(story.duplicate_of for story in copies)
        for story in copies:
            original_site = self._original_sites.get(story.duplicate_of or "")
            if original_site is None:  # it has just been deleted, and the next grouping picks another original
                continue
            outlet, original_outlet = self.outlet(story.site), self.outlet(original_site)
            if outlet != original_outlet:
                yield Reprint(story, outlet, original_outlet)

    def _load_sites(self, original_ids: Iterable[str | None]) -> None:
        missing = sorted({id for id in original_ids if id and id not in self._original_sites})
        if not missing:
            return
        originals = including_hidden(match_ids(missing))
        search = Search(originals, "newest", len(missing), deduplicated=False, headlines_only=True)
        self._original_sites.update((hit.story.id, hit.story.site) for hit in self.index.search(search).hits)
