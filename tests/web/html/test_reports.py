"""The page of a coverage report."""

from io import BytesIO
from urllib.parse import urlencode

import pytest
from openpyxl import load_workbook
from starlette.testclient import TestClient

from tests.support.web import get_page, get_text

REPORT_PATH = "/report?celebrity=Tavi+B,+hostile&since=2026-11-14&until=2026-11-20"


def test_a_report_links_to_the_search_that_has_its_count_and_to_its_workbook(client: TestClient) -> None:
    page = get_page(client, REPORT_PATH)
    assert get_text(page.cssselect(".totals tbody tr")[0]).startswith("Tavian Brightwater 7 (7)")
    assert not page.cssselect("main script, main img")
    (link,) = page.xpath("//a[.='List 7 stories']/@href")
    assert get_text(get_page(client, link).cssselect(".bar > .count")[0]) == "7 stories"
    workbook = load_workbook(BytesIO(client.get(page.cssselect("a[download]")[0].get("href")).content))
    assert [cell.value for cell in workbook["Summary"][2]][:3] == ["Tavian Brightwater", 7, 7]


def test_the_workbook_and_the_search_end_with_the_last_day_of_the_report(client: TestClient) -> None:
    page = get_page(client, "/report?celebrity=Tavi+B&since=2026-11-12&until=2026-11-18")
    workbook = load_workbook(BytesIO(client.get(page.cssselect("a[download]")[0].get("href")).content))
    assert workbook["Summary"]["I2"].value == "12 to 18 November 2026"
    (link,) = page.xpath("//a[starts-with(., 'List ')]")
    assert f"List {get_text(get_page(client, link.get('href')).cssselect('.bar > .count')[0])}" == get_text(link)


def test_names_may_be_joined_by_and(client: TestClient) -> None:
    assert len(get_page(client, "/report?celebrity=Tavi+B+and+Odalys+Merrowick").cssselect(".totals tbody tr")) == 2


def test_sending_the_form_again_gives_the_same_report(client: TestClient) -> None:
    page = get_page(client, REPORT_PATH)
    response = client.get("/report", params=dict(page.cssselect(".report form")[0].fields))
    second_page = get_page(client, str(response.url))
    assert get_text(second_page.cssselect(".totals")[0]) == get_text(page.cssselect(".totals")[0])


def test_an_unknown_name_shows_an_error_and_the_form_keeps_its_input(client: TestClient) -> None:
    assert not get_page(client, "/report").cssselect(".totals, [role=alert]")
    page = get_page(client, "/report?celebrity=Tavi+B,+Odalis+Merowick", 400)
    assert "'Odalis Merowick' is known; did you mean Odalys Merrowick?" in get_text(page.cssselect("[role=alert]")[0])
    assert page.cssselect("input[name=celebrity]")[0].value == "Tavi B, Odalis Merowick"
    assert client.get("/report.xlsx").status_code == 400


@pytest.mark.parametrize("subject", ["q=%22harbour%22", "celebrity=harbour", "q=harbour+OR+ferry"])
def test_a_title_or_a_search_has_a_report_that_its_links_and_its_form_agree_with(
    client: TestClient, subject: str
) -> None:
    page = get_page(client, f"/report?{subject}&since=2026-11-01&until=2026-11-20")
    count = int(get_text(page.cssselect(".totals td b")[0]))
    assert count > 0
    (link,) = page.xpath("//a[starts-with(., 'List ')]/@href")
    assert get_text(get_page(client, link).cssselect(".bar > .count")[0]).startswith(f"{count} stor")
    workbook = load_workbook(BytesIO(client.get(page.cssselect("a[download]")[0].get("href")).content))
    assert workbook["Summary"]["B2"].value == count
    second_page = get_page(client, f"/report?{urlencode(dict(page.cssselect('.report form')[0].fields))}")
    assert get_text(second_page.cssselect(".totals")[0]) == get_text(page.cssselect(".totals")[0])


def test_a_title_in_quotation_marks_may_have_a_comma_and_stand_beside_a_person(client: TestClient) -> None:
    page = get_page(client, f"/report?{urlencode({'celebrity': 'Tavi B, “Salt, Smoke and Ember”'})}")
    assert [get_text(row) for row in page.cssselect(".totals tbody th")] == [
        "Tavian Brightwater",
        "Salt, Smoke and Ember",
    ]
    (link,) = page.xpath("//a[.='Mail it weekly']/@href")
    assert urlencode({"query": 'about:tavian-brightwater OR "Salt, Smoke and Ember"'}) in link


@pytest.mark.parametrize(
    "names", ["Odalys Merrowick, and Tavi B", "Odalys Merrowick; & Tavi B", "Odalys Merrowick and Tavi B,"]
)
def test_each_name_of_a_list_gets_the_row_that_it_gets_alone(client: TestClient, names: str) -> None:
    def list_rows(text: str) -> list[list[str]]:
        page = get_page(client, f"/report?{urlencode({'celebrity': text})}")
        return [[get_text(cell) for cell in row[:4]] for row in page.cssselect(".totals tbody tr")]

    assert list_rows(names) == [*list_rows("Odalys Merrowick"), *list_rows("Tavi B")]
