"""A watch that has sent the news sends its turn at the next check, once."""

from dataclasses import replace
from unittest.mock import Mock

import pytest

from aggregator.model import Absence, Story
from aggregator.utils.store.entries import update_entry
from aggregator.watch.alerts.event_loader import fingerprint_stories
from aggregator.watch.alerts.muting import mute_stories
from aggregator.watch.store import ALERT_KIND
from tests.support.durations import HOUR
from tests.support.newsroom import NOON
from tests.support.past_year import HER, HIM, OTHERS
from tests.support.turns import ALIVE, ARREST, DEAD_AFTER_ALL, DEATH, FREED, LAWSUIT, SETTLEMENT, make_headline
from tests.support.watches import Subscriber

pytestmark = pytest.mark.usefixtures("small_gazetteer")

OF_PERSON = "title:brightwater"
OF_BOTH = f'"{HIM}" OR "{HER}"'
ORDINARY = f"{HER} buys an old mill by the river"
NOT_DEAD = f"{HIM} is not dead, says family"
MORNING = 20  # hours after noon


def check(subscriber: Subscriber, hours: float, *stories: Story) -> list[tuple[str, str]]:
    """Store the stories, check the watches, and return the headline and the urgency of each new alert."""
    count = len(subscriber.messages())
    subscriber.index.load(stories)
    assert not subscriber.check(NOON + hours * HOUR).faults
    alerts = [alert for message in subscriber.messages()[count:] for alert in message["alerts"]]
    return [(alert["title"], alert["urgency"]) for alert in alerts]


def start(subscriber: Subscriber, title: str, **fields) -> Story:
    """Add a watch, and return the first story that it has sent."""
    subscriber.watch(**({"query": OF_PERSON} | fields))
    first = make_headline(title)
    assert [sent for sent, _ in check(subscriber, 0.5, first)] == [title]
    return first


@pytest.mark.parametrize("is_one_event", [True, False])
def test_each_turn_of_a_death_is_urgent_once(subscriber, is_one_event):
    first = start(subscriber, DEATH, pace="urgent")
    titles = [ALIVE, DEATH, f"{HIM}'s wife denies reports of his death", DEAD_AFTER_ALL, DEATH]
    sent = []
    for title, hours in zip(titles, (1, 2, 3, 8, 9), strict=True):
        sent += check(subscriber, hours + 0.5, make_headline(title, hours, first if is_one_event else None))
    assert sent == [(ALIVE, "denial"), (DEAD_AFTER_ALL, "death")]


@pytest.mark.parametrize(("later", "is_urgent"), [(FREED, True), (f"{HIM} trial postponed", False)])
def test_only_what_takes_back_an_arrest_is_urgent(subscriber, later, is_urgent):
    first = start(subscriber, ARREST, pace="urgent")
    assert check(subscriber, 2, make_headline(later, 1, first)) == [(later, "denial")] * is_urgent


@pytest.mark.parametrize(("pace", "hours"), [("15m", 2), ("daily", 13), ("urgent", MORNING)])
def test_a_settlement_is_an_ordinary_update(subscriber, pace, hours):
    first = start(subscriber, LAWSUIT, pace=pace)
    assert check(subscriber, 1, make_headline(SETTLEMENT, 0.6, first)) == [(SETTLEMENT, "")] * (pace == "15m")
    assert check(subscriber, hours) == [(SETTLEMENT, "")] * (pace != "15m")
    assert check(subscriber, 45, make_headline(SETTLEMENT, 44, first)) == []


@pytest.mark.parametrize("is_one_event", [True, False])
def test_after_quiet_hours_the_reversal_gives_the_subject(subscriber, is_one_event):
    subscriber.watch(query=OF_PERSON, pace="urgent", quiet="12:00-15:00")
    first = make_headline(DEATH)
    assert check(subscriber, 2, first, make_headline(ALIVE, 1, first if is_one_event else None)) == []
    assert check(subscriber, 3)[0] == (ALIVE, "denial")


