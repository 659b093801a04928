"""Builds the coverage report of a watch."""

from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import cached_property

from aggregator.index import Index, Search
from aggregator.index.query.nodes import Everything, Node, all_of
from aggregator.index.query.rosters import find_rosters
from aggregator.people import Gazetteer
from aggregator.search.words.own_synonyms import NO_SYNONYMS, OwnSynonyms
from aggregator.utils.days import Clock
from aggregator.watch.query.parsing import WatchQuery, WatchQueryParser, describe_query
from aggregator.watch.report import CoverageReport, build_report
from aggregator.watch.report.building import EVERYTHING, MAX_NAMES, MAX_PEOPLE, name_rosters
from aggregator.watch.report.names import (
    build_rest,
    find_condition,
    list_names,
    list_printed_subjects,
    only_lists_people,
    report_people,
)
from aggregator.watch.report.report_days import find_report_period
from aggregator.watch.report.subjects import ReportSubject, search_subject
from aggregator.watch.watch import Watch


@dataclass(frozen=True)
class WatchReportBuilder:
    """Builds the reports of one watch. query: its parsed query. with_stories: list every story, for a workbook."""

    index: Index
    gazetteer: Gazetteer
    watch: Watch
    query: Node
    now: datetime
    with_stories: bool = False
    synonyms: OwnSynonyms = NO_SYNONYMS

    def build(self, report_day: date) -> CoverageReport:
        """Return the report on the week or the month before a day. Raises BadInput.

        Each name in the query, and each member of its rosters, has a section. If there are none, or too many, the
        report has one section for all its stories.
        """
        names = list_names(replace(self._typed_query, node=self.query), self.gazetteer)
        has_members = any(not roster.is_empty for roster in find_rosters(self.query))
        is_by_name = has_members or len(names) > MAX_PEOPLE
        if is_by_name:
            subjects, limit = names, MAX_NAMES
            condition = find_condition(self.query, subjects, self.gazetteer)
        else:  # the members of a group have sections of their own, if there is room
            subjects = [*report_people(self.query, self.gazetteer), *list_printed_subjects(self.query)]
            limit = MAX_PEOPLE
            condition = EVERYTHING if only_lists_people(self.query) else self.query
        if not 0 < len(subjects) <= limit:
            return self.build_total(report_day)
        rest = self._find_rest(subjects, report_day) if is_by_name else []
        report = self._build([*subjects, *rest], report_day, condition, limit + len(rest))
        report = name_rosters(report, [roster.name for roster in find_rosters(self.query)], self.gazetteer)
        if isinstance(condition, Everything):
            return report
        return replace(report, query=self.watch.query, condition=self.description)

    def build_total(self, report_day: date) -> CoverageReport:
        """Return a report with one section for all stories of the query. Raises BadInput."""
        people = report_people(self.query, self.gazetteer)
        subject = search_subject(self.watch.query, self.query, people, self.gazetteer)
        if self._has_roster:
            subject = replace(subject, name=self.description)
        return self._build([subject], report_day, EVERYTHING, MAX_PEOPLE)

    @cached_property
    def description(self) -> str:
        """What the watch looks for, in words."""
        return describe_query(self.index, self._parser, self.watch.query, self._clock)

    def _find_rest(self, subjects: list[ReportSubject], report_day: date) -> list[ReportSubject]:
        """Return a subject for the stories of the period that the query matches without any of its names, if any."""
        if only_lists_people(self.query):
            return []
        rest = build_rest(self.query, subjects, self.gazetteer)
        period = find_report_period(self.watch, report_day, self._clock)
        response = self.index.search(Search(all_of(rest.query, period), limit=0))
        return [rest] if response.total else []

    def _build(self, subjects: list[ReportSubject], report_day: date, condition: Node, limit: int) -> CoverageReport:
        period = find_report_period(self.watch, report_day, self._clock)
        report = build_report(
            self.index,
            self.gazetteer,
            subjects,
            period,
            self._clock,
            condition,
            with_stories=self.with_stories,
            limit=limit,
        )
        return replace(report, title=self.watch.title, is_private=self._has_roster)

    @cached_property
    def _has_roster(self) -> bool:
        return any(find_rosters(self.query, with_excluded=True))

    @cached_property
    def _clock(self) -> Clock:
        return Clock(self.watch.zone, self.now)

    @cached_property
    def _parser(self) -> WatchQueryParser:
        parser = WatchQueryParser.from_gazetteer(lambda: self.gazetteer, self._clock, self.index, self.synonyms)
        return parser.for_watch(self.watch)

    @cached_property
    def _typed_query(self) -> WatchQuery:
        """The query with its names as they were typed, which tell a group from its members."""
        return self._parser.parse(self.watch.query)
