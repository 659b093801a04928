"""A note beside an imported name is not part of the name."""

from pathlib import Path

import pytest

from aggregator.people.gazetteer.imports.foreign import read_rows, split_names


@pytest.mark.parametrize("note", [" (actor)", "[1]", " (singer, born 1994)[2][a]", "[citation needed]"])
def test_a_note_is_not_part_of_a_name(tmp_path: Path, note: str) -> None:
    path = tmp_path / "people.tsv"
    path.write_text(f"name\tother names\nMara Quill{note}\tThe Quill{note}; Quilly\n")
    (person,) = read_rows(path)
    assert person.name == "Mara Quill"
    assert person.aliases == ("The Quill", "Quilly")


def test_an_alias_that_starts_with_a_quoted_nickname_keeps_no_stray_quote() -> None:
    assert split_names('"Ott" Vane; Otto "The Pan" Vane') == ("Ott Vane", 'Otto "The Pan" Vane')
