"""Watches on titles and groups."""

from dataclasses import replace
from typing import Any

import pytest

from aggregator.watch.checks import preview
from tests.support.durations import DAY
from tests.support.newsroom import NOON, ODALYS
from tests.support.watches import Subscriber, make_outlet_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")

NAMES = [f"Odalys Brine{letter}" for letter in "abcdefghijkl"]


def report_sections(subscriber: Subscriber, query: str) -> list[tuple[str, int]]:
    subscriber.watch(query=query, pace="weekly")
    subscriber.index.refresh()
    (message,) = preview(subscriber.index, subscriber.config, NOON + 4 * DAY)
    sections: Any = message.data["report"]["people"]
    return [(section["name"], section["totals"]["stories"]) for section in sections]


@pytest.mark.parametrize(
    ("query", "name"), [('"Lantern Bay"', "Lantern Bay"), ('"Lantern"', "Lantern"), ("lantern", "lantern")]
)
def test_a_weekly_watch_takes_a_title(subscriber: Subscriber, query: str, name: str) -> None:
    subscriber.index.put([make_outlet_story("quay", title="Lantern Bay is renewed"), make_outlet_story("port")])
    assert report_sections(subscriber, query) == [(name, 1)]


def test_a_weekly_watch_takes_any_number_of_people(subscriber: Subscriber) -> None:
    subscriber.config.people_file.write_text("".join(f'[[person]]\nname = "{name}"\n' for name in NAMES), "utf-8")
    member = replace(ODALYS, id="odalys-brinel", name=NAMES[-1])
    subscriber.index.put([make_outlet_story("quay", people=(member,)), make_outlet_story("port")])
    ((_, stories),) = report_sections(subscriber, " OR ".join(f'about:"{name}"' for name in NAMES))
    assert stories == 1
