import logging
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from smtplib import SMTP
from typing import Any

import pytest

from aggregator.channels import Sender
from aggregator.channels.mail import MailServer
from aggregator.index import Index, open_index
from aggregator.watch import remove_watch, resume_watch, signing_keys, state, update_watch
from aggregator.watch.checks import check_watches
from aggregator.watch.state import CLAIM_TIMEOUT, ClaimedWatch, load_bulletins, suspended_channels
from aggregator.watch.store import get_feed_secret
from tests.support.durations import DAY, HOUR, MINUTE
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON
from tests.support.watches import Killed, Subscriber, mail_settings, make_outlet_story
from tests.support.webhooks import WebhookReceiver


def list_webhook_ids(hook: WebhookReceiver) -> list[str]:
    return [headers["webhook-id"] for headers, _ in hook.requests]


def test_a_failed_webhook_is_retried_with_backoff_and_the_same_id(
    subscriber: Subscriber, hook: WebhookReceiver
) -> None:
    subscriber.watch(channels=(hook.url,))
    hook.statuses = [500, 503, 429, 404, 502, 204]
    subscriber.index.put([make_outlet_story("quay")])
    results = [subscriber.check(NOON + n * MINUTE, webhook_private_hosts=(hook.host,)) for n in range(40)]
    assert [hook.requests[0][1]] * 6 == [body for _, body in hook.requests]  # the same bytes each time
    assert len(set(list_webhook_ids(hook))) == 1
    # The delay doubles each time: 1, 2, 4, 8, 16 minutes.
    assert [n for n, result in enumerate(results) if result.failed or result.delivered] == [0, 1, 3, 7, 15, 31]
    assert sum(result.delivered for result in results) == 1


