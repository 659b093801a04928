"""Withholds the text of publishers with `Content-Signal: ai-input=no` from assistants. Headlines and links remain."""

from dataclasses import fields, is_dataclass, replace
from typing import Any

from aggregator.digest.contents.changes import StoryChange
from aggregator.digest.contents.items import DigestEntry, ItemUpdate
from aggregator.digest.contents.quotes import CreditedQuote, CreditedSummary
from aggregator.fetch.content_signals import AI_INPUT
from aggregator.pipeline.publisher_signals import PublisherSignals

WITHHELD_NOTE = "the publisher does not allow its text as input for AI; only the headline and the link are given"


def withhold_from_digest[T](part: T, signals: PublisherSignals) -> T:
    """Return a digest, or any part of one, without the text of publishers that forbid its use as AI input.

    Their excerpts, quotations and notices are removed.
    """
    withheld: T = _withhold(part, signals)
    return withheld


def _withhold(value: Any, signals: PublisherSignals) -> Any:
    if isinstance(value, tuple):
        return tuple(_withhold(item, signals) for item in value)
    if not is_dataclass(value) or isinstance(value, type):
        return value
    if not signals.allows(getattr(value, "url", ""), AI_INPUT):
        if isinstance(value, CreditedQuote | CreditedSummary):
            return None
        if isinstance(value, DigestEntry):
            return replace(value, excerpt="", authors=(), image=None)
        if isinstance(value, ItemUpdate):
            return replace(value, sentence="")
        if isinstance(value, StoryChange):
            return replace(value, note="")
    return replace(value, **{field.name: _withhold(getattr(value, field.name), signals) for field in fields(value)})
