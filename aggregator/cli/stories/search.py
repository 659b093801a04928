"""`aggregator search`."""

import re
import shlex
import sys
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Annotated, Any, Literal, get_args

import typer
from typer.core import TyperCommand, TyperOption

from aggregator.cli.arguments.excluded_terms import mark_excluded_terms, split_attached_filters
from aggregator.cli.arguments.names import PersonLookup
from aggregator.cli.arguments.options import (
    Authors,
    Celebrities,
    IndexAddress,
    Languages,
    Since,
    Sites,
    Subjects,
    Until,
)
from aggregator.cli.arguments.project_index import empty_index_hint, open_project_index
from aggregator.cli.arguments.selection import Selection, make_query_lookup, parse_date_range
from aggregator.cli.stories.facets import format_facets
from aggregator.cli.stories.over_time import print_histogram
from aggregator.cli.stories.results import format_near_matches, format_total, print_results
from aggregator.cli.terminal.formatting import pluralize
from aggregator.cli.terminal.output import print_lines, print_message, write_stdout
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.index import Hit, Index, Search
from aggregator.index.base import FacetField
from aggregator.pipeline import exports
from aggregator.query.nodes import Between, Everything, Words
from aggregator.query.periods import find_period
from aggregator.ranking.caveat_reading import read_caveats
from aggregator.ranking.caveats import Caveats
from aggregator.search import Searcher, SearchRequest, SearchResult
from aggregator.search.analytics.timeline import Unit
from aggregator.search.explanations import Reasons, explain_scores
from aggregator.search.lookup import build_describer
from aggregator.search.plan import needs_top_order
from aggregator.search.results import SortOrder
from aggregator.search.sites import find_outlet_names
from aggregator.text import jsonlines
from aggregator.text.days import Clock

SearchFormat = Literal["table", "json", "jsonl", "csv"]
FACETS: tuple[FacetField, ...] = ("celebrity", "site", "author", "cites", "language", "kind", "happening")
MAX_PEOPLE_IN_NOTE = 6
MAX_LIMIT = 1000  # stories per page; `aggregator export` has no limit
TOP_ADVICE = "These words were searched for in the stories. For the biggest events of the period, add --sort top."
_RESULT_COUNT = re.compile(r"[0-9]{1,5}")  # in --page-after; a cursor is much longer

_ATTACHED_OPTION = re.compile(rf"-n\d+|-f(?:{'|'.join(get_args(SearchFormat))})", re.IGNORECASE)  # -n5, -fcsv


