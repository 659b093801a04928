"""The Jinja options and filters that web pages, digests and reports share."""

from datetime import date
from typing import Any
from urllib.parse import quote

from jinja2 import BaseLoader, Environment, StrictUndefined

from aggregator.utils.counts import pluralize
from aggregator.utils.printable import sanitize


def make_environment(loader: BaseLoader, **options: Any) -> Environment:
    """Build a Jinja environment with the shared filters.

    options: further arguments of `Environment`, such as autoescape.
    """
    environment = Environment(loader=loader, trim_blocks=True, lstrip_blocks=True, undefined=StrictUndefined, **options)
    environment.filters |= {"printable": sanitize, "safe_url": safe_url, "segment": _path_segment, "day": format_date}
    environment.globals["pluralize"] = pluralize
    return environment


def safe_url(url: str) -> str:
    """Return a link target with special characters percent-encoded. Anything but http and https becomes "#"."""
    if not url.startswith(("https://", "http://")):
        return "#"
    return quote(url, safe="%/:?#[]@!$&'*+,;=~", errors="replace")


def format_date(day: date) -> str:
    """Format a date like "5 March 2026"."""
    return f"{day.day} {day:%B %Y}"


def _path_segment(text: str) -> str:
    return quote(text, safe="")
