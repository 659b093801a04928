"""Reports which sites have stories, and whether they still deliver new ones."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal

from aggregator.crawl.schedule.disabled_sites import load_disabled
from aggregator.index.base import MAX_BUCKETS, ValueBucket
from aggregator.index.query.nodes import Everything
from aggregator.index.query.visibility import NOT_HISTORY
from aggregator.operations.health.failing import load_site_states
from aggregator.operations.health.findings import period_boundaries, silent_for
from aggregator.pipeline.stats.history import load_histories
from aggregator.pipeline.stats.site_status import format_status
from aggregator.pipeline.stats.site_summary import SiteGroup, format_totals, group_sites
from aggregator.web.context import AppContext

SITES_TTL_S = 60

Status = Literal["live", "quiet"]


@dataclass(frozen=True, slots=True)
class SiteActivity:
    """A site that has stories. Duplicates of other sites' stories are not counted.

    newest: when its newest story was published; null if none has a date.
    last_day, last_week: the number of stories published in that time.
    status: "quiet" if at its usual rate it would have published five more stories by now.
    crawled: the outcome of the last crawls, in words; empty if it has not been crawled.
    """

    name: str
    stories: int
    newest: datetime | None
    last_day: int
    last_week: int
    status: Status
    crawled: str = ""


@dataclass(frozen=True, slots=True)
class OverallHealth:
    """status: "stale" if no site has had a story for a day. newest: when the latest story was published."""

    status: Literal["ok", "stale", "empty"]
    stories: int
    newest: datetime | None
    quiet_sites: int


def site_activity(context: AppContext) -> tuple[SiteActivity, ...]:
    """Return the story counts and the status of every site, sorted by name."""
    return context.cache.get_or_set("sites", SITES_TTL_S, lambda: _load_sites(context))


def overall_health(context: AppContext) -> OverallHealth:
    """Return the health of all sites together: "ok", "stale" or "empty", with the figures behind it."""
    sites = site_activity(context)
    newest = max((site.newest for site in sites if site.newest), default=None)
    stories = sum(site.stories for site in sites)
    quiet_sites = sum(site.status == "quiet" for site in sites)
    if not stories:
        return OverallHealth("empty", stories, newest, quiet_sites)
    is_fresh = newest is not None and newest >= context.now().now - timedelta(days=1)
    return OverallHealth("ok" if is_fresh else "stale", stories, newest, quiet_sites)


def site_groups(context: AppContext) -> tuple[str, tuple[SiteGroup, ...]]:
    """Return a line of totals and the groups of the sites that are crawled, including sites without a story."""
    states = load_site_states(context.index, context.now().now)
    return format_totals(states), tuple(group_sites(states))


def _load_sites(context: AppContext) -> tuple[SiteActivity, ...]:
    clock = context.now()
    rows = context.index.top_values(Everything(), "site", MAX_BUCKETS, period_boundaries(clock.now))
    ordinary_rows = context.index.top_values(NOT_HISTORY, "site", MAX_BUCKETS, period_boundaries(clock.now))
    with_news = {row.value: row for row in ordinary_rows}
    outcomes = {
        report.site: format_status(report.standing, report.since, clock.now, clock.zone)
        for report in load_histories(context.index)
        if report.standing
    }
    outcomes.update(dict.fromkeys(load_disabled(context.index), "disabled"))
    by_name = sorted(rows, key=lambda row: row.value)
    return tuple(
        _describe_site(row, with_news.get(row.value, row), clock.now, outcomes.get(row.value, "")) for row in by_name
    )


def _describe_site(row: ValueBucket, news: ValueBucket, now: datetime, crawled: str) -> SiteActivity:
    """Build a site's activity record, with its story counts and whether it is live or quiet.

    row: all stories of the site. news: those that are not history, by which the health check judges it.
    """
    _, rest_of_week, last_day = row.over
    status: Status = "live" if silent_for(news, now) is None else "quiet"
    return SiteActivity(row.value, row.stories, row.last, last_day, rest_of_week + last_day, status, crawled)
