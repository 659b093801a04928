"""The status of a site after a crawl: whether it serves complete stories, headlines only, or nothing."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Final, Literal
from zoneinfo import ZoneInfo

from aggregator.drops import LENGTH_RULE, Consent, EmptyPage, LoginWall, NoText, SoftError
from aggregator.errors import BLOCKED_STATUSES
from aggregator.fetch.reason_groups import LONG_DELAY, NETWORK_FAILURES, PAUSED, is_server_down
from aggregator.pipeline.stats.counts import PAGE_FAULTS, CrawlCounts
from aggregator.utils.counts import pluralize

SiteStatus = Literal[
    "works", "headlines", "refuses", "silent", "unreachable", "busy", "no sources", "no pages", "scripts", "rejected",
    "quarantined", "certificate",
]  # fmt: skip
BLOCKING_FAILURES = frozenset(
    {f"http {status}" for status in BLOCKED_STATUSES} | {"refuses programs", "robots", "search=no"}
)
# Pages that a site may serve in place of every story.
PLACEHOLDER_PAGES = (SoftError.reason, Consent.reason, LoginWall.reason, EmptyPage.reason)
MIN_PLACEHOLDER_PAGES = 3
CONSEQUENCES = frozenset({"not asked", "refuses programs", PAUSED})  # reasons that follow from other failures
WITHOUT_LINKS = ("silent", "rejected")  # the sources of such a site can be read, but list none of its stories
STATUS_TEXTS: Final[Mapping[SiteStatus, str]] = {
    "works": "works",
    "headlines": "gives headlines only{since}",
    "refuses": "blocks crawlers{since}",
    "silent": "lists no stories{since}",
    "rejected": "lists only links that its spec rejects{since}",
    "unreachable": "is unreachable{since}",
    "certificate": "has a problem with its certificate or TLS{since}",
    "busy": "is overloaded or down{since}",
    "no sources": "has no readable feed, sitemap or listing{since}",
    "no pages": "has no readable pages{since}",
    "scripts": "needs JavaScript to show its stories{since}",
    "quarantined": "has its pages in quarantine{since}, because a pipeline failed on them",
}
ADVICE: Final[Mapping[SiteStatus, str]] = {
    "headlines": "no action needed: the headlines from their feeds are stored, and the pages will be retried",
    "refuses": "ask them for access, or disable them: `aggregator sites disable NAME`",
    "silent": "check whether their feeds are still updated: `aggregator sites check NAME`",
    "rejected": "correct `scope`, `sections`, `allow` or `deny`; see the links: `aggregator sites check NAME`",
    "unreachable": "check that this machine is online and that they have not moved: `aggregator sites check NAME`",
    "certificate": "only the outlet can repair it, unless a proxy or a network's login page replaces the certificate",
    "busy": "no action needed: their feeds will be retried",
    "no sources": "add another with `aggregator sites add URL`, or disable them: `aggregator sites disable NAME`",
    "no pages": "failed pages will be retried; see what they answer: `aggregator sites check NAME`",
    "scripts": "set `needs_browser = True` in their spiders, and install Chromium and the extra `browser`",
    "quarantined": "see the errors with `aggregator quarantine list`; after a fix, run `aggregator quarantine replay`",
}
ADVICE_BY_REASON: Final[Mapping[str, str]] = {  # it replaces that of the status
    Consent.reason: "we accept no cookies for you; if you consent, send the site's cookie from a downloader middleware",
    LONG_DELAY: "their robots.txt asks for long waits; the pages stay due, and a higher CRAWL_LIMIT_S fetches more",
    "forbidden address": "if you trust an address on your own network, add its HOST:PORT to ALLOWED_PRIVATE_HOSTS",
    NoText.reason: f"their pages are too short ({LENGTH_RULE}); see them: `aggregator sites check NAME`",
    # This may also be a wall or an error page.
    "no text": f"their pages show no story or are too short ({LENGTH_RULE}); see them: `aggregator sites check NAME`",
}


@dataclass(frozen=True, slots=True)
class SiteState:
    """What a site gives, and why.

    reason: the most frequent one for the status.
    has_sources: a feed, sitemap or listing could be read.
    is_in_quarantine: the site has had the status "quarantined", and no page has passed the pipelines since. Another
        failure, such as an unreachable feed, may be its status for the time being.
    """

    status: SiteStatus
    reason: str = ""
    has_sources: bool = True
    is_in_quarantine: bool = field(default=False, compare=False)


def site_state(counts: CrawlCounts, previous: SiteState | None = None) -> SiteState | None:
    """Return the state of a site after a crawl or a check, or None if it made no request or was stopped too early."""
    status = site_status(counts)
    if status is None:
        return None
    if previous and previous.is_in_quarantine:
        return _state_after_quarantine(status, counts, previous)
    if previous and previous.has_sources and counts.sources and _is_still(previous.status, status, counts):
        return previous
    if status == "works" and not counts.new + counts.changed + counts.unchanged:
        if counts.unasked > 0 or counts.pending > 0:
            return None
        if counts.fetched or counts.failed:
            status = "no pages"
    return _new_state(status, counts)


def _state_after_quarantine(status: SiteStatus, counts: CrawlCounts, previous: SiteState) -> SiteState:
    """Return the state of a site whose pages a pipeline has failed on. Only a page that passes shows a repair."""
    state = _new_state(status, counts)
    if counts.has_passed_pipelines:
        return state
    if status in ("works", *WITHOUT_LINKS):
        reason = previous.reason if previous.status == "quarantined" else ""
        state = replace(state, status="quarantined", reason=reason)
    return replace(state, is_in_quarantine=True)


def _new_state(status: SiteStatus, counts: CrawlCounts) -> SiteState:
    reason = _main_reason(status, counts)
    return SiteState(status, reason, bool(counts.sources), is_in_quarantine=status == "quarantined")


def site_status(counts: CrawlCounts) -> SiteStatus | None:
    """Return the site's status as one crawl alone shows it, or None if it made no request or was stopped too early."""
    if counts.has_only_read_sources:
        return None
    if not _has_only_rechecks(counts):
        return _status_of_pages(counts)
    if _needs_browser(counts):
        return "scripts"
    return _status_without_sources(set(counts.discovery_failed))


