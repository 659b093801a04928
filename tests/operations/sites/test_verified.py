"""The stored dates of successful site checks."""

from pathlib import Path

import pytest

from aggregator.errors import BadInput
from aggregator.operations.sites.verified import load_verified_dates, save_verified_dates, verified_dates_path


def test_nothing_is_verified_at_first(tmp_path: Path) -> None:
    assert load_verified_dates(tmp_path) == {}


def test_saving_dates_keeps_those_of_other_sites(tmp_path: Path) -> None:
    save_verified_dates(tmp_path, {"tmz": "2026-11-20", "people": "2026-11-20"})
    save_verified_dates(tmp_path, {"people": "2026-11-23"})
    assert load_verified_dates(tmp_path) == {"tmz": "2026-11-20", "people": "2026-11-23"}


@pytest.mark.parametrize("text", ["", "[]", "{}", '{"verified": []}', "\x00"])
def test_a_corrupt_file_raises_bad_input(tmp_path: Path, text: str) -> None:
    verified_dates_path(tmp_path).parent.mkdir()
    verified_dates_path(tmp_path).write_text(text)
    with pytest.raises(BadInput, match=r"sites\.json"):
        load_verified_dates(tmp_path)


def test_an_unwritable_file_raises_bad_input(tmp_path: Path) -> None:
    (tmp_path / "var").write_text("a file where a folder should be")
    with pytest.raises(BadInput, match=r"sites\.json"):
        save_verified_dates(tmp_path, {"tmz": "2026-11-20"})
