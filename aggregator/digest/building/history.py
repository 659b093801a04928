"""Finds out whether a digest leaves history out, so that it can say so."""

from dataclasses import replace
from zoneinfo import ZoneInfo

from aggregator.digest.contents.edition import Edition
from aggregator.digest.selection import HISTORY, PROMOTION
from aggregator.index.base import Index, Search
from aggregator.index.query.nodes import Between, Node, Not, all_of
from aggregator.search.event_stories import NOT_WITHDRAWN


def has_history(index: Index, query: Node) -> bool:
    """Return whether the query matches a story that is left out of digests only because it is history."""
    return index.search(Search(all_of(query, HISTORY, Not(PROMOTION), NOT_WITHDRAWN), limit=0)).total > 0


def note_history(index: Index, edition: Edition, scope: Node) -> Edition:
    """Return the edition with the fields on history filled in. scope: the query for its people and its watch."""
    days = Between(edition.start, edition.until, zone=ZoneInfo(edition.timezone))
    omits_history = has_history(index, all_of(days, scope))
    return replace(edition, omits_history=omits_history, has_only_history=omits_history and not edition.stories)