class SearchCommand(TyperCommand):
    """Parses `-divorce` as an excluded word instead of as options."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        options = (option for option in self.get_params(ctx) if isinstance(option, TyperOption) and not option.is_flag)
        value_options = {name for option in options for name in option.opts}
        return super().parse_args(ctx, mark_excluded_terms(args, value_options, _ATTACHED_OPTION))


COMMAND_CLASS = SearchCommand


def search_stories(
    words: Annotated[
        list[str] | None,
        typer.Argument(metavar="QUERY", help='Words, "phrases", AND, OR, NOT, prefix*, fuzzy~ and field:value.'),
    ] = None,
    celebrities: Celebrities = None,
    sites: Sites = None,
    authors: Authors = None,
    languages: Languages = None,
    since: Since = None,
    until: Until = None,
    sort: Annotated[
        SortOrder | None,
        typer.Option(
            help="Sort order. The default is relevance if there is a query, and otherwise newest. A table on a "
            "terminal is also sorted by relevance if you give --celebrity or --about. With top, the biggest events "
            "of a period come first; such a table does that for a long period anyway."
        ),
    ] = None,
    facets: Annotated[
        bool, typer.Option("--facets", help="Also count the matches by celebrity, site, author and other fields.")
    ] = False,
    over: Annotated[
        Unit | None,
        typer.Option("--over", help="Count the matches per hour, day, week or month instead of listing them."),
    ] = None,
    output_format: Annotated[SearchFormat, typer.Option("--format", "-f", help="Output format.")] = "table",
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Stories per page.")] = 10,
    page_after: Annotated[
        str | None,
        typer.Option(
            "--page-after",
            metavar="NUMBER|CURSOR",
            help="Show the next page: after this many results, or after the cursor that the previous page printed.",
        ),
    ] = None,
    all_copies: Annotated[bool, typer.Option("--all-copies", help="Include duplicates.")] = False,
    all_stories: Annotated[
        bool,
        typer.Option("--all-stories", help="List every story. By default, table and json list one story per event."),
    ] = False,
    literal: Annotated[
        bool, typer.Option("--literal", help="Match the words literally, without recognising names, topics or filters.")
    ] = False,
    explain: Annotated[bool, typer.Option("--explain", help="Show how each story's score was computed.")] = False,
    index_address: IndexAddress = None,
    queries_file: Annotated[
        str | None,
        typer.Option(
            "--queries",
            metavar="FILE",
            help="Run many queries. FILE has a JSON object {qid, query} on each line, where qid is your id for the "
            "query. For each, the command prints {qid, ids} with the ids of the matching stories.",
        ),
    ] = None,
    stories_file: Annotated[
        str | None,
        typer.Option(
            "--from-jsonl",
            metavar="FILE",
            help="With --queries, search the stories in FILE instead of the index. Each line is a JSON object {id, "
            "title, text, published?}.",
        ),
    ] = None,
    happenings: Annotated[
        list[str] | None,
        typer.Option(
            "--happening", metavar="KIND", help=f"Only stories on this topic: {', '.join(HAPPENINGS)}. Can be repeated."
        ),
    ] = None,
    subjects: Subjects = None,
) -> None:
    """Search the indexed stories.

    A name in the query matches all of the person's aliases: "jlo divorce" finds stories that only say Jennifer Lopez.
    If the query is only a name, the person's important current events come first.

    To search one field, write field:value, as in site:tmz. The fields are title, body, celebrity, about, with, site,
    author, cites, cluster, thread, happening, language, kind, is, name and published. docs/query.md explains them.

    Examples:

        aggregator search kim kardashian divorce

        aggregator search who broke up this week

        aggregator search --celebrity "Kim Kardashian" --since "2 weeks ago"

        aggregator search 'divorce AND "los angeles"' --sort newest --facets

        aggregator search 'about:"Taylor Swift" -album' --format jsonl --limit 100
    """
    config = Config.load()
    if index_address:
        config = config.model_copy(update={"index": index_address})
    words, attached_sites, attached_names = split_attached_filters(words or (), config)
    sites, celebrities = [*(sites or ()), *attached_sites], [*(celebrities or ()), *attached_names]
    query = " ".join(words)
    is_for_reader = output_format == "table" and sys.stdout.isatty()
    is_ranked = query.strip() or queries_file or (is_for_reader and (celebrities or subjects))
    order = sort or ("relevance" if is_ranked else "newest")
    search = Search(
        limit=limit,
        after=page_after,
        deduplicated=not all_copies,
        facets=FACETS if facets else (),
        highlighted=output_format == "table",
    )
    if queries_file or stories_file:
        _search_batch(config, queries_file, stories_file, search, order)
        return
    clock, names = Clock.of(config.timezone), PersonLookup(config)
    selection = Selection(
        celebrities, sites, authors or (), languages or (), since, until, happenings or (), subjects or ()
    )
    is_row_format = output_format in ("jsonl", "csv")
    with open_project_index(config) as index:
        lookup = make_query_lookup(names, clock, index)
        searcher = Searcher(index, lambda: names.gazetteer, lookup, clock.now)
        request = SearchRequest(
            query,
            replace(search, query=selection.to_query(names, clock, index)),
            is_literal=literal,
            is_by_event=not is_row_format and not all_stories,
            offers_near=not is_row_format,
            offers_partial=not is_row_format and not over,
            looks_back=is_for_reader,
            counts_untagged=True,
        ).sorted_by(order)
        result = _find_page(searcher, request, is_table=output_format == "table", is_for_reader=is_for_reader)
        advice = [TOP_ADVICE] if needs_top_order(request, lookup, clock.now) else []
        if not is_for_reader:
            advice += _advise_on_year(searcher, request, result)
        for note in (*_query_notes(result, clock, names, index), *advice):
            print_message(f"note: {note}")
        shown_hits = result.near.response.hits if result.near else result.response.hits
        listed = [hit.story for hit in shown_hits if output_format == "table"]
        is_past = result.interpretation.looks_back
        leads = listed if (request.is_by_event or is_past) and not over else []
        caveats = read_caveats(index, leads, is_past=is_past)
        outlets = find_outlet_names(index, listed)
        if over:
            date_range = parse_date_range(since, until, clock)
            print_histogram(index, result.search.query, clock, over, date_range, output_format, result.search.stand_ins)
        else:
            reasons = explain_scores(index, result) if explain else {}
            _print_result(result, output_format, clock, names, reasons, outlets, caveats)
        if not result.response.total:
            for line in _no_results_messages(result, index, query, selection, config, names, has_advice=bool(advice)):
                print_message(line)
        if result.near and output_format == "table":
            for line in format_near_matches(result.near, clock, outlets, caveats):
                print_message(line)


def _find_page(searcher: Searcher, request: SearchRequest, *, is_table: bool, is_for_reader: bool) -> SearchResult:
    """The page after a cursor, or after a number of results. Without a cursor, a table's `next` is such a number."""
    after = request.search.after
    if after is not None and not _RESULT_COUNT.fullmatch(after):
        return searcher.find(request)
    if is_for_reader:
        request = _spell_out_year(searcher, request)
    skipped = int(after or 0)
    result = _find_after(searcher, request, skipped)
    if is_table and result.response.next:
        shown = skipped + len(result.response.hits)
        return replace(result, response=replace(result.response, next=str(shown)))
    return result


