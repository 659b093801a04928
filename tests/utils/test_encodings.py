"""Decoding the files that users bring."""

from pathlib import Path

import pytest

from aggregator.errors import BadInput
from aggregator.operations.sites.opml import read_opml
from aggregator.utils import encodings
from aggregator.utils.json_records import read_json_records
from aggregator.utils.tables import read_table


def read_names(folder: Path, content: bytes) -> tuple[list[str], list[str]]:
    """Return the names in a table, and the notes about it."""
    path = folder / "table.csv"
    path.write_bytes(content)
    notes: list[str] = []
    return [row.text("name") for row in read_table(path, {"name": ("name",)}, ("name",), notes.append)], notes


@pytest.mark.parametrize(
    "name", ["Jürgen Weißdorn", "Jörg „Groß“ Lind", "IRMÃ CONCEIÇÃO", "Ada D\u00b4Arvel", "María Ümber"]
)
@pytest.mark.parametrize("charset", ["cp1252", "utf-8", "utf-8-sig", "utf-16"])
def test_a_table_reads_like_its_copy_in_utf8(tmp_path: Path, name: str, charset: str) -> None:
    names, notes = read_names(tmp_path, f"name\r\n{name}\r\n".encode(charset))
    assert names == [name]
    assert bool(notes) == (charset == "cp1252")


@pytest.mark.parametrize("charset", ["utf-8", "utf-8-sig"])
def test_korean_is_read_as_utf8(tmp_path: Path, charset: str) -> None:
    assert read_names(tmp_path, "name\n한하늘\n".encode(charset)) == (["한하늘"], [])


@pytest.mark.parametrize("name", ["María Levwick", "Ramón Tealby", "Ida Cañete", "Niccolò Lind", "Inès Quarrie"])
def test_a_short_roster_from_excel_on_windows_keeps_its_one_accent(tmp_path: Path, name: str) -> None:
    names = [name, "John Tarnley", "Charles Pikeworth", "Finn Garthside"]
    text = "Name,Occupation\r\n" + "".join(f"{name},actor\r\n" for name in names)
    assert read_names(tmp_path, text.encode("cp1252"))[0] == names


@pytest.mark.parametrize("line_end", ["\r\n", "\r"])
def test_the_note_quotes_each_word_with_an_accent_once_and_names_the_option(tmp_path: Path, line_end: str) -> None:
    lines = ("name", "Ada Lind", "Dr Renée Quarrie", "Renée Lind", "Zoë")
    _, (note,) = read_names(tmp_path, line_end.join(lines).encode("cp1252"))
    assert "line 3 is not UTF-8, and the file is read as Windows-1252: 'Renée', 'Zoë'; " in note
    assert "--encoding" in note


def test_the_note_quotes_five_words_and_prefers_those_with_another_letter(tmp_path: Path) -> None:
    lines = ("name", "Renée", "José", "André", "Chloé", "Amélie", "Léa", "Jürgen")
    _, (note,) = read_names(tmp_path, "\n".join(lines).encode("cp1252"))
    assert ": 'Renée', 'Jürgen', 'José', 'André', 'Chloé'; " in note


@pytest.mark.parametrize(
    ("charset", "shown", "names"),
    [
        ("cp1251", "Windows-1251", ["Аглая Ветлугина", "Тимофей Заозёрный", "Варвара Лунгина"]),
        ("cp1253", "Windows-1253", ["Ελένη Βλάχου", "Νίκος Οικονόμου"]),
        ("cp932", "932", ["佐藤 さくら", "鈴木 ひろし", "高橋 みさき"]),
        ("cp949", "949", ["한하늘", "김민준", "이서연", "박지우"]),
    ],
)
def test_a_table_in_another_alphabet_is_read_with_a_note(tmp_path: Path, charset, shown, names) -> None:
    found, (note,) = read_names(tmp_path, "\r\n".join(("name", *names)).encode(charset))
    assert found == names
    assert shown in note


def test_utf8_is_recognised_however_late_its_first_accent_comes() -> None:
    text = "Ada Lind\n" * 30_000 + "Renée Quarrie\n"
    assert encodings.decode_text(text.encode()) == text


@pytest.mark.parametrize("text", ["", "Ada ~{Lind~}", "Ada\x1b$B Lind", "Ada Lind\0\0\0\0", "+AGE-"])
def test_ascii_stays_as_it_is(text: str) -> None:
    assert encodings.decode_text(text.encode()) == text


def test_a_json_document_gets_the_note_too(tmp_path: Path) -> None:
    (tmp_path / "file").write_bytes('[{"title": "Die große Fähre"}]'.encode("cp1252"))
    notes: list[str] = []
    list(read_json_records(tmp_path / "file", lambda record: "title" in record, notes.append))
    assert "Windows-1252: 'große'" in notes[0]


def test_damaged_utf16_is_refused(tmp_path: Path) -> None:
    with pytest.raises(BadInput, match=r"table\.csv' begins like UTF-16"):
        read_names(tmp_path, "name\nAda Lind".encode("utf-16")[:-1])


@pytest.mark.parametrize("charset", ["utf-8", "utf-8-sig"])
@pytest.mark.parametrize("name", ["Renée Quarrie", "Ren\ufffde Quarrie", "Małgorzata Żak", "한하늘"])
@pytest.mark.parametrize("stray", [b"Zo\xeb Lind", b"Ada Lind\xe2\x80..."])
def test_a_stray_byte_does_not_garble_a_table_in_utf8(tmp_path: Path, charset: str, name: str, stray: bytes) -> None:
    with pytest.raises(BadInput, match="line 3 is not UTF-8, unlike other text"):
        read_names(tmp_path, f"name\r\n{name}\r\n".encode(charset) + stray)


def test_a_large_file_must_be_utf8(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(encodings, "MAX_GUESSED_BYTES", 10)
    monkeypatch.setattr(encodings, "CHUNK_BYTES", 4)
    text = "name\nAda Lind\nRenée Quarrie\n"
    assert read_names(tmp_path, text.encode("utf-8-sig")) == (["Ada Lind", "Renée Quarrie"], [])
    with pytest.raises(BadInput, match="line 3 is not UTF-8"):
        read_names(tmp_path, text.encode("cp1252"))


def test_an_opml_file_may_be_saved_again_in_windows_1252() -> None:
    outline = '<outline type="rss" text="Café Weiß" xmlUrl="https://glint.example/feed"/>'
    opml = f'<?xml version="1.0" encoding="utf-8"?><opml version="2.0"><body>{outline}</body></opml>'
    assert [feed.title for feed in read_opml(opml.encode("cp1252"))] == ["Café Weiß"]
