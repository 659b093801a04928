"""`aggregator people newcomers`."""

import sys
from collections.abc import Iterable
from itertools import islice
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from aggregator.cli.arguments.names import Names
from aggregator.cli.arguments.options import Lines
from aggregator.cli.gazetteer.edit import note_down, tell_next
from aggregator.cli.terminal.output import console, data, note
from aggregator.config import Config
from aggregator.errors import BadGazetteer, BadInput
from aggregator.model import to_dict
from aggregator.text import jsonlines
from aggregator.text.days import Clock
from aggregator.text.printable import sanitize

if TYPE_CHECKING:
    from aggregator.search.analytics.newcomers import Proposal

MAX_LIMIT = 1000  # names


def newcomers(
    name: Annotated[str, typer.Argument(metavar="[NAME]", help="One name, with all that stories tell of it.")] = "",
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Names at most.")] = 20,
    form: Lines = "table",
    accept: Annotated[bool, typer.Option("--accept", help="Add NAME to the gazetteer as a person.")] = False,
    alias_of: Annotated[
        str, typer.Option("--alias-of", metavar="PERSON", help="NAME is one more name of a known person.")
    ] = "",
    reject: Annotated[bool, typer.Option("--reject", help="NAME is nobody; do not propose it again.")] = False,
) -> None:
    """List people whom three stories of two outlets name and nobody knows, those first for whom most speaks.

    On a terminal, one key decides about each: add, another name of somebody known, nobody, skip, quit.

    Examples:

        aggregator people newcomers

        aggregator people newcomers "Ida Umber"

        aggregator people newcomers --format jsonl --limit 100

        aggregator people newcomers "Ida Umber" --accept

        aggregator people newcomers "Kim Kardashain" --alias-of kim-kardashian
    """
    from aggregator.cli.arguments.opened import opened
    from aggregator.search.analytics.newcomers import Proposals

    if accept + bool(alias_of) + reject > bool(name):
        raise BadInput("give one NAME with one of --accept, --alias-of PERSON and --reject")
    config = Config.load()
    clock, names = Clock.of(config.timezone), Names(config)
    with opened(config) as index:
        proposals = Proposals(index, names.gazetteer)
        listed = [_of(name, proposals.of(name))] if name else list(islice(proposals, limit))
    if accept or alias_of or reject:
        _decide(listed[0], names.one(alias_of).id if alias_of else "", "nobody" if reject else "person")
        tell_next()
    elif form != "table":
        data(f"{jsonlines.dump(to_dict(one))}\n" for one in listed)
    elif not name and is_terminal():
        _review(listed, names, clock)
        return
    else:
        for one in listed:
            _show(one, names, clock)
    if not name:
        note(f"{len(listed)} {'name' if len(listed) == 1 else 'names'} to decide about")


def is_terminal() -> bool:
    """Whether somebody reads what is printed, and can press a key."""
    return sys.stdin.isatty() and sys.stdout.isatty()


def _review(listed: Iterable["Proposal"], names: Names, clock: Clock) -> None:
    """Show one name after the other, and do what a key says."""
    is_changed = False
    for one in listed:
        _show(one, names, clock)
        keys = {"a": "add", "n": "nobody", "s": "skip", "q": "quit"}
        if one.guess:
            keys["k"] = f"known as {names.shown(one.guess.person)}"
        note(", ".join(f"{key}: {what}" for key, what in keys.items()))
        key = _key(keys)
        if key == "q":
            break
        try:
            if key != "s":
                _decide(one, one.guess.person if one.guess and key == "k" else "", "nobody" if key == "n" else "person")
                is_changed = True
        except BadGazetteer as error:
            note(str(error))
    if is_changed:
        tell_next()


def _key(known: Iterable[str]) -> str:
    """The next of these keys that is pressed; "q" at the end of the input."""
    try:
        while (key := typer.getchar().lower()) not in known:
            pass
    except EOFError:
        return "q"
    return key


def _decide(proposal: "Proposal", alias_of: str, verdict: Literal["person", "nobody"]) -> None:
    """Write the decision about a name into the journal."""
    from aggregator.people.gazetteer.changes.review import Review
    from aggregator.search.analytics.newcomers import reason

    review = Review(proposal.name, "alias" if alias_of else verdict, alias_of)
    note_down(review.operation, reason(proposal))


def _of(name: str, proposal: "Proposal | None") -> "Proposal":
    if proposal is None:
        raise BadInput(
            f"no story names {name[:100]!r} without a link; `aggregator people newcomers` lists who is named"
        )
    return proposal


def _show(one: "Proposal", names: Names, clock: Clock) -> None:
    from rich.text import Text

    from aggregator.cli.finding import found

    out = console()
    out.print(Text(sanitize(one.name), "bold"))
    moments = " to ".join(f"{found.moment(when, clock):.10}" for when in (one.first, one.last))
    stories = "1 story" if one.stories == 1 else f"{one.stories} stories"
    out.print(Text(f"    {stories} ({one.about} about), {', '.join(map(sanitize, one.outlets))}, {moments}"))
    if one.people:
        out.print(Text(f"    with {', '.join(sanitize(names.shown(slug)) for slug in one.people)}", "cyan"))
    if one.guess:
        out.print(Text(f"    perhaps {sanitize(names.shown(one.guess.person))}: {sanitize(one.guess.why)}", "yellow"))
    for context in one.contexts:
        out.print(Text(f"    {sanitize(context.site)}: {sanitize(context.text)}", "dim"))
