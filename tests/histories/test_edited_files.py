"""A correction loses no edit of a digest's file, and a takedown misses no copy that keeps one."""

import shutil

import pytest

from aggregator.config import Config
from aggregator.digest import file_name
from aggregator.digest.editing.edits import DRAFTS, update_edits
from aggregator.digest.files.sources import SOURCES_FOLDER
from aggregator.digest.formats import FILE_FORMATS
from aggregator.errors import BadInput
from aggregator.index.audit_log import load_changes
from aggregator.index.takedowns import Takedown
from aggregator.operations.corrections.corrector import Corrector
from aggregator.operations.takedown.forget import take_down
from aggregator.people import load
from tests.support.newsroom import NOON
from tests.support.overnight import make_report
from tests.support.watches import Subscriber, make_digest_service, store_as_event

pytestmark = pytest.mark.usefixtures("small_gazetteer")
FERRY = make_report("quay", "Odalys Merrowick buys a ferry")
KITCHEN = make_report("pier", "Tavian Brightwater opens a kitchen")
JURY = make_report("dock", "Odalys Merrowick leads a jury")


@pytest.fixture
def service(index, tmp_path):
    config = Config.load().model_copy(update={"people_file": tmp_path / "people.toml", "timezone": "UTC"})
    for story in (FERRY, KITCHEN, JURY):
        store_as_event(index, story)
    return make_digest_service(Subscriber(index, config, tmp_path), archive_dir=tmp_path / "archive")


def write(service, form="markdown"):
    digest, _ = service.load_uncorrected(NOON.date())
    path = service.config.digest_dir / file_name(digest.edition, form)
    service.write_file(path, digest.edition, form)
    return path


def edit(path, note=b"Our own column."):
    path.write_bytes(path.read_bytes() + b"\r\n" + note)
    return path.read_bytes()


def correct(service, action, story):
    config = service.config
    Corrector(config, service.index, lambda: load(config.people_file), "ada", service.now).correct(action, story.id)


def forget(service, story):
    take_down(service.config, service.index, Takedown(story.canonical_url, False, service.now, "root"))


def list_copies(service):
    return sorted(service.config.digest_dir.glob("*.edited*"))


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_an_edited_file_is_kept_and_named(service, caplog, form):
    path = write(service, form)
    edited = edit(path)
    path.chmod(0o640)
    correct(service, "hide", FERRY)
    copy = path.with_name(f"digest-2026-11-20.edited{path.suffix}")
    assert copy.read_bytes() == edited
    assert copy.stat().st_mode & 0o777 == 0o640
    assert copy.name in caplog.text
    assert copy.name in load_changes(service.index)[0].text
    assert FERRY.title not in path.read_text(encoding="utf-8")


@pytest.mark.parametrize("has_record", [True, False])
def test_each_edited_version_is_kept_once_and_no_other(service, rng, has_record):
    path = write(service)
    if not has_record:
        shutil.rmtree(service.config.digest_dir / SOURCES_FOLDER)
    versions, hidden = set(), set()
    for step in range(10):
        if step and rng.random() < 0.5:
            versions.add(edit(path, b"Note %d" % step))
        story = rng.choice((FERRY, KITCHEN))
        correct(service, "show" if story.id in hidden else "hide", story)
        hidden ^= {story.id}
        assert sorted(copy.read_bytes() for copy in list_copies(service)) == sorted(versions)


@pytest.mark.parametrize("has_link", [True, False])
def test_a_takedown_names_the_copy_until_the_story_is_out_of_it(service, has_link):
    path = write(service)
    edit(path)
    correct(service, "hide", FERRY)
    (copy,) = list_copies(service)
    if not has_link:
        copy.write_text(f"Our own column on this: {KITCHEN.title}", encoding="utf-8")
    edited = copy.read_bytes()
    for _ in range(2):
        with pytest.raises(BadInput, match=copy.name):
            forget(service, KITCHEN)
    assert copy.read_bytes() == edited
    assert KITCHEN.title not in path.read_text(encoding="utf-8")

    copy.write_text("Our own column.", encoding="utf-8")
    forget(service, KITCHEN)
    files = (file for file in service.config.digest_dir.rglob("*") if file.is_file())
    assert not any(KITCHEN.title in file.read_text(encoding="utf-8") for file in files)


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_a_takedown_cleans_an_edited_file_and_names_the_copy_with_the_edits(service, form):
    path = write(service, form)
    edited = edit(path)
    for _ in range(2):
        with pytest.raises(BadInput, match=r"\.edited\."):
            forget(service, KITCHEN)
    (copy,) = list_copies(service)
    assert copy.read_bytes() == edited
    assert KITCHEN.title not in path.read_text(encoding="utf-8")

    copy.unlink()
    forget(service, KITCHEN)
    files = (file for file in service.config.digest_dir.rglob("*") if file.is_file())
    assert not any(KITCHEN.title in file.read_text(encoding="utf-8") for file in files)


def test_writing_a_digest_again_keeps_only_an_edited_file(service, caplog):
    write(service)
    edited = edit(write(service))
    write(service)
    write(service)
    (copy,) = list_copies(service)
    assert copy.read_bytes() == edited
    assert copy.name in caplog.text


def test_a_takedown_deletes_the_editors_note_on_its_story_and_no_other(service):
    for story in (FERRY, KITCHEN):
        update_edits(service.index, NOON.date(), lambda edits, id=story.id: edits.with_note(id, "We hear the same."))
    forget(service, KITCHEN)
    (draft,) = service.index.list_entries(DRAFTS.kind)
    assert list(draft.value["notes"]) == [FERRY.id]
