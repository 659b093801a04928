"""Builds the full view of one cluster: its stories, their coverage, the quoted evidence and later edits."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, replace
from functools import partial

from aggregator.index import Hit
from aggregator.model import Story
from aggregator.search.ranking.caveats import Caveat
from aggregator.search.ranking.summary import choose_summary
from aggregator.search.sites import add_publishers
from aggregator.search.sourcing import Coverage, TimelineEntry, analyse_coverage
from aggregator.search.sourcing.citations import group_citations
from aggregator.utils.printable import sanitize
from aggregator.utils.templates import safe_url
from aggregator.web.context import AppContext
from aggregator.web.views.changes import TextChange, text_changes
from aggregator.web.views.events.clusters import (
    CLUSTER_TTL_S,
    ClusterSummary,
    cluster_stories,
    cluster_summary,
    hash_stories,
)
from aggregator.web.views.lines import shown_time
from aggregator.web.views.quotations import QuotedEvidence, quote_citation, quote_notes
from aggregator.web.views.schemas import StorySummary
from aggregator.web.views.serializers import serialize_hit
from aggregator.web.views.story_loading import ResourceNotFound

COVERAGE_TTL_S = 3600
MAX_TIMELINE_STORIES = 60  # the earliest; this makes a page of about 100 KB
MAX_EVIDENCE_GROUPS = 30  # the earliest; later denials are always included
MAX_REPEATS = 10  # per group
MAX_CHANGES = 10


@dataclass(frozen=True, slots=True)
class ClusterEdit:
    """An edit of a story in a cluster. story: its id."""

    story: str
    change: TextChange


@dataclass(frozen=True, slots=True)
class EvidenceGroup:
    """The earliest report of a statement, and up to ten later ones that repeat it or rely on the same source."""

    citation: QuotedEvidence
    repeats: tuple[QuotedEvidence, ...] = ()


@dataclass(frozen=True, slots=True)
class ClusterDetail:
    """One cluster with its first sixty stories.

    coverage: where the news came from, and the role of each story.
    stories: in the order of the timeline.
    changed: the last ten edits, latest first.
    evidence: what each outlet wrote, oldest first, with repeats of one source folded.
    """

    cluster: ClusterSummary
    coverage: Coverage
    stories: tuple[StorySummary, ...]
    changed: tuple[ClusterEdit, ...]
    evidence: tuple[EvidenceGroup, ...] = ()


@dataclass(frozen=True, slots=True)
class TimelineRow:
    """A story in the timeline of a cluster, with its duplicates."""

    entry: TimelineEntry
    story: StorySummary
    copies: tuple[TimelineRow, ...] = ()


def load_cluster_detail(context: AppContext, key: str) -> ClusterDetail:
    """Load the full view of a cluster: its stories, their coverage, the quoted evidence and later edits.

    key: the id of the cluster, of one that was merged into it, or of one of its stories.
    Raises ResourceNotFound.
    """
    (story,) = context.index.get([key])
    for id in filter(None, (key, story.cluster if story else None)):
        if detail := context.cache.get_or_set(("detail", id), CLUSTER_TTL_S, partial(_build_detail, context, id)):
            return detail
    raise ResourceNotFound(f"There is no event {key!r}; its stories may have been taken down")


def load_outlet_notes(context: AppContext, id: str) -> dict[str, list[Caveat]]:
    """Return the corrections and notes of an event's stories, by story id."""
    return context.cache.get_or_set(("notes", id), CLUSTER_TTL_S, lambda: quote_notes(cluster_stories(context, id)))


def timeline_rows(detail: ClusterDetail) -> tuple[TimelineRow, ...]:
    """Return the rows of an event's timeline, sorted by the times shown, with each duplicate under its original."""
    stories = {story.id: story for story in detail.stories}
    originals = []
    duplicates: dict[str, list[TimelineRow]] = defaultdict(list)
    for entry in sorted(detail.coverage.timeline, key=lambda entry: shown_time(stories[entry.story]) or entry.seen):
        if entry.copy_of in stories:
            duplicates[entry.copy_of].append(TimelineRow(entry, stories[entry.story]))
        else:
            originals.append(entry)
    return tuple(TimelineRow(entry, stories[entry.story], tuple(duplicates[entry.story])) for entry in originals)


