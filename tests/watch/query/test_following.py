"""The general digest says nothing of whom the watches follow."""

import pytest

from tests.support.newsroom import NOON, PEOPLE
from tests.support.rosters import make_artist_story
from tests.support.watches import Subscriber, make_digest_service, make_outlet_story, store_as_event


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize("pace", ["15m", "digest", "weekly"])
def test_a_shared_watch_does_not_change_the_general_digest(subscriber: Subscriber, pace: str) -> None:
    subscriber.config.people_file.write_text(PEOPLE, encoding="utf-8")
    store_as_event(subscriber.index, *(make_outlet_story(site) for site in ("quay", "port", "pier")))
    subscriber.index.put([make_artist_story("Tavian Brightwater", "leads a jury")])
    digests = make_digest_service(subscriber, digest_events=1)
    before = digests.composer.compose(NOON.date())
    assert before.edition.left_out == 1

    subscriber.watch(query='celebrity:"Tavian Brightwater"', pace=pace)
    assert digests.composer.compose(NOON.date()) == before
