"""Carries the record of a watch's digests over a change of its people, so that no story is lost or repeated.

Each query of a watch has a series of its own, with its own record. The days on which the watch had an earlier query are
therefore missing in that of the current one.
"""

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, timedelta

from aggregator.digest import DigestStore, gather
from aggregator.digest.chosen import ChosenPerson, match_chosen
from aggregator.digest.contents.changes import find_changes
from aggregator.digest.memory import ReportedIds, has_news
from aggregator.digest.selection import LATE_DAYS
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.query.nodes import Node, Not, all_of, any_of
from aggregator.utils.days import Clock
from aggregator.watch.query.chosen_people import list_chosen
from aggregator.watch.query.parsing import WatchQuery, WatchQueryParser
from aggregator.watch.store import list_earlier_versions
from aggregator.watch.watch import Watch


@dataclass(frozen=True, slots=True)
class _EarlierSeries:
    """What the digests of an earlier query of a watch have reported.

    records: by day. shared: matches what its query found of the people whom the watch still has.
    """

    records: dict[date, ReportedIds]
    shared: Node


def inherit_records(
    index: Index, store: DigestStore, watch: Watch, parser: WatchQueryParser, clock: Clock, day: date
) -> DigestStore:
    """Return the store with the records that the watch's earlier queries have for the LATE_DAYS before a day.

    They count only for the people who are in both queries. The others' stories of those days are marked as omitted, so
    that the past week of somebody who was added doesn't arrive as late stories.
    """
    versions = list_earlier_versions(index, watch)
    if not versions:
        return store
    query = parser.parse_watch(watch)
    days = [day - timedelta(days=ago) for ago in range(1, LATE_DAYS + 1)]
    all_series = _load_series(store, versions, parser, list_chosen(query, parser.gazetteer(), clock.now), days)
    own_records = store.load_records(days)
    inherited = {}
    for earlier_day in days:
        candidates = [series for series in all_series if earlier_day in series.records]
        # As with one query, the first digest of a day that has news is the one on record.
        with_news = [series for series in candidates if has_news(series.records[earlier_day])]
        if with_news or (candidates and earlier_day not in own_records):
            series = (with_news or candidates)[0]
            others = _list_other_ids(index, query, series.shared, clock, earlier_day)
            shown_since = {id: use for id, use in own_records.get(earlier_day, {}).items() if use != "omitted"}
            inherited[earlier_day] = dict.fromkeys(others, "omitted") | series.records[earlier_day] | shown_since
    return replace(store, inherited=inherited)


def find_empty_days(index: Index, store: DigestStore, watch: Watch, days: Sequence[date]) -> set[date]:
    """Return those of the days on which a watch sent nothing because the query that it had then found nothing."""
    records: dict[date, ReportedIds] = {}
    for version in list_earlier_versions(index, watch):
        records |= _store_of(store, version).load_records(days)
    return {day for day, ids in records.items() if not has_news(ids)}


def _store_of(store: DigestStore, version: Watch) -> DigestStore:
    return replace(store, watch=(version.name, version.query), timezone=version.timezone)


def _load_series(
    store: DigestStore,
    versions: Sequence[Watch],
    parser: WatchQueryParser,
    chosen: Collection[ChosenPerson],
    days: Sequence[date],
) -> list[_EarlierSeries]:
    """Return those earlier series that have a record of one of the days and share a person, oldest first."""
    all_series = []
    for version in versions if chosen else ():
        records = _store_of(store, version).load_records(days)
        if not records:
            continue
        with suppress(BadInput):  # the query may name somebody who has left the list of people since
            query = parser.parse_watch(version)
            earlier = list_chosen(query, parser.gazetteer(), parser.now)
            if shared := [person for person in earlier if any(map(person.overlaps, chosen))]:
                all_series.append(_EarlierSeries(records, all_of(query.node, any_of(map(match_chosen, shared)))))
    return all_series


def _list_other_ids(index: Index, query: WatchQuery, shared: Node, clock: Clock, day: date) -> set[str]:
    """Return the ids of a day's stories and changes that the query matches, and that are not shared."""
    others = gather(index, day, clock, query=all_of(query.node, Not(shared)))
    return {*others.story_ids, *(change.key for change in find_changes(index, others))}
