"""Builds the origin, the timeline and the credit graph of an event from its stories."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, tzinfo

from aggregator.attribution import Outlets
from aggregator.model import Story
from aggregator.revisions.marks import story_marks
from aggregator.search.sourcing.novelty import NoveltyTracker
from aggregator.search.sourcing.origin import find_origin
from aggregator.search.sourcing.prepared_stories import OutletReport, build_reports
from aggregator.search.sourcing.results import Coverage, GraphEdge, GraphNode, Origin, TimelineEntry
from aggregator.search.sourcing.roles import assign_role

ReportsByOutlet = Mapping[str, Sequence[OutletReport]]


def analyse_coverage(cluster: str, stories: Sequence[Story], outlets: Outlets, zone: tzinfo = UTC) -> Coverage:
    """Work out the origin, the timeline and the credit graph of an event from its stories.

    cluster: the event's id. stories: at least one. zone: the time zone of the times in the explanations.
    """
    reports = build_reports(stories, outlets)
    by_outlet = defaultdict(list)
    for report in reports:
        by_outlet[report.outlet].append(report)
    origin = find_origin(reports, zone)
    entries = _build_entries(reports, by_outlet, origin)
    return Coverage(
        cluster=cluster,
        origin=origin,
        first_seen=min(reports, key=lambda report: (report.time.seen, report.id)).id,
        first_dated=next((report.id for report in reports if report.time.dated), None),
        timeline=tuple(entries[report.id] for report in reports),
        nodes=tuple(_build_nodes(reports)),
        edges=tuple(_build_edges(reports, by_outlet)),
    )


def _build_entries(
    reports: Sequence[OutletReport], by_outlet: ReportsByOutlet, origin: Origin
) -> dict[str, TimelineEntry]:
    """Build the timeline entry of each story, by story id.

    Each story is compared with the original and with everything published before it.
    """
    by_id = {report.id: report for report in reports}
    original = by_id.get(origin.story or origin.earliest or "")
    tracker = NoveltyTracker()
    already_credited: set[str] = set()
    entries = {}
    for report in sorted(reports, key=lambda report: report is not original):
        followed = [story for credit in report.sources if (story := _credited_story(report, credit.outlet, by_outlet))]
        if original and report is not original:
            followed.append(original)
        novelty = tracker.measure(report, followed)
        tracker.add(report)
        role, reason = assign_role(report, novelty, origin, by_id)
        new_credits = [credit.name for credit in report.credits if credit.name not in already_credited]
        already_credited.update(new_credits)
        entries[report.id] = TimelineEntry(
            story=report.id,
            title=report.story.title,
            url=report.story.url,
            outlet=report.outlet,
            name=report.name,
            at=report.time.latest,
            seen=report.time.seen,
            dated=report.time.dated,
            is_day=report.time.is_day,
            doubt=report.time.doubt,
            role=role,
            reason=reason,
            fresh=round(novelty.share, 2),
            credits=report.credits,
            news=tuple(f"credits {name}" for name in new_credits),
            copy_of=report.copy_of,
            marks=tuple(story_marks(report.story)),
        )
    return entries


def _credited_story(report: OutletReport, outlet: str, by_outlet: ReportsByOutlet) -> OutletReport | None:
    """Return the credited outlet's first story that may have come before the report that credits it, or None."""
    return next((other for other in by_outlet.get(outlet, ()) if not report.time.is_surely_before(other.time)), None)


def _build_edges(reports: Sequence[OutletReport], by_outlet: ReportsByOutlet) -> Iterator[GraphEdge]:
    story_ids = {report.id for report in reports}
    for report in reports:
        for credit in report.credits:
            yield GraphEdge(report.id, _outlet_node_id(credit.outlet), "credits", credit.kinds, credit.stance)
            if credited := _credited_story(report, credit.outlet, by_outlet):
                yield GraphEdge(report.id, credited.id, "credits", credit.kinds, credit.stance)
        if report.copy_of is not None and report.copy_of in story_ids:
            yield GraphEdge(report.id, report.copy_of, "copies")


def _build_nodes(reports: Sequence[OutletReport]) -> Iterator[GraphNode]:
    for report in reports:
        yield GraphNode(report.id, "story", report.name)
    names = {credit.outlet: credit.name for report in reports for credit in report.credits}
    for outlet, name in names.items():
        yield GraphNode(_outlet_node_id(outlet), "outlet", name)


def _outlet_node_id(outlet: str) -> str:
    return f"outlet:{outlet}"
