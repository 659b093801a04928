"""Removing a story from stored digests."""

from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.digest import DigestStore, file_name, render
from aggregator.digest.files.tracing import DigestFolder
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.redaction import redact_edition, redact_folder
from aggregator.errors import BadInput
from tests.support.digests import DAY, save_digest
from tests.support.editions import CHANGE, EDITION, ENTRY, LINK


def redact_digests(folder, is_unwanted, *, dry_run=False):
    return redact_folder(DigestFolder(folder), is_unwanted, lambda source: render(source.edition, source.form), dry_run)


def is_lead_story(id: str, url: str) -> bool:
    return id == ENTRY.id


def test_a_removed_story_is_replaced_by_a_placeholder_everywhere() -> None:
    edition = redact_edition(EDITION, is_lead_story)
    (event,) = edition.events
    for entry in (event.lead, *(section.entries[0] for section in edition.sections)):
        assert entry.title == "A story that was removed on request"
        assert entry.excerpt == ""
        assert entry.url == ""
        assert entry.authors == ()
    assert event.others == EDITION.events[0].others
    assert edition.stories == EDITION.stories


def test_a_link_is_redacted_by_its_url() -> None:
    edition = redact_edition(EDITION, lambda id, url: url == LINK.url)
    assert [link.title for link in edition.events[0].others] == [
        "A story that was removed on request", EDITION.events[0].others[1].title,
    ]  # fmt: skip
    assert edition.events[0].lead == ENTRY


def test_a_digest_without_the_story_is_unchanged() -> None:
    assert redact_edition(EDITION, lambda id, url: False) == EDITION


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_rendered_files_are_rewritten_without_the_story(tmp_path: Path, form: str) -> None:
    edition = replace(EDITION, changes=(replace(CHANGE, title="Harbour scandal", note="Harbour scandal"),))
    save_digest(DigestStore(tmp_path, "UTC"), edition, "1")
    path = tmp_path / file_name(edition, form)  # type: ignore[arg-type]
    path.write_text(render(edition, form), encoding="utf-8")  # type: ignore[arg-type]
    assert redact_digests(tmp_path, is_lead_story) == 1
    stored = DigestStore(tmp_path, "UTC").load(DAY)
    assert stored is not None
    assert stored.told == ("1",)
    text = path.read_bytes().decode()
    assert text == render(stored.edition, form)  # type: ignore[arg-type]
    for word in ("stars", "alert", "opened", "scandal", "news.example"):
        assert word not in text
    assert [file.name for file in tmp_path.glob(".*")] == []


def test_a_dry_run_counts_and_changes_nothing(tmp_path: Path) -> None:
    save_digest(DigestStore(tmp_path, "UTC"), EDITION)
    before = DigestStore(tmp_path, "UTC").path(DAY).read_bytes()
    assert redact_digests(tmp_path, is_lead_story, dry_run=True) == 1
    assert DigestStore(tmp_path, "UTC").path(DAY).read_bytes() == before


def test_the_error_for_an_unreadable_digest_names_the_file(tmp_path: Path) -> None:
    save_digest(DigestStore(tmp_path, "UTC"), EDITION)
    DigestStore(tmp_path, "UTC").path(DAY).write_text("{", encoding="utf-8")
    with pytest.raises(BadInput, match=r"2026-11-20.json' cannot be read as a digest"):
        redact_digests(tmp_path, is_lead_story)
