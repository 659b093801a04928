"""A digest shows a label only with its sentence and outlet, and gives no verdict."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.digest import CreditedQuote, DigestStore, Edition, Format, StoredDigest, gather, render
from aggregator.digest.building import events
from aggregator.digest.building.composing import compose
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.redaction import redact_edition
from aggregator.digest.sending.messages import digest_message
from aggregator.index import Index
from aggregator.model import Absence, Attribution
from aggregator.search.ranking.reader import ReaderProfile
from aggregator.serialization import from_dict, to_dict
from tests.support.digests import DAY, UTC_CLOCK, compose_digest, move_evidence_down, with_evidence
from tests.support.durations import HOUR
from tests.support.editions import EDITION
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story, store_as_event

RUMOUR = with_evidence(
    make_outlet_story("quay"), "unnamed_source", "A source says that Merrowick is selling the bakery."
)
SENTENCE = "Her publicist said the bakery is <not> for sale."
DENIAL = with_evidence(make_outlet_story("port", NOON + HOUR), "denial", SENTENCE, "Her publicist")


@pytest.fixture
def denied_edition(index: Index) -> Edition:
    store_as_event(index, RUMOUR, DENIAL)
    return compose_digest(index)


@pytest.mark.parametrize("form", ["html", "markdown", "text", "atom"])
def test_a_denial_is_quoted_and_credited_to_its_outlet(denied_edition: Edition, form: Format) -> None:
    text = render(denied_edition, form)
    after_label = text.partition("Denial reported")[2]
    assert "“Her publicist said the bakery is" in after_label
    assert "port" in after_label.partition("”")[2]
    assert "Unnamed source" not in text
    assert form == "text" or "<not>" not in text


def test_json_and_chat_messages_have_the_quotation(denied_edition: Edition) -> None:
    (event,) = json.loads(render(denied_edition, "json"))["events"]
    assert event["lead"]["outlet"] == "quay"
    assert event["quote"] == {
        "story": DENIAL.id,
        "url": DENIAL.url,
        "outlet": "port",
        "label": "denial",
        "sentence": SENTENCE,
        "speaker": "Her publicist",
        "shown_heading": "Denial reported",
        "is_red": True,
    }
    assert digest_message(denied_edition).headlines[0].note.endswith(f"Denial reported: “{SENTENCE}” (port)")


def test_without_a_denial_only_the_linked_story_is_quoted(index: Index) -> None:
    statement = with_evidence(make_outlet_story("port", NOON + HOUR), "on_record", '"I am selling," Merrowick said.')
    store_as_event(index, RUMOUR, statement)
    store_as_event(
        index,
        make_outlet_story("pier"),
        with_evidence(make_outlet_story("dock", NOON + HOUR), "reportedly", "He reportedly left."),
    )
    labels = {event.lead.outlet: event.quote and event.quote.label for event in compose_digest(index).events}
    assert labels == {"quay": "unnamed_source", "pier": None}


def test_a_denial_counts_up_to_the_end_of_the_day_unless_it_was_removed(index: Index) -> None:
    earlier = with_evidence(make_outlet_story("pier", NOON - 24 * HOUR), "denial", "He denied it.")
    later = with_evidence(make_outlet_story("dock", NOON + 24 * HOUR), "denial", "She denied it too.")
    store_as_event(index, earlier, RUMOUR, replace(DENIAL, absences=(Absence(NOON + 2 * HOUR, "http 410"),)), later)
    (event,) = compose_digest(index).events
    assert event.quote is not None
    assert event.quote.sentence == "He denied it."


def test_a_denial_is_shown_even_if_its_story_does_not_match_the_digest(index: Index) -> None:
    store_as_event(index, replace(RUMOUR, title=f"Odalys Merrowick: {RUMOUR.title}"), replace(DENIAL, people=()))
    index.refresh()
    (event,) = compose(index, gather(index, DAY, UTC_CLOCK, ["odalys-merrowick"]), per_person=5).events
    assert event.others == ()
    assert (event.quote and event.quote.story) == DENIAL.id


@pytest.mark.parametrize("form", ["html", "markdown", "text"])
def test_a_brief_item_shows_its_denial(index: Index, monkeypatch: pytest.MonkeyPatch, form: Format) -> None:
    monkeypatch.setattr(events, "MAX_EVENTS", 0)
    store_as_event(index, RUMOUR, DENIAL)
    assert "“Her publicist said" in render(compose_digest(index), form)


def test_a_very_long_sentence_is_left_out_with_its_label(index: Index) -> None:
    edition = compose_digest(
        index, with_evidence(make_outlet_story("quay"), "denial", "He denied it " + "again and " * 200 + "again.")
    )
    assert "Denial" not in render(edition, "text")


def test_an_excerpt_that_the_quotation_repeats_is_not_shown(index: Index) -> None:
    sentence = "A source says that Merrowick is selling the bakery."
    edition = compose_digest(index, replace(RUMOUR, title="Bakery for sale", body=sentence))
    assert edition.events[0].lead.excerpt == sentence
    assert render(edition, "text").count("A source says") == render(edition, "markdown").count("A source says") == 1
    assert f"\n> {sentence}\n\n**Unnamed source**, in this sentence" in render(edition, "markdown")


def test_rumours_can_be_left_out(index: Index) -> None:
    edition = compose_digest(
        index, RUMOUR, DENIAL, make_outlet_story("pier"), reader=ReaderProfile(include_rumours=False)
    )
    assert {event.lead.outlet for event in edition.events} == {"port", "pier"}


@pytest.mark.parametrize(("sites", "expected"), [(["port"], "quay"), (["port", "pier"], "First at quay")])
def test_an_outlet_is_called_first_only_if_two_others_credit_it(index: Index, sites: list[str], expected: str) -> None:
    credit = Attribution("quay", "outlet_itself", 0, 5, "quay", cue="reports")
    crediting = [make_outlet_story(site, NOON + HOUR, attributions=(credit,)) for site in sites]
    store_as_event(index, make_outlet_story("quay"), *crediting)
    (event,) = compose_digest(index).events
    assert (event.by, event.credit) == ("quay", expected)


@pytest.mark.parametrize("form", ["html", "markdown", "text", "atom"])
def test_an_unreliable_label_is_not_shown_and_its_sentence_stays_the_summary(index: Index, form: Format) -> None:
    sentence = "A source says that Merrowick is selling the bakery."
    edition = compose_digest(index, move_evidence_down(replace(RUMOUR, title="Bakery for sale", body=sentence)))
    text = render(edition, form)
    assert "Unnamed source" not in text
    assert text.count(sentence) == 1


def test_a_quotation_of_an_earlier_release_shows_only_a_reliable_label() -> None:
    stored = {"story": "1", "url": "", "outlet": "quay", "label": "on_record", "sentence": "She confirmed it."}
    assert from_dict(CreditedQuote, stored).shown_heading is None
    assert from_dict(CreditedQuote, stored | {"label": "denial"}).is_red


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_a_takedown_removes_a_quotation_under_another_outlets_headline(denied_edition: Edition, form: Format) -> None:
    text = render(redact_edition(denied_edition, lambda id, url: id == DENIAL.id), form)
    assert "quay tells" in text
    assert "publicist said" not in text
    assert "Denial" not in text


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_verdicts_and_unproven_first_reports_in_old_stored_digests_are_not_rendered(
    tmp_path: Path, form: Format
) -> None:
    fields = to_dict(StoredDigest(EDITION, ()))
    event = fields["edition"]["events"][0]
    del event["quote"], event["earliest"]
    event.update(word={"word": "Seen in public", "more": "", "status": "confirmed"}, by="Tattle")
    event.update(broke="Tattle had it first, at 12:00")
    store = DigestStore(tmp_path, "UTC")
    store.path(DAY).parent.mkdir(parents=True)
    store.path(DAY).write_text(json.dumps(fields), encoding="utf-8")
    digest = store.load(DAY)
    assert digest is not None
    assert digest.edition.events[0].lead == EDITION.events[0].lead
    text = render(digest.edition, form)
    assert not [phrase for phrase in ("Seen in public", "confirmed", "Tattle") if phrase in text]
