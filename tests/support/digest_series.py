"""Composes and sends the digests of a series in tests."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from aggregator.channels import Message
from aggregator.digest import DigestStore, Edition, StoredDigest, compose
from aggregator.digest.building.composing import gather_unreported
from aggregator.digest.daily.due import send_due
from aggregator.digest.delivery import DigestOutcome
from aggregator.digest.selection import EVERYTHING
from aggregator.digest.sending.outbox import Outbox
from aggregator.digest.service import DigestService
from aggregator.index import Index
from aggregator.index.query.nodes import Node
from aggregator.utils.days import Clock
from aggregator.watch import Watch
from aggregator.watch.digest_series import list_watch_digests, open_watch_digests
from aggregator.watch.tag_wait import FinishTags


def for_watch(general: DigestService, watch: Watch | None) -> DigestService:
    """Return the digests of a watch, or the general ones, for a test that runs with both."""
    return open_watch_digests(general, watch) if watch else general


def send_all_due(general: DigestService, finish_tags: FinishTags | None = None) -> Iterator[DigestOutcome]:
    """Send the general digest and those of all watches, as the daily job does."""
    return send_due(general, lambda: list_watch_digests(general, finish_tags))


def build_message(digests: DigestService, edition: Edition) -> Message:
    return Outbox(digests.index, digests.config).build_message(edition, with_picture=False)


def compose_day(
    index: Index, store: DigestStore, day: date, clock: Clock, query: Node = EVERYTHING, **options: Any
) -> StoredDigest:
    """Compose a day's digest without a project. The options are those of `compose`."""
    stories = gather_unreported(index, store, day, clock, query)
    return StoredDigest.from_edition(compose(index, stories, **options), stories)
