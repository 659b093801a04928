"""Says in one line what the crawl of a site has missed, for a log that stays empty after a good crawl."""

import shlex
from collections import Counter

from aggregator.drops import Consent
from aggregator.fetch.reason_groups import BUSY_STATUS, LINK_FAULTS, NETWORK_FAILURES, REDIRECT_LOOP
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.site_status import MIN_PLACEHOLDER_PAGES, site_state, site_status
from aggregator.pipeline.stats.site_summary import format_advice, format_reasons, format_state


def describe_failed_crawl(site: str, counts: CrawlCounts, *, has_response: bool = True) -> str:
    """Return why a finished crawl has failed and what to do, or "" if it has not. Having no news is no failure.

    has_response: whether any request has succeeded, which the counts of a plain spider don't show.
    """
    if counts.is_blocked_by_pipeline:
        return "a failing pipeline kept all new stories out; see `aggregator quarantine list`"
    if counts.is_plain_spider:
        link_faults = LINK_FAULTS - {REDIRECT_LOOP}  # if every page loops, the site may want a cookie
        has_only_bad_links = has_response and link_faults.issuperset(counts.failed_requests)
        if counts.yielded_items or has_only_bad_links or not counts.failed_requests:
            return ""
        return f"its spider yielded no item, and {_describe_requests(site, counts.failed_requests)}"
    if counts.is_empty and not counts.stories:
        return "no feed, sitemap or listing was found; `aggregator sites add URL` looks for them"
    if not counts.is_failed:
        return ""
    missing = "page" if counts.sources else "feed, sitemap or listing"
    reasons = format_reasons(counts.all_failures)
    return f"no {missing} could be read ({reasons}); see why with `aggregator sites check {shlex.quote(site)}`"


def describe_gap(site: str, counts: CrawlCounts) -> str:
    """Return what a crawl lacks although it has not failed, or "". Every site has broken links, so they don't count."""
    state = site_state(counts)
    status = site_status(counts)
    may_be_wall = status == "headlines" and counts.headlines["no text"] >= MIN_PLACEHOLDER_PAGES
    has_no_text = may_be_wall or status in ("scripts", "no pages")
    if state and (has_no_text or state.reason == Consent.reason):
        return f"{format_state(state)}; {format_advice(state, [site])}"
    reasons = counts.all_failures
    has_outage = any(reason in NETWORK_FAILURES or BUSY_STATUS.fullmatch(reason) for reason in reasons)
    return _describe_requests(site, reasons) if has_outage else ""


def _describe_requests(site: str, reasons: Counter[str]) -> str:
    return f"requests failed ({format_reasons(reasons)}); try again with `scrapy crawl {shlex.quote(site)} -L INFO`"
