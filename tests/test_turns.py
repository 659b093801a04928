"""When the news turns, a page, an alert and a digest all say so, on both indexes."""

from contextlib import closing
from dataclasses import replace

import pytest

from aggregator.config import Config
from aggregator.digest import render
from aggregator.digest.building.updates import update_edition
from aggregator.index import open_index
from tests.support.backends import BACKENDS, temporary_index
from tests.support.digests import UTC_CLOCK, compose_digest
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON
from tests.support.past_year import store
from tests.support.turns import ALIVE, DEAD_AFTER_ALL, DEATH, ENGAGED, LAWSUIT, RUMOUR, SETTLEMENT, make_headline
from tests.support.waiting import WAIT_LIMIT_S
from tests.support.watches import Subscriber
from tests.support.web import get_page, get_text

pytestmark = pytest.mark.usefixtures("small_gazetteer")

TURNS = {
    "taken back": (DEATH, ALIVE, False),
    "confirmed": (ALIVE, DEAD_AFTER_ALL, False),
    "settled": (LAWSUIT, SETTLEMENT, True),
    "come true": (RUMOUR, ENGAGED, True),
}


@pytest.fixture(params=BACKENDS[:2])
def index(request, tmp_path):
    with temporary_index(request, tmp_path) as address, closing(open_index(address, timeout_s=WAIT_LIMIT_S)) as index:
        yield index


@pytest.mark.parametrize(("news", "turn", "is_one_event"), TURNS.values(), ids=TURNS)
def test_whoever_got_the_news_gets_its_turn(index, news, turn, is_one_event, tmp_path):
    first = make_headline(news, -24)
    later = make_headline(turn, -10, first if is_one_event else None)
    config = Config.load().model_copy(update={"people_file": tmp_path / "people.toml", "timezone": "UTC"})
    subscriber = Subscriber(index, config, tmp_path / "alerts")
    subscriber.watch(query=f"site:{first.site}", since=NOON - 2 * DAY)
    index.load([first])
    subscriber.check(first.time + HOUR)
    client = store(index, [later])
    subscriber.check(later.time + HOUR)
    subscriber.check(later.time + 2 * HOUR)
    edition = compose_digest(index, day=first.time.date(), clock=replace(UTC_CLOCK, now=NOON))
    digest = render(update_edition(index, edition, NOON), "text")
    page = get_text(get_page(client, f"/?day={first.time.date()}"))

    assert subscriber.titles() == [[news], [turn]]
    assert turn in digest.partition("Later report")[2]
    assert turn in page.partition("Later headline")[2]
