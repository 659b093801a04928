import gzip
import tracemalloc
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

import pytest

from aggregator.errors import BadInput
from aggregator.people.gazetteer.imports import foreign
from aggregator.people.gazetteer.imports.foreign import QUERY, InvalidRow, PersonRow
from aggregator.text import encodings
from tests.people.catalogue import as_csv, as_json, as_results, row

Form = Callable[[Sequence[Mapping[str, str]]], str]
FORMS: tuple[Form, ...] = (as_csv, as_json, as_results)
ROWS = (
    row("Q900000003", "Perpetua Moss", "Pet Moss|Pet|Perpetua Moss", "television presenter", "1979-05-01T00:00:00Z"),
    row("Q900000021", "Anneka Bellwether", "", "film actor|chess player|alchemist", "1990", "7"),
    row("Q900000004", "Fenwickia"),
)


def read(folder: Path, text: str) -> list[PersonRow | InvalidRow]:
    path = folder / "rows"
    path.write_text(text, encoding="utf-8")
    return list(foreign.read_rows(path))


@pytest.mark.parametrize("form", FORMS)
def test_each_form_of_a_query_s_result_gives_the_same_people(tmp_path: Path, form: Form) -> None:
    assert read(tmp_path, form(ROWS)) == [
        PersonRow(1, "Perpetua Moss", "Q900000003", ("Pet Moss", "Pet"), ("presenter",), 1979, 50),
        PersonRow(2, "Anneka Bellwether", "Q900000021", (), ("actor", "athlete"), 1990, 7),
        PersonRow(3, "Fenwickia", "Q900000004", (), ("other",), None, 50),
    ]


def test_quotation_marks_are_stripped_from_names(tmp_path: Path) -> None:
    (parsed,) = read(tmp_path, "Name,Künstlername\nÄnne Pellworm,„Die Änne“; «Ännchen»\n")
    assert isinstance(parsed, PersonRow)
    assert parsed.aliases == ("Die Änne", "Ännchen")


@pytest.mark.parametrize("start", [b"\xd0\xcf\x11\xe0\xa1\xb1", b"{\\rtf1 Ada}", b"<html><table>"])
def test_an_unsupported_format_is_refused_with_advice(tmp_path: Path, start: bytes) -> None:
    (tmp_path / "old.xls").write_bytes(start)
    with pytest.raises(BadInput, match=r"save it as \.xlsx or CSV"):
        list(foreign.read_rows(tmp_path / "old.xls"))


def test_a_compressed_file_is_read(tmp_path: Path) -> None:
    (tmp_path / "stars.csv.gz").write_bytes(gzip.compress(b"name\nPerpetua Moss\n"))
    assert [one.name for one in foreign.read_rows(tmp_path / "stars.csv.gz") if isinstance(one, PersonRow)] == [
        "Perpetua Moss"
    ]


@pytest.mark.parametrize(("separator", "saved"), [(";", "utf-8-sig"), ("\t", "utf-16"), (",", "utf-8")])
def test_a_csv_that_a_spreadsheet_saved_gives_the_same_people(tmp_path: Path, separator: str, saved: str) -> None:
    path = tmp_path / "rows.csv"
    path.write_text(as_csv(ROWS, separator), encoding=saved)
    assert [one.name for one in foreign.read_rows(path) if isinstance(one, PersonRow)] == [
        one["personLabel"] for one in ROWS
    ]


def test_windows_1252_is_read_with_a_warning(tmp_path: Path) -> None:
    path, warnings = tmp_path / "rows.csv", list[str]()
    rows = (row("Q900000005", "Zoë Ümber"), row("Q900000006", "Mara Quillon", "Mära Q"))
    path.write_text(as_csv(rows), encoding="cp1252")
    parsed = [one for one in foreign.read_rows(path, warnings.append) if isinstance(one, PersonRow)]
    assert [(one.name, one.aliases) for one in parsed] == [("Zoë Ümber", ()), ("Mara Quillon", ("Mära Q",))]
    assert "line 2 is not UTF-8, and read as Windows-1252" in warnings[0]


