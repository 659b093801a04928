"""`aggregator story`."""

from typing import Annotated

import typer
from rich.console import Console
from rich.table import Table
from rich.text import Text

from aggregator.cli.arguments.opened import opened
from aggregator.cli.arguments.options import Fields
from aggregator.cli.finding import found, revisions
from aggregator.cli.pages import explanation
from aggregator.cli.terminal.output import console, data
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.pagelog import story_at
from aggregator.model import Story, to_dict
from aggregator.text import jsonlines
from aggregator.text.days import Clock
from aggregator.text.printable import sanitize
from aggregator.text.urls import BadUrl


def story(
    which: Annotated[str, typer.Argument(metavar="ID|URL", help="Id of the story, or any URL of it.")],
    with_revisions: Annotated[bool, typer.Option("--revisions", help="Its earlier texts, too.")] = False,
    with_diff: Annotated[bool, typer.Option("--diff", help="What changed from each text to the next.")] = False,
    form: Fields = "text",
) -> None:
    """Show one story: what was read, who is in it, what it was before.

    Examples:

        aggregator story https://news.example/2026/11/wedding/?utm_source=feed

        aggregator story 3f2a77c09be1d65b8c4e90aa5d1f0e72 --revisions --diff

        aggregator story 3f2a77c09be1d65b8c4e90aa5d1f0e72 --revisions --format json
    """
    config = Config.load()
    with opened(config) as index:
        shown = stored(index, which.strip())
    if form != "text":
        fields = to_dict(shown)
        if not with_revisions:
            fields.pop("revisions")
        if with_diff:
            fields["diffs"] = revisions.records(shown)
        data([jsonlines.dump(fields), "\n"])
        return
    out, clock = console(), Clock.of(config.timezone)
    _print(shown, clock, out)
    if with_diff:
        revisions.changes(shown, clock, out)
    elif with_revisions:
        revisions.texts(shown, clock, out)


def stored(index: Index, which: str) -> Story:
    """Find a story by its id, its canonical URL, or a URL whose page declared another one. Raises BadInput."""
    try:
        found = story_at(which if "://" in which or "/" not in which else f"https://{which}", index)
    except BadUrl:
        (found,) = index.get([which])
    if found is None:
        raise BadInput(f"story {which!r} is not in the index; `aggregator search` shows the URLs of what is")
    return found


def _print(story: Story, clock: Clock, out: Console) -> None:
    out.print(Text(sanitize(story.title), "bold"))
    fields = Table.grid(padding=(0, 2))
    for name, value in _facts(story, clock):
        if value:
            fields.add_row(Text(name, "dim"), Text(sanitize(value), overflow="fold"))
    out.print(fields)
    for paragraph in story.body.split("\n\n"):
        out.print()
        out.print(Text(sanitize(paragraph)))


def _facts(story: Story, clock: Clock) -> tuple[tuple[str, str], ...]:
    people, names = (
        ", ".join(f"{person.name} ({person.role}, {person.salience:.2f})" for person in several)
        for several in (story.people, story.names)
    )
    texts = f"{story.revision}" + (f" ({len(story.revisions)} earlier kept: --revisions)" if story.revisions else "")
    return (
        ("id", story.id),
        ("url", story.url),
        ("canonical", story.canonical_url if story.canonical_url != story.url else ""),
        ("site", story.site),
        ("authors", explanation.authors(story)),
        ("published", f"{found.published(story, clock)} ({story.published_source or 'nothing says when'})"),
        ("updated", found.moment(story.updated, clock) if story.updated else ""),
        ("fetched", found.moment(story.fetched, clock)),
        ("people", people),
        ("not linked", names),
        ("claim", explanation.claimed(story)),
        ("section", story.section or ""),
        ("language", story.language or ""),
        ("kind", story.kind),
        ("image", story.image or ""),
        ("shown", explanation.shown(story)),
        ("revision", texts),
        ("changes", "; ".join(f"{edit.number}: {revisions.told(edit)}" for edit in story.edits)),
        ("notices", " / ".join(notice.text for notice in story.notices)),
        ("removed", _absence(story, clock)),
        (f"{story.duplicate_kind or 'copy'} of", story.duplicate_of or ""),
        ("cluster", story.cluster or ""),
        ("joined", story.joined),
    )


def _absence(story: Story, clock: Clock) -> str:
    """When the story was removed, and why that is believed. Empty if it is still there."""
    if story.removed is None:
        return ""
    reasons = dict.fromkeys(absence.reason for absence in story.absences if absence.at >= story.removed)
    return f"{found.moment(story.removed, clock)} ({', '.join(reasons)})"
