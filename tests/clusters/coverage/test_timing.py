from dataclasses import replace
from datetime import datetime, timedelta

from aggregator.clusters.coverage.timing import PublicationTime
from tests.clusters.coverage.clusters import NOON, story


def moment(seen: float, dated: float | str | None = None, confidence: float = 0.95) -> PublicationTime:
    return PublicationTime.of(story("https://a.example/", seen=seen, dated=dated, published_confidence=confidence))


def test_midnight_sharp_is_a_day_without_a_time_in_utc_and_at_the_publishers() -> None:
    told = replace(story("https://a.example/", seen=60, dated="day"), published_precision="minute")
    assert PublicationTime.of(told).is_day
    assert not PublicationTime.of(
        replace(told, published=told.published and told.published + timedelta(minutes=1))
    ).is_day
    assert PublicationTime.of(story("https://a.example/", seen=60, dated=0, published_offset=12 * 60)).is_day


def test_a_date_that_is_a_guess_or_after_the_first_fetch_is_not_believed() -> None:
    assert moment(0, -60, 0.4).doubt == "its date is a guess"
    assert moment(0, 60).doubt == "its date is after it was seen"
    assert moment(0, 60).dated is moment(0, -60, 0.4).dated is None
    assert moment(0, 60).latest == NOON


def test_a_clock_that_is_a_few_minutes_fast_is_believed_up_to_the_fetch() -> None:
    fast = moment(0, 5)
    assert fast.dated == NOON + timedelta(minutes=5)
    assert fast.latest == NOON


def test_a_day_lasts_from_the_first_zone_in_which_it_begins_to_the_last_in_which_it_ends() -> None:
    days_later = moment(10_000, "day")
    midnight = datetime.combine(NOON.date(), datetime.min.time(), NOON.tzinfo)
    assert days_later.earliest == midnight - timedelta(hours=14)
    assert days_later.latest == midnight + timedelta(hours=36)
