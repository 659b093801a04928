"""Lays out a message as the text of one or more chat messages, each within the service's limit."""

from bisect import bisect_left
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from textwrap import wrap
from urllib.parse import quote

from aggregator.channels.message import ChatItem, Message
from aggregator.text.printable import sanitize

_PART_NUMBER_CHARS = len(" (100/100)")
_SEPARATOR = "\n\n"


@dataclass(frozen=True, slots=True)
class ChatMarkup:
    """The text format of a service. format_link: takes the title and the quoted URL. bold: surrounds bold text."""

    escape: Callable[[str], str]
    format_link: Callable[[str, str], str]
    bold: str = ""
    line_break: str = "\n"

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


def split_message(message: Message, markup: ChatMarkup, max_chars: int) -> list[ChatPart]:
    """Fill each part with whole items, a paragraph each. Without items, with the lines of the message's plain text."""
    heading = _shorten(_heading(message), lambda text: _length(markup.escape(text)) <= max_chars // 4)
    room = max_chars - _length(markup.escape(heading) + 2 * markup.bold + _SEPARATOR) - _PART_NUMBER_CHARS
    if message.headlines:
        items = [_fit_item(item, markup, room) for item in message.headlines]
        paragraphs, separator = [markup.format_item(item) for item in items], _SEPARATOR
    else:
        lines = (line for text in message.text.strip().split("\n") for line in _wrap_line(text, markup, room))
        items, paragraphs, separator = [], list(lines), markup.line_break
    groups = _group_by_length(paragraphs, separator, room)
    return [
        ChatPart(
            f"{heading} ({number}/{len(groups)})".strip() if len(groups) > 1 else heading,
            separator.join(paragraphs[group]),
            items[group],
        )
        for number, group in enumerate(groups, 1)
    ]


def _wrap_line(line: str, markup: ChatMarkup, room: int) -> list[str]:
    """The escaped line, or, if that is too long for one message, its pieces."""
    escaped = markup.escape(line)
    width = room // 6  # escaping turns one character into at most six
    return [escaped] if _length(escaped) <= room else [markup.escape(piece) for piece in wrap(line, width)]


def _group_by_length(paragraphs: Sequence[str], separator: str, room: int) -> list[slice]:
    groups = []
    start = used = 0
    for position, paragraph in enumerate(paragraphs):
        if used + _length(paragraph) > room:
            groups.append(slice(start, position))
            start, used = position, 0
        used += _length(paragraph) + len(separator)
    return [*groups, slice(start, None)]


def _fit_item(item: ChatItem, markup: ChatMarkup, room: int) -> ChatItem:
    """An item that fills more than a whole message loses the end of its note, then of its title, then its link."""

    def fits(**changes: str) -> bool:
        return _length(markup.format_item(replace(item, **changes))) <= room

    if not fits(title=item.title[:1], note=""):
        item = replace(item, url="")
    item = replace(item, note=_shorten(item.note, lambda note: fits(note=note)))
    return replace(item, title=_shorten(item.title, lambda title: fits(title=title)))


def _shorten(text: str, fits: Callable[[str], bool]) -> str:
    """The text if it fits. Otherwise the longest start of it that fits with an ellipsis, which may be nothing."""
    if fits(text):
        return text
    length = bisect_left(range(1, len(text)), True, key=lambda end: not fits(f"{text[:end]}…"))
    return f"{text[:length]}…" if length else ""


def _length(text: str) -> int:
    """In UTF-16 code units, which is the stricter way in which services count."""
    return len(text.encode("utf-16-le", "surrogatepass")) // 2


def _heading(message: Message) -> str:
    if message.heading or not message.headlines:
        return sanitize(message.heading or message.subject)
    first = message.headlines[0]  # it follows with its link, so the heading need not repeat it
    return sanitize(message.subject).replace(first.title, "").strip(": ").removesuffix(f": {first.note}")


def quote_url(url: str) -> str:
    """Percent-encode the characters that would end a Markdown or Slack link."""
    return quote(url, safe="%/:?#[]@!$&'*+,;=~", errors="replace")
