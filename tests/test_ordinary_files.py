"""A file at a documented limit is read, and the message about one beyond it names the limit."""

from collections.abc import Callable
from pathlib import Path

import pytest
from openpyxl import Workbook

from aggregator.errors import BadInput
from aggregator.people.gazetteer.imports.foreign import LONGEST_NAME, MOST_ALIASES, read_rows
from aggregator.utils.tables import HEADER_SEARCH_ROWS


def write_csv(path: Path, rows: list[list[str]]) -> Path:
    path.write_text("".join(",".join(row) + "\n" for row in rows))
    return path


def write_workbook(path: Path, rows: list[list[str]]) -> Path:
    book = Workbook()
    for row in rows:
        book.active.append(row)
    book.save(path.with_suffix(".xlsx"))
    return path.with_suffix(".xlsx")


@pytest.mark.parametrize("write", [write_csv, write_workbook])
def test_rows_above_a_header_are_allowed_up_to_the_limit(tmp_path: Path, write: Callable) -> None:
    rows = [*[["note: draft"]] * HEADER_SEARCH_ROWS, ["name", "born"], ["Mara Quillon", "1994"]]
    assert [row.name for row in read_rows(write(tmp_path / "people", rows))] == ["Mara Quillon"]
    with pytest.raises(BadInput, match=f"at most {HEADER_SEARCH_ROWS} other rows"):
        list(read_rows(write(tmp_path / "people", [["note: draft"], *rows])))


def test_a_name_is_allowed_up_to_the_limit(tmp_path: Path) -> None:
    name = "Mara ".ljust(LONGEST_NAME, "q")
    longest, too_long = read_rows(write_csv(tmp_path / "people", [["name"], [name], [f"{name}q"]]))
    assert longest.name == name
    assert f"{LONGEST_NAME} characters" in too_long.reason


@pytest.mark.parametrize("aliases", ["q" * (LONGEST_NAME + 1), "|".join(f"MQ {n}" for n in range(MOST_ALIASES + 1))])
def test_other_names_that_are_left_out_are_reported(tmp_path: Path, aliases: str) -> None:
    (row,) = read_rows(write_csv(tmp_path / "people", [["name", "aliases"], ["Mara Quillon", aliases]]))
    assert f"{MOST_ALIASES} other names of up to {LONGEST_NAME} characters" in row.warning
