"""`aggregator watch`, and the subcommands that list, show, pause, resume and remove watches."""

import sys
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from typing import Annotated

import typer

from aggregator.cli.arguments.options import ListFormat
from aggregator.cli.arguments.project_index import open_project_index
from aggregator.cli.terminal.formatting import add_row, format_time, make_table
from aggregator.cli.terminal.output import print_lines, print_message, stdout_console
from aggregator.cli.watches.add import WatchName, add_command, change_command
from aggregator.cli.watches.bulk_import import import_watches
from aggregator.cli.watches.check import check_command, print_suspended_channel, send_test_message
from aggregator.config import Config
from aggregator.errors import BadInput, hide_url_passwords
from aggregator.index import Index
from aggregator.serialization import to_dict
from aggregator.utils import jsonlines
from aggregator.utils.days import Clock
from aggregator.watch import Watch, store
from aggregator.watch.feed import current_feed_path
from aggregator.watch.state import load_bulletins, load_state, suspended_channels
from aggregator.watch.status import last_delivery_times
lazy from aggregator.watch.skipping import skip_news

MAX_RECENT_MESSAGES = 10

app = typer.Typer(name="watch", no_args_is_help=True)
app.command("add")(add_command)
app.command("change")(change_command)
app.command("import")(import_watches)
app.command("check")(check_command)
app.command("test")(send_test_message)


@app.callback()
def group() -> None:
    """Manage watches: saved searches that send alerts by mail, webhook, feed or file."""


@app.command("list")
def list_command(output_format: ListFormat = "table") -> None:
    """List the watches with the time of their last delivered message, and any suspended channels.

    Examples:

        aggregator watch list
    """
    config = Config.load()
    with open_project_index(config) as index:
        watches = store.list_watches(index)
        suspended = list(suspended_channels(index))
        last_messages = last_delivery_times(index)
        unsubscribed = [(watch, channel) for watch in watches for channel in store.unsubscribed_channels(index, watch)]
    if output_format != "table":
        print_lines(jsonlines.dump(_watch_fields(watch)) for watch in watches)
    elif watches:
        _print_table(watches, last_messages, Clock.of(config.timezone))
    else:
        print_message("there are no watches; create one with `aggregator watch add NAME QUERY --to CHANNEL`")
    for watch, channel in unsubscribed:
        print_message(f"{channel} has unsubscribed from {watch.name}")
    for watch in watches:
        for channel in watch.unconfirmed:
            print_message(f"{channel} has not confirmed, and gets nothing from {watch.name}")
    for description in suspended:
        print_suspended_channel(description)


@app.command()
def show(name: WatchName) -> None:
    """Show a watch as JSON, with its feed URL, its recent messages and the status of its channels.

    Examples:

        aggregator watch show harbour
    """
    config = Config.load()
    with open_project_index(config) as index:
        print_lines([jsonlines.dump(_to_json(index, store.get_watch(index, name), config.web_address))])


@app.command("keys")
def show_keys(name: WatchName) -> None:
    """Show the signing key for each webhook of a watch. Every webhook has its own.

    Examples:

        aggregator watch keys harbour
    """
    with open_project_index(Config.load()) as index:
        watch = store.get_watch(index, name)
        signing_key = store.signing_keys(index, name)
    webhooks = (channel for channel in watch.parsed_channels if channel.kind == "webhook")
    print_lines(f"{signing_key(webhook.text)}  {webhook.display_name}" for webhook in webhooks)


@app.command("replace-feed")
def replace_feed(name: WatchName) -> None:
    """Give the feed of a watch a new secret URL, and print it. The old one stops working.

    Examples:

        aggregator watch replace-feed harbour
    """
    config = Config.load()
    with open_project_index(config) as index:
        if "feed" not in store.get_watch(index, name).channels:
            raise BadInput(f"the watch {name} has no feed; add one with `aggregator watch change {name} --to feed`")
        store.replace_feed_secret(index, name)
        print_lines([config.web_address.rstrip("/") + current_feed_path(index, name)])


