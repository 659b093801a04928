"""No backend hides news as a duplicate, and the upgrade frees what earlier versions hid."""

from dataclasses import replace

import pytest

from aggregator.config import Config
from aggregator.index.retag_queue import UPGRADE, RetagTask, add_task
from aggregator.model import Correction
from aggregator.operations.jobs.retag import QueueRetagger
from tests.support.backends import put_and_group
from tests.support.durations import HOUR
from tests.support.follow_ups import DEATH, HOSPITAL, make_report, retract, take_down
from tests.support.newsroom import NOON
from tests.support.watches import Subscriber

ORIGINAL, COPY, LATER_COPY = (make_report(HOSPITAL, hours, site) for hours, site in enumerate(("quay", "port", "pier")))
FOLLOW_UP, ITS_COPY = make_report(DEATH, 5, slug="death"), make_report(DEATH, 6, "port", "death")


def get_originals(index, *stories):
    return [story.duplicate_of for story in index.get([story.id for story in stories])]


def test_a_follow_up_is_an_original_in_the_same_event(index):
    stories = put_and_group(index, [ORIGINAL, COPY, FOLLOW_UP, ITS_COPY])
    assert [story.duplicate_of for story in stories] == [None, ORIGINAL.id, None, FOLLOW_UP.id]
    assert {story.cluster for story in stories} == {ORIGINAL.id}


def test_a_copy_takes_the_place_of_an_original_while_that_is_gone(index):
    put_and_group(index, [ORIGINAL, COPY, LATER_COPY])
    put_and_group(index, [take_down(ORIGINAL, 3)])
    assert get_originals(index, ORIGINAL, COPY, LATER_COPY) == [None, None, COPY.id]
    put_and_group(index, [replace(ORIGINAL, fetched=NOON + 9 * HOUR)])
    assert get_originals(index, ORIGINAL, COPY, LATER_COPY) == [None, ORIGINAL.id, ORIGINAL.id]


def test_a_copy_stays_with_an_original_that_was_replaced_by_its_retraction(index):
    put_and_group(index, [ORIGINAL, COPY])
    put_and_group(index, [retract(ORIGINAL, 3)])
    assert get_originals(index, COPY) == [ORIGINAL.id]


@pytest.mark.usefixtures("small_gazetteer")
def test_the_upgrade_frees_follow_ups_with_their_corrections_and_sends_no_alert(index, tmp_path):
    config = Config.load().model_copy(update={"people_file": tmp_path / "people.toml"})
    subscriber, now = Subscriber(index, config, tmp_path / "alerts"), NOON + 7 * HOUR
    subscriber.watch(query="title:merrowick")
    index.put([ORIGINAL])
    assert subscriber.check().told == 1
    hidden = [COPY, FOLLOW_UP, ITS_COPY]
    index.load([replace(story, duplicate_of=ORIGINAL.id, cluster=ORIGINAL.id) for story in hidden])
    index.correct([ITS_COPY.id], lambda _: [Correction("1", "hide")])
    index.refresh()

    add_task(index, UPGRADE, RetagTask())
    while QueueRetagger(index, config).run_batch(now):
        pass

    assert subscriber.check(now).told == 0
    assert get_originals(index, *hidden) == [ORIGINAL.id, None, FOLLOW_UP.id]
    assert index.get([ITS_COPY.id])[0].is_hidden
