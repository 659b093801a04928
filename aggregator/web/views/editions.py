"""Caches the digests that the pages and the API show, and finds the days that have one."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import MAXYEAR, date, timedelta
from functools import partial

from aggregator.digest import Edition
from aggregator.digest.building.history import has_history
from aggregator.digest.building.updates import complete_sections
from aggregator.digest.live import compose_live, compose_top_events
from aggregator.digest.published import add_followed, keep_listed_names, load_published
from aggregator.digest.rendering.render import current_lead
from aggregator.digest.selection import NEWS
from aggregator.digest.sending.day_ranges import parse_first_day
from aggregator.errors import BadInput
from aggregator.index import Search
from aggregator.index.query.nodes import Between, all_of, match_ids
from aggregator.search.analytics.timeline import count_over_time
from aggregator.search.event_stories import NOT_WITHDRAWN
from aggregator.utils.printable import sanitize
from aggregator.web.context import AppContext
from aggregator.web.requests.dependencies import digest_service

DIGEST_TTL_S = 120  # late stories can still be added to any day
TEASER_TTL_S = 900
FEW_STORIES = 5  # a digest may leave out all of so few, as rumours or old news
FIRST_YEAR = 1991  # of the web


@dataclass(frozen=True, slots=True)
class Teaser:
    """The top headline of a day's digest.

    title: empty if none is up to date. more: the number of its other events. story, url: of the one with the title.
    """

    day: date
    title: str = ""
    language: str | None = None
    more: int = 0
    story: str = ""
    url: str = ""


def day_teaser(context: AppContext, day: date) -> Teaser:
    """Return a teaser with the first headline of the day's digest.

    Composing a digest is slow, so the cached teaser outlasts new stories, but not a change or a withdrawal of its
    headline.
    """

    def find() -> tuple[Teaser, str | None]:
        teaser = _digest_teaser(events_digest(context, day))
        return teaser, _current_headline(context, teaser.story)

    key = ("teaser", day)
    teaser, headline = context.cache.get_or_set(key, TEASER_TTL_S, find, allow_stale=True)
    if headline != _current_headline(context, teaser.story):
        teaser, _ = context.cache.get_or_set(key, TEASER_TTL_S, find)
    return teaser


def full_digest(context: AppContext, day: date) -> Edition:
    """Return the whole digest of a day: the published one, or else one composed from the current index.

    Raises BadInput for a day before the web existed or far in the future.
    """
    _check_day(day)
    build = partial(compose_live, digest_service(context), day)
    edition = _published_digest(context, day) or context.cache.get_or_set(("digest", day), DIGEST_TTL_S, build)
    return _without_private_people(context, edition)


def load_api_digest(context: AppContext, day: date) -> Edition:
    """Return the `full_digest` with the caveats of the stories by celebrity, which no page prints. Raises BadInput."""

    def complete() -> Edition:
        return complete_sections(context.index, full_digest(context, day), context.now().now)

    return context.cache.get_or_set(("api digest", day, context.is_restricted), DIGEST_TTL_S, complete)


def events_digest(context: AppContext, day: date, followed: Collection[str] = ()) -> Edition:
    """Return a day's digest, possibly without the stories by celebrity, which take most of the time to compose.

    followed: the ids of people who get a section of their own.
    Raises BadInput like `full_digest`.
    """
    _check_day(day)
    follows = frozenset(followed)
    published = _published_digest(context, day)
    if published and not follows:
        return published
    build = partial(compose_top_events, digest_service(context), day, follows)
    live = context.cache.get_or_set(("digest page", day, follows), DIGEST_TTL_S, build)
    return add_followed(published, live) if published else live


def period_digest(context: AppContext, since: str, day: date, followed: Collection[str] = ()) -> Edition:
    """Return one digest of the days from `since`, such as "friday", to `day`. Raises BadInput.

    Like `events_digest`, it reads only the likely top events, and has no stories by celebrity.
    """
    _check_day(day)
    first_day = parse_first_day(since, day, context.now())
    follows = frozenset(followed)
    build = partial(compose_top_events, digest_service(context), day, follows, first_day)
    return context.cache.get_or_set(("digest period", first_day, day, follows), DIGEST_TTL_S, build)


def page_digest(context: AppContext, day: date, since: str = "", followed: Collection[str] = ()) -> Edition:
    """Return the digest that a page and its downloads show: of one day, or from `since` to it. Raises BadInput."""
    edition = period_digest(context, since, day, followed) if since else events_digest(context, day, followed)
    return _without_private_people(context, edition)


def find_latest_day(context: AppContext) -> date:
    """Return the day of the newest digest: the last one that is over and has news. Without any, return today."""
    clock = context.now()
    today = clock.day("today")
    before_today = Between(None, clock.span(today)[0], zone=clock.zone)
    hits = context.index.search(Search(all_of(before_today, NEWS, NOT_WITHDRAWN), "newest", 1)).hits
    return hits[0].story.local_time(clock.zone).date() if hits else today


def days_with_stories(context: AppContext, year: int, month: int) -> tuple[tuple[date, int], ...]:
    """Return the days of a month that have a digest, with their number of stories, latest first. Raises BadInput.

    Composing every digest would take too long, so only those of days with FEW_STORIES are checked for being empty.
    """
    between = _month_range(context, year, month)
    periods = count_over_time(context.index, all_of(NEWS, NOT_WITHDRAWN), context.now(), "day", between)
    days = [(period.start.date(), period.stories) for period in reversed(periods) if period.stories]
    return tuple((day, count) for day, count in days if count > FEW_STORIES or not events_digest(context, day).is_empty)


def month_has_history(context: AppContext, year: int, month: int) -> bool:
    """Return whether the digests of a month leave history out. Raises BadInput."""
    return has_history(context.index, _month_range(context, year, month))


def _month_range(context: AppContext, year: int, month: int) -> Between:
    if not 1 <= month <= 12:
        raise BadInput(f"{year}-{month} is not a month; write it as 2026-11")
    first_day = date(year, month, 1) if FIRST_YEAR <= year < MAXYEAR else date.max
    _check_day(first_day)
    clock = context.now()
    next_month = (first_day + timedelta(days=31)).replace(day=1)
    return Between(clock.span(first_day)[0], clock.span(next_month)[0], zone=clock.zone)


def _current_headline(context: AppContext, story_id: str) -> str | None:
    """Return the headline that searches find for a story, or None if the story was withdrawn or deleted."""

    def read() -> str | None:
        stories = context.index.scan_fields(all_of(match_ids([story_id]), NOT_WITHDRAWN), ("title",))
        titles = [str(story["title"]) for story in stories]
        return titles[0] if titles else None

    return context.cache.get_or_set(("headline", story_id), TEASER_TTL_S, read) if story_id else None


def _published_digest(context: AppContext, day: date) -> Edition | None:
    """Return the digest of a day as it has gone out, or None if the pages compose it from the present index."""
    load = partial(load_published, digest_service(context), day)
    edition = context.cache.get_or_set(("published digest", day), DIGEST_TTL_S, load)
    return keep_listed_names(edition, context.gazetteer) if edition and context.is_restricted else edition


def _without_private_people(context: AppContext, edition: Edition) -> Edition:
    """Return a digest whose lists of the day's people have no minor and no private person. Its events stay."""

    def may_list(name: str) -> bool:
        return all(map(context.is_listed, context.gazetteer.lookup_ids(name)))

    sections = tuple(section for section in edition.sections if context.is_listed(section.id))
    others = tuple((name, count) for name, count in edition.others if may_list(name))
    return replace(edition, sections=sections, others=others)


def _digest_teaser(edition: Edition) -> Teaser:
    lead = current_lead(edition)
    if lead is None or not lead.url:  # a lead that was taken down has no URL
        return Teaser(edition.day)
    related = sum(len(event.related) for event in edition.events)
    related += sum(len(brief.related) for brief in edition.also)
    more = len(edition.events) - 1 + len(edition.also) + related
    return Teaser(edition.day, sanitize(lead.title), lead.language or None, more, lead.id, lead.url)


def _check_day(day: date) -> None:
    if not FIRST_YEAR <= day.year < FIRST_YEAR + 1000:
        raise BadInput(f"{day} is out of range; choose a day since {FIRST_YEAR}")
