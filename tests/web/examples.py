"""Writes the sample answers of the API: what it answers over the stories of the demo.

python -m tests.web.examples
"""

import json
import sys
import tempfile
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from fastapi import FastAPI
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.demo import PEOPLE, dispatch, glimmer, rendering
from aggregator.demo.drafts import read_drafts
from aggregator.drops import Drop
from aggregator.index import Index, open_index
from aggregator.model import Page, Story
from aggregator.people import load
from aggregator.pipeline.read_stages import ReadPipeline
from aggregator.service.context import AppContext
from aggregator.text.days import Clock
from aggregator.web.api.responses import FILE
from aggregator.web.requests import api_keys
from tests.support.demo_client import NOW, STORY_PATHS
from tests.support.web import make_app_from_context

CLOCK = Clock(ZoneInfo("Europe/London"), NOW)
LATER = timedelta(minutes=4)  # from when a story is published until it is fetched
OUTLETS = {"glimmer": glimmer.render_site, "dispatch": dispatch.render_site}
STRANGER = "Imogen Fairlyle"  # is left out of the known people, so that the stories have a newcomer
DECIDE = {"name": STRANGER, "verdict": "person", "reason": "sings"}
CHANGE_ID = {"id": f"{NOW:%Y%m%d%H%M%S%f}-3f2a77"}  # its end is random
WATCH = {"name": "odessa", "query": "about:odessa-quill", "to": ["https://hooks.example/news"], "quiet": "22:00-07:00"}


def pages() -> Iterator[Page]:
    """The stories of two of the outlets as pages; of those that were updated also the page before."""
    drafts = read_drafts(NOW)
    for name, resources in OUTLETS.items():
        own = tuple(draft for draft in drafts if draft.outlet == name)
        origin = f"https://{name}.example"
        by_path = {STORY_PATHS[name](draft): draft for draft in own}
        for resource in resources(rendering.OutletRenderer(name, origin, NOW, own)):
            if draft := by_path.get(resource.path):
                headers, fetched = {"content-type": resource.content_type}, draft.published + LATER
                page = Page(f"{origin}{resource.path}", resource.body, name, fetched, 200, headers)
                if draft.updated:
                    title = draft.title.encode()
                    yield replace(page, body=page.body.replace(title, b"Report: " + title))
                    yield replace(page, fetched=draft.updated + LATER)
                else:
                    yield page


def stories(config: Config) -> Iterator[Story]:
    """The stories, read as a crawl would."""
    line = ReadPipeline.of(config)
    for page in pages():
        with suppress(Drop):
            yield line.read(page).story


def application(index: Index, folder: Path) -> FastAPI:
    """The application over these stories, with all people of the demo but one."""
    own = folder / "people.toml"
    people = [part for part in PEOPLE.read_text(encoding="utf-8").split("\n[[") if f'name = "{STRANGER}"' not in part]
    own.write_text("\n[[".join(people), encoding="utf-8")
    config = Config.load().model_copy(update={"people_file": own, "web_rate": 100_000.0, "timezone": "Europe/London"})
    for story in stories(config):
        index.put([story])
    index.refresh()
    return make_app_from_context(AppContext(config, index, load(own), lambda: CLOCK))


def brief(value: Any) -> Any:
    """An answer with one item of each list; texts and numbers are kept."""
    if isinstance(value, dict):
        return {name: brief(one) for name, one in value.items()}
    if isinstance(value, list) and value and isinstance(value[0], dict | list):
        return [brief(value[0])]
    return value


def answers(client: TestClient) -> Iterator[tuple[str, Any]]:
    """The examples by name. What is asked for follows from the answers before."""

    def ask(path: str, method: str = "GET", **more: Any) -> Any:
        answer = client.request(method, f"/api/v1{path}", **more)
        assert answer.is_success, (path, answer.text)
        return answer.json()

    yield "search", ask("/search?q=odessa quill wedding&facets=true&explain=true&limit=1")
    clusters = ask("/clusters")
    yield "clusters", clusters
    cluster = ask(f"/clusters/{clusters[0]['id']}")
    yield "cluster", cluster
    changed = next((one["story"] for one in cluster["changed"]), cluster["stories"][0]["id"])
    yield "story", ask(f"/stories/{changed}")
    yield "people", ask("/celebrities?name=Odessa Quill")
    for name, path in {
        "person": "",
        "timeline": "/timeline?since=2026-11-22",
        "beside": "/with",
        "terms": "/terms",
    }.items():
        yield name, ask(f"/celebrities/odessa-quill{path}")
    yield "trending", ask("/celebrities/trending")
    yield "sites", ask("/sites")
    yield "health", ask("/health")
    yield "digest", ask(f"/digests/{(NOW - timedelta(days=1)).date()}")
    yield "suggest", ask("/suggest?q=odes")
    yield "newcomers", ask("/newcomers")
    yield "decide", DECIDE
    yield "decision", ask("/newcomers/reviews", "POST", json=DECIDE) | {"at": NOW.isoformat().replace("+00:00", "Z")}
    threaded = ask(f"/threads/new/events/{clusters[0]['id']}", "PUT")
    yield "threaded", threaded
    yield "threads", ask("/threads")
    yield "thread", ask(f"/threads/{threaded['thread']}")
    yield "placed", ask(f"/clusters/{clusters[0]['id']}/stories/{clusters[-1]['story']['id']}", "PUT")
    correction = {
        "action": "remove-person",
        "target": changed,
        "value": ask(f"/stories/{changed}")["story"]["people"][0]["id"],
    }
    yield "correct", correction
    yield "correction", ask("/corrections", "POST", json=correction) | CHANGE_ID
    yield "corrections", [change | CHANGE_ID for change in ask(f"/corrections?story={changed}&limit=1")]
    yield "watch", WATCH
    ask("/watchlists", "POST", json=WATCH)
    yield "watched", ask("/watchlists/odessa")
    yield "watches", ask("/watchlists")


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        index = open_index(f"embedded:{Path(folder) / 'index'}")
        app = application(index, Path(folder))
        key = api_keys.add(index, "newsdesk", api_keys.SCOPES, NOW.date())
        client = TestClient(app, headers={"Authorization": f"Bearer {key}"})
        lines = [f"{json.dumps(name)}: {json.dumps(brief(one), ensure_ascii=False)}" for name, one in answers(client)]
        index.close()
    FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
    sys.stdout.write(f"{len(lines)} answers\n")


if __name__ == "__main__":
    main()
