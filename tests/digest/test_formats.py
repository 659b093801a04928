"""The table of formats."""

from typing import get_args

from aggregator.digest.formats import FILE_FORMATS, Format, find_format


def test_each_format_is_in_the_table_and_is_found_by_its_suffixes() -> None:
    assert tuple(FILE_FORMATS) == get_args(Format)
    for form, file_format in FILE_FORMATS.items():
        for suffix in (file_format.suffix, *file_format.other_suffixes):
            assert find_format(suffix.upper()) == form
    assert find_format(".pdf") is None
