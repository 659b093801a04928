"""A label appears only with its sentence, credited to the outlet. An event has no verdict."""

import csv
import io
import re
from dataclasses import replace

import pytest
from lxml.html import HtmlElement
from openpyxl import load_workbook
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.model import Claim, Evidence, Span
from tests.support.denied_rumour import (
    DENIAL,
    DENIAL_STORY,
    RUMOUR,
    RUMOUR_STORY,
    make_evidence_story,
    store_denied_rumour,
)
from tests.support.newsroom import NOON, make_full_story
from tests.support.web import add_event, get_json, get_page, get_text, list_headlines, make_app, make_client

QUOTED_RUMOUR = ("Unnamed source", f"“{RUMOUR}”", "tattle")
QUOTED_DENIAL = ("Denial reported", "“{}”".format(DENIAL.replace('"', "'")), "gab")
VERDICT_WORDS = re.compile("confirmed|seen in public|own words|according to .* alone", re.I)
DIGEST_PATH = f"/digests/{NOON:%Y-%m-%d}"


ON_RECORD = make_evidence_story(
    "quay", 2, Claim("confirmed", "own_word"), Evidence("on_record", "“It is all sold,” Merrowick said.")
)


def list_quotations(page: HtmlElement, selector: str = ".evidence") -> list[tuple[str, ...]]:
    """Return the label, sentence and outlet of each piece of evidence."""
    return [tuple(get_text(part) for part in quote.cssselect(".label, q, a")) for quote in page.cssselect(selector)]


@pytest.fixture
def client(index: Index) -> TestClient:
    store_denied_rumour(index)
    return make_client(make_app(index))


def test_an_event_has_the_evidence_of_each_outlet_beneath_its_story_newest_first(client: TestClient) -> None:
    page = get_page(client, f"/clusters/{RUMOUR_STORY.id}")
    assert list_quotations(page, ".rail .evidence") == [QUOTED_DENIAL, QUOTED_RUMOUR]
    assert [link.get("href") for link in page.cssselect(".rail .evidence a")] == [DENIAL_STORY.url, RUMOUR_STORY.url]
    assert list_quotations(page, ".rail .denial") == [QUOTED_DENIAL]


def test_the_latest_denial_stands_beneath_the_headline_of_an_event(index: Index) -> None:
    repeat = make_evidence_story("echo", 1, Claim("rumour", "insider"), Evidence("unnamed_source", RUMOUR))
    add_event(index, RUMOUR_STORY, repeat, ON_RECORD, DENIAL_STORY)
    page = get_page(make_client(make_app(index)), f"/clusters/{RUMOUR_STORY.id}")
    assert [outlet for *_, outlet in list_quotations(page, ".rail .evidence")] == ["gab", "quay", "echo", "tattle"]
    assert list_quotations(page, ".opener .evidence") == [QUOTED_DENIAL]


@pytest.mark.parametrize("path", ["/", DIGEST_PATH, "/search?q=bakery", "/celebrities/odalys-merrowick"])
def test_lists_show_the_latest_denial(client: TestClient, path: str) -> None:
    assert list_quotations(get_page(client, path), "article .evidence") == [QUOTED_DENIAL]


def test_a_list_of_every_story_shows_the_evidence_of_each(client: TestClient) -> None:
    assert list_quotations(get_page(client, "/search?q=is:rumour&stories=true")) == [QUOTED_RUMOUR]


def test_a_story_shows_its_own_evidence_and_a_denial_from_its_event(client: TestClient) -> None:
    rumour, denial = (get_page(client, f"/stories/{story.id}") for story in (RUMOUR_STORY, DENIAL_STORY))
    assert list_quotations(rumour, ".opener .evidence") == [QUOTED_RUMOUR, QUOTED_DENIAL]
    assert list_quotations(denial, ".opener .evidence") == [QUOTED_DENIAL]
    assert list_quotations(denial, ".card .evidence") == [QUOTED_DENIAL]  # beneath the rumour's card


def test_no_page_or_feed_gives_a_verdict(index: Index) -> None:
    add_event(index, ON_RECORD, RUMOUR_STORY)
    client = make_client(make_app(index))
    pages = "/", "/search?q=bakery", "/search?claim=confirmed", "/words", DIGEST_PATH
    for path in (*pages, f"/clusters/{ON_RECORD.id}", f"/stories/{ON_RECORD.id}", "/celebrities/odalys-merrowick"):
        assert not VERDICT_WORDS.search(get_text(get_page(client, path)).replace("is:confirmed", "")), path
    assert not VERDICT_WORDS.search(client.get("/feeds/search.atom").text)


def test_a_story_without_evidence_has_no_label_and_no_status(index: Index) -> None:
    unlabelled = replace(make_full_story(), main_claim=Claim(None, "none"))
    add_event(index, unlabelled)
    client = make_client(make_app(index))
    assert list_quotations(get_page(client, "/")) == []
    assert list_quotations(get_page(client, f"/stories/{unlabelled.id}")) == []
    (result,) = get_json(client, "/search")["stories"]
    assert result["label"] is None
    assert result["sentence"] is None
    assert result["speaker"] is None
    assert result["claim"]["status"] is None


