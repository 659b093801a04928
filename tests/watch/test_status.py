"""What the pages say about deliveries, and how many logins they take."""

from aggregator.watch.status import DeliverySummary, load_deliveries
from tests.support.digest_series import send_all_due
from tests.support.durations import HOUR
from tests.support.mail import PASSWORD, USER, Mailbox
from tests.support.newsroom import NOON
from tests.support.watches import Subscriber, mail_settings, make_digest_service, make_outlet_story

CHANNELS = ("mail:ada@example.org", "mail:bo@example.org", "feed")


def test_an_alert_counts_as_delivered_once_a_mail_has_gone_out(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.watch(channels=CHANNELS)
    subscriber.index.put([make_outlet_story("quay")])
    mailbox.data_error = "451 Try later"
    subscriber.check(NOON + HOUR, **mail_settings(mailbox))
    assert load_deliveries(subscriber.index, "ada") == DeliverySummary(None, ("harbour",))
    mailbox.data_error = ""
    subscriber.check(NOON + 2 * HOUR, **mail_settings(mailbox))
    summary = load_deliveries(subscriber.index, "ada")
    assert summary.failing == ()
    assert summary.last_delivered is not None
    assert summary.last_delivered >= NOON + 2 * HOUR


def test_the_failures_of_a_private_watch_are_shown_only_to_its_owner(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.watch(channels=CHANNELS, pace="digest", owner="ada", is_private=True)
    subscriber.index.put([make_outlet_story("quay")])
    mailbox.data_error = "451 Try later"
    list(send_all_due(make_digest_service(subscriber, mailbox=mailbox)))
    assert load_deliveries(subscriber.index, "ada").failing == ("harbour",)
    assert load_deliveries(subscriber.index, "bo").failing == ()


def test_a_check_and_a_round_of_digests_log_in_once_each(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.watch("first", channels=CHANNELS)
    subscriber.watch("second", channels=CHANNELS)
    subscriber.watch("third", channels=CHANNELS, pace="digest")
    subscriber.index.put([make_outlet_story("quay")])
    settings = mail_settings(mailbox) | {"mail_user": USER, "mail_password": PASSWORD}
    subscriber.check(**settings)
    assert (len(mailbox.raw), len(mailbox.logins)) == (4, 1)
    list(send_all_due(make_digest_service(subscriber, **settings)))
    assert (len(mailbox.raw), len(mailbox.logins)) == (7, 2)
