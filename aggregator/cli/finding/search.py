"""`aggregator search`."""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from typing import Annotated, Any, Literal, get_args

import typer
from typer.core import TyperCommand

from aggregator.cli.arguments.names import Names
from aggregator.cli.arguments.opened import emptiness, opened
from aggregator.cli.arguments.options import Authors, Celebrities, Languages, Since, Sites, Until
from aggregator.cli.arguments.selection import Selection, between, lookup
from aggregator.cli.finding import found, over_time
from aggregator.cli.terminal.output import data, note
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index, Search
from aggregator.index.base import FacetField
from aggregator.index.queries.nodes import Everything, Words
from aggregator.model import Story
from aggregator.pipeline import exports as records
from aggregator.search import Finding, Question, Searcher
from aggregator.search.analytics.timeline import Unit
from aggregator.search.lookup import speaker
from aggregator.search.searcher import Reasons, explained
from aggregator.search.sites import kept
from aggregator.text import jsonlines
from aggregator.text.days import Clock

Format = Literal["table", "json", "jsonl", "csv"]
FACETS: tuple[FacetField, ...] = get_args(FacetField)
# A word to leave out: "-divorce". "-stmz", "-n5" and "-fcsv" are options with their values.
_WITHOUT = re.compile(rf"-(?![cs-])(?!f(?:{'|'.join(get_args(Format))})$)(?!n\d)[^\W\d_][^\W\d_].*|-\".+", re.DOTALL)
PEOPLE = 6  # names of a group that a note lists
MAX_LIMIT = 1000  # stories on a page; `aggregator export` writes all of them


