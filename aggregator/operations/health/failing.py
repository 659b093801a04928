"""The state of the sites after their latest crawls, and the problems that are not yet certain enough for incidents."""

from collections.abc import Collection
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from aggregator.fetch.reason_groups import LONG_DELAY
from aggregator.index.base import Index
from aggregator.operations.health.checks import retired_sites
from aggregator.operations.health.incident import Incident
from aggregator.pipeline.stats.history import CrawlHistory, load_histories
from aggregator.pipeline.stats.site_status import SiteState, format_status
from aggregator.utils.counts import pluralize

RECENT = timedelta(days=2)


def failing(
    index: Index,
    incidents: Collection[Incident],
    now: datetime,
    zone: ZoneInfo,
    open_sites: Collection[str] | None = None,
) -> tuple[str, ...]:
    """Return one line for each failing site without an open incident, with its status, since when, and why.

    A site whose last crawl ran out of time for its Crawl-delay gets a line even if some of its stories arrive.
    open_sites: as for `check_health`. Raises IndexUnavailable.
    """
    skipped_sites = {incident.site for incident in incidents if incident.is_open} | retired_sites(index, open_sites)
    lines = []
    for history in load_histories(index):
        if history.site in skipped_sites or _is_old_problem(history, now):
            continue
        if line := _describe_long_delay(history) or _describe_status(history, now, zone):
            lines.append(line)
    return tuple(lines)


def _describe_status(history: CrawlHistory, now: datetime, zone: ZoneInfo) -> str:
    if history.standing in (None, "works"):
        return ""
    line = f"{history.site} {format_status(history.standing, history.since, now, zone)}"
    latest = history.recent[-1]
    reasons = ", ".join(sorted({*latest.failed, *latest.discovery_failed, *latest.headlines, *latest.dropped}))
    return f"{line} ({reasons})" if reasons else line


def _describe_long_delay(history: CrawlHistory) -> str:
    left = 0
    for latest in history.recent[-1:]:
        left = sum(reasons.get(LONG_DELAY, 0) for reasons in (latest.failed, latest.discovery_failed, latest.headlines))
    if not left:
        return ""
    return (
        f"{history.site} has such a long Crawl-delay in its robots.txt that its last crawl had no time for "
        f"{pluralize(left, 'request')}; they stay due, and a higher CRAWL_LIMIT_S lets each crawl make more"
    )


def load_site_states(index: Index, now: datetime, open_sites: Collection[str] | None = None) -> dict[str, SiteState]:
    """Return the state of each site that is still crawled. Raises IndexUnavailable.

    open_sites: as for `check_health`. If they are not known, a site must have been crawled recently.
    """
    retired = retired_sites(index, open_sites)
    histories = [history for history in load_histories(index) if history.site not in retired]
    if open_sites is None:
        histories = [history for history in histories if now - history.total.at <= RECENT]
    return {history.site: history.state for history in histories if history.state}


def _is_old_problem(history: CrawlHistory, now: datetime) -> bool:
    if now - history.total.at > RECENT:  # the site is no longer crawled
        return True
    # Many sites block crawlers permanently.
    return history.standing == "headlines" and history.since is not None and now - history.since > RECENT
