"""Watches with the pace "urgent" send grave news and spikes at once, and everything else each morning."""

from dataclasses import replace
from unittest.mock import Mock

import pytest

from aggregator.index.query.nodes import Exact, Words
from aggregator.model import Evidence, EvidenceLabel
from aggregator.watch.alerts.event_loader import AnalysedEvent
from aggregator.watch.alerts.grave_news import UrgencyJudge
from aggregator.watch.alerts.rendering import render_bulletin
from aggregator.watch.alerts.urgency import (
    SPIKE_INTERVAL,
    SPIKE_WINDOW,
    RatedStory,
    choose_urgent,
    is_spike,
    select_urgent,
)
from aggregator.watch.bulletin import AlertHistory
from aggregator.watch.query.scope import WatchScope
from aggregator.watch.state import load_bulletins
from aggregator.watch.store import update_watch
from tests.support.bulletins import ALERT, BULLETIN
from tests.support.digests import with_evidence
from tests.support.durations import DAY, HOUR, MINUTE
from tests.support.happenings import tag_and_label
from tests.support.newsroom import NOON, ODALYS, PEOPLE, TAVIAN, make_full_story
from tests.support.watches import Subscriber, make_outlet_story, store_as_event

pytestmark = pytest.mark.usefixtures("small_gazetteer")

MORNING = NOON + 20 * HOUR
LAWSUIT = make_outlet_story("court", title="Odalys Merrowick is sued over her bakery, landlord tells paper")


def judge_urgency(story, people):
    """Return the urgency of a story for a watch that has not sent any alert yet."""
    return UrgencyJudge(people).urgency(story)


def test_a_lawsuit_is_sent_at_once_and_the_rest_in_one_message_each_morning(subscriber: Subscriber) -> None:
    subscriber.watch(pace="urgent")
    subscriber.index.put([LAWSUIT, *(make_outlet_story(f"site{number}") for number in range(15))])
    subscriber.check(NOON + MINUTE)
    (message,) = subscriber.messages()
    assert message["subject"] == f"[urgent] harbour: {LAWSUIT.title}"
    assert message["alerts"][0]["urgency"] == "lawsuit"
    assert subscriber.check(MORNING - MINUTE).told == 0
    assert subscriber.check(MORNING).told == 15
    subscriber.index.put([make_outlet_story("late", MORNING + HOUR)])
    subscriber.check(MORNING + 2 * HOUR)
    assert [len(titles) for titles in subscriber.titles()] == [1, 15]
    subscriber.check(MORNING + DAY)
    assert subscriber.titles()[2:] == [["late tells"]]


def test_after_a_morning_without_news_a_story_waits_for_the_next_one(subscriber: Subscriber) -> None:
    subscriber.watch(pace="urgent", timezone="America/New_York")
    subscriber.check(MORNING + 5 * HOUR)
    subscriber.index.put([make_outlet_story("quay", MORNING + 6 * HOUR)])
    assert [subscriber.check(MORNING + hours * HOUR).told for hours in (7, 28, 29)] == [0, 0, 1]


def test_a_denial_of_an_event_from_the_morning_message_waits_for_the_next_one(subscriber: Subscriber) -> None:
    subscriber.watch(pace="urgent")
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check(MORNING)
    store_as_event(
        subscriber.index,
        make_outlet_story("quay"),
        with_evidence(make_outlet_story("port", MORNING + HOUR), "denial", "She denied it."),
    )
    assert subscriber.check(MORNING + HOUR).told == 0
    subscriber.check(MORNING + DAY)
    assert subscriber.news() == ["Denial reported: “She denied it.” (port)"]


@pytest.mark.parametrize("site", ["port", "court"], ids=["in another story", "added to the same story"])
def test_a_denial_of_urgent_news_is_sent_at_once(subscriber: Subscriber, site: str) -> None:
    subscriber.watch(pace="urgent")
    subscriber.index.put([LAWSUIT])
    subscriber.check(NOON + MINUTE)
    body, evidence = f"{LAWSUIT.body}.\n\nShe denied it.", Evidence("denial", "She denied it.")
    denial = make_full_story("news", site=site, title=LAWSUIT.title, body=body, evidence=evidence, fetched=NOON + HOUR)
    subscriber.index.put([denial])
    subscriber.index.refresh()
    subscriber.index.regroup({denial.id: LAWSUIT.id})
    subscriber.check(NOON + HOUR)
    assert [message["alerts"][0]["urgency"] for message in subscriber.messages()] == ["lawsuit", "denial"]


