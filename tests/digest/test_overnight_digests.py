"""What happens to a stored digest when news arrives after it, and to an export of several days."""

import json
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.channels import parse_channel
from aggregator.digest import file_name, render
from aggregator.digest.daily.daily_files import write_html
from aggregator.digest.delivery import send_digest
from aggregator.digest.editing.edits import DigestEdits, update_edits
from aggregator.digest.service import DigestService
from aggregator.index.takedowns import Takedown
from aggregator.model import Story
from aggregator.operations.corrections.corrector import Corrector
from aggregator.operations.takedown.forget import take_down
from aggregator.people import load
from aggregator.watch import Watch
from tests.support.digest_series import for_watch
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON
from tests.support.overnight import ARREST, CLAIM, DEATH, DENIAL, FALL, NIGHT, make_report
from tests.support.watches import NEXT_MORNING, Subscriber, make_digest_service, store_as_event

pytestmark = pytest.mark.usefixtures("small_gazetteer")
FRIDAY = NOON.date()
Remove = Callable[[DigestService, Story], None]


@pytest.fixture
def service(subscriber: Subscriber) -> DigestService:
    """On Saturday morning, with Friday's claim in the index."""
    store_as_event(subscriber.index, make_report("quay", CLAIM))
    return make_digest_service(subscriber, archive_dir=subscriber.folder / "archive")


def add_overnight_news(service: DigestService) -> tuple[Story, Story]:
    denial, arrest = make_report("port", DENIAL, NIGHT), make_report("pier", ARREST, NIGHT)
    store_as_event(service.index, make_report("quay", CLAIM), denial)
    store_as_event(service.index, arrest)
    service.index.refresh()
    return denial, arrest


def send(service: DigestService, folder: Path, watch: Watch | None = None) -> str:
    """Send Friday's digest to a folder, and return what arrived."""
    assert len([*send_digest(for_watch(service, watch), FRIDAY, [parse_channel(f"file:{folder}")])]) == 1
    return read_files(folder)


def read_files(folder: Path) -> str:
    return "".join(path.read_text(encoding="utf-8") for path in folder.rglob("*") if path.is_file())


def hide(service: DigestService, story: Story) -> None:
    config = service.config
    Corrector(config, service.index, lambda: load(config.people_file), "ada", service.now).correct("hide", story.id)


def forget(service: DigestService, story: Story) -> None:
    take_down(service.config, service.index, Takedown(story.canonical_url, False, service.now, "root"))


def test_a_stored_digest_is_sent_with_the_news_of_the_night(service: DigestService, tmp_path: Path) -> None:
    replace(service, now=NIGHT - HOUR).get_digest(FRIDAY)
    denial, arrest = add_overnight_news(service)
    message = send(service, tmp_path / "out")
    assert denial.url in message
    assert arrest.url in message


def test_the_digest_of_a_watch_has_the_denial_but_no_other_news(
    service: DigestService, subscriber: Subscriber, tmp_path: Path
) -> None:
    watch = subscriber.watch(query="site:quay", pace="digest")
    denial, arrest = add_overnight_news(service)
    message = send(service, tmp_path / "out", watch)
    assert denial.url in message
    assert arrest.url not in message


def test_a_digest_that_is_sent_days_later_has_no_news_since_midnight(service: DigestService, tmp_path: Path) -> None:
    _, arrest = add_overnight_news(service)
    service.get_digest(FRIDAY)
    assert arrest.url not in send(replace(service, now=NEXT_MORNING + 2 * DAY), tmp_path / "out")


def test_a_dropped_headline_does_not_return_when_the_digest_is_sent(service: DigestService, tmp_path: Path) -> None:
    _, arrest = add_overnight_news(service)
    update_edits(service.index, FRIDAY, lambda edits: edits.drop(arrest.id))
    assert arrest.url not in send(service, tmp_path / "out")


@pytest.mark.parametrize("edit", [DigestEdits.pin, DigestEdits.add])
def test_an_edited_item_does_not_hide_the_major_news_of_its_event_since_midnight(
    service: DigestService, tmp_path: Path, edit: Callable[[DigestEdits, str], DigestEdits]
) -> None:
    fall, death = make_report("ward", FALL), make_report("port", DEATH, NIGHT)
    store_as_event(service.index, fall, death)
    service.index.refresh()
    update_edits(service.index, FRIDAY, lambda edits: edit(edits, fall.id))
    assert [brief.id for brief in service.get_digest(FRIDAY).edition.since_midnight] == [death.id]
    assert death.url in send(service, tmp_path / "out")


