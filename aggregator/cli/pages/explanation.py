"""The text output of `aggregator read`: what each pipeline stage extracted from a page, and why."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing
from difflib import SequenceMatcher
from itertools import groupby

from rich.console import Console, RenderableType
from rich.table import Table
from rich.text import Text

from aggregator.cli.pages.parallel import wait_for_pool
from aggregator.cli.terminal.formatting import add_row, field_table, make_table
from aggregator.cli.terminal.output import stdout_console
from aggregator.cli.terminal.story_fields import (
    format_authors,
    format_label,
    format_media,
    print_extra_text,
    print_paragraphs,
)
from aggregator.config import Config
from aggregator.drops import Drop
from aggregator.errors import AggregatorError
from aggregator.model import Story
from aggregator.pipeline.workers.pool import ExplainedStory, ReaderPool
from aggregator.reading import Note
from aggregator.reading.files import PageInput
from aggregator.utils.printable import sanitize

MAX_CELL_CHARS = 160  # a candidate such as the description can have thousands


def explain_pages(config: Config, pages: Iterable[PageInput], compare: bool = False) -> bool:
    """Print a report on each page, and return whether any could be processed. A failing page doesn't stop the others.

    compare: print the body as a diff against plain trafilatura. Raises BadSetting if the pipeline cannot start.
    """
    console = stdout_console()
    any_succeeded = False
    with closing(ReaderPool(config.model_copy(update={"read_processes": 1}))) as pool:  # one page at a time
        for page_input in wait_for_pool(pool, pages):
            any_succeeded |= _explain_page(console, pool, page_input, compare)
            console.print()
    return any_succeeded


def _explain_page(console: Console, pool: ReaderPool, page_input: PageInput, compare: bool) -> bool:
    console.print(Text(sanitize(str(page_input.id)), "bold reverse"))
    page = page_input.page
    if page is None:
        console.print(Text(sanitize(f"error: {page_input.error}"), "red"))
        return False
    console.print(field_table([("url", page.url), ("page", f"{len(page.body)} bytes, status {page.status}")]))
    try:
        result = pool.explain(page).result()
        baseline = pool.run_trafilatura(page).result() if compare else None
    except Drop as drop:
        console.print(Text(f"dropped: {drop.reason} ({drop.kind})", "yellow"), Text(sanitize(str(drop))))
        return True
    except AggregatorError as error:
        console.print(Text(sanitize(f"error: {error}"), "red"))
        return False
    for heading, content in _sections(result):
        console.print()
        console.print(Text(heading, "bold"))
        console.print(content)
    if baseline is None:
        print_paragraphs(console, result.story.body)
    else:
        console.print(diff_bodies(result.story.body, baseline))
    print_extra_text(console, result.story)
    return True


def _sections(result: ExplainedStory) -> Iterator[tuple[str, RenderableType]]:
    story = result.story
    yield "extracted", field_table(_extracted_fields(story))
    if result.notes:
        yield "candidates and decisions", _candidates_table(result.notes)
    yield "people", _people_table(story) if story.people else Text("nobody from the gazetteer")
    yield "credits", _credits_table(story) if story.attributions else Text("no outlet is credited")


def _extracted_fields(story: Story) -> Iterator[tuple[str, str]]:
    yield "canonical", story.canonical_url
    yield "id", story.id
    yield "kind", story.kind
    yield "title", story.title
    yield "byline", story.byline or ""
    yield "authors", format_authors(story)
    if story.published:
        precision = "to the minute" if story.published_precision == "minute" else "date only"
        details = f"{precision}, {story.published_source}, {story.published_confidence:.2f}"
        yield "published", f"{story.published.isoformat()} ({details})"
    if story.updated:
        yield "updated", story.updated.isoformat()
    yield "section", story.section or ""
    yield "publisher", story.publisher or ""
    if story.is_free is not None:
        yield "paywall", "none" if story.is_free else "declared by the page"
    yield "label", format_label(story)
    yield "language", story.language or ""
    yield "image", story.image or ""
    yield "media", format_media(story)
    paragraphs = story.body.split("\n\n")
    yield "body", f"{len(story.body.split())} words in {len(paragraphs)} paragraphs"
    yield "doubtful body", story.body_doubt


def _candidates_table(candidates: Iterable[Note]) -> Table:
    """Build a table of each field's candidate values, which shows which one was chosen and why."""
    table = make_table("field", "", "value", "source", "confidence", "reason")
    for field, field_candidates in groupby(candidates, key=lambda candidate: candidate.field):
        for position, candidate in enumerate(field_candidates):
            add_row(
                table,
                field if position == 0 else "",
                "chosen" if candidate.is_chosen else "unused",
                candidate.value[:MAX_CELL_CHARS],
                candidate.source,
                f"{candidate.confidence:.2f}",
                candidate.reason,
                style="" if candidate.is_chosen else "dim",
            )
    return table


def _people_table(story: Story) -> Table:
    """Build a table of each person's mentions, with the rule that recognised them."""
    table = make_table("person", "role", "salience", "position", "text", "rule", "confidence")
    for person in story.people:
        person_cells: tuple[str, ...] = (person.name, person.role, f"{person.salience:.2f}")
        mentions = [mention for mention in story.mentions if mention.person == person.id]
        if not mentions:
            add_row(table, *person_cells)
        for mention in mentions:
            position = f"{mention.field} {mention.start}-{mention.end}"
            add_row(table, *person_cells, position, mention.text, mention.rule, f"{mention.confidence:.2f}")
            person_cells = ("", "", "")
    return table


def _credits_table(story: Story) -> Table:
    """Build a table of the credited outlets, with the words that credit them and the claim."""
    table = make_table("outlet", "kind", "position", "text", "cue", "claim", "")
    for credit in story.attributions:
        text = story.title if credit.field == "title" else story.body
        claim = text[credit.claim.start : credit.claim.end][:MAX_CELL_CHARS] if credit.claim else ""
        position = f"{credit.field} {credit.start}-{credit.end}"
        remark = "self-credit" if credit.self_credit else ""
        add_row(table, credit.outlet, credit.kind, position, credit.text, credit.cue, claim, remark)
    return table


def diff_bodies(body: str, baseline: Sequence[str]) -> Text:
    """Return a diff from the lines that plain trafilatura extracts (*baseline*) to the pipeline's paragraphs."""
    ours = [sanitize(paragraph) for paragraph in body.split("\n\n") if paragraph]
    theirs = [sanitize(line) for line in baseline]
    diff = Text("\ncompared with plain trafilatura: ", "bold")
    diff.append(f"{len(theirs)} lines there, {len(ours)} here\n", "dim")
    matcher = SequenceMatcher(None, theirs, ours, autojunk=False)
    for operation, their_start, their_end, our_start, our_end in matcher.get_opcodes():
        if operation == "equal":
            diff.append_tokens((f"\n  {line}", "dim") for line in ours[our_start:our_end])
        else:
            diff.append_tokens((f"\n- {line}", "red") for line in theirs[their_start:their_end])
            diff.append_tokens((f"\n+ {line}", "green") for line in ours[our_start:our_end])
    return diff
