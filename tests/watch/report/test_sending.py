"""Watches with the pace "weekly", which send a coverage report."""

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest

from aggregator.errors import BadInput
from aggregator.watch import Watch
from aggregator.watch.checks import preview, send_test
from aggregator.watch.report.sending import check_weekly, delivery_log
from tests.support.durations import DAY, HOUR, MINUTE
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON, ODALYS, PEOPLE, TAVIAN
from tests.support.watches import Subscriber, mail_settings, make_outlet_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")
MONDAY = datetime(2026, 11, 23, 8, tzinfo=UTC)
HEADLINE = "Odalys Merrowick opens a bakery"
BOTH = "Odalys Merrowick OR Tavian Brightwater"


@pytest.fixture(autouse=True)
def stories(subscriber: Subscriber) -> None:
    subscriber.config.people_file.write_text(PEOPLE, encoding="utf-8")
    subscriber.index.put([
        make_outlet_story("quay", title=HEADLINE), make_outlet_story("port", people=(ODALYS,)),
        make_outlet_story("dock", NOON - 7 * DAY), make_outlet_story("pier", MONDAY - HOUR),
    ])  # fmt: skip


def list_story_counts(message: Any) -> list[tuple[str, int]]:
    return [(person["id"], person["totals"]["stories"]) for person in message["report"]["people"]]


def test_the_report_of_the_week_before_is_sent_once_each_monday(subscriber: Subscriber) -> None:
    subscriber.watch(query=BOTH, pace="weekly")
    times = (NOON, MONDAY - MINUTE, MONDAY, MONDAY + DAY, MONDAY + 9 * DAY)  # the last after an outage
    assert [subscriber.check(now).delivered for now in times] == [0, 0, 1, 0, 1]
    first, second = subscriber.messages()
    assert first["subject"] == "Coverage of Odalys Merrowick and Tavian Brightwater, 16 to 22 November 2026"
    assert first["type"] == "report"
    assert list_story_counts(first) == [(ODALYS.id, 2), (TAVIAN.id, 1)]
    assert list_story_counts(second) == [(ODALYS.id, 1), (TAVIAN.id, 1)]


def test_the_rest_of_the_query_limits_the_report_and_a_test_sends_it(subscriber: Subscriber) -> None:
    watch = subscriber.watch(query="Odalys Merrowick site:quay", pace="weekly")
    subscriber.index.refresh()
    assert [error for _, error in send_test(subscriber.index, subscriber.config, watch, MONDAY)] == [""]
    (message,) = subscriber.messages()
    assert message["subject"][:15] == "[test] Coverage"
    assert message["type"] == "test"
    assert list_story_counts(message) == [(ODALYS.id, 1)]
    (dry_run,) = preview(subscriber.index, subscriber.config, MONDAY)
    assert f"[test] {dry_run.subject}" == message["subject"]


def test_a_failed_mail_is_reported_and_retried(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.watch(query=BOTH, pace="weekly", channels=("mail:ada@example.org",))
    settings = {**mail_settings(mailbox), "web_address": "https://news.example"}
    mailbox.data_error = "451 Try later"
    assert "not sent to mail:ada@example.org" in subscriber.check(MONDAY, **settings).faults[0]
    mailbox.data_error = ""
    assert [subscriber.check(MONDAY + delay, **settings).delivered for delay in (MINUTE, HOUR, DAY)] == [0, 1, 0]
    for part in (mailbox.mails[0].get_body((subtype,)) for subtype in ("plain", "html")):
        assert HEADLINE in part.get_content()  # type: ignore[union-attr]
        assert "https://news.example/unsubscribe/" in part.get_content()  # type: ignore[union-attr]


def test_a_report_needs_a_recipient(subscriber: Subscriber) -> None:
    watch = Watch("clients", BOTH, ("feed",), NOON, "weekly")
    with pytest.raises(BadInput, match="a feed has no weekly report"):
        check_weekly(watch)


@pytest.mark.parametrize(
    ("query", "first_item"),
    [
        (f"about:{ODALYS.id} OR celebrity:{TAVIAN.id}", "Odalys Merrowick"),
        ("Odalys Merrowick site:quay", "This report counts only "),
    ],
)
def test_a_report_states_its_condition_unless_the_query_only_lists_people(
    subscriber: Subscriber, query: str, first_item: str
) -> None:
    subscriber.watch(query=query, pace="weekly")
    subscriber.index.refresh()
    (message,) = preview(subscriber.index, subscriber.config, MONDAY)
    assert message.headlines[0].title.startswith(first_item)


def test_a_watch_added_on_monday_morning_waits_for_the_next_monday(subscriber: Subscriber) -> None:
    subscriber.watch(query=BOTH, pace="weekly", since=MONDAY)
    assert subscriber.check(MONDAY + HOUR).delivered == 0


def test_the_feed_of_a_weekly_watch_gets_no_report(subscriber: Subscriber) -> None:
    subscriber.watch(query=BOTH, pace="weekly", channels=("feed", f"file:{subscriber.folder}"))
    assert subscriber.check(MONDAY).delivered == 1


def test_weekly_reports_and_digests_have_separate_delivery_logs(subscriber: Subscriber) -> None:
    watch = subscriber.watch(pace="digest")
    assert delivery_log(subscriber.index, watch, "feed").series == "harbour"
    assert delivery_log(subscriber.index, replace(watch, pace="weekly"), "feed").series == "harbour:weekly"
