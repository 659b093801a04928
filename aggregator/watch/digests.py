"""Sends digests, each once: that of everything to DIGEST_TO, that of a watch to its channels."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from functools import cached_property
from hashlib import blake2b
from json import loads
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from aggregator.channels import Channel, ChatItem, Message, Sender, parse_channel
from aggregator.channels.mail import inline_css
from aggregator.channels.message import PICTURE, NotDelivered
from aggregator.config import Config
from aggregator.digest import Edition, Shelf, Written, render
from aggregator.digest.composing import composed, written
from aggregator.digest.gathered import EVERYTHING
from aggregator.digest.order import Reader
from aggregator.digest.render import headline
from aggregator.errors import AggregatorError, BadInput, BadSetting, IndexUnavailable
from aggregator.index import Index
from aggregator.text.days import Clock
from aggregator.text.printable import sanitize
from aggregator.watch.following import followed
from aggregator.watch.meaning import Meanings
from aggregator.watch.sent import Sent
from aggregator.watch.store import keys, watches
from aggregator.watch.watch import Watch

if TYPE_CHECKING:
    from aggregator.fetch.pictures import Pictures  # imports Scrapy, which only mails need

DAYS = 2  # days for which a digest is sent again if a channel fails


@dataclass(frozen=True)
class Outcome:
    """The result of sending a day's digest to one channel. why: the reason if it was not delivered."""

    series: str
    day: date
    channel: str
    is_delivered: bool
    why: str = ""


@dataclass(frozen=True)
class Digests:
    """Writes and sends digests."""

    index: Index
    config: Config
    now: datetime

    @cached_property
    def _sender(self) -> Sender:
        return Sender(self.config)

    @cached_property
    def pictures(self) -> "Pictures":
        """The pictures of the project."""
        from aggregator.digest.picture import pictures

        return pictures(self.config)

    def _picture(self, edition: Edition) -> bytes:
        from aggregator.digest.picture import of_lead

        return of_lead(edition, self.pictures)

    @cached_property
    def _meanings(self) -> Meanings:
        return Meanings.of(self.config, self.now, self.index)

    def clock(self, watch: Watch | None) -> Clock:
        """The time zone of a watch or, without one, that of the settings."""
        return Clock(ZoneInfo(watch.timezone if watch else self.config.timezone), self.now)

    def written(self, day: date, watch: Watch | None, *, anew: bool = False, renews: bool = True) -> Written:
        """The digest of a day as it was written.

        If it was not, it is composed, and kept if the day is over. renews: as in `composing.written`. Raises BadInput.
        """
        clock = self.clock(watch)
        shelf = Shelf(self.config.digest_dir, str(clock.zone), watch=(watch.name, watch.query) if watch else ())

        def make() -> Written:
            return composed(
                self.index,
                shelf,
                day,
                clock,
                per_person=self.config.digest_stories,
                is_known=lambda name: self._meanings.gazetteer().is_settled(name),
                reader=Reader.of(
                    self._meanings.gazetteer(),
                    followed(self.index, self._meanings),
                    hears_rumours=self.config.digest_rumours,
                ),
                query=self._meanings.read(watch.query).node if watch else EVERYTHING,
            )

        return written(shelf, day, self.now, make, anew=anew, renews=renews)[0]

    def send(
        self, day: date, watch: Watch | None, channels: Sequence[Channel], *, again: bool = False, at_once: bool = True
    ) -> Iterator[Outcome]:
        """Send the digest of a day to each channel that does not have it yet.

        again: compose it anew, and send it to all channels. at_once: somebody asks for it. Then a channel that failed a
        moment ago is tried, too, and an empty digest is composed again. The schedule leaves late stories to the digest
        of the next day. An empty digest is sent to nobody. Raises BadInput if the day is not over.
        """
        if self.now < self.clock(watch).span(day)[1]:
            raise BadInput(f"{day} is not over; its digest is sent after it")
        series = watch.name if watch else "digest"
        waiting = [Sent(self.index, series, channel.text) for channel in channels if channel.kind != "feed"]
        waiting = [sent for sent in waiting if sent.may_begin(day, self.now, again=again, at_once=at_once)]
        if not waiting:
            return
        edition = self.written(day, watch, anew=again, renews=at_once).edition
        if edition.is_empty:
            return
        has_mail = any(parse_channel(sent.channel).kind == "mail" for sent in waiting)
        picture = self._picture(edition) if has_mail else b""
        message = letter(
            edition,
            images=self.config.digest_images,
            web=self.config.web_address,
            picture=picture,
            name=self.config.web_name,
        )
        key = keys(self.index, watch.name) if watch else lambda _: ""
        for sent in waiting:
            id = sent.begin(day, message.id, self.now, again=again, at_once=at_once)
            if id:
                yield self._sent(sent, day, replace(message, id=id), key(sent.channel))

    def due(self) -> Iterator[Outcome]:
        """Send all digests that are due: those of yesterday, and those of the day before that were begun and not
        delivered.

        That of everything goes to DIGEST_TO. A watch with the pace "digest" gets its own, outside of its quiet hours.
        Several processes may call this at any time. Raises IndexUnavailable, BadSetting.
        """
        yield from self._due(None, everything(self.config))
        for watch in watches(self.index):
            if watch.pace == "digest" and not watch.is_paused and not watch.is_quiet(self.now):
                yield from self._due(watch, watch.places)

    def _due(self, watch: Watch | None, channels: Sequence[Channel]) -> Iterator[Outcome]:
        series = watch.name if watch else "digest"
        yesterday = self.clock(watch).day("yesterday")
        for day in (yesterday - timedelta(days=back) for back in reversed(range(DAYS))):
            begun = [
                channel
                for channel in channels
                if day == yesterday or Sent(self.index, series, channel.text).is_open(day)
            ]
            try:
                yield from self.send(day, watch, begun, at_once=False)
            except IndexUnavailable:
                raise
            except AggregatorError as error:
                yield Outcome(series, day, "", is_delivered=False, why=str(error))

    def _sent(self, sent: Sent, day: date, message: Message, key: str) -> Outcome:
        channel = parse_channel(sent.channel)
        try:
            self._sender.send(message, channel, key, self.now)
        except NotDelivered as error:
            sent.end(day, "failed", self.now)
            return Outcome(message.series, day, channel.shown, is_delivered=False, why=str(error))
        sent.end(day, "delivered", self.now)
        return Outcome(message.series, day, channel.shown, is_delivered=True)


