"""Importing stories from CSV, JSON and spreadsheet files."""

import json
import re
from collections.abc import Callable, Iterable
from dataclasses import replace
from datetime import date
from pathlib import Path
from zipfile import ZipFile

import pytest
import trafilatura
from hypothesis import given, settings, strategies
from openpyxl import Workbook

from aggregator.attribution.outlet_names import outlet_name
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.happenings.promotions import detect_promotion
from aggregator.index import Index
from aggregator.index.query.nodes import Everything
from aggregator.index.takedowns import Takedown, save_takedown
from aggregator.model import Claim, Evidence, Story
from aggregator.operations.importing import importer
from aggregator.operations.importing.values import MAX_LIST_CHARS, _parse_list, parse_authors, parse_language
from aggregator.pipeline.exporting import exports
from aggregator.utils.opendocument import MIME_TYPE
from tests.support.newsroom import NOON, make_full_story

SITE = "https://harbourpost.example"
Importer = Callable[[Path], list[Story]]


@pytest.fixture
def import_file(index: Index, small_gazetteer: None) -> Importer:
    """A function that imports a file without invalid records, and returns the stories sorted by title."""

    def run(path: Path) -> list[Story]:
        steps = list(importer.import_files(index, Config.load(), [path]))
        stories = sorted(index.scan(Everything()), key=lambda story: story.title)
        assert [step.error for step in steps if step.error] == []
        assert sum(step.stories for step in steps) == len(stories)
        return stories

    return run


def write_workbook(path: Path, rows: list[list[object]], links: dict[str, str] | None = None) -> Path:
    book = Workbook()
    book.create_sheet("notes", 0)["B2"].hyperlink = "https://elsewhere.example/other-sheet"
    sheet = book["Sheet"]
    for row in rows:
        sheet.append(row)
    for cell, target in (links or {}).items():
        sheet[cell].hyperlink = target
    book.save(path)
    return path


def test_importing_an_export_keeps_the_extra_text_and_drops_the_claim() -> None:
    original = replace(
        make_full_story(),
        extra_text="Twice the socks\n\nI knit!",
        main_claim=Claim("confirmed", "seen"),
        evidence=Evidence("on_record", "A sentence that is not in the text."),
    )
    for fields in (exports.story_to_dict(original), exports.story_to_cells(original)):
        story = importer.parse_story(fields, "", NOON)
        assert story.extra_text == original.extra_text
        assert story.main_claim is None
        assert story.evidence is None


def test_importing_an_export_recomputes_the_labels_and_drops_the_thread(import_file: Importer, tmp_path: Path) -> None:
    original = replace(
        make_full_story(), title="Marla files for divorce", happenings=("death",), promotion="plug", thread="1f"
    )
    (tmp_path / "export.csv").write_text("".join(exports.csv_lines([original])), encoding="utf-8", newline="")
    (stored,) = import_file(tmp_path / "export.csv")
    assert stored.happenings == ("split",)
    assert stored.promotion is None
    assert stored.thread is None


@pytest.mark.parametrize("declared", [b"A1", b"A1:B2"])
def test_a_workbook_that_declares_a_wrong_size_is_read_whole(
    import_file: Importer, tmp_path: Path, declared: bytes
) -> None:
    rows: list[list[object]] = [
        ["title", "url"],
        ["A", f"{SITE}/a"],
        [],
        ["B", f"{SITE}/b", "a note"],
        ["C", f"{SITE}/c"],
    ]
    with (
        ZipFile(write_workbook(tmp_path / "right.xlsx", rows)) as right,
        ZipFile(tmp_path / "wrong.xlsx", "w") as wrong,
    ):
        for name in right.namelist():
            wrong.writestr(name, re.sub(rb'(?<=<dimension ref=")[^"]+', declared, right.read(name)))
    assert [story.title for story in import_file(tmp_path / "wrong.xlsx")] == ["A", "B", "C"]


