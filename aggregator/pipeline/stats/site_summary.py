"""Says which sites give whole stories, headlines or nothing, why, and what to do, for all commands and pages."""

import shlex
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from aggregator.drops import Consent
from aggregator.fetch.reason_groups import BUSY_STATUS, LINK_FAULTS, NETWORK_FAILURES, REDIRECT_LOOP
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.site_status import (
    ADVICE,
    ADVICE_BY_REASON,
    MIN_PLACEHOLDER_PAGES,
    STATUS_TEXTS,
    SiteState,
    SiteStatus,
    site_state,
    site_status,
)
from aggregator.utils.counts import pluralize

WHOLE, HEADLINES, NOTHING = "whole stories", "headlines only", "nothing"
REASON_TEXTS = {
    "robots": "robots.txt",
    "not asked": "pages refused",
    "refuses programs": "pages refused",
    Consent.reason: "consent wall",
}


@dataclass(frozen=True, slots=True)
class SiteGroup:
    """The sites with one status. sites: their names with the reasons, as "ew, people (http 402); tmz (http 403)"."""

    heading: str
    sites: str
    advice: str


def site_yield(status: SiteStatus) -> str:
    """Return the words for what a site with this status gives: whole stories, headlines or nothing."""
    return {"works": WHOLE, "headlines": HEADLINES}.get(status, NOTHING)


def format_state(state: SiteState) -> str:
    """Format what a site gives and why, such as "nothing, because the site is unreachable (dns)"."""
    return _format_heading(state.status) + _format_reason(state.reason)


def format_totals(states: Mapping[str, SiteState]) -> str:
    """Format how many sites give what, such as "9 sites: 7 with whole stories, 2 with nothing"."""
    counts = Counter(site_yield(state.status) for state in states.values())
    parts = (f"{counts[name]} with {name}" for name in (WHOLE, HEADLINES, NOTHING) if counts[name])
    return f"{pluralize(len(states), 'site')}: {', '.join(parts)}"


def group_sites(states: Mapping[str, SiteState]) -> Iterator[SiteGroup]:
    """Yield a group of sites for each status that occurs, the best first.

    Sites that need other advice get their own group.
    """
    for status in STATUS_TEXTS:
        by_advice = defaultdict(list)
        for site in sorted(states):
            if states[site].status == status:
                by_advice[_choose_advice(states[site])].append(site)
        for names in by_advice.values():
            advice = format_advice(states[names[0]], names)
            yield SiteGroup(_format_heading(status), _format_sites(names, states), advice)


def format_advice(state: SiteState, sites: Sequence[str]) -> str:
    """Return what to do about sites in this state, or "" if they work."""
    return _choose_advice(state).replace("NAME", shlex.join(sites))


def format_reasons(reasons: Counter[str]) -> str:
    """Format reasons with their counts, such as "2 http 500, 1 timeout"."""
    return ", ".join(f"{count} {reason}" for reason, count in sorted(reasons.items()))


def _choose_advice(state: SiteState) -> str:
    return ADVICE_BY_REASON.get(state.reason) or ADVICE.get(state.status, "")


def _format_sites(names: Sequence[str], states: Mapping[str, SiteState]) -> str:
    by_reason = defaultdict(list)
    for name in names:
        by_reason[states[name].reason].append(name)
    return "; ".join(", ".join(by_reason[reason]) + _format_reason(reason) for reason in sorted(by_reason))


def _format_heading(status: SiteStatus) -> str:
    if status == "works":
        return WHOLE
    if status == "quarantined":  # the heading must not blame the site
        return f"{NOTHING}, because a pipeline failed on the pages"
    if status == "headlines":  # the site may block crawlers, or its pages may have no text
        return f"{HEADLINES}, because the pages could not be read"
    cause = STATUS_TEXTS[status].format(since="")
    return f"{site_yield(status)}, because the site {cause}"


def _format_reason(reason: str) -> str:
    return f" ({REASON_TEXTS.get(reason, reason)})" if reason else ""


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
