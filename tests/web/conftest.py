"""The application over invented stories, asked without a network."""

import shutil
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from fastapi import FastAPI
from lxml import html
from playwright.sync_api import Browser, sync_playwright
from starlette.routing import BaseRoute, Route
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index, open_index
from aggregator.model import Attribution, Story, TaggedPerson
from aggregator.operations.metrics import MetricsExporter
from aggregator.people import Gazetteer
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.entry import Alias, Couple, Entry, Relationship
from aggregator.service.context import AppContext
from aggregator.text.days import Clock
from aggregator.web import app
from aggregator.web.server import create_server, listen
from tests.newsroom import BODY, NOON, ODALYS, TAVIAN, story, told_otherwise
from tests.support.skipping import skip_unless_ci

ALONE = (  # a browser that asks for nothing but the pages; root has no sandbox
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
)
NOW = Clock(ZoneInfo("UTC"), datetime(2026, 11, 20, 20, tzinfo=UTC))
HOSTILE = '<script>alert("x")</script> & <img src=x onerror=alert(1)>'
SECRET = "Nobody knows yet who will bake on Sundays"  # the end of a body, which no public page has
API = "/api/v1"


def people() -> Gazetteer:
    """Odalys and Tavian, who are married; Ottoline and another Ottoline; one whose name is hostile."""
    return Gazetteer.of(
        [
            Entry.of(
                "odalys-merrowick",
                "Odalys Merrowick",
                (Alias("The Merrow"), Alias("Merry Odalys")),
                occupations=("singer",),
                born=1991,
                links=(Relationship("spouse", "tavian-brightwater"),),
                fame=3,
            ),
            Entry.of("tavian-brightwater", "Tavian Brightwater", (Alias("Tavi B"),), occupations=("actor",), fame=2),
            Entry.of("hostile", HOSTILE, (), fame=1),
        ],
        [Couple(name, ("odalys-merrowick", "tavian-brightwater")) for name in ("Odavian", "Zinnober")],
    )


def stories() -> list[Story]:
    """One with an earlier text and a credit, its copy, a hostile one, an undated one, and a month of days."""
    bakery = story()
    credit = Attribution("Harbour <Post>", "insider", 0, 5, "Odaly", cue="told", outlet_id="harbour-post")
    earlier = story(title="Odalys to open a bakery", body=f"An earlier text. {BODY}", fetched=NOON - timedelta(hours=2))
    return [
        earlier,
        replace(bakery, attributions=(credit,)),
        story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1)),
        story(
            "hostile",
            title=HOSTILE,
            body=f"{HOSTILE} The lighthouse keeper wrote letters. Nobody answered. Nobody came.",
            people=[ODALYS, TaggedPerson("hostile", HOSTILE, "about", 0.5)],
            authors=[HOSTILE],
            published=NOON + timedelta(hours=3),
        ),
        story("undated", title="A guest at the lighthouse", body="Somebody lit the lamp.", published=None, people=[]),
        *(
            story(
                f"day-{n}",
                title=f"Day {n} of the boat race",
                body=f"Boats went around the lightship. Few came back. {told_otherwise(f'wave{n}x')}",
                published=NOON - timedelta(days=n),
                people=[TAVIAN],
            )
            for n in range(1, 30)
        ),
    ]


def fill(index: Index, stories: list[Story]) -> None:
    """Put the stories into the index, and have them found."""
    index.put(stories)
    index.refresh()


@pytest.fixture(scope="session")
def stocked(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    """An index with the stories; nobody writes to it."""
    index = open_index(f"embedded:{tmp_path_factory.mktemp('stocked')}")
    fill(index, stories())
    yield index
    index.close()


ROUTES: list[BaseRoute] = []  # of the first application


def create(desk: AppContext, exposed: MetricsExporter | None = None) -> FastAPI:
    """As `aggregator.web.app.create`, with the routes of the first application.

    FastAPI prepares routes at the first request. That takes longer than most tests.
    """
    made = app.create_app(desk, exposed)
    own = [route for route in made.router.routes if isinstance(route, Route)]  # it describes this application
    if not ROUTES:
        ROUTES.extend(route for route in made.router.routes if route not in own)
    made.router.routes[:] = [*own, *ROUTES]
    return made


def application(index: Index, **settings: object) -> FastAPI:
    """The application at NOW, for clients that may ask as often as they like."""
    config = Config.load().model_copy(update={"web_rate": 100_000.0, **settings})
    return create(AppContext(config, index, people(), lambda: NOW))


def client_of(app: FastAPI) -> TestClient:
    """A client that sees what a browser sees: redirects as they are, an error as its answer."""
    return TestClient(app, raise_server_exceptions=False, follow_redirects=False)


@pytest.fixture(scope="session")
def client(stocked: Index) -> TestClient:
    """A client of the application over the stories."""
    return client_of(application(stocked))


@contextmanager
def serving(index: Index) -> Iterator[str]:
    """The address of a real server of the application over an index."""
    with listen("127.0.0.1", 0) as requests, ThreadPoolExecutor(1) as thread:
        running = create_server(application(index))
        ended = thread.submit(running.run, [requests])
        try:
            yield f"http://127.0.0.1:{requests.getsockname()[1]}"
        finally:
            running.should_exit = True
        ended.result()


@pytest.fixture(scope="session")
def address(stocked: Index) -> Iterator[str]:
    """The address of a real server of the application over the stories."""
    with serving(stocked) as found:
        yield found


@pytest.fixture(scope="module")
def chromium() -> Iterator[Browser]:
    """The browser that is installed. It ends with its module: `asyncio.run` fails beside it."""
    program = next(filter(None, map(shutil.which, ("chromium", "chromium-browser", "google-chrome"))), None)
    if program is None:
        skip_unless_ci("the pages are looked at in Chromium, and there is none on the PATH; install it (chromium)")
    with sync_playwright() as playwright, playwright.chromium.launch(executable_path=program, args=ALONE) as browser:
        yield browser


@pytest.fixture
def nobody_shipped(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Nobody is known but a user's own people: to check all who are shipped takes longer than the tests."""
    folder = tmp_path / "shipped"
    folder.mkdir()
    for name, line in (
        ("people", "id,name,aliases,occupations,born,qid,fame,links"),
        ("couples", "name,people"),
        ("groups", "id,name,aliases,kind,members"),
        ("not_people", "name,kind"),
    ):
        (folder / f"{name}.csv").write_text(f"{line}\n", encoding="utf-8")
    monkeypatch.setattr(loading, "DATA", folder)


def got(client: TestClient, path: str, status: int = 200, **parameters: Any) -> Any:
    """What the API answers, with this status."""
    answer = client.get(f"{API}{path}", params=parameters)
    assert answer.status_code == status, answer.text
    return answer.json()


def titles(found: Any) -> list[str]:
    """Of the stories that a search found."""
    return [one["title"]["text"] for one in found["stories"]]


def seen(client: TestClient, path: str, status: int = 200) -> html.HtmlElement:
    """The page at a path, which has this status."""
    answer = client.get(path)
    assert answer.status_code == status, answer.text
    return html.fromstring(answer.text)


def text(element: html.HtmlElement) -> str:
    """What a reader sees of an element."""
    return " ".join(element.text_content().split())


def headlines(page: html.HtmlElement) -> list[str]:
    """Of the events on a page."""
    return [text(one) for one in page.cssselect("article.event h2, article.event h3")]
