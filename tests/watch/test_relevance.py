"""Stories that give no alert: a new site's old ones, and those about others in a watched event."""

from dataclasses import replace

import pytest

from aggregator.model import PageRecord
from tests.support.digests import with_evidence
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON, ODALYS, PEOPLE, TAVIAN
from tests.support.watches import Subscriber, make_outlet_story, store_as_event

pytestmark = pytest.mark.usefixtures("small_gazetteer")

FIRST = make_outlet_story("quay", title="Odalys Merrowick postpones her premiere")
OTHER = replace(TAVIAN, role="about")
MENTION = replace(ODALYS, role="mention")


@pytest.fixture(autouse=True)
def people_file(subscriber: Subscriber) -> None:
    subscriber.config.people_file.write_text(PEOPLE, encoding="utf-8")


def crawl_first(subscriber: Subscriber, site: str, days_ago: int) -> None:
    pages = [PageRecord(f"https://{site}.example/{days}", site, NOON - days * DAY) for days in (0, days_ago)]
    subscriber.index.put_pages(pages)


@pytest.mark.parametrize(
    ("first_crawl_days_ago", "age_hours", "alerts"), [(0, 5, 1), (0, 30, 0), (0, 96, 0), (4, 96, 1), (60, 96, 1)]
)
def test_an_old_story_is_reported_after_an_outage_but_not_when_its_site_is_added(
    subscriber: Subscriber, first_crawl_days_ago: int, age_hours: int, alerts: int
) -> None:
    subscriber.watch(since=NOON - 30 * DAY)
    crawl_first(subscriber, "quay", first_crawl_days_ago)
    subscriber.index.put([make_outlet_story("quay", published=NOON - age_hours * HOUR)])
    assert subscriber.check().told == alerts


def test_an_old_story_of_a_new_site_is_no_update(subscriber: Subscriber) -> None:
    subscriber.watch(query=f"about:{ODALYS.id}")
    subscriber.index.put([FIRST])
    subscriber.check()
    crawl_first(subscriber, "port", 0)
    old = make_outlet_story("port", NOON + HOUR, published=NOON - 3 * DAY)
    store_as_event(subscriber.index, FIRST, with_evidence(old, "on_record", "She said so."))
    assert subscriber.check(NOON + 2 * HOUR).told == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("query", "people", "is_denial", "updates"),
    [
        (f"about:{ODALYS.id}", (ODALYS,), False, 1),
        (f"about:{ODALYS.id}", (OTHER,), False, 0),
        (f"about:{ODALYS.id}", (OTHER, MENTION), False, 0),
        (f"about:{ODALYS.id}", (OTHER, MENTION), True, 1),
        (f"about:{ODALYS.id}", (OTHER,), True, 0),
        (f"about:{ODALYS.id} NOT site:port", (ODALYS,), False, 0),
        ("title:premiere", (ODALYS,), False, 1),
        ("title:premiere", (OTHER,), False, 0),
        ("title:premiere OR title:boycott", (OTHER,), False, 1),
    ],
)
def test_an_update_must_concern_the_watch(subscriber, query, people, is_denial, updates):
    subscriber.watch(query=query)
    subscriber.index.put([FIRST])
    subscriber.check()
    later = make_outlet_story("port", NOON + HOUR, title="Star arrested at boycott rally", people=people)
    store_as_event(subscriber.index, FIRST, with_evidence(later, "denial", "It was denied.") if is_denial else later)
    assert subscriber.check(NOON + 2 * HOUR).told == updates


def test_an_alert_does_not_quote_a_denial_about_somebody_else(subscriber: Subscriber) -> None:
    subscriber.watch(query=f"about:{ODALYS.id}")
    denial = with_evidence(make_outlet_story("port", people=(OTHER,)), "denial", "He denied it.")
    store_as_event(subscriber.index, FIRST, denial)
    subscriber.check()
    assert subscriber.messages()[0]["alerts"][0]["quote"] is None
