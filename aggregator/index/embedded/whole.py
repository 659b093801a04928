"""Whole answers while a new inverted index takes the stories over: none of an embedded index lacks a story."""

from datetime import timedelta

from aggregator.errors import IndexBehind
from aggregator.index.embedded.candidates import candidates
from aggregator.index.embedded.follower import SOON, Follower
from aggregator.index.embedded.fulltext import Snapshot
from aggregator.index.embedded.record import Record
from aggregator.query.nodes import Node


class Whole:
    """Sees to it that an answer lacks nothing."""

    def __init__(self, record: Record, follower: Follower) -> None:
        self._record, self._follower = record, follower

    def rows(self, query: Node) -> list[int] | None:
        """The matching stories by the record alone. None if the inverted index has all stories, or words are asked."""
        remake = self._record.remake
        wanted = candidates(query)
        return remake.matching(wanted) if wanted.is_exact and remake.is_going_on() else None

    def snapshot(self, query: Node) -> Snapshot:
        """What is visible to search, with all stories that the query may match. Raises IndexBehind."""
        if whole := self._follower.whole():
            return whole
        while True:
            self._follower.snapshot()  # which begins another inverted index if this one is gone
            name = self._follower.name
            self._bring(query)
            snapshot = self._follower.snapshot()
            if self._follower.name == name:
                return snapshot

    def _bring(self, query: Node) -> None:
        """Have a new inverted index take over what the query may match. Raises IndexBehind if too many are left."""
        remake = self._record.remake
        if not remake.is_going_on():
            return
        rows = remake.lacking(candidates(query), SOON + 1)
        if len(rows) <= SOON:
            self._follower.bring(rows)
            return
        stories, reached = self._record.size()[0], remake.reached()
        since = f" Stories published since {reached + timedelta(days=1):%Y-%m-%d} are found." if reached else ""
        raise IndexBehind(
            f"the inverted index is being made anew, and has {stories - remake.left()} of {stories} stories, the "
            f"latest first.{since} Ask for those, or again later; `aggregator index rebuild` does it at once"
        )
