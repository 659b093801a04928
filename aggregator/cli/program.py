"""The top-level Typer app and its options."""

from typing import Annotated

import typer

from aggregator.cli.commands import HELP_OPTIONS, MARKUP, LazyGroup, normalize_token
from aggregator.version import __version__

app = typer.Typer(
    name="aggregator",
    cls=LazyGroup,
    no_args_is_help=True,
    pretty_exceptions_enable=False,
    rich_markup_mode=MARKUP,
    context_settings={"help_option_names": HELP_OPTIONS, "token_normalize_func": normalize_token},
)


def _print_version(requested: bool) -> None:
    if requested:
        print(f"aggregator {__version__}")
        raise typer.Exit


@app.callback()
def program(
    version: Annotated[
        bool, typer.Option("--version", callback=_print_version, is_eager=True, help="Show the version and exit.")
    ] = False,
) -> None:
    """Crawl celebrity news sites, search the stories by celebrity, and build a daily digest.

    Start with "aggregator demo", which needs no network. Then create a project with "aggregator init DIR", and run the
    other commands in that directory. Add --help to any command to see its options and examples.
    """