def test_the_url_of_a_story_is_the_target_of_its_link(import_file: Importer, tmp_path: Path) -> None:
    rows: list[list[object]] = [
        ["title", "url"],
        ["A", "Read more"],
        [],
        ["B", "harbourpost.example"],
        ["C", f'=HYPERLINK("{SITE}/c", "Open")'],
        ["D"],
        ["E", f"{SITE}/e"],
        ["F", f"{SITE}/…"],
    ]
    links = {"B2": f"{SITE}/a", "B4": f"{SITE}/b", "A6": f"{SITE}/d", "B7": f"{SITE}/stale", "B8": f"{SITE}/f"}
    stories = import_file(write_workbook(tmp_path / "links.xlsx", rows, links))
    assert [story.url for story in stories] == [f"{SITE}/{letter}" for letter in "abcdef"]


def test_links_in_an_opendocument_spreadsheet_are_used(import_file: Importer, tmp_path: Path) -> None:
    rows = [("title", "url"), ("A", f'<text:a xlink:href="{SITE}/a">Read more</text:a>')]
    cells = ["".join(f"<table-cell><text:p>{cell}</text:p></table-cell>" for cell in row) for row in rows]
    with ZipFile(tmp_path / "links.ods", "w") as file:
        file.writestr("mimetype", MIME_TYPE)
        file.writestr(
            "content.xml",
            '<table xmlns="urn:oasis:names:tc:opendocument:xmlns:table:1.0" xmlns:xlink="http://www.w3.org/1999/xlink"'
            ' xmlns:text="urn:oasis:names:tc:opendocument:xmlns:text:1.0">'
            f"<table-row>{cells[0]}</table-row><table-row>{cells[1]}</table-row></table>",
        )
    assert [story.url for story in import_file(tmp_path / "links.ods")] == [f"{SITE}/a"]


def test_records_with_one_url_count_once_and_are_reported(index: Index, small_gazetteer: None, tmp_path: Path) -> None:
    (tmp_path / "twice.csv").write_text(f"title,url\nA,{SITE}/a\nB,{SITE}/a\nC,{SITE}/c\n")
    steps = list(importer.import_files(index, Config.load(), [tmp_path / "twice.csv"]))
    assert sum(step.stories for step in steps) == 2
    assert steps[-1].note.endswith(f"so 2 records became 1: {SITE}/a")


def test_a_spanish_header_is_recognised(import_file: Importer, tmp_path: Path) -> None:
    text = f"Título;Enlace;Fecha;Autor;Idioma\nNerea se casa;{SITE}/n;23/11/2025;Ana;Español\n"
    (tmp_path / "tabla.csv").write_bytes(text.encode("cp1252"))
    (story,) = import_file(tmp_path / "tabla.csv")
    assert story.title == "Nerea se casa"
    assert story.authors == ("Ana",)
    assert story.language == "es"
    assert story.published
    assert story.published.date() == date(2025, 11, 23)


def test_the_json_of_trafilatura_is_imported(import_file: Importer, tmp_path: Path) -> None:
    page = f"<html><title>Marla weds</title><body><article><p>{'Marla married a baker. ' * 20}</p></article></html>"
    record = trafilatura.extract(page, url=f"{SITE}/marla", output_format="json", with_metadata=True)
    (tmp_path / "page.json").write_text(record or "")
    (story,) = import_file(tmp_path / "page.json")
    assert story.url == f"{SITE}/marla"
    assert story.title == "Marla weds"
    assert story.site == importer.parse_story({"title": "A", "url": story.url}, "", NOON).site


@pytest.mark.parametrize(
    "value",
    [
        "Ada Lind, Ben Okoro",
        "Ada Lind; Ben Okoro; N/A",
        "By Ada Lind and Ben Okoro",
        "Lind, Ada; Okoro, Ben",
        "['Ada Lind', 'Ben Okoro']",
        '[{"name": "Ada Lind"}, {"name": "Ben Okoro"}]',
        ["Ada Lind", None, "Ben Okoro"],
    ],
)
def test_a_list_of_authors_is_parsed_in_any_notation(value: object) -> None:
    assert parse_authors(value) == ("Ada Lind", "Ben Okoro")


