"""Says whose digests they are: everybody's, those about some people, or those of a watch."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date

from aggregator.channels import Channel
from aggregator.channels.message import NotDelivered
from aggregator.config import Config
from aggregator.digest.chosen import ChosenPerson
from aggregator.digest.contents.edition import Edition
from aggregator.digest.selection import EVERYTHING
from aggregator.digest.sending.recipients import digest_channels, due_recipients, find_recipient
from aggregator.digest.sending.tag_warning import TagState
from aggregator.digest.storage import DigestStore
from aggregator.index import Index
from aggregator.index.query.nodes import Node


@dataclass(frozen=True, kw_only=True)
class Series:
    """The digests that one audience gets, day after day. Each series has its own files, record and delivery logs.

    The defaults and the methods are those of the general digest. `WatchSeries` gives the answers for a watch.

    people: the ids of the people to whom the digests are limited. chosen: those people as they were asked for.
    watch_name, title, query_text: those of the watch. timezone: empty for the setting TIMEZONE.
    follows_roster: its people may change although its query stays the same.
    unconfirmed: the channels that get nothing, because their recipients have not agreed.
    is_quiet: scheduled digests must wait, because of quiet hours.
    """

    people: tuple[str, ...] = ()
    chosen: tuple[ChosenPerson, ...] = ()
    watch_name: str = ""
    title: str = ""
    query_text: str = ""
    timezone: str = ""
    follows_roster: bool = False
    unconfirmed: tuple[str, ...] = ()
    is_quiet: bool = False

    @property
    def name(self) -> str:
        """Return its name in delivery logs, subscriptions and summaries."""
        return self.watch_name or "digest"

    @property
    def is_general(self) -> bool:
        return not self.watch_name and not self.people

    def parse_query(self) -> Node:
        """Return the query that its stories must match. Raises BadInput."""
        return EVERYTHING

    def list_faults(self) -> Sequence[str]:
        """Return a message for each fault of its query that doesn't stop its digests."""
        return ()

    def list_chosen(self) -> tuple[ChosenPerson, ...]:
        """Return the people whose stories its digests list. Raises BadInput."""
        return self.chosen

    def is_for_other_people(self, edition: Edition) -> bool:
        """Return whether an edition lists other people, such as a band where its members are now asked for."""
        return bool(edition.roster) and set(edition.people) != set(self.people)

    def inherit_records(self, index: Index, store: DigestStore, day: date) -> DigestStore:
        """Return its store with what earlier series of the same audience have reported before a day."""
        return store

    def list_channels(self, index: Index, config: Config, day: date) -> tuple[Channel, ...]:
        """Return who regularly gets the digest of a day: DIGEST_TO, and those whom editors added. Raises BadSetting."""
        configured = digest_channels(config)
        return (*configured, *due_recipients(index, configured, day))

    def skip_days_not_due(self, index: Index, store: DigestStore, channel: Channel, first_day: date, day: date) -> date:
        """Return the day from which a channel catches up, if it has got nothing from `first_day` until `day`.

        An added recipient doesn't get the days before its first one.
        """
        recipient = find_recipient(index, channel)
        return max(first_day, recipient.first_day) if recipient and recipient.first_day else first_day

    def wait_for_tags(self, index: Index) -> TagState:
        """Finish the tags of its people before a digest is sent, and return their state. Raises TagsPending."""
        return "current"

    def get_signing_key(self, index: Index, channel: Channel) -> str:
        """Return the key for the messages to a channel, or an empty string if it has no key of its own."""
        return ""

    def find_suspended(self, index: Index) -> Collection[str]:
        """Return the channels that get nothing until a user resumes them."""
        return ()

    def suspend(self, index: Index, channel: Channel, error: NotDelivered) -> None:
        """Stop sending to a channel that wants no more messages. The general digest goes on trying."""


GENERAL = Series()
