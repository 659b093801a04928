"""A retracted headline is shown only with the mark "retracted", on every page and in every route and message."""

import json
import re
from contextlib import closing
from dataclasses import replace
from datetime import timedelta

import feedparser
import pytest
from lxml import html

from aggregator import digest
from aggregator.config import Config
from aggregator.digest.formats import FILE_FORMATS
from aggregator.index import open_index
from aggregator.index.query.nodes import Between, Everything
from aggregator.model import Evidence, Fetch, Mention, Notice
from aggregator.watch import Watch, add_watch, report
from aggregator.watch.backtest import backtest_last_week
from aggregator.watch.checks import check_watches
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.stories import unique_body
from tests.support.web import API, NOW, make_app, make_client, make_web_gazetteer

HEADLINE = "Odalys Merrowick dies at 41"
OTHER_HEADLINE = "Odalys Merrowick is found at home"
RETRACTION = Notice("retraction", "We have withdrawn this story.")
MENTION = Mention(ODALYS.id, "title", 0, len(ODALYS.name), ODALYS.name, "full name", 1.0)
RETRACTED = make_full_story("dies", title=HEADLINE, body=unique_body("first"), people=[ODALYS])


def make_odalys_story(slug, site, title, hours, **fields):
    at = NOON + timedelta(hours=hours)
    plain = make_full_story(
        slug, site=site, title=title, body=unique_body(slug), people=[ODALYS], published=at, fetched=at
    )
    return replace(plain, mentions=(MENTION,), thread=RETRACTED.id, **{"cluster": plain.id, **fields})


@pytest.fixture(scope="module", params=["alone", "with other outlets"])
def index(request, tmp_path_factory):
    """An index in which the retracted story is the first of its event and its thread."""
    retracted = replace(
        make_odalys_story("dies", RETRACTED.site, HEADLINE, 0),
        happenings=("death",),
        notices=(RETRACTION,),
        evidence=Evidence("reportedly", HEADLINE, "title"),
    )
    stories = [retracted, make_odalys_story("tour", "tattle", "Odalys Merrowick plans a tour", 3)]
    if request.param == "with other outlets":
        stories += [
            make_odalys_story(site, site, OTHER_HEADLINE, 1, cluster=retracted.id) for site in ("tattle", "gazette")
        ]
    with closing(open_index(f"embedded:{tmp_path_factory.mktemp('retracted')}")) as index:
        index.load(
            [replace(story, fetches=(Fetch(story.fetched, story.text_hash, story.notices),)) for story in stories]
        )
        index.refresh()
        yield index


@pytest.fixture(scope="module")
def client(index):
    return make_client(make_app(index))


def find_unmarked_in_html(markup):
    """Return the text of the list items, cards or pages that have the headline without the mark."""
    page = html.fromstring(markup)
    holders = [node for node in page.iter() if HEADLINE in _text(node) and not any(HEADLINE in _text(c) for c in node)]
    blocks = [
        (node.xpath("ancestor-or-self::*[self::li or self::article or self::tr]") or [page])[-1] for node in holders
    ]
    return [_text(block) for block in blocks if "retracted" not in _text(block).lower()]


def _text(node):
    return " ".join(node.text_content().split()) if isinstance(node.tag, str) else ""


def find_unmarked_in_json(value, path=""):
    """Return the paths at which the headline occurs outside an object with the mark."""
    if isinstance(value, dict):
        marked = value["story"] if isinstance(value.get("story"), dict) else value  # an event has its headline's story
        if "retracted" in marked.get("marks", ()) or value.get("what") == "retracted":
            return []
        return [match for key, item in value.items() for match in find_unmarked_in_json(item, f"{path}.{key}")]
    if isinstance(value, list):
        return [match for item in value for match in find_unmarked_in_json(item, path)]
    return [path] if isinstance(value, str) and HEADLINE in value else []


def find_unmarked_in_text(text):
    return [
        paragraph for paragraph in text.split("\n\n") if HEADLINE in paragraph and "retracted" not in paragraph.lower()
    ]


