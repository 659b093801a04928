from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from aggregator.channels import Sender, parse_channel
from aggregator.digest import gather
from aggregator.errors import BadInput, BadSetting
from aggregator.text.days import Clock
from aggregator.watch import Watch, add_watch, get_watch
from aggregator.watch.digests import DigestService, digest_message
from aggregator.watch.state import CLAIM_TIMEOUT
from tests.channels.conftest import Hook, Mailbox
from tests.digest.test_render import EDITION, found
from tests.newsroom import NOON, story, told_otherwise
from tests.watch.conftest import DAY, HOUR, MINUTE, Subscriber, told

TODAY = date(2026, 11, 20)
MORNING = NOON + 19 * HOUR  # 07:00 on the day after
PNG = b"\x89PNG\r\n\x1a\n" + b"a small picture"
ADA = parse_channel("mail:ada@example.org")


def digests(
    subscriber: Subscriber, now: datetime = MORNING, box: Mailbox | None = None, **changes: Any
) -> DigestService:
    server = f"smtp://127.0.0.1:{box.port}" if box else ""
    by_mail = {"mail_server": server, "mail_from": "news@example.org", "mail_ca_certs": str(box.ca) if box else ""}
    given = {"digest_dir": subscriber.folder / "digests", "digest_to": ("mail:ada@example.org",), **by_mail, **changes}
    subscriber.index.refresh()
    return DigestService(subscriber.index, subscriber.config.model_copy(update=given), now)


