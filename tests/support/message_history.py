"""A desk that gets the alerts and digests of a `History`, and checks that no story falls between two messages."""

import json
from contextlib import ExitStack
from datetime import UTC, date, datetime, timedelta
from itertools import cycle
from pathlib import Path

from aggregator.channels import parse_channel
from aggregator.config import Config
from aggregator.digest.delivery import send_digest
from aggregator.digest.service import DigestService
from aggregator.operations.jobs import maintenance
from aggregator.watch.skipping import skip_news
from tests.support import inline_crawl
from tests.support.changing_outlet import EVENTS, Post
from tests.support.history import START, History

DAY_MINUTES = 24 * 60


class MessageHistory:
    """Each public method but `check` is a step. ago: counts the days before today.

    machines: how many take turns, each with its own DIGEST_DIR.
    has_channel: False if digests are only written to files.
    """

    def __init__(self, history: History, stack: ExitStack, *, machines: int, has_channel: bool = True) -> None:
        self._history, self._stack, self._outlet = history, stack, history.outlet
        self._machines = cycle(range(machines))
        self._inbox = history.folder / "desk"
        self._channels = (f"file:{self._inbox}",) if has_channel else ()
        self._folder = history.folder / "before the restore"
        self._backup: History | None = None
        self._due: list[Post] = []  # must be in an alert and in a digest
        self._alerts = ""
        self._first_files: dict[str, str] = {}  # by day, the first digest with news
        self._may_repeat = False
        history.config.archive_dir.mkdir(exist_ok=True)
        self._crawl()  # what is old at a site's first crawl is not news

    def publish(self, ago: int = 0) -> None:
        """With `ago`, the post arrives late."""
        post = self._new_post()
        post.published = max(post.published - timedelta(days=ago), START)
        self._crawl()

    def rumour(self) -> None:
        """A post that digests leave out, so that a day with no other is empty."""
        post = self._new_post()
        post.news = post.title = f"{EVENTS[post.number].who} is reportedly leaving the series, an insider says"
        self._due.remove(post)
        self._crawl()

    def morning(self) -> None:
        """A day passes, and the scheduler runs."""
        self.missed_morning()
        maintenance.digest(self._history.index, self._next_config(), datetime.now(UTC))
        self._note_files()

    def missed_morning(self) -> None:
        self._history.wait(DAY_MINUTES)

    def preview(self, ago: int = 1, *, again: bool = False) -> None:
        """`aggregator digest`. It may be empty only if other digests have the day's posts."""
        day = self._day(ago)
        edition = self._next_service().get_digest(day, force=again).edition
        self._note_files()
        if edition.is_empty:
            written = "".join(path.read_text(encoding="utf-8") for path in self._stored_digests())
            missing = [post.news for post in self._due if post.published.date() == day and post.news not in written]
            assert not missing, f"the digest of {day} stays empty without {missing}"

    def rebuild(self, ago: int = 1) -> None:
        self.preview(ago, again=True)

    def send_to_boss(self, ago: int = 1, *, again: bool = False) -> None:
        boss = parse_channel(f"file:{self._history.folder / 'boss'}")
        list(send_digest(self._next_service(), self._day(ago), [boss], again=again))
        self._may_repeat = True

    def proof(self) -> None:
        """An editor sends yesterday's digest to an address that gets no other."""
        address = parse_channel(f"file:{self._history.folder / 'proof'}")
        list(send_digest(self._next_service(), self._day(1), [address]))

    def rebuild_and_send(self, ago: int = 1) -> None:
        """`digest send --again`. If the channels have not had that day, they must get nothing twice."""
        channels = [parse_channel(channel) for channel in self._channels]
        list(send_digest(self._next_service(), self._day(ago), channels, again=True))

    def resend_to_boss(self, ago: int = 1) -> None:
        self.send_to_boss(ago, again=True)

    def resend(self, ago: int = 1) -> None:
        self.rebuild_and_send(ago)
        self._may_repeat = True

    def back_up(self) -> None:
        self._backup = self._stack.enter_context(self._history.branch())

    def restore(self) -> None:
        """The index is lost. During the outage, the latest post is rewritten, and two are new, one without a time."""
        assert self._backup
        self._history.wait(10)
        stopped = datetime.now(UTC)
        self._due = []  # what is older is skipped on purpose
        self._history.wait(60)
        self._rewrite(self._outlet.posts[-1])
        self._new_post().has_time = False
        self._new_post()
        self._history, self._folder, self._may_repeat = self._backup, self._folder.with_name("restored"), True
        self._history.wait(30)
        inline_crawl.crawl(self._history.config, self._outlet)
        self._history.index.refresh()
        skip_news(self._history.index, self._next_config(), stopped, datetime.now(UTC))
        self._check_watch()

    def check(self, steps: str) -> None:
        """After one more morning, every post that was due has gone out. steps: for the message of a failure."""
        self.morning()
        self._check_watch()
        digests = self._sent_digests() if self._channels else [*self._first_files.values()]
        for post in self._due:
            assert post.news in self._alerts, f"{post.news!r} is in no alert after: {steps}"
            count = sum(post.news in digest for digest in digests)
            assert count, f"{post.news!r} is in no digest that went out after: {steps}"
            assert count == 1 or self._may_repeat, f"{post.news!r} is in {count} digests after: {steps}"

    def _new_post(self, url: str = "") -> Post:
        post = self._outlet.publish(EVENTS[len(self._outlet.posts)].who, url)
        self._due.append(post)
        return post

    def _rewrite(self, post: Post) -> None:
        """The outlet counts the new text as another post."""
        self._outlet.delete(post)
        successor = self._new_post(post.urls[-1])
        successor.news = successor.title = f"{EVENTS[post.number].who} dies at 81"
        successor.updated, successor.published = successor.published, post.published

    def _crawl(self) -> None:
        self._history.wait(20)
        inline_crawl.crawl(self._history.config, self._outlet)
        self._check_watch()

    def _check_watch(self) -> None:
        self._alerts += repr(self._history.alerts())

    def _next_config(self) -> Config:
        folder = self._folder / str(next(self._machines))
        settings = {"digest_dir": folder, "digest_to": self._channels, "digest_rumours": False}
        return self._history.config.model_copy(update=settings)

    def _next_service(self) -> DigestService:
        return DigestService(self._history.index, self._next_config(), datetime.now(UTC))

    def _day(self, ago: int) -> date:
        return max(datetime.now(UTC) - timedelta(days=ago), START).date()

    def _note_files(self) -> None:
        for path in self._stored_digests():
            if json.loads(text := path.read_text(encoding="utf-8"))["edition"]["events"]:
                self._first_files.setdefault(path.stem, text)

    def _stored_digests(self) -> list[Path]:
        return sorted(self._folder.glob("*/written/*/*.json"))

    def _sent_digests(self) -> list[str]:
        path = self._inbox / "digest.jsonl"
        return path.read_text(encoding="utf-8").splitlines() if path.exists() else []
