"""Formats the lines of the log, and removes secrets from them."""

import json
import logging
import re
import traceback
from datetime import UTC, datetime
from typing import Any

from aggregator.pipeline import run_name
from aggregator.text.printable import sanitize

LONGEST = 2000  # characters of a message
HIDDEN = "***"
OURS = frozenset({"time", "level", "event", "logger"})  # names that a field of a message may not have
_SECRET = re.compile(
    r"""(?ix) (?P<name> ["']?
    (?: authorization | (?:set-)?cookie | (?<![\w-]) [\w-]* (?: api[_-]?key | password | secret | token)) ["']?
    \s* [=:] \s*) (?:(?:bearer|basic|apikey)\s+)? ("[^"]*" | '[^']*' | [^\s,;&)\]}]+)"""
)
_USER = re.compile(r"(?<=://)[^\s/@]+@")  # user and password in an address
_FIELD = re.compile(r"(?:^|(?<=\s))(?P<name>[a-z][a-z_]*)=(?P<value>\S*)")
_ADDRESS = re.compile(r"(?:^|(?<=\s))https?://\S+$")


class Sentences(logging.Formatter):
    """Formats records for people."""

    def format(self, record: logging.LogRecord) -> str:
        """The line, and the traceback if there is one."""
        return hidden(super().format(record))


class Lines(logging.Formatter):
    """Formats records for programs: a JSON object with time, level, event, logger, site, run, and the fields of the
    message.
    """

    def format(self, record: logging.LogRecord) -> str:
        """The line. An error gives its message and where it was raised, without lines of source code."""
        told: dict[str, Any] = {
            "time": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname,
            **_parts(hidden(sanitize(record.getMessage()))[:LONGEST]),
            "logger": record.name,
        }
        spider = getattr(getattr(record, "spider", None), "name", "")
        if spider:
            told.setdefault("site", spider)
        if run_name.name():
            told.setdefault("run", run_name.name())
        if record.exc_info and record.exc_info[1]:
            told |= _error(record.exc_info[1])
        return json.dumps(told, ensure_ascii=True, default=str)


def hidden(text: str) -> str:
    """The text, with stars in place of keys, passwords and cookies."""
    return _USER.sub(f"{HIDDEN}@", _SECRET.sub(lambda found: f"{found['name']}{HIDDEN}", text))


def _parts(text: str) -> dict[str, Any]:
    """Splits a message as this program writes it: the sentence, the fields by name, and the address at the end."""
    fields: dict[str, Any] = {found["name"]: _value(found["value"]) for found in _FIELD.finditer(text)}
    rest = _FIELD.sub("", text).strip()
    address = _ADDRESS.search(rest)
    if address:
        fields.setdefault("url", address[0])
        rest = rest[: address.start()]
    return {"event": " ".join(rest.split()), **{name: one for name, one in fields.items() if name not in OURS}}


def _value(text: str) -> str | int:
    return int(text) if text.isdecimal() and len(text) < 16 else text


def _error(error: BaseException) -> dict[str, Any]:
    frames = traceback.extract_tb(error.__traceback__)[-10:]
    return {
        "error": hidden(sanitize(f"{type(error).__name__}: {error}"))[:LONGEST],
        "where": [f"{frame.filename}:{frame.lineno} {frame.name}" for frame in frames],
    }