def send_hourly(subscriber: Subscriber, *titles: str) -> list[str]:
    """Publish headlines as separate events of one thread, an hour apart. Return those that were sent at once."""
    subscriber.config.people_file.write_text(PEOPLE, encoding="utf-8")
    subscriber.watch(pace="urgent", query=f"about:{ODALYS.id}")
    for hours, title in enumerate(titles):
        story = tag_and_label(make_outlet_story(f"site{hours}", NOON + hours * HOUR, title=title, body=""))
        subscriber.index.load([replace(story, cluster=story.id, thread="bakery")])
        subscriber.check(NOON + hours * HOUR)
    subscriber.check(MORNING - MINUTE)
    return [title for titles in subscriber.titles() for title in titles]


def test_a_second_lawsuit_is_sent_at_once_and_a_repeat_in_the_morning(subscriber: Subscriber) -> None:
    first, second = "Odalys sued by landlord over unpaid bakery rent", "Former driver sues Odalys for back pay"
    repeats = ("Landlord sues Odalys, wants unpaid rent for bakery", "Why the Odalys lawsuit matters")
    assert send_hourly(subscriber, first, second, *repeats) == [first, second]
    subscriber.check(MORNING)
    assert sorted(subscriber.titles()[-1]) == sorted(repeats)


def test_a_rumour_of_a_split_waits_and_the_split_is_urgent(subscriber: Subscriber) -> None:
    titles = ("Did Odalys and Tavian split?", "Odalys divorce rumours grow", "Odalys files for divorce")
    assert send_hourly(subscriber, *titles, "Inside Odalys's divorce") == [titles[2]]


def test_a_headline_that_the_classifier_rejects_is_sent_in_the_morning(subscriber: Subscriber) -> None:
    titles = ["Odalys hides at home amid lawsuit", "Odalys's father dies at 90"]
    assert send_hourly(subscriber, *titles) == []
    subscriber.check(MORNING)
    assert sorted(subscriber.titles()[-1]) == titles


def test_a_death_is_urgent_once(subscriber: Subscriber) -> None:
    assert send_hourly(subscriber, "Odalys dies at 70", "Odalys's cause of death revealed") == ["Odalys dies at 70"]


def test_a_report_in_similar_words_a_few_days_later_may_be_of_another_lawsuit() -> None:
    first = tag_and_label(make_outlet_story("quay", title="Odalys sued by tenant over unpaid bakery deposit"))
    judge = UrgencyJudge([ODALYS.id], [first])
    assert [judge.urgency(replace(first, first_seen=NOON + later)) for later in (HOUR, 3 * DAY)] == ["", "lawsuit"]


def test_a_lawsuit_against_somebody_is_urgent_even_if_the_story_is_about_the_plaintiff() -> None:
    story = make_outlet_story(
        "quay", title="Tavian sues Odalys", people=(replace(TAVIAN, role="about"), replace(ODALYS, role="mention"))
    )
    assert judge_urgency(tag_and_label(story), [ODALYS.id]) == "lawsuit"


def test_a_lawsuit_whose_topic_was_removed_is_not_urgent_by_its_first_sentence() -> None:
    story = tag_and_label(make_outlet_story("quay", title="Odalys sued by landlord", body="Odalys was sued on Monday."))
    assert judge_urgency(replace(story, happenings=()), [ODALYS.id]) == ""


def test_a_lawsuit_named_only_in_the_first_sentence_is_an_urgent_update(subscriber: Subscriber) -> None:
    subscriber.watch(pace="urgent")
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check(MORNING)
    for hours, body in enumerate(("A new lawsuit says that Odalys owes rent.", "Odalys was sued on Monday."), 1):
        store_as_event(
            subscriber.index,
            make_outlet_story("quay"),
            tag_and_label(make_outlet_story(f"port{hours}", MORNING + hours * HOUR, body=body)),
        )
        subscriber.check(MORNING + hours * HOUR)
    ((alert,),) = (message["alerts"] for message in subscriber.messages()[1:])
    assert alert["title"] == "port1 tells"
    assert alert["urgency"] == "lawsuit"
    assert alert["update"] is True


