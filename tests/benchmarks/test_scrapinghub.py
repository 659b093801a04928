"""Reading and scoring a checkout of the public extraction benchmark."""

import gzip
from pathlib import Path

import pytest

from benchmarks.scrapinghub import read_checkout, score_bodies

TEXT = "Odessa Quill opened a bookshop"


@pytest.mark.parametrize(
    ("pairs", "scores"),
    [
        ([(TEXT, f"{TEXT}!")], (1, 1)),
        ([(TEXT, f"{TEXT}. Read more")], (0.5, 1)),
        ([(TEXT, "Odessa Quill opened a")], (1, 0.5)),
        ([(TEXT, TEXT), (TEXT, "")], (1, 0.5)),
        ([("No comment", "No comment")], (1, 1)),
        ([(TEXT, "")], (0, 0)),
    ],
)
def test_precision_and_recall(pairs: list[tuple[str, str]], scores: tuple[float, float]) -> None:
    assert score_bodies(pairs) == scores


def test_pages_are_read_with_their_labels(tmp_path: Path) -> None:
    (tmp_path / "html").mkdir()
    (tmp_path / "html" / "a.html.gz").write_bytes(gzip.compress(b"<p>Text"))
    (tmp_path / "ground-truth.json").write_text('{"a": {"url": "https://quay.example/1", "articleBody": "Text"}}')
    (page,) = read_checkout(tmp_path)
    assert (page.url, page.html, page.truth["body"]) == ("https://quay.example/1", b"<p>Text", "Text")


@pytest.mark.parametrize(
    ("truth", "message"),
    [
        ("{", "cannot read"),
        ("{}", "lists no pages"),
        ("[1]", "lists no pages"),
        ('{"a": {}}', "no articleBody for a"),
        ('{"a": {"articleBody": "Text"}}', "a.html.gz does not exist"),
    ],
)
def test_an_incomplete_checkout_is_refused(tmp_path: Path, truth: str, message: str) -> None:
    (tmp_path / "ground-truth.json").write_text(truth)
    with pytest.raises(SystemExit, match=message):
        read_checkout(tmp_path)
