"""Parses and formats aliases (`NAME {topic, topic}`) and links (`KIND:ID@FROM-TO`, where TO may be `?`)."""

import re

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer.entry import Alias, Relationship
from aggregator.people.spelling.fold import key

_ALIAS = re.compile(r"(?P<text>[^{}]+?)\s*(?:\{(?P<conditions>[a-z, ]+)\})?")
_LINK = re.compile(r"(?P<kind>[^:]*):(?P<person>[^@]*)(?:@(?P<since>[0-9]{4})?-(?P<until>[0-9]{4}|\?)?)?")


def parse_alias(text: str, source: str) -> Alias:
    """Parse an alias of the form `NAME` or `NAME {topic, topic}`. Raises BadGazetteer if it is invalid.

    source: the file and line, for the error message.
    """
    if "{" not in text and "}" not in text and key(text):
        return Alias(text.strip())
    match = _ALIAS.fullmatch(text.strip())
    if not match or not key(match["text"]):
        raise BadGazetteer(f"{source}: invalid alias {text!r}. Use NAME or NAME {{topic, topic}}")
    conditions = (condition.strip() for condition in (match["conditions"] or "").split(","))
    return Alias(match["text"], frozenset(filter(None, conditions)))


def parse_link(text: str, source: str) -> Relationship:
    """Parse a link between people of the form `KIND:ID` or `KIND:ID@FROM-TO`. Raises BadGazetteer if it is invalid.

    source: the file and line, for the error message.
    """
    if ":" not in text:
        raise BadGazetteer(f"{source}: link {text!r} has no kind. Use KIND:ID")
    match = _LINK.fullmatch(text.strip())
    if not match:
        raise BadGazetteer(f"{source}: link {text!r} has invalid years. Use KIND:ID@FROM-TO; one year may be omitted")
    since, until = match["since"], match["until"]
    if "@" in text and not (since or until):
        raise BadGazetteer(f"{source}: link {text!r} has no year. Add one, or remove the @")
    end_year = int(until) if until and until != "?" else None
    return Relationship(match["kind"], match["person"], int(since) if since else None, end_year, ended=until == "?")


def format_alias(alias: Alias) -> str:
    """Format an alias as `NAME` or `NAME {topic, topic}`. This is the inverse of `parse_alias`."""
    if not alias.needs:
        return alias.text
    conditions = ", ".join(sorted(alias.needs))
    return f"{alias.text} {{{conditions}}}"


def format_link(link: Relationship) -> str:
    """Format a link as `KIND:ID` or `KIND:ID@FROM-TO`. This is the inverse of `parse_link`."""
    end = link.until or ("?" if link.ended else "")
    years = f"@{link.since or ''}-{end}" if link.since or end else ""
    return f"{link.kind}:{link.person}{years}"


def slug(name: str) -> str:
    """Return the id for a name: "Mara Quill" becomes "mara-quill". An id is returned unchanged."""
    return key(name).replace(" ", "-")
