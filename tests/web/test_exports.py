import csv
import io
import json
from datetime import datetime

import pytest
from openpyxl import load_workbook
from starlette.testclient import TestClient

from tests.support.web import END_OF_BODY

PATH = "/search.{}?q=bakery"


def test_a_search_can_be_opened_in_a_spreadsheet_with_its_accents(client: TestClient) -> None:
    answer = client.get(PATH.format("csv"))
    assert answer.content.startswith(b"\xef\xbb\xbf")
    assert "attachment" in answer.headers["content-disposition"]
    (row,) = csv.DictReader(io.StringIO(answer.content.decode("utf-8-sig")))
    assert row["title"] == "Odalys Merrowick opens a bakery"
    assert row["published"] == "2026-11-20 12:00"
    sheet = load_workbook(io.BytesIO(client.get(PATH.format("xlsx")).content)).active
    assert sheet is not None
    assert [cell.value for cell in sheet["A"]] == ["title", row["title"]]
    published = sheet["C2"].value  # no text, so that a spreadsheet sorts and filters by it
    assert isinstance(published, datetime)
    assert str(published) == "2026-11-20 12:00:00"


def test_programs_get_json_lines(client: TestClient) -> None:
    (line,) = client.get(PATH.format("jsonl")).text.splitlines()
    assert json.loads(line)["title"]["text"] == "Odalys Merrowick opens a bakery"


@pytest.mark.parametrize("form", ["csv", "jsonl"])
def test_no_whole_text_leaves_the_server(client: TestClient, form: str) -> None:
    assert END_OF_BODY not in client.get(PATH.format(form)).text
