"""Prints the revisions of a story and the differences between them."""

import re
from collections.abc import Iterator
from dataclasses import asdict
from itertools import pairwise
from typing import Any

from rich.console import Console
from rich.text import Text

from aggregator.cli.terminal.formatting import format_time, sanitize_fragment
from aggregator.model import Edit, Revision, Story
from aggregator.revisions.merge import all_revisions
from aggregator.revisions.worddiff import DiffSegment, Op, diff
from aggregator.serialization import to_dict
from aggregator.utils.days import Clock
from aggregator.utils.printable import sanitize

CONTEXT_WORDS = 12  # unchanged words shown on each side of a change
STYLES: dict[Op, str] = {"same": "", "gone": "red strike", "new": "green"}
MARKERS: dict[Op, tuple[str, str]] = {"same": ("", ""), "gone": ("[-", "-]"), "new": ("{+", "+}")}


def print_revisions(story: Story, clock: Clock, console: Console) -> None:
    """Print the title and body of each earlier revision."""
    for revision in story.revisions:
        console.print()
        console.print(Text(f"revision {revision.number}, {format_time(revision.fetched, clock)}", "bold"))
        console.print(Text(sanitize(revision.title)))
        console.print(Text(sanitize(revision.body)))


def print_diffs(story: Story, clock: Clock, console: Console) -> None:
    """Print a word diff between consecutive revisions: in colour if possible, otherwise with [-…-] and {+…+}."""
    use_colour = console.color_system is not None and not console.no_color
    for before, after, edit in _revision_pairs(story):
        heading = f"revision {before.number} to {after.number}, {format_time(after.fetched, clock)}"
        if edit:
            heading += f": {format_edit(edit)}"
        console.print()
        console.print(Text(heading, "bold"))
        if before.title != after.title:
            console.print(_render_diff(diff(before.title, after.title), use_colour))
        console.print(_render_diff(diff(before.body, after.body), use_colour))


def diffs_to_json(story: Story) -> list[dict[str, Any]]:
    """Return the diffs between a story's consecutive revisions as JSON values, with unchanged passages in full."""
    return [
        {
            "from": before.number,
            "to": after.number,
            "edit": to_dict(edit) if edit else None,
            "title": [asdict(piece) for piece in diff(before.title, after.title)],
            "body": [asdict(piece) for piece in diff(before.body, after.body)],
        }
        for before, after, edit in _revision_pairs(story)
    ]


def format_edit(edit: Edit) -> str:
    """Return a phrase that gives the kind of an edit, and how much of the text it changed."""
    description = f"{edit.kind}, {edit.share:.1%} of the words"
    return f"{description} (minor)" if edit.is_minor else description


def _revision_pairs(story: Story) -> Iterator[tuple[Revision, Revision, Edit | None]]:
    """Yield each pair of consecutive revisions with the edit between them.

    The edit is None if revisions in between are no longer stored.
    """
    edits = {edit.number: edit for edit in story.edits}
    for before, after in pairwise(all_revisions(story)):
        yield before, after, edits.get(after.number)


def _render_diff(pieces: tuple[DiffSegment, ...], use_colour: bool) -> Text:
    rendered = Text()
    for position, piece in enumerate(pieces):
        if piece.op == "same":
            context = _shorten(piece.text, is_first=position == 0, is_last=position == len(pieces) - 1)
            rendered.append(_sanitize_paragraphs(context))
        elif use_colour:
            rendered.append(_sanitize_paragraphs(piece.text), STYLES[piece.op])
        else:
            rendered.append(_add_markers(_sanitize_paragraphs(piece.text), piece.op))
    return rendered


def _add_markers(text: str, op: Op) -> str:
    """Put the markers around the words, inside any surrounding whitespace."""
    start, end = MARKERS[op]
    words = text.strip()
    leading = text[: len(text) - len(text.lstrip())]
    trailing = text[len(leading) + len(words) :]
    return f"{leading}{start}{words}{end}{trailing}"


def _sanitize_paragraphs(text: str) -> str:
    return "\n".join(sanitize_fragment(line) for line in re.split(r"\n+", text))


def _shorten(text: str, *, is_first: bool, is_last: bool) -> str:
    """Shorten an unchanged passage to the words next to a change."""
    words = re.findall(r"\s*\S+", text)
    head = [] if is_first else words[:CONTEXT_WORDS]
    tail = [] if is_last else words[-CONTEXT_WORDS:]
    if len(words) <= len(head) + len(tail) + 1:
        return text
    trailing_space = text[len(text.rstrip()) :]
    return f"{''.join(head)} …{''.join(tail)}{trailing_space}"
