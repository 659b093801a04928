"""Builds the timeline of a period's main events, for a person's page and for reports.

The code calls it a chronology, because `timeline` is the name of the counts over time.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from functools import partial

from aggregator.clusters.citations import denial_of
from aggregator.clusters.shown_labels import PLAIN_HEADING, show_label
from aggregator.index import Index, Search
from aggregator.index.base import MAX_BUCKETS, ValueBucket
from aggregator.index.prefetch import prefetching
from aggregator.model import Story
from aggregator.query.nodes import Between, Everything, Exact, Node, all_of
from aggregator.ranking.events import NOT_WITHDRAWN, latest_time
from aggregator.ranking.past.milestones import Milestone, find_milestones
from aggregator.ranking.past.outcomes import invites_denial
from aggregator.ranking.wording import has_wording
from aggregator.report.sections import Chronology, ChronologyLine, ChronologyQuote
from aggregator.revisions.marks import story_marks
from aggregator.text.counts import pluralize
from aggregator.text.days import Clock
from aggregator.text.printable import sanitize
from aggregator.text.urls import join_url

MAX_DENIALS = 10  # the newest that are read of one event
# The topic misses some headlines of a ruling.
LEGAL_NEWS = "(happening:law OR title:(judge OR jury OR charges OR cleared OR settled))"
REACH_TOLERANCE = timedelta(days=7)  # a site need not have published on the very first day


@dataclass(frozen=True)
class ChronologyBuilder:
    """Builds the timelines of one period.

    site_name: gives the name of a site's outlet. hidden: the sites whose headlines are left out.
    """

    index: Index
    clock: Clock
    period: Between
    site_name: Callable[[str], str]
    hidden: Collection[str] = ()

    def build(self, about: Node, people: Collection[str]) -> Chronology:
        """Return the timeline of the period's stories that match *about*. people: see `find_milestones`."""
        query = all_of(about, self.period)
        milestones = find_milestones(self.index, query, people, self.hidden)
        readers = [partial(read, story) for story, _ in milestones for read in (self._count_sites, self._read_denials)]
        with prefetching(self.index, *readers):
            lines = [self._build_line(milestone, people) for milestone in milestones]
        lines.sort(key=lambda line: line.at)  # a bare date is another time in each zone
        events = len(self.index.top_values(query, "cluster", MAX_BUCKETS))
        reach = f"{self._describe_start()} {self._describe_end()}".strip()
        return Chronology(tuple(lines), events, is_count_cut=events == MAX_BUCKETS, reach=reach)

    def _build_line(self, milestone: Milestone, people: Collection[str]) -> ChronologyLine:
        story, later = milestone
        denial = self._quote_denial(story)
        quotes = [denial] if denial else []
        if later and not (denial and denial.text == sanitize(later.title)):
            quotes.append(self._quote(later, "Later headline", later.title))
        sites = self._count_sites(story)
        at = story.local_time(self.clock.zone)
        return ChronologyLine(
            event=story.event_id,
            story=story.id,
            headline=sanitize(story.title),
            outlet=sanitize(self.site_name(story.site)),
            url=join_url("", story.url),
            at=at,
            language=story.language,
            outlets=len({self.site_name(site.value) for site in sites}),
            stories=sum(site.stories for site in sites),
            legal_query=_build_legal_query(story, people, at.date()),
            is_after_period=self.period.end is not None and at >= self.period.end,
            marks=tuple(story_marks(story)),
            quotes=tuple(quotes),
        )

    def _count_sites(self, story: Story) -> Sequence[ValueBucket]:
        return self.index.top_values(_match_event(story), "site", MAX_BUCKETS, deduplicated=False)

    def _read_denials(self, story: Story) -> list[Story]:
        query = all_of(_match_event(story), Exact("is", "denied"))
        return [hit.story for hit in self.index.search(Search(query, "newest", MAX_DENIALS, deduplicated=False)).hits]

    def _quote_denial(self, shown: Story) -> ChronologyQuote | None:
        """A hidden outlet's denial stays unless another outlet reports one, so that no denied claim stands alone."""
        is_own_denial = shown.evidence and shown.evidence.label == "denial" and shown.evidence.field == "title"
        if is_own_denial or has_wording(shown.title, "settlement") or has_wording(shown.title, "win"):
            return None  # the event's denials answer the accusation, and not this headline
        denials = {story.id: story for story in self._read_denials(shown)}
        visible = [story for story in denials.values() if story.site not in self.hidden]
        citation = denial_of(shown, visible) or denial_of(shown, denials.values())
        label = show_label(citation)
        if citation is None or label is None or label.sentence == shown.title:
            return None
        is_red = label.is_red and invites_denial(shown)
        heading = label.heading if is_red else PLAIN_HEADING
        return self._quote(denials[citation.story], heading, label.sentence, is_red=is_red)

    def _quote(self, story: Story, heading: str, text: str, *, is_red: bool = False) -> ChronologyQuote:
        outlet, url = sanitize(self.site_name(story.site)), join_url("", story.url)
        return ChronologyQuote(heading, sanitize(text), outlet, url, story.local_time(self.clock.zone), is_red)

    def _describe_start(self) -> str:
        """Return a sentence if some sites' stories begin only after the period does, or else an empty string."""
        if self.period.start is None:
            return ""
        sites = len(self.index.sites())
        reaching = self._count_sites_before(min(self.period.start, self.clock.now) + REACH_TOLERANCE)
        if reaching >= sites:
            return ""
        if not reaching:
            return "No site’s stored stories reach back to the start of this period, so its early news is missing."
        return (
            f"The stored stories of only {reaching} of {pluralize(sites, 'site')} reach back to the start of this "
            "period, so early news may be missing."
        )

    def _describe_end(self) -> str:
        """Return a sentence if all stored stories end well before the period does, or else an empty string."""
        now = self.clock.now
        latest = latest_time(self.index, Everything(), now)
        if latest is None or latest + REACH_TOLERANCE >= min(self.period.end or now, now):
            return ""
        day = latest.astimezone(self.clock.zone)
        return f"No site has a stored story after {day.day} {day:%B %Y}."

    def _count_sites_before(self, end: datetime) -> int:
        return len(self.index.top_values(Between(None, end), "site", MAX_BUCKETS, deduplicated=False))


def _match_event(story: Story) -> Node:
    return all_of(Exact("cluster", story.event_id), NOT_WITHDRAWN)


def _build_legal_query(story: Story, people: Collection[str], day: date) -> str:
    """Return the search for the legal news of a story's people from this day on. Empty if it is no legal matter."""
    if "law" not in story.happenings and not has_wording(story.title, "accusation"):
        return ""
    subjects = [f"celebrity:{id}" for id in story.subject_ids if id in people or not people]
    whose = f"({' OR '.join(subjects)})" if len(subjects) > 1 else "".join(subjects)
    matter = f"thread:{story.thread}" if story.thread else f"cluster:{story.event_id}"
    return f"{whose or matter} {LEGAL_NEWS} since:{day}"
