"""What follows from a failed delivery of a digest or a weekly report."""

import pytest

from aggregator.channels.message import NotDelivered
from aggregator.digest.sending.log import DigestLog
from aggregator.watch.state import suspended_channels
from aggregator.watch.store import resume_watch
from tests.support.digest_series import send_all_due
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON
from tests.support.watches import NEXT_MORNING, make_digest_service, make_outlet_story


@pytest.fixture
def send_due(subscriber, hook):
    subscriber.index.put([make_outlet_story("quay")])

    def send(now, digest_to=()):
        service = make_digest_service(subscriber, now, webhook_private_hosts=(hook.host,), digest_to=digest_to)
        return [outcome.is_delivered for outcome in send_all_due(service)]

    return send


def test_a_digest_watch_suspends_a_webhook_that_is_gone_until_it_is_resumed(subscriber, hook, send_due):
    subscriber.watch(pace="digest", channels=(hook.url,))
    hook.statuses = [410, 204]
    assert send_due(NEXT_MORNING) == [False]
    assert send_due(NEXT_MORNING + 5 * HOUR) == []
    assert len(list(suspended_channels(subscriber.index))) == 1

    resume_watch(subscriber.index, "harbour", NEXT_MORNING + DAY)
    assert send_due(NEXT_MORNING + DAY)[0]
    assert len(hook.requests) == 2


def test_a_weekly_watch_suspends_a_webhook_that_is_gone(subscriber, hook):
    subscriber.watch(pace="weekly", channels=(hook.url,))
    hook.statuses = [410]
    for days in (7, 8, 14):
        result = subscriber.check(NOON + days * DAY, webhook_private_hosts=(hook.host,))
    assert (len(hook.requests), len(result.parked)) == (1, 1)


def test_a_channel_of_the_general_digest_is_never_suspended(hook, send_due):
    hook.statuses = [410, 204]
    assert send_due(NEXT_MORNING, digest_to=(hook.url,)) == [False]
    assert send_due(NEXT_MORNING + HOUR, digest_to=(hook.url,)) == [True]


def test_a_digest_waits_as_long_as_its_receiver_asks(subscriber):
    log, day = DigestLog(subscriber.index, "digest", "file:out"), NOON.date()
    log.record_start(day, "id", NOON, resend=False, ignore_backoff=False)
    log.record_failure(day, NotDelivered("too many requests", after_s=7200), NOON)
    assert not log.should_send(day, NOON + HOUR, resend=False, ignore_backoff=False)
    assert log.should_send(day, NOON + 2 * HOUR, resend=False, ignore_backoff=False)
