"""A simulated month of one site, with a day of downtime, a wrong clock, a redesign and a migration."""

import json
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from aggregator.config import Config
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.index import open_index
from aggregator.index.query.nodes import Everything
from aggregator.operations.health import check_health
from aggregator.watch import Watch, add_watch
from aggregator.watch.checks import check_watches
from tests.support.crawl_runner import CrawlRunner
from tests.support.mock_blog import FULL_PIPELINE, Post, declare_feed, publish
from tests.support.mock_site import MockResponse, MockSite

START = datetime(2026, 3, 2, 12, tzinfo=UTC)
HOUR, DAY = timedelta(hours=1), timedelta(days=1)


class Simulation:
    """Crawls a blog day by day. After each crawl, it checks a watch for all stories and runs the health check."""

    def __init__(self, runner: CrawlRunner, site: MockSite) -> None:
        self.runner, self.site = runner, site
        self.posts: list[Post] = []
        self.config = Config.load().model_copy(update={"people_file": runner.folder / "people.toml", "jobs": {}})
        with closing(open_index(runner.index)) as index:
            add_watch(index, Watch("all", "site:site", (f"file:{runner.folder}",), START - DAY))

    def add_posts(self, count: int, day: int, folder: str = "news") -> list[Post]:
        """Create and return new posts, two hours apart, on the morning of a day."""
        times = [START + day * DAY - 2 * HOUR * (count - position) for position in range(count)]
        posts = [Post(number, time, folder) for number, time in enumerate(times, len(self.posts))]
        self.posts += posts
        return posts

    def run_day(self, day: int) -> list[str]:
        """Crawl on this day, and return the causes of the incidents that were opened."""
        now = START + day * DAY
        with closing(open_index(self.runner.index)) as index:
            assert Plan(self.config, {"site": ""}).due(index, now)
        spec = {"feeds": (self.site.url("/feed/"),)}
        assert self.runner.crawl(spec, [self.site.address], at=now, **FULL_PIPELINE).error is None
        with closing(open_index(self.runner.index)) as index:
            check_watches(index, self.config, now + HOUR)
            return [incident.cause for incident in check_health(index, now + HOUR).opened]

    def alerted_titles(self) -> list[str]:
        lines = (self.runner.folder / "all.jsonl").read_text(encoding="utf-8").splitlines()
        return [alert["title"] for line in lines for alert in json.loads(line)["alerts"]]


def test_every_story_is_indexed_and_alerted_once(runner: CrawlRunner, site: MockSite) -> None:
    simulation = Simulation(runner, site)
    publish(site, "/feed/", simulation.add_posts(3, day=0))
    simulation.run_day(0)

    simulation.add_posts(8, day=1)  # while the machine is off; the first page of the feed has three of them
    publish(site, "/feed/", simulation.posts)
    simulation.run_day(2)

    simulation.add_posts(1, day=3)
    publish(site, "/feed/", simulation.posts)
    simulation.run_day(3 + 365)  # the clock is a year ahead
    simulation.run_day(4)

    declare_feed(site, "/latest.xml")  # the redesign: the old feed keeps its last items
    publish(site, "/latest.xml", simulation.add_posts(2, day=10))
    assert "stale" in simulation.run_day(10)

    moved = [replace(post, folder="celebrity", published=START + 29 * DAY) for post in simulation.posts[-6:]]
    for old, new in zip(simulation.posts[-6:], moved, strict=True):
        site.responses[old.path] = MockResponse(b"", 301, {"Location": new.path}, has_validators=False)
    publish(site, "/feed/", [*moved, *simulation.add_posts(1, day=30, folder="celebrity")])
    simulation.run_day(30)

    with closing(open_index(runner.index)) as index:
        stories = list(index.scan(Everything()))
    expected = sorted((post.title, post.published) for post in simulation.posts)
    assert sorted((story.title, story.published) for story in stories) == expected
    assert sum("/celebrity/" in story.url for story in stories) == len(moved) + 1
    assert sorted(simulation.alerted_titles()) == [title for title, _ in expected]
