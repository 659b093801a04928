"""The results of a search on the terminal."""

from collections.abc import Iterator, Mapping
from datetime import datetime
from types import MappingProxyType
from typing import TYPE_CHECKING

from rich.console import Console
from rich.padding import Padding
from rich.text import Text

from aggregator.cli.arguments.names import Names
from aggregator.cli.arguments.selection import outlet
from aggregator.cli.terminal.output import console
from aggregator.index import Answer, Hit
from aggregator.index.base import FacetField, Spread
from aggregator.index.highlight import END, START
from aggregator.index.texts.marks import Mark, marks
from aggregator.model import Story
from aggregator.search.analytics.hot_clusters import others
from aggregator.text.days import Clock
from aggregator.text.printable import sanitize

if TYPE_CHECKING:  # most commands that show stories do not search
    from aggregator.search import Finding
    from aggregator.search.nearest import Near
    from aggregator.search.searcher import Reasons

PEOPLE = 6  # names that are shown of a story
INDENT = 4
MARKED: Mapping[Mark, str] = {
    "removed": "removed by its site",
    "retracted": "retracted",
    "corrected": "corrected",
    "silent": "changed silently",
    "headline": "headline only",
}


def show(
    finding: "Finding",
    clock: Clock,
    names: Names,
    reasons: Mapping[str, "Reasons"],
    outlets: Mapping[str, str] = MappingProxyType({}),
) -> None:
    """Print the hits, then the counts by field, then the total.

    reasons: why each story was found, by id. outlets: their names, by site.
    """
    out, answer = console(), finding.answer
    for hit in answer.hits:
        out.print(marked(hit.title or hit.story.title, "bold"))
        others = _others(finding.events.get(hit.story.cluster or ""))
        for line in (*_lines(hit, clock, outlets), *others, *_why(hit, reasons.get(hit.story.id, ()))):
            under(out, line)
        out.print(
            _indented(Text(sanitize(hit.story.url), "dim underline")), soft_wrap=True
        )  # not wrapped, to be clicked
        out.print()
    for told in facets(answer, names):
        out.print(told)
    is_folded = any(spread.stories > 1 for spread in finding.events.values())
    out.print(summary(answer, is_folded=is_folded), soft_wrap=True)  # not wrapped, so that the cursor can be copied


def near(offered: "Near", clock: Clock) -> Iterator[str]:
    """Lines on the stories that come close to a query for which there are none."""
    yield f"close, but not what you asked. {offered.told}"
    for hit in offered.answer.hits:
        story = hit.story
        yield f"  {sanitize(story.title)} · {sanitize(story.site)} · {published(story, clock)}\n  {sanitize(story.url)}"


def under(out: Console, line: Text) -> None:
    """Print a line, indented below the title of its story."""
    out.print(Padding(line, (0, 0, 0, INDENT)) if out.is_terminal else _indented(line))


def facets(answer: Answer, names: Names) -> Iterator[str]:
    """One line for each field that has counts. Outlets and people are given by name."""
    told = {person.id: person.name for hit in answer.hits for person in hit.story.people}
    for facet in answer.facets:
        if facet.counts:
            counts = ((_shown(facet.field, value, told, names), count) for value, count in facet.counts)
            yield f"{facet.field}: " + ", ".join(f"{sanitize(value)} ({count})" for value, count in counts)


def _shown(field: FacetField, value: str, told: Mapping[str, str], names: Names) -> str:
    match field:
        case "celebrity":
            return told.get(value) or names.shown(value)
        case "cites":
            return outlet(value)
    return value


def summary(answer: Answer, *, is_folded: bool = False) -> str:
    """How many stories were found, and how to see the next page.

    is_folded: each event is shown by one of its stories.
    """
    total = f"{answer.total} {'story' if answer.total == 1 else 'stories'}{', one shown of each event' * is_folded}"
    return f"{total}; next page: --page-after {answer.next}" if answer.next else total


def published(story: Story, clock: Clock) -> str:
    """When a story was published, as exactly as that is known. A day without a time is that of the outlet."""
    if story.published and story.published_precision == "day":
        return f"{story.published:%Y-%m-%d}"
    return moment(story.published, clock)


def moment(when: datetime | None, clock: Clock) -> str:
    """A moment in the user's time zone, to the minute."""
    return f"{when.astimezone(clock.zone):%Y-%m-%d %H:%M}" if when else "no date"


def marked(text: str, style: str = "") -> Text:
    """Text with the words that were searched for in bold."""
    shown = Text(style=style)
    for piece in text.split(START):
        word, end, rest = piece.partition(END)
        shown.append(kept(word), "bold yellow" if end else None)
        shown.append(kept(rest))
    return shown


def _lines(hit: Hit, clock: Clock, outlets: Mapping[str, str]) -> Iterator[Text]:
    story = hit.story
    where = [outlets.get(story.site, story.site), published(story, clock)]
    where += [f"by {', '.join(story.authors)}"] if story.authors else []
    where += [f"{story.duplicate_kind} of {story.duplicate_of}"] if story.duplicate_of else []
    about = Text(sanitize(" · ".join(where)), "dim")
    for mark in marks(story):
        about.append(f" · {MARKED[mark]}", "bold red")
    yield about
    if story.people:
        names = [f"{person.name}{'*' if person.role == 'about' else ''}" for person in story.people]
        more = f" and {len(names) - PEOPLE} more" if len(names) > PEOPLE else ""
        yield Text(sanitize(", ".join(names[:PEOPLE])) + more, "cyan")
    for excerpt in hit.excerpts:
        yield marked(excerpt)


def _others(spread: Spread | None) -> Iterator[Text]:
    """How many other outlets tell of the event, and the command that shows them."""
    if spread and (told := others(spread)):
        yield Text(f"and {told}: aggregator search cluster:{sanitize(spread.cluster)}", "green")


def _why(hit: Hit, reasons: "Reasons") -> Iterator[Text]:
    if reasons:
        told = ", ".join(f"{sanitize(label)} {score:g}" for label, score in reasons)
        yield Text(f"score {hit.score:.4g}: {told}", "dim")


def _indented(line: Text) -> Text:
    return Text(" " * INDENT).append_text(line)


def kept(piece: str) -> str:
    """The same as `plain`, but a blank at either end stays, because it separates the piece from the next one."""
    inside = sanitize(piece)
    if not inside:
        return " " if piece else ""
    return f"{' ' if piece[0].isspace() else ''}{inside}{' ' if piece[-1].isspace() else ''}"
