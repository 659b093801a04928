import csv
import io
import json
from datetime import datetime

import pytest
from openpyxl import load_workbook
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.web.exports import _to_csv
from tests.support.denied_rumour import DENIAL_STORY, RUMOUR_STORY
from tests.support.newsroom import NOON, make_full_story
from tests.support.web import END_OF_BODY, add_event, make_app, make_client

PATH = "/search.{}?q=bakery"


def test_a_search_is_exported_as_csv_with_a_bom_and_as_xlsx(client: TestClient) -> None:
    response = client.get(PATH.format("csv"))
    assert response.content.startswith(b"\xef\xbb\xbf")
    assert "attachment" in response.headers["content-disposition"]
    (row,) = csv.DictReader(io.StringIO(response.content.decode("utf-8-sig")))
    assert row["title"] == "Odalys Merrowick opens a bakery"
    assert row["published"] == "2026-11-20 12:00"
    sheet = load_workbook(io.BytesIO(client.get(PATH.format("xlsx")).content)).active
    assert sheet is not None
    assert [cell.value for cell in sheet["A"]] == ["title", row["title"]]
    published = sheet["C2"].value  # a date cell, so that sorting and filtering work
    assert isinstance(published, datetime)
    assert str(published) == "2026-11-20 12:00:00"


def test_a_search_is_exported_as_json_lines(client: TestClient) -> None:
    (line,) = client.get(PATH.format("jsonl")).text.splitlines()
    assert json.loads(line)["title"]["text"] == "Odalys Merrowick opens a bakery"


@pytest.mark.parametrize("form", ["csv", "jsonl"])
def test_exports_do_not_contain_the_full_text(client: TestClient, form: str) -> None:
    assert END_OF_BODY not in client.get(PATH.format(form)).text


def test_the_number_of_exported_stories_is_limited(client: TestClient, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.web.exports.MAX_EXPORTED_STORIES", 2)
    assert len(client.get("/search.jsonl?q=published:[* TO *]").text.splitlines()) == 2


def test_a_cell_with_a_semicolon_is_quoted() -> None:
    assert _to_csv([["Ada Quill; Bo Reed", "Quay"]]).decode("utf-8-sig") == '"Ada Quill; Bo Reed",Quay\r\n'


def test_the_last_column_says_that_a_story_was_withdrawn(index: Index) -> None:
    index.load([make_full_story(removed=NOON)])
    index.refresh()
    client = make_client(make_app(index))
    table = csv.reader(io.StringIO(client.get(PATH.format("csv")).text))
    sheet = load_workbook(io.BytesIO(client.get(PATH.format("xlsx")).content)).worksheets[0]
    for rows in (table, sheet.values):
        assert [row[-1] for row in rows] == ["marks", "removed by its outlet"]


def test_json_lines_have_the_caveats_of_each_headline(index: Index) -> None:
    add_event(index, RUMOUR_STORY, DENIAL_STORY)
    (line,) = make_client(make_app(index)).get("/search.jsonl?q=site:tattle").text.splitlines()
    assert DENIAL_STORY.id in [quote["story"] for quote in json.loads(line)["caveats"]["quotes"]]
