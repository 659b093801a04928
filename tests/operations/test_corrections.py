"""Corrections update existing digests, alerts and feeds, and survive the retag job."""

from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.digest.daily.daily_files import write_html
from aggregator.digest.rendering.render import file_name, render
from aggregator.digest.service import DigestService
from aggregator.index import Index
from aggregator.index.retag_queue import RetagTask, add_task
from aggregator.index.takedowns import Takedown
from aggregator.operations.corrections.bulk_plans import plan_bulk_correction
from aggregator.operations.corrections.corrector import Action, Corrector
from aggregator.operations.jobs.retag import QueueRetagger
from aggregator.operations.takedown.forget import take_down
from aggregator.people import load
from aggregator.watch import feed
from aggregator.watch.query.parsing import WatchQueryParser
from aggregator.watch.store import get_feed_secret
from tests.support.digest_series import for_watch
from tests.support.durations import DAY, HOUR
from tests.support.lawsuit_story import LAWSUIT, load_story
from tests.support.newsroom import NOON, ODALYS, PEOPLE, TAVIAN, make_full_story
from tests.support.stories import unique_body
from tests.support.watches import Subscriber

pytestmark = pytest.mark.usefixtures("small_gazetteer")
FERRY = make_full_story(
    "ferry", site="port", title="Odalys Merrowick christens a ferry", body=unique_body("ferry"), people=[ODALYS]
)
REMOVALS = [("hide", ""), ("promotion", ""), ("remove-person", ODALYS.id)]


@pytest.fixture
def corrector(index: Index, tmp_path: Path) -> Corrector:
    index.put([LAWSUIT, FERRY])
    index.refresh()
    people_file = tmp_path / "people.toml"
    people_file.write_text(PEOPLE, encoding="utf-8")
    folders = {"digest_dir": tmp_path / "digests", "archive_dir": tmp_path / "archive"}
    config = Config.load().model_copy(update={"people_file": people_file, "timezone": "UTC", **folders})
    return Corrector(config, index, lambda: load(people_file), "ada", NOON + DAY)


@pytest.fixture
def digests(corrector: Corrector) -> DigestService:
    return DigestService(corrector.index, corrector.config, corrector.now)


@pytest.fixture
def subscriber(corrector: Corrector, tmp_path: Path) -> Subscriber:
    return Subscriber(corrector.index, corrector.config, tmp_path / "alerts")


def test_a_stored_digest_and_its_file_lose_a_hidden_story_until_it_is_shown_again(
    corrector: Corrector, digests: DigestService
) -> None:
    path = corrector.config.digest_dir / write_html(digests, NOON.date())
    before = path.read_text(encoding="utf-8")
    assert LAWSUIT.title in before
    corrector.correct("hide", LAWSUIT.id)
    assert LAWSUIT.title not in path.read_text(encoding="utf-8")
    assert LAWSUIT.title not in render(digests.get_digest(NOON.date()).edition, "json")
    corrector.correct("show", LAWSUIT.id)
    assert path.read_text(encoding="utf-8") == before


def test_a_digest_file_follows_a_correction_of_many_stories_and_its_undo(
    corrector: Corrector, digests: DigestService
) -> None:
    path = corrector.config.digest_dir / write_html(digests, NOON.date())
    before = path.read_text(encoding="utf-8")
    plan = plan_bulk_correction(corrector.index, [LAWSUIT], "hide", "", corrector.get_gazetteer)
    change = corrector.write_bulk(plan, corrector.log_bulk(plan, "a test"), lambda _: None)
    assert LAWSUIT.title not in path.read_text(encoding="utf-8")
    corrector.undo(change.id)
    assert LAWSUIT.title in before
    assert path.read_text(encoding="utf-8") == before


def test_a_stored_digest_loses_a_removed_label_and_name(corrector: Corrector, digests: DigestService) -> None:
    assert "owes rent" in render(digests.get_digest(NOON.date()).edition, "json")
    corrector.correct("remove-label", LAWSUIT.id)
    corrector.correct("remove-person", LAWSUIT.id, ODALYS.id)
    edition = digests.get_digest(NOON.date()).edition
    assert "owes rent" not in render(edition, "json")
    assert {event.lead.id: event.people for event in edition.events} == {LAWSUIT.id: (), FERRY.id: (ODALYS.name,)}
    assert [(section.total, [entry.id for entry in section.entries]) for section in edition.sections] == [
        (1, [FERRY.id])
    ]


