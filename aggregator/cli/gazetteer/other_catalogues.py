"""`aggregator people import`: people of a table, or of another catalogue."""

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from aggregator.cli.gazetteer.edit import Reason
from aggregator.cli.terminal.output import data, note
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.text.printable import sanitize

if TYPE_CHECKING:
    from aggregator.people.gazetteer.changes.imported import Brought
    from aggregator.people.gazetteer.imports.importing import Account


def import_(
    path: Annotated[
        Path | None,
        typer.Argument(metavar="FILE", help="A table of people (CSV, xlsx), or the result of a Wikidata query."),
    ] = None,
    least: Annotated[
        int, typer.Option("--least", min=0, help="Wikipedias that must have an article on somebody who is added.")
    ] = 20,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Show what would change, and change nothing.")] = False,
    query: Annotated[bool, typer.Option("--query", help="Print the Wikidata query, and stop.")] = False,
    reason: Reason = "",
) -> None:
    """Take people, names, birth years and Wikidata items that are missing here, of a table or another catalogue.

    The table has a header: name, other names, occupation, born. Other words for these and other columns do no harm.
    Nothing that is here is changed, and it can be undone as a whole. The same file again changes nothing.

    Examples:

        aggregator people import --query > singers.rq

        aggregator people import "our celebrities.xlsx" --dry-run

        aggregator people import singers.json

        aggregator people import person_2025_update.csv --least 40
    """
    from aggregator.people.gazetteer.imports.foreign import QUERY
    from aggregator.people.gazetteer.imports.intake import take

    if query:
        data([QUERY.read_text(encoding="utf-8")])
        return
    if path is None:
        raise BadInput("there is no file to import; name one, or print the query with --query")
    told = _show if dry_run else None
    account, done = take(Config.load().people_file, path, least=least, reason=reason, told=told)
    _note(account)
    if done is not None:
        data([f"{done.number} {sanitize(done.operation.told())}\n"])
        note("`aggregator replay --only people` tags the stories of the index anew")


def _show(one: "Brought") -> None:
    facts = [*one.aliases, *([f"born {one.born}"] if one.born else []), *([one.qid] if one.qid else [])]
    data(
        [
            sanitize(f"{'+' if one.is_new else ' '} {one.id}: {one.name}{' | ' if facts else ''}{', '.join(facts)}")
            + "\n"
        ]
    )


def _note(account: "Account") -> None:
    taken = f"{account.added} people added, {account.enriched} enriched, {account.unchanged} as known"
    note(f"{account.rows} rows: {taken}; {account.aliases} aliases added")
    left = {
        "aliases left out that are somebody else's": account.aliases_left_out,
        "people left out whose name is somebody else's, a word, or that of several": account.names_left_out,
        "people left out of whom too few Wikipedias have an article": account.little_known,
        "people left out who are retired here": account.retired,
        "rows that cannot be read": account.unreadable,
    }
    for said in account.notes:
        note(f"  {said}")
    for what, count in left.items():
        if count:
            note(f"  {count} {what}")
    for row in account.unread:
        note(f"  {f'line {row.line}' if row.line else f'row {row.row}'} {sanitize(row.why)}")
    if account.unreadable > len(account.unread):
        note(f"  and {account.unreadable - len(account.unread)} more")
