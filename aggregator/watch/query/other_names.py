"""Resolves the names in the fields of a watch that the gazetteer doesn't have as they are written."""

from collections.abc import Callable, Collection

from aggregator.index import Index
from aggregator.index.query.nodes import Node
from aggregator.index.query.unknown_names import is_full_name, match_name_as_printed
from aggregator.people import Gazetteer
from aggregator.search.names.lookup import find_unlisted_name, match_listed_name, remove_possessive
from aggregator.search.names.namesakes import offer_id


class OtherNames:
    """Serves one query. `unlisted_names` collects the names for `Watch.unlisted_names`.

    saved_names: those of a stored watch, which outlive their stories.
    index: for a new query, which may have any name that a story prints. A stored one must not ask it. Otherwise the
        watch of a removed alias or person would fall silent, instead of reporting its fault.
    """

    def __init__(self, gazetteer: Callable[[], Gazetteer], saved_names: Collection[str], index: Index | None) -> None:
        self.unlisted_names: set[str] = set()
        self._refused_names: set[str] = set()
        self._gazetteer = gazetteer
        self._saved_names = saved_names
        self._index = index

    def match(self, name: str, is_about: bool) -> Node | None:
        """Return the query for a name, or None if it is refused. The stories in the index never change that query."""
        if is_full_name(name):  # a story may print it later
            return match_name_as_printed(name, is_about=is_about)
        if listed := match_listed_name(name, self._gazetteer(), is_about=is_about):
            return listed
        if name not in self._saved_names and not self._is_printed(name):
            self._refused_names.add(name)
            return None
        self.unlisted_names.add(name)
        return match_name_as_printed(remove_possessive(name), is_about=is_about)

    def offer_ids(self, refusal: str) -> str:
        """Return the message that refuses the query, with an id to use in place of each refused word."""
        for name in sorted(self._refused_names):
            refusal = offer_id(refusal, name, self._gazetteer(), self._index)
        return refusal

    def _is_printed(self, name: str) -> bool:
        return self._index is not None and find_unlisted_name(name, self._gazetteer(), self._index) is not None
