"""`aggregator urls`."""

import sys
from typing import Annotated, Any

import typer

from aggregator.cli.terminal.output import print_lines
from aggregator.errors import BadInput
from aggregator.utils import jsonlines
from aggregator.utils.urls import canonical

app = typer.Typer(name="urls", no_args_is_help=True)


@app.callback()
def group() -> None:
    """Check whether URLs point to the same page."""


@app.command()
def same(
    urls: Annotated[
        list[str] | None, typer.Argument(metavar="URL", help="Two URLs. Default: read pairs from stdin.")
    ] = None,
) -> None:
    """Print true if two URLs have the same canonical form, otherwise false. Nothing is fetched.

    Without arguments, reads JSON Lines {a, b} from stdin and prints {a, b, same}. An invalid line produces
    {line, error}.

    Examples:

        aggregator urls same https://www.example.com/a?utm_source=x https://m.example.com/a/

        aggregator urls same < pairs.jsonl
    """
    if urls is None:
        print_lines(jsonlines.dump(_compare_line(line)) for line in jsonlines.load(sys.stdin.buffer))
    elif len(urls) == 2:
        print_lines(["true" if _is_same_page(*urls) else "false"])
    else:
        raise BadInput(f"expected two URLs, got {len(urls)}; pass two, or send pairs to stdin")


def _compare_line(line: jsonlines.Line) -> dict[str, Any]:
    if line.fields is None:
        return {"line": line.number, "error": line.error}
    try:
        url_a, url_b = jsonlines.get_text(line.fields, "a"), jsonlines.get_text(line.fields, "b")
        return {"a": url_a, "b": url_b, "same": _is_same_page(url_a, url_b)}
    except BadInput as error:
        return {"line": line.number, "error": str(error)}


def _is_same_page(url_a: str, url_b: str) -> bool:
    return canonical(url_a) == canonical(url_b)
