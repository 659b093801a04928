"""An event of a stored digest outlasts its lead."""

from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.digest import Edition, render
from aggregator.digest.daily.daily_files import write_html
from aggregator.digest.editing.applying import shorten_event
from aggregator.digest.editing.corrections import correct_edition
from aggregator.digest.service import DigestService
from aggregator.index import Index
from aggregator.index.takedowns import Takedown
from aggregator.model import Absence
from aggregator.operations.corrections.corrector import Corrector
from aggregator.operations.takedown.forget import take_down
from aggregator.people import load
from tests.support.digests import compose_digest
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON, ODALYS, PEOPLE
from tests.support.watches import make_outlet_story, store_as_event

pytestmark = pytest.mark.usefixtures("small_gazetteer")
TITLE = "Odalys Merrowick calls off her winter tour"
QUAY, PORT, PIER = (
    make_outlet_story(site, NOON + hours * HOUR, title=TITLE) for hours, site in enumerate(("quay", "port", "pier"))
)


@pytest.fixture
def corrector(index: Index, tmp_path: Path) -> Corrector:
    other_days = [make_outlet_story(site, at, title=TITLE) for site, at in (("old", NOON - DAY), ("new", NOON + DAY))]
    store_as_event(index, QUAY, PORT, PIER, *other_days)
    people_file = tmp_path / "people.toml"
    people_file.write_text(PEOPLE, encoding="utf-8")
    folders = {"digest_dir": tmp_path / "digests", "archive_dir": tmp_path / "archive"}
    config = Config.load().model_copy(update={"people_file": people_file, "timezone": "UTC", **folders})
    return Corrector(config, index, lambda: load(people_file), "ada", NOON + DAY)


def hide(corrector: Corrector, edition: Edition, *ids: str) -> Edition:
    for id in ids:
        corrector.correct("hide", id)
    return correct_edition(corrector.index, edition)


def test_the_next_story_of_the_day_becomes_the_lead(corrector: Corrector) -> None:
    edition = hide(corrector, compose_digest(corrector.index), QUAY.id)
    assert [event.lead.id for event in edition.events] == [PORT.id]
    assert QUAY.url not in render(edition, "json")


def test_an_event_that_is_listed_by_its_headline_gets_another_one(corrector: Corrector) -> None:
    edition = compose_digest(corrector.index)
    edition = replace(edition, events=(), also=(shorten_event(edition.events[0]),))
    assert [brief.id for brief in hide(corrector, edition, QUAY.id, PORT.id).also] == [PIER.id]


def test_an_event_is_left_out_when_all_its_stories_of_the_day_are_hidden(corrector: Corrector) -> None:
    assert hide(corrector, compose_digest(corrector.index), QUAY.id, PORT.id, PIER.id).events == ()


def test_the_new_lead_in_the_digest_of_a_person_is_still_about_her(corrector: Corrector) -> None:
    edition = compose_digest(corrector.index, people=[ODALYS.id])
    corrector.correct("remove-person", PORT.id, ODALYS.id)
    assert PORT.url not in render(hide(corrector, edition, QUAY.id), "json")


def test_a_takedown_removes_a_new_lead_that_the_stored_digest_does_not_have(corrector: Corrector) -> None:
    index, config = corrector.index, corrector.config
    store_as_event(index, QUAY, late := make_outlet_story("dock", NOON + 5 * HOUR, title=TITLE))
    corrector.correct("hide", late.id)
    path = config.digest_dir / write_html(DigestService(index, config, corrector.now), NOON.date())
    corrector.correct("show", late.id)
    for story in (PORT, PIER, QUAY):
        corrector.correct("hide", story.id)
    assert late.url in path.read_text(encoding="utf-8")
    take_down(config, index, Takedown(late.canonical_url, False, NOON, "root"))
    assert late.url not in path.read_text(encoding="utf-8")


def test_a_link_returns_to_a_file_that_was_written_while_its_story_was_hidden(corrector: Corrector) -> None:
    digests = DigestService(corrector.index, corrector.config, corrector.now)
    digests.get_digest(NOON.date())
    corrector.correct("hide", PORT.id)
    path = corrector.config.digest_dir / "digest-2026-11-20.atom"
    stored, _ = digests.load_uncorrected(NOON.date())
    digests.write_file(path, stored.edition, "atom")
    assert PORT.url not in path.read_text(encoding="utf-8")
    corrector.correct("show", PORT.id)
    assert PORT.url in path.read_text(encoding="utf-8")


def test_a_link_returns_to_a_stored_digest_when_its_page_is_back(corrector: Corrector) -> None:
    def list_linked_ids() -> set[str]:
        corrector.index.refresh()
        digests = DigestService(corrector.index, corrector.config, corrector.now)
        return {link.id for link in digests.get_digest(NOON.date()).edition.events[0].others}

    assert list_linked_ids() == {PORT.id, PIER.id}
    corrector.index.put([replace(PORT, absences=(Absence(NOON + 5 * HOUR, "http 410"),))])
    assert list_linked_ids() == {PIER.id}
    corrector.index.put([replace(PORT, fetched=NOON + 6 * HOUR)])
    assert list_linked_ids() == {PORT.id, PIER.id}
