"""Warns the readers of a digest or a report that the tags of its people were not finished when it was sent."""

from dataclasses import replace
from typing import Literal

from aggregator.channels import ChatItem, Message
from aggregator.channels.mail_layout import add_notice
from aggregator.config.translation import gettext, use_language

# "updated": the tags have only just been finished. "pending": they may be finished later. "incomplete": don't wait.
TagState = Literal["current", "updated", "pending", "incomplete"]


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
