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
from aggregator.watch import get_secret, remove_watch, resume_watch, signing_keys, state, update_watch
from aggregator.watch.checks import check_watches
from aggregator.watch.state import CLAIM_TIMEOUT, ClaimedWatch, load_bulletins, suspended_channels
from tests.channels.conftest import Hook, Mailbox
from tests.newsroom import NOON
from tests.watch.conftest import DAY, HOUR, MINUTE, Subscriber, told


def by_mail(box: Mailbox) -> dict[str, Any]:
    return {
        "mail_server": f"smtp://127.0.0.1:{box.port}",
        "mail_from": "news@example.org",
        "mail_ca_certs": f"{box.ca}",
    }


def ids(hook: Hook) -> list[str]:
    return [headers["webhook-id"] for headers, _ in hook.got]


def test_a_receiver_that_fails_five_times_gets_the_message_the_sixth_time_by_one_id(
    subscriber: Subscriber, hook: Hook
) -> None:
    subscriber.watch(channels=(hook.url,))
    hook.statuses = [500, 503, 429, 404, 502, 204]
    subscriber.index.put([told("quay")])
    rounds = [subscriber.check(NOON + n * MINUTE, webhook_private_hosts=(hook.private,)) for n in range(40)]
    assert [hook.got[0][1]] * 6 == [body for _, body in hook.got]  # the same bytes each time
    assert len(set(ids(hook))) == 1
    # A pause is twice the one before: 1, 2, 4, 8, 16 minutes.
    assert [n for n, account in enumerate(rounds) if account.failed or account.delivered] == [0, 1, 3, 7, 15, 31]
    assert sum(account.delivered for account in rounds) == 1


