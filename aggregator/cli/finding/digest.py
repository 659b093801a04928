"""`aggregator digest`."""

from datetime import UTC, datetime
from functools import partial
from itertools import takewhile
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer
from typer.core import TyperGroup

from aggregator.cli.arguments.names import Names
from aggregator.cli.arguments.opened import emptiness, opened
from aggregator.cli.arguments.options import rooted
from aggregator.cli.commands import normal
from aggregator.cli.terminal.output import data, note
from aggregator.config import Config
from aggregator.digest.render import FORMATS, SUFFIXES, Format
from aggregator.errors import BadInput
from aggregator.text.days import Clock
from aggregator.text.files import save

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date as Date

    from aggregator.digest import Shelf, Written

NOT_SENT = 3  # exit status: the digest is written, but a channel did not take it

OTHERS = frozenset(("pdf", "doc", "docx", "odt", "rtf", "epub", "csv", "xlsx"))  # endings of files that are no digest


class Daily(TyperGroup):
    """The group that reads `digest yesterday --to …` as `digest send --date yesterday --to …`."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        """Add what is left out: `--date` before first words that are no command, and `send` if a channel is given."""
        if args and args[0] not in self.commands:
            words = [*takewhile(lambda one: one not in self.commands and not one.startswith("-"), args)]
            args = ["--date", " ".join(words), *args[len(words) :]] if words else args
            args = ["send", *args] if any(one.partition("=")[0] == "--to" for one in args) else args
        return super().parse_args(ctx, args)


app = typer.Typer(name="digest", cls=Daily)
Day = Annotated[str, typer.Option("--date", "-d", metavar="DAY", help="Which day, in TIMEZONE.")]


@app.callback(invoke_without_command=True)
def digest(
    context: typer.Context,
    date: Day = "yesterday",
    celebrity: Annotated[
        list[str] | None,
        typer.Option("--celebrity", "-c", metavar="NAME", help="Only about them, by any alias; may be repeated."),
    ] = None,
    form: Annotated[
        Format | None, typer.Option("--format", "-f", help="Default: as the name of FILE ends, else html.")
    ] = None,
    out: Annotated[
        Path | None,
        typer.Option("--out", "-o", metavar="DIR|FILE", help='Folder or file, else DIGEST_DIR; "-" is stdout.'),
    ] = None,
    again: Annotated[bool, typer.Option("--again", help="Compose it anew, though it was written before.")] = False,
) -> None:
    """Write the digest of a day: what happened, who broke it, who trends, what was corrected.

    A digest that was written stays as it is; what came too late for it is in the next.

    Examples:

        aggregator digest

        aggregator digest --date 2026-11-05 --celebrity "Kim Kardashian" --format markdown --out -
    """
    if not context.invoked_subcommand:
        write(date, celebrity or (), form, out, again=again)


@app.command()
def send(
    date: Day = "yesterday",
    watch: Annotated[
        str, typer.Option("--watch", "-w", metavar="NAME", help="What this watch looks for, else everything.")
    ] = "",
    to: Annotated[
        list[str] | None,
        typer.Option("--to", metavar="CHANNEL", help="mail:ADDRESS, https:…, file:DIR; else the watch's or DIGEST_TO."),
    ] = None,
    again: Annotated[bool, typer.Option("--again", help="Compose it anew, also for those who have it.")] = False,
) -> None:
    """Send the digest of a day by mail, to a chat or other webhook, or into a folder; who has it is not sent it twice.

    A digest that was written is sent as it is. Exit status 3 if a channel did not take it.

    Examples:

        aggregator digest send --to mail:ada@example.org

        aggregator digest send --date 2026-11-05 --watch harbour
    """
    from aggregator.channels import parse_channel
    from aggregator.watch import named
    from aggregator.watch.digests import Digests, everything

    config = Config.load()
    with opened(config) as index:
        wanted = named(index, watch) if watch else None
        channels = [parse_channel(rooted(one)) for one in to] if to else wanted.places if wanted else everything(config)
        if not channels:
            raise BadInput("the digest goes nowhere; give --to CHANNEL, or set DIGEST_TO")
        if wanted is None and any(channel.kind == "feed" for channel in channels):
            raise BadInput("the digest of everything has no feed; --watch NAME has one")
        digests = Digests(index, config, datetime.now(UTC))
        day = digests.clock(wanted).day(date)
        outcomes = list(digests.send(day, wanted, channels, again=again))
        is_empty = not outcomes and digests.written(day, wanted).edition.is_empty
    if all(channel.kind == "feed" for channel in channels):
        note(f"the digest of {day} is in the feed of {watch}, which readers fetch")
        return
    for one in outcomes:
        note(f"sent to {one.channel}" if one.is_delivered else f"not sent to {one.channel}: {one.why}")
    if is_empty:
        note(f"the digest of {day} is empty, so it is sent to nobody")
    elif not outcomes:
        note(f"the digest of {day} was sent before (--again sends it once more)")
    if not all(one.is_delivered for one in outcomes):
        raise typer.Exit(NOT_SENT)


def write(
    day_meant: str, celebrity: "Sequence[str]", form: Format | None, out: Path | None, *, again: bool = False
) -> None:
    """Write the digest of a day, as the command `digest` does."""
    from aggregator.digest import Shelf, file_name, render
    from aggregator.digest.composing import written

    ending = _by_ending(out)
    file, out = (out, None) if ending else (None, out)
    form = form or ending or "html"
    config = Config.load()
    clock, names = Clock.of(config.timezone), Names(config)
    people = tuple(sorted({slug for name in celebrity for slug in names.wanted_ids(name)}))
    folder = config.digest_dir if out is None or str(out) == "-" else out
    shelf, day = Shelf(folder, str(clock.zone), people), clock.day(day_meant)
    if clock.span(day)[0] > clock.now:
        raise BadInput(f"{day} has not begun, so it has no digest; give --date today, yesterday or an earlier day")
    made, is_old = written(
        shelf, day, clock.now, partial(_composed, config, names, clock, shelf, day), anew=again, keeps=str(out) != "-"
    )
    if is_old:
        note(f"as it was first written; what came later is in the next one (--again composes {day} anew)")
    text = render(made.edition, form, images=config.digest_images, web=config.web_address, name=config.web_name)
    if str(out) == "-":
        data([text])
        return
    path = file or folder / file_name(made.edition, form)
    save(path, [text])
    data([f"{path}\n"])


def _by_ending(out: Path | None) -> Format | None:
    """The format that the name of a file asks for. None for a folder. Raises BadInput for a file of another kind."""
    ending = out.suffix[1:].lower() if out and not out.is_dir() else ""
    if ending in OTHERS:
        raise BadInput(f"a digest cannot be a file .{ending}; end its name in {', '.join(SUFFIXES.values())}")
    return next((form for form in FORMATS if form == ("atom" if ending == "xml" else normal(ending))), None)


def _composed(config: Config, names: Names, clock: Clock, shelf: "Shelf", day: "Date") -> "Written":
    from aggregator.digest.composing import composed
    from aggregator.digest.order import Reader
    from aggregator.watch.following import followed
    from aggregator.watch.meaning import Meanings

    with opened(config) as index:
        watched = followed(index, Meanings.by(lambda: names.gazetteer, clock, index))
        reader = Reader.of(names.gazetteer, watched, hears_rumours=config.digest_rumours)
        made = composed(
            index, shelf, day, clock, per_person=config.digest_stories, is_known=names.is_settled, reader=reader
        )
        if made.edition.is_empty and (told := emptiness(index, config)):
            note(told)
        return made
