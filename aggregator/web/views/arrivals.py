"""Finds the stories that have arrived since a time, such as a reader's last visit.

No index can search by `first_seen`. But a story's date tells whether it is new, unless it is close to that time or
before it. So only those stories are looked at, and only if they have been fetched since.

A story that an hourly crawl finds late is new, and a recheck makes nothing new.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Self

from aggregator.index import Index
from aggregator.index.query.nodes import Between, Node, Not, all_of, any_of, match_ids
from aggregator.index.query.visibility import NOT_HISTORY
from aggregator.revisions.merge import MAX_DATE_ERROR
from aggregator.watch.alerts.detection import MAX_AGE, MAX_BACKLOG_AGE
from aggregator.watch.alerts.event_loader import EventLoader
from aggregator.web.context import AppContext

ARRIVALS_TTL_S = 60
_FIELDS = ("id", "site", "published", "first_seen", "fetches")


@dataclass(frozen=True, slots=True)
class _Arrival:
    """When and how a story came into the index."""

    id: str
    site: str
    published: datetime | None
    first_seen: datetime
    is_imported: bool

    @classmethod
    def from_fields(cls, fields: Mapping[str, Any]) -> Self:
        published = fields.get("published")
        return cls(
            id=fields["id"],
            site=fields["site"],
            published=datetime.fromisoformat(published) if published else None,
            first_seen=datetime.fromisoformat(fields["first_seen"]),
            is_imported=any(fetch.get("source") == "import" for fetch in fields.get("fetches") or ()),
        )


def match_arrivals(context: AppContext, since: datetime) -> Node:
    """Return a query for the stories that were first seen since a time, without old ones that came in bulk."""
    return context.cache.get_or_set(("arrivals", since), ARRIVALS_TTL_S, lambda: _build_query(context.index, since))


def _build_query(index: Index, since: datetime) -> Node:
    is_undated = Not(Between())
    has_doubtful_date = any_of((Between(since - MAX_AGE, since + MAX_DATE_ERROR), is_undated))
    candidates = index.scan_fields(all_of(has_doubtful_date, Between(since, None, "fetched"), NOT_HISTORY), _FIELDS)
    crawls = EventLoader(index)
    new = [arrival.id for arrival in map(_Arrival.from_fields, candidates) if _is_new(arrival, since, crawls)]
    surely_new = Between(since + MAX_DATE_ERROR, None)
    return any_of((surely_new, match_ids(sorted(new)))) if new else surely_new


def _is_new(arrival: _Arrival, since: datetime, crawls: EventLoader) -> bool:
    """Return whether a story counts as having newly arrived since a time.

    An old story is new only if a crawl of a known site has found it late, as after an outage.
    """
    if arrival.first_seen < since:
        return False
    published = arrival.published
    if published and (published >= since or arrival.first_seen - published <= MAX_BACKLOG_AGE):
        return True
    if arrival.is_imported:
        return False
    first_crawl = crawls.first_crawl(arrival.site, since - MAX_AGE)
    return first_crawl is not None and first_crawl < (published or since)
