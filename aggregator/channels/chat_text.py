"""Lays out a message as the text of one or more chat messages, each within the service's limit."""

from bisect import bisect_left
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from textwrap import wrap
from urllib.parse import quote

from aggregator.channels.message import ChatItem, Message
from aggregator.utils.counts import count_utf16_units
from aggregator.utils.printable import sanitize

_PART_NUMBER_CHARS = len(" (100/100)")
_SEPARATOR = "\n\n"


@dataclass(frozen=True, slots=True)
class ChatMarkup:
    """The text format of a service. format_link: takes the title and the quoted URL. bold: surrounds bold text.

    measure: returns the size of a text, in the unit of the service's limit.
    """

    escape: Callable[[str], str]
    format_link: Callable[[str, str], str]
    bold: str = ""
    line_break: str = "\n"
    measure: Callable[[str], int] = count_utf16_units

    def format_item(self, item: ChatItem) -> str:
        title = self.format_link(item.title, quote_url(item.url)) if item.url else self.escape(item.title)
        return self.line_break.join(filter(None, (title, self.escape(sanitize(item.note)))))


@dataclass(frozen=True, slots=True)
class ChatPart:
    """One of the chat messages into which a message is split. heading: not escaped. text: formatted, without it."""

    heading: str
    text: str
    items: Sequence[ChatItem] = ()

    def full_text(self, markup: ChatMarkup) -> str:
        heading = f"{markup.bold}{markup.escape(self.heading)}{markup.bold}" if self.heading else ""
        return f"{heading}{_SEPARATOR}{self.text}".strip()


def split_message(message: Message, markup: ChatMarkup, max_size: int) -> list[ChatPart]:
    """Fill each part with whole items, a paragraph each. Without items, with the lines of the message's plain text."""
    heading = _shorten(_heading(message), lambda text: markup.measure(markup.escape(text)) <= max_size // 4)
    room = max_size - markup.measure(markup.escape(heading) + 2 * markup.bold + _SEPARATOR) - _PART_NUMBER_CHARS
    if message.headlines:
        items = [_fit_item(item, markup, room) for item in message.headlines]
        paragraphs, separator = [markup.format_item(item) for item in items], _SEPARATOR
    else:
        lines = (line for text in message.text.strip().split("\n") for line in _wrap_line(text, markup, room))
        items, paragraphs, separator = [], list(lines), markup.line_break
    groups = _group_by_size(paragraphs, separator, markup, room)
    return [
        ChatPart(
            f"{heading} ({number}/{len(groups)})".strip() if len(groups) > 1 else heading,
            separator.join(paragraphs[group]),
            items[group],
        )
        for number, group in enumerate(groups, 1)
    ]


def _wrap_line(line: str, markup: ChatMarkup, room: int) -> list[str]:
    """Escape a line and return it in a list, split into pieces if it is too long for one message."""
    escaped = markup.escape(line)
    if markup.measure(escaped) <= room:
        return [escaped]
    largest_character = max(markup.measure(markup.escape(character)) for character in set(line))
    return [markup.escape(piece) for piece in wrap(line, room // largest_character)]


def _group_by_size(paragraphs: Sequence[str], separator: str, markup: ChatMarkup, room: int) -> list[slice]:
    groups = []
    start = used = 0
    for position, paragraph in enumerate(paragraphs):
        if used + markup.measure(paragraph) > room:
            groups.append(slice(start, position))
            start, used = position, 0
        used += markup.measure(paragraph) + markup.measure(separator)
    return [*groups, slice(start, None)]


def _fit_item(item: ChatItem, markup: ChatMarkup, room: int) -> ChatItem:
    """Shorten an item so that it fits into one chat message.

    The end of its note is cut first, and then the end of its title. Its link is dropped as a last resort.
    """

    def fits(**changes: str) -> bool:
        return markup.measure(markup.format_item(replace(item, **changes))) <= room

    if not fits(title=item.title[:1], note=""):
        item = replace(item, url="")
    item = replace(item, note=_shorten(item.note, lambda note: fits(note=note)))
    return replace(item, title=_shorten(item.title, lambda title: fits(title=title)))


def _shorten(text: str, fits: Callable[[str], bool]) -> str:
    """Return the text if it fits, or else the longest start of it that fits with an ellipsis, which may be empty."""
    if fits(text):
        return text
    length = bisect_left(range(1, len(text)), True, key=lambda end: not fits(f"{text[:end]}…"))
    return f"{text[:length]}…" if length else ""


def _heading(message: Message) -> str:
    if message.heading or not message.headlines:
        return sanitize(message.heading or message.subject)
    first = message.headlines[0]  # it follows with its link, so the heading need not repeat it
    return sanitize(message.subject).replace(first.title, "").strip(": ").removesuffix(f": {first.note}")


def quote_url(url: str) -> str:
    """Percent-encode the characters that would end a Markdown or Slack link."""
    return quote(url, safe="%/:?#[]@!$&'*+,;=~", errors="replace")