def test_a_digest_that_was_mailed_is_read_back(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.index.put([story(), told("port")])
    (outcome,) = digests(subscriber, box=mailbox).send(TODAY, None, [ADA])
    assert outcome.is_delivered
    (mail,) = mailbox.mails
    assert mail["Subject"] == "Odalys Merrowick opens a bakery"
    text, page = (part.get_content().replace("\r\n", "\n") for part in mail.iter_parts())
    assert text.startswith("CELEBRITY NEWS\nFriday, 20 November 2026 (UTC)\n\n2 events, 1 minute to read\n")
    assert "\n\nquaystreet\nhttps://www.quaystreet.example/celebrity/bakery\n" in text
    assert found(page, "//article/h2/a/@href") == [
        "https://www.quaystreet.example/celebrity/bakery", "https://www.port.example/celebrity/news"
    ]  # fmt: skip
    assert all(link.startswith(("https://", "http://")) for link in found(page, "//a/@href"))
    assert all(tag.get("style") for tag in found(page, "//h1 | //h2 | //a | //article"))
    assert found(page, "//img | //script | //link") == []
    assert "Her neighbours queued" not in text + page  # never the whole text


def test_the_same_day_is_not_sent_twice_to_the_same_recipient_unless_that_is_asked_for(
    subscriber: Subscriber, mailbox: Mailbox
) -> None:
    subscriber.index.put([story()])
    today = digests(subscriber, box=mailbox)
    assert len([*today.send(TODAY, None, [ADA])]) == 1
    assert [*today.send(TODAY, None, [ADA])] == []
    assert len([*today.send(TODAY, None, [ADA, parse_channel("mail:bob@example.org")])]) == 1
    assert len([*today.send(TODAY, None, [ADA], again=True)]) == 1
    first, _, again = mailbox.raw
    assert first == again  # the same digest is the same bytes, its Message-ID too


def test_a_late_story_never_changes_a_digest_that_was_sent(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.index.put([story()])
    [*digests(subscriber, box=mailbox).send(TODAY, None, [ADA])]
    subscriber.index.put([told("late", NOON, first_seen=MORNING)])
    [*digests(subscriber, box=mailbox).send(TODAY, None, [parse_channel("mail:bob@example.org")])]
    first, second = mailbox.raw
    assert first.replace(b"ada@", b"bob@") == second
    [*digests(subscriber, MORNING + DAY, mailbox).send(TODAY + DAY, None, [ADA])]
    assert b"late tells" in mailbox.raw[-1]


def test_an_empty_day_is_sent_to_nobody(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.watch(channels=("mail:bob@example.org",), pace="digest")
    assert [*digests(subscriber, box=mailbox).send_due()] == []
    assert [*digests(subscriber, box=mailbox).send(TODAY, None, [ADA], again=True)] == []
    assert mailbox.raw == []


def test_a_late_story_of_an_empty_day_waits_for_the_next_digest_unless_somebody_asks(
    subscriber: Subscriber, mailbox: Mailbox
) -> None:
    assert [*digests(subscriber, box=mailbox).send_due()] == []
    subscriber.index.put([told("late", NOON, first_seen=MORNING)])
    assert [*digests(subscriber, MORNING + HOUR, mailbox).send_due()] == []
    (outcome,) = digests(subscriber, MORNING + HOUR, mailbox).send(TODAY, None, [ADA])
    assert outcome.is_delivered


def test_a_day_that_is_not_over_is_not_sent(subscriber: Subscriber, mailbox: Mailbox) -> None:
    with pytest.raises(BadInput, match="2026-11-20 is not over"):
        [*digests(subscriber, NOON, mailbox).send(TODAY, None, [ADA])]
    assert mailbox.raw == []


def test_a_watchs_digest_has_what_it_looks_for_and_goes_to_its_channels(subscriber: Subscriber, hook: Hook) -> None:
    watch = subscriber.watch(channels=(hook.url, f"file:{subscriber.folder}", "feed"), pace="digest")
    subscriber.index.put([told("quay"), story()])
    made = digests(subscriber, webhook_private_hosts=(hook.private,))
    assert [one.is_delivered for one in made.send(TODAY, watch, watch.parsed_channels)] == [True, True]
    (posted,) = hook.bodies
    (line,) = subscriber.messages()
    assert posted == line
    assert posted["digest"]["watch"] == "harbour"
    assert [event["lead"]["title"] for event in posted["digest"]["events"]] == ["quay tells"]
    assert "webhook-signature" in hook.got[0][0]
    assert posted["digest"]["trends"] == []
    assert posted["digest"]["newcomers"] == []


def test_what_is_due_is_sent_once_however_often_it_is_asked_for(subscriber: Subscriber, mailbox: Mailbox) -> None:
    subscriber.watch(channels=("mail:bob@example.org",), pace="digest", quiet="00:00-07:30")
    subscriber.watch("alerts", channels=("mail:bob@example.org",))
    subscriber.index.put([told("quay")])
    for hour in range(20):
        list(digests(subscriber, NOON + 12 * HOUR + hour * HOUR, mailbox).send_due())
    assert [mail["To"] for mail in mailbox.mails] == ["ada@example.org", "bob@example.org"]
    assert [mail["List-Id"] for mail in mailbox.mails] == ["<digest.example.org>", "<harbour.example.org>"]


def test_a_digest_that_failed_is_tried_again_with_pauses_and_given_up_after_the_next(
    subscriber: Subscriber, mailbox: Mailbox
) -> None:
    subscriber.index.put([story(), told("port", NOON + DAY)])
    mailbox.refusing = "451 later"
    tries = [
        n for n in range(96) if [*digests(subscriber, NOON + 12 * HOUR + MINUTE + n * 15 * MINUTE, mailbox).send_due()]
    ]  # every quarter of an hour for a day
    assert tries[:5] == [0, 1, 3, 7, 15]  # pauses of 15, 30, 60, 120 minutes
    mailbox.refusing = ""
    list(digests(subscriber, NOON + 40 * HOUR, mailbox).send_due())
    assert [mail["Subject"] for mail in mailbox.mails] == ["Odalys Merrowick opens a bakery", "port tells"]


def test_a_digest_that_may_have_arrived_before_a_crash_is_sent_again_by_the_same_id(
    subscriber: Subscriber, mailbox: Mailbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Dies(BaseException):
        pass

    send = Sender.send

    def sent_and_killed(*arguments: Any) -> None:
        send(*arguments)
        raise Dies

    subscriber.index.put([story()])
    with monkeypatch.context() as patched:
        patched.setattr("aggregator.watch.digests.Sender.send", sent_and_killed)
        with pytest.raises(Dies):
            list(digests(subscriber, box=mailbox).send_due())
    elsewhere = {"digest_dir": subscriber.folder / "other machine"}
    subscriber.index.put([told("late", NOON, first_seen=NOON)])
    assert [*digests(subscriber, MORNING + MINUTE, mailbox, **elsewhere).send_due()] == []
    assert len([*digests(subscriber, MORNING + CLAIM_TIMEOUT, mailbox, **elsewhere).send_due()]) == 1
    assert len({mail["Message-ID"] for mail in mailbox.mails}) == 1


def test_a_letter_is_the_same_for_the_same_edition_and_another_for_another() -> None:
    assert digest_message(EDITION) == digest_message(replace(EDITION))
    assert digest_message(EDITION).id != digest_message(replace(EDITION, left_out=2)).id
    assert digest_message(EDITION).id != digest_message(replace(EDITION, timezone="Europe/London")).id


def test_pictures_are_shown_by_link_only_where_they_are_allowed() -> None:
    (event,) = EDITION.events
    pictured = replace(EDITION, events=(replace(event, lead=replace(event.lead, image="https://i.example/a.jpg")),))
    assert "https://i.example/a.jpg" not in digest_message(pictured).html
    page = digest_message(pictured, images=True).html
    assert found(page, "//img/@src") == ["https://i.example/a.jpg"]
    assert found(page, "//img/@alt") == [""]


def test_the_digest_of_everything_goes_to_a_webhook(subscriber: Subscriber, hook: Hook) -> None:
    subscriber.index.put([story()])
    (outcome,) = digests(subscriber, digest_to=(hook.url,), webhook_private_hosts=(hook.private,)).send_due()
    assert outcome.is_delivered
    (posted,) = hook.bodies
    assert posted["series"] == "digest"
    assert posted["type"] == "digest"
    assert posted["subject"] == story().title
    assert "webhook-signature" not in hook.got[0][0]  # there is no secret that both know


def test_a_channel_of_everything_that_cannot_be_is_refused(subscriber: Subscriber) -> None:
    for channel, told_ in (("feed", "only a watch can have a feed"), ("pigeon", "DIGEST_TO: invalid channel 'pigeon'")):
        with pytest.raises(BadSetting, match=told_):
            list(digests(subscriber, digest_to=(channel,)).send_due())


@pytest.mark.parametrize(
    ("zone", "change"),
    [
        ("America/New_York", date(2026, 3, 8)),
        ("America/New_York", date(2026, 11, 1)),
        ("Europe/London", date(2026, 3, 29)),
        ("Europe/London", date(2026, 10, 25)),
    ],
)
def test_each_story_is_in_one_digest_of_a_watch_on_the_days_on_which_clocks_change(
    subscriber: Subscriber, zone: str, change: date
) -> None:
    clock = Clock(ZoneInfo(zone), datetime.now(UTC))
    start, end = clock.span(change - timedelta(days=1))[0], clock.span(change + timedelta(days=1))[1]
    moments = [start + n * timedelta(hours=1) for n in range(int((end - start) / timedelta(hours=1)))]
    subscriber.index.put([
        story(f"s{n}", title=f"It tells {n}", body=told_otherwise(f"s{n}x"), published=at, fetched=at)
        for n, at in enumerate(moments)
    ])  # fmt: skip
    add_watch(subscriber.index, Watch("harbour", "title:tells", ("feed",), start, "digest", "", zone))
    watch = get_watch(subscriber.index, "harbour")
    told_of: list[str] = []
    for back in (-1, 0, 1):
        day = change + timedelta(days=back)
        written = digests(subscriber, end + DAY).get_digest(day, watch)
        told_of += written.told
        assert written.edition.stories == len(gather(subscriber.index, day, clock).stories)
    assert len(told_of) == len(set(told_of)) == len(moments)


def test_a_mail_has_the_picture_of_its_first_event_as_a_part(subscriber: Subscriber, mailbox: Mailbox) -> None:
    class FakePictureCache:
        async def get(self, url: str) -> bytes:
            assert url == "https://www.quaystreet.example/bakery.png"
            return PNG

    subscriber.index.put([replace(story(), image="https://www.quaystreet.example/bakery.png")])
    today = digests(subscriber, box=mailbox)
    today.__dict__["pictures"] = FakePictureCache()
    assert len([*today.send(TODAY, None, [ADA])]) == 1
    (mail,) = mailbox.mails
    _, related = mail.iter_parts()
    page, picture = related.iter_parts()
    assert found(page.get_content(), "//article//img/@src") == ["cid:picture@digest"]
    assert picture["Content-ID"] == "<picture@digest>"
    assert picture.get_content_type() == "image/png"
    assert picture.get_content() == PNG
    assert "quaystreet.example/bakery.png" not in page.get_content()
