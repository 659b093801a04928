"""Finds the duplicates that a search shows because they match and their originals don't."""

from aggregator.index import Index, Search
from aggregator.model import Story
from aggregator.query.nodes import Exact, Node, Preferring, all_of, conditions, match_ids, wanted_values
from aggregator.query.states import COPY

MAX_COPIES = 500  # that are compared with their originals, the newest


def names_source(query: Node) -> bool:
    """Whether the query asks for something in which a copy usually differs from its original."""
    return any(wanted_values(query, "site", "author", "section"))


def find_stand_ins(index: Index, query: Node) -> tuple[str, ...]:
    """The id of the earliest matching copy of each original that doesn't match.

    No copy brings back what was withdrawn from its original, or corrected in it.
    """
    query = all_of(*(part.part if isinstance(part, Preferring) else part for part in conditions(query)))  # no scores
    hits = index.search(Search(all_of(query, Exact("is", COPY)), "newest", MAX_COPIES, deduplicated=False)).hits
    copies = {hit.story.duplicate_of: hit.story for hit in hits if hit.story.duplicate_of}
    if not copies:
        return ()
    for original in index.scan_fields(all_of(match_ids(copies), query), ("id",)):
        del copies[original["id"]]
    originals = [story for story in index.get(list(copies)) if story and not story.is_withdrawn]
    return tuple(copies[story.id].id for story in originals if _corrections(story) <= _corrections(copies[story.id]))


def _corrections(story: Story) -> set[tuple[str, str]]:
    return {(correction.kind, correction.value) for correction in story.corrections}
