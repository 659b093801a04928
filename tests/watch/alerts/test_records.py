"""The JSON of alerts: the ids in it, and its description in OpenAPI."""

from dataclasses import replace

import pytest
from pydantic import TypeAdapter

from aggregator.digest.editing.corrections import correct_items
from aggregator.index.corrections import add_correction
from aggregator.index.query.nodes import Everything
from aggregator.model import Correction, TaggedPerson
from aggregator.watch.alerts.redaction import redact_alerts
from aggregator.watch.bulletin import Alert, OutgoingBulletin
from aggregator.watch.state import BULLETINS, load_bulletins
from aggregator.web.api.webhooks import WatchMessage
from tests.support.digests import with_evidence
from tests.support.durations import HOUR
from tests.support.happenings import tag_and_label
from tests.support.newsroom import NOON, ODALYS
from tests.support.watches import Subscriber, make_outlet_story, store_as_event
from tests.support.web import make_app

pytestmark = pytest.mark.usefixtures("small_gazetteer")

CREW = tuple(TaggedPerson(f"rower-{n}", f"Rower {n}", "about", 0.5) for n in range(4))
STORY = make_outlet_story("quay", people=(*CREW, replace(ODALYS, role="mention")))


def send_alert(subscriber: Subscriber) -> None:
    subscriber.watch()
    subscriber.index.put([STORY])
    subscriber.check()


def load_alert(subscriber: Subscriber) -> Alert:
    (slot,) = load_bulletins(subscriber.index, "harbour")
    return slot.outgoing.bulletin.alerts[0]


def test_an_alert_has_the_ids_of_its_story_and_of_all_whom_it_is_about(subscriber: Subscriber) -> None:
    send_alert(subscriber)
    (alert,) = subscriber.messages()[0]["alerts"]
    assert alert["story"] == STORY.id
    assert alert["people"] == ["Rower 0", "Rower 1", "Rower 2"]
    assert alert["people_ids"] == ["rower-0", "rower-1", "rower-2", "rower-3"]


def test_a_takedown_removes_the_ids_of_the_people(subscriber: Subscriber) -> None:
    send_alert(subscriber)
    redact_alerts(subscriber.index, lambda story, url: story == STORY.id)
    assert "rower" not in repr(load_alert(subscriber)).lower()


def test_a_person_whom_an_editor_has_removed_leaves_a_waiting_alert(subscriber: Subscriber) -> None:
    send_alert(subscriber)
    add_correction(subscriber.index, STORY.id, Correction("1", "remove-person", "rower-1"))
    subscriber.index.refresh()
    corrected = correct_items(subscriber.index, load_alert(subscriber), Everything)
    assert corrected.people_ids == ("rower-0", "rower-2", "rower-3")


def test_an_alert_that_was_stored_without_ids_still_opens(subscriber: Subscriber) -> None:
    send_alert(subscriber)
    (entry,) = (entry for entry in subscriber.index.list_entries(BULLETINS.kind) if "/" in entry.key)
    del entry.value["bulletin"]["alerts"][0]["people_ids"]
    (alert,) = OutgoingBulletin.from_stored(entry.value).bulletin.alerts
    assert alert == replace(load_alert(subscriber), people_ids=())


def test_openapi_describes_each_field_of_alerts_and_corrections(subscriber: Subscriber) -> None:
    subscriber.config.people_file.write_text('[[person]]\nname = "Odalys Merrowick"\n', encoding="utf-8")
    subscriber.watch(query=f"about:{ODALYS.id}", pace="urgent")
    lawsuit = tag_and_label(make_outlet_story("quay", title="Odalys sued by her landlord"))
    subscriber.index.put([lawsuit])
    subscriber.check(web_address="https://news.example")
    denial = with_evidence(make_outlet_story("dock", NOON + HOUR), "denial", "She denied it.")
    store_as_event(subscriber.index, lawsuit, denial)
    subscriber.check(NOON + 2 * HOUR)
    add_correction(subscriber.index, lawsuit.id, Correction("1", "hide"))
    subscriber.check(NOON + 3 * HOUR)

    first, update, correction = subscriber.messages()
    assert update["alerts"][0]["quote"]
    assert correction["corrections"][0]["story"] == lawsuit.id
    for message in (first, update, correction):
        TypeAdapter(WatchMessage).validate_python(message, extra="forbid")
    request = make_app(subscriber.index).openapi()["webhooks"]["watch-message"]["post"]["requestBody"]
    assert request["content"]["application/json"]["schema"] == {"$ref": "#/components/schemas/WatchMessage"}
