"""Decides what role a story plays in the coverage of its event, and says whom it credits, cites or copies.

The role is a rough estimate for programs. The words for readers never grade an outlet's work.
"""

from collections.abc import Mapping

from aggregator.search.sourcing.cues import join_names
from aggregator.search.sourcing.novelty import Novelty
from aggregator.search.sourcing.prepared_stories import OutletReport
from aggregator.search.sourcing.results import Origin, Role

_SOURCE_NOUNS = {
    "named_person": "a named source",
    "insider": "an unnamed source",
    "representative": "a representative",
    "document": "a document",
    "social_post": "a social media post",
}


def assign_role(
    report: OutletReport, novelty: Novelty, origin: Origin, reports: Mapping[str, OutletReport]
) -> tuple[Role, str]:
    """Return the role of a story in the coverage of its event, and a remark on it for readers.

    There is no remark if we haven't read the story, or if it would compare an outlet with itself.
    reports: all stories of the cluster, by id.
    """
    if report.id == origin.story:
        return "broke", origin.reason
    role, reason = _judge(report, novelty, origin, reports)
    if not report.has_full_text:
        return "reports" if role == "reports" else "undecided", ""
    if role in ("follows", "repeats") and _follows_own_outlet(report, novelty, origin, reports):
        return "undecided", ""
    return role, reason


def _follows_own_outlet(
    report: OutletReport, novelty: Novelty, origin: Origin, reports: Mapping[str, OutletReport]
) -> bool:
    """Return whether the story was compared with one of its own outlet, or the event has no other outlet."""
    compared = [report.copy_of] if report.copy_of else [origin.story or origin.earliest, novelty.repeated_story]
    own_stories = {id for id, other in reports.items() if other.outlet == report.outlet}
    return not own_stories.isdisjoint(compared) or 1 < len(own_stories) == len(reports)


def _judge(
    report: OutletReport, novelty: Novelty, origin: Origin, reports: Mapping[str, OutletReport]
) -> tuple[Role, str]:
    if report.copy_of is not None:
        copied = reports.get(report.copy_of)
        return _duplicate_role(report, novelty, copied.name if copied else "a story outside this event")
    if report.id == origin.earliest:
        return "undecided", "is the earliest we saw"
    if report.id in origin.rivals:
        return "undecided", ""
    credited = join_names([credit.name for credit in report.sources if credit.is_news_outlet])
    if report.own_sources:
        own = _describe_own_sources(report)
        return "reports", f"{own}, and credits {credited}" if credited else own
    remark = f"credits {credited}" if credited else ""
    if novelty.is_negligible:
        return "repeats", remark
    if novelty.sources and not report.sources:
        return "reports", remark
    return "follows", remark


def _duplicate_role(report: OutletReport, novelty: Novelty, original: str) -> tuple[Role, str]:
    match report.story.duplicate_kind:
        case "update" if not novelty.is_negligible:
            return "follows", f"shares text with {original}"
        case "excerpt":
            return "repeats", f"is an excerpt of {original}"
        case _:
            return "repeats", f"shares text with {original}"


def _describe_own_sources(report: OutletReport) -> str:
    nouns = [_SOURCE_NOUNS[kind] for kind in report.own_sources if kind in _SOURCE_NOUNS]
    return f"cites {join_names(nouns)} directly" if nouns else "cites its own reporting"
