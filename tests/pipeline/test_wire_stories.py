"""Three outlets are crawled at once: two carry the same wire stories, and the third writes its own."""

import random
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from aggregator.index import open_index
from aggregator.index.query.nodes import Everything
from aggregator.model import Story
from tests.support.backends import BACKENDS, temporary_index
from tests.support.invented_events import InventedEvent, make_events
from tests.support.mock_site import MockSite
from tests.support.project import Project

SITES = ("harbour", "quay", "lantern")


@pytest.fixture(params=BACKENDS)
def index_url(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    with temporary_index(request, tmp_path) as index_url:
        yield index_url


@pytest.mark.timeout(960)
def test_every_event_is_one_cluster_and_every_copy_points_to_the_first(tmp_path: Path, index_url: str) -> None:
    rng = random.Random(4)  # with other seeds, two writers sometimes use the same sentences
    events = make_events(rng)
    paths = [f"/story/{number}" for number in range(len(events))]
    with ExitStack() as stack:
        sites = {name: stack.enter_context(MockSite()) for name in SITES}
        for path, event in zip(paths, events, strict=True):
            wire = make_story_html(event, rng)
            for site, page in zip(sites.values(), (wire, wire, make_story_html(event, rng)), strict=True):
                site.put(path, page)
        commands = []
        for name, site in sites.items():
            folder = tmp_path / name
            folder.mkdir()
            project = Project(folder, site.address)
            project.add_site(name, feeds=(site.add_feed("/feed", *rng.sample(paths, len(paths))),))
            commands.append(project.start("crawl", "--format", "json", INDEX=index_url, READ_PROCESSES="1"))
        all_stats = [command.wait().stats for command in commands]
    assert [stats[name]["new"] for stats, name in zip(all_stats, SITES, strict=True)] == [len(events)] * len(SITES)
    stories = load_stories(index_url)
    for path in paths:
        *wires, independent = (stories[name, path] for name in SITES)
        first, copy = sorted(wires, key=lambda story: (story.first_seen, story.id))
        assert first.duplicate_of is None
        assert copy.duplicate_of == first.id
        assert independent.duplicate_of is None
        assert len({first.cluster, copy.cluster, independent.cluster}) == 1, first.title
    assert len({story.cluster for story in stories.values()}) == len(events)


def make_story_html(event: InventedEvent, rng: random.Random) -> str:
    title, paragraphs = event.make_title(rng), event.make_paragraphs(rng)
    text = "".join(f"<p>{paragraph}</p>" for paragraph in paragraphs)
    return f'<html lang="en"><title>{title}</title><article><h1>{title}</h1>{text}</article></html>'


def load_stories(index_url: str) -> dict[tuple[str, str], Story]:
    """Return all stories by site and path."""
    index = open_index(index_url)
    index.refresh()
    stories = list(index.scan(Everything()))
    index.close()
    return {(story.site, f"/story/{story.url.rpartition('/')[2]}"): story for story in stories}
