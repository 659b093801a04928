"""Composes the general digest from the current index, for the web pages of several days or of an unsent one."""

from collections.abc import Collection
from dataclasses import replace
from datetime import date
from math import ceil

from aggregator.config.settings import DEFAULT_DIGEST_EVENTS
from aggregator.digest.building.updates import update_edition
from aggregator.digest.contents.edition import Edition
from aggregator.digest.editing.applying import apply_edits, find_edits
from aggregator.digest.selection import NEWS, DayStories, ExportedDays, SeveralDays, TopEvents, gather, period_query
from aggregator.digest.service import DigestService
from aggregator.index import Search
from aggregator.index.base import MAX_BUCKETS, Index
from aggregator.index.query.nodes import Exact, all_of, any_of
from aggregator.search.event_stories import NOT_WITHDRAWN
from aggregator.search.ranking.candidates import DAY_BUDGET, ReadingBudget, choose_candidates, estimate_weights
from aggregator.search.ranking.reader import DEFAULT_READER, ReaderProfile
from aggregator.utils.days import Clock

MAX_FOLLOWED_CANDIDATES = 30


def compose_live(digests: DigestService, day: date) -> Edition:
    """Return the digest of all stories of a day."""
    composer = digests.composer
    edition = composer.build_edition(_gather(digests, day), composer.make_reader())
    return _add_public_edits(digests, edition)


def compose_top_events(
    digests: DigestService, day: date, followed: Collection[str], first_day: date | None = None
) -> Edition:
    """Return a digest of the likely top events alone. It has no stories by celebrity, which take most of the time.

    followed: the ids of people who get a section of their own. first_day: makes the digest cover several days.
    """
    composer, max_events = digests.composer, digests.config.digest_events
    reader = composer.make_reader(followed)
    leading = find_top_events(digests.index, day, digests.clock, reader, first_day, max_events=max_events)
    stories = _gather(digests, day, leading, ExportedDays(first_day) if first_day else None)
    edition = composer.build_edition(stories, reader, with_sections=False)
    if first_day:
        edition = _count_all_stories(digests, edition)
    return _add_public_edits(digests, edition)


def _gather(
    digests: DigestService, day: date, leading: TopEvents | None = None, several_days: SeveralDays | None = None
) -> DayStories:
    shown = digests.store.shown_before(several_days.first_day if several_days else day)
    return replace(gather(digests.index, day, digests.clock, leading=leading, several_days=several_days), shown=shown)


def _count_all_stories(digests: DigestService, edition: Edition) -> Edition:
    """Return the edition with the numbers of all stories of its days, and not only of those that were read."""
    query = all_of(period_query(edition.start, edition.until, digests.clock.zone), NEWS, NOT_WITHDRAWN)
    originals = digests.index.search(Search(query, limit=0)).total
    total = digests.index.search(Search(query, limit=0, deduplicated=False)).total
    return replace(edition, stories=originals, duplicates=total - originals)


def _add_public_edits(digests: DigestService, edition: Edition) -> Edition:
    """Return the edition with its updates, and with the editors' changes to each day whose digest has gone out."""
    if edits := find_edits(digests.index, edition, is_private=lambda day: not digests.has_gone_out(day)):
        edition = apply_edits(digests.index, edition, edits, digests.clock)
    return update_edition(digests.index, edition, digests.now)


def find_top_events(
    index: Index,
    day: date,
    clock: Clock,
    reader: ReaderProfile = DEFAULT_READER,
    first_day: date | None = None,
    *,
    max_events: int = DEFAULT_DIGEST_EVENTS,
) -> TopEvents:
    """Return the events that are likely to weigh most, and those about people whom the reader follows.

    Aggregations alone find them, so the day's stories are not loaded.

    first_day: look at all days from this one to *day*.
    max_events: the length of the digest. A longer one needs more candidates.
    """
    start, _ = clock.span(first_day or day)
    _, end = clock.span(day)
    query = all_of(period_query(start, end, clock.zone), NEWS)
    buckets = index.top_values(query, "cluster", MAX_BUCKETS)  # without events that have only duplicates on this day
    weights = estimate_weights(index, query, buckets)
    factor = ceil(max_events / DEFAULT_DIGEST_EVENTS)
    budget = ReadingBudget(factor * DAY_BUDGET.max_stories, factor * DAY_BUDGET.min_events)
    candidates = choose_candidates(buckets, weights, budget)
    followed: list[str] = []
    if reader.followed:
        about = any_of(Exact("about", person) for person in sorted(reader.followed))
        events = index.top_values(all_of(query, about), "cluster", MAX_FOLLOWED_CANDIDATES)
        followed = [event.value for event in events if event.value not in candidates]
    clusters = (*candidates, *followed)
    return TopEvents(clusters, omitted=max(0, len(buckets) - len(clusters)))
