"""Reads one section of a coverage report from the index: its figures, headlines, statements and stories."""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from functools import cached_property
from itertools import islice
from typing import Literal

from aggregator.index import Hit, Index, Search
from aggregator.index.base import MAX_BUCKETS
from aggregator.index.query.nodes import Between, Exact, Node, all_of, any_of
from aggregator.index.query.periods import is_long
from aggregator.model import Story
from aggregator.revisions.marks import story_marks
from aggregator.search.analytics.timeline import Unit, count_over_time
from aggregator.search.headlines.news import headline_names
from aggregator.search.ranking.caveat_reading import read_caveats, read_past_caveats
from aggregator.search.ranking.current import weigh_events
from aggregator.search.ranking.people import find_person_threads
from aggregator.search.ranking.variety import vary
from aggregator.search.sourcing.shown_labels import show_label
from aggregator.search.stand_ins import Matches, count_matches
from aggregator.search.turns import AftermathReader
from aggregator.utils.days import Clock
from aggregator.utils.printable import sanitize
from aggregator.utils.urls import join_url
from aggregator.watch.report.chronology import ChronologyBuilder
from aggregator.watch.report.compared_periods import period_query, previous_period
from aggregator.watch.report.reprints import Reprint, ReprintFinder
from aggregator.watch.report.sections import (
    CoverageFigures,
    CoverageTotals,
    PersonCoverage,
    ReportCount,
    ReportHeadline,
    ReportPeriod,
    ReportReprint,
    ReportStatement,
    ReportStory,
    SubjectKind,
)

MAX_THREADS = 3
MAX_EVENTS = 8
MAX_COUNTS = 8  # outlets, and authors
MAX_STATEMENTS = 10
STATEMENT_CANDIDATES = 60  # the newest stories with one; many repeat each other
MAX_LISTED_STORIES = 5_000  # of one person, and as many reprints
STORIES_PER_PAGE = 500
_HAS_STATEMENT = any_of((Exact("is", "allegation"), Exact("is", "denied")))


@dataclass(frozen=True, slots=True)
class SectionSubject:
    """Whom or what a section covers.

    ids: all those with which the person may be tagged. named, about, in_headline: queries for their stories.
    """

    id: str
    name: str
    ids: Sequence[str]
    named: Node
    about: Node
    in_headline: Node
    note: str = ""
    kind: SubjectKind = "person"
    text: str = ""

    def heads(self, story: Story) -> bool:
        """Return whether a story's headline names the subject. The story must already match `in_headline`."""
        return not self.ids or headline_names(story, self.ids)


