from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from aggregator.channels import Sender, parse_channel
from aggregator.digest import gather
from aggregator.digest.delivery import send_digest
from aggregator.digest.sending.log import SENDING_TIMEOUT, DigestLog, State
from aggregator.digest.sending.messages import digest_message
from aggregator.digest.sending.outbox import Outbox
from aggregator.errors import BadInput, BadSetting
from aggregator.utils.days import Clock
from aggregator.watch import Watch, add_watch, get_watch
from tests.support.digest_series import for_watch, send_all_due
from tests.support.durations import DAY, HOUR, MINUTE
from tests.support.editions import EDITION, xpath
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import unique_body
from tests.support.watches import NEXT_MORNING, Killed, Subscriber, make_digest_service, make_outlet_story
from tests.support.webhooks import WebhookReceiver

TODAY = date(2026, 11, 20)
PNG = b"\x89PNG\r\n\x1a\n" + b"a small picture"
ADA = parse_channel("mail:ada@example.org")


def test_a_digest_is_mailed_as_text_and_html(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.index.put([make_full_story(), make_outlet_story("port")])
    (outcome,) = send_digest(make_digest_service(subscriber, mailbox=mailbox), TODAY, [ADA])
    assert outcome.is_delivered
    (mail,) = mailbox.mails
    assert mail["Subject"] == "Odalys Merrowick opens a bakery"
    text, page = (part.get_content().replace("\r\n", "\n") for part in mail.iter_parts())
    assert text.startswith("CELEBRITY NEWS\nFriday, 20 November 2026 (UTC)\n\n2 events, 1 minute to read\n")
    assert "\n\nquaystreet\nhttps://www.quaystreet.example/celebrity/bakery\n" in text
    assert xpath(page, "//div[contains(@class, 'as-article')]/h2/a/@href") == [
        "https://www.quaystreet.example/celebrity/bakery", "https://www.port.example/celebrity/news"
    ]  # fmt: skip
    assert all(link.startswith(("https://", "http://")) for link in xpath(page, "//a/@href"))
    assert all(tag.get("style") for tag in xpath(page, "//h1 | //h2 | //a | //div[contains(@class, 'as-article')]"))
    assert xpath(page, "//img | //script | //link") == []
    assert "Her neighbours queued" not in text + page  # never the whole text


def test_a_day_is_sent_to_each_recipient_once_unless_again_is_set(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.index.put([make_full_story()])
    service = make_digest_service(subscriber, mailbox=mailbox)
    assert len([*send_digest(service, TODAY, [ADA])]) == 1
    assert [*send_digest(service, TODAY, [ADA])] == []
    assert len([*send_digest(service, TODAY, [ADA, parse_channel("mail:bob@example.org")])]) == 1
    assert len([*send_digest(service, TODAY, [ADA], again=True)]) == 1
    first, _, again = mailbox.mails
    assert first["Subject"] == again["Subject"]
    assert first["Message-ID"] != again["Message-ID"]


def test_a_mail_is_translated_and_not_sent_again_in_another_language(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.index.put([make_full_story()])
    for language in ("de", "fr"):
        service = make_digest_service(
            subscriber, mailbox=mailbox, digest_language=language, web_address="https://news.example"
        )
        list(send_all_due(service))
    (mail,) = mailbox.mails
    text, page = (part.get_content() for part in mail.iter_parts())
    assert mail["From"] == "Promi-News <news@example.org>"
    assert "1 Thema, 1 Minute Lesezeit" in text
    assert "Abbestellen: https://news.example/" in text
    assert xpath(page, "//a/text()")[-1] == "Abbestellen"


def test_each_deliberate_repeat_gets_a_new_id_and_its_retry_keeps_it(subscriber: Subscriber) -> None:
    log = DigestLog(subscriber.index, "digest", ADA.text)

    def send(outcome: State, *, resend: bool) -> str | None:
        message_id = log.record_start(TODAY, "1f", NEXT_MORNING, resend=resend, ignore_backoff=True)
        log.record_end(TODAY, outcome, NEXT_MORNING)
        return message_id

    ids = [send("delivered", resend=False), send("delivered", resend=True), send("failed", resend=True)]
    assert len(set(ids)) == 3
    assert send("delivered", resend=False) == ids[-1]


def test_a_late_story_never_changes_a_digest_that_was_sent(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.index.put([make_full_story()])
    [*send_digest(make_digest_service(subscriber, mailbox=mailbox), TODAY, [ADA])]
    subscriber.index.put([make_outlet_story("late", NOON, first_seen=NEXT_MORNING)])
    [*send_digest(make_digest_service(subscriber, mailbox=mailbox), TODAY, [parse_channel("mail:bob@example.org")])]
    first, second = mailbox.raw
    assert first.replace(b"ada@", b"bob@") == second
    [*send_digest(make_digest_service(subscriber, NEXT_MORNING + DAY, mailbox), TODAY + DAY, [ADA])]
    assert b"late tells" in mailbox.raw[-1]


def test_an_empty_day_is_sent_to_nobody(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.watch(channels=("mail:bob@example.org",), pace="digest")
    assert [*send_all_due(make_digest_service(subscriber, mailbox=mailbox))] == []
    assert [*send_digest(make_digest_service(subscriber, mailbox=mailbox), TODAY, [ADA], again=True)] == []
    assert mailbox.raw == []


def test_a_late_story_of_an_empty_day_is_sent_only_on_request(subscriber: Subscriber, mailbox: Mailbox) -> None:
    assert [*send_all_due(make_digest_service(subscriber, mailbox=mailbox))] == []
    subscriber.index.put([make_outlet_story("late", NOON, first_seen=NEXT_MORNING)])
    assert [*send_all_due(make_digest_service(subscriber, NEXT_MORNING + HOUR, mailbox))] == []
    (outcome,) = send_digest(make_digest_service(subscriber, NEXT_MORNING + HOUR, mailbox), TODAY, [ADA])
    assert outcome.is_delivered


def test_a_day_that_is_not_over_is_not_sent(subscriber: Subscriber, mailbox: Mailbox) -> None:
    with pytest.raises(BadInput, match="2026-11-20 is not over"):
        [*send_digest(make_digest_service(subscriber, NOON, mailbox), TODAY, [ADA])]
    assert mailbox.raw == []


def test_the_digest_of_a_watch_has_its_matches_and_goes_to_its_channels(
    subscriber: Subscriber, hook: WebhookReceiver
) -> None:
    watch = subscriber.watch(channels=(hook.url, f"file:{subscriber.folder}", "feed"), pace="digest")
    subscriber.index.put([make_outlet_story("quay"), make_full_story()])
    service = make_digest_service(subscriber, webhook_private_hosts=(hook.host,))
    assert [
        outcome.is_delivered for outcome in send_digest(for_watch(service, watch), TODAY, watch.parsed_channels)
    ] == [True, True]
    (posted,) = hook.bodies
    (line,) = subscriber.messages()
    assert posted == line
    assert posted["digest"]["watch"] == "harbour"
    assert [event["lead"]["title"] for event in posted["digest"]["events"]] == ["quay tells"]
    assert "webhook-signature" in hook.requests[0][0]
    assert posted["digest"]["trends"] == []
    assert posted["digest"]["newcomers"] == []


def test_a_due_digest_is_sent_once_however_often_the_job_runs(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.watch(channels=("mail:bob@example.org",), pace="digest", quiet="00:00-07:30")
    subscriber.watch("alerts", channels=("mail:bob@example.org",))
    subscriber.index.put([make_outlet_story("quay")])
    for hour in range(20):
        list(send_all_due(make_digest_service(subscriber, NOON + 12 * HOUR + hour * HOUR, mailbox)))
    assert [mail["To"] for mail in mailbox.mails] == ["ada@example.org", "bob@example.org"]
    assert [mail["List-Id"] for mail in mailbox.mails] == ["<digest.example.org>", "<harbour.example.org>"]


def test_a_failed_digest_is_retried_with_backoff(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.index.put([make_full_story(), make_outlet_story("port", NOON + DAY)])
    mailbox.data_error = "451 later"
    attempts = [
        n
        for n in range(96)
        if [*send_all_due(make_digest_service(subscriber, NOON + 12 * HOUR + MINUTE + n * 15 * MINUTE, mailbox))]
    ]  # every quarter of an hour for a day
    assert attempts[:5] == [0, 1, 3, 7, 15]  # pauses of 15, 30, 60, 120 minutes
    mailbox.data_error = ""
    list(send_all_due(make_digest_service(subscriber, NOON + 40 * HOUR, mailbox)))
    assert [mail["Subject"] for mail in mailbox.mails] == ["Odalys Merrowick opens a bakery", "port tells"]


def test_a_digest_in_flight_during_a_crash_is_resent_with_the_same_id(
    subscriber: Subscriber, mailbox: Mailbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    send = Sender.send

    def send_and_crash(*arguments: Any) -> None:
        send(*arguments)
        raise Killed

    subscriber.index.put([make_full_story()])
    with monkeypatch.context() as patched:
        patched.setattr("aggregator.channels.Sender.send", send_and_crash)
        with pytest.raises(Killed):
            list(send_all_due(make_digest_service(subscriber, mailbox=mailbox)))
    other_machine = {"digest_dir": subscriber.folder / "other machine"}
    subscriber.index.put([make_outlet_story("late", NOON, first_seen=NOON)])
    assert [*send_all_due(make_digest_service(subscriber, NEXT_MORNING + MINUTE, mailbox, **other_machine))] == []
    assert (
        len([*send_all_due(make_digest_service(subscriber, NEXT_MORNING + SENDING_TIMEOUT, mailbox, **other_machine))])
        == 1
    )
    assert len({mail["Message-ID"] for mail in mailbox.mails}) == 1


def test_the_message_id_depends_only_on_the_edition() -> None:
    assert digest_message(EDITION) == digest_message(replace(EDITION))
    assert digest_message(EDITION).id != digest_message(replace(EDITION, left_out=2)).id
    assert digest_message(EDITION).id != digest_message(replace(EDITION, timezone="Europe/London")).id


def test_pictures_are_linked_only_if_images_are_enabled() -> None:
    (event,) = EDITION.events
    with_picture = replace(EDITION, events=(replace(event, lead=replace(event.lead, image="https://i.example/a.jpg")),))
    assert "https://i.example/a.jpg" not in digest_message(with_picture).html
    page = digest_message(with_picture, images=True).html
    assert xpath(page, "//img/@src") == ["https://i.example/a.jpg"]
    assert xpath(page, "//img/@alt") == [""]


def test_the_general_digest_can_go_to_a_webhook(subscriber: Subscriber, hook: WebhookReceiver) -> None:
    subscriber.index.put([make_full_story()])
    (outcome,) = send_all_due(
        make_digest_service(subscriber, digest_to=(hook.url,), webhook_private_hosts=(hook.host,))
    )
    assert outcome.is_delivered
    (posted,) = hook.bodies
    assert posted["series"] == "digest"
    assert posted["type"] == "digest"
    assert posted["subject"] == make_full_story().title
    assert "webhook-signature" not in hook.requests[0][0]  # only watches have a signing secret


def test_an_invalid_channel_in_digest_to_is_rejected(subscriber: Subscriber) -> None:
    for channel, message in (
        ("feed", "only a watch can have a feed"),
        ("pigeon", "DIGEST_TO: invalid channel 'pigeon'"),
    ):
        with pytest.raises(BadSetting, match=message):
            list(send_all_due(make_digest_service(subscriber, digest_to=(channel,))))


@pytest.mark.parametrize(
    ("zone", "change"),
    [
        ("America/New_York", date(2026, 3, 8)),
        ("America/New_York", date(2026, 11, 1)),
        ("Europe/London", date(2026, 3, 29)),
        ("Europe/London", date(2026, 10, 25)),
    ],
)
@pytest.mark.slow
def test_each_story_is_in_exactly_one_digest_across_a_daylight_saving_change(
    subscriber: Subscriber, zone: str, change: date
) -> None:
    clock = Clock(ZoneInfo(zone), datetime.now(UTC))
    start, end = clock.span(change - timedelta(days=1))[0], clock.span(change + timedelta(days=1))[1]
    times = [start + n * timedelta(hours=1) for n in range(int((end - start) / timedelta(hours=1)))]
    subscriber.index.put([
        make_full_story(f"s{n}", title=f"It tells {n}", body=unique_body(f"s{n}x"), published=at, fetched=at)
        for n, at in enumerate(times)
    ])  # fmt: skip
    add_watch(subscriber.index, Watch("harbour", "title:tells", ("feed",), start, "digest", "", zone))
    watch = get_watch(subscriber.index, "harbour")
    story_ids: list[str] = []
    for offset in (-1, 0, 1):
        day = change + timedelta(days=offset)
        digest = for_watch(make_digest_service(subscriber, end + DAY), watch).get_digest(day)
        story_ids += digest.told
        assert digest.edition.stories == len(gather(subscriber.index, day, clock).stories)
    assert len(story_ids) == len(times)
    assert len(set(story_ids)) == len(times)


def test_the_picture_of_the_first_event_is_embedded_in_the_mail(subscriber: Subscriber, mailbox: Mailbox) -> None:
    class FakePictureCache:
        async def get(self, url: str) -> bytes:
            assert url == "https://www.quaystreet.example/bakery.png"
            return PNG

    subscriber.index.put([replace(make_full_story(), image="https://www.quaystreet.example/bakery.png")])
    service = make_digest_service(subscriber, mailbox=mailbox)
    outbox = Outbox(service.index, service.config)
    vars(outbox)["pictures"] = FakePictureCache()
    assert len([*send_digest(service, TODAY, [ADA], outbox=outbox)]) == 1
    (mail,) = mailbox.mails
    _, related = mail.iter_parts()
    page, picture = related.iter_parts()
    assert xpath(page.get_content(), "//div[contains(@class, 'as-article')]//img/@src") == ["cid:picture@digest"]
    assert picture["Content-ID"] == "<picture@digest>"
    assert picture.get_content_type() == "image/png"
    assert picture.get_content() == PNG
    assert "quaystreet.example/bakery.png" not in page.get_content()


@pytest.mark.parametrize(
    "fields", [{"is_paused": True}, {"quiet": "06:00-08:00"}, {"unconfirmed": ("mail:bob@example.org",)}]
)
def test_a_paused_quiet_or_unconfirmed_watch_gets_no_digest(
    subscriber: Subscriber, mailbox: Mailbox, fields: Any
) -> None:
    subscriber.watch(channels=("mail:bob@example.org",), pace="digest", **fields)
    subscriber.index.put([make_outlet_story("quay")])
    list(send_all_due(make_digest_service(subscriber, mailbox=mailbox)))
    assert mailbox.recipients == [["ada@example.org"]]


@pytest.mark.parametrize(("days_from_today", "is_open"), [(-2, False), (-1, True), (1, True), (2, False)])
def test_a_digest_can_be_edited_from_the_day_before_to_the_day_after(
    subscriber: Subscriber, days_from_today: int, is_open: bool
) -> None:
    assert make_digest_service(subscriber, NOON).is_open(TODAY + days_from_today * DAY) is is_open


@pytest.mark.parametrize(("digest_to", "is_open"), [((), False), (("mail:ada@example.org",), True)])
def test_writing_a_digest_closes_it_only_if_it_has_no_recipients(
    subscriber: Subscriber, digest_to: tuple[str, ...], is_open: bool
) -> None:
    subscriber.index.put([make_full_story()])
    service = make_digest_service(subscriber, digest_to=digest_to)
    service.get_digest(TODAY)
    assert service.is_open(TODAY) is is_open


def test_the_notes_of_the_editor_are_in_the_chat_message() -> None:
    (event,) = EDITION.events
    edition = replace(EDITION, editor_note="Good morning", events=(replace(event, editor_note="Read this"),))
    introduction, first_event, *_ = digest_message(edition).headlines
    assert introduction.title == "Editor’s note: Good morning"
    assert first_event.note.endswith("Editor’s note: Read this")
    assert "Editor’s note" not in digest_message(EDITION).headlines[0].title
