"""Suspends the webhook of a watch that sends digests or reports, once it wants no more messages.

The suspension is stored where that of alerts is, so the same pages and commands show it and end it.
"""

import logging
from datetime import datetime

from aggregator.channels import Channel
from aggregator.channels.message import NotDelivered
from aggregator.index import Index
from aggregator.watch.bulletin_delivery import MAX_ERROR_CHARS
from aggregator.watch.state import WATCH_STATES, ChannelFailure, WatchState, load_state
from aggregator.watch.watch import Watch

log = logging.getLogger(__name__)


def suspend_channel(index: Index, watch: Watch, channel: Channel, error: NotDelivered, now: datetime) -> None:
    """Suspend a channel, if it is one of the watch's own. A mail address has its own way to unsubscribe and return."""
    if channel.kind == "mail" or channel.text not in watch.channels:
        return
    failure = ChannelFailure(channel.text, 1, now, now, str(error)[:MAX_ERROR_CHARS], parked=now)
    WATCH_STATES.update(index, watch.name, lambda state: state.with_failure(channel.text, failure), WatchState())
    log.error("channel suspended watch=%s %s: %s", watch.name, channel.display_name, error)


def find_suspended(index: Index, watch: Watch) -> set[str]:
    """Return the webhooks and folders of a watch that are suspended."""
    suspended = {failure.channel for failure in load_state(index, watch.name).health if failure.parked}
    return {channel.text for channel in watch.parsed_channels if channel.text in suspended and channel.kind != "mail"}
