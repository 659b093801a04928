import json
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.digest import FORMATS, DigestStore, StoredDigest, gather, render
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.model import Notice
from tests.support.digests import DAY, UTC_CLOCK, compose_digest, save_digest
from tests.support.editions import EDITION
from tests.support.newsroom import NOON, make_full_story


@pytest.mark.parametrize("form", ["html", "markdown", "json", "atom"])
def test_a_digest_that_is_read_again_is_rendered_as_it_was(tmp_path: Path, form: str) -> None:
    shelf = DigestStore(tmp_path, "UTC")
    save_digest(shelf, EDITION, "a", "b")
    again = shelf.load(DAY)
    assert again is not None
    assert again.told == ("a", "b")
    assert render(again.edition, form) == render(EDITION, form)  # type: ignore[arg-type]


def test_a_digest_of_an_earlier_version_is_still_read_and_rendered(tmp_path: Path) -> None:
    shelf = DigestStore(tmp_path, "UTC")
    save_digest(shelf, EDITION, "a")
    fields = json.loads(shelf.path(DAY).read_text(encoding="utf-8"))
    edition = fields["edition"]
    del edition["also"], edition["left_out"], edition["events"][0]["by"]
    for entry in (edition["events"][0]["lead"], *(one for part in edition["sections"] for one in part["entries"])):
        del entry["language"], entry["event"]
    shelf.path(DAY).write_text(json.dumps(fields), encoding="utf-8")
    again = shelf.load(DAY)
    assert again is not None
    for form in FORMATS:
        assert "quay" in render(again.edition, form)


def test_a_composed_digest_is_read_again_as_it_was(tmp_path: Path, index: Index) -> None:
    edition = compose_digest(index)
    save_digest(DigestStore(tmp_path, "UTC"), edition)
    assert DigestStore(tmp_path, "UTC").load(DAY) == StoredDigest(edition, ())


def test_what_is_kept_tells_of_stories_copies_and_changes(index: Index) -> None:
    fixed = Notice("correction", "Correction: It was Friday.")
    stories = (
        replace(make_full_story(), notices=(fixed,)),
        make_full_story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1)),
    )
    edition = compose_digest(index, *stories)
    (change,) = edition.changes
    told = StoredDigest.from_edition(edition, gather(index, DAY, UTC_CLOCK)).told
    assert set(told) == {*(one.id for one in stories), change.key}


def test_each_zone_and_each_choice_of_celebrities_has_digests_of_its_own(tmp_path: Path) -> None:
    save_digest(DigestStore(tmp_path, "UTC"), EDITION)
    assert DigestStore(tmp_path, "UTC").load(DAY)
    for other in (DigestStore(tmp_path, "Europe/London"), DigestStore(tmp_path, "UTC", ("odalys",))):
        assert other.load(DAY) is None
    assert DigestStore(tmp_path, "UTC", ("a", "b")).path(DAY) == DigestStore(tmp_path, "UTC", ("b", "a")).path(DAY)


def test_the_digests_around_a_day_say_what_they_told(tmp_path: Path) -> None:
    shelf = DigestStore(tmp_path, "UTC")
    save_digest(shelf, EDITION, "a")
    week = timedelta(days=7)
    for day in (DAY - week, DAY + week):
        assert shelf.reported_around(day) == {DAY: ("a",)}
    for day in (DAY, DAY + week + timedelta(days=1)):
        assert shelf.reported_around(day) == {}


@pytest.mark.parametrize("text", ["", "{}", "[1]", '{"told": []', "\udcff"])
def test_a_digest_that_cannot_be_read_is_one_sentence(tmp_path: Path, text: str) -> None:
    path = DigestStore(tmp_path, "UTC").path(DAY)
    path.parent.mkdir(parents=True)
    path.write_bytes(text.encode("utf-8", "surrogateescape"))
    with pytest.raises(BadInput, match="cannot be read as a digest; remove it"):
        DigestStore(tmp_path, "UTC").load(DAY)