@pytest.mark.parametrize("is_one_event", [True, False])
@pytest.mark.parametrize(
    ("news", "turn"),
    [(DEATH, f"{HIM} is alive and well"), (DEATH, NOT_DEAD), (ARREST, FREED), (LAWSUIT, SETTLEMENT)],
)
def test_a_turn_gives_the_subject_before_ordinary_news(subscriber, news, turn, is_one_event):
    first = start(subscriber, news, query=OF_BOTH)
    later = make_headline(turn, 1, first if is_one_event else None)
    assert check(subscriber, 2, make_headline(ORDINARY, 0.9), later) == [(turn, ""), (ORDINARY, "")]


@pytest.mark.parametrize(("news", "turn", "is_first"), [(DEATH, ALIVE, True), (LAWSUIT, SETTLEMENT, False)])
def test_only_a_grave_turn_comes_before_a_denial(subscriber, news, turn, is_first):
    first = start(subscriber, news, query=OF_BOTH, pace="daily")
    denial = make_headline(f"{HER} denies buying a ferry", 1)
    assert check(subscriber, 2, denial, make_headline(turn, 1, first)) == []
    titles = [title for title, _ in check(subscriber, 13)]
    assert titles == ([turn, denial.title] if is_first else [denial.title, turn])


def test_what_may_take_back_a_death_in_another_language_gives_the_subject(subscriber):
    first = start(subscriber, DEATH, query=OF_BOTH)
    doubt = make_headline(f"{HIM} ist nicht tot", 1, first, language="de")
    assert check(subscriber, 2, make_headline(ORDINARY, 0.9), doubt) == [(doubt.title, ""), (ORDINARY, "")]


def test_a_reversal_is_not_the_subject_if_the_same_message_confirms_the_death(subscriber):
    first = start(subscriber, DEATH)
    sent = check(subscriber, 9, make_headline(ALIVE, 1), make_headline(DEAD_AFTER_ALL, 8, first))
    assert sent == [(DEAD_AFTER_ALL, ""), (ALIVE, "")]


def test_a_deleted_false_report_is_taken_back(subscriber):
    first = start(subscriber, DEATH, pace="urgent")
    deleted = replace(first, absences=(Absence(NOON + HOUR, "http 410"),))
    assert (ALIVE, "denial") in check(subscriber, 2, deleted, make_headline(ALIVE, 1))


def test_a_report_that_is_rewritten_at_its_address_is_taken_back(subscriber):
    subscriber.watch(query=OF_PERSON, pace="urgent")
    first = make_headline(DEATH)
    subscriber.index.put([first])
    assert check(subscriber, 0.5) == [(DEATH, "death")]
    same_post = {name: getattr(first, name) for name in ("id", "url", "canonical_url", "site", "published")}
    subscriber.index.put([make_headline(ALIVE, 1, first, **same_post)])
    assert check(subscriber, 2) == [(ALIVE, "denial")]


@pytest.mark.parametrize("is_one_event", [True, False])
@pytest.mark.parametrize(
    ("query", "is_sent"),
    [
        (f"{OF_PERSON} NOT site:gull", False),
        ("title:dies OR (title:merrowick NOT site:gull)", True),
        ("(title:dies NOT site:tern) OR title:merrowick", True),
        (f"{OF_PERSON} OR (title:merrowick NOT site:gull)", True),
    ],
)
def test_a_turn_is_sent_unless_the_whole_query_excludes_its_outlet(subscriber, query, is_sent, is_one_event):
    first = start(subscriber, DEATH, query=query)
    alive = make_headline(ALIVE, 1, first if is_one_event else None, site="gull")
    assert check(subscriber, 2, alive) == [(ALIVE, "")] * is_sent


def test_a_muted_turn_is_not_sent(subscriber):
    first = start(subscriber, LAWSUIT)
    settlement = make_headline(SETTLEMENT, 1, first)
    mute_stories(subscriber.index, [settlement], settlement.time)
    assert check(subscriber, 2, settlement) == []


def test_a_watch_of_an_event_gets_the_turn_of_what_was_known_when_it_began(subscriber):
    first = make_headline(LAWSUIT, -5)
    subscriber.watch(query=f"cluster:{first.id}")
    assert check(subscriber, 2, first, make_headline(SETTLEMENT, 1, first)) == [(SETTLEMENT, "")]