@pytest.mark.parametrize("form", FORMS)
def test_a_file_of_many_chunks_is_read_completely(tmp_path: Path, form: Form, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(foreign, "CHUNK_CHARS", 500)
    rows = [
        row(f"Q9{n:06}", f"Perpetua Moss{n:04}é", "|".join(f"P{i} Moss" for i in range(n % 60))) for n in range(200)
    ]
    parsed = read(tmp_path, form(rows))
    assert [one.name for one in parsed if isinstance(one, PersonRow)] == [one["personLabel"] for one in rows]


@pytest.mark.parametrize("form", [as_json, as_results])
def test_malformed_json_loses_only_its_row(tmp_path: Path, form: Form) -> None:
    first, broken, last = read(tmp_path, form(ROWS).replace("Anneka", "Ann\neka"))
    assert isinstance(broken, InvalidRow)
    assert broken.row == 2
    assert [one.name for one in (first, last) if isinstance(one, PersonRow)] == ["Perpetua Moss", "Fenwickia"]


@pytest.mark.parametrize("form", FORMS)
def test_a_truncated_file_yields_its_complete_rows(tmp_path: Path, form: Form) -> None:
    text = form(ROWS)
    parsed = read(tmp_path, text[: text.rindex("Fenwickia")])
    assert [type(one) for one in parsed] == [PersonRow, PersonRow, InvalidRow]


def test_deep_nesting_is_one_invalid_row(tmp_path: Path) -> None:
    text = as_json(ROWS[:2]).replace("}, {", "}, " + "[" * 100_000 + ", {")
    assert [type(one) for one in read(tmp_path, text)] == [PersonRow, InvalidRow]


def test_an_unterminated_row_does_not_exhaust_memory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(foreign, "MAX_ROW_CHARS", 100_000)
    (cut,) = read(tmp_path, '[{"person": "' + "x" * 1_000_000)
    assert isinstance(cut, InvalidRow)


def test_json_values_other_than_objects_are_invalid_rows(tmp_path: Path) -> None:
    parsed = read(tmp_path, '[1, null, [], {}, "x", {"person": "Q5", "personLabel": "Pet Moss", "born": null}]')
    assert [type(one) for one in parsed] == [InvalidRow] * 5 + [PersonRow]


@pytest.mark.parametrize(
    ("born", "year"),
    [("1979", 1979), ("+1979-05-01", 1979), ("1979.0", 1979), ("t123456", None), ("-0050-01-01T00:00:00Z", None)],
)
def test_a_birth_date_is_parsed_to_a_year_or_none(tmp_path: Path, born: str, year: int | None) -> None:
    (one,) = read(tmp_path, as_csv([row("Q5", "Pet Moss", born=born)]))
    assert isinstance(one, PersonRow)
    assert one.born == year


@pytest.mark.parametrize("name", ["!!", "x" * 200, "Pet {music}", "Pet; Moss", "Pet\u202eMoss", "P"])
def test_invalid_names_and_aliases_are_skipped(tmp_path: Path, name: str) -> None:
    (one,) = read(tmp_path, as_csv([row("Q5", name)]))
    assert isinstance(one, InvalidRow)
    (other,) = read(tmp_path, as_csv([row("Q5", "Pet Moss", f"{name}|Pet M. Moss")]))
    assert isinstance(other, PersonRow)
    assert other.aliases == ("Pet M. Moss",)


PANTHEON = '"id","wd_id","wp_id","slug","name","occupation","alive","l","birthdate","birthyear","is_group","hpi"\n'


def test_a_csv_of_pantheon_is_read(tmp_path: Path) -> None:
    text = PANTHEON + (
        '1,"Q900000001",1,"Mara_Quillon","Mara Quillon","SINGER","TRUE",40,"1990-01-01",1990,"FALSE",60.5\n'
        '2,"",2,"Anneka","Anneka Bellwether","TENNIS PLAYER","TRUE",31,"1988-02-03","","FALSE",50\n'
        '3,"Q900000032",3,"Bells","The Bellwethers","SINGER","",31,"","","TRUE",50\n'
    )
    first, second, group = read(tmp_path, text)
    assert first == PersonRow(1, "Mara Quillon", "Q900000001", (), ("singer",), 1990, 40)
    assert second == PersonRow(2, "Anneka Bellwether", None, (), ("athlete",), 1988, 31)
    assert group == InvalidRow(3, "is the group 'The Bellwethers', not a person")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "column 'name' is missing"),
        ("shoe size,colour\n9,red\n", "column 'name' is missing; line 1 has 'shoe size', 'colour'"),
        ('{"head": {}}', "contains no list of rows"),
        ("\x00\x01\x02", "column 'name' is missing"),
    ],
)
def test_a_file_without_names_is_refused_with_the_reason(tmp_path: Path, text: str, message: str) -> None:
    with pytest.raises(BadInput, match=message):
        read(tmp_path, text)