@pytest.mark.parametrize("name", ["Nan", "Staff", "Harbour Post Staff", "Odalys Merrowick", "[redacted]"])
def test_one_author_stays_as_written(name: str) -> None:
    assert parse_authors(name) == (name,)


@pytest.mark.parametrize(
    "address",
    ["https://www.social.example/GlintGossip", "social.example/ada.lind", "www.glint.example", "desk@glint.example"],
)
def test_an_address_is_no_author(address: str) -> None:
    assert parse_authors(address) == ()
    assert parse_authors([address, "Ada Lind"]) == ("Ada Lind",)
    assert parse_authors(f"Ada Lind, {address}") == ("Ada Lind",)


@pytest.mark.parametrize("missing", ["N/A", "[]", "nan", "NULL", float("nan")])
def test_a_missing_value_marker_is_treated_as_empty(missing: object) -> None:
    optional = dict.fromkeys(("authors", "published", "section", "image", "site", "body"), missing)
    required = {"title": "Marla weds", "url": f"{SITE}/a"}
    assert importer.parse_story(required | optional, "", NOON) == importer.parse_story(required, "", NOON)


@pytest.mark.parametrize(
    ("code", "spellings"),
    [
        ("en", ("en", "EN", "en.", "ｅｎ", "English", "en-US", "en_GB", "eng", "English (US)", "inglés")),
        ("de", ("Deutsch", "ger", "deu")),
        ("fi", ("Finnish",)),
        ("no", ("no", "Norwegian")),
        ("fil", ("fil",)),
        (None, ("", "und", "unknown", "42")),
    ],
)
def test_a_language_is_stored_as_its_code(code: str | None, spellings: tuple[str, ...]) -> None:
    assert {parse_language(spelling) for spelling in spellings} == {code}


@settings(max_examples=50)
@given(strategies.text("[]{}'\", ;\\-Aden1", max_size=30))
def test_any_text_gives_clean_names_and_a_code_or_none(text: str) -> None:
    assert all(name and name == name.strip() for name in parse_authors(text))
    assert re.fullmatch("[a-z]{2,3}", parse_language(text) or "und")


@pytest.mark.parametrize(
    ("target", "url"),
    [
        ("https://news.example/boat", "https://news.example/boat?utm_source=feed"),
        ("https://news.example/boat", "http://www.news.example/boat"),
        ("news.example", "https://news.example/boat"),
        ("pagesix", "https://pagesix.com/2026/11/05/celebrity-news/mara-quill-sells-a-boat/"),
    ],
)
def test_an_import_skips_stories_that_were_taken_down(
    index: Index, small_gazetteer: None, tmp_path: Path, target: str, url: str
) -> None:
    save_takedown(index, Takedown(target, "/" not in target, NOON, "desk"))
    path = tmp_path / "stories.csv"
    path.write_text(f"title,url,source\nMara Quill sells a boat,{url},Some Outlet\nOtto Vane cooks,{SITE}/cook,\n")
    (error,) = [step.error for step in importer.import_files(index, Config.load(), [path]) if step.error]
    assert f"line 2: {url} was taken down" in error
    assert [story.title for story in index.scan(Everything())] == ["Otto Vane cooks"]


@pytest.mark.parametrize("url", ["www.news.example/cook", "//www.news.example/cook"])
def test_a_url_without_a_scheme_gets_one(url: str) -> None:
    assert (
        importer.parse_story({"title": "Otto Vane cooks", "url": url}, "", NOON).url == "https://www.news.example/cook"
    )


WORDPRESS_POST = {
    "link": f"{SITE}/post",
    "title": {"rendered": "A post"},
    "author": 7,
    "date": "2026-11-05T05:00:00",
    "date_gmt": "2026-11-05T10:00:00",
}


def test_a_wordpress_post_has_its_utc_time_and_no_user_id_as_author() -> None:
    post = importer.parse_story(WORDPRESS_POST, "", NOON)
    assert post.published.isoformat() == "2026-11-05T10:00:00+00:00"
    assert post.authors == ()


def test_a_wordpress_post_has_its_embedded_author() -> None:
    fields = WORDPRESS_POST | {"_embedded": {"author": [{"id": 7, "name": "Ada Lind"}]}}
    assert importer.parse_story(fields, "", NOON).authors == ("Ada Lind",)