@pytest.mark.parametrize(("people", "urgency"), [((), "lawsuit"), ((ODALYS.id,), "lawsuit"), ((TAVIAN.id,), "")])
def test_grave_news_must_be_about_a_watched_person(people: tuple[str, ...], urgency: str) -> None:
    assert judge_urgency(replace(LAWSUIT, happenings=("law", "lawsuit")), people) == urgency


@pytest.mark.parametrize(
    ("title", "label", "urgency"),
    [
        ("Tavian files for divorce from Odalys", None, "split"),
        ("Tavian speaks out after Odalys is arrested", None, "arrest"),
        ("Odalys joins friends for dinner after Tavian is arrested", None, ""),
        ("Guest dies at the hotel where Odalys once stayed", None, ""),
        ("Odalys was texting Tavian on the day he died", None, ""),
        ("Odalys honours the war dead", None, ""),
        ("Odalys says that the only way out of prison is death", None, ""),
        ("Odalys was found dead at home", None, "death"),
        ("Odalys still prays for Tavian despite arrest", None, ""),
        ("Odalys issued a new cookbook", None, ""),
        ("Baker accuses Odalys of theft", "allegation", "allegation"),
        ("Network accused of plot against Odalys", "allegation", ""),
        ("Man arrested for allegedly carrying a gun outside Odalys concert", "allegation", ""),
    ],
)
def test_news_is_urgent_only_if_it_happens_to_the_watched_person(
    title: str, label: EvidenceLabel | None, urgency: str
) -> None:
    story = tag_and_label(
        make_outlet_story("quay", title=title, evidence=Evidence(label, title, "title") if label else None)
    )
    assert judge_urgency(story, [ODALYS.id]) == urgency


def test_a_spike_is_sent_at_once_but_only_once(subscriber: Subscriber) -> None:
    subscriber.watch(pace="urgent")
    subscriber.index.put(
        [make_outlet_story(f"old{number}", NOON - 2 * DAY, title="Other news") for number in range(20)]
    )
    subscriber.index.put([make_outlet_story(f"site{number}") for number in range(4)])
    assert subscriber.check(NOON).told == 0
    store_as_event(
        subscriber.index, make_outlet_story("quay", NOON + MINUTE), make_outlet_story("port", NOON + 2 * MINUTE)
    )
    subscriber.check(NOON + HOUR)
    subscriber.check(NOON + 2 * HOUR)
    ((alert,),) = (message["alerts"] for message in subscriber.messages())
    assert alert["title"] == "quay tells"
    assert alert["urgency"] == "spike"
    message = render_bulletin(load_bulletins(subscriber.index, "harbour")[0].outgoing.bulletin)
    assert "spike in coverage" in message.text
    assert "spike in coverage" in message.html


def test_normal_coverage_is_not_a_spike(subscriber: Subscriber) -> None:
    subscriber.index.put([make_outlet_story(f"site{number}", NOON - number % 2 * DAY) for number in range(20)])
    subscriber.index.refresh()
    assert not is_spike(subscriber.index, Words("tells"), NOON)


@pytest.mark.parametrize(("stories", "sites", "expected"), [(5, 3, True), (4, 3, False), (5, 2, False)])
def test_a_spike_needs_five_stories_from_three_sites(
    subscriber: Subscriber, stories: int, sites: int, expected: bool
) -> None:
    subscriber.index.put([make_outlet_story(f"old{number}", NOON - 2 * DAY, title="Other news") for number in range(8)])
    subscriber.index.put([make_outlet_story(f"site{number % sites}", slug=f"s{number}x") for number in range(stories)])
    subscriber.index.refresh()
    assert is_spike(subscriber.index, Words("tells"), NOON) is expected


