"""Holds the digest or the report of a watch back until the stored stories have the tags of its people."""

import logging
from collections.abc import Callable, Collection
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Literal

from aggregator.channels import ChatItem, Message
from aggregator.channels.mail_layout import add_notice
from aggregator.config.translation import gettext, use_language
from aggregator.errors import AggregatorError
from aggregator.index import Index
from aggregator.index.query.nodes import Node
from aggregator.watch.following import people_in_query
from aggregator.watch.store import TAG_WAIT_KIND

log = logging.getLogger(__name__)
MAX_WAIT = timedelta(minutes=30)

# "updated": the tags have only just been finished. "pending": they may be finished later. "incomplete": don't wait.
TagState = Literal["current", "updated", "pending", "incomplete"]
FinishTags = Callable[[Collection[str]], TagState]  # works for a limited time on the tags of the people with these ids


class TagsPending(AggregatorError):
    """A message is not sent yet, because stories about its people may still be found."""


def wait_for_tags(index: Index, finish_tags: FinishTags | None, watch: str, query: Node, now: datetime) -> TagState:
    """Finish the tags of the people in a watch's query, and return their state, which is never "pending".

    Raises TagsPending instead, until MAX_WAIT after the first call that did so.
    """
    people = set(people_in_query(query))
    if finish_tags is None or not people:
        return "current"
    state = finish_tags(people)
    entry = index.get_entry(TAG_WAIT_KIND, watch)
    if state in ("current", "updated"):
        if entry is None:
            return state
        index.delete_entry(TAG_WAIT_KIND, watch, entry.version)
        return "updated"
    if state == "pending":
        if entry is None:
            index.put_entry(TAG_WAIT_KIND, watch, {"since": now.isoformat()}, None)
        since = datetime.fromisoformat(entry.value["since"]) if entry else now
        if abs(now - since) < MAX_WAIT:  # a wrong clock may have put it into the future
            raise TagsPending("stored stories are still being tagged with its people, so a later run sends it")
    log.warning("the message of %s may lack stories, as their tags are not finished; run `aggregator job retag`", watch)
    return "incomplete"


def add_tag_warning(message: Message) -> Message:
    """Return the message with the warning that it may lack stories, at the top of each of its forms."""
    with use_language(message.language):
        warning = gettext("Stories may be missing, because the list of people has changed recently.")
    line = ChatItem(warning, "")
    return replace(
        message,
        text=f"{warning}\n\n{message.text}",
        html=add_notice(message.html, warning),
        data={**message.data, "warning": warning},
        headlines=(line, *message.headlines),
        shorter_headlines=tuple((line, *headlines) for headlines in message.shorter_headlines),
    )