def everything(config: Config) -> tuple[Channel, ...]:
    """The channels of DIGEST_TO. Raises BadSetting."""
    try:
        channels = tuple(map(parse_channel, config.digest_to))
    except AggregatorError as error:
        raise BadSetting(f"DIGEST_TO: {error}") from error
    if any(channel.kind == "feed" for channel in channels):
        raise BadSetting("DIGEST_TO: the digest of everything has no feed; write a channel of another kind")
    return channels


def letter(edition: Edition, *, images: bool = False, web: str = "", picture: bytes = b"", name: str = "") -> Message:
    """A digest as a message. The same edition gives the same message. images, web, name: as in `render`.

    picture: that of the first event, which is sent with a mail.
    """
    part = PICTURE if picture else ""
    page = inline_css(render(edition, "html", images=images, web=web, is_mail=True, picture=part, name=name))
    text = render(edition, "text", name=name)
    series = edition.watch or "digest"
    told = f"{series} {edition.timezone} {edition.day.isoformat()}\n{text}\n{page}"
    return Message(
        id=blake2b(told.encode("utf-8", "replace"), digest_size=16).hexdigest(),
        at=edition.until,
        series=series,
        subject=headline(edition),
        text=text,
        html=page,
        data={"type": "digest", "digest": loads(render(edition, "json"))},
        headlines=tuple(ChatItem(sanitize(one.lead.title), one.lead.url, one.credit) for one in edition.events)
        + tuple(ChatItem(sanitize(one.title), one.url, one.outlet) for one in edition.also),
        picture=picture,
        heading=f"{edition.name}, {edition.day:%A}, {edition.day.day} {edition.day:%B %Y}",
    )
