"""Decides which version of a day's digest is on record, so that no story falls between two digests."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date, datetime

from aggregator.digest.memory import has_news, told_ids
from aggregator.digest.sending.log import channels_sent_since
from aggregator.digest.storage import DigestStore, StoredDigest
from aggregator.index import Index


@dataclass(frozen=True)
class DigestRecord:
    """The stories that the digests of one series have told. The digests of other days leave them out.

    series: the name of a watch, or "digest".
    """

    index: Index
    store: DigestStore
    series: str
    now: datetime

    def ids(self, day: date) -> tuple[str, ...]:
        """Return the ids on record for a day. An empty digest is not final, so it has none."""
        shared = self.store.load_shared(day) or {}
        return told_ids(shared) if has_news(shared) else ()

    def note_written(self, digest: StoredDigest) -> None:
        """Record a digest that was written to a file, if it is the first of its day that has news.

        A later version doesn't replace it, because other readers have seen only the first. So the next digest still has
        the late stories that such a version adds.
        """
        if not self.ids(digest.edition.day):
            self.note_sent(digest, ())

    def note_sent(self, digest: StoredDigest, receivers: Collection[str], regulars: Collection[str] = ()) -> None:
        """Record a digest that is about to go to these channels.

        If another channel is past that day, the earlier record stays, because that channel can only get the added
        stories in its next digest.

        regulars: the channels that get every digest of the series. If this one goes to any of them, no other channel
        counts. It has only got proofs, which must not make the regulars get a story twice.
        """
        day = digest.edition.day
        shared = self.store.load_shared(day)
        if shared == digest.reported_ids:
            return
        others = set() if shared is None else self._channels_past(day).difference(receivers)
        if others and not set(regulars).isdisjoint(receivers):
            others.intersection_update(regulars)
        if not others:
            self.store.share(digest)

    def remove(self, day: date, ids: Collection[str]) -> None:
        """Take stories off the record of a day, so that the next digest has them."""
        shared = self.store.load_shared(day) or {}
        if not shared.keys().isdisjoint(ids):
            self.store.share_ids(day, {id: use for id, use in shared.items() if id not in ids})

    def _channels_past(self, day: date) -> set[str]:
        if self.store.people:  # such a digest is only written to files
            return set()
        return channels_sent_since(self.index, self.series, day, self.now)
