"""Parses what publishers declare about the use of their pages: Content-Signal, and W3C's TDM Reservation Protocol."""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from html.parser import HTMLParser
from urllib.parse import unquote, urlsplit

from aggregator.model import Page

SEARCH, AI_INPUT, AI_TRAIN = "search", "ai-input", "ai-train"
USES = (SEARCH, AI_INPUT, AI_TRAIN)
TDM_RESERVATION = "tdm-reservation"  # the name of the header, the meta element and the property
TDM_FILE = "/.well-known/tdmrep.json"
MAX_SIGNALS = 100  # of one host, so that they fit into an entry of the key-value store
MAX_PATH_CHARS = 100
MAX_TAG_BYTES = 500
_GROUP_RULES = ("allow", "disallow", "content-signal")  # a user agent after one of these starts a new group
_PAIR = re.compile(rf"(?<![\w-])({'|'.join(USES)})\s*=\s*(yes|no)\b", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class ContentSignal:
    """Whether the pages below a path may be used in one way. path: a pattern as in robots.txt."""

    use: str
    is_allowed: bool
    path: str = "/"

    def __str__(self) -> str:
        pair = f"{self.use}={'yes' if self.is_allowed else 'no'}"
        return pair if self.path == "/" else f"{pair} for {self.path}"


def parse_content_signals(robots_txt: str, product: str) -> tuple[ContentSignal, ...]:
    """Return the Content-Signal rules of a robots.txt for *product*, or else those for all crawlers.

    A line before the first group counts for all. Unknown uses and values say nothing, and are left out.
    """
    by_agent: dict[str, list[ContentSignal]] = {"*": [], product.lower(): []}
    agents, is_after_rule = {"*"}, True
    for line in robots_txt.splitlines():
        name, _, value = line.partition("#")[0].partition(":")
        name = name.strip().lower()
        if name == "user-agent":
            agents = (set() if is_after_rule else agents) | {value.partition("/")[0].strip().lower()} & by_agent.keys()
            is_after_rule = False
        elif name in _GROUP_RULES:
            is_after_rule = True
        if name == "content-signal":
            for agent in agents:
                by_agent[agent] += _parse_line(value.strip())
    return tuple(dict.fromkeys(by_agent[product.lower()] or by_agent["*"]))[:MAX_SIGNALS]


def _parse_line(value: str) -> Iterator[ContentSignal]:
    path = value.split()[0] if value.startswith("/") else "/"
    if len(path) <= MAX_PATH_CHARS:
        for use, answer in _PAIR.findall(value.removeprefix(path)):
            yield ContentSignal(use.lower(), answer.lower() == "yes", path.rstrip("*"))


def allows(signals: Iterable[ContentSignal], url: str, use: str) -> bool:
    """Return whether the signals allow this use of the URL. The longest matching path decides, and "no" wins a tie."""
    for_use = [signal for signal in signals if signal.use == use]
    if not for_use:
        return True
    parts = urlsplit(url)
    path = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
    matching = [signal for signal in for_use if _matches(signal.path, unquote(path))]
    return not matching or min(matching, key=lambda signal: (-len(signal.path), signal.is_allowed)).is_allowed


def _matches(pattern: str, path: str) -> bool:
    """Return whether a path matches a robots.txt pattern, which is a prefix with * for any text and $ for the end.

    No regular expression is used, because one could take minutes.
    """
    first, *others = map(unquote, pattern.removesuffix("$").split("*"))
    if not path.startswith(first):
        return False
    position = len(first)
    for part in others:
        position = path.find(part, position)
        if position < 0:
            return False
        position += len(part)
    if not pattern.endswith("$"):
        return True
    return path.endswith(others[-1]) if others else path == first


def page_reserves_mining(page: Page) -> bool | None:
    """Return whether a page reserves its rights to text and data mining, or None if it does not say.

    Its meta element overrides its header.
    """
    value = _find_meta_value(page.body) or page.headers.get(TDM_RESERVATION, "")
    return {"1": True, "0": False}.get(value.strip())


def file_reserves_mining(body: bytes) -> bool:
    """Return whether a host's tdmrep.json reserves the rights to text and data mining for any of its pages."""
    try:
        rules = json.loads(body)
    except ValueError, RecursionError:
        return False
    if not isinstance(rules, list):
        return False
    return any(
        isinstance(rule, dict) and "location" in rule and rule.get(TDM_RESERVATION) in (1, "1") for rule in rules
    )


def _find_meta_value(body: bytes) -> str:
    """Return the value of the page's tdm-reservation meta element, or an empty string if it has none.

    Only the tag around that name is parsed, because this runs in the event loop for every story.
    """
    position = body.find(TDM_RESERVATION.encode())
    if position < 0:
        return ""
    parser = _ReservationParser()
    start = body.rfind(b"<", max(0, position - MAX_TAG_BYTES), position)
    if body[start : start + 5].lower() == b"<meta":
        parser.feed(body[start : position + MAX_TAG_BYTES].partition(b">")[0].decode("latin-1") + ">")
    return parser.value


class _ReservationParser(HTMLParser):
    value = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = dict(attrs)
        if attributes.get("name") == TDM_RESERVATION:
            self.value = attributes.get("content") or ""