def _spell_out_year(searcher: Searcher, request: SearchRequest) -> SearchRequest:
    first_page = replace(request, search=replace(request.search, after=None))
    words, notes = searcher.spell_out_year(first_page)
    for note in notes:
        print_message(f"note: {note}")
    return replace(request, text=words)


def _advise_on_year(searcher: Searcher, request: SearchRequest, result: SearchResult) -> Iterator[str]:
    """Yield what to type if a number was searched for as a word, but a table on a terminal would show that year."""
    if find_period(result.parsed):
        return
    words, _ = searcher.spell_out_year(request)
    if words != request.text:
        yield f"The number was searched for as a word. For that year, search for: {shlex.quote(words)} --sort top"


def _find_after(searcher: Searcher, request: SearchRequest, skipped: int) -> SearchResult:
    """The page that follows this many results. Raises BadInput if there are no more."""
    cursor, seen = None, 0
    while seen < skipped:
        search = replace(
            request.search, limit=min(skipped - seen, MAX_LIMIT), after=cursor, facets=(), highlighted=False
        )
        response = searcher.find(replace(request, search=search)).response
        cursor, seen = response.next, seen + len(response.hits)
        if cursor is None:
            raise BadInput(f"--page-after {skipped} is past the end; this search has {pluralize(seen, 'result')}")
    return searcher.find(replace(request, search=replace(request.search, after=cursor)))


def _search_batch(
    config: Config, queries_file: str | None, stories_file: str | None, search: Search, order: SortOrder
) -> None:
    from aggregator.cli.stories.batch import run_queries  # loads the tagger, which would slow down every search

    if queries_file is None:
        raise BadInput("--from-jsonl requires --queries FILE")
    hide_duplicates = search.deduplicated and stories_file is None
    run_queries(config, stories_file, queries_file, replace(search, deduplicated=hide_duplicates, facets=()), order)


def _query_notes(result: SearchResult, clock: Clock, names: PersonLookup, index: Index) -> Iterator[str]:
    """How the query was interpreted: the aliases in it, any warnings, and a paraphrase if it is not just words."""
    for alias in result.interpretation.names:
        people = [name for _, name in alias.people]
        if alias.is_used and not alias.meant and alias.text.casefold() != people[0].casefold():
            listed = ", ".join(people[:MAX_PEOPLE_IN_NOTE])
            if len(people) > MAX_PEOPLE_IN_NOTE:
                listed += " and others"
            yield f"{alias.text!r} is {listed}; use --literal to search for the words only."
    yield from result.notes
    if not isinstance(result.parsed, Words | Everything):
        yield build_describer(clock, names.display_name, index).sentence(result.parsed, result.interpretation.names)


def _print_result(
    result: SearchResult,
    output_format: SearchFormat,
    clock: Clock,
    names: PersonLookup,
    reasons: Mapping[str, Reasons],
    outlets: Mapping[str, str],
    caveats: Mapping[str, Caveats],
) -> None:
    if output_format == "table":
        has_people = result.person_ids or result.interpretation.unlisted
        if has_people and result.search.sort == "newest" and result.response.total > 1:
            print_message("note: Newest first. Use --sort relevance to see the person's own news first.")
        print_results(result, clock, names, reasons, outlets, caveats=caveats)
        return
    if output_format == "json":
        print_lines([jsonlines.dump(_result_to_json(result, reasons))])
        return
    stories = [hit.story for hit in result.response.hits]
    if output_format == "jsonl":
        write_stdout(exports.json_lines(stories))
    else:
        write_stdout(exports.csv_lines(stories, has_custom=any(story.custom for story in stories)))
    for line in format_facets(result.response, names):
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


def _no_results_messages(
    result: SearchResult,
    index: Index,
    query: str,
    selection: Selection,
    config: Config,
    names: PersonLookup,
    *,
    has_advice: bool,
) -> Iterator[str]:
    if hint := empty_index_hint(index, config):
        yield hint
        return
    yield from selection.describe_search(index, query)
    if hint := _describe_early_period(index, result, Clock.of(config.timezone)):
        yield hint
        has_advice = True
    if not query.strip() or result.untagged:
        return
    if any(alias.is_used for alias in result.interpretation.names):
        yield "that person is in the gazetteer, but in no matching story; `aggregator stats` lists who is in the index"
    elif has_advice:
        return
    elif similar := names.similar_names(query):
        yield f"celebrities with a similar name: {', '.join(similar)}; search with --celebrity NAME"
    else:
        yield "try fewer words, a prefix such as divor*, or a fuzzy word such as kardashain~"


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
