"""Resolves the names in the fields of a watch that the gazetteer doesn't have as they are written."""

from collections.abc import Callable, Collection

from aggregator.index import Index
from aggregator.index.query.nodes import And, Constant, Exact, Node, Not, Or, any_of, map_children
from aggregator.index.query.unknown_names import is_full_name, match_name_as_printed
from aggregator.people import Gazetteer
from aggregator.search.names.korean_names import find_respelled_ids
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


def keep_respelled_subjects(node: Node, gazetteer: Callable[[], Gazetteer]) -> Node:
    """Let each `about:` of an unlisted spelling also accept the listed person for whom the tagger takes it.

    A story must still print the spelling, because the watch may be meant for a namesake.
    """
    match node:
        case And((Or((Exact("name", name), _)) as printed, Constant(subject))):  # from `match_about_unknown_name`
            if ids := find_respelled_ids(name, gazetteer()):
                about = any_of(Exact("about", id) for id in ids)
                # The double negation keeps alerts and reports from taking the person for one whom the watch follows.
                return And((printed, Constant(Or((subject, Not(Not(about)))), 0)))
        case And() | Or() | Not():
            return map_children(node, lambda child: keep_respelled_subjects(child, gazetteer))
    return node