def test_the_shipped_query_asks_for_the_columns_that_are_read() -> None:
    asked = QUERY.read_text(encoding="utf-8").partition("SELECT ")[2].partition(" WHERE")[0]
    assert asked.split() == [f"?{column}" for column in ROWS[0]]


@pytest.mark.parametrize("form", FORMS)
def test_the_memory_does_not_grow_with_the_file(tmp_path: Path, form: Form, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(foreign, "CHUNK_CHARS", 2_000)
    monkeypatch.setattr(encodings, "CHUNK_BYTES", 2_000)
    path = tmp_path / "rows"
    path.write_text(form([row(f"Q9{n:06}", "Perpetua Moss", f"Pet Moss|{'x' * 1_000}") for n in range(300)]))
    assert next(foreign.read_rows(path))  # warms up the caches
    tracemalloc.start()
    count = sum(isinstance(one, PersonRow) for one in foreign.read_rows(path))
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert count == 300
    assert peak < path.stat().st_size / 2


CLEAN = """Name,Other names,What they do,Born
Perpetua Moss,Pet Moss; The Moss,singer,1994
Renée Bellwether,,TV presenter,1988
"""
PEOPLE = [
    PersonRow(1, "Perpetua Moss", None, ("Pet Moss", "The Moss"), ("singer",), 1994),
    PersonRow(2, "Renée Bellwether", None, (), ("presenter",), 1988),
]


@pytest.mark.parametrize(
    "text",
    [
        CLEAN,
        CLEAN.replace(",", ";").replace("Moss; ", "Moss|"),
        CLEAN.replace("Name,Other names,What they do,Born", " NAME , other_names,OCCUPATION ,Date of birth"),
        CLEAN.replace("Name,Other names,What they do,Born", "Nombre,Apodos,Profesión,Año de nacimiento"),
        CLEAN.replace("1994", "1994.0").replace("1988", '"1,988"'),
        CLEAN.replace("1994", "31/12/1994").replace("1988", "2.1.1988"),
        f"Our people\n\n{CLEAN}\n\n,,,\n",
        f"sep=,\n{CLEAN}",
        CLEAN.replace("Born\n", "Born,Remarks\n").replace("1994\n", "1994,checked\n"),
        CLEAN.replace("Perpetua Moss", '"Moss, Perpetua"'),
        CLEAN.replace("singer", "Sängerin").replace("\n", "\r"),
    ],
)
def test_a_list_is_read_however_it_was_saved(tmp_path: Path, text: str) -> None:
    assert read(tmp_path, text) == PEOPLE


def test_a_surname_in_a_column_of_its_own_belongs_to_the_name(tmp_path: Path) -> None:
    for header in ("First name,Surname", "Vorname,Name", "Nombre,Apellidos"):
        (one,) = read(tmp_path, f"{header}\nPerpetua,Moss\n")
        assert isinstance(one, PersonRow)
        assert one.name == "Perpetua Moss"


def test_an_unreadable_year_gives_a_warning(tmp_path: Path) -> None:
    first, second = read(tmp_path, "name,born\nPet Moss,1/2/94\nMara Quillon,unknown\n")
    assert isinstance(first, PersonRow)
    assert isinstance(second, PersonRow)
    assert "'1/2/94'" in first.warning
    assert not second.warning
