from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest

from aggregator.errors import UnknownWatch
from aggregator.index import Index
from aggregator.model import Absence, Notice, Story
from aggregator.threads.records import record_merge
from aggregator.watch import pause_watch, remove_watch, resume_watch
from aggregator.watch.checks import check_watches, preview
from tests.digest.conftest import labelled
from tests.newsroom import NOON, story
from tests.watch.conftest import DAY, HOUR, MINUTE, Subscriber, credit, together, told


def test_the_first_round_of_a_new_watch_does_not_send_the_past(subscriber: Subscriber) -> None:
    subscriber.index.put([told("quay", NOON - 2 * HOUR), told("port", NOON)])
    subscriber.watch()
    account = subscriber.check()
    assert subscriber.titles() == [["port tells"]]
    assert account.watches == 1
    assert account.told == 1
    assert account.delivered == 1
    assert account.failed == 0
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.titles() == [["port tells"]]


def test_a_story_is_known_by_when_it_was_seen_not_by_its_date(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([
        told("quay", NOON, published=NOON - DAY),  # found late
        told("port", NOON, published=None),
        told("pier", NOON, published=NOON + DAY),  # by a clock that is wrong
        told("dock", NOON, published=NOON - 30 * DAY),  # out of an archive
    ])  # fmt: skip
    subscriber.check()
    assert sorted(subscriber.titles()[0]) == ["pier tells", "port tells", "quay tells"]


def test_a_story_that_came_into_the_index_late_is_told_and_one_that_is_days_old_is_not(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.check(NOON + DAY)
    subscriber.index.put([told("quay", NOON)])  # from the archive, after an outage
    subscriber.check(NOON + DAY + HOUR)
    assert subscriber.titles() == [["quay tells"]]
    subscriber.index.put([told("port", NOON)])
    subscriber.check(NOON + 3 * DAY)
    assert subscriber.titles() == [["quay tells"]]


def test_copies_and_other_stories_of_an_event_are_told_once(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([
        story("a", title="Quay tells"), story("a", site="harbourpost", title="Harbour tells", fetched=NOON + MINUTE),
    ])  # fmt: skip
    subscriber.check()
    subscriber.index.put([story("a", site="pier", title="Pier tells", fetched=NOON + HOUR)])
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.titles() == [["Quay tells"]]
    assert subscriber.messages()[0]["alerts"][0]["outlets"] == 2


def test_several_events_come_in_one_message_the_widest_told_first(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([told("quay")])
    together(subscriber.index, told("port"), told("pier", NOON + MINUTE))
    subscriber.check()
    assert subscriber.titles() == [["port tells", "quay tells"]]
    assert subscriber.messages()[0]["subject"] == "harbour: 2 events: port tells"


def test_many_events_are_told_in_several_messages_and_none_is_lost(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([told(f"site{n:02}") for n in range(50)])
    subscriber.check()
    assert [len(titles) for titles in subscriber.titles()] == [12, 12, 12]
    subscriber.check(NOON + 2 * HOUR)
    assert (
        len({title for titles in subscriber.titles() for title in titles}) == 50 == sum(map(len, subscriber.titles()))
    )


def test_an_event_that_was_told_is_told_again_only_with_what_is_new(subscriber: Subscriber) -> None:
    subscriber.watch()
    together(subscriber.index, told("quay"), told("port", NOON + MINUTE))
    subscriber.check()
    follower = told("pier", NOON + HOUR)
    together(subscriber.index, told("quay"), told("port", NOON + MINUTE), follower)
    subscriber.check(NOON + 2 * HOUR)
    assert len(subscriber.messages()) == 1  # it came later and has no source of its own
    denial = labelled(told("dock", NOON + 2 * HOUR), "denial", "She denied it.")
    together(subscriber.index, told("quay"), denial)
    subscriber.check(NOON + 3 * HOUR)
    (alert,) = subscriber.messages()[-1]["alerts"]
    assert alert["update"] is True
    assert alert["title"] == "dock tells"
    assert alert["news"] == ["Denial reported: “She denied it.” (dock)"]
    subscriber.check(NOON + 4 * HOUR)
    assert len(subscriber.messages()) == 2


def with_own_source(story: Story, title: str) -> Story:
    body = f'"She never wanted to move out of the old house by the sea," a friend told us. {story.body}'
    return replace(story, title=title, body=body)


def test_a_story_with_sources_of_its_own_is_an_update_only_if_its_headline_is_new(subscriber: Subscriber) -> None:
    subscriber.watch()
    first = told("quay", title="Odalys Merrowick tells fans that she is selling her house")
    together(subscriber.index, first)
    subscriber.check()
    together(
        subscriber.index, first, with_own_source(told("pier", NOON + HOUR), "Odalys Merrowick is selling her house")
    )
    assert subscriber.check(NOON + 2 * HOUR).told == 0
    title = "Odalys Merrowick sells her house to a lighthouse keeper from Norway"
    together(subscriber.index, first, with_own_source(told("port", NOON + 2 * HOUR), title))
    subscriber.check(NOON + 3 * HOUR)
    assert subscriber.news() == [f"“{title}” (port)"]
    assert subscriber.messages()[-1]["subject"] == f"harbour: update: {title}"


@pytest.mark.parametrize(
    "title",
    ["Odalys Merrowick postpones her harbour concert in May", "Odalys Merrowick sued over her harbour concert in May"],
)
def test_a_reversal_or_a_major_happening_is_an_update_once(subscriber: Subscriber, title: str) -> None:
    subscriber.watch()
    first = told("quay", title="Odalys Merrowick tells of her harbour concert in May")
    together(subscriber.index, first)
    subscriber.check()
    together(subscriber.index, first, told("port", NOON + HOUR, title=title))
    subscriber.check(NOON + 2 * HOUR)
    together(subscriber.index, first, told("pier", NOON + 2 * HOUR, title=f"Singer {title}"))
    subscriber.check(NOON + 3 * HOUR)
    assert subscriber.titles() == [[first.title], [title]]


def test_promotions_are_reported_only_on_request_and_history_never(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.watch("adverts", query="is:promotion")
    subscriber.watch("archive", query="is:history")
    subscriber.index.put([told("quay"), told("shop", promotion="sponsored"), told("attic", is_history=True)])
    subscriber.check()
    assert [subscriber.titles(name) for name in ("harbour", "adverts", "archive")] == [
        [["quay tells"]], [["shop tells"]], []
    ]  # fmt: skip


def test_a_watch_can_follow_a_happening(subscriber: Subscriber) -> None:
    subscriber.watch(query="happening:lawsuit")
    subscriber.index.put([told("quay"), told("port", title="Odalys Merrowick sued by her landlord")])
    subscriber.check()
    assert subscriber.titles() == [["Odalys Merrowick sued by her landlord"]]


def test_a_watch_follows_its_thread_and_its_event_through_a_merge(subscriber: Subscriber) -> None:
    first, second, later = told("quay", NOON - DAY), told("port", NOON - DAY), told("pier")
    subscriber.index.put([first, second])
    subscriber.watch("thread", query="thread:ferry")
    subscriber.watch("event", query=f"cluster:{second.id}")
    record_merge(subscriber.index, "ferry", into="harbour")
    together(subscriber.index, first, second, labelled(told("dock"), "denial", "She denied it."))
    subscriber.index.load([replace(later, cluster=later.id, thread="harbour")])
    subscriber.check()
    assert subscriber.titles("thread") == [["pier tells"]]
    assert subscriber.titles("event") == [["dock tells"]]


def test_a_clock_that_was_years_ahead_does_not_stop_the_alerts(subscriber: Subscriber) -> None:
    future = NOON + 900 * DAY
    subscriber.watch(since=future - HOUR, pace="daily")
    subscriber.index.put([told("quay", future)])
    subscriber.check(future)
    subscriber.check(NOON)
    subscriber.index.put([told("port", NOON + HOUR)])
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.titles() == [["quay tells"], ["port tells"]]


def test_a_credit_that_was_overlooked_in_a_story_that_was_told_is_no_update(subscriber: Subscriber) -> None:
    subscriber.watch()
    first, second = told("quay"), told("port", NOON + HOUR)
    together(subscriber.index, first, second)
    subscriber.check(NOON + 2 * HOUR)
    follower = told("pier", NOON + 3 * HOUR)
    together(subscriber.index, first, replace(second, attributions=credit()), follower)  # read anew by a later release
    subscriber.check(NOON + 4 * HOUR)
    assert len(subscriber.messages()) == 1


def test_who_credits_whom_is_no_update(subscriber: Subscriber) -> None:
    subscriber.watch()
    undated: dict[str, Any] = {"published": None}
    together(subscriber.index, told("quay", **undated), told("port", NOON + MINUTE, **undated))
    subscriber.check()
    assert "is not clear" in subscriber.messages()[0]["alerts"][0]["broke"]
    credits = [told(site, NOON + HOUR, attributions=credit("quay")) for site in ("pier", "dock", "mole")]
    together(subscriber.index, told("quay", **undated), *credits)
    assert subscriber.check(NOON + 2 * HOUR).told == 0


def test_a_correction_a_retraction_and_a_removal_are_updates_each_once(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([told("quay")])
    subscriber.check()
    notice = Notice("correction", "An earlier version named the wrong town.")
    fetched = told("quay", NOON + HOUR, first_seen=NOON, published=NOON, notices=(notice,))
    subscriber.index.put([fetched])
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.news() == ["quay corrected its story: An earlier version named the wrong town."]
    subscriber.index.put([replace(fetched, absences=(Absence(NOON + 2 * HOUR, "http 410"),))])
    subscriber.check(NOON + 3 * HOUR)
    assert subscriber.news() == ["quay took its story down"]
    assert subscriber.messages()[-1]["alerts"][0]["excerpt"] == ""
    subscriber.check(NOON + 5 * HOUR)
    assert len(subscriber.messages()) == 3


def test_what_is_gone_before_it_is_told_is_not_told(subscriber: Subscriber) -> None:
    subscriber.watch(quiet="10:00-13:00")
    subscriber.index.put([told("quay"), told("port")])
    assert subscriber.check(NOON).waiting == 1
    subscriber.index.put([replace(told("quay"), absences=(Absence(NOON + MINUTE, "http 410"),))])
    subscriber.check(NOON + HOUR)
    assert subscriber.titles() == [["port tells"]]


def test_quiet_hours_hold_what_is_new_in_the_watchs_own_time_zone(subscriber: Subscriber) -> None:
    subscriber.watch(quiet="22:00-07:00", timezone="America/New_York", since=datetime(2026, 11, 1, 1, tzinfo=UTC))
    night = datetime(2026, 11, 1, 2, tzinfo=UTC)  # 22:00 there; clocks go back in it
    subscriber.index.put([told("quay", night)])
    for hour in range(10):
        assert subscriber.check(night + hour * HOUR).waiting == 1
    assert subscriber.check(night + 10 * HOUR).told == 1  # 07:00 there


def test_an_event_that_went_on_from_before_the_watch_is_told_with_what_is_new_of_it(subscriber: Subscriber) -> None:
    old = told("quay", NOON - 5 * HOUR)
    together(subscriber.index, old)
    subscriber.watch()
    together(subscriber.index, old, told("port", NOON))
    subscriber.check()
    assert subscriber.messages() == []
    together(subscriber.index, old, labelled(told("pier", NOON + HOUR), "on_record", "Her agent confirmed it."))
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.news() == ["On the record: “Her agent confirmed it.” (pier)"]


def test_clusters_that_become_one_are_not_told_again(subscriber: Subscriber) -> None:
    subscriber.watch()
    first, second = told("quay"), told("port", NOON + MINUTE)
    subscriber.index.put([first, second])
    subscriber.check()
    assert len(subscriber.titles()[0]) == 2
    together(subscriber.index, second, first)
    subscriber.check(NOON + 2 * HOUR)
    assert [alert for message in subscriber.messages()[1:] for alert in message["alerts"] if not alert["update"]] == []
    subscriber.check(NOON + 3 * HOUR)
    assert len(subscriber.messages()) <= 2


def test_a_pace_leaves_time_between_messages(subscriber: Subscriber) -> None:
    subscriber.watch(pace="daily")
    subscriber.index.put([told("quay")])
    subscriber.check()
    subscriber.index.put([told("port", NOON + HOUR)])
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.titles() == [["quay tells"]]
    subscriber.check(NOON + 12 * HOUR)
    assert subscriber.titles() == [["quay tells"], ["port tells"]]


def test_a_watch_that_is_paused_or_has_digests_tells_nothing(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.watch("daily-boat", pace="digest")
    pause_watch(subscriber.index, "harbour")
    subscriber.index.put([told("quay")])
    assert subscriber.check().told == 0
    resume_watch(subscriber.index, "harbour", NOON + 2 * HOUR)
    subscriber.index.put([told("port", NOON + 3 * HOUR)])
    subscriber.check(NOON + 4 * HOUR)
    assert subscriber.titles() == [["port tells"]]


@pytest.mark.usefixtures("small_gazetteer")
def test_a_watch_that_cannot_be_read_does_not_stop_the_others(subscriber: Subscriber) -> None:
    subscriber.watch("broken", query="celebrity:nobody")
    subscriber.watch()
    subscriber.index.put([told("quay")])
    account = subscriber.check()
    assert account.told == 1
    assert "broken: the query" in account.faults[0]


def test_a_round_for_some_watches_is_for_them_only(subscriber: Subscriber, index: Index) -> None:
    subscriber.watch()
    subscriber.watch("other")
    index.put([told("quay")])
    index.refresh()
    assert check_watches(index, subscriber.config, NOON + HOUR, ["other"]).watches == 1
    assert len(subscriber.messages("other")) == 1
    assert len(subscriber.messages()) == 0
    with pytest.raises(UnknownWatch):
        check_watches(index, subscriber.config, NOON, ["nobody"])


def test_a_preview_writes_and_sends_nothing(subscriber: Subscriber, index: Index) -> None:
    subscriber.watch()
    index.put([told("quay")])
    index.refresh()
    before = index.list_entries("alert")
    (message,) = preview(index, subscriber.config, NOON + HOUR)
    assert message.subject == "harbour: quay tells"
    assert index.list_entries("alert") == before
    assert subscriber.messages() == []


def test_a_watch_that_is_removed_and_added_again_begins_anew(subscriber: Subscriber, index: Index) -> None:
    subscriber.watch()
    index.put([told("quay")])
    subscriber.check()
    remove_watch(index, "harbour")
    subscriber.watch(since=NOON + 2 * HOUR)
    assert subscriber.check(NOON + 3 * HOUR).told == 0
    assert index.list_entries("alert") != ()
