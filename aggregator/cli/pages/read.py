"""`aggregator read`."""

import asyncio
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated, BinaryIO, Literal

import typer
from rich.console import Console

from aggregator.cli.terminal import log
from aggregator.cli.terminal.output import data
from aggregator.config import Config
from aggregator.errors import AggregatorError, BadInput
from aggregator.model import Page
from aggregator.reading import files
from aggregator.reading.files import PageInput
from aggregator.text import jsonlines
from aggregator.text.urls import BadUrl, canonical

STDIN = "-"


def read(
    pages: Annotated[
        list[str] | None,
        typer.Argument(metavar="URL|FILE|-", help="Web addresses, .html, .mhtml or .html.gz files, or - for stdin."),
    ] = None,
    manifest: Annotated[
        str | None,
        typer.Option(metavar="FILE", help="JSON Lines {id, url, path, fetched?, headers?}, a page each; - for stdin."),
    ] = None,
    form: Annotated[
        Literal["text", "json", "jsonl"],
        typer.Option("--format", "-f", help="For people stage by stage, or for programs."),
    ] = "text",
    url: Annotated[
        str | None,
        typer.Option("--url", metavar="URL", help="The address of the one FILE or stdin; relative links start there."),
    ] = None,
    is_text: Annotated[
        bool, typer.Option("--text", help="Each FILE or stdin is plain text, whatever it holds.")
    ] = False,
    is_compared: Annotated[
        bool,
        typer.Option("--compare", help="Compare with bare trafilatura: - is left out here, + is found here alone."),
    ] = False,
) -> None:
    """Show what the line makes of pages, without storing them.

    A URL is fetched as a crawl would: robots.txt is obeyed, private addresses are refused.
    Exit status 1 if no page could be read at all; in JSON Lines each page has its own error.

    Examples:

        aggregator read https://news.example/2026/11/wedding/

        aggregator read saved.html --url https://news.example/2026/11/wedding/

        aggregator read --text pasted.txt

        aggregator read --compare saved.html

        aggregator read --manifest pages.jsonl --format jsonl > stories.jsonl
    """
    config = Config.load()
    named = pages or []
    if bool(named) == bool(manifest):
        raise BadInput("give pages to read, or --manifest FILE; `aggregator read --help` shows examples")
    if url and (len(named) != 1 or _is_address(named[0])):
        raise BadInput("--url says the address of one FILE or of stdin; give one")
    if is_text and (manifest or any(map(_is_address, named))):
        raise BadInput("--text is for FILEs and stdin; give the name of one")
    if is_compared and form != "text":
        raise BadInput("--compare is for people; leave --format jsonl out")
    with _given(config, named, manifest, url, is_text) as given:
        if form != "text":
            from aggregator.cli.pages.many_pages import outcomes

            data(jsonlines.dump(outcome) + "\n" for outcome in outcomes(config, given))
            return
        from aggregator.cli.pages import explanation

        if not explanation.explain(config, given, is_compared):
            raise typer.Exit(1)


@contextmanager
def _given(
    config: Config, named: Sequence[str], manifest: str | None, url: str | None, is_text: bool
) -> Iterator[Iterator[PageInput]]:
    now = datetime.now(UTC)
    if not manifest:
        yield _named(config, named, url, files.text_page if is_text else files.page_from_bytes, now)
    elif manifest == STDIN:
        yield files.read_manifest(sys.stdin.buffer, Path(), config.download_maxsize, now)
    else:
        with _opened(Path(manifest)) as file:
            yield files.read_manifest(file, Path(manifest).parent, config.download_maxsize, now)


def _opened(manifest: Path) -> BinaryIO:
    try:
        return manifest.open("rb")
    except (OSError, ValueError) as error:
        why = getattr(error, "strerror", None) or error
        raise BadInput(f"--manifest {str(manifest)!r} cannot be read ({why}); give a file of JSON Lines") from error


def _named(
    config: Config, named: Sequence[str], url: str | None, made: Callable[[bytes, str, datetime], Page], now: datetime
) -> Iterator[PageInput]:
    addresses = [name for name in named if _is_of_the_web(name)]
    fetched = _fetched(config, addresses) if addresses else {}
    for name in named:
        if name in fetched:
            yield fetched[name]
            continue
        try:
            if _is_address(name):
                canonical(name)  # raises BadUrl with the reason
            yield PageInput(name, url or name, made(_body(name, config.download_maxsize), url or name, now))
        except AggregatorError as error:
            yield PageInput(name, url or name, None, str(error))


def _is_address(name: str) -> bool:
    return "://" in name


def _is_of_the_web(name: str) -> bool:
    try:
        return _is_address(name) and bool(canonical(name))
    except BadUrl:
        return False


def _body(name: str, limit: int) -> bytes:
    return (
        files.read_and_inflate(sys.stdin.buffer, limit, "stdin")
        if name == STDIN
        else files.read_page_file(Path(name), limit)
    )


def _fetched(config: Config, addresses: Sequence[str]) -> dict[str, PageInput]:
    """The pages at these addresses, fetched as a crawl does. A page that cannot be fetched has its error instead."""
    from aggregator.spiders import visit

    found = {address: PageInput(address, address, None, "not fetched: it was stopped") for address in addresses}

    async def keep(ask: visit.Ask, address: str) -> None:
        try:
            found[address] = PageInput(address, address, await ask(address))
        except visit.NotHad as error:
            found[address] = PageInput(address, address, None, f"not fetched: {error} {address}")

    async def all_of_them(ask: visit.Ask) -> None:
        await asyncio.gather(*(keep(ask, address) for address in found))

    log.start(Console(stderr=True), config.log_level)
    visit.make(config, [all_of_them])
    return found
