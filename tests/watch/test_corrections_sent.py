"""An urgent alert says whom it means, and its recipients are told if an editor corrects its story."""

from dataclasses import replace

import pytest

from aggregator.index.corrections import add_correction, remove_correction
from aggregator.model import Correction
from aggregator.watch import update_watch
from aggregator.watch.alerts.redaction import redact_alerts
from aggregator.watch.feed import current_feed_path, get_feed
from aggregator.watch.state import load_bulletins
from tests.support.durations import DAY, HOUR
from tests.support.happenings import tag_and_label
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON, ODALYS, TAVIAN
from tests.support.watches import Subscriber, mail_settings, make_outlet_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")

LAWSUIT = tag_and_label(make_outlet_story("quay", title="Odalys sued by her landlord"))
NOT_HER = Correction("1", "remove-person", ODALYS.id)
SINGER = "Odalys Merrowick, the singer born in 1958"


@pytest.fixture(autouse=True)
def people_file(subscriber: Subscriber) -> None:
    people = '[[person]]\nname = "Odalys Merrowick"\noccupations = ["singer"]\nborn = 1958\n'
    subscriber.config.people_file.write_text(people, encoding="utf-8")


def send_alert(subscriber: Subscriber, *channels: str, **settings: object) -> None:
    subscriber.watch(query=f"about:{ODALYS.id}", pace="urgent", channels=(f"file:{subscriber.folder}", *channels))
    subscriber.index.put([LAWSUIT])
    subscriber.check(NOON + HOUR, **settings)


def list_reasons(subscriber: Subscriber) -> list[list[str]]:
    corrections = (message for message in subscriber.messages() if message["type"] == "correction")
    return [[correction["reason"] for correction in message["corrections"]] for message in corrections]


def test_an_urgent_alert_says_whom_the_watch_follows(subscriber: Subscriber, mailbox: Mailbox) -> None:
    send_alert(subscriber, "mail:ada@example.org", **mail_settings(mailbox))
    assert subscriber.messages()[0]["alerts"][0]["watched"] == [SINGER]
    for part in mailbox.mails[0].iter_parts():
        assert f"This watch follows {SINGER}." in part.get_content()


@pytest.mark.parametrize(
    ("correction", "reason"),
    [
        (NOT_HER, f"the story is not about {SINGER}"),
        (Correction("1", "remove-topic", "lawsuit"), "the story was wrongly classed as “lawsuit”"),
        (Correction("1", "promotion"), "the story is a promotion, not news"),
        (Correction("1", "hide"), "the story should not have been sent"),
        (Correction("1", "remove-person", TAVIAN.id), None),
        (Correction("1", "add-person", person=TAVIAN), None),
        (Correction("1", "remove-topic", "dating"), None),
    ],
)
def test_a_correction_is_sent_once_if_it_changes_the_alert(subscriber, correction, reason):
    send_alert(subscriber)
    add_correction(subscriber.index, LAWSUIT.id, correction)
    for hours in (2, 3):
        subscriber.check(NOON + hours * HOUR)
    assert list_reasons(subscriber) == ([[reason]] if reason else [])


def test_several_corrected_alerts_share_one_message(subscriber: Subscriber) -> None:
    send_alert(subscriber)
    arrest = tag_and_label(make_outlet_story("port", NOON + HOUR, title="Odalys arrested at the ferry"))
    subscriber.index.put([arrest])
    subscriber.check(NOON + 2 * HOUR)
    for story in (LAWSUIT, arrest):
        add_correction(subscriber.index, story.id, NOT_HER)
    subscriber.check(NOON + 3 * HOUR)
    assert list(map(len, list_reasons(subscriber))) == [2]


def test_only_those_who_got_the_alert_get_the_correction(subscriber: Subscriber, mailbox: Mailbox) -> None:
    settings = mail_settings(mailbox)
    mailbox.recipient_errors = {"bo@example.org": "451 Try later"}
    send_alert(subscriber, "mail:ada@example.org", "mail:bo@example.org", **settings)
    mailbox.recipient_errors = {}
    update_watch(subscriber.index, "harbour", lambda old: replace(old, channels=(*old.channels, "mail:cy@example.org")))
    add_correction(subscriber.index, LAWSUIT.id, NOT_HER)
    subscriber.check(NOON + 2 * HOUR, **settings)
    assert mailbox.recipients == [["ada@example.org"]] * 2
    assert mailbox.mails[1]["Subject"] == f"[correction] harbour: the story is not about {SINGER}"
    assert all(LAWSUIT.title in part.get_content() for part in mailbox.mails[1].iter_parts())


def test_a_waiting_correction_is_cancelled_by_an_undo(subscriber: Subscriber, mailbox: Mailbox) -> None:
    settings = mail_settings(mailbox)
    send_alert(subscriber, "mail:ada@example.org", **settings)
    add_correction(subscriber.index, LAWSUIT.id, NOT_HER)
    mailbox.data_error = "451 Try later"
    subscriber.check(NOON + 2 * HOUR, **settings)
    remove_correction(subscriber.index, LAWSUIT.id, NOT_HER.id)
    mailbox.data_error = ""
    subscriber.check(NOON + 3 * HOUR, **settings)
    assert len(mailbox.mails) == 1


def test_an_alert_of_over_a_week_ago_is_not_corrected(subscriber: Subscriber) -> None:
    send_alert(subscriber)
    add_correction(subscriber.index, LAWSUIT.id, NOT_HER)
    subscriber.check(NOON + 8 * DAY)
    assert list_reasons(subscriber) == []


def test_a_correction_shows_no_hidden_headline_in_the_feed_and_none_that_was_taken_down(subscriber: Subscriber) -> None:
    send_alert(subscriber, "feed")
    add_correction(subscriber.index, LAWSUIT.id, Correction("1", "hide"))
    subscriber.check(NOON + 2 * HOUR)
    feed = get_feed(subscriber.index, current_feed_path(subscriber.index, "harbour"), "")
    assert "<title>Correction: the story should not have been sent</title>" in feed
    assert LAWSUIT.title not in feed
    redact_alerts(subscriber.index, lambda id, url: id == LAWSUIT.id)
    assert LAWSUIT.title not in str(load_bulletins(subscriber.index, "harbour"))
