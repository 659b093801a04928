"""A digest says that it leaves history out, and the list of digests has no empty day."""

from collections.abc import Iterator
from datetime import date

import pytest

from aggregator.config import Config
from aggregator.digest import Edition, compose, gather, render
from aggregator.digest.selection import ExportedDays
from aggregator.index import Index
from aggregator.model import Evidence
from aggregator.web.context import AppContext
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import GAZETTEER, MILO, ZORA
from tests.support.stories import day, make_story
from tests.support.web import NOW, get_page, get_text, make_app, make_app_from_context, make_client

RUMOUR = Evidence("unnamed_source", "A source says that he is moving.")
STORIES = (
    make_story("old", "Zora Quill opens a bakery", at=2.2, people=(ZORA,), is_history=True),
    make_story("gone", "Milo Vance buys a boat", at=14.2, people=(MILO,), removed=day(17)),
    make_story("rumour", "Milo Vance moves to Ober", RUMOUR.sentence, at=15.2, people=(MILO,), evidence=RUMOUR),
    make_story("new", "Milo Vance runs a marathon", at=17.2, people=(MILO,)),
)
NEWS_PATH = "/?since=2026-11-01&until=2026-11-19"


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index((), request, tmp_path_factory) as index:
        index.load(STORIES)
        index.refresh()
        yield index


def compose_since(index: Index, first: int, *people: str) -> Edition:
    stories = gather(index, date(2026, 11, 19), NOW, people, several_days=ExportedDays(date(2026, 11, first)))
    return compose(index, stories, per_person=3)


@pytest.mark.parametrize("form", ["html", "markdown", "text", "atom"])
def test_every_format_for_readers_points_to_the_news_of_the_period(index, form):
    edition = compose_since(index, 1)
    text = " ".join(render(edition, form).split())
    assert "fetched from an archive. A search for 2026-11-01 to 2026-11-19 finds" in text
    assert f"https://desk.example{NEWS_PATH}" in render(edition, form, web="https://desk.example").replace("&amp;", "&")
    assert "archive" not in render(compose_since(index, 10), form)


def test_only_the_history_of_its_own_people_counts(index):
    assert compose_since(index, 1, ZORA.id).omits_history
    assert not compose_since(index, 1, MILO.id).omits_history


def test_the_page_links_to_the_news_of_the_period(index):
    page = get_page(make_client(make_app(index)), "/digests/2026-11-19?since=2026-11-01")
    assert "fetched from an archive" in get_text(page)
    assert NEWS_PATH in page.xpath("//a/@href")


def test_earlier_digests_offer_no_day_that_opens_empty(index):
    config = Config.load().model_copy(update={"digest_rumours": False})
    page = get_page(make_client(make_app_from_context(AppContext(config, index, GAZETTEER, lambda: NOW))), "/digests")
    assert [link.get("href") for link in page.cssselect("ul.list a")] == [f"/digests/{day(17.2).date()}"]
    assert "/?since=2026-11&until=2026-11" in page.xpath("//a/@href")