def test_a_headline_since_midnight_that_was_made_an_item_is_not_repeated(service: DigestService) -> None:
    _, arrest = add_overnight_news(service)
    update_edits(service.index, FRIDAY, lambda edits: edits.add(arrest.id))
    edition = service.get_digest(FRIDAY).edition
    assert arrest.id in [event.lead.id for event in edition.events]
    assert edition.since_midnight == ()


def test_the_news_of_the_night_follows_in_full_on_its_own_day(service: DigestService, tmp_path: Path) -> None:
    add_overnight_news(service)
    send(service, tmp_path / "out")
    saturday = replace(service, now=NEXT_MORNING + DAY).get_digest(FRIDAY + DAY).edition
    assert {event.lead.title for event in saturday.events} == {DENIAL, ARREST}


def test_a_digest_stored_without_the_new_fields_is_updated(service: DigestService) -> None:
    service.get_digest(FRIDAY)
    (path,) = service.config.digest_dir.glob("written/*/*.json")
    fields = json.loads(path.read_bytes())
    for name in ("since_midnight", "is_export"):
        del fields["edition"][name]
    del fields["edition"]["events"][0]["updates"]
    path.write_text(json.dumps(fields), encoding="utf-8")
    denial, _ = add_overnight_news(service)
    assert [update.story for update in service.get_digest(FRIDAY).edition.events[0].updates] == [denial.id]


@pytest.mark.parametrize("remove", [hide, forget])
@pytest.mark.parametrize("was_stored", [False, True])
def test_a_removal_reaches_the_news_of_the_night(service: DigestService, remove: Remove, was_stored: bool) -> None:
    if was_stored:
        write_html(service, FRIDAY)
    denial, arrest = add_overnight_news(service)
    path = service.config.digest_dir / write_html(service, FRIDAY)
    remove(service, arrest)
    assert denial.url in path.read_text(encoding="utf-8")
    remove(service, denial)
    remaining = read_files(service.config.digest_dir) if remove is forget else path.read_text(encoding="utf-8")
    assert [text for text in (DENIAL, ARREST, denial.url, arrest.url) if text in remaining] == []


def test_a_takedown_finds_a_denial_that_a_later_one_has_replaced(service: DigestService) -> None:
    denial, _ = add_overnight_news(service)
    write_html(service, FRIDAY)
    store_as_event(service.index, make_report("quay", CLAIM), make_report("dock", DENIAL, NIGHT + HOUR))
    service.get_digest(FRIDAY)
    forget(service, denial)
    assert denial.url not in read_files(service.config.digest_dir)


def test_the_story_that_replaces_a_hidden_lead_keeps_the_denial(service: DigestService) -> None:
    claim, other = make_report("quay", CLAIM), make_report("dock", CLAIM, NOON + HOUR)
    store_as_event(service.index, claim, other)
    denial, _ = add_overnight_news(service)
    path = service.config.digest_dir / write_html(service, FRIDAY)
    hide(service, claim)
    assert denial.url in path.read_text(encoding="utf-8")


def test_an_export_has_the_news_of_its_days_whether_or_not_they_were_stored(service: DigestService) -> None:
    service.get_digest(FRIDAY)
    for site, at in (("old", NOON - DAY), ("pier", NOON + DAY), ("new", NOON + 2 * DAY)):
        store_as_event(service.index, make_report(site, ARREST, at))
    edition = replace(service, now=NOON + 4 * DAY).export(FRIDAY, FRIDAY + DAY)
    assert {event.lead.outlet for event in edition.events} == {"quay", "pier"}
    assert "since the last one" not in render(edition, "text")


def test_an_export_changes_nothing_for_the_daily_digest(service: DigestService, tmp_path: Path) -> None:
    before = service.composer.compose(FRIDAY)
    service.export(FRIDAY - DAY, FRIDAY, save=True)
    assert service.load_uncorrected(FRIDAY) == (before, False)


@pytest.mark.parametrize("remove", [hide, forget])
def test_a_removal_reaches_the_file_of_an_export(service: DigestService, remove: Remove) -> None:
    edition = service.export(FRIDAY - DAY, FRIDAY, save=True)
    path = service.config.digest_dir / file_name(edition, "text")
    path.write_text(render(edition, "text"), encoding="utf-8")
    remove(service, make_report("quay", CLAIM))
    assert CLAIM not in path.read_text(encoding="utf-8")