@app.command()
def pause(name: WatchName) -> None:
    """Pause a watch. Stories that appear during the pause are not sent later.

    Examples:

        aggregator watch pause harbour
    """
    with open_project_index(Config.load()) as index:
        store.pause_watch(index, name)
    print_message(f"paused watch {name}")


@app.command()
def resume(name: WatchName) -> None:
    """Resume a paused watch, and retry its suspended channels.

    Examples:

        aggregator watch resume harbour
    """
    with open_project_index(Config.load()) as index:
        store.resume_watch(index, name, datetime.now(UTC))
    print_message(f"resumed watch {name}")


@app.command()
def skip(
    until: Annotated[
        str,
        typer.Option(
            metavar="TIME", help="The time when the old index stopped working. News from before it counts as sent."
        ),
    ] = "now",
) -> None:
    """After a restore, mark earlier alerts, digests and reports as sent.

    An index that you restore from a backup has forgotten what it sent since that backup. Run this command before you
    start the scheduler, so that the same news is not sent again.

    Examples:

        aggregator watch skip --until "3 hours ago"
    """
    config = Config.load()
    clock = Clock.of(config.timezone)
    end = clock.since(until)
    if end > clock.now:
        raise BadInput(f"{until!r} is in the future; give the time when the lost index stopped working")
    with open_project_index(config) as index:
        skip_news(index, config, end, clock.now)
    print_message(f"news from before {format_time(end, clock)} counts as sent")


@app.command()
def remove(name: WatchName) -> None:
    """Delete a watch and its message history.

    Examples:

        aggregator watch remove harbour
    """
    with open_project_index(Config.load()) as index:
        store.remove_watch(index, name)
    print_message(f"removed watch {name}")


def _print_table(watches: Iterable[Watch], last_messages: Mapping[str, datetime], clock: Clock) -> None:
    table = make_table("name", "query", "pace", "quiet", "last alert", "to")
    for watch in watches:
        pace = f"{watch.pace} (paused)" if watch.is_paused else watch.pace
        last_message = "none yet" if watch.sends_alerts else "–"  # only the times of alerts are given
        if watch.name in last_messages:
            last_message = format_time(last_messages[watch.name], clock)
        channels = ", ".join(channel.display_name for channel in watch.parsed_channels)
        notes = ", ".join(filter(None, (watch.title, f"private to {watch.owner}" if watch.is_private else "")))
        add_row(
            table,
            f"{watch.name} ({notes})" if notes else watch.name,
            watch.query,
            pace,
            f"{watch.quiet} {watch.timezone}" if watch.quiet and sys.stdout.isatty() else watch.quiet,
            last_message,
            channels,
        )
    stdout_console().print(table)


def _watch_fields(watch: Watch) -> dict[str, object]:
    added_by = {hide_url_passwords(channel): key_name for channel, key_name in watch.added_by.items()}
    return {**to_dict(watch), "channels": list(map(hide_url_passwords, watch.channels)), "added_by": added_by}


def _to_json(index: Index, watch: Watch, web_address: str) -> dict[str, object]:
    state = load_state(index, watch.name)
    messages = [slot.outgoing for slot in load_bulletins(index, watch.name)][-MAX_RECENT_MESSAGES:]
    feed_url = None
    if "feed" in watch.channels:
        feed_url = web_address.rstrip("/") + current_feed_path(index, watch.name)
    return {
        **_watch_fields(watch),
        "feed": feed_url,
        "unsubscribed": list(store.unsubscribed_channels(index, watch)),
        "health": [{**to_dict(failure), "channel": hide_url_passwords(failure.channel)} for failure in state.health],
        "told": [
            {
                "id": message.bulletin.id,
                "at": message.bulletin.at.isoformat(),
                "titles": [alert.title for alert in message.bulletin.alerts],
                "deliveries": {hide_url_passwords(delivery.channel): delivery.state for delivery in message.deliveries},
            }
            for message in messages
        ],
    }