@pytest.mark.parametrize(("hours", "is_sent"), [(20, True), (30, False)])
def test_a_turn_that_an_earlier_release_passed_over_is_sent_only_for_a_day(subscriber, hours, is_sent):
    first = start(subscriber, LAWSUIT)
    settlement = make_headline(SETTLEMENT, 1, first)

    def as_checked_before(entry):
        fields = {name: value for name, value in entry.value.items() if name != "turns_after"}
        return fields | {"states": {first.id: fingerprint_stories([first, settlement])}}

    update_entry(subscriber.index, ALERT_KIND, "harbour", as_checked_before)
    assert check(subscriber, 2, settlement) == []
    assert check(subscriber, hours, make_headline(LAWSUIT, hours - 1, first)) == [(SETTLEMENT, "")] * is_sent


@pytest.mark.parametrize("is_one_event", [True, False])
def test_a_second_arrest_is_denied_and_taken_back_like_the_first(subscriber, is_one_event):
    first = start(subscriber, ARREST, pace="urgent")
    assert check(subscriber, 2, make_headline(FREED, 1, first)) == [(FREED, "denial")]
    second = make_headline(f"{HIM} arrested for drunk driving", 72)
    assert check(subscriber, 72.5, second) == [(second.title, "arrest")]
    for title, hours, urgency in [
        (f"{HIM} denies he was arrested for drunk driving", 74, "denial"),
        (f"{HIM} released without charge over drunk driving", 79, "denial"),
        (f"{HIM} freed without charge after drunk driving arrest", 80, ""),
        (f"{HIM} charged with drunk driving", 82, "arrest"),
    ]:
        story = make_headline(title, hours, second if is_one_event else None)
        assert check(subscriber, hours + 0.5, story) == [(title, urgency)] * bool(urgency)


@pytest.mark.parametrize("is_one_event", [True, False])
@pytest.mark.parametrize("hours", [0, MORNING - 2], ids=["waiting", "sent in the morning"])
def test_an_urgent_death_is_taken_back_once_although_alive_came_first(subscriber, hours, is_one_event):
    subscriber.watch(query=OF_PERSON, pace="urgent")
    alive = make_headline(ALIVE, hours)
    event = alive if is_one_event else None
    assert check(subscriber, hours + 2, alive) == [(ALIVE, "")] * bool(hours)
    assert check(subscriber, hours + 3, make_headline(DEATH, hours + 2.5, event)) == [(DEATH, "death")]
    assert check(subscriber, hours + 4, make_headline(NOT_DEAD, hours + 3.5, event)) == [(NOT_DEAD, "denial")]
    assert check(subscriber, hours + 5, make_headline(ALIVE, hours + 4.5, event)) == []


def test_a_reversal_that_was_found_after_a_late_report_is_urgent_once(subscriber):
    subscriber.watch(query=OF_PERSON, pace="urgent")
    first = make_headline(DEATH)
    assert check(subscriber, 2, first, make_headline(DEATH, 1.5, first)) == [(DEATH, "death")]
    assert check(subscriber, 3, make_headline(ALIVE, 1)) == [(ALIVE, "denial")]
    assert check(subscriber, 4, make_headline(NOT_DEAD, 3.5)) == []


def test_a_reversal_from_an_excluded_outlet_does_not_silence_the_next(subscriber):
    subscriber.watch(query="title:dies NOT site:gull")
    first = make_headline(DEATH)
    assert check(subscriber, 2, first, make_headline(ALIVE, 1, first, site="gull")) == [(DEATH, "")]
    assert check(subscriber, 4, make_headline(NOT_DEAD, 3)) == [(NOT_DEAD, "")]


def test_an_idle_check_searches_no_more_for_many_deaths_than_for_one(subscriber, monkeypatch):
    start(subscriber, DEATH, query="title:dies")
    spies = [Mock(wraps=subscriber.index.search), Mock(wraps=subscriber.index.scan)]
    monkeypatch.setattr(subscriber.index, "search", spies[0])
    monkeypatch.setattr(subscriber.index, "scan", spies[1])

    def count_searches(hours):
        before = sum(spy.call_count for spy in spies)
        assert check(subscriber, hours) == []
        return sum(spy.call_count for spy in spies) - before

    for_one = count_searches(1)
    assert len(check(subscriber, 2, *(make_headline(f"{name} dies at 70", 1.5) for name in OTHERS[:3]))) == 3
    assert count_searches(3) == for_one > 0
