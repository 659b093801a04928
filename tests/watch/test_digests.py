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
from tests.watch.conftest import DAY, HOUR, MINUTE, Desk, told

TODAY = date(2026, 11, 20)
MORNING = NOON + 19 * HOUR  # 07:00 on the day after
PNG = b"\x89PNG\r\n\x1a\n" + b"a small picture"
ADA = parse_channel("mail:ada@example.org")


def digests(desk: Desk, now: datetime = MORNING, box: Mailbox | None = None, **changes: Any) -> DigestService:
    server = f"smtp://127.0.0.1:{box.port}" if box else ""
    by_mail = {"mail_server": server, "mail_from": "news@example.org", "mail_ca_certs": str(box.ca) if box else ""}
    given = {"digest_dir": desk.folder / "digests", "digest_to": ("mail:ada@example.org",), **by_mail, **changes}
    desk.index.refresh()
    return DigestService(desk.index, desk.config.model_copy(update=given), now)


def test_a_digest_that_was_mailed_is_read_back(desk: Desk, mailbox: Mailbox) -> None:
    desk.index.put([story(), told("port")])
    (outcome,) = digests(desk, box=mailbox).send(TODAY, None, [ADA])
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
    desk: Desk, mailbox: Mailbox
) -> None:
    desk.index.put([story()])
    today = digests(desk, box=mailbox)
    assert len([*today.send(TODAY, None, [ADA])]) == 1
    assert [*today.send(TODAY, None, [ADA])] == []
    assert len([*today.send(TODAY, None, [ADA, parse_channel("mail:bob@example.org")])]) == 1
    assert len([*today.send(TODAY, None, [ADA], again=True)]) == 1
    first, _, again = mailbox.raw
    assert first == again  # the same digest is the same bytes, its Message-ID too


def test_a_late_story_never_changes_a_digest_that_was_sent(desk: Desk, mailbox: Mailbox) -> None:
    desk.index.put([story()])
    [*digests(desk, box=mailbox).send(TODAY, None, [ADA])]
    desk.index.put([told("late", NOON, first_seen=MORNING)])
    [*digests(desk, box=mailbox).send(TODAY, None, [parse_channel("mail:bob@example.org")])]
    first, second = mailbox.raw
    assert first.replace(b"ada@", b"bob@") == second
    [*digests(desk, MORNING + DAY, mailbox).send(TODAY + DAY, None, [ADA])]
    assert b"late tells" in mailbox.raw[-1]


def test_an_empty_day_is_sent_to_nobody(desk: Desk, mailbox: Mailbox) -> None:
    desk.watch(channels=("mail:bob@example.org",), pace="digest")
    assert [*digests(desk, box=mailbox).send_due()] == []
    assert [*digests(desk, box=mailbox).send(TODAY, None, [ADA], again=True)] == []
    assert mailbox.raw == []


def test_a_late_story_of_an_empty_day_waits_for_the_next_digest_unless_somebody_asks(
    desk: Desk, mailbox: Mailbox
) -> None:
    assert [*digests(desk, box=mailbox).send_due()] == []
    desk.index.put([told("late", NOON, first_seen=MORNING)])
    assert [*digests(desk, MORNING + HOUR, mailbox).send_due()] == []
    (outcome,) = digests(desk, MORNING + HOUR, mailbox).send(TODAY, None, [ADA])
    assert outcome.is_delivered


def test_a_day_that_is_not_over_is_not_sent(desk: Desk, mailbox: Mailbox) -> None:
    with pytest.raises(BadInput, match="2026-11-20 is not over"):
        [*digests(desk, NOON, mailbox).send(TODAY, None, [ADA])]
    assert mailbox.raw == []


def test_a_watchs_digest_has_what_it_looks_for_and_goes_to_its_channels(desk: Desk, hook: Hook) -> None:
    watch = desk.watch(channels=(hook.url, f"file:{desk.folder}", "feed"), pace="digest")
    desk.index.put([told("quay"), story()])
    made = digests(desk, webhook_private_hosts=(hook.private,))
    assert [one.is_delivered for one in made.send(TODAY, watch, watch.parsed_channels)] == [True, True]
    (posted,) = hook.bodies
    (line,) = desk.messages()
    assert posted == line
    assert posted["digest"]["watch"] == "harbour"
    assert [event["lead"]["title"] for event in posted["digest"]["events"]] == ["quay tells"]
    assert "webhook-signature" in hook.got[0][0]
    assert (posted["digest"]["trends"], posted["digest"]["newcomers"]) == ([], [])


def test_what_is_due_is_sent_once_however_often_it_is_asked_for(desk: Desk, mailbox: Mailbox) -> None:
    desk.watch(channels=("mail:bob@example.org",), pace="digest", quiet="00:00-07:30")
    desk.watch("alerts", channels=("mail:bob@example.org",))
    desk.index.put([told("quay")])
    for hour in range(20):
        list(digests(desk, NOON + 12 * HOUR + hour * HOUR, mailbox).send_due())
    assert [mail["To"] for mail in mailbox.mails] == ["ada@example.org", "bob@example.org"]
    assert [mail["List-Id"] for mail in mailbox.mails] == ["<digest.example.org>", "<harbour.example.org>"]


