"""A story that an editor has hidden is in no command, page, feed, message, route or method."""

import re
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

import aggregator
from aggregator.config import Config
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.service import DigestService
from aggregator.index import Index, open_configured_index
from aggregator.model import Evidence, Mention, Story
from aggregator.python_api.mcp_server import AssistantTools
from aggregator.watch import Watch, add_watch
from aggregator.watch.checks import check_watches
from aggregator.watch.feed import current_feed_path
from tests.support.cli import CliRunner
from tests.support.digest_series import build_message, for_watch
from tests.support.durations import HOUR
from tests.support.newsroom import NOON, ODALYS
from tests.support.watches import NEXT_MORNING, make_outlet_story
from tests.support.web import API, make_app, make_client

SECRET = "lighthouse"  # in the headline, the text and the URL of the hidden story
DAY = NOON.date().isoformat()
SENTENCE = (
    f"Odalys Merrowick reportedly married a harbour pilot in a {SECRET} on Sunday, with forty guests on its stairs."
)
MENTION = Mention(ODALYS.id, "title", 0, len(ODALYS.name), ODALYS.name, "full name", 1.0)
HIDDEN = make_outlet_story(
    "quay",
    slug=SECRET,
    title=f"Odalys Merrowick marries a pilot in a {SECRET}",
    body=SENTENCE,
    evidence=Evidence("reportedly", SENTENCE),
)
OTHER = make_outlet_story("port", NOON + HOUR, title="Odalys Merrowick marries, but guess who?")
TOUR = make_outlet_story("pier", NOON + 2 * HOUR, title="Odalys Merrowick plans a tour of the islands")
EVENT = THREAD = HIDDEN.id
WATCH = Watch("odalys", "title:Merrowick", ("feed",), NOON - HOUR)
Outputs = Iterator[tuple[str, object]]


def in_event(story: Story, event: str) -> Story:
    return replace(story, people=(ODALYS,), mentions=(MENTION,), cluster=event, thread=THREAD)


@pytest.fixture
def index(data_dir: Path) -> Iterator[Index]:
    with closing(open_configured_index(Config.load())) as index:
        add_watch(index, WATCH)
        index.load([in_event(HIDDEN, EVENT), in_event(OTHER, EVENT), in_event(TOUR, TOUR.id)])
        index.refresh()
        check_watches(index, Config.load(), NOON + 3 * HOUR)
        yield index


def read_commands(run: CliRunner) -> Outputs:
    for command in (
        "search Merrowick",
        "export",
        f"clusters list --since {DAY}",
        f"clusters show {EVENT}",
        f"threads list --since {DAY}",
        f"threads show {THREAD}",
        f"report {ODALYS.id} --period {DAY} --out -",
        f"digest {DAY} --celebrity {ODALYS.id} --out -",
        *(f"digest {DAY} --format {form} --out -" for form in FILE_FORMATS),
    ):
        result = run(*command.split())
        assert result.returncode == 0, result.stderr
        yield command, result.stdout


def read_pages_and_feeds(index: Index) -> Outputs:
    client = make_client(make_app(index))
    subjects = (f"celebrities/{ODALYS.id}", f"threads/{THREAD}")
    for path in (
        "/",
        "/search?q=Merrowick",
        "/search.csv?q=Merrowick",
        f"/clusters/{EVENT}",
        f"/digests/{DAY}",
        f"/report?celebrity={ODALYS.id}&period={DAY}",
        current_feed_path(index, WATCH.name),
        *(f"/{subject}" for subject in subjects),
        *(f"/feeds/{name}.{form}" for name in ("search", *subjects) for form in ("atom", "rss", "json")),
    ):
        response = client.get(path, follow_redirects=True)
        assert response.status_code == 200, path
        yield path, response.text
    yield "its own page", client.get(f"/stories/{HIDDEN.id}").text


def read_api(index: Index) -> Outputs:
    """Every route, so that a new one is covered too."""
    client = make_client(make_app(index))
    values = {"key": HIDDEN.id, "slug": ODALYS.id, "day": DAY}
    for route, methods in client.get(f"{API}/openapi.json").json()["paths"].items():
        if "get" in methods and route.startswith(API) and values.keys() >= set(re.findall(r"{(\w+)}", route)):
            required = [item["name"] for item in methods["get"].get("parameters", ()) if item["required"]]
            query = {name: ODALYS.name for name in required if name not in values}
            if route == f"{API}/report":
                query["celebrity"] = ODALYS.id
            response = client.get(route.format(**values), params=query)
            assert response.status_code in (200, 401, 404), route
            yield route, response.text


def read_python_and_mcp() -> Outputs:
    with aggregator.open() as news:
        yield "search", [story.to_dict() for story in news.search("Merrowick")]
        yield "celebrity", [story.to_dict() for story in news.celebrity(ODALYS.name).stories]
        yield "clusters", news.clusters(DAY)
        yield "event", news.event(EVENT).to_dict()
        yield "threads", news.threads(DAY)
        yield "thread", news.thread(THREAD)
        yield "digest", news.digest(DAY, "json")
        tools = AssistantTools(news)
        yield "MCP search", tools.search("Merrowick")
        yield "MCP celebrity", tools.celebrity(ODALYS.name)
        yield "MCP event", tools.event(EVENT)
        yield "MCP threads", tools.threads(DAY)
        yield "MCP thread", tools.thread(THREAD)
        yield "MCP digest", tools.digest(DAY)


def read_mails_and_files(index: Index) -> Outputs:
    digests = DigestService(index, Config.load(), NEXT_MORNING)
    for name, watch in (("mail", None), ("mail of a watch", WATCH)):
        message = build_message(digests, for_watch(digests, watch).get_digest(NOON.date()).edition)
        yield name, (message.subject, message.text, message.html, message.data, message.headlines)
    for path in digests.config.digest_dir.glob("*.html"):
        yield path.name, path.read_text("utf-8")


def showing_story(outputs: dict[str, object]) -> set[str]:
    return {name for name, output in outputs.items() if SECRET in str(output)}


@pytest.mark.slow
def test_a_hidden_story_is_shown_nowhere(run: CliRunner, index: Index) -> None:
    def read_outputs() -> dict[str, object]:
        readers = (read_commands(run), read_pages_and_feeds(index), read_python_and_mcp(), read_mails_and_files(index))
        return {name: output for reader in readers for name, output in reader}

    run("digest", DAY)
    run("digest", DAY, "--celebrity", ODALYS.id)
    before = read_outputs()
    assert showing_story(before) == set(before)
    assert len(showing_story(dict(read_api(index)))) > 5

    assert run("correct", HIDDEN.url, "--hide").returncode == 0
    index.refresh()
    assert showing_story(read_outputs() | dict(read_api(index))) == set()