@pytest.mark.parametrize(
    ("person", "age", "sent_ago", "expected"),
    [
        (ODALYS, SPIKE_WINDOW, SPIKE_INTERVAL, ["spike"]),
        (ODALYS, SPIKE_WINDOW + MINUTE, SPIKE_INTERVAL, []),
        (ODALYS, HOUR, SPIKE_INTERVAL - MINUTE, []),
        (replace(ODALYS, role="mention"), HOUR, SPIKE_INTERVAL, []),
        (replace(TAVIAN, role="about"), HOUR, SPIKE_INTERVAL, []),
    ],
    ids=["spike", "old story", "recent urgent alert", "only mentioned", "not watched"],
)
def test_a_spike_is_sent_for_a_recent_story_about_a_watched_person(
    index, monkeypatch, person, age, sent_ago, expected
) -> None:
    monkeypatch.setattr("aggregator.watch.alerts.urgency.is_spike", lambda *_: True)
    scope = WatchScope.from_query(Exact("celebrity", ODALYS.id))
    pending = RatedStory(make_outlet_story("quay", NOON - age, people=(person,)), "", NOON)
    sent = RatedStory(LAWSUIT, "lawsuit", NOON - sent_ago)
    assert [rated.urgency for rated in choose_urgent(index, scope, [pending], [sent], NOON)] == expected


def test_an_urgent_update_credits_the_outlet_of_its_headline(subscriber: Subscriber) -> None:
    subscriber.watch(pace="urgent")
    first = make_outlet_story("quay")
    subscriber.index.put([first])
    subscriber.check(MORNING)
    lawsuit = make_outlet_story("port", MORNING + HOUR, body="Odalys was sued on Monday.")
    store_as_event(subscriber.index, first, tag_and_label(lawsuit))
    subscriber.check(MORNING + HOUR)
    assert subscriber.news() == ["“port tells” (port)"]


def test_other_paces_mark_nothing_as_urgent(subscriber: Subscriber) -> None:
    subscriber.watch(since=NOON - DAY)
    subscriber.index.put([LAWSUIT])
    subscriber.check()
    (message,) = subscriber.messages()
    assert message["subject"] == f"harbour: {LAWSUIT.title}"
    assert message["alerts"][0]["urgency"] == ""


def test_events_that_do_not_fit_into_the_morning_messages_follow_at_the_next_check(
    subscriber: Subscriber, monkeypatch
) -> None:
    monkeypatch.setattr("aggregator.watch.checks.MAX_DAILY_ALERTS", 1)
    subscriber.watch(pace="urgent")
    subscriber.index.put([make_outlet_story(f"site{number}") for number in range(4)])
    assert subscriber.check(MORNING).told == 3
    assert subscriber.check(MORNING + HOUR).told == 1


@pytest.mark.parametrize(("urgency", "spikes"), [("", 1), ("lawsuit", 0)])
def test_only_an_urgent_alert_suppresses_the_next_spike(index, monkeypatch, urgency: str, spikes: int) -> None:
    monkeypatch.setattr("aggregator.watch.alerts.urgency.is_spike", lambda *_: True)
    index.put([LAWSUIT])
    alert = replace(ALERT, story=LAWSUIT.id)
    history = AlertHistory([replace(BULLETIN, alerts=(replace(alert, urgency=urgency),))])
    assert len(select_urgent(index, WatchScope.from_query(Words("tells")), [alert], history, NOON)) == spikes


def test_an_event_that_waits_for_the_morning_is_not_analysed_again(subscriber, monkeypatch):
    subscriber.watch(pace="urgent")
    first, second = make_outlet_story("quay"), make_outlet_story("port")
    subscriber.index.put([first])
    subscriber.check()
    analyse = Mock(wraps=AnalysedEvent.from_stories)
    monkeypatch.setattr(AnalysedEvent, "from_stories", analyse)
    subscriber.index.put([second])
    subscriber.check(NOON + 2 * HOUR)
    assert [call.args[0] for call in analyse.call_args_list] == [second.id]
    assert subscriber.check(MORNING).told == 2


def test_a_waiting_event_is_sent_when_the_pace_changes(subscriber):
    subscriber.watch(pace="urgent")
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check()
    update_watch(subscriber.index, "harbour", lambda watch: replace(watch, pace="15m"))
    assert subscriber.check(NOON + 2 * HOUR).told == 1
