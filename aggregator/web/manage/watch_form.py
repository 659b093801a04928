"""The form for a watch: its values, their validation, and the preview of what the watch would send."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from hashlib import blake2b
from typing import Self, cast

from aggregator.channels import Channel, Sender, parse_channel
from aggregator.errors import AggregatorError, BadInput
from aggregator.index import Search
from aggregator.report import CoverageReport
from aggregator.report.rendering import report_query
from aggregator.search.lookup import build_describer
from aggregator.service.context import AppContext
from aggregator.watch import Pace, Watch, WatchQueryParser, list_watches
from aggregator.watch.backtest import SimulatedWeek, simulate_last_week
from aggregator.watch.queries import WatchQuery
from aggregator.watch.query_warnings import query_warnings
from aggregator.watch.reports import check_weekly, weekly_report
from aggregator.watch.scope import WatchScope, required_values
from aggregator.watch.watch import MAX_CHANNELS, MAX_NAME_CHARS, slugify
from aggregator.web.requests.forms import SubmittedForm

PACE_NAMES: Mapping[Pace, tuple[str, str]] = {  # a name and an explanation
    "urgent": (
        "Urgent now, the rest daily",
        "Deaths, arrests, lawsuits, allegations, splits, denials and spikes in coverage at once. The rest at 08:00.",
    ),
    "15m": ("As it happens", "At most one message every 15 minutes."),
    "hourly": ("Hourly", "At most one message an hour."),
    "daily": ("Daily", "At most one message a day."),
    "digest": ("Daily digest", "Yesterday’s main events, laid out like the digest."),
    "weekly": ("Weekly report", "On Mondays, a coverage report on each person in the search."),
}
_ADDRESS_SEPARATOR = re.compile(r"[\r\n]+|[,;]\s+|[,;](?=[^/\s]+@)")


@dataclass(frozen=True, slots=True)
class WatchForm:
    """to: new addresses, as typed. kept: the `channel_id` of each stored channel that stays."""

    name: str = ""
    query: str = ""
    to: str = ""
    kept: tuple[str, ...] = ()
    has_feed: bool = False
    pace: str = "urgent"
    quiet: str = ""
    timezone: str = ""

    @classmethod
    def from_submitted(cls, form: SubmittedForm) -> Self:
        kept, has_feed = form.getlist("kept"), bool(form["feed"])
        return cls(
            form["name"], form["query"], form["to"], kept, has_feed, form["pace"], form["quiet"], form["timezone"]
        )

    @classmethod
    def from_watch(cls, watch: Watch) -> Self:
        kept = tuple(map(channel_id, watch.parsed_channels))
        return cls(watch.name, watch.query, "", kept, "feed" in watch.channels, watch.pace, watch.quiet, watch.timezone)


@dataclass(frozen=True, slots=True)
class WatchPreview:
    """meaning: how the query is understood. notes: likely mistakes in it. It has a week of alerts, or a report."""

    meaning: str
    notes: tuple[str, ...]
    week: SimulatedWeek | None = None
    report: CoverageReport | None = None
    report_path: str = ""


def channel_id(channel: Channel) -> str:
    """Stands for a channel in a form, because the URL of a webhook is a secret."""
    return blake2b(channel.text.encode(), digest_size=8).hexdigest()


def build_watch(context: AppContext, form: WatchForm, stored: Watch | None) -> Watch:
    """The validated watch of a form. stored: the watch that is edited, if any. Raises BadInput."""
    channels = [channel for channel in (stored.parsed_channels if stored else ()) if channel_id(channel) in form.kept]
    channels += _parse_addresses(context, form.to)
    addresses = [channel.text for channel in channels if channel.kind != "feed"] + ["feed"] * form.has_feed
    addresses = list(dict.fromkeys(addresses))
    if not 1 <= len(addresses) <= MAX_CHANNELS:
        raise BadInput(f"a watch needs 1 to {MAX_CHANNELS} recipients; enter a mail address, or choose the feed")
    watch = replace(_unsent_watch(context, form), channels=tuple(addresses))
    check_weekly(watch, _parse_query(context, watch).node, lambda: context.gazetteer)
    if stored:
        return replace(watch, name=stored.name)
    name = slugify(form.name) or suggest_name(context, form.query, form.pace)
    if any(other.name == name for other in list_watches(context.index)):
        raise BadInput(f"there is a watch named {name!r} already; choose another name")
    return replace(watch, name=name).validated()


def build_preview(context: AppContext, form: WatchForm) -> WatchPreview:
    """It needs no name and no recipient. Raises BadInput."""
    watch, clock = _unsent_watch(context, form), context.now()
    query = _parse_query(context, watch)
    meaning = build_describer(clock, context.person_name, context.index).sentence(query.parsed, query.chips)
    notes = (*query.notes, *query_warnings(context.index, query, lambda: context.gazetteer, clock.now))
    if watch.pace == "weekly":
        report = weekly_report(context.index, context.gazetteer, watch, query.node, clock.now)
        return WatchPreview(meaning, notes, report=report, report_path=f"/report?{report_query(report)}")
    return WatchPreview(meaning, notes, simulate_last_week(context.index, watch, query.node, clock.now))


def suggest_name(context: AppContext, query: str, pace: str = "") -> str:
    """An unused name: from the people of a query, the headline of its event or thread, or else its words."""
    try:
        node = _parser(context).parse(query).node
    except BadInput:
        return ""
    words = re.sub(r"\b\w+:|\b(?:AND|OR)\b", " ", query)
    if any(required_values(node, "cluster", "thread")):
        words = next((hit.story.title for hit in context.index.search(Search(node, "newest", 1)).hits), words)
    elif not slugify(words):
        words = " ".join(WatchScope.from_query(node).people)
    prefix = "weekly " if pace == "weekly" else ""  # its people often have a watch for alerts too
    stem = slugify(prefix + words, MAX_NAME_CHARS - len("-500")) or "watch"
    taken = {"digest", "new", *(watch.name for watch in list_watches(context.index))}
    candidates = (f"{stem}-{number}" if number > 1 else stem for number in range(1, len(taken) + 2))
    return next(name for name in candidates if name not in taken)


def _unsent_watch(context: AppContext, form: WatchForm) -> Watch:
    """The watch with a placeholder for its name and channels."""
    timezone = form.timezone or context.config.timezone
    return Watch(
        "new", form.query, ("feed",), context.now().now, cast("Pace", form.pace), form.quiet, timezone
    ).validated()


def _parse_addresses(context: AppContext, text: str) -> Sequence[Channel]:
    channels = []
    for address in filter(None, map(str.strip, _ADDRESS_SEPARATOR.split(text))):
        is_mail_or_webhook = address.lower().startswith(("http:", "https:")) or "@" in address
        if not is_mail_or_webhook or (channel := parse_channel(address)).kind == "file":
            raise BadInput(f"{address[:80]!r} is not a mail address or a webhook URL; write one on each line")
        channels.append(channel)
    try:
        Sender(context.config).check(channels)
    except AggregatorError as error:
        raise BadInput(str(error)) from None
    return channels


def _parse_query(context: AppContext, watch: Watch) -> WatchQuery:
    return _parser(context).parse(watch.query)


def _parser(context: AppContext) -> WatchQueryParser:
    return WatchQueryParser.from_gazetteer(lambda: context.gazetteer, context.now(), context.index)
