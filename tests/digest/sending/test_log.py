"""The record of which digests a channel has received."""

from dataclasses import replace

import pytest

from aggregator.channels.message import Message, NotDelivered, Unsubscribed
from aggregator.digest.sending.log import FIRST_BACKOFF, MAX_AHEAD, SENDING_TIMEOUT, DigestAttempt, DigestLog
from aggregator.utils.store.holder import LeaseHolder
from tests.support.durations import DAY, MINUTE
from tests.support.newsroom import NOON

TODAY = NOON.date()
MESSAGE = Message("first", NOON, "digest", "A subject", "A text", "<p>A text", {})


@pytest.fixture
def log(index):
    return DigestLog(index, "digest", "mail:ada@example.org")


def start(log, message_id="first", day=TODAY, resend=False):
    return log.record_start(day, message_id, NOON, resend=resend, ignore_backoff=True)


@pytest.mark.parametrize(
    ("state", "age", "is_blocking"),
    [
        ("delivered", 30 * DAY, True),
        ("delivered", -MAX_AHEAD, True),
        ("delivered", -MAX_AHEAD - MINUTE, False),
        ("sending", SENDING_TIMEOUT - MINUTE, True),
        ("sending", SENDING_TIMEOUT, False),
        ("failed", FIRST_BACKOFF - MINUTE, True),
        ("failed", FIRST_BACKOFF, False),
    ],
)
def test_an_earlier_attempt_blocks_sending_depending_on_its_state_and_age(state, age, is_blocking):
    attempt = DigestAttempt(state, "id", NOON - age, failures=1)
    assert attempt.blocks_sending(NOON, resend=False, ignore_backoff=False) is is_blocking


def test_a_day_that_another_process_is_sending_cannot_be_started(log):
    assert start(log) == "first"
    assert start(log, "second") is None


@pytest.mark.parametrize(("state", "keeps_id"), [("failed", True), ("delivered", False)])
def test_a_retry_keeps_the_message_id_and_a_resend_does_not(log, state, keeps_id):
    start(log)
    log.record_end(TODAY, state, NOON)
    message_id = start(log, "first", resend=True)
    assert message_id
    assert (message_id == "first") is keeps_id


@pytest.mark.parametrize(("state", "is_sent"), [("failed", False), ("delivered", True)])
def test_the_end_of_an_attempt_is_recorded(log, state, is_sent):
    start(log)
    log.record_end(TODAY, state, NOON, first_day=TODAY - DAY)
    assert log.was_sent(TODAY, NOON) is is_sent
    assert log.was_sent(TODAY - DAY, NOON) is is_sent
    assert log.is_unfinished(TODAY) is not is_sent
    assert not log.is_unfinished(TODAY - DAY)
    assert log.is_failing() is not is_sent


def test_the_end_of_an_unknown_attempt_is_ignored(log):
    log.record_end(TODAY, "failed", NOON)
    assert not log.is_failing()


def test_the_first_unsent_day_follows_the_last_delivery_before_the_given_day(log):
    for days_ago, state in ((4, "delivered"), (2, "failed"), (0, "delivered")):
        start(log, day=TODAY - days_ago * DAY)
        log.record_end(TODAY - days_ago * DAY, state, NOON)
    assert log.first_unsent_day(TODAY, NOON) == TODAY - 3 * DAY


def test_a_write_that_conflicts_with_another_process_is_retried(log, index, monkeypatch):
    def fail_next_write():
        monkeypatch.setattr(index, "put_entry", lambda *_: monkeypatch.undo())

    fail_next_write()
    start(log)
    assert log.is_unfinished(TODAY)
    fail_next_write()
    log.record_end(TODAY, "delivered", NOON)
    assert not log.is_unfinished(TODAY)


def test_a_process_that_loses_the_race_to_start_sends_nothing(log, index, monkeypatch):
    def let_other_process_start(*_):
        monkeypatch.undo()
        start(log)

    monkeypatch.setattr(index, "put_entry", let_other_process_start)
    assert start(log) is None


def test_a_user_can_retry_a_failed_digest_at_once():
    assert not DigestAttempt("failed", "id", NOON, failures=1).blocks_sending(NOON, resend=False, ignore_backoff=True)


def test_each_failure_doubles_the_backoff(log):
    for _ in range(2):
        start(log)
        log.record_end(TODAY, "failed", NOON)
    assert not log.should_send(TODAY, NOON + FIRST_BACKOFF, resend=False, ignore_backoff=False)
    assert log.should_send(TODAY, NOON + 2 * FIRST_BACKOFF, resend=False, ignore_backoff=False)


def test_a_message_is_recorded_before_it_is_sent_and_is_sent_once(log):
    states = []
    results = [
        log.send_once(TODAY, MESSAGE, NOON, lambda _: states.append(log.get_state(TODAY)), pytest.fail)
        for _ in range(2)
    ]
    assert results == [True, False]
    assert states == ["sending"]
    assert log.get_state(TODAY) == "delivered"


@pytest.mark.parametrize(("error", "expected"), [(NotDelivered("later"), []), (Unsubscribed("gone"), ["failed"])])
def test_a_failure_is_recorded_before_a_channel_that_wants_no_more_is_suspended(log, error, expected):
    def refuse(message):
        raise error

    states = []
    with pytest.raises(NotDelivered):
        log.send_once(TODAY, MESSAGE, NOON, refuse, lambda _: states.append(log.get_state(TODAY)))
    assert states == expected
    assert log.get_state(TODAY) == "failed"


def test_after_ctrl_c_the_next_try_sends_at_once_with_the_same_id(log):
    def interrupt(message):
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        log.send_once(TODAY, MESSAGE, NOON, interrupt, pytest.fail)
    assert (log.was_sent(TODAY, NOON), log.is_failing(), log.is_unfinished(TODAY)) == (False, False, True)
    assert log.record_start(TODAY, "second", NOON, resend=False, ignore_backoff=False) == "first"
    assert start(log) is None


def test_ctrl_c_does_not_end_the_attempt_of_a_process_that_has_taken_over(log):
    def hang_and_interrupt(message):
        log.record_start(TODAY, "second", NOON + SENDING_TIMEOUT, resend=False, ignore_backoff=True)
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        log.send_once(TODAY, MESSAGE, NOON, hang_and_interrupt, pytest.fail)
    assert log.get_attempt(TODAY).is_in_progress(NOON + SENDING_TIMEOUT)


@pytest.mark.parametrize(
    ("changes", "is_in_progress"), [({}, True), ({"started": "1"}, False), ({"started": "1", "namespace": "far"}, True)]
)
def test_an_attempt_ends_with_its_process_if_that_ran_on_this_machine(changes, is_in_progress):
    attempt = DigestAttempt("sending", "id", NOON, sender=replace(LeaseHolder.current(), **changes))
    assert attempt.is_in_progress(NOON) is is_in_progress
