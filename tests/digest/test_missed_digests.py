"""The next digest covers the days whose digests a channel has missed."""

from datetime import date
from pathlib import Path
from typing import Any

import pytest

from aggregator.channels import parse_channel
from aggregator.digest.delivery import send_digest
from aggregator.digest.editing.edits import DigestEdits, update_edits
from aggregator.digest.service import DigestService
from tests.support.digest_series import send_all_due
from tests.support.durations import DAY, HOUR
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON
from tests.support.watches import NEXT_MORNING, Subscriber, make_digest_service, make_outlet_story, store_as_event

FRIDAY = date(2026, 11, 20)  # the day of NOON


def publish(subscriber: Subscriber, **days_after_friday: int) -> None:
    subscriber.index.put([make_outlet_story(site, NOON + days * DAY) for site, days in days_after_friday.items()])


def make_service_for_morning_after(
    subscriber: Subscriber, days_after_friday: int, *other_folders: Path
) -> DigestService:
    channels = tuple(f"file:{folder}" for folder in (subscriber.folder, *other_folders))
    return make_digest_service(subscriber, NEXT_MORNING + days_after_friday * DAY, digest_to=channels)


def run_job(subscriber: Subscriber, *days_after_friday: int) -> None:
    for days in days_after_friday:
        list(send_all_due(make_service_for_morning_after(subscriber, days)))


def list_digests(subscriber: Subscriber, series: str = "digest") -> list[Any]:
    return [message["digest"] for message in subscriber.messages(series)]


def list_lead_outlets(subscriber: Subscriber, series: str = "digest") -> list[set[str]]:
    return [{event["lead"]["outlet"] for event in digest["events"]} for digest in list_digests(subscriber, series)]


def test_skipped_days_are_in_the_next_digest_and_in_no_later_one(subscriber: Subscriber) -> None:
    publish(subscriber, fri=0, sat=1, sun=2, mon=3, tue=4)
    run_job(subscriber, 0, 3, 3, 4)
    assert list_lead_outlets(subscriber) == [{"fri"}, {"sat", "sun", "mon"}, {"tue"}]
    assert [digest["first_day"] for digest in list_digests(subscriber)] == [None, "2026-11-21", None]


def test_the_mail_names_the_days_that_it_covers(subscriber: Subscriber, mailbox: Mailbox) -> None:
    publish(subscriber, fri=0, sat=1, sun=2)
    for days in (0, 2):
        list(send_all_due(make_digest_service(subscriber, NEXT_MORNING + days * DAY, mailbox)))
    for part in mailbox.mails[-1].iter_parts():
        assert "Saturday, 21 November 2026 to Sunday, 22 November 2026" in part.get_content()
        assert "since the last one that was sent" in part.get_content()


def test_skipped_days_are_sent_even_if_the_days_around_them_are_empty(subscriber: Subscriber) -> None:
    publish(subscriber, sat=1)
    run_job(subscriber, 0, 3)
    assert list_lead_outlets(subscriber) == [{"sat"}]


def test_a_new_channel_starts_with_one_day(subscriber: Subscriber, tmp_path: Path) -> None:
    publish(subscriber, fri=0, sat=1, sun=2)
    run_job(subscriber, 0)
    list(send_all_due(make_service_for_morning_after(subscriber, 2, tmp_path / "new")))
    assert list_lead_outlets(Subscriber(subscriber.index, subscriber.config, tmp_path / "new")) == [{"sun"}]
    assert list_lead_outlets(subscriber)[-1] == {"sat", "sun"}


def test_days_that_could_not_be_delivered_arrive_once(subscriber: Subscriber, mailbox: Mailbox) -> None:
    publish(subscriber, fri=0, sat=1, sun=2, mon=3)
    mailbox.data_error = "451 later"
    for days in range(4):
        list(send_all_due(make_digest_service(subscriber, NEXT_MORNING + days * DAY, mailbox)))
    mailbox.data_error = ""
    for hours in (1, 2):
        list(send_all_due(make_digest_service(subscriber, NEXT_MORNING + 3 * DAY + hours * HOUR, mailbox)))
    text = "".join(next(mail.iter_parts()).get_content() for mail in mailbox.mails)
    assert [text.count(f"{site} tells") for site in ("fri", "sat", "sun", "mon")] == [1, 1, 1, 1]


def test_a_story_that_arrives_after_its_day_was_stored_waits_for_the_next_digest(subscriber: Subscriber) -> None:
    publish(subscriber, fri=0, sat=1, sun=2)
    run_job(subscriber, 0)
    for days in (1, 2):
        make_service_for_morning_after(subscriber, 2).get_digest(FRIDAY + days * DAY)
    publish(subscriber, late=1)
    run_job(subscriber, 2, 3)
    assert list_lead_outlets(subscriber)[1:] == [{"sat", "sun"}, {"late"}]


def test_an_event_that_the_editor_dropped_on_a_skipped_day_stays_out(subscriber: Subscriber) -> None:
    publish(subscriber, fri=0, sat=1, sun=2)
    unwanted = make_outlet_story("unwanted", NOON + DAY)
    store_as_event(subscriber.index, unwanted)
    subscriber.index.refresh()
    update_edits(subscriber.index, FRIDAY + DAY, lambda edits: edits.drop(unwanted.id))
    run_job(subscriber, 0, 2)
    assert list_lead_outlets(subscriber)[-1] == {"sat", "sun"}


def test_the_edits_of_the_later_day_win() -> None:
    edits = DigestEdits(pinned=("a",), dropped=("b",)).followed_by(DigestEdits(pinned=("b",), dropped=("a",)))
    assert edits.pinned == ("b",)
    assert edits.dropped == ("a",)


def test_an_older_day_requested_by_a_user_is_sent_alone(subscriber: Subscriber) -> None:
    publish(subscriber, fri=0, sat=1, sun=2)
    run_job(subscriber, 0)
    list(
        send_digest(
            make_service_for_morning_after(subscriber, 5),
            FRIDAY + 2 * DAY,
            [parse_channel(f"file:{subscriber.folder}")],
        )
    )
    assert list_lead_outlets(subscriber)[-1] == {"sun"}


def test_a_watch_catches_up_only_since_it_was_resumed(subscriber: Subscriber) -> None:
    subscriber.watch(pace="digest", since=NOON + 2 * DAY)
    publish(subscriber, fri=0, sat=1, sun=2, mon=3)
    run_job(subscriber, 0, 3)
    assert list_lead_outlets(subscriber, "harbour")[-1] == {"sun", "mon"}


@pytest.mark.parametrize(("again", "expected"), [(False, {"sat", "sun"}), (True, {"sun"})])
def test_yesterdays_digest_includes_missed_days_unless_it_is_sent_again(
    subscriber: Subscriber, again: bool, expected: set[str]
) -> None:
    publish(subscriber, fri=0, sat=1, sun=2)
    run_job(subscriber, 0)
    channels = [parse_channel(f"file:{subscriber.folder}")]
    list(send_digest(make_service_for_morning_after(subscriber, 2), FRIDAY + 2 * DAY, channels, again=again))
    assert list_lead_outlets(subscriber)[-1] == expected


def test_a_stored_digest_keeps_its_length_and_omitted_events_do_not_return(subscriber: Subscriber) -> None:
    publish(subscriber, quay=0, pier=0, dock=0, sat=1)
    make_digest_service(subscriber, digest_events=2).get_digest(FRIDAY)
    run_job(subscriber, 0, 1)
    assert [len(outlets) for outlets in list_lead_outlets(subscriber)] == [2, 1]
