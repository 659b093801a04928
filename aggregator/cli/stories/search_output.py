"""Prints the result of `aggregator search`, with its notes and with hints if it is empty."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from math import ceil

from aggregator.cli.arguments.project_index import empty_index_hint
from aggregator.cli.arguments.selection import Selection, parse_date_range
from aggregator.cli.stories.results import format_facets, format_near_matches, format_total, print_results
from aggregator.cli.stories.search_options import SearchFormat
from aggregator.cli.terminal.formatting import format_time
from aggregator.cli.terminal.notes import print_note
from aggregator.cli.terminal.output import print_lines, print_message, write_stdout
from aggregator.index import Hit, Index, Search
from aggregator.index.query.nodes import Between, Everything, Node, Words
from aggregator.index.query.periods import find_period
from aggregator.pipeline.exporting import exports
from aggregator.search import SearchRequest, SearchResult
from aggregator.search.analytics.timeline import Period, Unit, choose_counted_range, count_over_time
from aggregator.search.context import SearchContext
from aggregator.search.hits.explanations import Reasons, explain_scores
from aggregator.search.interpretation.offers import offer_names
from aggregator.search.names.lookup import NEAREST, build_describer
from aggregator.search.ranking.caveat_reading import read_caveats
from aggregator.search.ranking.caveats import Caveats
from aggregator.search.sites import find_outlet_names
from aggregator.utils import jsonlines
from aggregator.utils.days import Clock

MAX_PEOPLE_IN_NOTE = 6
MAX_BAR_WIDTH = 40


@dataclass(frozen=True)
class SearchPrinter:
    """Prints one search. over: count the matches per this unit instead of listing them."""

    context: SearchContext
    selection: Selection
    output_format: SearchFormat
    over: Unit | None
    explains: bool

    def print_all(self, request: SearchRequest, result: SearchResult, advice: Sequence[str]) -> None:
        """Print the notes and the advice, then the stories or their counts, and hints if there are none."""
        index, clock = self.context.index, self.context.now()
        for note in (*_query_notes(result, self.context), *advice):
            print_note(note)
        shown_hits = result.near.response.hits if result.near else result.response.hits
        listed = [hit.story for hit in shown_hits if self.output_format == "table"]
        is_past = result.interpretation.looks_back
        leads = listed if (request.is_by_event or is_past) and not self.over else []
        caveats = read_caveats(index, leads, is_past=is_past)
        outlets = find_outlet_names(index, listed)
        if self.over:
            self._print_counts(result.search, self.over)
        else:
            reasons = explain_scores(index, result) if self.explains else {}
            _print_result(result, self.output_format, self.context, reasons, outlets, caveats)
        if not result.response.total:
            for line in self._explain_no_results(request.text, result, has_advice=bool(advice)):
                print_message(line)
        if result.near and self.output_format == "table":
            for line in format_near_matches(result.near, clock, outlets, caveats):
                print_message(line)

    def _print_counts(self, search: Search, unit: Unit) -> None:
        index, clock = self.context.index, self.context.now()
        date_range = parse_date_range(self.selection.since, self.selection.until, clock)
        _print_histogram(index, search.query, clock, unit, date_range, self.output_format, search.stand_ins)

    def _explain_no_results(self, query: str, result: SearchResult, *, has_advice: bool) -> Iterator[str]:
        index, clock = self.context.index, self.context.now()
        if hint := empty_index_hint(index, self.context.config):
            yield hint
            return
        yield from self.selection.describe_search(index, query)
        if hint := _describe_early_period(index, result, clock):
            yield hint
            has_advice = True
        if not query.strip() or result.untagged:
            return
        if any(alias.is_used for alias in result.interpretation.names):
            yield (
                "that person is in the gazetteer, but in no matching story; "
                "`aggregator stats` lists who is in the index"
            )
        elif not has_advice:
            if "site:" not in query and (similar := offer_names(query, self.context.gazetteer, index, NEAREST)):
                yield f"celebrities with a similar name: {', '.join(similar)}; search with --celebrity NAME"
            yield "try fewer words, a prefix such as divor*, or a fuzzy word such as kardashain~"


def _query_notes(result: SearchResult, context: SearchContext) -> Iterator[str]:
    """Yield notes on how the query was interpreted.

    They give the aliases in it, any warnings, and a paraphrase if the query is not just words.
    """
    for alias in result.interpretation.names:
        people = [name for _, name in alias.people]
        if alias.is_used and not alias.meant and alias.text.casefold() != people[0].casefold():
            listed = ", ".join(people[:MAX_PEOPLE_IN_NOTE])
            if len(people) > MAX_PEOPLE_IN_NOTE:
                listed += " and others"
            yield f"{alias.text!r} is {listed}; use --literal to search for the words only."
    yield from result.notes
    if not isinstance(result.parsed, Words | Everything):
        describer = build_describer(context.now(), context.person_name, context.index)
        yield describer.sentence(result.parsed, result.interpretation.names)


def _print_result(
    result: SearchResult,
    output_format: SearchFormat,
    context: SearchContext,
    reasons: Mapping[str, Reasons],
    outlets: Mapping[str, str],
    caveats: Mapping[str, Caveats],
) -> None:
    if output_format == "table":
        has_people = result.person_ids or result.interpretation.unlisted
        if has_people and result.search.sort == "newest" and result.response.total > 1:
            print_message("note: Newest first. Use --sort relevance to see the person's own news first.")
        print_results(result, context, reasons, outlets, caveats=caveats)
        return
    if output_format == "json":
        print_lines([jsonlines.dump(_result_to_json(result, reasons))])
        return
    stories = [hit.story for hit in result.response.hits]
    if output_format == "jsonl":
        write_stdout(exports.json_lines(stories))
    else:
        write_stdout(exports.csv_lines(stories, has_custom=any(story.custom for story in stories)))
    for line in format_facets(result.response, context):
        print_message(line)
    print_message(format_total(result.response))


def _result_to_json(result: SearchResult, reasons: Mapping[str, Reasons]) -> dict[str, object]:
    near = None
    if result.near:
        near = {
            "told": result.near.note,
            "stories": [exports.story_to_dict(hit.story) for hit in result.near.response.hits],
        }
    return {
        "total": result.response.total,
        "matches": result.counted.response.total,
        "next": result.response.next,
        "notes": list(result.notes),
        "people": [
            {"text": alias.text, "people": dict(alias.people), "meant": alias.meant or None, "used": alias.is_used}
            for alias in result.interpretation.names
        ],
        "near": near,
        "facets": {facet.field: dict(facet.counts) for facet in result.response.facets},
        "stories": [_hit_to_json(hit, result, reasons) for hit in result.response.hits],
    }


def _hit_to_json(hit: Hit, result: SearchResult, reasons: Mapping[str, Reasons]) -> dict[str, object]:
    fields = exports.story_to_dict(hit.story) | {"score": hit.score}
    if event := result.events.get(hit.story.cluster or ""):
        fields["event"] = {"stories": event.stories, "sites": event.sites}
    if hit.story.id in reasons:
        fields["why"] = dict(reasons[hit.story.id])
    return fields


def _describe_early_period(index: Index, result: SearchResult, clock: Clock) -> str:
    """Return a message if the period of a search ends before the first story, or else an empty string."""
    period = find_period(result.search.query)
    if period is None or period.end is None:
        return ""
    oldest = index.search(Search(Between(None, clock.now), "oldest", limit=1, deduplicated=False)).hits
    if not oldest or oldest[0].story.time < period.end:
        return ""
    story = oldest[0].story
    time = story.time if story.published_precision == "day" else story.time.astimezone(clock.zone)
    return (
        f"this period is before the first story in the index, which is from {time.date()}; "
        "`aggregator crawl --since DATE` fetches older stories"
    )


def _print_histogram(
    index: Index,
    query: Node,
    clock: Clock,
    unit: Unit,
    date_range: Between,
    output_format: str,
    stand_ins: Sequence[str] = (),
) -> None:
    """Print the count for each period, oldest first. Raises BadInput if *date_range* has too many periods."""
    counted = choose_counted_range(index, Search(query, stand_ins=tuple(stand_ins)), clock, unit, query, date_range)
    periods = count_over_time(index, query, clock, unit, counted.between, stand_ins)
    for note in counted.notes:
        print_note(note)
    if output_format == "table":
        print_lines(_bar_chart(periods, unit, clock))
    elif output_format == "csv":
        write_stdout(["start,stories\r\n", *(f"{period.start.isoformat()},{period.stories}\r\n" for period in periods)])
    else:
        print_lines(
            jsonlines.dump({"start": period.start.isoformat(), "stories": period.stories}) for period in periods
        )


def _bar_chart(periods: Sequence[Period], unit: Unit, clock: Clock) -> Iterator[str]:
    largest = max((period.stories for period in periods), default=0) or 1
    time_format = "%Y-%m-%d %H:%M" if unit == "hour" else "%Y-%m-%d"
    for period in periods:
        bar = "█" * ceil(period.stories * MAX_BAR_WIDTH / largest)
        yield f"{format_time(period.start, clock, time_format)} {period.stories:6} {bar}".rstrip()
