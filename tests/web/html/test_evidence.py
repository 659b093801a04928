"""A label appears only with its sentence, credited to the outlet. An event has no verdict."""

import csv
import io
import re
from dataclasses import replace
from datetime import timedelta

import pytest
from lxml.html import HtmlElement
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.model import Claim, Evidence, Story
from tests.newsroom import NOON, story, told_otherwise
from tests.web.conftest import HOSTILE, application, client_of, got, headlines, seen, text

RUMOUR, DENIAL = "A friend says that the bakery is for sale.", f"It is not, says her agent. {HOSTILE}"
QUOTED_RUMOUR = ("Unnamed source", f"“{RUMOUR}”", "tattle")
QUOTED_DENIAL = ("Denial reported", "“{}”".format(DENIAL.replace('"', "'")), "gab")
VERDICTS = re.compile("confirmed|seen in public|own words|according to .* alone", re.I)
DIGEST = f"/digests/{NOON:%Y-%m-%d}"


def report(site: str, hours: int, claim: Claim, evidence: Evidence) -> Story:
    """A story that starts with its evidence."""
    when = NOON + timedelta(hours=hours)
    body = f"{evidence.sentence} {told_otherwise(site)}"
    return replace(
        story("sale", site=site, body=body, published=when, fetched=when), main_claim=claim, evidence=evidence
    )


FIRST = report("tattle", 0, Claim("rumour", "insider"), Evidence("unnamed_source", RUMOUR))
LAST = report("gab", 6, Claim("denied", "none", "spokesperson"), Evidence("denial", DENIAL, speaker="her agent"))
ON_RECORD = report("quay", 2, Claim("confirmed", "own_word"), Evidence("on_record", "“It is sold,” Merrowick said."))


def put_denied(index: Index) -> None:
    """One event: a rumour that is denied six hours later."""
    together(index, FIRST, LAST)


def together(index: Index, *stories: Story) -> None:
    """Store the stories as one event."""
    index.put(stories)
    index.refresh()
    index.regroup({member.id: stories[0].id for member in stories})
    index.refresh()


def quotations(page: HtmlElement, selector: str = ".evidence") -> list[tuple[str, ...]]:
    """The label, sentence and outlet of each piece of evidence."""
    return [tuple(text(part) for part in quote.cssselect(".label, q, a")) for quote in page.cssselect(selector)]


@pytest.fixture
def denied(index: Index) -> TestClient:
    put_denied(index)
    return client_of(application(index))


def test_an_event_lists_the_evidence_of_each_outlet_in_time_order(denied: TestClient) -> None:
    page = seen(denied, f"/clusters/{FIRST.id}")
    assert quotations(page) == [QUOTED_RUMOUR, QUOTED_DENIAL]
    assert [link.get("href") for link in page.cssselect(".evidence a")] == [FIRST.url, LAST.url]
    assert quotations(page, ".denial") == [QUOTED_DENIAL]


def test_repeats_are_folded_and_the_latest_denial_heads_a_long_list(index: Index) -> None:
    repeat = report("echo", 1, Claim("rumour", "insider"), Evidence("unnamed_source", RUMOUR))
    together(index, FIRST, repeat, ON_RECORD, LAST)
    page = seen(client_of(application(index)), f"/clusters/{FIRST.id}")
    assert [outlet for *_, outlet in quotations(page, ".quotes > li > .evidence")] == ["tattle", "quay", "gab"]
    assert text(page.cssselect(".quotes summary")[0]) == "Repeated by echo"
    assert quotations(page, ".heading .evidence") == [QUOTED_DENIAL]


@pytest.mark.parametrize("path", ["/", DIGEST, "/search?q=bakery", "/celebrities/odalys-merrowick"])
def test_lists_show_the_latest_denial(denied: TestClient, path: str) -> None:
    assert quotations(seen(denied, path), "article .evidence") == [QUOTED_DENIAL]


def test_a_list_of_every_story_shows_the_evidence_of_each(denied: TestClient) -> None:
    assert quotations(seen(denied, "/search?q=is:rumour&stories=true")) == [QUOTED_RUMOUR]


def test_a_story_shows_its_own_evidence_and_a_denial_from_its_event(denied: TestClient) -> None:
    assert quotations(seen(denied, f"/stories/{FIRST.id}")) == [QUOTED_RUMOUR, QUOTED_DENIAL]
    assert quotations(seen(denied, f"/stories/{LAST.id}")) == [QUOTED_DENIAL]


