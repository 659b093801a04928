"""The digests around a change of the time zone."""

from datetime import timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from aggregator.digest import DigestStore
from aggregator.index import Index
from aggregator.utils.days import Clock
from tests.support.digest_series import compose_day
from tests.support.digests import DAY
from tests.support.durations import HOUR
from tests.support.newsroom import NOON, ODALYS
from tests.support.watches import make_outlet_story


@pytest.mark.parametrize("new_zone", ["America/Los_Angeles", "Asia/Tokyo"])
def test_each_story_between_the_two_midnights_is_in_one_digest(index: Index, tmp_path: Path, new_zone: str) -> None:
    stories = [make_outlet_story(f"site{hours}", NOON + hours * HOUR) for hours in range(0, 25, 4)]
    index.put(stories)
    index.refresh()
    ids: list[str] = []
    for day, zone in ((DAY, "UTC"), (DAY + timedelta(days=1), new_zone)):
        store = DigestStore(tmp_path, zone)
        digest = compose_day(index, store, day, Clock(ZoneInfo(zone), NOON), per_person=5)
        store.save(digest)
        ids += digest.told
    assert sorted(ids) == sorted(story.id for story in stories)
    assert DigestStore(tmp_path, new_zone, (ODALYS.id,)).reported_around(day) == {}
