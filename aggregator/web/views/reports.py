"""Builds the coverage report that a reader asks for."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Annotated

from pydantic import Field

from aggregator.errors import BadInput
from aggregator.index.query.nodes import Node, Phrase, wanted_leaves
from aggregator.index.query.parser import MAX_QUERY_CHARS
from aggregator.watch.query.parsing import WatchQueryParser, describe_query
from aggregator.watch.query.scope import people_in_query
from aggregator.watch.report import CoverageReport, build_report, parse_report_period
from aggregator.watch.report.building import EVERYTHING, MAX_PEOPLE
from aggregator.watch.report.sections import PersonCoverage
from aggregator.watch.report.subjects import (
    QuerySubject,
    ReportSubject,
    find_named_group,
    find_subjects,
    search_subject,
    split_subject_names,
)
from aggregator.watch.report.typed_periods import take_typed_period
from aggregator.web.context import AppContext
from aggregator.web.requests.dependencies import watch_parser
from aggregator.web.requests.parameters import DateText, TimeRangeParams


class ReportParams(TimeRangeParams):
    """celebrity: names, ids or titles; one value may have several, separated by commas. period: such as "last month".

    preset: a period from a button of the form. It overrides the dates, which the form sends too.
    q: a further condition for all stories, written as the query of a watch. Alone, it is the subject of the report.
    """

    celebrity: tuple[Annotated[str, Field(max_length=500)], ...] = Field(default=(), max_length=MAX_PEOPLE)
    period: DateText = None
    preset: DateText = None
    q: str = Field(default="", max_length=MAX_QUERY_CHARS)


def load_report(
    params: ReportParams, context: AppContext, count_slow_work: Callable[[int], None], *, with_stories: bool = False
) -> CoverageReport:
    """Return the report that the page, its workbook and the API show. Raises BadInput, UnknownPerson.

    count_slow_work: gets the number of sections before they are built, and may refuse by raising an exception.
    """
    clock = context.now()
    words = (params.preset,) if params.preset else (params.period, params.since, params.until)
    dates = parse_report_period(clock, *words) if any(words) else None
    people = _find_subjects(params.celebrity, context)
    index, parser = context.index, public_parser(context)
    query, period = take_typed_period(params.q.strip(), dates, parser.lookup, clock)
    condition = parser.parse(query).node if query else EVERYTHING
    searched_ids = [*people_in_query(condition), *_find_quoted_ids(context, condition)]
    if query and not people:
        subject = search_subject(query, condition, searched_ids, context.gazetteer)
        people = [_without_private_members(context, subject)]
        searched_ids = searched_ids if subject.kind == "search" else []
        query, condition = "", EVERYTHING
    if not people:
        raise BadInput("a report needs a subject; give a name as `celebrity`, or a query as `q`")
    count_slow_work(min(sum(map(_count_sections, people)), MAX_PEOPLE))
    report = build_report(
        index,
        context.gazetteer,
        people,
        period or parse_report_period(clock),
        clock,
        condition,
        site_name=context.site_name,
        with_stories=with_stories,
    )
    sections = tuple(_without_private_timeline(context, section, searched_ids) for section in report.people)
    report = replace(report, people=sections)
    return replace(report, query=query, condition=describe_query(index, parser, query, clock)) if query else report


def public_parser(context: AppContext) -> WatchQueryParser:
    """Return the parser for the query of a report. Anybody may open a report, so it takes no roster."""
    return replace(watch_parser(context), takes_rosters=False)


def _count_sections(subject: ReportSubject) -> int:
    """Return the most sections that a subject may get. A group may get one for each member."""
    return max(len(subject.people), 1) if isinstance(subject, QuerySubject) else 1


def _without_private_members(context: AppContext, subject: ReportSubject) -> ReportSubject:
    """Keep a group from getting a section for a minor or a private person, whom its page doesn't list either."""
    if not isinstance(subject, QuerySubject) or subject.kind != "group":
        return subject
    listed = tuple(filter(context.is_listed, subject.people))
    return replace(subject, people=listed) if listed else replace(subject, is_whole=True)


def _without_private_timeline(context: AppContext, section: PersonCoverage, searched_ids: list[str]) -> PersonCoverage:
    """Remove the timeline of a minor or a private person, which their own page doesn't offer either.

    searched_ids: the people whom the report's query looks for.
    """
    own_ids = [section.id] if section.has_tag else []
    if section.kind == "title":
        own_ids = _find_bearer_ids(context, section.name)
    ids = [*own_ids, *searched_ids]
    return section if all(map(context.is_listed, ids)) else replace(section, chronology=None)


def _find_quoted_ids(context: AppContext, query: Node) -> list[str]:
    """Return the ids of the people whose names a query has in quotation marks."""
    phrases = (leaf.text for leaf in wanted_leaves(query) if isinstance(leaf, Phrase))
    return [*_find_bearer_ids(context, phrase) for phrase in phrases]


def _find_bearer_ids(context: AppContext, name: str) -> list[str]:
    """Return the ids of the people who have a name. That of a show or a band is not the name of its members."""
    if find_named_group(name, context.gazetteer):
        return []
    return [person.id for person in context.gazetteer.find(name)]


def _find_subjects(values: Sequence[str], context: AppContext) -> list[ReportSubject]:
    """Resolve the typed names to the subjects of a report.

    Raises UnknownPerson for the first name that is in neither the gazetteer nor a story.
    """
    subjects: list[ReportSubject] = []
    for name in (name for value in values for name in split_subject_names(value, context.gazetteer, context.index)):
        is_group_id = bool(context.gazetteer.members(name))
        if not (found := find_subjects(name, context.gazetteer, context.index, means_people=is_group_id)):
            raise context.unknown_person(name)
        subjects += [_without_private_members(context, subject) for subject in found]
    return subjects
