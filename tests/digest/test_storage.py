import json
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.digest import DigestStore, StoredDigest, gather, render
from aggregator.digest.formats import FILE_FORMATS
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.model import Notice
from tests.support.digests import DAY, UTC_CLOCK, compose_digest, save_digest
from tests.support.editions import EDITION
from tests.support.newsroom import NOON, make_full_story


@pytest.mark.parametrize("form", ["html", "markdown", "json", "atom"])
def test_a_stored_digest_renders_the_same_after_loading(tmp_path: Path, form: str) -> None:
    store = DigestStore(tmp_path, "UTC")
    save_digest(store, EDITION, "a", "b")
    loaded = store.load(DAY)
    assert loaded is not None
    assert loaded.told == ("a", "b")
    assert render(loaded.edition, form) == render(EDITION, form)  # type: ignore[arg-type]


def test_a_digest_of_an_earlier_version_is_still_read_and_rendered(tmp_path: Path) -> None:
    store = DigestStore(tmp_path, "UTC")
    save_digest(store, EDITION, "a")
    fields = json.loads(store.path(DAY).read_text(encoding="utf-8"))
    edition = fields["edition"]
    del edition["also"], edition["left_out"], edition["events"][0]["by"]
    for entry in (
        edition["events"][0]["lead"],
        *(item for section in edition["sections"] for item in section["entries"]),
    ):
        del entry["language"], entry["event"]
    store.path(DAY).write_text(json.dumps(fields), encoding="utf-8")
    loaded = store.load(DAY)
    assert loaded is not None
    for form in FILE_FORMATS:
        assert "quay" in render(loaded.edition, form)


def test_a_composed_digest_survives_a_round_trip(tmp_path: Path, index: Index) -> None:
    edition = compose_digest(index)
    save_digest(DigestStore(tmp_path, "UTC"), edition)
    assert DigestStore(tmp_path, "UTC").load(DAY) == StoredDigest(edition, ())


def test_a_stored_digest_records_its_stories_duplicates_and_changes(index: Index) -> None:
    correction = Notice("correction", "Correction: It was Friday.")
    stories = (
        replace(make_full_story(), notices=(correction,)),
        make_full_story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1)),
    )
    edition = compose_digest(index, *stories)
    (change,) = edition.changes
    reported = StoredDigest.from_edition(edition, gather(index, DAY, UTC_CLOCK)).told
    assert set(reported) == {*(story.id for story in stories), change.key}


def test_digests_are_stored_separately_for_each_zone_and_set_of_people(tmp_path: Path) -> None:
    save_digest(DigestStore(tmp_path, "UTC"), EDITION)
    assert DigestStore(tmp_path, "UTC").load(DAY)
    for other_store in (DigestStore(tmp_path, "Europe/London"), DigestStore(tmp_path, "UTC", ("odalys",))):
        assert other_store.load(DAY) is None
    assert DigestStore(tmp_path, "UTC", ("a", "b")).path(DAY) == DigestStore(tmp_path, "UTC", ("b", "a")).path(DAY)


def test_reported_around_returns_the_stories_of_other_digests_within_a_week(tmp_path: Path) -> None:
    store = DigestStore(tmp_path, "UTC")
    save_digest(store, EDITION, "a")
    week = timedelta(days=7)
    for day in (DAY - week, DAY + week):
        assert store.reported_around(day) == {DAY: ("a",)}
    for day in (DAY, DAY + week + timedelta(days=1)):
        assert store.reported_around(day) == {}


@pytest.mark.parametrize("text", ["", "{}", "[1]", '{"told": []', "\udcff"])
def test_an_unreadable_digest_raises_bad_input(tmp_path: Path, text: str) -> None:
    path = DigestStore(tmp_path, "UTC").path(DAY)
    path.parent.mkdir(parents=True)
    path.write_bytes(text.encode("utf-8", "surrogateescape"))
    with pytest.raises(BadInput, match="cannot be read as a digest; remove it"):
        DigestStore(tmp_path, "UTC").load(DAY)
