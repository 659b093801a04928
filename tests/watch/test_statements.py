"""Alerts quote new denials and on-the-record statements, once each, and give no verdict."""

from dataclasses import replace

from aggregator.model import Story
from aggregator.serialization import to_dict
from aggregator.watch.alerts.redaction import redact_alerts
from aggregator.watch.alerts.rendering import render_bulletin, render_feed
from aggregator.watch.bulletin import Alert, Bulletin, Delivery, OutgoingBulletin
from aggregator.watch.state import load_bulletins
from tests.support.digests import move_evidence_down, with_evidence
from tests.support.durations import DAY, HOUR, MINUTE
from tests.support.newsroom import NOON, make_full_story
from tests.support.watches import Subscriber, make_outlet_story, store_as_event

RUMOUR = with_evidence(
    make_outlet_story("quay"), "unnamed_source", "A source says that Merrowick is selling the bakery."
)
SENTENCE = "Merrowick denied that the bakery is for sale."
DENIAL = with_evidence(make_outlet_story("port", NOON + 2 * HOUR), "denial", SENTENCE, "Merrowick")


def add_and_check(subscriber: Subscriber, *stories: Story, hours: int) -> int:
    """Put the stories into the rumour's event and check. Return the number of new alerts."""
    store_as_event(subscriber.index, RUMOUR, *stories)
    return subscriber.check(NOON + hours * HOUR).told


def render_all_formats(subscriber: Subscriber) -> list[str]:
    """Return the last bulletin as text, HTML, chat item and feed."""
    bulletin = load_bulletins(subscriber.index, "harbour")[-1].outgoing.bulletin
    message = render_bulletin(bulletin)
    return [message.text, message.html, message.headlines[0].note, render_feed("harbour", [bulletin], NOON, "")]


def test_a_new_event_has_the_evidence_of_its_story(subscriber: Subscriber) -> None:
    subscriber.watch()
    add_and_check(subscriber, hours=1)
    for text in render_all_formats(subscriber):
        assert "“A source says that Merrowick" in text.partition("Unnamed source")[2]


def test_a_new_denial_is_quoted_once_and_not_labelled_in_the_subject(subscriber: Subscriber) -> None:
    subscriber.watch()
    add_and_check(subscriber, hours=1)
    assert add_and_check(subscriber, DENIAL, hours=3) == 1
    message = subscriber.messages()[-1]
    assert message["subject"] == "harbour: update: port tells"
    assert subscriber.news() == [f"Denial reported: “{SENTENCE}” (port)"]
    assert [quote["story"] for quote in message["alerts"][0]["statements"]] == [DENIAL.id]
    for text in render_all_formats(subscriber):
        assert text.count("Denial reported") == 1
        assert text.count(f"“{SENTENCE}”") == 1


def test_a_repeat_by_the_same_speaker_is_not_an_update_but_a_new_speaker_is(subscriber: Subscriber) -> None:
    subscriber.watch()
    add_and_check(subscriber, DENIAL, hours=3)
    repeat = with_evidence(
        make_outlet_story("pier", NOON + 4 * HOUR), "denial", "Odalys Merrowick dismissed it.", "Odalys Merrowick"
    )
    assert add_and_check(subscriber, repeat, hours=5) == 0
    confirmation = with_evidence(
        make_outlet_story("dock", NOON + 6 * HOUR), "on_record", "Brightwater confirmed the sale.", "Brightwater"
    )
    assert add_and_check(subscriber, confirmation, hours=7) == 1
    assert subscriber.news() == ["“Brightwater confirmed the sale.” (dock)"]


def test_a_statement_whose_label_is_not_shown_is_still_sent_with_its_sentence(subscriber: Subscriber) -> None:
    subscriber.watch()
    add_and_check(subscriber, hours=1)
    statement = with_evidence(make_outlet_story("dock", NOON + 2 * HOUR), "on_record", "Her agent confirmed the sale.")
    assert add_and_check(subscriber, statement, hours=3) == 1
    for text in render_all_formats(subscriber):
        assert "“Her agent confirmed the sale.”" in text
        assert "On the record" not in text


