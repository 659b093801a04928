"""Alerts quote new denials and on-the-record statements, once each, and give no verdict."""

from dataclasses import replace

from aggregator.model import Story, to_dict
from aggregator.watch.bulletin import Alert, Bulletin, Delivery, OutgoingBulletin
from aggregator.watch.redaction import redact_alerts
from aggregator.watch.rendering import render_bulletin, render_feed
from aggregator.watch.state import load_bulletins
from tests.digest.conftest import labelled
from tests.newsroom import NOON, story
from tests.watch.conftest import DAY, HOUR, MINUTE, Desk, together, told

RUMOUR = labelled(told("quay"), "unnamed_source", "A source says that Merrowick is selling the bakery.")
SENTENCE = "Merrowick denied that the bakery is for sale."
DENIAL = labelled(told("port", NOON + 2 * HOUR), "denial", SENTENCE, "Merrowick")


def report(desk: Desk, *stories: Story, hours: int) -> int:
    """Put the stories into the rumour's event and check. Returns the number of new alerts."""
    together(desk.index, RUMOUR, *stories)
    return desk.round(NOON + hours * HOUR).told


def rendered(desk: Desk) -> list[str]:
    """The last bulletin as text, HTML, chat item and feed."""
    bulletin = load_bulletins(desk.index, "harbour")[-1].outgoing.bulletin
    message = render_bulletin(bulletin)
    return [message.text, message.html, message.headlines[0].note, render_feed("harbour", [bulletin], NOON, "")]


def test_a_new_event_has_the_evidence_of_its_story(desk: Desk) -> None:
    desk.watch()
    report(desk, hours=1)
    for text in rendered(desk):
        assert "“A source says that Merrowick" in text.partition("Unnamed source")[2]


def test_a_new_denial_is_quoted_once_and_not_labelled_in_the_subject(desk: Desk) -> None:
    desk.watch()
    report(desk, hours=1)
    assert report(desk, DENIAL, hours=3) == 1
    message = desk.messages()[-1]
    assert message["subject"] == "harbour: update: port tells"
    assert desk.news() == [f"Denial reported: “{SENTENCE}” (port)"]
    assert [quote["story"] for quote in message["alerts"][0]["statements"]] == [DENIAL.id]
    for text in rendered(desk):
        assert (text.count("Denial reported"), text.count(f"“{SENTENCE}”")) == (1, 1)


def test_the_same_speaker_in_other_words_is_no_update_but_another_speaker_is(desk: Desk) -> None:
    desk.watch()
    report(desk, DENIAL, hours=3)
    repeat = labelled(told("pier", NOON + 4 * HOUR), "denial", "Odalys Merrowick dismissed it.", "Odalys Merrowick")
    assert report(desk, repeat, hours=5) == 0
    other = labelled(told("dock", NOON + 6 * HOUR), "on_record", "Brightwater confirmed the sale.", "Brightwater")
    assert report(desk, other, hours=7) == 1
    assert desk.news() == ["On the record: “Brightwater confirmed the sale.” (dock)"]


def test_a_denial_that_is_added_to_a_known_story_is_an_update(desk: Desk) -> None:
    desk.watch()
    report(desk, hours=1)
    edited = story(
        "news", site="quay", title="quay tells", body=f"{RUMOUR.body}\n\n{SENTENCE}", fetched=NOON + 2 * HOUR
    )
    desk.index.put([replace(edited, evidence=DENIAL.evidence, main_claim=DENIAL.main_claim)])
    assert desk.round(NOON + 3 * HOUR).told == 1
    assert desk.news() == [f"Denial reported: “{SENTENCE}” (quay)"]


def test_a_label_that_an_upgrade_finds_in_a_known_story_is_no_update(desk: Desk) -> None:
    desk.watch()
    assert report(desk, replace(DENIAL, evidence=None, main_claim=None), hours=3) == 1
    desk.index.put([replace(DENIAL, fetched=DENIAL.fetched + MINUTE)])
    assert [stored and stored.evidence for stored in desk.index.get([DENIAL.id])] == [DENIAL.evidence]
    assert report(desk, hours=4) == 0
    assert report(desk, told("pier", NOON + 4 * HOUR), hours=5) == 0  # the event changes, so it is analysed again


def test_a_statement_first_seen_days_ago_is_no_update(desk: Desk) -> None:
    desk.watch()
    report(desk, hours=1)
    together(desk.index, RUMOUR, DENIAL)
    assert desk.round(NOON + 3 * DAY).told == 0


def test_a_takedown_removes_a_quotation_under_another_outlets_headline(desk: Desk) -> None:
    desk.watch()
    report(desk, DENIAL, hours=3)
    assert all(SENTENCE in text for text in rendered(desk))
    assert redact_alerts(desk.index, lambda id, url: id == DENIAL.id) == 1
    assert "Merrowick denied" not in str([entry.value for entry in desk.index.list_entries("alert")])
    assert "quay tells" in rendered(desk)[0]


def test_a_takedown_removes_a_statement(desk: Desk) -> None:
    desk.watch()
    report(desk, hours=1)
    report(desk, DENIAL, hours=3)
    assert redact_alerts(desk.index, lambda id, url: id == DENIAL.id) == 1
    assert not [text for text in rendered(desk) if "denied" in text or "Denial" in text]


def test_a_queued_alert_with_verdicts_is_delivered_without_them(desk: Desk) -> None:
    watch = desk.watch()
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
    desk.index.put_entry("alert", "harbour/01", fields, None)
    assert desk.round().delivered == 1
    assert (desk.news(), desk.messages()[0]["alerts"][0]["broke"]) == ([correction], "")
    assert not [text for text in rendered(desk) if "confirmed" in text or "had it first" in text]
