from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest

from aggregator.clusters.threads.records import MERGES
from aggregator.errors import BadInput, UnknownWatch
from aggregator.index import Index
from aggregator.model import Absence, Notice, Story
from aggregator.watch import pause_watch, remove_watch, resume_watch
from aggregator.watch.checks import check_watches, preview, send_test
from aggregator.watch.state import ClaimedWatch
from tests.support.digests import with_evidence
from tests.support.durations import DAY, HOUR, MINUTE
from tests.support.mail import Mailbox, make_mail_config
from tests.support.newsroom import NOON, make_full_story
from tests.support.watches import Subscriber, mail_settings, make_credits, make_outlet_story, store_as_event


def test_a_new_watch_does_not_report_older_stories(subscriber: Subscriber) -> None:
    subscriber.index.put([make_outlet_story("quay", NOON - 2 * HOUR), make_outlet_story("port", NOON)])
    subscriber.watch()
    result = subscriber.check()
    assert subscriber.titles() == [["port tells"]]
    assert result.watches == 1
    assert result.told == 1
    assert result.delivered == 1
    assert result.failed == 0
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.titles() == [["port tells"]]


def test_a_story_counts_as_new_by_its_first_seen_time(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([
        make_outlet_story("quay", NOON, published=NOON - DAY),  # discovered late
        make_outlet_story("port", NOON, published=None),
        make_outlet_story("pier", NOON, published=NOON + DAY),  # the site's clock is wrong
        make_outlet_story("dock", NOON, published=NOON - 30 * DAY),  # from the site's archive
    ])  # fmt: skip
    subscriber.check()
    assert sorted(subscriber.titles()[0]) == ["pier tells", "port tells", "quay tells"]


def test_a_story_indexed_late_is_reported_unless_it_is_days_old(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.check(NOON + DAY)
    subscriber.index.put([make_outlet_story("quay", NOON)])  # from the archive, after an outage
    subscriber.check(NOON + DAY + HOUR)
    assert subscriber.titles() == [["quay tells"]]
    subscriber.index.put([make_outlet_story("port", NOON)])
    subscriber.check(NOON + 3 * DAY)
    assert subscriber.titles() == [["quay tells"]]


def test_duplicates_and_other_stories_of_an_event_are_reported_once(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([
        make_full_story("a", title="Quay tells"),
        make_full_story("a", site="harbourpost", title="Harbour tells", fetched=NOON + MINUTE),
    ])  # fmt: skip
    subscriber.check()
    subscriber.index.put([make_full_story("a", site="pier", title="Pier tells", fetched=NOON + HOUR)])
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.titles() == [["Quay tells"]]
    assert subscriber.messages()[0]["alerts"][0]["outlets"] == 2


def test_several_events_share_a_message_ordered_by_number_of_outlets(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([make_outlet_story("quay")])
    store_as_event(subscriber.index, make_outlet_story("port"), make_outlet_story("pier", NOON + MINUTE))
    subscriber.check()
    assert subscriber.titles() == [["port tells", "quay tells"]]
    assert subscriber.messages()[0]["subject"] == "harbour: 2 events: port tells"


def test_many_events_are_split_across_messages_without_loss(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([make_outlet_story(f"site{n:02}") for n in range(50)])
    subscriber.check()
    assert [len(titles) for titles in subscriber.titles()] == [12, 12, 12]
    subscriber.check(NOON + 2 * HOUR)
    all_titles = [title for titles in subscriber.titles() for title in titles]
    assert len(all_titles) == 50
    assert len(set(all_titles)) == 50


def test_a_reported_event_is_repeated_only_for_a_new_development(subscriber: Subscriber) -> None:
    subscriber.watch()
    store_as_event(subscriber.index, make_outlet_story("quay"), make_outlet_story("port", NOON + MINUTE))
    subscriber.check()
    follower = make_outlet_story("pier", NOON + HOUR)
    store_as_event(subscriber.index, make_outlet_story("quay"), make_outlet_story("port", NOON + MINUTE), follower)
    subscriber.check(NOON + 2 * HOUR)
    assert len(subscriber.messages()) == 1  # it came later and has no source of its own
    denial = with_evidence(make_outlet_story("dock", NOON + 2 * HOUR), "denial", "She denied it.")
    store_as_event(subscriber.index, make_outlet_story("quay"), denial)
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


def test_a_story_with_its_own_sources_is_an_update_only_if_its_headline_is_new(subscriber: Subscriber) -> None:
    subscriber.watch()
    first = make_outlet_story("quay", title="Odalys Merrowick tells fans that she is selling her house")
    store_as_event(subscriber.index, first)
    subscriber.check()
    store_as_event(
        subscriber.index,
        first,
        with_own_source(make_outlet_story("pier", NOON + HOUR), "Odalys Merrowick is selling her house"),
    )
    assert subscriber.check(NOON + 2 * HOUR).told == 0
    title = "Odalys Merrowick sells her house to a lighthouse keeper from Norway"
    store_as_event(subscriber.index, first, with_own_source(make_outlet_story("port", NOON + 2 * HOUR), title))
    subscriber.check(NOON + 3 * HOUR)
    assert subscriber.news() == [f"“{title}” (port)"]
    assert subscriber.messages()[-1]["subject"] == f"harbour: update: {title}"


@pytest.mark.parametrize(
    "title",
    ["Odalys Merrowick postpones her harbour concert in May", "Odalys Merrowick sued over her harbour concert in May"],
)
def test_a_reversal_or_a_major_happening_is_an_update_once(subscriber: Subscriber, title: str) -> None:
    subscriber.watch()
    first = make_outlet_story("quay", title="Odalys Merrowick tells of her harbour concert in May")
    store_as_event(subscriber.index, first)
    subscriber.check()
    store_as_event(subscriber.index, first, make_outlet_story("port", NOON + HOUR, title=title))
    subscriber.check(NOON + 2 * HOUR)
    store_as_event(subscriber.index, first, make_outlet_story("pier", NOON + 2 * HOUR, title=f"Singer {title}"))
    subscriber.check(NOON + 3 * HOUR)
    assert subscriber.titles() == [[first.title], [title]]


def test_promotions_are_reported_only_on_request_and_history_never(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.watch("adverts", query="is:promotion")
    subscriber.watch("archive", query="is:history")
    subscriber.index.put(
        [
            make_outlet_story("quay"),
            make_outlet_story("shop", promotion="sponsored"),
            make_outlet_story("attic", is_history=True),
        ]
    )
    subscriber.check()
    assert subscriber.titles("harbour") == [["quay tells"]]
    assert subscriber.titles("adverts") == [["shop tells"]]
    assert subscriber.titles("archive") == []


def test_a_watch_can_follow_a_happening(subscriber: Subscriber) -> None:
    subscriber.watch(query="happening:lawsuit")
    subscriber.index.put(
        [make_outlet_story("quay"), make_outlet_story("port", title="Odalys Merrowick sued by her landlord")]
    )
    subscriber.check()
    assert subscriber.titles() == [["Odalys Merrowick sued by her landlord"]]


def test_a_watch_follows_its_thread_and_its_event_through_a_merge(subscriber: Subscriber) -> None:
    first, second, later = (
        make_outlet_story("quay", NOON - DAY),
        make_outlet_story("port", NOON - DAY),
        make_outlet_story("pier"),
    )
    subscriber.index.put([first, second])
    subscriber.watch("thread", query="thread:ferry")
    subscriber.watch("event", query=f"cluster:{second.id}")
    MERGES.put(subscriber.index, "ferry", "harbour")
    store_as_event(
        subscriber.index, first, second, with_evidence(make_outlet_story("dock"), "denial", "She denied it.")
    )
    subscriber.index.load([replace(later, cluster=later.id, thread="harbour")])
    subscriber.check()
    assert subscriber.titles("thread") == [["pier tells"]]
    assert subscriber.titles("event") == [["dock tells"]]


def test_a_clock_that_was_years_ahead_does_not_stop_the_alerts(subscriber: Subscriber) -> None:
    future = NOON + 900 * DAY
    subscriber.watch(since=future - HOUR, pace="daily")
    subscriber.index.put([make_outlet_story("quay", future)])
    subscriber.check(future)
    subscriber.check(NOON)
    subscriber.index.put([make_outlet_story("port", NOON + HOUR)])
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.titles() == [["quay tells"], ["port tells"]]


def test_a_credit_added_to_a_reported_story_is_not_an_update(subscriber: Subscriber) -> None:
    subscriber.watch()
    first, second = make_outlet_story("quay"), make_outlet_story("port", NOON + HOUR)
    store_as_event(subscriber.index, first, second)
    subscriber.check(NOON + 2 * HOUR)
    follower = make_outlet_story("pier", NOON + 3 * HOUR)
    store_as_event(subscriber.index, first, replace(second, attributions=make_credits()), follower)  # reprocessed
    subscriber.check(NOON + 4 * HOUR)
    assert len(subscriber.messages()) == 1


def test_credits_between_outlets_are_not_an_update(subscriber: Subscriber) -> None:
    subscriber.watch()
    undated: dict[str, Any] = {"published": None}
    store_as_event(
        subscriber.index, make_outlet_story("quay", **undated), make_outlet_story("port", NOON + MINUTE, **undated)
    )
    subscriber.check()
    assert subscriber.messages()[0]["alerts"][0]["broke"] == ""
    crediting_stories = [
        make_outlet_story(site, NOON + HOUR, attributions=make_credits("quay")) for site in ("pier", "dock", "mole")
    ]
    store_as_event(subscriber.index, make_outlet_story("quay", **undated), *crediting_stories)
    assert subscriber.check(NOON + 2 * HOUR).told == 0


def test_a_correction_and_a_removal_are_each_reported_once(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check()
    notice = Notice("correction", "An earlier version named the wrong town.")
    corrected = make_outlet_story("quay", NOON + HOUR, first_seen=NOON, published=NOON, notices=(notice,))
    subscriber.index.put([corrected])
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.news() == ["quay corrected its story: An earlier version named the wrong town."]
    subscriber.index.put([replace(corrected, absences=(Absence(NOON + 2 * HOUR, "http 410"),))])
    subscriber.check(NOON + 3 * HOUR)
    assert subscriber.news() == ["quay took its story down"]
    assert subscriber.messages()[-1]["alerts"][0]["excerpt"] == ""
    subscriber.check(NOON + 5 * HOUR)
    assert len(subscriber.messages()) == 3


def test_a_story_removed_before_the_alert_is_sent_is_left_out(subscriber: Subscriber) -> None:
    subscriber.watch(quiet="10:00-13:00")
    subscriber.index.put([make_outlet_story("quay"), make_outlet_story("port")])
    assert subscriber.check(NOON).waiting == 1
    subscriber.index.put([replace(make_outlet_story("quay"), absences=(Absence(NOON + MINUTE, "http 410"),))])
    subscriber.check(NOON + HOUR)
    assert subscriber.titles() == [["port tells"]]


def test_quiet_hours_delay_alerts_in_the_time_zone_of_the_watch(subscriber: Subscriber) -> None:
    subscriber.watch(quiet="22:00-07:00", timezone="America/New_York", since=datetime(2026, 11, 1, 1, tzinfo=UTC))
    night = datetime(2026, 11, 1, 2, tzinfo=UTC)  # 22:00 in New York, on the night that daylight saving time ends
    subscriber.index.put([make_outlet_story("quay", night)])
    for hour in range(10):
        assert subscriber.check(night + hour * HOUR).waiting == 1
    assert subscriber.check(night + 10 * HOUR).told == 1  # 07:00 in New York


def test_an_event_older_than_the_watch_is_reported_only_for_a_new_development(subscriber: Subscriber) -> None:
    old = make_outlet_story("quay", NOON - 5 * HOUR)
    store_as_event(subscriber.index, old)
    subscriber.watch()
    store_as_event(subscriber.index, old, make_outlet_story("port", NOON))
    subscriber.check()
    assert subscriber.messages() == []
    store_as_event(
        subscriber.index,
        old,
        with_evidence(make_outlet_story("pier", NOON + HOUR), "on_record", "Her agent confirmed it."),
    )
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.news() == ["“Her agent confirmed it.” (pier)"]


def test_merged_clusters_are_not_reported_again(subscriber: Subscriber) -> None:
    subscriber.watch()
    first, second = make_outlet_story("quay"), make_outlet_story("port", NOON + MINUTE)
    subscriber.index.put([first, second])
    subscriber.check()
    assert len(subscriber.titles()[0]) == 2
    store_as_event(subscriber.index, second, first)
    subscriber.check(NOON + 2 * HOUR)
    assert [alert for message in subscriber.messages()[1:] for alert in message["alerts"] if not alert["update"]] == []
    subscriber.check(NOON + 3 * HOUR)
    assert len(subscriber.messages()) <= 2


def test_a_daily_watch_sends_one_message_a_day(subscriber: Subscriber) -> None:
    subscriber.watch(pace="daily")
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check()
    subscriber.index.put([make_outlet_story("port", NOON + HOUR)])
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.titles() == [["quay tells"]]
    subscriber.check(NOON + 12 * HOUR)
    assert subscriber.titles() == [["quay tells"], ["port tells"]]


def test_paused_watches_and_digest_watches_send_no_alerts(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.watch("daily-boat", pace="digest")
    pause_watch(subscriber.index, "harbour")
    subscriber.index.put([make_outlet_story("quay")])
    assert subscriber.check().told == 0
    resume_watch(subscriber.index, "harbour", NOON + 2 * HOUR)
    subscriber.index.put([make_outlet_story("port", NOON + 3 * HOUR)])
    subscriber.check(NOON + 4 * HOUR)
    assert subscriber.titles() == [["port tells"]]


@pytest.mark.usefixtures("small_gazetteer")
def test_a_watch_with_an_invalid_query_does_not_stop_the_others(subscriber: Subscriber) -> None:
    subscriber.watch("broken", query="celebrity:nobody")
    subscriber.watch()
    subscriber.index.put([make_outlet_story("quay")])
    result = subscriber.check()
    assert result.told == 1
    assert "broken: the query" in result.faults[0]


def test_a_check_can_be_limited_to_named_watches(subscriber: Subscriber, index: Index) -> None:
    subscriber.watch()
    subscriber.watch("other")
    index.put([make_outlet_story("quay")])
    index.refresh()
    assert check_watches(index, subscriber.config, NOON + HOUR, ["other"]).watches == 1
    assert len(subscriber.messages("other")) == 1
    assert len(subscriber.messages()) == 0
    with pytest.raises(UnknownWatch):
        check_watches(index, subscriber.config, NOON, ["nobody"])


def test_a_preview_writes_and_sends_nothing(subscriber: Subscriber, index: Index) -> None:
    subscriber.watch()
    index.put([make_outlet_story("quay")])
    index.refresh()
    before = index.list_entries("alert")
    (message,) = preview(index, subscriber.config, NOON + HOUR)
    assert message.subject == "harbour: quay tells"
    assert index.list_entries("alert") == before
    assert subscriber.messages() == []


def test_a_watch_that_is_removed_and_added_again_starts_afresh(subscriber: Subscriber, index: Index) -> None:
    subscriber.watch()
    index.put([make_outlet_story("quay")])
    subscriber.check()
    remove_watch(index, "harbour")
    subscriber.watch(since=NOON + 2 * HOUR)
    assert subscriber.check(NOON + 3 * HOUR).told == 0
    assert index.list_entries("alert") != ()


@pytest.mark.parametrize("fields", [{"pace": "digest"}, {"query": "title:nothing"}])
def test_a_preview_has_no_message_for_a_digest_watch_or_without_matches(subscriber: Subscriber, fields: Any) -> None:
    subscriber.watch(**fields)
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.index.refresh()
    assert list(preview(subscriber.index, subscriber.config, NOON + HOUR)) == []


def test_a_preview_has_the_id_of_the_next_real_message(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check()
    subscriber.index.put([make_outlet_story("port")])
    subscriber.index.refresh()
    (message,) = preview(subscriber.index, subscriber.config, NOON + 2 * HOUR)
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.messages()[-1]["id"] == message.id


def test_an_unconfirmed_recipient_gets_neither_alerts_nor_tests(subscriber: Subscriber, mailbox: Mailbox) -> None:
    channels = ("mail:ada@example.org",)
    watch = subscriber.watch(channels=channels, unconfirmed=channels)
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check(**mail_settings(mailbox))
    ((_, error),) = send_test(subscriber.index, make_mail_config(mailbox), watch, NOON)
    assert "has not confirmed" in error
    assert mailbox.raw == []


def test_alerts_that_do_not_fit_into_a_stored_bulletin_go_into_the_next(subscriber: Subscriber, monkeypatch) -> None:
    add = ClaimedWatch.add

    def add_if_small(claimed, outgoing):
        if len(outgoing.bulletin.alerts) > 2:
            raise BadInput("too large")
        return add(claimed, outgoing)

    monkeypatch.setattr(ClaimedWatch, "add", add_if_small)
    subscriber.watch()
    subscriber.index.put([make_outlet_story(f"site{n}") for n in range(3)])
    subscriber.check()
    assert [len(titles) for titles in subscriber.titles()] == [2, 1]
