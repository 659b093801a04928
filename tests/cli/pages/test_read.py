import gzip
import json
from pathlib import Path

import pytest

from aggregator.crawl.pages import single_fetch
from aggregator.pipeline.exporting.exports import READ_FIELDS
from tests.support.cli import CliRunner

URL = "https://www.quaystreet.example/celebrity/odalys-merrowick-opens-a-bakery"
STORY_HTML = """<!doctype html><html lang="en"><head>
<title>Odalys Merrowick opens a bakery - Quay Street</title>
<meta name="author" content="Perpetua Lindgarth">
<meta property="article:published_time" content="2026-11-20T12:00:00Z">
</head><body><article><h1>Odalys Merrowick opens a bakery</h1>
<p>Odalys Merrowick opened a small bakery in the harbour on Friday. Dr. Quillfeather cut the ribbon, and the whole
street came to see it.</p>
<p>The singer said that she had wanted to bake since she was nine. Her neighbours queued around the block, and some
of them waited for two hours in the rain.</p>
<p>Tavian Brightwater bought the first loaf, and then he bought eleven more for his film crew, who were waiting in a
van around the corner.</p></article></body></html>"""


@pytest.fixture(scope="session")
def gzip_bomb() -> bytes:
    """20 MiB of zeros, compressed."""
    return gzip.compress(bytes(20 * 1024 * 1024))


