"""An agency with four invented clients, which gets their digest from a watch or with `--celebrity`."""

import re
from dataclasses import replace
from datetime import date, datetime
from pathlib import Path
from typing import Any

import pytest

from aggregator.channels import Message
from aggregator.config import Config
from aggregator.digest import Edition, Format, file_name, render
from aggregator.digest.chosen import choose_listed, sort_chosen
from aggregator.digest.delivery import send_digest
from aggregator.digest.series import Series
from aggregator.digest.service import DigestService
from aggregator.index import Index
from aggregator.index.takedowns import Takedown
from aggregator.model import Mention, Story, TaggedPerson
from aggregator.operations.corrections.corrector import Action, Corrector
from aggregator.operations.takedown.forget import take_down
from aggregator.people import load
from aggregator.people.gazetteer.notation import slug
from aggregator.watch import Watch, get_watch, update_watch
from tests.support.digest_series import build_message, for_watch
from tests.support.newsroom import NOON
from tests.support.stories import unique_body
from tests.support.watches import NEXT_MORNING, Subscriber, make_digest_service, make_outlet_story, store_as_event

STAR, SMALL, QUIET, NEW = CLIENTS = ("Tamsin Orrery", "Ruben Saltmarsh", "Jory Pellinore", "Isolde Fenwright")
STRANGER = "Hector Valdemere"
FRIDAY = NOON.date()
PEOPLE = "".join(f'[[person]]\nname = "{name}"\noccupations = ["actor"]\n' for name in (*CLIENTS, STRANGER))
FAMILY = f'[[group]]\nname = "The Pellwrights"\nkind = "family"\nmembers = ["{QUIET}", "{NEW}"]\n'
THINGS = (
    "vineyard", "glider", "stamp", "clog", "umbrella", "llama", "turnip", "clock", "perfume", "walnut", "scarf",
    "pumpkin", "teapot", "tram", "bee",
)  # fmt: skip
on_both_indexes = pytest.mark.parametrize(
    "agency", ["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)], indirect=True
)


def make_news(site: str, title: str, sentence: str = "", at: datetime = NOON, about: str = "", **fields: Any) -> Story:
    """Return a story with tags for the names in its headline and in its last sentence.

    about: whom it is about, besides those in the headline.
    """
    body = f"{unique_body(site)}.\n\n{sentence}"
    people, mentions = [], []
    for name in (*CLIENTS, STRANGER):
        places: dict[Any, int] = {"title": title.find(name), "body": body.find(name)}
        found = [
            Mention(slug(name), part, at, at + len(name), name, "name", 1) for part, at in places.items() if at >= 0
        ]
        is_subject = name in title or name == about
        if found:
            people.append(
                TaggedPerson(slug(name), name, "about" if is_subject else "mention", 0.9 if is_subject else 0.2)
            )
            mentions += found
    story = make_outlet_story(site, at, title=title, body=body, language="en", people=tuple(people))
    return replace(story, mentions=tuple(mentions), **fields)


def any_of_names(*names: str, field: str = "celebrity") -> str:
    return " OR ".join(f'{field}:"{name}"' for name in names)


def under(heading: str, markdown: str) -> str:
    """Return the text between a heading and the next, or an empty string if there is no such heading."""
    match = re.search(
        rf"^## {re.escape(heading)}\n(.*?)(?=^## |^Not shown|^Only in|^No story was|^This \w+ found|\Z)",
        markdown,
        re.M | re.S,
    )
    return match[1] if match else ""


class Agency:
    """Its digest is that of the watch "clients", unless `choose` was called."""

    def __init__(self, index: Index, folder: Path) -> None:
        people_file = folder / "people.toml"
        people_file.write_text(PEOPLE + FAMILY, encoding="utf-8")
        self.index = index
        self.gazetteer = load(people_file)
        config = Config.load().model_copy(update={"people_file": people_file, "timezone": "UTC"})
        self.subscriber = Subscriber(index, config, folder)
        self.subscriber.watch("clients", any_of_names(STAR, SMALL, QUIET), pace="digest")
        self.settings: dict[str, Any] = {"archive_dir": folder / "archive"}
        self.now = NEXT_MORNING
        self._names: tuple[str, ...] = ()

    @property
    def service(self) -> DigestService:
        ids = {name: self.gazetteer.lookup_ids(name) for name in self._names}
        chosen = sort_chosen(choose_listed(ids[name], name, self.gazetteer) for name in ids)
        people = tuple(sorted(id for person in chosen for id in person.ids))
        service = make_digest_service(self.subscriber, self.now, **self.settings)
        return for_watch(
            replace(service, gazetteer=self.gazetteer, series=Series(people=people, chosen=chosen)), self.watch
        )

    @property
    def watch(self) -> Watch | None:
        return None if self._names else get_watch(self.index, "clients")

    def choose(self, *names: str) -> None:
        """Ask for these people as `--celebrity` does."""
        self._names = names

    def ask(self, query: str) -> None:
        """Change the query of the watch."""
        update_watch(self.index, "clients", lambda watch: watch.with_query(query, self.now))

    def add(self, *stories: Story) -> None:
        """Store each story as an event of its own."""
        self.index.put(stories)

    def add_event(self, *stories: Story) -> None:
        store_as_event(self.index, *stories)

    def digest(self, day: date = FRIDAY) -> Edition:
        return self.service.get_digest(day).edition

    def read(self, form: Format = "markdown", day: date = FRIDAY, language: str = "en") -> str:
        return render(self.digest(day), form, language=language)

    def message(self) -> Message:
        return build_message(self.service, self.digest())

    def send(self) -> list[Any]:
        """Send the watch's digest of Friday, and return all the digests that it has sent."""
        digests = self.service
        list(send_digest(digests, FRIDAY, digests.recipients(FRIDAY)))
        return [message["digest"] for message in self.subscriber.messages("clients")]

    def write(self, form: Format = "markdown") -> Path:
        service = self.service
        digest, _ = service.load_uncorrected(FRIDAY)
        path = service.config.digest_dir / file_name(digest.edition, form)
        service.write_file(path, digest.edition, form)
        return path

    def correct(self, action: Action, story: Story, value: str = "") -> None:
        corrector = Corrector(self.service.config, self.index, lambda: self.gazetteer, "ada", self.now)
        corrector.correct(action, story.id, value)

    def hide(self, story: Story) -> None:
        self.correct("hide", story)

    def forget(self, story: Story) -> None:
        take_down(self.service.config, self.index, Takedown(story.canonical_url, False, self.now, "root"))
