"""Log formatters that redact secrets."""

import json
import logging
import re
import traceback
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from aggregator.errors import hide_url_passwords
from aggregator.pipeline import run_name
from aggregator.utils.printable import sanitize

MAX_MESSAGE_CHARS = 2000
MAX_FRAMES = 10
MAX_INT_DIGITS = 15  # longer numbers stay strings, because JSON readers would round them
REDACTED = "***"
RESERVED_FIELDS = frozenset({"time", "level", "event", "logger"})  # a message cannot overwrite these
_SECRET = re.compile(
    r"""(?ix) (?P<name> ["']?
    (?: authorization | (?:set-)?cookie | (?<![\w-]) [\w-]* (?: api[_-]?key | password | secret | token)) ["']?
    \s* [=:] \s*) (?:(?:bearer|basic|apikey)\s+)? ("[^"]*" | '[^']*' | [^\s,;&)\]}]+)"""
)
_FIELD = re.compile(r"(?:^|(?<=\s))(?P<name>[a-z][a-z_]*)=(?P<value>\S*)")
_PLACEHOLDER = re.compile(r"%%|(?P<field>(?<!\S)[a-z][a-z_]*=)?%(?:\(\w+\))?[-+#\d.]*[a-zA-Z]")
_TRAILING_URL = re.compile(r"(?:^|(?<=\s))https?://\S+$")


class TextFormatter(logging.Formatter):
    """The standard formatter, without secrets."""

    def format(self, record: logging.LogRecord) -> str:
        """Redact both the message and the traceback."""
        return redact_secrets(super().format(record))


class JsonFormatter(logging.Formatter):
    """Formats a record as a JSON object: time, level, event, logger, site, run, and the message's own fields."""

    def format(self, record: logging.LogRecord) -> str:
        """Format a log record as one line of JSON.

        An exception adds its message and stack frames, without source lines.
        """
        fields: dict[str, Any] = {
            "time": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname,
            **_parse_message(_clean(record.getMessage()), list(_format_fields(record))),
            "logger": record.name,
        }
        spider_name = getattr(getattr(record, "spider", None), "name", "")
        if spider_name:
            fields.setdefault("site", spider_name)
        if run := run_name.name():
            fields.setdefault("run", run)
        if record.exc_info and record.exc_info[1]:
            fields |= _error_fields(record.exc_info[1])
        return json.dumps(fields, ensure_ascii=True, default=str)


def redact_secrets(text: str) -> str:
    """Replace API keys, passwords and cookies with asterisks."""
    text = _SECRET.sub(lambda match: f"{match['name']}{REDACTED}", text)
    return hide_url_passwords(text)


def _clean(text: str) -> str:
    return redact_secrets(sanitize(text))[:MAX_MESSAGE_CHARS]


def _format_fields(record: logging.LogRecord) -> Iterator[str]:
    """Yield "name=value" for each `name=%s` in the record's format string."""
    placeholders = [match for match in _PLACEHOLDER.finditer(str(record.msg)) if match[0] != "%%"]
    if isinstance(record.args, Mapping):
        arguments: list[object] = [record.args] * len(placeholders)
    else:
        arguments = [(argument,) for argument in record.args or ()]
    if len(arguments) != len(placeholders):  # it has no arguments, or a rare placeholder such as %*d
        return
    for placeholder, argument in zip(placeholders, arguments, strict=True):
        if placeholder["field"]:
            yield _clean(placeholder[0] % argument)


def _find_field_end(message: str, field: re.Match[str], whole_fields: Sequence[str]) -> int:
    """Return where a field ends. One that is not among *whole_fields* ends at the next space."""
    rest = message[field.start() :]
    for whole in whole_fields:
        if whole.startswith(rest):  # the message ends here, and may have been cut
            return len(message)
        if rest.startswith(whole):
            suffix = field[0][len(whole) :].rstrip(":;,")  # such as a unit
            return field.start() + len(whole) + len(suffix)
    return field.end()


def _parse_message(message: str, whole_fields: Sequence[str]) -> dict[str, Any]:
    """Split a message of the form "event name=value ... URL" into fields.

    whole_fields: these only show where values end. All text comes from the message, which was redacted as a whole.
    """
    fields: dict[str, Any] = {}
    event = ""
    position = 0
    while field := _FIELD.search(message, position):
        event += message[position : field.start()].rstrip()
        position = _find_field_end(message, field, whole_fields)
        fields[field["name"]] = _parse_value(message[field.start("value") : position])
    event = (event + message[position:]).strip()
    if url := _TRAILING_URL.search(event):
        fields.setdefault("url", url[0])
        event = event[: url.start()]
    allowed = {name: value for name, value in fields.items() if name not in RESERVED_FIELDS}
    return {"event": " ".join(event.split()), **allowed}


def _parse_value(text: str) -> str | int:
    if text.startswith(REDACTED):  # the rest of a secret that has spaces
        return REDACTED
    return int(text) if text.isdecimal() and len(text) <= MAX_INT_DIGITS else text


def _error_fields(error: BaseException) -> dict[str, Any]:
    frames = traceback.extract_tb(error.__traceback__)[-MAX_FRAMES:]
    return {
        "error": _clean(f"{type(error).__name__}: {error}"),
        "where": [f"{frame.filename}:{frame.lineno} {frame.name}" for frame in frames],
    }
