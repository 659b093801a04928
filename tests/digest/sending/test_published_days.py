"""A general digest goes out once, and only by being delivered, or by being written if it has no recipients."""

from dataclasses import replace

import pytest

from aggregator.channels import parse_channel
from aggregator.digest.delivery import send_digest
from aggregator.digest.editing.edits import update_edits
from aggregator.digest.sending import published_days
from aggregator.digest.sending.log import DigestLog
from tests.support.durations import DAY
from tests.support.newsroom import NOON
from tests.support.watches import NEXT_MORNING, make_digest_service, make_outlet_story

FRIDAY = NOON.date()


@pytest.fixture
def on_day(subscriber):
    """Return a function that gives the service on the morning of a day after Friday. Friday's draft has a note."""
    subscriber.index.put([make_outlet_story("quay"), make_outlet_story("port", NOON + DAY)])

    def make(day, *recipients):
        digest_to = tuple(f"file:{subscriber.folder / name}" for name in recipients)
        return make_digest_service(subscriber, NEXT_MORNING + (day - 1) * DAY, digest_to=digest_to)

    assert make(0).is_open(FRIDAY)
    update_edits(subscriber.index, FRIDAY, lambda edits: edits.with_intro("Hold this"))
    return make


def send(digests, day=FRIDAY, to="", **options):
    channels = [parse_channel(f"file:{digests.config.digest_dir.parent / to}")] if to else digests.recipients(day)
    return [outcome.is_delivered for outcome in send_digest(digests, day, channels, **options)]


def forget_the_record(index):
    """Leave the index as an earlier release has left it."""
    assert published_days.PUBLISHED_DAYS.delete(index, published_days.KEY)


@pytest.mark.parametrize("recipients", [(), ("list",)])
@pytest.mark.parametrize("day", [2, 100])
def test_no_digest_goes_out_by_time_passing(on_day, recipients, day):
    assert not on_day(day, *recipients).has_gone_out(FRIDAY)


def test_a_proof_or_a_file_does_not_count_if_there_are_recipients(on_day):
    assert send(on_day(1, "list"), to="proof") == [True]
    assert on_day(1, "list").is_open(FRIDAY)
    assert not on_day(3).has_gone_out(FRIDAY)


def test_a_failed_delivery_does_not_count(on_day, subscriber):
    subscriber.folder.mkdir()
    (subscriber.folder / "list").touch()
    assert send(on_day(1, "list")) == [False]
    assert not on_day(3, "list").has_gone_out(FRIDAY)


@pytest.mark.parametrize("first", [(), ("list",)])
def test_other_recipients_do_not_reopen_a_digest(on_day, first):
    on_day(1, *first).get_digest(FRIDAY)
    send(on_day(1, *first))
    assert not on_day(1, "other").is_open(FRIDAY)
    assert on_day(100, "other").has_gone_out(FRIDAY)
    assert send(on_day(1, "list"), again=True) == [True]


def test_a_preview_without_recipients_does_not_count(on_day):
    on_day(0).get_digest(FRIDAY)
    on_day(1).get_digest(FRIDAY, save=False)
    assert on_day(1).is_open(FRIDAY)


def test_an_invalid_list_of_recipients_is_not_taken_for_none(on_day):
    digests = on_day(1)
    replace(digests, config=digests.config.model_copy(update={"digest_to": ("feed",)})).get_digest(FRIDAY)
    assert not digests.has_gone_out(FRIDAY)


def test_a_missed_day_goes_out_with_the_next_digest(on_day):
    send(on_day(0, "list"), FRIDAY - DAY)
    assert send(on_day(2, "list"), FRIDAY + DAY) == [True]
    assert on_day(2, "list").has_gone_out(FRIDAY)


def test_an_old_digest_that_goes_out_has_the_last_edits(on_day, subscriber):
    on_day(1, "list").get_digest(FRIDAY)
    update_edits(subscriber.index, FRIDAY, lambda edits: edits.with_intro("Good morning"))
    send(on_day(5, "list"))
    assert "Good morning" in (subscriber.folder / "list" / "digest.jsonl").read_text()


@pytest.mark.parametrize("day", [1, 5, 100])
@pytest.mark.parametrize("recipients", [(), ("list",)])
def test_what_went_out_before_the_upgrade_stays_public(on_day, subscriber, recipients, day):
    on_day(1, *recipients).get_digest(FRIDAY)
    send(on_day(1, *recipients))
    forget_the_record(subscriber.index)
    assert on_day(day, *recipients).has_gone_out(FRIDAY)


@pytest.mark.parametrize(("first_due", "has_gone_out"), [(FRIDAY, False), (FRIDAY + DAY, True)])
def test_at_the_upgrade_a_past_day_counts_unless_a_recipient_has_missed_it(on_day, subscriber, first_due, has_gone_out):
    send(on_day(1, "list"), to="other")
    DigestLog(subscriber.index, "digest", f"file:{subscriber.folder / 'list'}").record_due(first_due)
    forget_the_record(subscriber.index)
    assert on_day(5, "list").has_gone_out(FRIDAY) is has_gone_out


@pytest.mark.parametrize("recipients", [(), ("list",)])
@pytest.mark.parametrize("day", [0, 1, 5])
def test_at_the_upgrade_a_digest_that_was_never_written_stays_private(on_day, subscriber, recipients, day):
    forget_the_record(subscriber.index)
    assert not on_day(day, *recipients).has_gone_out(FRIDAY)
    assert not on_day(100, *recipients).has_gone_out(FRIDAY)
