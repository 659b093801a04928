"""The web application with sample stories, and functions that request its pages and its API."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from fastapi import FastAPI
from lxml import html
from starlette.routing import BaseRoute, Route
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index
from aggregator.model import Attribution, Story, TaggedPerson
from aggregator.operations.metrics import MetricsExporter
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Alias, Couple, Entry, Relationship
from aggregator.utils.days import Clock
from aggregator.web.app import create_app
from aggregator.web.context import AppContext
from aggregator.web.server import create_server, listen
from tests.support.newsroom import BODY, NOON, ODALYS, TAVIAN, make_full_story
from tests.support.stories import unique_body
from tests.support.watches import store_as_event

NOW = Clock(ZoneInfo("UTC"), datetime(2026, 11, 20, 20, tzinfo=UTC))
HOSTILE = '<script>alert("x")</script> & <img src=x onerror=alert(1)>'
END_OF_BODY = "Nobody knows yet who will bake on Sundays"  # public pages show only the start of a story
API = "/api/v1"
SHIPPED = "people.csv:2"  # the source of an entry that counts as shipped, so that visitors see its facts

_shared_routes: list[BaseRoute] = []


def make_web_gazetteer() -> Gazetteer:
    """Return a gazetteer with a married couple, Odalys and Tavian, and a person whose name is HTML markup."""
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
                source=SHIPPED,
            ),
            Entry.of(
                "tavian-brightwater",
                "Tavian Brightwater",
                (Alias("Tavi B"),),
                occupations=("actor",),
                fame=2,
                source=SHIPPED,
            ),
            Entry.of("hostile", HOSTILE, (), fame=1, source=SHIPPED),
        ],
        [Couple(name, ("odalys-merrowick", "tavian-brightwater"), SHIPPED) for name in ("Odavian", "Zinnober")],
    )


def make_sample_stories() -> list[Story]:
    """Return a revised story with a credit, its duplicate, a story with markup, an undated story and 29 daily ones."""
    bakery = make_full_story()
    credit = Attribution("Harbour <Post>", "insider", 0, 5, "Odaly", cue="told", outlet_id="harbour-post")
    earlier = make_full_story(
        title="Odalys to open a bakery", body=f"An earlier text. {BODY}", fetched=NOON - timedelta(hours=2)
    )
    return [
        earlier,
        replace(bakery, attributions=(credit,)),
        make_full_story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1)),
        make_full_story(
            "hostile",
            title=HOSTILE,
            body=f"{HOSTILE} The lighthouse keeper wrote letters. Nobody answered. Nobody came.",
            people=[ODALYS, TaggedPerson("hostile", HOSTILE, "about", 0.5)],
            authors=[HOSTILE],
            published=NOON + timedelta(hours=3),
        ),
        make_full_story(
            "undated", title="A guest at the lighthouse", body="Somebody lit the lamp.", published=None, people=[]
        ),
        *(
            make_full_story(
                f"day-{n}",
                title=f"Day {n} of the boat race",
                body=f"Boats went around the lightship. Few came back. {unique_body(f'wave{n}x')}",
                published=NOON - timedelta(days=n),
                people=[TAVIAN],
            )
            for n in range(1, 30)
        ),
    ]


def add_stories(index: Index, stories: list[Story]) -> None:
    """Store the stories and make them searchable."""
    index.put(stories)
    index.refresh()


def add_event(index: Index, *stories: Story) -> None:
    """Store the stories as one event and make it searchable."""
    store_as_event(index, *stories)
    index.refresh()


def make_app_from_context(context: AppContext, exporter: MetricsExporter | None = None) -> FastAPI:
    """Call `create_app`, but reuse the routes of the first application that was created.

    FastAPI prepares routes at the first request, which takes longer than most tests.
    """
    app = create_app(context, exporter)
    schema_routes = [route for route in app.router.routes if isinstance(route, Route)]  # bound to this application
    if not _shared_routes:
        _shared_routes.extend(route for route in app.router.routes if route not in schema_routes)
    app.router.routes[:] = [*schema_routes, *_shared_routes]
    return app


def make_app(index: Index, **settings: object) -> FastAPI:
    """Return an application whose clock is NOW and whose rate limit is too high to matter."""
    config = Config.load().model_copy(update={"web_rate": 100_000.0, **settings})
    return make_app_from_context(AppContext(config, index, make_web_gazetteer(), lambda: NOW))


def make_client(app: FastAPI) -> TestClient:
    """Return a client that doesn't follow redirects and gets server errors as responses."""
    return TestClient(app, raise_server_exceptions=False, follow_redirects=False)


@contextmanager
def run_web_server(index: Index, **settings: object) -> Iterator[str]:
    """Serve the application on a loopback port, and yield its URL."""
    with listen("127.0.0.1", 0) as listener, ThreadPoolExecutor(1) as executor:
        server = create_server(make_app(index, **settings))
        future = executor.submit(server.run, [listener])
        try:
            yield f"http://127.0.0.1:{listener.getsockname()[1]}"
        finally:
            server.should_exit = True
        future.result()


def get_json(client: TestClient, path: str, status: int = 200, **parameters: Any) -> Any:
    """Request a path of the API, check the status, and return the decoded body."""
    response = client.get(f"{API}{path}", params=parameters)
    assert response.status_code == status, response.text
    return response.json()


def get_page(client: TestClient, path: str, status: int = 200) -> html.HtmlElement:
    """Request a page, check the status, and return the parsed HTML."""
    response = client.get(path)
    assert response.status_code == status, response.text
    return html.fromstring(response.text)


def get_text(element: html.HtmlElement) -> str:
    """Return the text of an element, with whitespace collapsed."""
    return " ".join(element.text_content().split())


def list_titles(result: Any) -> list[str]:
    """Return the titles of the stories in a search response of the API."""
    return [hit["title"]["text"] for hit in result["stories"]]


def list_headlines(page: html.HtmlElement) -> list[str]:
    """Return the headlines of the full cards on a page."""
    return [get_text(heading) for heading in page.cssselect(".card:not(.brief) > h2, .card:not(.brief) > h3")]


def list_sources(element: html.HtmlElement) -> list[str]:
    """Return each line of sources as a sighted reader sees it."""
    texts = [
        line.xpath(".//text()[not(parent::*[@class='visually-hidden'])]") for line in element.cssselect(".sources > p")
    ]
    return [" ".join("".join(parts).split()) for parts in texts]


def list_menu(page: html.HtmlElement, name: str) -> dict[str, str]:
    """Return the links of the menu, or of its group, that has this name. Each text has its URL."""
    links = page.xpath("//details[summary=$name]//a | //details//ul[@aria-label=$name]//a", name=name)
    return {get_text(link): link.get("href") for link in links}