def _status_of_pages(counts: CrawlCounts) -> SiteStatus | None:
    """Return the status by what became of the pages that a crawl has found."""
    pages = counts.fetched - counts.feed_posts
    if _has_whole_story(counts):
        return "works"
    if _needs_browser(counts):
        return "scripts"
    if counts.headlines:
        return "headlines"
    if counts.quarantined:
        return "quarantined"
    if not pages and not PAGE_FAULTS.issuperset(counts.failed):
        return _failure_status(set(counts.failed), "no pages")
    placeholders = sum(counts.dropped[reason] for reason in PLACEHOLDER_PAGES)
    if pages >= MIN_PLACEHOLDER_PAGES and placeholders == pages:
        return "no pages"
    if (counts.sources or counts.fetched) and (counts.discovered or counts.has_same_source):
        return "works"
    if counts.rejected_links:
        return "rejected"
    if counts.sources or counts.fetched:
        return "silent"
    return None


def _status_without_sources(reasons: set[str]) -> SiteStatus:
    """Return the status of a site whose feeds, sitemaps and listings all failed for these reasons."""
    return "busy" if is_server_down(reasons) else _failure_status(reasons, "no sources")


def _has_only_rechecks(counts: CrawlCounts) -> bool:
    """Return whether a crawl could read no source and found no new story.

    Stored stories may still be fetched, but no more will come.
    """
    return bool(counts.discovery_failed) and not counts.sources and not counts.count_stories("new")


def _has_whole_story(counts: CrawlCounts) -> bool:
    stories = counts.new + counts.changed + counts.unchanged - counts.feed_posts
    if counts.quarantined:  # a page that was not modified doesn't show that the pipelines work
        stories -= counts.not_modified
    return stories > 0


def _is_still(previous: SiteStatus, status: SiteStatus, counts: CrawlCounts) -> bool:
    """Return whether the previous status still holds because a crawl shows nothing new, as when no page was due."""
    if previous == "headlines" and status == "refuses":  # the refused pages have left the feed
        return True
    has_new_links = previous in WITHOUT_LINKS and counts.discovered > 0
    return status == "works" and not _has_whole_story(counts) and not has_new_links


def _main_reason(status: SiteStatus, counts: CrawlCounts) -> str:
    if status == "rejected":
        return pluralize(counts.rejected_links, "link")
    if status == "quarantined":
        return ", ".join(sorted(counts.failed_pipelines))
    if status in ("works", "silent", "scripts"):
        return ""
    reasons = counts.headlines or counts.failed or counts.dropped or counts.discovery_failed
    if _has_only_rechecks(counts):
        reasons = counts.discovery_failed
    return max(sorted(reasons), key=lambda reason: (reason not in CONSEQUENCES, reasons[reason]), default="")


def _needs_browser(counts: CrawlCounts) -> bool:
    """Return whether most pages or all listings are empty without their scripts, or the browser for them is missing."""
    if not counts.sources and "needs JavaScript" in counts.discovery_failed:
        return True
    return 2 * counts.script_pages > counts.fetched or "no browser" in counts.failed | counts.discovery_failed


def _failure_status(reasons: set[str], default: SiteStatus) -> SiteStatus:
    if reasons - CONSEQUENCES == {"tls"}:
        return "certificate"
    if reasons <= NETWORK_FAILURES:
        return "unreachable"
    return "refuses" if reasons & BLOCKING_FAILURES else default


def format_status(status: SiteStatus, since: datetime | None, now: datetime, zone: ZoneInfo) -> str:
    """Format a status as the words that follow the site's name, such as "gives headlines only since Tuesday"."""
    suffix = f" since {_format_since(since.astimezone(zone), now.astimezone(zone))}" if since else ""
    return STATUS_TEXTS[status].format(since=suffix)


def _format_since(since: datetime, now: datetime) -> str:
    days = (now.date() - since.date()).days
    if days <= 0:
        return f"{since:%H:%M}"
    if days == 1:
        return "yesterday"
    if now - since < timedelta(days=7):
        return f"{since:%A}"
    return f"{since.day} {since:%B}" if since.year == now.year else f"{since.day} {since:%B %Y}"