def test_the_api_gives_every_status_with_its_sentence(client: TestClient) -> None:
    result = get_json(client, f"/stories/{DENIAL_STORY.id}")["story"]
    assert result["label"] == "denial"
    assert result["sentence"] == DENIAL
    assert result["speaker"] == "her agent"
    detail = get_json(client, f"/clusters/{RUMOUR_STORY.id}")
    assert detail["cluster"]["citation"]["sentence"] == DENIAL
    assert detail["cluster"]["citation"]["url"] == DENIAL_STORY.url
    assert [group["citation"]["sentence"] for group in detail["evidence"]] == [RUMOUR, DENIAL]


def test_feeds_and_exports_have_the_label_with_its_sentence(client: TestClient) -> None:
    (item,) = client.get("/feeds/search.json?claim=rumour").json()["items"]
    assert item["content_text"].endswith(f"Unnamed source: “{RUMOUR}” (tattle)")
    (row,) = csv.DictReader(io.StringIO(client.get("/search.csv?claim=rumour").text))
    assert row["label"] == "Unnamed source"
    assert row["sentence"] == RUMOUR


def test_the_digest_may_leave_rumours_out(index: Index) -> None:
    add_event(index, RUMOUR_STORY)
    assert get_page(make_client(make_app(index)), DIGEST_PATH).cssselect("article")
    assert not get_page(make_client(make_app(index, digest_rumours=False)), DIGEST_PATH).cssselect("article")


def test_a_page_explains_the_labels(client: TestClient) -> None:
    labels = [get_text(label) for label in get_page(client, "/words").cssselect("main li b")]
    assert labels == [
        "Unnamed source",
        "Reportedly",
        "Denial reported",
        "Also reported",
        "On the record",
        "Allegation",
        "Later headline",
        "Latest",
    ]


def test_a_quotation_leaves_out_the_dateline(index: Index) -> None:
    evidence = Evidence("unnamed_source", f"SANTA BRISA (Harbour Wire) — {RUMOUR}")
    add_event(index, make_evidence_story("tattle", 0, Claim("rumour", "insider"), evidence))
    assert list_quotations(get_page(make_client(make_app(index)), f"/clusters/{RUMOUR_STORY.id}")) == [QUOTED_RUMOUR]


def test_the_front_page_filters_by_the_label_that_it_shows(client: TestClient) -> None:
    counts = {
        claim: len(list_headlines(get_page(client, f"/?claim={claim}"))) for claim in ("denied", "rumour", "confirmed")
    }
    assert counts == {"denied": 1, "rumour": 0, "confirmed": 0}  # the event shows its denial, not the earlier rumour
    selected = get_page(client, "/?claim=denied").cssselect("select[name=claim] option[selected]")
    assert [get_text(option) for option in selected] == ["Denial reported"]
    assert "claim" in get_text(get_page(client, "/?claim=perhaps", 422))


def test_a_search_counts_labels_and_filters_by_them(client: TestClient) -> None:
    facet = get_page(client, "/search?q=bakery&stories=true").xpath("//ul[@aria-label='Labels']//a")
    assert [get_text(link) for link in facet] == ["Denial reported 1", "Unnamed source or reportedly 1"]
    filtered = get_page(client, facet[1].get("href"))
    assert list_headlines(filtered) == [RUMOUR_STORY.title]
    assert get_text(filtered.cssselect(".chips a")[0]) == "label Unnamed source or reportedly × (remove)"
    assert filtered.cssselect("a[href='/watches/new?query=bakery+is%3Arumour']")


def test_an_embedded_post_is_shown_only_where_a_search_matches_it(index: Index) -> None:
    with_post = replace(make_full_story(), extra_text="Marzipan for everybody tonight!")
    add_event(index, with_post)
    client = make_client(make_app(index))
    assert "Marzipan for everybody" in get_text(get_page(client, "/search?q=marzipan"))
    assert "Marzipan" not in get_text(get_page(client, f"/stories/{with_post.id}"))


def store_label(index: Index, claim: Claim, evidence: Evidence) -> TestClient:
    add_event(index, make_evidence_story("quay", 0, claim, evidence))
    return make_client(make_app(index))


def test_an_unreliable_label_is_on_no_page_but_programs_and_filters_keep_it(index: Index) -> None:
    client = store_label(index, Claim("confirmed", "own_word"), Evidence("on_record", "Her aunt said that it rains."))
    (story,) = get_json(client, "/search", claim="on-record")["stories"]
    assert (story["label"], story["shown_heading"]) == ("on_record", None)
    for path in ("/", "/?claim=on-record", "/search", f"/stories/{story['id']}", f"/clusters/{story['cluster']}"):
        page = get_page(client, path)
        assert (len(page.cssselect("article")), list_quotations(page)) == (1, []), path
    assert "On the record" not in client.get("/feeds/search.atom").text
    assert "On the record" not in client.get("/search.csv").text
    sheet = load_workbook(io.BytesIO(client.get("/search.xlsx").content)).worksheets[0]
    assert not any(cell.value for cell in sheet[2][-3:])


def test_a_denial_far_down_is_quoted_under_a_plain_heading(index: Index) -> None:
    client = store_label(index, Claim("denied", "none", denial=Span(900, 950)), Evidence("denial", DENIAL))
    (story,) = get_json(client, "/search")["stories"]
    for path in ("/", "/search", f"/stories/{story['id']}", f"/clusters/{story['cluster']}", DIGEST_PATH):
        page = get_page(client, path)
        assert list_quotations(page) == [("Also reported", QUOTED_DENIAL[1], "quay")], path
        assert not page.cssselect(".denial"), path