def test_a_digest_that_failed_is_tried_again_with_pauses_and_given_up_after_the_next(
    desk: Desk, mailbox: Mailbox
) -> None:
    desk.index.put([story(), told("port", NOON + DAY)])
    mailbox.refusing = "451 later"
    tries = [
        n for n in range(96) if [*digests(desk, NOON + 12 * HOUR + MINUTE + n * 15 * MINUTE, mailbox).send_due()]
    ]  # every quarter of an hour for a day
    assert tries[:5] == [0, 1, 3, 7, 15]  # pauses of 15, 30, 60, 120 minutes
    mailbox.refusing = ""
    list(digests(desk, NOON + 40 * HOUR, mailbox).send_due())
    assert [mail["Subject"] for mail in mailbox.mails] == ["Odalys Merrowick opens a bakery", "port tells"]


def test_a_digest_that_may_have_arrived_before_a_crash_is_sent_again_by_the_same_id(
    desk: Desk, mailbox: Mailbox, monkeypatch: pytest.MonkeyPatch
) -> None:
    class Dies(BaseException):
        pass

    send = Sender.send

    def sent_and_killed(*arguments: Any) -> None:
        send(*arguments)
        raise Dies

    desk.index.put([story()])
    with monkeypatch.context() as patched:
        patched.setattr("aggregator.watch.digests.Sender.send", sent_and_killed)
        with pytest.raises(Dies):
            list(digests(desk, box=mailbox).send_due())
    elsewhere = {"digest_dir": desk.folder / "other machine"}
    desk.index.put([told("late", NOON, first_seen=NOON)])
    assert [*digests(desk, MORNING + MINUTE, mailbox, **elsewhere).send_due()] == []
    assert len([*digests(desk, MORNING + CLAIM_TIMEOUT, mailbox, **elsewhere).send_due()]) == 1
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


def test_the_digest_of_everything_goes_to_a_webhook(desk: Desk, hook: Hook) -> None:
    desk.index.put([story()])
    (outcome,) = digests(desk, digest_to=(hook.url,), webhook_private_hosts=(hook.private,)).send_due()
    assert outcome.is_delivered
    (posted,) = hook.bodies
    assert (posted["series"], posted["type"], posted["subject"]) == ("digest", "digest", story().title)
    assert "webhook-signature" not in hook.got[0][0]  # there is no secret that both know


def test_a_channel_of_everything_that_cannot_be_is_refused(desk: Desk) -> None:
    for channel, told_ in (("feed", "only a watch can have a feed"), ("pigeon", "DIGEST_TO: invalid channel 'pigeon'")):
        with pytest.raises(BadSetting, match=told_):
            list(digests(desk, digest_to=(channel,)).send_due())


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
    desk: Desk, zone: str, change: date
) -> None:
    clock = Clock(ZoneInfo(zone), datetime.now(UTC))
    start, end = clock.span(change - timedelta(days=1))[0], clock.span(change + timedelta(days=1))[1]
    moments = [start + n * timedelta(hours=1) for n in range(int((end - start) / timedelta(hours=1)))]
    desk.index.put([
        story(f"s{n}", title=f"It tells {n}", body=told_otherwise(f"s{n}x"), published=at, fetched=at)
        for n, at in enumerate(moments)
    ])  # fmt: skip
    add_watch(desk.index, Watch("harbour", "title:tells", ("feed",), start, "digest", "", zone))
    watch = get_watch(desk.index, "harbour")
    told_of: list[str] = []
    for back in (-1, 0, 1):
        day = change + timedelta(days=back)
        written = digests(desk, end + DAY).get_digest(day, watch)
        told_of += written.told
        assert written.edition.stories == len(gather(desk.index, day, clock).stories)
    assert len(told_of) == len(set(told_of)) == len(moments)


def test_a_mail_has_the_picture_of_its_first_event_as_a_part(desk: Desk, mailbox: Mailbox) -> None:
    class Kept:
        async def at(self, url: str) -> bytes:
            assert url == "https://www.quaystreet.example/bakery.png"
            return PNG

    desk.index.put([replace(story(), image="https://www.quaystreet.example/bakery.png")])
    today = digests(desk, box=mailbox)
    today.__dict__["pictures"] = Kept()
    assert len([*today.send(TODAY, None, [ADA])]) == 1
    (mail,) = mailbox.mails
    _, related = mail.iter_parts()
    page, picture = related.iter_parts()
    assert found(page.get_content(), "//article//img/@src") == ["cid:picture@digest"]
    assert (picture["Content-ID"], picture.get_content_type()) == ("<picture@digest>", "image/png")
    assert picture.get_content() == PNG
    assert "quaystreet.example/bakery.png" not in page.get_content()
