"""Watches on titles and groups."""

from dataclasses import replace
from typing import Any

import pytest

from aggregator.watch import WatchQueryParser, get_watch, pause_watch, update_watch
from aggregator.watch.checks import preview
from aggregator.watch.query.warnings import query_warnings
from aggregator.watch.store import WATCH_KIND
from tests.support.durations import DAY, HOUR
from tests.support.happenings import tag_and_label
from tests.support.newsroom import NOON, ODALYS
from tests.support.watches import Subscriber, make_outlet_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")

NAMES = [f"Odalys Brine{letter}" for letter in "abcdefghijkl"]

PEOPLE = """
[[person]]
name = "Odalys Merrowick"
[[person]]
name = "Zephyrine"
fame = 3
[[group]]
name = "Lantern Bay"
kind = "cast"
members = ["Odalys Merrowick", "Zephyrine"]
"""
SHOW = make_outlet_story("port", title="Lantern Bay is renewed", people=())
CAST_NEWS = tag_and_label(make_outlet_story("quay", title="Odalys sued by her landlord"))
APART = make_outlet_story("pier", title="A lantern is lost in the bay", people=())


@pytest.fixture(autouse=True)
def people_file(subscriber: Subscriber) -> None:
    subscriber.config.people_file.write_text(PEOPLE, encoding="utf-8")


def add_old_watch(subscriber: Subscriber, query: str, **fields: Any) -> None:
    """Store a watch as release 0.4.0 did."""
    subscriber.watch(query=query, **fields)
    (entry,) = subscriber.index.list_entries(WATCH_KIND)
    value = {key: value for key, value in entry.value.items() if key != "has_old_query"}
    subscriber.index.put_entry(WATCH_KIND, entry.key, value, entry.version)


def list_alerts(subscriber: Subscriber) -> set[str]:
    subscriber.index.put([SHOW, CAST_NEWS, APART])
    subscriber.check(NOON + HOUR)
    return {title for titles in subscriber.titles() for title in titles}


@pytest.mark.parametrize("query", ["lantern bay", '"lantern bay"'])
def test_a_new_watch_on_a_show_reports_only_the_show(subscriber: Subscriber, query: str) -> None:
    subscriber.watch(query=query)
    assert list_alerts(subscriber) == {SHOW.title}


@pytest.mark.parametrize("query", ["lantern bay", "lantern bay OR ferry", "lantern bay cast"])
def test_an_old_watch_on_a_show_still_reports_its_cast(subscriber: Subscriber, query: str) -> None:
    add_old_watch(subscriber, query)
    assert list_alerts(subscriber) == {SHOW.title, CAST_NEWS.title}


def test_an_old_watch_on_a_show_still_sends_urgent_news_of_its_cast(subscriber: Subscriber) -> None:
    add_old_watch(subscriber, "lantern bay", pace="urgent")
    assert list_alerts(subscriber) == {CAST_NEWS.title}


def test_an_old_watch_gets_no_cast_that_it_did_not_have(subscriber: Subscriber) -> None:
    subscriber.config.people_file.write_text(PEOPLE.replace("Lantern Bay", "Summer Night"), encoding="utf-8")
    add_old_watch(subscriber, "summer night renewed")  # among others, these ordinary words meant no people
    watch = get_watch(subscriber.index, "harbour")
    assert WatchQueryParser.from_config(subscriber.config, NOON).parse_watch(watch).people == ()


def test_an_old_query_keeps_its_meaning_until_it_is_changed(subscriber: Subscriber) -> None:
    add_old_watch(subscriber, '"Zephyrine"')
    parser = WatchQueryParser.from_config(subscriber.config, NOON)
    pause_watch(subscriber.index, "harbour")
    watch = get_watch(subscriber.index, "harbour")
    assert watch.query == '"Zephyrine"'
    assert parser.parse_watch(watch).people == ("Zephyrine: Zephyrine",)
    watch = update_watch(subscriber.index, "harbour", lambda old: replace(old, query='"zephyrine"'))
    assert parser.parse_watch(watch).people == ()


@pytest.mark.parametrize(("text", "warns"), [("salt garden", True), ('"salt garden"', False), ("lantern bay", False)])
def test_an_unknown_title_without_quotes_gets_a_warning(subscriber: Subscriber, text: str, warns: bool) -> None:
    subscriber.index.put([make_outlet_story("quay", title="‘Salt Garden’ replaces ‘Lantern Bay’")])
    subscriber.index.refresh()
    parser = WatchQueryParser.from_config(subscriber.config, NOON)
    warnings = query_warnings(subscriber.index, parser.parse(text), parser.gazetteer, NOON)
    assert any('in quotes: "salt garden"' in warning for warning in warnings) is warns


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


def test_a_title_has_its_own_section_beside_a_person(subscriber: Subscriber) -> None:
    subscriber.index.put([SHOW, CAST_NEWS])
    sections = report_sections(subscriber, 'Odalys Merrowick OR "Lantern Bay"')
    assert sections == [("Odalys Merrowick", 1), ("Lantern Bay", 1)]


def test_a_weekly_watch_takes_any_number_of_people(subscriber: Subscriber) -> None:
    subscriber.config.people_file.write_text("".join(f'[[person]]\nname = "{name}"\n' for name in NAMES), "utf-8")
    member = replace(ODALYS, id="odalys-brinel", name=NAMES[-1])
    subscriber.index.put([make_outlet_story("quay", people=(member,)), make_outlet_story("port")])
    ((_, stories),) = report_sections(subscriber, " OR ".join(f'about:"{name}"' for name in NAMES))
    assert stories == 1


@pytest.mark.parametrize(
    "query",
    ['"lantern bay" NEAR/5 lantern', '"lantern bay" not lantern', '"lantern bay *"', '"lantern bay" NOT W/3 lantern'],
)
def test_another_tools_operator_is_accepted_with_a_note(subscriber: Subscriber, query: str) -> None:
    assert len(WatchQueryParser.from_config(subscriber.config, NOON).parse(query).notes) == 1
    subscriber.watch(query=query)
    assert list_alerts(subscriber) == {SHOW.title}


@pytest.mark.parametrize("query", ['"lantern bays"', 'zither OR "lantern bays"'])
def test_an_old_quoted_watch_keeps_its_word_forms(subscriber: Subscriber, query: str) -> None:
    add_old_watch(subscriber, query)
    assert list_alerts(subscriber) == {SHOW.title}
