from dataclasses import replace
from datetime import datetime, timedelta

from aggregator.search.sourcing.timing import PublicationTime
from tests.support.coverage import NOON, make_story_at_url


def make_publication_time(
    fetched_min: float, published_min: float | str | None = None, confidence: float = 0.95
) -> PublicationTime:
    return PublicationTime.of(
        make_story_at_url(
            "https://a.example/", fetched_min=fetched_min, published_min=published_min, published_confidence=confidence
        )
    )


def test_midnight_in_utc_or_local_time_is_treated_as_a_date_without_a_time() -> None:
    story = replace(
        make_story_at_url("https://a.example/", fetched_min=60, published_min="day"), published_precision="minute"
    )
    assert PublicationTime.of(story).is_day
    assert not PublicationTime.of(
        replace(story, published=story.published and story.published + timedelta(minutes=1))
    ).is_day
    assert PublicationTime.of(
        make_story_at_url("https://a.example/", fetched_min=60, published_min=0, published_offset=12 * 60)
    ).is_day


def test_a_guessed_date_or_a_date_after_the_first_fetch_is_not_trusted() -> None:
    assert make_publication_time(0, -60, 0.4).doubt == "its date is a guess"
    assert make_publication_time(0, 60).doubt == "its date is after it was seen"
    assert make_publication_time(0, 60).dated is make_publication_time(0, -60, 0.4).dated is None
    assert make_publication_time(0, 60).latest == NOON


def test_a_date_a_few_minutes_after_the_fetch_is_accepted() -> None:
    fast = make_publication_time(0, 5)
    assert fast.dated == NOON + timedelta(minutes=5)
    assert fast.latest == NOON


def test_a_date_without_a_time_spans_all_time_zones() -> None:
    days_later = make_publication_time(10_000, "day")
    midnight = datetime.combine(NOON.date(), datetime.min.time(), NOON.tzinfo)
    assert days_later.earliest == midnight - timedelta(hours=14)
    assert days_later.latest == midnight + timedelta(hours=36)
