"""No cached answer outlives a takedown, a correction or a withdrawal."""

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest
import time_machine
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index
from aggregator.index.takedowns import Takedown
from aggregator.model import Correction
from aggregator.operations.takedown.forget import take_down
from aggregator.web.requests.dependencies import CurrentContext
from aggregator.web.views.people.person_news import find_main_stories
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.stories import make_story, unique_body
from tests.support.web import NOW, add_stories, get_json, make_app, make_client

YESTERDAY = NOON - timedelta(days=1)
LEAD = make_full_story(published=YESTERDAY, fetched=YESTERDAY)
TODAY = make_full_story("race", title="A boat race begins", body=unique_body("wave"), people=[])


@pytest.fixture
def client(index: Index) -> TestClient:
    add_stories(index, [LEAD, TODAY])
    return make_client(make_app(index))


def forget_lead(index: Index, folder: Path) -> None:
    config = Config.load().model_copy(update={"archive_dir": folder / "archive", "digest_dir": folder / "digests"})
    with time_machine.travel(NOW.now):
        take_down(config, index, Takedown(LEAD.canonical_url, False, NOW.now, "editor"))


@pytest.mark.parametrize(
    "path", ["/", "/digests/2026-11-19", f"/celebrities/{ODALYS.id}", "/api/v1/digests/2026-11-19", "/search?q=bakery"]
)
def test_a_takedown_shows_in_the_next_response(client: TestClient, index: Index, tmp_path: Path, path: str) -> None:
    assert "opens a" in client.get(path).text
    forget_lead(index, tmp_path)
    assert "opens a" not in client.get(path).text


def test_a_feed_counts_as_modified_by_a_takedown(client: TestClient, index: Index, tmp_path: Path) -> None:
    condition = {"If-Modified-Since": client.get("/feeds/search.atom").headers["last-modified"]}
    forget_lead(index, tmp_path)
    response = client.get("/feeds/search.atom", headers=condition)
    assert response.status_code == 200
    assert "last-modified" not in response.headers  # a story that is still on its way would be older


def test_a_later_page_of_a_search_lacks_what_was_hidden_or_deleted_since_the_first(client, index):
    index.put([make_story(f"regatta{number}", f"Regatta {number}", at=number) for number in range(6)])
    index.refresh()
    query = {"q": "regatta", "limit": 3}
    query["after"] = get_json(client, "/search", **query)["next"]
    hidden, deleted, other = (story["id"] for story in get_json(client, "/search", **query)["stories"])
    index.correct([hidden], lambda _: (Correction("1", "hide"),))
    index.delete([deleted])
    index.refresh()
    assert [story["id"] for story in get_json(client, "/search", **query)["stories"]] == [other]


@pytest.mark.parametrize("change", [{"removed": NOON}, {"title": "Odalys Merrowick buys a mill"}])
def test_the_preview_of_the_digest_follows_its_outlet(client: TestClient, index: Index, change: dict) -> None:
    assert LEAD.title in client.get("/").text
    index.update(LEAD.id, lambda story: replace(story, **change))
    index.refresh()
    assert LEAD.title not in client.get("/").text


def test_a_request_that_began_before_a_change_caches_nothing_for_later_ones(client: TestClient, index: Index) -> None:
    @client.app.get("/test/slow/count")
    def count_stories(context: CurrentContext) -> int:
        count = index.counts().stories
        index.delete([LEAD.id])
        index.refresh()
        context.expire_cache()  # as another request does meanwhile
        return context.cache.get_or_set("count", 60, lambda: count)

    assert [client.get("/test/slow/count").json() for _ in range(2)] == [2, 1]


@pytest.mark.parametrize("change", [{"removed": NOON}, {"corrections": (Correction("1", "hide"),)}])
def test_a_cached_main_event_loses_a_withdrawn_headline(index: Index, change: dict) -> None:
    index.load([replace(LEAD, id=site, site=site, cluster="bakery") for site in ("tattle", "harbourpost")])
    index.refresh()
    context = make_app(index).state.reloader.current
    person = context.person(ODALYS.id)
    (main,) = find_main_stories(context, person)
    assert find_main_stories(context, person) == [main]
    index.load([replace(main, **change)])
    assert find_main_stories(context, person) == []
