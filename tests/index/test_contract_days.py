"""A story that has a date but no time is found on that date in every time zone."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

from aggregator.index import Index
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import Everything
from aggregator.search.analytics.timeline import count_over_time
from aggregator.search.interpretation.parsing import parse_user_query
from aggregator.search.names.lookup import parse_time_range
from aggregator.utils.days import Clock
from tests.support.stories import make_story

MIDNIGHT = datetime(2026, 11, 5, tzinfo=UTC)


def test_a_date_keeps_its_day_and_a_time_does_not(index: Index) -> None:
    dated = make_story("dated", published=MIDNIGHT, published_precision="day")
    timed = make_story("timed", published=MIDNIGHT, published_precision="minute")
    index.put([dated, timed])
    index.refresh()
    for zone, expected in (("America/New_York", {dated.id}), ("Pacific/Auckland", {dated.id, timed.id})):
        clock = Clock(ZoneInfo(zone), datetime(2026, 11, 6, 9, tzinfo=UTC))
        lookup = Lookup(when=clock.period, zone=clock.zone)
        day = parse_time_range("2026-11-05", "2026-11-05", clock)
        typed = [parse_user_query(text, index, lookup).parsed.node for text in ("published:2026-11-05", "yesterday")]
        for query in (day, *typed):
            assert {story.id for story in index.scan(query)} == expected
        assert dated.id not in {story.id for story in index.scan(parse_time_range(None, "2026-11-04", clock))}
        assert count_over_time(index, Everything(), clock, "day", day)[0].stories == len(expected)
