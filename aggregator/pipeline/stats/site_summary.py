"""Says which sites give whole stories, headlines or nothing, why, and what to do, for all commands and pages."""

import shlex
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from aggregator.drops import Consent
from aggregator.pipeline.stats.site_status import ADVICE, ADVICE_BY_REASON, STATUS_TEXTS, SiteState, SiteStatus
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
    """What a site with this status gives."""
    return {"works": WHOLE, "headlines": HEADLINES}.get(status, NOTHING)


def format_state(state: SiteState) -> str:
    """Such as "nothing, because the site is unreachable (dns)"."""
    return _format_heading(state.status) + _format_reason(state.reason)


def format_totals(states: Mapping[str, SiteState]) -> str:
    """Such as "9 sites: 7 with whole stories, 2 with nothing"."""
    counts = Counter(site_yield(state.status) for state in states.values())
    parts = (f"{counts[name]} with {name}" for name in (WHOLE, HEADLINES, NOTHING) if counts[name])
    return f"{pluralize(len(states), 'site')}: {', '.join(parts)}"


def group_sites(states: Mapping[str, SiteState]) -> Iterator[SiteGroup]:
    """One group for each status that occurs, the best first. Sites that need other advice get their own group."""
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
    """Such as "2 http 500, 1 timeout"."""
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
