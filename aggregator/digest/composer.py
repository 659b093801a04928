"""Composes the digests of a series with the project's settings, and keeps them current until they are sent."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace
from datetime import date

from aggregator.config import Config
from aggregator.digest.building.clips import clip_since_midnight
from aggregator.digest.building.composing import compose, gather_unreported
from aggregator.digest.building.roster import name_since_midnight, note_stories
from aggregator.digest.building.since_midnight import find_since_midnight
from aggregator.digest.building.untagged import add_untagged
from aggregator.digest.building.updates import update_edition
from aggregator.digest.contents.edition import Edition
from aggregator.digest.editing.applying import apply_stored_edits, find_edits, trim_since_midnight
from aggregator.digest.selection import Backlog, DayStories, SeveralDays, people_query
from aggregator.digest.series import Series
from aggregator.digest.storage import DigestStore, StoredDigest
from aggregator.index import Index
from aggregator.index.query.nodes import Node
from aggregator.people import Gazetteer
from aggregator.search.ranking.reader import ReaderProfile
from aggregator.utils.days import Clock


@dataclass(frozen=True)
class DigestComposer:
    """Composes the digests of one series. `DigestService` decides when they are needed.

    `store` and `clock` must be those of the series. Loading a stored digest usually doesn't call `get_gazetteer`.
    """

    index: Index
    config: Config
    series: Series
    store: DigestStore
    clock: Clock
    get_gazetteer: Callable[[], Gazetteer]

    def compose(
        self, day: date, *, several_days: SeveralDays | None = None, only: Collection[str] = ()
    ) -> StoredDigest:
        """Compose a digest of the stories that no other one has reported. It has no edits, and is not stored.

        several_days: makes the digest cover several days.
        only: limits it to these ids, which this digest had when another machine composed it.
        """
        store = self.series.inherit_records(self.index, self.store, several_days.first_day if several_days else day)
        stories = gather_unreported(self.index, store, day, self.clock, self.series.parse_query(), several_days)
        stories = replace(stories, chosen=self.series.list_chosen())
        if stories.wants_every_story(self.config.digest_events):
            stories = add_untagged(self.index, stories, self.get_gazetteer())
        if only:
            stories = stories.limited_to(only)
        return StoredDigest.from_edition(self.build_edition(stories, self.make_reader()), stories)

    def build_edition(self, stories: DayStories, reader: ReaderProfile, *, with_sections: bool = True) -> Edition:
        """Return the digest of these stories. Every digest, stored or not, gets the project's settings here."""
        return compose(
            self.index,
            stories,
            per_person=self.config.digest_stories if with_sections else 0,
            is_known=self.get_gazetteer().is_known_or_ignored,
            reader=reader,
            max_events=self.config.digest_events,
        )

    def make_reader(self, followed: Collection[str] = ()) -> ReaderProfile:
        """Return the reader for whom events are ranked. That of a stored digest follows nobody, as it would show."""
        return ReaderProfile.from_gazetteer(self.get_gazetteer(), followed, include_rumours=self.config.digest_rumours)

    def add_edits_and_updates(self, digest: StoredDigest) -> StoredDigest:
        """Return a newly composed digest with the editors' changes and the updates of its items."""
        edition = apply_stored_edits(self.index, digest.edition, self.clock)
        edition = update_edition(self.index, edition, self.clock.now)
        return replace(digest, edition=self._with_title(edition))

    def update_stored(self, digest: StoredDigest, *, keep_withdrawn: bool = False) -> StoredDigest:
        """Return a stored digest with the current updates of its items. keep_withdrawn: see `update_edition`."""
        edition = self._update(digest.edition, keep_withdrawn=keep_withdrawn)
        return replace(digest, edition=self._with_title(edition))

    def combine(self, digests: Sequence[StoredDigest]) -> Edition:
        """Return one edition with the stories of several digests, ranked together. It is not stored.

        The digests must be sorted by day. The edition begins with the first one that is not empty.
        """
        editions = [digest.edition for digest in digests]
        last = editions[-1]
        first = next((edition for edition in editions if not edition.is_empty), last)
        if first is last:
            return last
        ids = frozenset(id for digest in digests for id in digest.told)
        combined = self.compose(last.day, several_days=Backlog(first.day, ids))
        return apply_stored_edits(self.index, combined.edition, self.clock)

    def prepare_for_sending(self, edition: Edition) -> Edition:
        """Return the edition with the news since midnight and the current updates, however long ago it was stored."""
        first_day = edition.first_day or edition.day
        shown = self.series.inherit_records(self.index, self.store, first_day).shown_before(first_day)
        scope = replace(self._describe_day(edition.day), shown=shown)
        since_midnight = find_since_midnight(self.index, edition, scope, self.make_reader())
        edition = replace(self._with_title(edition), since_midnight=since_midnight)
        if edits := find_edits(self.index, edition):
            edition = trim_since_midnight(edition, edits)
        return self._update(name_since_midnight(self.index, edition))

    def _update(self, edition: Edition, *, keep_withdrawn: bool = False) -> Edition:
        """Return an edition that was composed earlier with what has come since. Its days keep their items."""
        if edition.is_complete:
            edition = clip_since_midnight(self.index, edition, self._describe_day(edition.day), self.make_reader())
        edition = note_stories(self.index, edition, self._scope, self.clock.now)
        return update_edition(self.index, edition, self.clock.now, keep_withdrawn=keep_withdrawn)

    def _describe_day(self, day: date) -> DayStories:
        """Return the clock and the scope of a day's digest, without its stories."""
        return DayStories(day, self.clock, self.series.people, self.series.watch_name, self.series.parse_query())

    def _with_title(self, edition: Edition) -> Edition:
        """Return the edition with its watch's current title. That is stored too, for the files that takedowns write."""
        return replace(edition, watch_title=self.series.title)

    def _scope(self) -> Node:
        return people_query(self.series.people) if self.series.people else self.series.parse_query()