def test_a_mail_of_an_alert_is_read_back(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.watch(channels=("mail:ada@example.org",), timezone="Europe/Paris")
    subscriber.index.put([told("quay")])
    subscriber.check(**by_mail(mailbox), web_address="https://news.example/")
    (mail,) = mailbox.mails
    assert mail["Subject"] == "harbour: quay tells"
    text, html = (part.get_content() for part in mail.iter_parts())
    assert "quay tells\r\nquay, 20 November, 13:00\r\n" in text
    assert "https://www.quay.example/celebrity/news" in text
    assert "https://news.example/clusters/" in text
    assert 'style="' in html
    assert "prefers-color-scheme: dark" in html


class Dies(BaseException):
    """The process is killed."""


def dying(
    subscriber: Subscriber, monkeypatch: pytest.MonkeyPatch, step: Callable[..., Any], name: str, now: datetime
) -> None:
    """A round whose process dies in a step, without letting go of anything."""
    with monkeypatch.context() as patched:
        patched.setattr(ClaimedWatch, "release", lambda _: None)
        patched.setattr(f"aggregator.watch.{name}", step)
        with pytest.raises(Dies):
            subscriber.check(now)


def test_what_was_sent_and_not_noted_is_sent_again_by_the_same_id(
    subscriber: Subscriber, monkeypatch: pytest.MonkeyPatch
) -> None:
    subscriber.watch()
    subscriber.index.put([told("quay")])
    send = Sender.send

    def sent_and_killed(*arguments: Any) -> None:
        send(*arguments)
        raise Dies

    dying(subscriber, monkeypatch, sent_and_killed, "delivery.Sender.send", NOON + HOUR)
    assert subscriber.check(NOON + HOUR + MINUTE).busy == 1  # the dead one is taken for alive until its claim expires
    assert subscriber.check(NOON + HOUR + CLAIM_TIMEOUT + MINUTE).delivered == 1
    first, second = subscriber.messages()
    assert first == second
    assert subscriber.check(NOON + 3 * HOUR).delivered == 0


@pytest.mark.parametrize("step", ["state.ClaimedWatch.add", "state.ClaimedWatch.update_state"])
def test_a_crash_before_or_after_a_bulletin_is_kept_neither_loses_nor_doubles_it(
    subscriber: Subscriber, monkeypatch: pytest.MonkeyPatch, step: str
) -> None:
    subscriber.watch()
    subscriber.index.put([told("quay"), told("port")])

    def killed(*_: Any) -> None:
        raise Dies

    dying(subscriber, monkeypatch, killed, step, NOON + HOUR)
    subscriber.index.put([told("pier", NOON + HOUR)])
    subscriber.check(NOON + HOUR + CLAIM_TIMEOUT + MINUTE)
    subscriber.check(NOON + 3 * HOUR)
    assert sorted(title for titles in subscriber.titles() for title in titles) == [
        "pier tells",
        "port tells",
        "quay tells",
    ]
    assert len({message["id"] for message in subscriber.messages()}) == len(subscriber.messages())


def test_several_processes_at_once_send_once(subscriber: Subscriber, tmp_path: Path, hook: Hook) -> None:
    for n in range(4):
        subscriber.watch(f"watch-{n}", channels=(hook.url,))
    subscriber.index.put([told("quay")])
    subscriber.index.refresh()
    config = subscriber.config.model_copy(update={"webhook_private_hosts": (hook.private,)})
    opened = [open_index(f"embedded:{tmp_path / 'index'}") for _ in range(4)]
    with ThreadPoolExecutor(4) as pool:
        accounts = list(pool.map(lambda index: check_watches(index, config, NOON + HOUR), opened))
    for index in opened:
        index.close()
    assert sum(account.delivered for account in accounts) == 4 == len(hook.got) == len(set(ids(hook)))


def test_a_process_whose_claim_was_taken_sends_nothing_more(subscriber: Subscriber, hook: Hook) -> None:
    subscriber.watch(channels=(hook.url, f"file:{subscriber.folder}"))
    subscriber.index.put([told("quay")])

    def taken() -> None:
        (entry,) = (one for one in subscriber.index.list_entries("alert") if one.key == "harbour")
        subscriber.index.put_entry("alert", "harbour", {**entry.value, "holder": "another"}, entry.version)

    hook.then = taken
    account = subscriber.check(webhook_private_hosts=(hook.private,))
    assert account.busy == 1
    assert len(hook.got) == 1
    assert subscriber.messages() == []


def test_a_watch_that_is_removed_while_a_round_works_for_it_leaves_nothing(subscriber: Subscriber, hook: Hook) -> None:
    subscriber.watch(channels=(hook.url, f"file:{subscriber.folder}"))
    subscriber.index.put([told("quay")])
    hook.then = lambda: remove_watch(subscriber.index, "harbour")
    assert subscriber.check(webhook_private_hosts=(hook.private,)).busy == 1
    assert subscriber.index.list_entries("alert") == ()
    assert subscriber.messages() == []


def test_a_dead_channel_is_parked_told_and_tried_again_when_it_is_resumed(
    subscriber: Subscriber, hook: Hook, caplog: pytest.LogCaptureFixture
) -> None:
    allowed = {"webhook_private_hosts": (hook.private,)}
    subscriber.watch(channels=(hook.url, f"file:{subscriber.folder}"))
    hook.statuses = [500]
    subscriber.index.put([told("quay")])
    with caplog.at_level(logging.WARNING):
        rounds = [subscriber.check(NOON + HOUR + n * HOUR, **allowed) for n in range(76)]
    (line,) = rounds[-1].parked
    assert line == f"harbour http://{hook.private}/…: {hook.private} responded with status 500"
    tries = len(hook.got)
    assert 70 <= tries <= 76  # for three days
    assert "channel suspended watch=harbour" in caplog.text
    assert "key=secret" not in caplog.text
    assert subscriber.titles() == [["quay tells"]]  # the other channel has it
    hook.statuses = [204]
    subscriber.check(NOON + 4 * DAY, **allowed)
    assert len(hook.got) == tries
    resume_watch(subscriber.index, "harbour", NOON + 4 * DAY)
    assert list(suspended_channels(subscriber.index)) == []
    assert subscriber.check(NOON + 4 * DAY + MINUTE, **allowed).delivered == 1
    assert len(set(ids(hook))) == 1


def test_a_receiver_that_is_gone_is_asked_once(subscriber: Subscriber, hook: Hook) -> None:
    allowed = {"webhook_private_hosts": (hook.private,)}
    subscriber.watch(channels=(hook.url,))
    hook.statuses = [410]
    subscriber.index.put([told("quay")])
    (line,) = subscriber.check(NOON + HOUR, **allowed).parked
    assert "it wants no more messages" in line
    subscriber.check(NOON + DAY, **allowed)
    assert len(hook.got) == 1


def test_a_channel_that_fails_holds_up_no_other_watch_and_no_other_channel(subscriber: Subscriber, hook: Hook) -> None:
    hook.statuses = [500]
    subscriber.watch("a", channels=(hook.url, f"file:{subscriber.folder}"))
    subscriber.watch("b")
    subscriber.index.put([told("quay")])
    account = subscriber.check(webhook_private_hosts=(hook.private,))
    assert account.failed == 1
    assert account.delivered == 2


def test_messages_that_waited_arrive_in_their_order(subscriber: Subscriber, hook: Hook) -> None:
    allowed = {"webhook_private_hosts": (hook.private,)}
    subscriber.watch(channels=(hook.url,))
    hook.statuses = [500, 500, 204]
    for n, site in enumerate(("quay", "port", "pier")):
        subscriber.index.put([told(site, NOON + n * HOUR)])
        subscriber.check(NOON + (n + 1) * HOUR, **allowed)
    titles = [body["alerts"][0]["title"] for body in hook.bodies]
    assert titles == ["quay tells", "quay tells", "quay tells", "port tells", "pier tells"]


def test_a_webhook_of_a_watch_is_signed_with_its_own_secret(subscriber: Subscriber, hook: Hook) -> None:
    subscriber.watch("a", channels=(hook.url,))
    subscriber.watch("b", channels=(hook.url,))
    subscriber.index.put([told("quay")])
    subscriber.check(webhook_private_hosts=(hook.private,))
    assert get_secret(subscriber.index, "a") != get_secret(subscriber.index, "b")
    assert len({headers["webhook-signature"] for headers, _ in hook.got}) == 2


def test_a_mail_without_a_server_is_a_failure_that_says_what_to_do(subscriber: Subscriber) -> None:
    subscriber.watch(channels=("mail:ada@example.org",))
    subscriber.index.put([told("quay")])
    assert subscriber.check().failed == 1
    (entry,) = (one for one in subscriber.index.list_entries("alert") if one.key == "harbour")
    assert "MAIL_SERVER and MAIL_FROM are not set" in entry.value["health"][0]["error"]


def test_a_mail_server_that_is_down_is_asked_once_a_round_and_nobody_is_given_up_for_it(
    subscriber: Subscriber, mailbox: Mailbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    asked: list[str] = []
    connected = MailServer._connect

    def counted(office: MailServer) -> SMTP:
        asked.append(office.host)
        return connected(office)

    monkeypatch.setattr(MailServer, "_connect", counted)
    for name in ("a", "b", "c"):
        subscriber.watch(name, channels=("mail:ada@example.org",))
    subscriber.index.put([told("quay")])
    down = {**by_mail(mailbox), "mail_server": "smtp://127.0.0.1:1"}
    account = subscriber.check(**down)
    assert account.failed == 3
    assert len(asked) == 1
    assert "no mail is sent: cannot connect or log in to the mail server 127.0.0.1:1" in account.faults[0]
    for hour in range(2, 20):
        account = subscriber.check(NOON + hour * HOUR, **down)
    assert account.parked == ()
    assert subscriber.check(NOON + DAY, **by_mail(mailbox)).delivered == 3


def test_what_is_kept_of_a_watch_does_not_grow(
    subscriber: Subscriber, index: Index, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(state, "MAX_BULLETINS", 7)
    subscriber.watch(channels=("feed",))
    start = NOON
    for n in range(12):
        index.put([told(f"site{n}", start + n * HOUR)])
        subscriber.check(start + n * HOUR + MINUTE)
    slots = load_bulletins(index, "harbour")
    assert [slot.outgoing.bulletin.number for slot in slots] == list(range(6, 13))
    assert len(index.list_entries("alert")) == 7 + 1


def test_a_channel_that_was_taken_away_gets_nothing_more(subscriber: Subscriber, hook: Hook) -> None:

    hook.statuses = [500]
    subscriber.watch(channels=(hook.url, "feed"))
    subscriber.index.put([told("quay")])
    subscriber.check(webhook_private_hosts=(hook.private,))
    update_watch(subscriber.index, "harbour", lambda watch: replace(watch, channels=("feed",)))
    assert subscriber.check(NOON + 9 * HOUR, webhook_private_hosts=(hook.private,)).failed == 0


def test_each_new_receiver_has_a_key_of_its_own_and_old_ones_keep_theirs(subscriber: Subscriber) -> None:
    one, two, three = (f"https://hooks.example/{name}" for name in ("one", "two", "three"))
    subscriber.watch(channels=(one, two))
    own, key = get_secret(subscriber.index, "harbour"), signing_keys(subscriber.index, "harbour")
    assert key(one) == own
    assert len({key(one), key(two), key(three)}) == 3
    entry = subscriber.index.get_entry("watch", "harbour")
    assert entry is not None
    before = {name: value for name, value in entry.value.items() if name != "sharing"}
    assert subscriber.index.put_entry("watch", "harbour", before, entry.version)  # as an earlier version has written it
    update_watch(subscriber.index, "harbour", lambda watch: replace(watch, channels=(one, two, three)))
    key = signing_keys(subscriber.index, "harbour")
    assert key(one) == own
    assert key(two) == own
    assert key(three) != own
