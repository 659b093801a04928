"""Reads the entries of a feed as the outlet wrote them, before any parsing or cleaning.

The archive has only the cleaned entry. What is noted here tells an outlet's edit from a change of our own cleaning.
"""

import re
from dataclasses import dataclass, replace
from hashlib import sha256
from itertools import islice, pairwise

from aggregator.model import Headline
from aggregator.reading.jsonld import plain_text

MAX_ORIGINAL_CHARS = 4000  # twice the summary of a headline story
MAX_CAPTIONS = 3
_CDATA_OR_ENTRY_TAG = re.compile(r"<!\[CDATA\[.*?(?:\]\]>|\Z)|(<(?:\w+:)?(?:item|entry)[\s>])", re.I | re.DOTALL)
_UP_TO_END_TAG = re.compile(r".*</(?:\w+:)?(?:item|entry)\s*>", re.IGNORECASE | re.DOTALL)
_COUNTER_OR_DATE = re.compile(r"<(?:slash:comments|thr:total|pubDate|updated|dc:date)>[^<]*")
_CAPTION = re.compile(r"<media:description\b[^<>]*>(.*?)(?:</media:description>|\Z)", re.DOTALL)


@dataclass(frozen=True, slots=True)
class RawFeed:
    """The XML of a feed. head, tail: what stands before the first entry and after the last."""

    head: str
    entries: tuple[str, ...]
    tail: str


def split_feed(xml: str) -> RawFeed:
    """Split the XML of a feed into its entries. A last entry that lacks its end tag is part of the tail."""
    starts = [match.start() for match in _CDATA_OR_ENTRY_TAG.finditer(xml) if match[1]]
    if not starts:
        return RawFeed(xml, (), "")
    if last_entry := _UP_TO_END_TAG.match(xml, starts[-1]):
        starts.append(last_entry.end())
    entries = tuple(xml[start:end] for start, end in pairwise(starts))
    return RawFeed(xml[: starts[0]], entries, xml[starts[-1] :])


def entry_checksum(raw_entry: str) -> str:
    """Return a checksum that stays the same as long as the outlet leaves the entry alone.

    It is compared with those of earlier releases, so the way in which it is computed must not change.
    """
    content = _COUNTER_OR_DATE.sub("", raw_entry).strip()
    return sha256(content.encode("utf-8", "replace")).hexdigest()[:16]


def id_checksum(entry_id: object) -> str:
    """Return the `Headline.feed_id` for the id of an entry, which may be of any length or missing."""
    text = str(entry_id or "").strip()
    return sha256(text.encode("utf-8", "replace")).hexdigest()[:16] if text else ""


def with_originals(cleaned: Headline, uncleaned: Headline, raw_entry: str) -> Headline:
    """Return the cleaned headline with the checksum of its entry, and with the texts that it lacks."""
    summaries = [text for text in (uncleaned.summary, *_find_captions(raw_entry)) if text and text != cleaned.summary]
    return replace(
        cleaned,
        checksum=entry_checksum(raw_entry),
        original_title="" if uncleaned.title == cleaned.title else uncleaned.title[:MAX_ORIGINAL_CHARS],
        original_summaries=tuple(plain_text(text[:MAX_ORIGINAL_CHARS]) for text in summaries),
    )


def _find_captions(raw_entry: str) -> list[str]:
    """Return the descriptions of the first pictures in an XML entry, as HTML."""
    matches = islice(_CAPTION.finditer(raw_entry), MAX_CAPTIONS)
    return [match[1].replace("<![CDATA[", "").replace("]]>", "") for match in matches]