@pytest.mark.parametrize(
    "path",
    [
        "/",
        "/celebrities",
        f"/celebrities/{ODALYS.id}",
        f"/clusters/{RETRACTED.id}",
        f"/stories/{RETRACTED.id}",
        f"/threads/{RETRACTED.id}",
        "/search?q=Odalys+Merrowick",
        "/search?q=who+died",
        "/search?q=dies",
        "/search?q=nothingmatchesthis",
        "/digests",
        f"/digests/{NOON.date()}",
        f"/report?celebrity={ODALYS.id}",
        "/sites",
    ],
)
def test_pages_mark_a_retracted_headline(client, path):
    response = client.get(path, follow_redirects=True)
    assert response.status_code == 200
    assert find_unmarked_in_html(response.text) == []


def test_api_routes_mark_a_retracted_headline(client):
    values = {"key": RETRACTED.id, "slug": ODALYS.id, "day": NOON.date()}
    routes = client.get(f"{API}/openapi.json").json()["paths"]
    unmarked = {}
    for route, methods in routes.items():
        if "get" in methods and route.startswith(API) and values.keys() >= set(re.findall(r"{(\w+)}", route)):
            required = [item["name"] for item in methods["get"].get("parameters", ()) if item["required"]]
            query = {name: ODALYS.name for name in required if name not in values}
            if route.endswith("/picture"):
                continue
            if route == f"{API}/report":
                query["celebrity"] = ODALYS.id
            response = client.get(route.format(**values), params=query)
            assert response.status_code in (200, 401), route
            unmarked[route] = find_unmarked_in_json(response.json())
    assert len(unmarked) > 15
    assert {route: paths for route, paths in unmarked.items() if paths} == {}


@pytest.mark.parametrize("output_format", ["atom", "rss", "json"])
@pytest.mark.parametrize("name", ["search", f"celebrities/{ODALYS.id}", f"threads/{RETRACTED.id}"])
def test_feeds_mark_a_retracted_headline(client, name, output_format):
    response = client.get(f"/feeds/{name}.{output_format}")
    if output_format == "json":
        feed = response.json()
        titles = [feed["title"], *(item["title"] for item in feed["items"])]
    else:
        feed = feedparser.parse(response.text)
        titles = [feed.feed.title, *(entry.title for entry in feed.entries)]
    assert len(titles) > 1
    assert find_unmarked_in_text("\n\n".join(titles)) == []


@pytest.mark.parametrize("output_format", FILE_FORMATS)
def test_a_digest_leaves_out_a_retracted_headline(index, output_format):
    edition = digest.compose(index, digest.gather(index, NOON.date(), NOW), per_person=5)
    assert edition.stories
    rendered = digest.render(edition, output_format)
    if output_format == "json":
        assert find_unmarked_in_json(json.loads(rendered)) == []
    elif output_format == "html":
        assert find_unmarked_in_html(rendered) == []
    else:
        assert find_unmarked_in_text(rendered) == []


def test_a_report_leaves_out_a_retracted_headline(index):
    coverage = report.build_report(
        index, make_web_gazetteer(), [ODALYS.id], Between(NOON - timedelta(days=1), NOW.now), NOW
    )
    assert "plans a tour" in report.render_text(coverage)
    assert HEADLINE not in report.render_text(coverage)
    assert HEADLINE not in report.render_html(coverage)


def test_an_alert_leaves_out_a_retracted_headline(index, tmp_path):
    config = Config.load().model_copy(update={"people_file": tmp_path / "people.toml", "timezone": "UTC"})
    add_watch(index, Watch("odalys", "title:Merrowick", (f"file:{tmp_path}",), NOON - timedelta(hours=1)))
    check_watches(index, config, NOW.now)
    messages = (tmp_path / "odalys.jsonl").read_text("utf-8")
    assert "plans a tour" in messages
    assert HEADLINE not in messages


def test_the_preview_of_a_watch_leaves_out_a_retracted_headline(index):
    preview = str(backtest_last_week(index, Everything(), NOW.now))
    assert "plans a tour" in preview
    assert HEADLINE not in preview