@pytest.mark.parametrize("user_id", ["7", 7.0, [7]])
def test_a_numeric_author_is_ignored(user_id: object) -> None:
    assert parse_authors(user_id) == ()


@pytest.mark.parametrize("write", [exports.json_lines, exports.csv_lines])
def test_the_section_survives_an_export_and_an_import(import_file: Importer, tmp_path: Path, write: Callable) -> None:
    (tmp_path / "export").write_text("".join(write([make_full_story(section="Film & TV")])), encoding="utf-8")
    assert [story.section for story in import_file(tmp_path / "export")] == ["Film & TV"]


@pytest.mark.parametrize(
    ("serial", "time"),
    [
        ("45974.3333333333", "08:00:00"),
        ("45974.6666666667", "16:00:00"),
        ("45974,3333333333", "08:00:00"),
        ("45974.3333", "08:00:00"),
        ("45974.333681", "08:00:30"),
    ],
)
def test_the_time_of_a_spreadsheet_is_rounded(serial: str, time: str) -> None:
    story = importer.parse_story({"title": "A ferry", "url": f"{SITE}/ferry", "date": serial}, "", NOON)
    assert story.published.isoformat() == f"2025-11-13T{time}+00:00"


def test_json_takes_the_order_of_day_and_month_from_another_record(import_file: Importer, tmp_path: Path) -> None:
    records = [{"title": day, "url": f"{SITE}/{day}", "date": f"{day}/11/2025"} for day in ("05", "25")]
    (tmp_path / "stories.json").write_text(json.dumps(records))
    assert [story.published.date() for story in import_file(tmp_path / "stories.json")] == [
        date(2025, 11, 5),
        date(2025, 11, 25),
    ]


def test_a_very_long_list_of_authors_is_not_evaluated() -> None:
    assert _parse_list(str(["Ada Lind"])) == ["Ada Lind"]
    assert _parse_list(str(["Ada Lind"] * MAX_LIST_CHARS)) is None


@pytest.mark.parametrize("write", [exports.json_lines, exports.csv_lines])
@pytest.mark.parametrize(("section", "promotion"), [("Astrology", None), ("Deals", None), ("Deals", "shopping")])
def test_a_section_hides_an_exported_story_only_if_it_did_before(import_file, tmp_path, write, section, promotion):
    original = replace(make_full_story(), id="a" * 32, section=section, promotion=promotion)
    path = tmp_path / "export"
    path.write_text("".join(write([original])))
    (story,) = import_file(path)
    assert (story.section, story.promotion) == (section, promotion)
    assert detect_promotion(story) == promotion  # as when it is tagged again
    assert [(fetch.at, fetch.source) for fetch in story.fetches] == [(original.fetched, "import")]


def test_the_section_of_another_programs_record_counts_as_the_pages_own(import_file: Importer, tmp_path: Path) -> None:
    path = tmp_path / "records.json"
    path.write_text(json.dumps({"url": f"{SITE}/lamp", "title": "A lamp for the boat", "section": "Deals"}))
    assert import_file(path)[0].promotion == "shopping"


BOAT = {"url": f"{SITE}/boat", "title": "Marla Quill buys a boat", "date": "2025-11-05T10:00:00Z"}


def write_json(folder: Path, *records: object) -> Path:
    path = folder / "items.json"
    path.write_text(json.dumps(records))
    return path


@given(strategies.sets(strategies.sampled_from([*BOAT, "text", "site", "image", "section", "language", "author"])))
def test_a_list_of_one_value_is_that_value(names: set[str]) -> None:
    record = BOAT | {"text": "It's blue.", "site": "post", "image": f"{SITE}/boat.jpg"}
    record |= {"section": "Boats", "language": "en", "author": "Ada Lind"}
    with_lists = record | {name: ["\n", record[name], None] for name in names}
    assert importer.parse_story(with_lists, "", NOON) == importer.parse_story(record, "", NOON)


