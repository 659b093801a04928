"""Reading a file in the charset that the user has named."""

import gzip
import random
from pathlib import Path

import pytest
from openpyxl import Workbook

from aggregator.errors import BadInput
from aggregator.utils.recoding import check_encoding, recoded_file
from aggregator.utils.tables import read_table

NAME = "Małgorzata Żak"
TABLE = f"name\r\n{NAME}\r\n"


def read_names(folder: Path, content: bytes, encoding: str) -> list[str]:
    """Return the names in a table, which must get no note."""
    (folder / "table").write_bytes(content)
    with recoded_file(folder / "table", encoding) as path:
        return [row.text("name") for row in read_table(path, {"name": ("name",)}, ("name",), pytest.fail)]


@pytest.mark.parametrize("encoding", ["windows-1250", "ISO-8859-2", "Mac Roman", "cp850", "utf-16-le", "iso-2022-jp"])
def test_random_names_are_read_as_they_were_saved(tmp_path: Path, rng: random.Random, encoding: str) -> None:
    letters = "abcéóüñłśžřő佐藤".encode(encoding, errors="ignore").decode(encoding)
    names = ["".join(rng.choices(letters, k=8)) for _ in range(20)]
    assert read_names(tmp_path, "\r\n".join(["name", *names]).encode(encoding), encoding) == names


def test_a_compressed_file_is_unpacked_first(tmp_path: Path) -> None:
    assert read_names(tmp_path, gzip.compress(TABLE.encode("cp1250")), "cp1250") == [NAME]


@pytest.mark.parametrize("saved_as", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_file_in_unicode_is_not_garbled_by_the_option(tmp_path: Path, saved_as: str) -> None:
    assert read_names(tmp_path, TABLE.encode(saved_as), "cp1250") == [NAME]


def test_a_workbook_is_not_converted(tmp_path: Path) -> None:
    book = Workbook()
    book.worksheets[0].append(["name"])
    book.worksheets[0].append([NAME])
    book.save(tmp_path / "book.xlsx")
    assert read_names(tmp_path, (tmp_path / "book.xlsx").read_bytes(), "cp1250") == [NAME]


def test_a_file_that_cannot_have_that_charset_is_refused(tmp_path: Path) -> None:
    with pytest.raises(BadInput, match="table' cannot be read as utf-8; name another charset"):
        read_names(tmp_path, TABLE.encode("cp1250"), "utf-8")


@pytest.mark.parametrize("name", ["polish", "hex", "rot13", "undefined", "a\0"])
def test_a_name_that_is_no_charset_is_refused(name: str) -> None:
    with pytest.raises(BadInput, match="is not a known charset"):
        check_encoding(name)
