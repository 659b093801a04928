"""`aggregator people`: who is known, and who a text is about."""

import sys
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, datetime
from typing import TYPE_CHECKING

import typer

from aggregator.cli.arguments.names import Names
from aggregator.cli.arguments.options import Whom
from aggregator.cli.gazetteer import companions, edit, newcomers, other_catalogues, words
from aggregator.cli.terminal.output import data, note
from aggregator.config import Config
from aggregator.errors import BadGazetteer
from aggregator.model import Person
from aggregator.text import jsonlines
from aggregator.text.printable import sanitize

if TYPE_CHECKING:
    from aggregator.people import Gazetteer
    from aggregator.people.gazetteer.entry import Link

app = typer.Typer(name="people", no_args_is_help=True, help="Who is known, and whom a text names.")
for change in (edit.add, edit.alias, edit.merge, edit.split, edit.retire):
    app.command()(change)
for other in (edit.reject, edit.undo, edit.log):
    app.command()(other)
app.command("import")(other_catalogues.import_)
app.command("with")(companions.together)
app.command("words")(words.words)
app.command()(newcomers.newcomers)


@app.command()
def tag() -> None:
    """Say whom texts name: JSON Lines {id, title, text} on stdin, {id, celebrities: [{id, name, qid, role}]} on stdout.

    One line out for each line in, in order; a bad line gives {id, line, error}, and the rest goes on.

    Examples:

        aggregator people tag < stories.jsonl > people.jsonl
    """
    from aggregator.people import Tagger
    from aggregator.people.wire import tag_lines

    names = Names(Config.load())
    texts = (line.decode("utf-8-sig", "replace") for line in jsonlines.read_lines(sys.stdin.buffer))
    data(f"{line}\n" for line in tag_lines(texts, Tagger(names.gazetteer)))


@app.command("search", hidden=True)
@app.command("show", hidden=True)
@app.command()
def find(whom: Whom) -> None:
    """Show the people whom a name means, with all that is known of them. A part of a name finds all who have it.

    Examples:

        aggregator people find kim k

        aggregator people find kardashian

        aggregator people find kim-kardashian
    """
    names, name = Names(Config.load()), " ".join(whom)
    for person in names.people(name) or names.partly(name) or names.wanted(name):
        facts = _facts(person, names.gazetteer)
        data([f"{sanitize(person.name)}\n", *(f"  {fact:<12}{sanitize(value)}\n" for fact, value in facts if value)])


@app.command()
def check() -> None:
    """Look for faults in the gazetteer, your own people included; exit status 1 if there is one.

    Examples:

        aggregator people check
    """
    from aggregator.people.gazetteer.check import faults
    from aggregator.people.gazetteer.loading import examined
    from aggregator.people.gazetteer.version import is_sound, note_sound, told

    config, today = Config.load(), datetime.now(UTC).date()
    names = Names(config)
    with suppress(BadGazetteer):  # of which the whole check says more
        if is_sound(names.gazetteer, today.year):
            note(f"{told(names.gazetteer)}, no fault")
            return
    clashes, gazetteer = examined(config.people_file)
    if clashes:
        data(f"{sanitize(fault)}\n" for fault in clashes)
        raise BadGazetteer(f"{len(clashes)} contradictions make the gazetteer unusable; mend them")
    found = faults(gazetteer, today)
    data(f"{sanitize(fault)}\n" for fault in found)
    if found:
        note(f"{len(found)} faults in {told(names.gazetteer)}")
        raise typer.Exit(1)
    note_sound(names.gazetteer, today.year)
    note(f"{told(names.gazetteer)}, no fault")


def _facts(person: Person, gazetteer: "Gazetteer") -> Iterator[tuple[str, str]]:
    """What is known of a person, fact by fact; a fact that is empty is not known."""
    slug = person.id
    entry = gazetteer.entries.get(slug) or gazetteer.retired[slug]
    yield "id", slug
    yield "retired", "no story is tagged with them any more" if slug in gazetteer.retired else ""
    yield "merged", ", ".join(gazetteer.ids(slug)[1:])
    for alias in entry.aliases if entry.aliases[0].needs else entry.aliases[1:]:
        needs = f" needs {' or '.join(sorted(alias.needs))}" if alias.needs else ""
        yield "alias", f"{alias.text}{needs}{f' ({alias.source})' if alias.source else ''}"
    yield "occupations", ", ".join(person.occupations)
    yield "born", str(person.born or "")
    yield "qid", person.qid or ""
    yield "fame", str(entry.fame)
    for other in sorted(gazetteer.linked(slug)):
        yield "linked to", _linked(gazetteer.link(slug, other), gazetteer.person(other))
    for couple in gazetteer.couples:
        yield "couple", couple.name if slug in couple.people else ""
    for group in gazetteer.groups_of(slug):
        yield group.kind, f"{group.name} ({', '.join(gazetteer.person(member).name for member in group.members)})"
    yield "written in", entry.source


def _linked(link: "Link | None", other: Person) -> str:
    if link is None:
        return other.name
    years = f" {link.since or ''}-{link.until or ''}" if link.since or link.until else ""
    return f"{other.name} ({link.kind}{years})"
