"""`aggregator story`."""

from collections.abc import Iterable, Iterator
from typing import Annotated

import typer
from rich.text import Text

from aggregator.cli.arguments.options import DetailFormat
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.stories.missing_story import explain_missing_story
from aggregator.cli.stories.revisions import diffs_to_json, format_edit, print_diffs, print_revisions
from aggregator.cli.terminal.formatting import field_table, format_published, format_time
from aggregator.cli.terminal.output import print_lines, stdout_console
from aggregator.cli.terminal.story_fields import (
    format_authors,
    format_label,
    format_media,
    label_fields,
    print_extra_text,
    print_paragraphs,
)
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.pagelog import story_at
from aggregator.index.takedowns import TakedownCache
from aggregator.model import Story, TaggedPerson, UnlinkedName
from aggregator.revisions.datelines import find_correction
from aggregator.search.sites import find_outlet_names
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines
from aggregator.utils.days import Clock
from aggregator.utils.printable import sanitize
from aggregator.utils.urls import BadUrl, canonical


def show_story(
    id_or_url: Annotated[str, typer.Argument(metavar="ID|URL", help="The story's id, or any of its URLs.")],
    with_revisions: Annotated[bool, typer.Option("--revisions", help="Also show earlier revisions.")] = False,
    with_diff: Annotated[bool, typer.Option("--diff", help="Show the changes between revisions.")] = False,
    output_format: DetailFormat = "text",
) -> None:
    """Show a story with its metadata, people and revisions.

    For a URL that has no story, the command says what became of the page, such as which pipeline dropped it, and exits
    with status 1.

    Examples:

        aggregator story https://news.example/2026/11/wedding/?utm_source=feed

        aggregator story 3f2a77c09be1d65b8c4e90aa5d1f0e72 --revisions --diff

        aggregator story 3f2a77c09be1d65b8c4e90aa5d1f0e72 --revisions --format json
    """
    config = Config.load()
    clock = Clock.of(config.timezone)
    with open_project_index(config) as index:
        story = _find_or_explain(index, id_or_url.strip(), clock)
        original = _describe_original(index, story)
    if output_format != "text":
        fields = to_dict(story) | label_fields(story.evidence)
        if original:
            fields["original"] = original
        if not with_revisions:
            del fields["revisions"]
        if with_diff:
            fields["diffs"] = diffs_to_json(story)
        print_lines([jsonlines.dump(fields)])
        return
    console = stdout_console()
    console.print(Text(sanitize(story.title), "bold"))
    console.print(field_table(_metadata(story, original, clock)))
    print_paragraphs(console, story.body)
    print_extra_text(console, story)
    if with_diff:
        print_diffs(story, clock, console)
    elif with_revisions:
        print_revisions(story, clock, console)


def find_story(index: Index, id_or_url: str) -> Story:
    """Find a story by its id, its canonical URL, or another URL of the same page. Raises BadInput."""
    try:
        story = story_at(_add_scheme(id_or_url), index)
    except BadUrl:
        (story,) = index.get([id_or_url])
    if story is None:
        raise BadInput(f"story {id_or_url!r} is not in the index; use `aggregator search` to find its URL")
    return story


def _add_scheme(id_or_url: str) -> str:
    lacks_scheme = "/" in id_or_url and "://" not in id_or_url
    return f"https://{id_or_url}" if lacks_scheme else id_or_url


def _find_or_explain(index: Index, id_or_url: str, clock: Clock) -> Story:
    """Find a story as `find_story` does. For a URL without one, the BadInput says what became of the page."""
    try:
        url = canonical(_add_scheme(id_or_url))
    except BadUrl:
        return find_story(index, id_or_url)
    if story := story_at(url, index):
        return story
    explanation = "\n".join(explain_missing_story(index, url, clock))
    raise BadInput(f"story {id_or_url!r} is not in the index\n{explanation}")


def _describe_original(index: Index, story: Story) -> dict[str, str] | None:
    """Return the headline, outlet and URL of a duplicate's original, unless that has expired or was taken down."""
    if not story.duplicate_of:
        return None
    (original,) = index.get([story.duplicate_of])
    if original is None or TakedownCache(index).has_story(original):
        return None
    outlet = find_outlet_names(index, [original])[original.site]
    return {"title": original.title, "outlet": outlet, "url": original.url}


def _metadata(story: Story, original: dict[str, str] | None, clock: Clock) -> Iterator[tuple[str, str]]:
    yield "id", story.id
    yield "url", story.url
    if story.canonical_url != story.url:
        yield "canonical", story.canonical_url
    yield "site", story.site
    authors = format_authors(story)
    yield "authors", f"{authors or 'none'} (editor)" if find_correction(story, "author") else authors
    yield "published", f"{format_published(story, clock)} ({story.published_source or 'none found on the page'})"
    if story.updated:
        yield "updated", format_time(story.updated, clock)
    yield "fetched", format_time(story.fetched, clock)
    yield "people", _format_people(story.people)
    yield "not linked", _format_people(story.names)
    yield "label", format_label(story)
    yield "section", story.section or ""
    yield "language", story.language or ""
    yield "kind", story.kind
    yield "image", story.image or ""
    yield "media", format_media(story)
    yield "doubtful body", story.body_doubt
    earlier = f" ({len(story.revisions)} earlier stored; see --revisions)" if story.revisions else ""
    yield "revision", f"{story.revision}{earlier}"
    yield "changes", "; ".join(f"{edit.number}: {format_edit(edit)}" for edit in story.edits)
    yield "notices", " / ".join(notice.text for notice in story.notices)
    yield "removed", _format_removal(story, clock)
    yield f"{story.duplicate_kind or 'copy'} of", story.duplicate_of or ""
    if original:
        yield "original", f"{original['title']} ({original['outlet']}) {original['url']}"
    yield "cluster", story.cluster or ""
    yield "joined", story.joined


def _format_people(people: Iterable[TaggedPerson | UnlinkedName]) -> str:
    return ", ".join(f"{person.name} ({person.role}, {person.salience:.2f})" for person in people)


def _format_removal(story: Story, clock: Clock) -> str:
    """Return when the story disappeared from its site and how that was detected, or "" if it is still there."""
    if story.removed is None:
        return ""
    reasons = dict.fromkeys(absence.reason for absence in story.absences if absence.at >= story.removed)
    return f"{format_time(story.removed, clock)} ({', '.join(reasons)})"
