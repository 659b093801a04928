"""Options and arguments that several commands share."""

from pathlib import Path
from typing import Annotated, Literal

import typer

from aggregator.cli.arguments.completion import complete_celebrity, complete_site
from aggregator.utils.recoding import check_encoding

Celebrities = Annotated[
    list[str] | None,
    typer.Option(
        "--celebrity",
        "-c",
        metavar="NAME",
        help="Only stories that mention this person, by any alias, or any member of roster:NAME. Repeat to require "
        "several people.",
        autocompletion=complete_celebrity,
    ),
]
Subjects = Annotated[
    list[str] | None,
    typer.Option(
        "--about",
        metavar="NAME",
        help="Only stories that are about this person. Unlike --celebrity, it leaves out stories that only "
        "mention them.",
        autocompletion=complete_celebrity,
    ),
]
PersonName = Annotated[
    list[str],
    typer.Argument(metavar="NAME", help="The person's name, alias or id.", autocompletion=complete_celebrity),
]
Sites = Annotated[
    list[str] | None,
    typer.Option(
        "--site",
        "-s",
        metavar="SITE",
        help="Only stories from this site. Can be repeated.",
        autocompletion=complete_site,
    ),
]
SiteNames = Annotated[
    list[str] | None,
    typer.Argument(metavar="SITE", help="Site names. Default: all sites.", autocompletion=complete_site),
]
Authors = Annotated[
    list[str] | None, typer.Option("--author", metavar="NAME", help="Only stories by this author. Can be repeated.")
]
Languages = Annotated[
    list[str] | None,
    typer.Option("--language", metavar="CODE", help='Only stories in this language, such as "en". Can be repeated.'),
]
Since = Annotated[
    str | None,
    typer.Option("--since", metavar="DATE", help='Published on or after this date: 2026-11-05, "2 weeks ago".'),
]
Until = Annotated[
    str | None,
    typer.Option("--until", metavar="DATE", help="Published before this time. A date includes the whole day."),
]
Channels = Annotated[
    list[str] | None,
    typer.Option(
        "--to",
        metavar="CHANNEL",
        help="Where to send alerts: mail:ADDRESS, https://…, file:DIR or feed. Can be repeated.",
    ),
]
IndexAddress = Annotated[
    str | None, typer.Option("--index", metavar="INDEX", help="Use this index instead of the INDEX setting.")
]
ListFormat = Annotated[
    Literal["table", "json", "jsonl"],
    typer.Option("--format", "-f", help="Output format. Both json and jsonl print one object per line."),
]
DetailFormat = Annotated[
    Literal["text", "json", "jsonl"],
    typer.Option("--format", "-f", help="Output format. json and jsonl are equivalent."),
]
FileEncoding = Annotated[
    str,
    typer.Option(
        "--encoding",
        metavar="NAME",
        help="The charset of a file that is not Unicode, such as windows-1250 or mac-roman. Default: it is guessed.",
        callback=check_encoding,
    ),
]
Verbose = Annotated[bool, typer.Option("--verbose", "-v", help="Log each story.")]
Yes = Annotated[bool, typer.Option("--yes", "-y", help="Do not ask for confirmation.")]


def absolute_channel(channel: str) -> str:
    """Make the path of a `file:` channel absolute. Other channels are returned unchanged."""
    kind, _, folder = channel.partition(":")
    if kind == "file" and folder:
        return f"file:{Path(folder).expanduser().absolute()}"
    return channel
