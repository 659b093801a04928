"""A subscriber whose alerts are written to a file, and stories that match the subscriber's watch."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path
from typing import Any

from aggregator.config import Config
from aggregator.digest.service import DigestService
from aggregator.index import Index
from aggregator.model import Attribution, Story
from aggregator.watch import Watch, add_watch
from aggregator.watch.checks import WatchCheckResult, check_watches
from tests.support.durations import HOUR
from tests.support.mail import Mailbox, make_mail_config
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import unique_body

NEXT_MORNING = NOON + 19 * HOUR  # 07:00 UTC


@dataclass(frozen=True)
class Subscriber:
    """A reader whose alerts are written to files in `folder`."""

    index: Index
    config: Config
    folder: Path

    def watch(self, name: str = "harbour", query: str = "title:tells", **fields: Any) -> Watch:
        """Add a watch that was created an hour before noon. By default it matches every `make_outlet_story`."""
        watch = replace(Watch(name, query, (f"file:{self.folder}",), NOON - HOUR), **fields)
        add_watch(self.index, watch)
        return watch

    def check(self, now: datetime = NOON + HOUR, **settings: Any) -> WatchCheckResult:
        """Check all watches at the given time."""
        self.index.refresh()
        return check_watches(self.index, self.config.model_copy(update=settings), now)

    def messages(self, name: str = "harbour") -> list[Any]:
        """Return the messages that a watch has delivered."""
        path = self.folder / f"{name}.jsonl"
        return [json.loads(line) for line in path.read_text("utf-8").splitlines()] if path.exists() else []

    def titles(self, name: str = "harbour") -> list[list[str]]:
        """Return the alert titles of each message."""
        return [[alert["title"] for alert in message["alerts"]] for message in self.messages(name)]

    def news(self) -> list[str]:
        """Return the new developments that the last message lists."""
        return [line for alert in self.messages()[-1]["alerts"] for line in alert["news"]]


def make_outlet_story(site: str, at: datetime = NOON, *, slug: str = "news", **fields: Any) -> Story:
    """Return a story with the headline "<site> tells" and a unique body, published and fetched at the given time."""
    default = make_full_story(
        slug, site=site, title=f"{site} tells", body=unique_body(f"{site}{slug}"), published=at, fetched=at
    )
    return replace(default, **fields)


def store_as_event(index: Index, *stories: Story) -> None:
    """Store the stories in the cluster of the first."""
    index.put(stories)
    index.refresh()
    index.regroup({story.id: stories[0].id for story in stories})


def make_credits(outlet: str = "Glimmer Weekly", **fields: Any) -> Sequence[Attribution]:
    """Return the attributions of a story that credits a single outlet, by default an unlisted one."""
    return (Attribution(outlet, "outlet_itself", 0, 5, outlet, cue="reports", **fields),)


def mail_settings(mailbox: Mailbox) -> dict[str, Any]:
    """Return the settings that send mail to the mailbox's server."""
    return make_mail_config(mailbox).model_dump(include={"mail_server", "mail_from", "mail_ca_certs"})


def make_digest_service(
    subscriber: Subscriber, now: datetime = NEXT_MORNING, mailbox: Mailbox | None = None, **overrides: Any
) -> DigestService:
    """Return a service that mails the general digest to ada@example.org."""
    settings = {"digest_dir": subscriber.folder / "digests", "digest_to": ("mail:ada@example.org",)}
    if mailbox:
        settings |= mail_settings(mailbox)
    subscriber.index.refresh()
    return DigestService(subscriber.index, subscriber.config.model_copy(update=settings | overrides), now)


class Killed(BaseException):
    """Simulates the death of the process: no `except Exception` catches it."""
