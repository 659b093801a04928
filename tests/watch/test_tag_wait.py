"""A digest or a report on chosen people waits for their tags, but not for long, and not for those of an upgrade."""

from datetime import UTC, datetime

import pytest

from aggregator.channels import ChatItem
from aggregator.crawl.schedule.people_changes import RETAG, queue_people_changes
from aggregator.digest.sending.tag_warning import add_tag_warning
from aggregator.errors import BadSetting
from aggregator.index.retag_queue import UPGRADE, RetagTask, add_task, list_tasks
from aggregator.operations.jobs.retag import QueueRetagger
from aggregator.operations.jobs.tag_finisher import TagFinisher
from aggregator.pipeline.reprocess.reanalysis import Reanalyser
from aggregator.utils.store.lease import LeaseHolder, LeaseManager
from aggregator.watch.checks import CheckContext, check_watches
from aggregator.watch.store import get_watch
from aggregator.watch.tag_wait import MAX_WAIT
from tests.support.digest_series import build_message, for_watch, send_all_due
from tests.support.newsroom import NOON
from tests.support.rosters import AMOS, CASPAR, join_roster, make_artist_story, write_people
from tests.support.watches import NEXT_MORNING, make_digest_service

pytestmark = pytest.mark.usefixtures("small_gazetteer")
DUE = {"digest": NEXT_MORNING, "weekly": datetime(2026, 11, 23, 8, tzinfo=UTC)}
WARNING = "Stories may be missing"


@pytest.fixture(params=DUE)
def pace(request, subscriber):
    """The pace of a watch on two people. The story about the second was stored before he was listed."""
    subscriber.index.put([make_artist_story(AMOS), make_artist_story(CASPAR, "bakes", people=())])
    write_people(subscriber.config.people_file)
    join_roster(subscriber.config.people_file, AMOS, CASPAR)
    subscriber.watch(query="roster:Clients", pace=request.param)
    return request.param


def send(subscriber, pace, now=None, **options):
    """Run the job that sends the watch's message, and return all its messages so far."""
    finisher = TagFinisher(subscriber.index, subscriber.config, **options)
    now = now or DUE[pace]
    if pace == "weekly":
        check_watches(subscriber.index, subscriber.config, now, finish_tags=finisher)
    else:
        usual = make_digest_service(subscriber, now, digest_to=())
        list(send_all_due(usual, finisher))
    return subscriber.messages()


@pytest.fixture
def busy(subscriber):
    """Another process has the job "retag"."""
    LeaseManager(subscriber.index, LeaseHolder("another process")).acquire(RETAG)


def test_the_tags_are_finished_first_even_if_a_digest_is_stored(subscriber, pace):
    for_watch(make_digest_service(subscriber), get_watch(subscriber.index, "harbour")).get_digest(NOON.date())
    (message,) = send(subscriber, pace)
    assert f"{CASPAR} bakes" in str(message)
    assert "warning" not in message


def test_the_retagging_of_an_upgrade_is_left_alone(subscriber, pace):
    add_task(subscriber.index, UPGRADE, RetagTask())
    (message,) = send(subscriber, pace)
    assert "warning" not in message
    assert [queued.entry.key for queued in list_tasks(subscriber.index)] == [UPGRADE]


@pytest.mark.usefixtures("busy")
def test_neither_an_upgrade_nor_other_people_are_waited_for(subscriber, pace):
    queue_people_changes(subscriber.index, subscriber.config, NOON)
    for queued in list_tasks(subscriber.index):
        subscriber.index.delete_entry("retag", queued.entry.key, queued.entry.version)
    add_task(subscriber.index, UPGRADE, RetagTask())
    add_task(subscriber.index, "others", RetagTask(("maya-trentham",)))
    (message,) = send(subscriber, pace, limit_s=0)
    assert "warning" not in message


@pytest.mark.usefixtures("busy")
def test_after_half_an_hour_it_is_sent_with_a_warning(subscriber, pace):
    assert not send(subscriber, pace, limit_s=0)
    assert not send(subscriber, pace, DUE[pace] + MAX_WAIT / 2, limit_s=0)
    (message,) = send(subscriber, pace, DUE[pace] + MAX_WAIT, limit_s=0)
    assert WARNING in message["warning"]


@pytest.mark.usefixtures("busy")
def test_a_last_try_sends_it_with_a_warning(subscriber, pace):
    (message,) = send(subscriber, pace, limit_s=0, is_last_try=True)
    assert WARNING in message["warning"]


@pytest.mark.parametrize("step", [(QueueRetagger, "run_batch"), (Reanalyser, "analyse")], ids=["job", "story"])
def test_if_tagging_fails_it_is_sent_with_a_warning(subscriber, pace, monkeypatch, step):
    def fail(*_):
        raise BadSetting("a stage is broken")

    monkeypatch.setattr(*step, fail)
    (message,) = send(subscriber, pace)
    assert WARNING in message["warning"]


def test_mail_and_chats_show_the_warning(subscriber, pace):
    watch, digests = get_watch(subscriber.index, "harbour"), make_digest_service(subscriber)
    if pace == "weekly":
        message = CheckContext.create(subscriber.index, subscriber.config, DUE[pace]).report(watch)
    else:
        message = build_message(digests, for_watch(digests, watch).get_digest(NOON.date()).edition)
    warned = add_tag_warning(message)
    assert warned.text.startswith(WARNING)
    assert WARNING in warned.html
    assert warned.headlines == (ChatItem(warned.data["warning"], ""), *message.headlines)