def test_no_page_or_feed_gives_a_verdict(index: Index) -> None:
    together(index, ON_RECORD, FIRST)
    client = client_of(application(index))
    pages = "/", "/search?q=bakery", "/search?claim=confirmed", "/words", DIGEST
    for path in (*pages, f"/clusters/{ON_RECORD.id}", f"/stories/{ON_RECORD.id}", "/celebrities/odalys-merrowick"):
        assert not VERDICTS.search(text(seen(client, path)).replace("is:confirmed", "")), path
    assert not VERDICTS.search(client.get("/feeds/search.atom").text)


def test_a_story_without_evidence_has_no_label_and_no_status(index: Index) -> None:
    unlabelled = replace(story(), main_claim=Claim(None, "none"))
    together(index, unlabelled)
    client = client_of(application(index))
    assert quotations(seen(client, "/")) == quotations(seen(client, f"/stories/{unlabelled.id}")) == []
    (result,) = got(client, "/search")["stories"]
    assert [result["label"], result["sentence"], result["speaker"], result["claim"]["status"]] == [None] * 4


def test_the_api_gives_every_status_with_its_sentence(denied: TestClient) -> None:
    result = got(denied, f"/stories/{LAST.id}")["story"]
    assert result["label"] == "denial"
    assert result["sentence"] == DENIAL
    assert result["speaker"] == "her agent"
    detail = got(denied, f"/clusters/{FIRST.id}")
    assert detail["cluster"]["citation"]["sentence"] == DENIAL
    assert detail["cluster"]["citation"]["url"] == LAST.url
    assert [group["citation"]["sentence"] for group in detail["evidence"]] == [RUMOUR, DENIAL]
    assert [turn["sentence"] for turn in detail["cluster"]["turns"]] == [DENIAL, RUMOUR]
    assert [(word["line"]["word"], word["sentence"]) for word in detail["words"]] == [
        ("Denial reported", DENIAL),
        ("Unnamed source", RUMOUR),
    ]


def test_feeds_and_exports_have_the_label_with_its_sentence(denied: TestClient) -> None:
    (item,) = denied.get("/feeds/search.json?claim=rumour").json()["items"]
    assert item["content_text"].endswith(f"Unnamed source: “{RUMOUR}” (tattle)")
    (row,) = csv.DictReader(io.StringIO(denied.get("/search.csv?claim=rumour").text))
    assert row["label"] == "Unnamed source"
    assert row["sentence"] == RUMOUR


def test_the_digest_may_leave_rumours_out(index: Index) -> None:
    together(index, FIRST)
    assert seen(client_of(application(index)), DIGEST).cssselect("article")
    assert not seen(client_of(application(index, digest_rumours=False)), DIGEST).cssselect("article")


def test_a_page_explains_the_labels(denied: TestClient) -> None:
    labels = [text(label) for label in seen(denied, "/words").cssselect("main li b")]
    assert labels == ["Unnamed source", "Reportedly", "Denial reported", "On the record", "Allegation"]


def test_a_quotation_leaves_out_the_dateline(index: Index) -> None:
    evidence = Evidence("unnamed_source", f"SANTA BRISA (Harbour Wire) — {RUMOUR}")
    together(index, report("tattle", 0, Claim("rumour", "insider"), evidence))
    assert quotations(seen(client_of(application(index)), f"/clusters/{FIRST.id}")) == [QUOTED_RUMOUR]


def test_the_front_page_filters_by_the_label_that_it_shows(denied: TestClient) -> None:
    counts = {claim: len(headlines(seen(denied, f"/?claim={claim}"))) for claim in ("denied", "rumour", "confirmed")}
    assert counts == {"denied": 1, "rumour": 0, "confirmed": 0}  # the event shows its denial, not the earlier rumour
    selected = seen(denied, "/?claim=denied").cssselect("select[name=claim] option[selected]")
    assert [text(option) for option in selected] == ["Denial reported"]
    assert "claim" in text(seen(denied, "/?claim=perhaps", 422))


def test_a_search_counts_labels_and_filters_by_them(denied: TestClient) -> None:
    facet = seen(denied, "/search?q=bakery&stories=true").xpath("//ul[@aria-labelledby='by-claim']//a")
    assert [text(link) for link in facet] == ["Denial reported 1", "Unnamed source or reportedly 1"]
    filtered = seen(denied, facet[1].get("href"))
    assert quotations(filtered) == [QUOTED_RUMOUR]
    assert text(filtered.cssselect(".chips a")[0]) == "label Unnamed source or reportedly × (remove)"
    assert filtered.cssselect("a[href='/watches/new?query=bakery+is%3Arumour']")


def test_an_embedded_post_is_shown_only_where_a_search_matches_it(index: Index) -> None:
    with_post = replace(story(), extra_text="Marzipan for everybody tonight!")
    together(index, with_post)
    client = client_of(application(index))
    assert "Marzipan for everybody" in text(seen(client, "/search?q=marzipan"))
    assert "Marzipan" not in text(seen(client, f"/stories/{with_post.id}"))
