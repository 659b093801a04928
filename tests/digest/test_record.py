"""A story that arrives after its day's digest reaches every channel, whoever composes that day again."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

import pytest

from aggregator.channels import parse_channel
from aggregator.digest import DigestStore, memory
from aggregator.digest.delivery import send_digest
from aggregator.digest.service import DigestService
from tests.support.durations import DAY
from tests.support.newsroom import NOON
from tests.support.watches import NEXT_MORNING, Subscriber, make_digest_service, make_outlet_story

FRIDAY = date(2026, 11, 20)  # the day of NOON


@dataclass
class Desk:
    """Days are counted from Friday. today: the day whose morning it is."""

    subscriber: Subscriber
    today: int = 1
    regulars: tuple[str, ...] = ("mail:ada@example.org",)

    def publish(self, **days: int) -> None:
        self.subscriber.index.put([make_outlet_story(site, NOON + day * DAY) for site, day in days.items()])

    def write(self, day: int, *, again: bool = False, machine: str = "first") -> set[str]:
        edition = self.service(machine).get_digest(FRIDAY + day * DAY, force=again).edition
        return {event.lead.outlet for event in edition.events}

    def send(self, day: int, to: Sequence[str] = ("desk",), *, machine: str = "first", **options: bool) -> None:
        channels = [parse_channel(f"file:{self.subscriber.folder / name}") for name in to]
        list(send_digest(self.service(machine), FRIDAY + day * DAY, channels, **options))

    def received(self, name: str = "desk") -> list[set[str]]:
        lines = (self.subscriber.folder / name / "digest.jsonl").read_text().splitlines()
        return [{event["lead"]["outlet"] for event in json.loads(line)["digest"]["events"]} for line in lines]

    def service(self, machine: str) -> DigestService:
        service = make_digest_service(self.subscriber, NEXT_MORNING + (self.today - 1) * DAY)
        config = service.config.model_copy(
            update={"digest_dir": self.subscriber.folder / machine, "digest_to": self.regulars}
        )
        return replace(service, config=config)


@pytest.fixture
def desk(subscriber: Subscriber) -> Desk:
    return Desk(subscriber)


@pytest.mark.parametrize("machine", ["first", "second"])
def test_a_rebuilt_digest_leaves_the_late_story_to_the_next_one(desk: Desk, machine: str) -> None:
    desk.publish(fri=0)
    desk.send(0)
    desk.publish(late=0)
    assert desk.write(0, again=True, machine=machine) == {"fri", "late"}
    desk.send(0, ["boss"], machine=machine)
    desk.today += 1
    desk.send(1)
    assert desk.received() == [{"fri"}, {"late"}]


@pytest.mark.parametrize(
    ("to", "expected"), [(["boss"], [{"fri"}, {"late"}]), (["desk", "boss"], [{"fri"}, {"fri", "late"}])]
)
def test_a_resent_digest_counts_only_if_every_reader_gets_it(
    desk: Desk, to: list[str], expected: list[set[str]]
) -> None:
    desk.publish(fri=0)
    desk.send(0, ["desk", "boss"])
    desk.publish(late=0)
    desk.send(0, to, again=True)
    desk.today += 1
    desk.send(1)
    assert desk.received() == expected


@pytest.mark.parametrize("proofs", [(), (1,), (0, 1), (0, 1, 2)])
def test_proofs_do_not_make_the_list_get_a_story_twice(desk: Desk, proofs: tuple[int, ...]) -> None:
    desk.regulars = (f"file:{desk.subscriber.folder / 'desk'}",)
    desk.publish(fri=0, sat=1, sun=2)
    for day in range(3):
        desk.today = day + 1
        if day in proofs:
            desk.send(day, ["proof"])
        if day == 1:
            desk.publish(late=1)
        desk.send(day, again=day == 1)
    assert desk.received() == [{"fri"}, {"sat", "late"}, {"sun"}]


def test_a_digest_that_is_rebuilt_before_it_is_sent_is_not_repeated(desk: Desk) -> None:
    desk.publish(fri=0, sat=1)
    desk.write(0)
    desk.publish(late=0)
    desk.write(0, again=True)
    desk.send(0)
    desk.today += 1
    desk.send(1)
    assert desk.received() == [{"fri", "late"}, {"sat"}]


@pytest.mark.parametrize("is_upgrade", [False, True])
def test_without_channels_the_first_writing_counts(desk: Desk, is_upgrade: bool) -> None:
    desk.publish(fri=0)
    desk.write(0)
    for entry in desk.subscriber.index.list_entries(memory.KIND) if is_upgrade else ():
        desk.subscriber.index.delete_entry(memory.KIND, entry.key, entry.version)
    desk.publish(late=0)
    desk.write(0, again=True)
    desk.today += 1
    assert desk.write(1) == {"late"}


@pytest.mark.parametrize("machine", ["first", "second"])
def test_an_empty_digest_with_an_omitted_story_is_composed_again(desk: Desk, machine: str) -> None:
    service = desk.service("first")
    empty = service.get_digest(FRIDAY)
    store = DigestStore(service.config.digest_dir, "UTC", index=service.index)
    store.share(replace(empty, told=("omitted",)))
    desk.publish(late=0)
    assert desk.write(0, machine=machine) == {"late"}
    desk.today += 1
    assert desk.write(1) == set()


def test_writing_an_empty_day_that_the_channel_has_passed_takes_nothing_from_it(desk: Desk) -> None:
    desk.publish(sat=1)
    desk.send(0)
    desk.today += 1
    desk.send(1)
    desk.publish(late=0)
    assert desk.write(0) == {"late"}
    desk.today += 1
    desk.send(2)
    assert desk.received() == [{"sat"}, {"late"}]


def test_a_machine_with_an_outdated_file_sends_what_is_on_record(desk: Desk) -> None:
    desk.send(0)
    desk.publish(late=0, sat=1)
    desk.write(0, machine="second")
    desk.today += 1
    desk.send(1, at_once=False)
    assert desk.received() == [{"late", "sat"}]


@pytest.mark.parametrize(("today", "again"), [(3, True), (4, False)])
def test_a_day_that_is_sent_alone_leaves_the_missed_ones_to_the_next_digest(
    desk: Desk, today: int, again: bool
) -> None:
    desk.publish(fri=0, sat=1, sun=2, mon=3, tue=4)
    desk.send(0)
    desk.today = today
    desk.send(2, again=again)
    for day in (3, 4):
        desk.today = day + 1
        desk.send(day)
    assert desk.received() == [{"fri"}, {"sun"}, {"sat", "mon"}, {"tue"}]
