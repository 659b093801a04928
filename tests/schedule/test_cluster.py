"""Two real workers and a beat on a real Redis, over several days: nothing twice at once, nothing lost."""

from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack
from datetime import timedelta
from pathlib import Path
from uuid import uuid4

import pytest

from aggregator.index import open_index
from aggregator.query.nodes import Everything
from tests.index.conftest import emptied
from tests.index.middleman import Middleman
from tests.redis_server import Missing, RedisServer
from tests.schedule.cluster import DELAY_S, START, Cluster, SharedClock, gaps_s, overlaps
from tests.schedule.town import Town
from tests.support.skipping import skip_unless_ci

pytestmark = pytest.mark.timeout(1800)
NOTHING_QUEUED = "cannot queue jobs"


@pytest.fixture
def stack() -> Iterator[ExitStack]:
    """What the test has started ends with it, the last first."""
    with ExitStack() as opened:
        yield opened


def redis(stack: ExitStack, folder: Path, *, persistent: bool = True) -> RedisServer:
    """One of the test's own."""
    try:
        return stack.enter_context(RedisServer(folder / "redis", persistent=persistent))
    except Missing as lack:
        skip_unless_ci(str(lack))


def cluster(stack: ExitStack, folder: Path, sites: int, days: int, broker: str, index: str = "") -> Cluster:
    """Two workers and a beat, over a town."""
    clock = SharedClock(folder / "clock")
    town = stack.enter_context(Town(sites, days, 2.0, START, clock))
    made = stack.enter_context(Cluster(folder, town, clock, index or f"embedded:{folder / 'index'}", broker))
    for name in ("beat", "ann", "bob"):
        made.start(name)
    return made


def is_polite(made: Cluster) -> None:
    """No site was crawled by two at once, or asked sooner than it may be."""
    assert [overlaps(site) for site in made.town.sites] == [[] for _ in made.town.sites]
    for site in made.town.sites:
        gaps = gaps_s(site)
        assert min(gaps, default=DELAY_S) > DELAY_S / 4  # a single request may have been late on its way
        assert sum(gaps) > 0.9 * DELAY_S * len(gaps)


def has_all_once(made: Cluster, index: str) -> None:
    """Every story is in the index, once."""
    opened = open_index(index)
    try:
        found = Counter(story.url for story in opened.scan(Everything()))
    finally:
        opened.close()
    assert found == Counter({url: 1 for site in made.town.sites for url in site.urls()})


def test_four_sites_over_two_days(stack: ExitStack, tmp_path: Path) -> None:
    broker = redis(stack, tmp_path)
    made = cluster(stack, tmp_path, 4, 2, broker.url)
    made.live(START + timedelta(days=2))
    is_polite(made)
    has_all_once(made, f"embedded:{tmp_path / 'index'}")
    for site in made.town.sites:
        asked = Counter(visit.path for visit in site.visits)
        assert {path for path, times in asked.items() if times > 1} <= {"/", "/feed", "/robots.txt"}
        assert asked["/"] <= 3  # once a day, to notice a feed that has stopped
        assert 2 <= asked["/feed"] <= 7
    logs = made.logs()
    assert broker.password not in logs
    assert "Traceback" not in logs
    assert all(f"crawl {site.name}: " in logs for site in made.town.sites)


def test_workers_that_are_killed_and_a_queue_that_is_lost(stack: ExitStack, tmp_path: Path) -> None:
    broker = redis(stack, tmp_path, persistent=False)
    made = cluster(stack, tmp_path, 3, 2, broker.url)
    done = [0]

    def disturb(visits: int) -> None:
        if visits < 5 * (done[0] + 1) or done[0] >= 5:
            return
        done[0] += 1
        if done[0] == 4:
            broker.kill()
            broker.start()
        else:
            made.kill(("ann", "bob", "beat")[done[0] % 3])

    made.live(START + timedelta(days=2), disturb)
    assert made.kills >= 4
    is_polite(made)
    has_all_once(made, f"embedded:{tmp_path / 'index'}")


@pytest.mark.elasticsearch
def test_an_elasticsearch_that_is_away_for_a_while(stack: ExitStack, tmp_path: Path, elasticsearch: str) -> None:
    place = stack.enter_context(emptied(elasticsearch, f"test-{uuid4().hex[:12]}"))
    way = stack.enter_context(Middleman(place))
    made = cluster(stack, tmp_path, 2, 2, redis(stack, tmp_path).url, way.address)

    def disturb(visits: int) -> None:
        if visits >= 5 and not made.kills:
            way.is_away = True
            made.kill("ann")  # who comes up while it is away waits for it
        if way.is_away and NOTHING_QUEUED in made.logs():
            way.is_away = False

    made.live(START + timedelta(days=2), disturb)
    assert NOTHING_QUEUED in made.logs()
    is_polite(made)
    has_all_once(made, place)