@dataclass(frozen=True)
class SectionBuilder:
    """Builds the sections of one report. query: a further condition for all stories. outlet: gives a site's name."""

    index: Index
    clock: Clock
    period: ReportPeriod
    unit: Unit
    chart_unit: Unit
    query: Node
    outlet: Callable[[str], str]

    @cached_property
    def _reprints(self) -> ReprintFinder:
        return ReprintFinder(self.index, self.outlet)

    @cached_property
    def _chronologies(self) -> ChronologyBuilder:
        return ChronologyBuilder(self.index, self.clock, period_query(self.period), self.outlet)

    @cached_property
    def _is_long(self) -> bool:
        return is_long(period_query(self.period), self.clock.now)

    def find_stories(self, named: Node, period: ReportPeriod) -> Matches:
        """Count the stories of a period that match a query and the report's condition."""
        return count_matches(self.index, all_of(named, self.query, period_query(period)))

    def count_figures(self, name: str, named: Node, stories: Matches) -> CoverageFigures:
        """Count the events, outlets and reprints of a query in both periods. stories: those of the current one."""
        previous = previous_period(self.period)
        previous_stories = self.find_stories(named, previous)
        reprinting = Counter(reprint.outlet for reprint in self._reprints.find(stories))
        totals = self._count(stories, self.period)
        return CoverageFigures(
            name=name,
            totals=totals,
            previous_totals=self._count(previous_stories, previous),
            reprints=reprinting.total(),
            previous_reprints=sum(1 for _ in self._reprints.find(previous_stories)),
            outlets_with_reprints=len(self._count_outlets(stories) + reprinting) if reprinting else totals.outlets,
        )

    def build(self, subject: SectionSubject, with_stories: bool, *, is_short: bool) -> PersonCoverage:
        """Return the section of a subject, without its share of all stories. A short one has no chronology."""
        between = period_query(self.period)
        stories = self.find_stories(subject.named, self.period)
        figures = self.count_figures(subject.name, subject.named, stories)
        about = all_of(subject.about, self.query, between)
        headlined = all_of(stories.query, subject.in_headline)
        with_statement = count_matches(self.index, all_of(about, _HAS_STATEMENT))
        statements = self.index.search(Search(all_of(with_statement.query, headlined), "newest", STATEMENT_CANDIDATES))
        own_statements = [hit for hit in statements.hits if subject.heads(hit.story)]
        authors = stories.top_values(self.index, "author", MAX_COUNTS)
        counts = {
            unit: count_over_time(self.index, stories.query, self.clock, unit, between, stories.stand_ins)
            for unit in {self.unit, self.chart_unit}
        }
        reader = AftermathReader(self.index)  # the timeline, the threads and the events share many headlines
        chronology = None
        if self._is_long and not is_short:
            chronology = self._chronologies.build(reader, all_of(subject.about, self.query), subject.ids)
        thread_leads = self._find_thread_leads(about, subject.ids)
        event_leads = self._find_event_leads(headlined, subject.ids)
        if self._is_long:
            reader.read([*thread_leads.values(), *event_leads.values()])  # together, they take fewer searches
        events = self._headlines(reader, event_leads, stories, "cluster")
        return PersonCoverage(
            id=subject.id,
            name=subject.name,
            totals=figures.totals,
            previous_totals=figures.previous_totals,
            share=0.0,
            timeline=counts[self.unit],
            threads=tuple(self._headlines(reader, thread_leads, stories, "thread")),
            events=tuple(sorted(events, key=lambda event: event.at, reverse=True)),
            outlets=tuple(ReportCount(*row) for row in self._count_outlets(stories).most_common(MAX_COUNTS)),
            authors=tuple(ReportCount(sanitize(author.value), author.stories) for author in authors),
            statements=tuple(islice(self._statements(own_statements), MAX_STATEMENTS)),
            statement_stories=with_statement.total,
            note=subject.note,
            story_list=tuple(self._list_stories(stories, headlined, subject)) if with_stories else (),
            kind=subject.kind,
            query=subject.text,
            chart=counts[self.chart_unit],
            chronology=chronology,
            reprints=figures.reprints,
            previous_reprints=figures.previous_reprints,
            outlets_with_reprints=figures.outlets_with_reprints,
            reprint_list=self._list_reprints(stories) if with_stories and figures.reprints else (),
        )

    def _count(self, stories: Matches, period: ReportPeriod) -> CoverageTotals:
        events = self._event_ids(stories, period.start.astimezone(UTC), period.end.astimezone(UTC))
        return CoverageTotals(stories.total, len(events), len(self._count_outlets(stories)))

    def _event_ids(self, stories: Matches, start: datetime, end: datetime) -> set[str]:
        """Return the ids of all events that these stories have between two times.

        An aggregation returns a limited number of values, so a period with more events is split.
        """
        part = Between(start, end, zone=self.period.start.tzinfo)
        buckets = stories.top_values(self.index, "cluster", MAX_BUCKETS, part)
        if len(buckets) < MAX_BUCKETS or end - start < timedelta(seconds=1):
            return {bucket.value for bucket in buckets}
        middle = start + (end - start) / 2
        return self._event_ids(stories, start, middle) | self._event_ids(stories, middle, end)

    def _count_outlets(self, stories: Matches) -> Counter[str]:
        """Count the stories of each outlet. They are counted by its name, because an outlet may have several sites."""
        counts: Counter[str] = Counter()
        for bucket in stories.top_values(self.index, "site", MAX_BUCKETS):
            counts[self.outlet(bucket.value)] += bucket.stories
        return counts

    def _find_thread_leads(self, about: Node, ids: Sequence[str]) -> dict[str, Story]:
        threads = find_person_threads(self.index, about, ids, MAX_THREADS)
        return {thread.id: thread.story for thread in threads}

    def _find_event_leads(self, headlined: Node, ids: Sequence[str]) -> dict[str, Story]:
        events = islice(vary(weigh_events(self.index, headlined, ids), by_wording=True), MAX_EVENTS)
        return {event.id: event.stories[0] for event in events}

    def _headlines(
        self, reader: AftermathReader, leads: Mapping[str, Story], stories: Matches, field: Literal["thread", "cluster"]
    ) -> Iterator[ReportHeadline]:
        """Yield the headline of each thread or event, with its caveats and its number of stories.

        leads: the story to show, by the id of its thread or event. stories: those to count.
        """
        if not leads:
            return
        shown = list(leads.values())
        caveats = read_past_caveats(reader, shown) if self._is_long else read_caveats(self.index, shown)
        in_leads = any_of(Exact(field, id) for id in leads)
        counts = {row.value: row.stories for row in stories.top_values(self.index, field, len(leads), in_leads)}
        for id, story in leads.items():
            yield ReportHeadline(
                id=id,
                headline=sanitize(story.title),
                outlet=self.outlet(story.site),
                url=join_url("", story.url),
                at=self._local_time(story),
                stories=counts.get(id, 0),
                caveats=caveats[story.id].localize(self.outlet, self.clock.zone),
                story=story.id,
            )

    def _list_stories(self, stories: Matches, headlined: Node, subject: SectionSubject) -> Iterator[ReportStory]:
        newest = self._read_newest(stories.query, stories.stand_ins)
        if subject.ids:
            return (self._list_story(story, subject.heads(story)) for story in newest)
        headlined_ids = {story.id for story in self._read_newest(headlined, stories.stand_ins)}
        return (self._list_story(story, story.id in headlined_ids) for story in newest)

    def _read_newest(self, stories: Node, stand_ins: tuple[str, ...]) -> Iterator[Story]:
        """Yield the newest matching stories, up to MAX_LISTED_STORIES.

        They are read a page at a time, because their texts are large.
        """
        search = Search(stories, "newest", STORIES_PER_PAGE, stand_ins=stand_ins)
        for _ in range(MAX_LISTED_STORIES // STORIES_PER_PAGE):
            page = self.index.search(search)
            yield from (hit.story for hit in page.hits)
            if page.next is None:
                return
            search = replace(search, after=page.next)

    def _list_story(self, story: Story, is_in_headline: bool) -> ReportStory:
        evidence = None if story.is_withdrawn else story.evidence
        shown = show_label(story) if evidence else None
        return ReportStory(
            at=self._local_time(story),
            outlet=self.outlet(story.site),
            headline=sanitize(story.title or story.url),
            url=join_url("", story.url),
            authors=sanitize(", ".join(story.authors)),
            is_in_headline=is_in_headline,
            label=evidence.heading if evidence else "",
            sentence=sanitize(evidence.sentence) if evidence else "",
            shown_heading=shown.heading if shown else "",
            withdrawal=_describe_withdrawal(story),
        )

    def _list_reprints(self, stories: Matches) -> tuple[ReportReprint, ...]:
        reprints = islice(self._reprints.find(stories, are_whole=True), MAX_LISTED_STORIES)
        return tuple(map(self._list_reprint, reprints))

    def _list_reprint(self, reprint: Reprint) -> ReportReprint:
        story = reprint.story
        return ReportReprint(
            at=self._local_time(story),
            outlet=reprint.outlet,
            headline=sanitize(story.title or story.url),
            url=join_url("", story.url),
            original_outlet=reprint.original_outlet,
            withdrawal=_describe_withdrawal(story),
        )

    def _statements(self, hits: Sequence[Hit]) -> Iterator[ReportStatement]:
        """Yield the newest statement of each event under each label heading."""
        seen = set()
        for story in (hit.story for hit in hits):
            label = show_label(story)
            if label is None or story.is_withdrawn or (story.cluster, label.heading) in seen:
                continue
            seen.add((story.cluster, label.heading))
            yield ReportStatement(
                label=label.label,
                sentence=sanitize(label.sentence),
                outlet=self.outlet(story.site),
                url=join_url("", story.url),
                at=self._local_time(story),
                shown_heading=label.heading,
                is_red=label.is_red,
            )

    def _local_time(self, story: Story) -> datetime:
        if story.published_precision == "day":
            return story.local_time(self.clock.zone)
        return story.time.astimezone(self.clock.zone)


def _describe_withdrawal(story: Story) -> str:
    return next(story_marks(story), "") if story.is_withdrawn else ""