def test_a_denial_far_down_a_story_is_sent_under_a_plain_heading(subscriber: Subscriber) -> None:
    subscriber.watch()
    add_and_check(subscriber, hours=1)
    assert add_and_check(subscriber, move_evidence_down(DENIAL), hours=3) == 1
    for text in render_all_formats(subscriber):
        assert SENTENCE in text.partition("Also reported")[2]
        assert "Denial reported" not in text
        assert "quote denial" not in text


def test_a_denial_that_is_added_to_a_known_story_is_an_update(subscriber: Subscriber) -> None:
    subscriber.watch()
    add_and_check(subscriber, hours=1)
    edited = make_full_story(
        "news", site="quay", title="quay tells", body=f"{RUMOUR.body}\n\n{SENTENCE}", fetched=NOON + 2 * HOUR
    )
    subscriber.index.put([replace(edited, evidence=DENIAL.evidence, main_claim=DENIAL.main_claim)])
    assert subscriber.check(NOON + 3 * HOUR).told == 1
    assert subscriber.news() == [f"Denial reported: “{SENTENCE}” (quay)"]


def test_a_label_added_by_an_upgrade_is_not_an_update(subscriber: Subscriber) -> None:
    subscriber.watch()
    assert add_and_check(subscriber, replace(DENIAL, evidence=None, main_claim=None), hours=3) == 1
    subscriber.index.put([replace(DENIAL, fetched=DENIAL.fetched + MINUTE)])
    assert [stored and stored.evidence for stored in subscriber.index.get([DENIAL.id])] == [DENIAL.evidence]
    assert add_and_check(subscriber, hours=4) == 0
    assert (
        add_and_check(subscriber, make_outlet_story("pier", NOON + 4 * HOUR), hours=5) == 0
    )  # the event changes, so it is analysed again


def test_a_statement_first_seen_days_ago_is_not_an_update(subscriber: Subscriber) -> None:
    subscriber.watch()
    add_and_check(subscriber, hours=1)
    store_as_event(subscriber.index, RUMOUR, DENIAL)
    assert subscriber.check(NOON + 3 * DAY).told == 0


def test_a_takedown_removes_a_quotation_under_another_outlets_headline(subscriber: Subscriber) -> None:
    subscriber.watch()
    add_and_check(subscriber, DENIAL, hours=3)
    assert all(SENTENCE in text for text in render_all_formats(subscriber))
    assert redact_alerts(subscriber.index, lambda id, url: id == DENIAL.id) == 1
    assert "Merrowick denied" not in str([entry.value for entry in subscriber.index.list_entries("alert")])
    assert "quay tells" in render_all_formats(subscriber)[0]


def test_a_takedown_removes_a_statement(subscriber: Subscriber) -> None:
    subscriber.watch()
    add_and_check(subscriber, hours=1)
    add_and_check(subscriber, DENIAL, hours=3)
    assert redact_alerts(subscriber.index, lambda id, url: id == DENIAL.id) == 1
    assert not [text for text in render_all_formats(subscriber) if "denied" in text or "Denial" in text]


def test_a_queued_alert_with_verdicts_is_delivered_without_them(subscriber: Subscriber) -> None:
    watch = subscriber.watch()
    correction = "quay corrected its story: The first version named the wrong street."
    news = (
        "now confirmed in their own words",
        "port tells that what quay reported was denied",
        "quay had it first, at 12:00",
        correction,
    )
    alert = Alert("c", True, "s", "quay tells", "", "quay", NOON, "", 2, "quay had it first", news, (), ("s",), ())
    fields = to_dict(OutgoingBulletin(Bulletin("harbour", 1, NOON, (alert,)), (Delivery(watch.channels[0]),)))
    del fields["bulletin"]["alerts"][0]["quote"], fields["bulletin"]["alerts"][0]["statements"]
    subscriber.index.put_entry("alert", "harbour/01", fields, None)
    assert subscriber.check().delivered == 1
    assert subscriber.news() == [correction]
    assert subscriber.messages()[0]["alerts"][0]["broke"] == ""
    assert not [text for text in render_all_formats(subscriber) if "confirmed" in text or "had it first" in text]