@pytest.mark.parametrize("title", [["Quill", "'s ", "boat"], ["Quill's", "boat"], ["Quill's boat", "Quill's boat"]])
def test_the_parts_of_a_title_and_of_a_text_are_joined(title: list[str]) -> None:
    story = importer.parse_story(BOAT | {"title": title, "body": [" "], "text": ["One. ", "\n", "Two."]}, "", NOON)
    assert (story.title, story.body) == ("Quill's boat", "One.\n\nTwo.")


def test_a_record_with_several_urls_is_refused() -> None:
    with pytest.raises(BadInput, match="a list of 2 URLs"):
        importer.parse_story(BOAT | {"url": [f"{SITE}/boat", f"{SITE}/jury"]}, "", NOON)


def test_lists_with_unknown_names_give_the_url_and_the_date(import_file: Importer, tmp_path: Path) -> None:
    record = {"title": [BOAT["title"]], "news_url": [BOAT["url"]], "posted": [BOAT["date"]]}
    (story,) = import_file(write_json(tmp_path, record))
    assert (story.url, story.time.date()) == (BOAT["url"], date(2025, 11, 5))


def test_replacing_lists_that_were_stored_with_brackets_is_no_edit(import_file: Importer, tmp_path: Path) -> None:
    lists = {"title": [BOAT["title"]], "text": ["It's blue.\n", "It has two masts."]}
    import_file(write_json(tmp_path, BOAT | {name: str(value) for name, value in lists.items()}))
    (story,) = import_file(write_json(tmp_path, BOAT | lists))
    assert (story.title, story.revision) == (BOAT["title"], 1)


@pytest.mark.parametrize("batch_size", [1, 200])
def test_unused_json_fields_are_named_unless_they_are_our_own(
    index: Index, small_gazetteer: None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, batch_size: int
) -> None:
    monkeypatch.setattr(importer, "BATCH_SIZE", batch_size)
    exported = exports.story_to_dict(replace(make_full_story(), id="a" * 32))
    path = write_json(tmp_path, exported, BOAT | {"Writer": "Ada Lind", "tags": [], "article_text": "It is blue."})
    notes = [step.note for step in importer.import_files(index, Config.load(), [path]) if step.note]
    assert notes == ["fields that are not used: Writer, article_text"]


def test_a_text_with_many_names_is_english() -> None:
    text = "These singers posed for photographs before the show: " + "Baek Do Rim, Pyo Sol Bit, " * 20
    assert importer.parse_story(BOAT | {"text": text}, "", NOON).language == "en"


@pytest.mark.parametrize("to_lines", [exports.csv_lines, exports.json_lines])
def test_an_export_drops_fractions_of_seconds_and_its_import_changes_nothing(
    index: Index, import_file: Importer, tmp_path: Path, to_lines: Callable[[list[Story]], Iterable[str]]
) -> None:
    (story,) = import_file(write_json(tmp_path, BOAT))
    exact = story.time.replace(second=7, microsecond=371_000)
    story = replace(story, published=exact, updated=exact)
    index.load([story])
    path = tmp_path / "export"
    path.write_text("".join(to_lines([story])))
    assert path.read_text().count("2025-11-05T10:00:07Z") == 2
    assert import_file(path) == [story]


@pytest.mark.parametrize(
    ("source", "default", "site", "name"),
    [
        ("The Quay Post", "", "the quay post", "The Quay Post"),
        ({"id": None, "name": "GLX"}, "", "glx", "GLX"),
        (None, "Quay Post", "quay post", "Quay Post"),
        ("quay", "", "quay", "quay"),
    ],
)
def test_an_outlet_is_credited_as_the_record_writes_it(source, default, site, name) -> None:
    story = importer.parse_story({"url": f"{SITE}/ferry", "title": "A new ferry", "source": source}, default, NOON)
    assert story.site == site
    assert outlet_name(story) == name


def test_the_name_of_an_outlet_survives_an_export() -> None:
    story = importer.parse_story({"url": f"{SITE}/ferry", "title": "A new ferry", "source": "Quay Post"}, "", NOON)
    assert outlet_name(importer.parse_story(exports.story_to_dict(story), "", NOON)) == "Quay Post"