def shown_evidence(detail: ClusterDetail) -> list[EvidenceGroup]:
    """Return an event's groups of quotations, without the quotations whose labels readers don't see."""
    groups = []
    for group in detail.evidence:
        quotes = [quote for quote in (group.citation, *group.repeats) if quote.shown_heading]
        if quotes:
            groups.append(EvidenceGroup(quotes[0], tuple(quotes[1:])))
    return groups


def list_further_quotes(detail: ClusterDetail) -> list[QuotedEvidence]:
    """Return the quotations whose stories are not in the timeline, newest first.

    A story is missing there if the timeline was cut, or if its outlet is hidden.
    """
    listed = {story.id for story in detail.stories}
    quotes = [quote for group in shown_evidence(detail) for quote in (group.citation, *group.repeats)]
    return sorted((quote for quote in quotes if quote.story not in listed), key=lambda quote: quote.at, reverse=True)


def story_summaries(context: AppContext, detail: ClusterDetail) -> dict[str, str]:
    """Return the summary sentence of each story that has one and adds something to the event, by story id."""
    ids = [entry.story for entry in detail.coverage.timeline if entry.role != "repeats" and not entry.copy_of]
    summaries = (choose_summary((), story) for story in context.index.get(ids) if story)
    return {summary.story.id: summary.sentence for summary in summaries if summary}


def _build_detail(context: AppContext, id: str) -> ClusterDetail | None:
    cluster, all_stories = cluster_summary(context, id), cluster_stories(context, id)
    if cluster is None or not all_stories:
        return None
    stories = all_stories[:MAX_TIMELINE_STORIES]
    coverage = _load_coverage(context, id, stories)
    summaries = {story.id: serialize_hit(Hit(story, 0.0)) for story in stories}
    return ClusterDetail(
        cluster=cluster,
        coverage=coverage,
        stories=tuple(summaries[entry.story] for entry in coverage.timeline),
        changed=_latest_changes(stories),
        evidence=_group_evidence(context, all_stories),
    )


def _load_coverage(context: AppContext, id: str, stories: Iterable[Story]) -> Coverage:
    """Compare the texts of an event's stories. That is slow, so it is only repeated if one of them has changed."""
    # An outlet that is not in the table of outlets is named after its site.
    named = add_publishers(stories, context.site_names)
    with_names = [replace(story, site=context.site_name(story.site)) for story in named]

    def analyse() -> Coverage:
        return _clean_coverage(analyse_coverage(id, with_names, context.outlets, context.now().zone))

    return context.cache.get_or_set(
        ("coverage", id, hash_stories(with_names)), COVERAGE_TTL_S, analyse, allow_stale=True
    )


def _group_evidence(context: AppContext, stories: Iterable[Story]) -> tuple[EvidenceGroup, ...]:
    groups = group_citations(stories)
    late_denials = [group for group in groups[MAX_EVIDENCE_GROUPS:] if group.citation.evidence.label == "denial"]
    quote = partial(quote_citation, context)
    return tuple(
        EvidenceGroup(quote(group.citation), tuple(map(quote, group.repeats[:MAX_REPEATS])))
        for group in (*groups[:MAX_EVIDENCE_GROUPS], *late_denials[-MAX_EVIDENCE_GROUPS:])
    )


def _latest_changes(stories: Iterable[Story]) -> tuple[ClusterEdit, ...]:
    edits = [ClusterEdit(story.id, change) for story in stories for change in text_changes(story, with_texts=False)]
    edits.sort(key=lambda edit: edit.change.fetched, reverse=True)
    return tuple(edits[:MAX_CHANGES])


def _clean_coverage(coverage: Coverage) -> Coverage:
    """Remove control characters from the text that came from pages."""
    origin = coverage.origin
    return replace(
        coverage,
        origin=replace(origin, reason=sanitize(origin.reason), name=sanitize(origin.name) if origin.name else None),
        timeline=tuple(map(_clean_entry, coverage.timeline)),
        nodes=tuple(replace(node, name=sanitize(node.name)) for node in coverage.nodes),
    )


def _clean_entry(entry: TimelineEntry) -> TimelineEntry:
    return replace(
        entry,
        title=sanitize(entry.title),
        url=safe_url(entry.url),
        name=sanitize(entry.name),
        reason=sanitize(entry.reason),
        credits=tuple(replace(credit, name=sanitize(credit.name)) for credit in entry.credits),
        news=tuple(map(sanitize, entry.news)),
    )
