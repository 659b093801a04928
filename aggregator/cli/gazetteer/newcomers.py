"""`aggregator people newcomers`."""

import sys
from collections.abc import Collection, Iterable
from itertools import islice
from typing import Annotated, Literal

import typer
from rich.text import Text

from aggregator.cli.arguments.context import make_context
from aggregator.cli.arguments.names import MAX_NAME_CHARS, PersonLookup
from aggregator.cli.arguments.options import ListFormat
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.gazetteer.edit import record_change, update_stories
from aggregator.cli.terminal.formatting import format_day, indent, pluralize
from aggregator.cli.terminal.output import print_lines, print_message, stdout_console
from aggregator.config import Config
from aggregator.errors import BadGazetteer, BadInput
from aggregator.people.gazetteer.changes.review import Review
from aggregator.search.analytics.newcomers import Proposal, Proposals, reason
from aggregator.search.context import SearchContext
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines
from aggregator.utils.printable import sanitize

MAX_LIMIT = 1000


def review_newcomers(
    name: Annotated[str, typer.Argument(metavar="[NAME]", help="Show only this name.")] = "",
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, max=MAX_LIMIT, help="Maximum number of names.")] = 20,
    output_format: ListFormat = "table",
    accept: Annotated[bool, typer.Option("--accept", help="Add NAME to the list of people as a new person.")] = False,
    alias_of: Annotated[
        str, typer.Option("--alias-of", metavar="PERSON", help="Add NAME as an alias of this person.")
    ] = "",
    reject: Annotated[bool, typer.Option("--reject", help="Mark NAME as not being a person.")] = False,
) -> None:
    """List names that appear in stories but are not in the list of people, best candidates first.

    A name is listed once it appears in three stories from two outlets, or on several days. On a terminal, you review
    each name with one key: add it, make it an alias, reject it, skip it, or quit.

    Examples:

        aggregator people newcomers

        aggregator people newcomers "Ida Umber"

        aggregator people newcomers --format jsonl --limit 100

        aggregator people newcomers "Ida Umber" --accept

        aggregator people newcomers "Kim Kardashain" --alias-of kim-kardashian
    """
    decisions = sum((accept, bool(alias_of), reject))
    if decisions > 1 or (decisions and not name):
        raise BadInput("pass one NAME with only one of --accept, --alias-of PERSON and --reject")
    config = Config.load()
    names = PersonLookup(config)
    with open_project_index(config) as index:
        context = make_context(config, index, names.gazetteer)
        all_proposals = Proposals(index, context.gazetteer)
        proposals = [_require_proposal(all_proposals, name)] if name else list(islice(all_proposals, limit))
    if decisions:
        if alias_of:
            _record_decision(proposals[0], "alias", names.require_one(alias_of).id)
        else:
            _record_decision(proposals[0], "nobody" if reject else "person")
        update_stories()
    elif output_format != "table":
        print_lines(jsonlines.dump(to_dict(proposal)) for proposal in proposals)
    elif not name and is_terminal():
        _review_interactively(proposals, context)
        return
    else:
        for proposal in proposals:
            _print_proposal(proposal, context)
    if not name:
        print_message(f"{pluralize(len(proposals), 'name')} to review")


def is_terminal() -> bool:
    """Return whether both stdin and stdout are terminals."""
    return sys.stdin.isatty() and sys.stdout.isatty()


def _review_interactively(proposals: Iterable[Proposal], context: SearchContext) -> None:
    has_changes = False
    for proposal in proposals:
        _print_proposal(proposal, context)
        actions = {"a": "add", "n": "not a person", "s": "skip", "q": "quit"}
        if proposal.guess:
            actions["k"] = f"known as {context.person_name(proposal.guess.person)}"
        print_message(", ".join(f"{key}: {action}" for key, action in actions.items()))
        key = _wait_for_key(actions)
        if key == "q":
            break
        if key == "s":
            continue
        try:
            if key == "k" and proposal.guess:
                _record_decision(proposal, "alias", proposal.guess.person)
            else:
                _record_decision(proposal, "nobody" if key == "n" else "person")
            has_changes = True
        except BadGazetteer as error:
            print_message(str(error))
    if has_changes:
        update_stories()


def _wait_for_key(valid_keys: Collection[str]) -> str:
    """Wait until one of the valid keys is pressed, and return it. Return "q" at the end of the input."""
    while True:
        try:
            key = typer.getchar().lower()
        except EOFError:
            return "q"
        if key in valid_keys:
            return key


def _record_decision(proposal: Proposal, decision: Literal["person", "alias", "nobody"], alias_of: str = "") -> None:
    record_change(Review(proposal.name, decision, alias_of).operation, reason(proposal))


def _require_proposal(proposals: Proposals, name: str) -> Proposal:
    proposal = proposals.of(name)
    if proposal is None:
        problem = f"no story contains {name[:MAX_NAME_CHARS]!r} as an unknown name"
        raise BadInput(f"{problem}; `aggregator people newcomers` lists the candidates")
    return proposal


def _print_proposal(proposal: Proposal, context: SearchContext) -> None:
    clock = context.now()
    stories = f"{pluralize(proposal.stories, 'story', 'stories')} ({proposal.about} about)"
    period = f"{format_day(proposal.first, clock)} to {format_day(proposal.last, clock)}"
    lines = [(f"{stories}, {', '.join(proposal.outlets)}, {period}", "")]
    if proposal.people:
        lines.append((f"with {', '.join(map(context.person_name, proposal.people))}", "cyan"))
    if proposal.guess:
        lines.append((f"perhaps {context.person_name(proposal.guess.person)}: {proposal.guess.why}", "yellow"))
    lines += [(f"{passage.site}: {passage.text}", "dim") for passage in proposal.contexts]
    console = stdout_console()
    console.print(Text(sanitize(proposal.name), "bold"))
    for line, style in lines:
        console.print(indent(Text(sanitize(line), style)))