def test_a_takedown_does_not_bring_a_hidden_story_back(corrector: Corrector, digests: DigestService) -> None:
    write_html(digests, NOON.date())
    corrector.correct("hide", LAWSUIT.id)
    take_down(corrector.config, corrector.index, Takedown(FERRY.canonical_url, False, NOON, "root"))
    path = corrector.config.digest_dir / file_name(digests.get_digest(NOON.date()).edition, "html")
    assert LAWSUIT.title not in path.read_text(encoding="utf-8")


@pytest.mark.parametrize(("action", "value"), REMOVALS)
def test_an_unsent_alert_is_not_sent_after_a_correction(
    corrector: Corrector, subscriber: Subscriber, action: Action, value: str
) -> None:
    subscriber.watch(query=f"about:{ODALYS.id}")
    subscriber.folder.write_text("a file in place of the folder makes the delivery fail")
    assert subscriber.check().failed == 1
    corrector.correct(action, LAWSUIT.id, value)
    subscriber.folder.unlink()
    subscriber.check(NOON + 2 * HOUR)
    assert subscriber.titles() == [[FERRY.title]]


def test_a_message_without_any_alert_left_is_not_sent(corrector: Corrector, subscriber: Subscriber) -> None:
    subscriber.watch(query="landlord")
    subscriber.folder.write_text("a file in place of the folder makes the delivery fail")
    assert subscriber.check().failed == 1
    corrector.correct("hide", LAWSUIT.id)
    subscriber.folder.unlink()
    result = subscriber.check(NOON + 2 * HOUR)
    assert result.delivered == 0
    assert result.faults == ()


def test_the_stored_digest_of_a_watch_loses_a_story_that_no_longer_matches(
    corrector: Corrector, digests: DigestService, subscriber: Subscriber
) -> None:
    watch = subscriber.watch(query=f"about:{ODALYS.id}", pace="digest")
    assert LAWSUIT.title in render(for_watch(digests, watch).get_digest(NOON.date()).edition, "text")
    corrector.correct("remove-person", LAWSUIT.id, ODALYS.id)
    corrector.index.refresh()
    assert LAWSUIT.title not in render(for_watch(digests, watch).get_digest(NOON.date()).edition, "text")


def test_the_feed_of_a_watch_loses_a_story_that_no_longer_matches(corrector: Corrector, subscriber: Subscriber) -> None:
    subscriber.watch(query=f"about:{ODALYS.id}", channels=("feed",))
    subscriber.check()
    path = feed.feed_path(get_feed_secret(corrector.index, "harbour"))
    parser = WatchQueryParser.from_config(corrector.config, NOON, corrector.index)
    assert LAWSUIT.title in feed.get_feed(corrector.index, path, "", "", parser)
    corrector.correct("remove-person", LAWSUIT.id, ODALYS.id)
    assert LAWSUIT.title not in feed.get_feed(corrector.index, path, "", "", parser)


def test_the_retag_job_keeps_corrections_and_undo_restores_the_new_tags(corrector: Corrector) -> None:
    index = corrector.index
    index.retag([replace(FERRY, people=())])  # as if the tagger had missed her
    changes = [
        corrector.correct("remove-person", LAWSUIT.id, ODALYS.id),
        corrector.correct("add-person", FERRY.id, TAVIAN.id),
        corrector.correct("hide", FERRY.id),
    ]
    add_task(index, "all", RetagTask())
    QueueRetagger(index, corrector.config).run_batch(corrector.now)
    assert ODALYS.id not in [person.id for person in load_story(index).people]
    assert load_story(index, FERRY.id).subject_ids == [TAVIAN.id, ODALYS.id]
    for change in changes:
        corrector.undo(change.id)
    assert ODALYS.id in load_story(index).subject_ids
    assert load_story(index, FERRY.id).subject_ids == [ODALYS.id]
