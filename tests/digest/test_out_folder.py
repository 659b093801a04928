"""A folder outside DIGEST_DIR has a series of digests of its own."""

import pytest

from aggregator.digest.editing.edits import update_edits
from aggregator.digest.storage import stored_paths
from aggregator.index.takedowns import Takedown
from aggregator.operations.takedown.forget import take_down
from tests.support.digest_series import for_watch, send_all_due
from tests.support.durations import DAY
from tests.support.newsroom import NOON
from tests.support.watches import NEXT_MORNING, make_digest_service, make_outlet_story

FRIDAY, SATURDAY = NOON.date(), NOON.date() + DAY
QUAY, PIER, DOCK = map(make_outlet_story, ("quay", "pier", "dock"))
PORT = make_outlet_story("port", NOON + DAY)


@pytest.fixture(params=["general", "watch"])
def open_digests(request, subscriber):
    watch = subscriber.watch(pace="digest") if request.param == "watch" else None

    def open_on(days_later=0, **settings):
        return for_watch(make_digest_service(subscriber, NEXT_MORNING + days_later * DAY, **settings), watch)

    subscriber.index.put([QUAY, PIER])
    return open_on


def list_sites(digests, day):
    edition = digests.get_digest(day).edition
    titles = [*(event.lead.title for event in edition.events), *(brief.title for brief in edition.also)]
    return sorted(title.split()[0] for title in titles)


def test_a_short_digest_for_a_folder_does_not_shorten_the_usual_one(open_digests, tmp_path):
    assert len(list_sites(open_digests(digest_events=1).for_folder(tmp_path / "site"), FRIDAY)) == 1
    assert list_sites(open_digests(), FRIDAY) == ["pier", "quay"]
    assert list_sites(open_digests().for_folder(tmp_path / "other"), FRIDAY) == ["pier", "quay"]
    assert len(list_sites(open_digests().for_folder(tmp_path / "other" / ".." / "site"), FRIDAY)) == 1


def test_a_subfolder_of_digest_dir_has_the_usual_digests(open_digests):
    digests = open_digests(digest_events=1)
    digests.for_folder(digests.config.digest_dir / "clients").get_digest(FRIDAY)
    assert len(list_sites(open_digests(), FRIDAY)) == 1


def test_each_series_has_a_late_story_once(open_digests, subscriber, tmp_path):
    assert list_sites(open_digests().for_folder(tmp_path), FRIDAY) == ["pier", "quay"]
    subscriber.index.put([DOCK])
    assert list_sites(open_digests(), FRIDAY) == ["dock", "pier", "quay"]
    subscriber.index.put([PORT])
    assert list_sites(open_digests(1), SATURDAY) == ["port"]
    assert list_sites(open_digests(1).for_folder(tmp_path), SATURDAY) == ["dock", "port"]


def test_a_new_series_has_the_late_stories_of_the_usual_digests(open_digests, subscriber, tmp_path):
    open_digests().get_digest(FRIDAY)
    subscriber.index.put([DOCK, PORT])
    assert list_sites(open_digests(1).for_folder(tmp_path), SATURDAY) == ["dock", "port"]
    assert list_sites(open_digests(1), SATURDAY) == ["dock", "port"]


def test_a_new_series_begins_with_the_stories_of_the_usual_digest(open_digests, subscriber, tmp_path):
    open_digests().get_digest(FRIDAY)
    subscriber.index.put([DOCK, PORT])
    assert list_sites(open_digests().for_folder(tmp_path), FRIDAY) == ["pier", "quay"]
    assert list_sites(open_digests(1).for_folder(tmp_path), SATURDAY) == ["dock", "port"]


def test_a_folder_for_each_day_has_the_late_stories_of_the_day_before(open_digests, subscriber, tmp_path):
    subscriber.index.delete([QUAY.id, PIER.id])
    assert list_sites(open_digests().for_folder(tmp_path / "empty"), FRIDAY) == []
    subscriber.index.put([QUAY, PIER])
    assert list_sites(open_digests().for_folder(tmp_path / "friday"), FRIDAY) == ["pier", "quay"]
    subscriber.index.put([DOCK, PORT])
    assert list_sites(open_digests().for_folder(tmp_path / "proof"), FRIDAY) == ["dock", "pier", "quay"]
    assert list_sites(open_digests(1).for_folder(tmp_path / "saturday"), SATURDAY) == ["dock", "port"]
    assert list_sites(open_digests(1).for_folder(tmp_path / "proof"), SATURDAY) == ["port"]
    assert list_sites(open_digests(1), SATURDAY) == ["port"]


def test_a_folder_gets_the_stored_digest_of_a_day_that_has_expired(open_digests, subscriber, tmp_path):
    open_digests().get_digest(FRIDAY)
    subscriber.index.delete([QUAY.id])
    assert list_sites(open_digests(100).for_folder(tmp_path), FRIDAY) == ["pier", "quay"]


def test_a_takedown_cleans_the_records_of_a_folder(open_digests, subscriber, tmp_path):
    digests = open_digests().for_folder(tmp_path)
    digests.get_digest(FRIDAY)
    take_down(digests.config, subscriber.index, Takedown("quay", is_site=True, at=NEXT_MORNING, by="ada"))
    (record,) = stored_paths(digests.config.digest_dir)
    assert QUAY.title not in record.read_text("utf-8")
    assert PIER.title in record.read_text("utf-8")


def test_a_digest_for_a_folder_leaves_the_draft_open(subscriber, tmp_path):
    subscriber.index.put([QUAY])
    digests = make_digest_service(subscriber, digest_to=())
    digests.for_folder(tmp_path).get_digest(FRIDAY)
    assert digests.is_open(FRIDAY)


def test_a_folder_gets_the_edits_that_were_made_before_the_mail_went_out(subscriber, tmp_path):
    subscriber.index.put([QUAY, PIER])
    digests = make_digest_service(subscriber, digest_to=(f"file:{subscriber.folder}",))
    digests.for_folder(tmp_path).get_digest(FRIDAY)
    update_edits(subscriber.index, FRIDAY, lambda edits: edits.drop(QUAY.id))
    assert [outcome.is_delivered for outcome in send_all_due(digests)] == [True]
    assert list_sites(digests.for_folder(tmp_path), FRIDAY) == ["pier"]
