"""An imported record without a date is history, unless the program itself knows it to be news."""

import json
from collections.abc import Callable, Iterable
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.index import Index
from aggregator.index.query.nodes import Everything
from aggregator.model import Story
from aggregator.operations.importing.importer import import_files, parse_story
from aggregator.pipeline.exporting import exports
from tests.support.newsroom import NOON

pytestmark = pytest.mark.usefixtures("small_gazetteer")
RECORD = {"url": "https://tattler.example/boat", "title": "Marla Quill buys a boat", "body": "It is a small one."}
STORY = parse_story(RECORD, "", NOON)
READ_OUTPUT = json.dumps(exports.read_result(1, STORY.url, STORY))
Importer = Callable[[Iterable[str]], tuple[Story, str]]


@pytest.fixture
def add(index: Index, tmp_path: Path) -> Importer:
    """A function that imports a file with these lines, and returns the only story and the notes."""

    def import_lines(lines: Iterable[str]) -> tuple[Story, str]:
        path = tmp_path / "stories"
        path.write_text("".join(lines))
        notes = " ".join(step.note for step in import_files(index, Config.load(), [path]))
        (story,) = index.scan(Everything())
        return story, notes

    return import_lines


@pytest.mark.parametrize("text", [json.dumps(RECORD), "".join(exports.csv_lines([STORY]))], ids=["foreign", "table"])
def test_a_new_undated_record_is_history_and_the_import_says_so(add: Importer, text: str) -> None:
    story, notes = add(text)
    assert story.is_history
    assert "1 story has no date, so it is stored as history" in notes


@pytest.mark.parametrize("text", [READ_OUTPUT, "".join(exports.json_lines([STORY]))], ids=["read", "export"])
def test_our_own_json_stays_news(add: Importer, text: str) -> None:
    story, notes = add(text)
    assert not story.is_history
    assert "history" not in notes


@pytest.mark.parametrize(("first", "is_history"), [(READ_OUTPUT, False), (json.dumps(RECORD), True)], ids=range(2))
def test_an_undated_edit_leaves_the_state_alone(add: Importer, first: str, is_history: bool) -> None:
    add(first)
    story, notes = add(json.dumps(RECORD | {"body": "It is a large one, with two masts."}))
    assert story.is_history == is_history
    assert ("history" in notes) == is_history


def test_a_date_makes_it_an_ordinary_story(add: Importer) -> None:
    add(json.dumps(RECORD))
    story, _ = add(json.dumps(RECORD | {"published": "2025-11-05"}))
    assert not story.is_history