class Command(TyperCommand):
    """The command `search`. It reads `-divorce` as a word that no story may have, not as options."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        """Write the hyphen of a word such as `-divorce` as a minus sign, which begins no option."""
        return super().parse_args(ctx, [f"\N{MINUS SIGN}{arg[1:]}" if _WITHOUT.fullmatch(arg) else arg for arg in args])


def search(
    words: Annotated[
        list[str] | None,
        typer.Argument(metavar="QUERY", help='Words, "phrases", AND OR NOT, prefix*, fuzzy~, field:value.'),
    ] = None,
    celebrity: Celebrities = None,
    site: Sites = None,
    author: Authors = None,
    language: Languages = None,
    since: Since = None,
    until: Until = None,
    sort: Annotated[
        Literal["relevance", "newest"] | None,
        typer.Option(help="Order; without words in the query newest, else relevance."),
    ] = None,
    facets: Annotated[bool, typer.Option("--facets", help="Count the stories by celebrity, site, author ...")] = False,
    over: Annotated[
        Unit | None,
        typer.Option("--over", help="Instead of stories, how many there are by hour, day or week."),
    ] = None,
    form: Annotated[Format, typer.Option("--format", "-f", help="How to print the stories.")] = "table",
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Stories a page.")] = 10,
    page_after: Annotated[
        str | None, typer.Option("--page-after", metavar="CURSOR", help="The page after; the page before says it.")
    ] = None,
    all_copies: Annotated[
        bool, typer.Option("--all-copies", help="Duplicates, too; else only the story that was seen first.")
    ] = False,
    all_stories: Annotated[
        bool,
        typer.Option("--all-stories", help="Every story; else one of each event, where they are shown or are JSON."),
    ] = False,
    literal: Annotated[
        bool, typer.Option("--literal", help="The words are only words: no names, topics or instructions in them.")
    ] = False,
    explain: Annotated[bool, typer.Option("--explain", help="Say what adds to the score of each story.")] = False,
    address: Annotated[
        str | None, typer.Option("--index", metavar="INDEX", help="Another index than that of the settings.")
    ] = None,
    queries: Annotated[
        str | None,
        typer.Option("--queries", metavar="FILE", help="JSON Lines {qid, query} to be answered with {qid, ids}."),
    ] = None,
    stories: Annotated[
        str | None,
        typer.Option("--from-jsonl", metavar="FILE", help="Search the stories {id, title, text, published?} in it."),
    ] = None,
) -> None:
    """Search the stories.

    Names in the query are found by any alias: "jlo divorce" finds what only says Jennifer Lopez.
    Fields: title: body: celebrity: about: with: site: author: cites: cluster: language: kind: is: name: published:.

    Examples:

        aggregator search kim kardashian divorce

        aggregator search --celebrity "Kim Kardashian" --since "2 weeks ago"

        aggregator search 'divorce AND "los angeles"' --sort newest --facets

        aggregator search 'about:"Taylor Swift" -album' --format jsonl --limit 100
    """
    config, query = Config.load(), " ".join(words or ())
    config = config.model_copy(update={"index": address}) if address else config
    asked = Search(
        sort=sort or ("relevance" if query.strip() or queries else "newest"),
        limit=limit,
        after=page_after,
        folded=not all_copies,
        facets=FACETS if facets else (),
        highlighted=form == "table",
    )
    if queries or stories:
        _batch(config, queries, stories, asked)
        return
    clock, names = Clock.of(config.timezone), Names(config)
    selection = Selection(celebrity or (), site or (), author or (), language or (), since, until)
    with opened(config) as index:
        searcher = Searcher(index, lambda: names.gazetteer, lookup(names, clock, index), clock.now)
        narrowed = replace(asked, query=selection.node(names, clock, index))
        is_by_event = form in ("table", "json") and not all_stories
        finding = searcher.find(
            Question(
                query, narrowed, is_literal=literal, is_by_event=is_by_event, offers_near=form in ("table", "json")
            )
        )
        for told in (*_people(finding), *finding.notes, *_understood(finding, clock, names, index)):
            note(f"note: {told}")
        if over:
            over_time.show(index, finding.search.query, clock, over, between(since, until, clock), form)
        else:
            reasons = explained(index, finding) if explain else {}
            _shown(finding, form, clock, names, reasons, kept(index))
        if not finding.answer.total:
            _say_why(index, query, selection, config, lambda: _advice(finding, query, names))
        for line in found.near(finding.near, clock) if finding.near and form == "table" else ():
            note(line)


def _people(finding: Finding) -> Iterator[str]:
    """A note for each person who was recognised under another name than their main one."""
    for chip in finding.understood.chips:
        who = [name for _, name in chip.people]
        if chip.is_used and not chip.meant and chip.text.casefold() != who[0].casefold():
            shown = ", ".join(who[:PEOPLE]) + (" and others" if len(who) > PEOPLE else "")
            yield f"{chip.text!r} is {shown}; --literal searches for the words alone."


def _understood(finding: Finding, clock: Clock, names: Names, index: Index) -> Iterator[str]:
    """What was understood, if the query is more than plain words."""
    if not isinstance(finding.parsed, Words | Everything):
        yield speaker(clock, names.shown, index).sentence(finding.parsed, finding.understood.chips)


def _batch(config: Config, queries: str | None, stories: str | None, asked: Search) -> None:
    from aggregator.cli.finding import batch

    if queries is None:
        raise BadInput("--from-jsonl says which stories to search; give the queries with --queries FILE")
    batch.answer(config, stories, queries, replace(asked, folded=asked.folded and stories is None, facets=()))


def _shown(
    finding: Finding,
    form: Format,
    clock: Clock,
    names: Names,
    reasons: Mapping[str, Reasons],
    outlets: Mapping[str, str],
) -> None:
    answer = finding.answer
    if form == "table":
        found.show(finding, clock, names, reasons, outlets)
        return
    stories = [hit.story for hit in answer.hits]
    if form == "json":
        data([jsonlines.dump(_whole(finding, reasons)), "\n"])
        return
    data(records.json_lines(stories) if form == "jsonl" else records.csv_lines(stories))
    for line in found.facets(answer, names):
        note(line)
    note(found.summary(answer))


def _whole(finding: Finding, reasons: Mapping[str, Reasons]) -> dict[str, object]:
    answer = finding.answer
    chips = finding.understood.chips
    return {
        "total": answer.total,
        "next": answer.next,
        "notes": list(finding.notes),
        "people": [
            {"text": chip.text, "people": dict(chip.people), "meant": chip.meant or None, "used": chip.is_used}
            for chip in chips
        ],
        "near": finding.near
        and {"told": finding.near.told, "stories": [records.record(hit.story) for hit in finding.near.answer.hits]},
        "facets": {facet.field: dict(facet.counts) for facet in answer.facets},
        "stories": [
            records.record(hit.story)
            | {"score": hit.score}
            | _event(finding, hit.story)
            | ({"why": dict(reasons[hit.story.id])} if hit.story.id in reasons else {})
            for hit in answer.hits
        ],
    }


def _event(finding: Finding, story: Story) -> dict[str, object]:
    """How many stories and sites tell of the event. Empty if the stories are not grouped by event."""
    spread = finding.events.get(story.cluster or "")
    return {"event": {"stories": spread.stories, "sites": spread.sites}} if spread else {}


def _say_why(index: Index, query: str, selection: Selection, config: Config, advice: Callable[[], str]) -> None:
    """Say why nothing was found, and what to do."""
    if told := emptiness(index, config):
        note(told)
        return
    for line in selection.asked(index, query):
        note(line)
    if told := advice():  # looking for similar names takes 0.3 s
        note(told)


def _advice(finding: Finding, query: str, names: Names) -> str:
    """A suggestion for a better query, after one that found nothing."""
    if not query.strip():
        return ""
    if any(chip.is_used for chip in finding.understood.chips):
        return "that name is known, but in no such story; `aggregator stats` lists who is in the stories"
    near = names.nearest(query)
    if near:
        return f"celebrities with a name like that: {', '.join(near)}; ask with --celebrity NAME"
    return "try fewer words, a prefix as divor*, or a fuzzy word as kardashain~"