@pytest.fixture
def pages_dir(data_dir: Path, gzip_bomb: bytes, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A folder with a story page, a compressed copy of it, and several invalid files."""
    monkeypatch.setenv("AGGREGATOR_READ_PROCESSES", "1")
    folder = data_dir / "pages"
    folder.mkdir()
    (folder / "story.html").write_text(STORY_HTML, encoding="utf-8")
    (folder / "story.html.gz").write_bytes(gzip.compress(STORY_HTML.encode()))
    (folder / "empty.html").write_bytes(b"")
    (folder / "binary.html").write_bytes(b"\x89PNG\r\n\x1a\n" + bytes(range(256)) * 10)
    (folder / "bomb.html.gz").write_bytes(gzip_bomb)
    (folder / "broken.html.gz").write_bytes(gzip.compress(STORY_HTML.encode())[:12] + b"\xff" * 40)
    return folder


def make_manifest(*lines: object) -> bytes:
    return "\n".join(line if isinstance(line, str) else json.dumps(line) for line in lines).encode()


def test_a_file_gives_one_record_with_the_documented_fields(run: CliRunner, pages_dir: Path) -> None:
    name = str(pages_dir / "story.html")
    (record,) = run("read", "--format", "jsonl", "--url", URL, name).records
    assert tuple(record) == READ_FIELDS
    assert record["id"] == name
    assert record["url"] == URL
    assert record["canonical_url"] == URL
    assert record["kind"] == "story"
    assert record["dropped"] is None
    assert record["error"] is None
    assert record["title"] == "Odalys Merrowick opens a bakery"
    assert record["authors"] == ["Perpetua Lindgarth"]
    assert record["language"] == "en"
    assert record["published"] == "2026-11-20T12:00:00Z"
    assert record["body"].startswith("Odalys Merrowick opened a small bakery")
    assert [person["id"] for person in record["people"]] == ["odalys-merrowick", "tavian-brightwater"]


def test_names_outside_the_gazetteer_are_reported_except_the_author(run: CliRunner, pages_dir: Path) -> None:
    paragraph = (
        "<p>Perpetua Lindgarth met the baker Harriet Blumquist, 34, who was waiting in a van around the corner, and "
        "asked her how many loaves the film crew had bought.</p>"
    )
    file = pages_dir / "met.html"
    file.write_text(STORY_HTML.replace("<p>Tavian", f"{paragraph}<p>Tavian"), encoding="utf-8")
    (record,) = run("read", "--format", "jsonl", "--url", URL, str(file)).records
    assert [person["name"] for person in record["people"] if person["id"] is None] == ["Harriet Blumquist"]
    assert "age, a given name" in run("read", str(file)).stdout


def test_the_output_keeps_the_order_of_the_manifest(
    run: CliRunner, pages_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AGGREGATOR_READ_PROCESSES", "3")
    lines = [{"id": i, "url": f"{URL}-{i}", "path": f"story.html{'.gz' * (i % 2)}"} for i in range(40)]
    (pages_dir / "pages.jsonl").write_bytes(make_manifest(*lines))
    records = run("read", "--manifest", str(pages_dir / "pages.jsonl"), "--format", "jsonl").records
    assert [record["id"] for record in records] == list(range(40))
    assert {record["title"] for record in records} == {"Odalys Merrowick opens a bakery"}
    assert [record["url"] for record in records] == [line["url"] for line in lines]


def test_an_invalid_manifest_line_is_reported_and_does_not_stop_the_others(run: CliRunner, pages_dir: Path) -> None:
    lines = make_manifest(
        {"id": "a", "url": URL, "path": str(pages_dir / "story.html")},
        "{broken",
        {"id": "b", "url": URL, "path": str(pages_dir / "missing.html")},
        {"id": "c", "url": URL},
        {"id": "d", "url": URL, "path": str(pages_dir)},
        {"id": "e", "url": URL, "path": str(pages_dir / "story.html"), "fetched": "soon"},
        {"id": "f", "url": URL, "path": str(pages_dir / "story.html"), "headers": ["x"]},
        {"id": "g", "url": 7, "path": "a\x00b"},
        {"id": "h", "url": URL, "path": str(pages_dir / "bomb.html.gz")},
        {"id": "i", "url": URL, "path": str(pages_dir / "broken.html.gz")},
        [1, 2],
        {"id": "z", "url": URL, "path": str(pages_dir / "story.html.gz"), "fetched": "2026-11-21T00:00:00+01:00"},
    )
    result = run("read", "--manifest", "-", "--format", "jsonl", stdin=lines)
    errors = {record["id"] or "none": record["error"] for record in result.records}
    assert result.returncode == 0
    assert [record["id"] for record in result.records] == ["a", None, "b", "c", "d", "e", "f", "g", "h", "i", None, "z"]
    assert errors["a"] is None
    assert errors["z"] is None
    assert "line 2 is not JSON" in result.records[1]["error"]
    assert "missing.html" in errors["b"]
    assert "line 4: path is missing" in errors["c"]
    assert "Is a directory" in errors["d"]
    assert "'soon' is not a timestamp" in errors["e"]
    assert "headers must be an object" in errors["f"]
    assert "url: 7 is not text" in errors["g"] or "not a valid path" in errors["g"]
    assert "more than" in errors["h"]
    assert errors["i"]
    assert "line 11 is not a JSON object" in result.records[10]["error"]


def test_empty_and_binary_pages_are_dropped_with_a_reason(run: CliRunner, pages_dir: Path) -> None:
    records = run("read", "--format", "jsonl", str(pages_dir / "empty.html"), str(pages_dir / "binary.html")).records
    assert [(record["dropped"], record["kind"], record["error"]) for record in records] == [
        ("empty", "empty", None),
        ("not_html", "binary", None),
    ]


def test_a_page_is_read_from_stdin(run: CliRunner, pages_dir: Path) -> None:
    (record,) = run("read", "-", "--format", "jsonl", "--url", URL, stdin=gzip.compress(STORY_HTML.encode())).records
    assert record["id"] == "-"
    assert record["url"] == URL
    assert record["title"] == "Odalys Merrowick opens a bakery"


def test_an_mhtml_file_is_read(run: CliRunner, pages_dir: Path) -> None:
    head = f'Snapshot-Content-Location: {URL}\nContent-Type: multipart/related;\n\tboundary="x"\n\n--x\n'
    (pages_dir / "story.mhtml").write_text(f"{head}Content-Type: text/html\n\n{STORY_HTML}\n--x--\n", encoding="utf-8")
    (record,) = run("read", "--format", "jsonl", str(pages_dir / "story.mhtml")).records
    assert record["canonical_url"] == URL
    assert record["title"] == "Odalys Merrowick opens a bakery"
    assert "multipart" not in record["body"]


@pytest.mark.parametrize(("comment", "url"), [(f"(0077){URL}", URL), ("(0014)about:internet", "saved.html")])
def test_the_url_is_taken_from_a_saved_from_comment(
    run: CliRunner, pages_dir: Path, monkeypatch: pytest.MonkeyPatch, comment: str, url: str
) -> None:
    monkeypatch.chdir(pages_dir)
    html = STORY_HTML.replace("<html", f"\n<!-- saved from url={comment} -->\n<html", 1)
    (pages_dir / "saved.html").write_text(html, encoding="utf-8")
    (record,) = run("read", "--format", "jsonl", "saved.html").records
    assert record["canonical_url"] == url


def test_empty_stdin_is_an_empty_page_or_an_empty_manifest(run: CliRunner, pages_dir: Path) -> None:
    assert run("read", "-", "--format", "jsonl").records[0]["dropped"] == "empty"
    assert run("read", "--manifest", "-", "--format", "jsonl").stdout == ""


def test_a_page_is_explained_stage_by_stage(run: CliRunner, pages_dir: Path) -> None:
    result = run("read", str(pages_dir / "story.html"), "--url", URL)
    assert result.returncode == 0
    assert f"canonical  {URL}" in result.stdout
    assert "candidates and decisions" in result.stdout
    assert "chosen" in result.stdout
    assert "Odalys Merrowick about 1.00 title 0-16 Odalys Merrowick full name 1.00" in " ".join(result.stdout.split())
    assert "Her neighbours queued around the block" in result.stdout


def test_a_dropped_page_is_explained_and_exits_with_status_0(run: CliRunner, pages_dir: Path) -> None:
    result = run("read", str(pages_dir / "empty.html"))
    assert result.returncode == 0
    assert "dropped: empty" in result.stdout


def test_a_missing_file_exits_with_status_1(run: CliRunner, pages_dir: Path) -> None:
    result = run("read", str(pages_dir / "missing.html"))
    assert result.returncode == 1
    assert "error: " in result.stdout
    assert "Traceback" not in result.stdout + result.stderr


def test_a_url_without_a_scheme_gets_a_hint(run: CliRunner) -> None:
    assert "a URL that starts with https://" in run("read", "quaystreet.example").stdout


def test_hostile_markup_does_not_reach_the_terminal(run: CliRunner, pages_dir: Path) -> None:
    hostile = STORY_HTML.replace("opens a bakery", "opens \x1b[31m\x9b a \u202ebakery&#27;[2J&#155;5m")
    (pages_dir / "hostile.html").write_text(hostile, encoding="utf-8")
    output = run("read", str(pages_dir / "hostile.html"), "--url", URL).stdout
    assert not set(output) & {"\x1b", "\x9b", "\u202e", "\x07"}


@pytest.mark.parametrize(
    "arguments",
    [
        [],
        ["x.html", "--manifest", "y.jsonl"],
        ["a.html", "b.html", "--url", URL],
        [URL, "--url", URL],
        ["--manifest", "/nonexistent/pages.jsonl"],
    ],
)
def test_invalid_arguments_give_a_one_line_error(run: CliRunner, arguments: list[str]) -> None:
    result = run("read", *arguments, "--format", "jsonl")
    assert result.returncode == 1
    assert result.stdout == ""
    assert result.stderr.count("\n") == 1


@pytest.mark.parametrize("output_format", ["text", "jsonl"])
def test_an_unknown_stage_is_an_error(
    run: CliRunner, pages_dir: Path, monkeypatch: pytest.MonkeyPatch, output_format: str
) -> None:
    monkeypatch.setenv("AGGREGATOR_READ_STAGES", "nowhere.Nothing")
    result = run("read", str(pages_dir / "story.html"), "--format", output_format)
    assert result.returncode == 1
    assert result.stdout == ""
    assert "READ_STAGES: 'nowhere.Nothing' cannot be imported" in result.stderr


def test_an_error_crash_or_timeout_affects_only_one_record(
    run: CliRunner, pages_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AGGREGATOR_READ_STAGES", "tests.support.faulty_stages.FaultyStage")
    monkeypatch.setenv("AGGREGATOR_READ_TIMEOUT_S", "5")
    for word in ("FAIL", "CRASH", "HANG", "well"):
        (pages_dir / f"{word}.html").write_text(f"<p>{word}</p>", encoding="utf-8")
    names = [str(pages_dir / f"{word}.html") for word in ("FAIL", "CRASH", "HANG", "well")]
    records = run("read", *names, "--format", "jsonl").records
    assert [record["id"] for record in records] == names
    assert "ZeroDivisionError: on purpose" in records[0]["error"]
    assert "crashed" in records[1]["error"]
    assert "READ_TIMEOUT_S = 5" in records[2]["error"]
    assert records[3]["error"] is None
    assert records[3]["body"] == "well"


def test_an_error_crash_or_timeout_is_explained_and_the_next_page_is_read(
    run: CliRunner, pages_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AGGREGATOR_READ_STAGES", "tests.support.faulty_stages.FaultyStage")
    monkeypatch.setenv("AGGREGATOR_READ_TIMEOUT_S", "5")
    for word in ("FAIL", "CRASH", "HANG", "well"):
        (pages_dir / f"{word}.html").write_text(f"<p>{word}</p>", encoding="utf-8")
    result = run("read", *(str(pages_dir / f"{word}.html") for word in ("FAIL", "CRASH", "HANG", "well")))
    assert result.returncode == 0
    assert "error: reading failed (ZeroDivisionError: on purpose)" in result.stdout
    assert "error: reading crashed its process (exit code 7)" in result.stdout
    assert "error: reading took longer than READ_TIMEOUT_S = 5 s" in result.stdout
    assert "nobody from the gazetteer" in result.stdout


@pytest.mark.parametrize("address", ["ftp://x.example/story", "https://", "javascript://x", "file:///etc/passwd"])
def test_a_non_http_url_is_rejected_without_a_request(
    run: CliRunner, pages_dir: Path, monkeypatch: pytest.MonkeyPatch, address: str
) -> None:
    def fail_on_request(config: object, visits: object) -> None:
        raise AssertionError(address)

    monkeypatch.setattr(single_fetch, "run_visits", fail_on_request)
    result = run("read", address, "--format", "jsonl")
    assert f"{address!r} is not the URL of a web page" in result.records[0]["error"]


def test_the_text_option_reads_plain_text_that_contains_markup(run: CliRunner, pages_dir: Path) -> None:
    paragraphs = [
        "Odalys Merrowick opens a bakery",
        "Odalys Merrowick opened a small bakery in the harbour on Friday, and <div> is what she called the cake.",
        "The singer said that she had wanted to bake since she was nine, and that nobody had believed a word of it.",
        "Tavian Brightwater bought the first loaf, and then he bought eleven more for a film crew in a van outside.",
        "About PerpetuaWrites",
        "Check Also",
        "A Mayor Paints a Bridge",
        "Leave a Reply",
    ]
    file = pages_dir / "pasted.txt"
    file.write_text("\n\n".join(paragraphs), encoding="utf-8")
    (record,) = run("read", "--text", "--format", "jsonl", str(file)).records
    assert record["body"].split("\n\n") == paragraphs[1:4]
    assert record["title"] == paragraphs[0]
    assert record["authors"] == ["PerpetuaWrites"]


def test_the_compare_option_shows_a_diff_with_trafilatura(run: CliRunner, pages_dir: Path) -> None:
    file = pages_dir / "teased.html"
    file.write_text(
        STORY_HTML.replace("<p>Tavian", "<p>Read more: A Mayor Paints a Bridge</p><p>Tavian"), encoding="utf-8"
    )
    output = run("read", "--compare", str(file)).stdout
    assert "- Read more: A Mayor Paints a Bridge" in output
    assert "compared with plain trafilatura" not in run("read", str(file)).stdout


@pytest.mark.parametrize(
    "arguments", [("--text", URL), ("--text", "--manifest", "x"), ("--compare", "--format", "jsonl", "x.html")]
)
def test_the_error_names_incompatible_options(run: CliRunner, pages_dir: Path, arguments: tuple[str, ...]) -> None:
    result = run("read", *arguments)
    assert result.returncode == 1
    assert arguments[0] in result.stderr


@pytest.mark.parametrize("source", ["file", "manifest", "stdin"])
def test_a_file_beyond_the_download_limit_is_refused(
    run: CliRunner, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, source: str
) -> None:
    monkeypatch.setenv("AGGREGATOR_DOWNLOAD_MAXSIZE", "2000")
    page, manifest = tmp_path / "large.html", tmp_path / "manifest.jsonl"
    page.write_text("<p>The ferry is late.</p>" * 100)
    manifest.write_text(json.dumps({"id": "a", "url": URL, "path": str(page)}))
    arguments = {"file": [str(page)], "manifest": ["--manifest", str(manifest)], "stdin": ["--manifest", "-"]}
    result = run("read", "--format", "jsonl", *arguments[source], stdin=manifest.read_bytes())
    assert "more than 2000 bytes" in result.stdout + result.stderr