def test_an_alert_is_mailed_as_text_and_html(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.watch(channels=("mail:ada@example.org",), timezone="Europe/Paris")
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check(**mail_settings(mailbox), web_address="https://news.example/")
    (mail,) = mailbox.mails
    assert mail["Subject"] == "harbour: quay tells"
    text, html = (part.get_content() for part in mail.iter_parts())
    assert "quay tells\r\nquay, 20 November, 13:00\r\n" in text
    assert "https://www.quay.example/celebrity/news" in text
    assert "https://news.example/clusters/" in text
    assert 'style="' in html
    assert "prefers-color-scheme: dark" in html


def crash_during_check(
    subscriber: Subscriber, monkeypatch: pytest.MonkeyPatch, step: Callable[..., Any], name: str, now: datetime
) -> None:
    """Run a check with `name` replaced by a step that raises Killed, and without releasing the claim."""
    with monkeypatch.context() as patched:
        patched.setattr(ClaimedWatch, "release", lambda _: None)
        patched.setattr(f"aggregator.watch.{name}", step)
        with pytest.raises(Killed):
            subscriber.check(now)


def test_a_message_sent_but_not_recorded_is_resent_with_the_same_id(
    subscriber: Subscriber, monkeypatch: pytest.MonkeyPatch
) -> None:
    subscriber.watch()
    subscriber.index.put([make_outlet_story("quay")])
    send = Sender.send

    def send_and_crash(*arguments: Any) -> None:
        send(*arguments)
        raise Killed

    crash_during_check(subscriber, monkeypatch, send_and_crash, "bulletin_delivery.Sender.send", NOON + HOUR)
    assert subscriber.check(NOON + HOUR + MINUTE).busy == 1  # the claim of the dead process has not expired yet
    assert subscriber.check(NOON + HOUR + CLAIM_TIMEOUT + MINUTE).delivered == 1
    first, second = subscriber.messages()
    assert first == second
    assert subscriber.check(NOON + 3 * HOUR).delivered == 0


@pytest.mark.parametrize("step", ["state.ClaimedWatch.add", "state.ClaimedWatch.update_state"])
def test_a_crash_while_storing_a_bulletin_neither_loses_nor_duplicates_it(
    subscriber: Subscriber, monkeypatch: pytest.MonkeyPatch, step: str
) -> None:
    subscriber.watch()
    subscriber.index.put([make_outlet_story("quay"), make_outlet_story("port")])

    def crash(*_: Any) -> None:
        raise Killed

    crash_during_check(subscriber, monkeypatch, crash, step, NOON + HOUR)
    subscriber.index.put([make_outlet_story("pier", NOON + HOUR)])
    subscriber.check(NOON + HOUR + CLAIM_TIMEOUT + MINUTE)
    subscriber.check(NOON + 3 * HOUR)
    assert sorted(title for titles in subscriber.titles() for title in titles) == [
        "pier tells",
        "port tells",
        "quay tells",
    ]
    assert len({message["id"] for message in subscriber.messages()}) == len(subscriber.messages())


def test_concurrent_checks_send_each_message_once(
    subscriber: Subscriber, tmp_path: Path, hook: WebhookReceiver
) -> None:
    for n in range(4):
        subscriber.watch(f"watch-{n}", channels=(hook.url,))
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.index.refresh()
    config = subscriber.config.model_copy(update={"webhook_private_hosts": (hook.host,)})
    indexes = [open_index(f"embedded:{tmp_path / 'index'}") for _ in range(4)]
    with ThreadPoolExecutor(4) as pool:
        results = list(pool.map(lambda index: check_watches(index, config, NOON + HOUR), indexes))
    for index in indexes:
        index.close()
    assert sum(result.delivered for result in results) == 4
    assert len(hook.requests) == 4
    assert len(set(list_webhook_ids(hook))) == 4


def test_a_process_that_lost_its_claim_stops_sending(subscriber: Subscriber, hook: WebhookReceiver) -> None:
    subscriber.watch(channels=(hook.url, f"file:{subscriber.folder}"))
    subscriber.index.put([make_outlet_story("quay")])

    def steal_claim() -> None:
        (entry,) = (entry for entry in subscriber.index.list_entries("alert") if entry.key == "harbour")
        subscriber.index.put_entry("alert", "harbour", {**entry.value, "holder": "another"}, entry.version)

    hook.on_request = steal_claim
    result = subscriber.check(webhook_private_hosts=(hook.host,))
    assert result.busy == 1
    assert len(hook.requests) == 1
    assert subscriber.messages() == []


def test_a_watch_removed_during_a_check_leaves_no_state(subscriber: Subscriber, hook: WebhookReceiver) -> None:
    subscriber.watch(channels=(hook.url, f"file:{subscriber.folder}"))
    subscriber.index.put([make_outlet_story("quay")])
    hook.on_request = lambda: remove_watch(subscriber.index, "harbour")
    assert subscriber.check(webhook_private_hosts=(hook.host,)).busy == 1
    assert subscriber.index.list_entries("alert") == ()
    assert subscriber.messages() == []


def test_a_failing_channel_is_suspended_after_three_days_and_retried_when_resumed(
    subscriber: Subscriber, hook: WebhookReceiver, caplog: pytest.LogCaptureFixture
) -> None:
    settings = {"webhook_private_hosts": (hook.host,)}
    subscriber.watch(channels=(hook.url, f"file:{subscriber.folder}"))
    hook.statuses = [500]
    subscriber.index.put([make_outlet_story("quay")])
    with caplog.at_level(logging.WARNING):
        results = [subscriber.check(NOON + HOUR + n * HOUR, **settings) for n in range(76)]
    (line,) = results[-1].parked
    assert line == f"harbour http://{hook.host}/…: {hook.host} responded with status 500"
    attempts = len(hook.requests)
    assert 70 <= attempts <= 76  # for three days
    assert "channel suspended watch=harbour" in caplog.text
    assert "key=secret" not in caplog.text
    assert subscriber.titles() == [["quay tells"]]  # the other channel received it
    hook.statuses = [204]
    subscriber.check(NOON + 4 * DAY, **settings)
    assert len(hook.requests) == attempts
    resume_watch(subscriber.index, "harbour", NOON + 4 * DAY)
    assert list(suspended_channels(subscriber.index)) == []
    assert subscriber.check(NOON + 4 * DAY + MINUTE, **settings).delivered == 1
    assert len(set(list_webhook_ids(hook))) == 1


def test_status_410_suspends_a_channel_at_once(subscriber: Subscriber, hook: WebhookReceiver) -> None:
    settings = {"webhook_private_hosts": (hook.host,)}
    subscriber.watch(channels=(hook.url,))
    hook.statuses = [410]
    subscriber.index.put([make_outlet_story("quay")])
    (line,) = subscriber.check(NOON + HOUR, **settings).parked
    assert "it wants no more messages" in line
    subscriber.check(NOON + DAY, **settings)
    assert len(hook.requests) == 1


def test_a_failing_channel_does_not_block_other_watches_or_channels(
    subscriber: Subscriber, hook: WebhookReceiver
) -> None:
    hook.statuses = [500]
    subscriber.watch("a", channels=(hook.url, f"file:{subscriber.folder}"))
    subscriber.watch("b")
    subscriber.index.put([make_outlet_story("quay")])
    result = subscriber.check(webhook_private_hosts=(hook.host,))
    assert result.failed == 1
    assert result.delivered == 2


def test_queued_messages_are_delivered_in_order(subscriber: Subscriber, hook: WebhookReceiver) -> None:
    settings = {"webhook_private_hosts": (hook.host,)}
    subscriber.watch(channels=(hook.url,))
    hook.statuses = [500, 500, 204]
    for n, site in enumerate(("quay", "port", "pier")):
        subscriber.index.put([make_outlet_story(site, NOON + n * HOUR)])
        subscriber.check(NOON + (n + 1) * HOUR, **settings)
    titles = [body["alerts"][0]["title"] for body in hook.bodies]
    assert titles == ["quay tells", "quay tells", "quay tells", "port tells", "pier tells"]


def test_each_watch_signs_webhooks_with_its_own_secret(subscriber: Subscriber, hook: WebhookReceiver) -> None:
    subscriber.watch("a", channels=(hook.url,))
    subscriber.watch("b", channels=(hook.url,))
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check(webhook_private_hosts=(hook.host,))
    assert get_feed_secret(subscriber.index, "a") != get_feed_secret(subscriber.index, "b")
    assert len({headers["webhook-signature"] for headers, _ in hook.requests}) == 2


def test_a_missing_mail_server_is_reported_with_the_settings_to_set(subscriber: Subscriber) -> None:
    subscriber.watch(channels=("mail:ada@example.org",))
    subscriber.index.put([make_outlet_story("quay")])
    assert subscriber.check().failed == 1
    (entry,) = (entry for entry in subscriber.index.list_entries("alert") if entry.key == "harbour")
    assert "MAIL_SERVER and MAIL_FROM are not set" in entry.value["health"][0]["error"]


def test_an_unreachable_mail_server_is_tried_once_per_check_and_suspends_no_channel(
    subscriber: Subscriber, mailbox: Mailbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    connections: list[str] = []
    connect = MailServer._connect

    def record_connection(server: MailServer) -> SMTP:
        connections.append(server.host)
        return connect(server)

    monkeypatch.setattr(MailServer, "_connect", record_connection)
    for name in ("a", "b", "c"):
        subscriber.watch(name, channels=("mail:ada@example.org",))
    subscriber.index.put([make_outlet_story("quay")])
    unreachable = {**mail_settings(mailbox), "mail_server": "smtp://127.0.0.1:1"}
    result = subscriber.check(**unreachable)
    assert result.failed == 3
    assert len(connections) == 1
    assert "no mail is sent: cannot connect or log in to the mail server 127.0.0.1:1" in result.faults[0]
    for hour in range(2, 20):
        result = subscriber.check(NOON + hour * HOUR, **unreachable)
    assert result.parked == ()
    assert subscriber.check(NOON + DAY, **mail_settings(mailbox)).delivered == 3


def test_the_number_of_stored_bulletins_is_limited(
    subscriber: Subscriber, index: Index, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(state, "MAX_BULLETINS", 7)
    subscriber.watch(channels=("feed",))
    start = NOON
    for n in range(12):
        index.put([make_outlet_story(f"site{n}", start + n * HOUR)])
        subscriber.check(start + n * HOUR + MINUTE)
    slots = load_bulletins(index, "harbour")
    assert [slot.outgoing.bulletin.number for slot in slots] == list(range(6, 13))
    assert len(index.list_entries("alert")) == 7 + 1


def test_a_removed_channel_is_not_retried(subscriber: Subscriber, hook: WebhookReceiver) -> None:

    hook.statuses = [500]
    subscriber.watch(channels=(hook.url, "feed"))
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check(webhook_private_hosts=(hook.host,))
    update_watch(subscriber.index, "harbour", lambda watch: replace(watch, channels=("feed",)))
    assert subscriber.check(NOON + 9 * HOUR, webhook_private_hosts=(hook.host,)).failed == 0


def test_each_new_receiver_gets_its_own_key_and_existing_receivers_keep_theirs(subscriber: Subscriber) -> None:
    first_url, second_url, third_url = (f"https://hooks.example/{name}" for name in ("one", "two", "three"))
    subscriber.watch(channels=(first_url, second_url))
    secret, key_for = get_feed_secret(subscriber.index, "harbour"), signing_keys(subscriber.index, "harbour")
    assert key_for(first_url) == secret
    assert len({key_for(first_url), key_for(second_url), key_for(third_url)}) == 3
    entry = subscriber.index.get_entry("watch", "harbour")
    assert entry is not None
    old_value = {name: value for name, value in entry.value.items() if name != "sharing"}
    assert subscriber.index.put_entry(
        "watch", "harbour", old_value, entry.version
    )  # in the format of an earlier release
    update_watch(subscriber.index, "harbour", lambda watch: replace(watch, channels=(first_url, second_url, third_url)))
    key_for = signing_keys(subscriber.index, "harbour")
    assert key_for(first_url) == secret
    assert key_for(second_url) == secret
    assert key_for(third_url) != secret


def test_a_success_resets_the_failures_of_a_channel(subscriber: Subscriber, hook: WebhookReceiver) -> None:
    subscriber.watch(channels=(hook.url,))
    hook.statuses = [500, 204]
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check(NOON, webhook_private_hosts=(hook.host,))
    (notice,) = subscriber.check(NOON, webhook_private_hosts=(hook.host,)).later
    assert "will be retried in 1 min" in notice
    assert subscriber.check(NOON + MINUTE, webhook_private_hosts=(hook.host,)).delivered == 1
    assert state.load_state(subscriber.index, "harbour").health == ()


def test_a_few_failures_over_many_days_do_not_suspend_a_channel(subscriber: Subscriber, hook: WebhookReceiver) -> None:
    subscriber.watch(channels=(hook.url,))
    hook.statuses = [500]
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check(NOON, webhook_private_hosts=(hook.host,))
    assert subscriber.check(NOON + 4 * DAY, webhook_private_hosts=(hook.host,)).parked == ()


def test_a_failure_recorded_by_a_wrong_clock_does_not_delay_the_retry(
    subscriber: Subscriber, hook: WebhookReceiver
) -> None:
    subscriber.watch(channels=(hook.url,))
    hook.statuses = [500, 204]
    subscriber.index.put([make_outlet_story("quay")])
    subscriber.check(NOON + DAY, webhook_private_hosts=(hook.host,))
    assert subscriber.check(NOON, webhook_private_hosts=(hook.host,)).delivered == 1
