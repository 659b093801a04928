"""A digest's file changes only when it is asked for, or when a takedown or a correction concerns it."""

from dataclasses import replace

import pytest

from aggregator.config import Config
from aggregator.digest import file_name, render
from aggregator.digest.files.folder import find_linked_urls, read_file
from aggregator.digest.formats import FILE_FORMATS
from aggregator.index.takedowns import Takedown, normalise_url
from aggregator.operations.corrections.corrector import Corrector
from aggregator.operations.takedown.forget import take_down
from aggregator.people import load
from aggregator.utils.urls import canonical
from tests.support.durations import DAY
from tests.support.newsroom import NOON
from tests.support.overnight import ARREST, CLAIM, DENIAL, NIGHT, make_report
from tests.support.watches import Subscriber, make_digest_service, store_as_event

pytestmark = pytest.mark.usefixtures("small_gazetteer")
FRIDAY = NOON.date()
NOTE = "A word from the editor."


@pytest.fixture
def service(index, tmp_path):
    config = Config.load().model_copy(update={"people_file": tmp_path / "people.toml", "timezone": "UTC"})
    subscriber = Subscriber(index, config, tmp_path)
    store_as_event(subscriber.index, make_report("quay", CLAIM))
    return make_digest_service(subscriber, archive_dir=subscriber.folder / "archive")


def write(service, edition, form):
    path = service.config.digest_dir / file_name(edition, form)
    path.write_text(render(edition, form) + NOTE, encoding="utf-8")
    return path


def add_denial(service):
    store_as_event(service.index, make_report("quay", CLAIM), make_report("port", DENIAL, NIGHT))
    service.index.refresh()


def hide(service, story):
    config = service.config
    Corrector(config, service.index, lambda: load(config.people_file), "ada", service.now).correct("hide", story.id)


def forget(service, story):
    take_down(service.config, service.index, Takedown(story.canonical_url, False, service.now, "root"))


def test_an_update_of_the_digest_leaves_an_edited_file_alone(service):
    path = write(service, service.get_digest(FRIDAY).edition, "markdown")
    add_denial(service)
    assert service.get_digest(FRIDAY).edition.events[0].updates
    assert NOTE in path.read_text(encoding="utf-8")


def test_a_second_export_leaves_an_edited_file_alone(service):
    path = write(service, service.export(FRIDAY - DAY, FRIDAY, save=True), "markdown")
    service.export(FRIDAY - DAY, FRIDAY, save=True)
    assert NOTE in path.read_text(encoding="utf-8")


@pytest.mark.parametrize("remove", [hide, forget])
def test_a_removal_reaches_a_headline_that_the_stored_digest_no_longer_has(service, remove):
    arrest = make_report("pier", ARREST, NIGHT)
    store_as_event(service.index, arrest)
    service.index.refresh()
    path = write(service, service.get_digest(FRIDAY).edition, "html")
    assert ARREST in path.read_text(encoding="utf-8")

    later = replace(service, now=service.now + 3 * DAY)
    assert not later.get_digest(FRIDAY, force=True).edition.since_midnight
    remove(later, arrest)
    assert ARREST not in path.read_text(encoding="utf-8")
    assert CLAIM in path.read_text(encoding="utf-8")


def test_the_takedown_of_another_story_leaves_an_edited_file_alone(service):
    path = write(service, service.get_digest(FRIDAY).edition, "markdown")
    forget(service, make_report("pier", ARREST, NIGHT))
    assert NOTE in path.read_text(encoding="utf-8")


@pytest.mark.parametrize("form", FILE_FORMATS)
@pytest.mark.parametrize("path", ["news", "news?id=1&copy=2", "zoë's-(new)-ferry", "caf%C3%A9/a,b;c"])
@pytest.mark.slow
def test_the_links_of_every_format_are_recognised(service, form, path):
    edition = service.get_digest(FRIDAY).edition
    url = f"https://www.quay.example/{path}"
    event = replace(edition.events[0], lead=replace(edition.events[0].lead, url=url))
    file = write(service, replace(edition, events=(event,), sections=()), form)
    assert canonical(url) in map(normalise_url, find_linked_urls(read_file(file)))
