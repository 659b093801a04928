"""The draft of the next digest."""

import pytest

from aggregator.digest.drafts import change_clips, open_days, send_draft
from aggregator.digest.editing.edits import load_edits
from aggregator.errors import BadInput
from tests.support.durations import DAY
from tests.support.newsroom import NOON
from tests.support.watches import make_digest_service, make_outlet_story

TODAY = NOON.date()
QUAY, PORT = make_outlet_story("quay"), make_outlet_story("port")


@pytest.fixture
def service(subscriber):
    subscriber.index.put([QUAY, PORT])
    return make_digest_service(subscriber, NOON, digest_to=(f"file:{subscriber.folder}",))


def test_yesterday_is_open_only_if_it_has_stories(service):
    assert open_days(service) == [TODAY, TODAY + DAY]
    service.index.put([make_outlet_story("pier", NOON - DAY)])
    service.index.refresh()
    assert open_days(service) == [TODAY - DAY, TODAY, TODAY + DAY]


def test_a_day_that_was_sent_early_is_closed(service):
    (outcome,) = send_draft(service, TODAY)
    assert outcome.is_delivered
    assert open_days(service) == [TODAY + DAY]


def test_a_future_day_cannot_be_sent(service):
    with pytest.raises(BadInput, match="has not begun"):
        send_draft(service, TODAY + DAY)


def store_events(service, count):
    """Store stories that are each an event of their own, and return their ids."""
    stories = [make_outlet_story(f"site{number}") for number in range(count)]
    service.index.put(stories)
    return [story.id for story in stories]


def test_only_known_events_are_clipped(service):
    ids = store_events(service, 2)
    change_clips(service, ["unknown", *ids])
    assert list(load_edits(service.index, TODAY).added) == ids


def test_a_clip_is_refused_by_a_full_digest(service):
    ids = store_events(service, 30)
    change_clips(service, ids)
    with pytest.raises(BadInput, match="drop one first"):
        change_clips(service, [PORT.id])
    assert list(load_edits(service.index, TODAY).added) == ids
