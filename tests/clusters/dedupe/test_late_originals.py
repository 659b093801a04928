"""An original that is crawled late takes its reprint's place only if the reprint names another site as its source."""

from dataclasses import replace

import pytest

from aggregator.clusters import profile
from aggregator.clusters.dedupe import originals
from aggregator.clusters.duplicates import text_keys
from aggregator.config import Config
from aggregator.digest.daily.daily_files import write_html
from aggregator.digest.service import DigestService
from tests.support.backends import put_and_group
from tests.support.durations import DAY, HOUR
from tests.support.follow_ups import DEATH, HOSPITAL, make_report
from tests.support.newsroom import NOON
from tests.support.stories import unique_body
from tests.support.watches import NEXT_MORNING, Subscriber


def make_copy(site, published_h, seen_h, **fields):
    seen = NOON + seen_h * HOUR
    story = make_report(HOSPITAL, published_h, site)
    return replace(story, **{"fetched": seen, "first_seen": seen, "published_precision": "minute", **fields})


def with_text(story, title, body):
    return replace(story, title=title, body=body, text_hash=body, keys=text_keys(body), profile=profile(title, body))


ORIGINAL = make_copy("glint", 0, 24)
UNLINKED_REPRINT = make_copy("wire", 1, 1)
REPRINT = replace(UNLINKED_REPRINT, original_url=ORIGINAL.canonical_url)
OWN_REPORT = with_text(
    make_copy("port", 2, 2),
    "Odalys Merrowick is treated in hospital",
    "After a fall on stage at the Quayside Theatre, Odalys Merrowick is comfortable in hospital, says her agent.",
)


def store_in_turn(index, *stories):
    for story in stories:
        put_and_group(index, [story])
    return index.get([story.id for story in stories])


def test_the_source_becomes_the_original_and_the_event_keeps_its_id(index):
    reprint, original = store_in_turn(index, REPRINT, ORIGINAL)
    assert (reprint.duplicate_of, original.duplicate_of) == (original.id, None)
    assert reprint.cluster == original.cluster == reprint.id


def test_an_earlier_time_alone_does_not_make_a_late_story_the_original(index):
    first, late = store_in_turn(index, UNLINKED_REPRINT, ORIGINAL)
    assert (first.duplicate_of, late.duplicate_of) == (None, first.id)


def store_swapped(index, monkeypatch, *stories):
    """Store stories as version 0.20.0 did, which made the earliest the original however late it was crawled."""
    with monkeypatch.context() as patch:
        patch.setattr(originals, "ROUND", 2 * DAY)
        stored = store_in_turn(index, *stories)
    assert index.get([UNLINKED_REPRINT.id])[0].duplicate_of == ORIGINAL.id
    return stored


def edit_again(index, story, number=1):
    put_and_group(index, [replace(story, title=story.title + "!" * number, fetched=NOON + (25 + number) * HOUR)])


def test_a_pair_that_was_swapped_keeps_its_event_whatever_is_grouped_again(index, monkeypatch, rng):
    earlier_report = replace(OWN_REPORT, published=NOON - 2 * HOUR, first_seen=NOON + 25 * HOUR)
    stories = store_swapped(index, monkeypatch, UNLINKED_REPRINT, ORIGINAL, earlier_report, make_copy("bay", 3, 25))
    for number in range(1, 9):
        edit_again(index, rng.choice(stories), number)
        stories = index.get([story.id for story in stories])
        assert {story.cluster for story in stories} == {REPRINT.id}


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize("edited", [UNLINKED_REPRINT, ORIGINAL], ids=["reprint", "original"])
@pytest.mark.parametrize("others", [(), (OWN_REPORT,)])
def test_a_pair_that_swaps_back_is_not_sent_again(index, monkeypatch, tmp_path, edited, others):
    subscriber = Subscriber(index, Config.load(), tmp_path)
    subscriber.watch(query="Merrowick")
    store_swapped(index, monkeypatch, UNLINKED_REPRINT, *others, ORIGINAL)
    subscriber.check(NOON + 25 * HOUR)
    edit_again(index, edited)
    subscriber.check(NOON + 27 * HOUR)
    reprint, original = index.get([REPRINT.id, ORIGINAL.id])
    assert (original.duplicate_of, original.cluster, reprint.cluster) == (REPRINT.id, REPRINT.id, REPRINT.id)
    assert len(subscriber.messages()) == 1


def test_a_former_original_that_is_rewritten_leaves_the_event(index):
    store_in_turn(index, REPRINT, ORIGINAL)
    rewritten = replace(with_text(REPRINT, "A ferry is sold", unique_body("ferry")), fetched=NOON + 2 * DAY)
    put_and_group(index, [rewritten])
    rewritten, original = index.get([REPRINT.id, ORIGINAL.id])
    assert rewritten.cluster != original.cluster


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize("others", [(), (OWN_REPORT,)])
def test_a_watch_does_not_send_the_news_again(index, tmp_path, others):
    subscriber = Subscriber(index, Config.load(), tmp_path)
    subscriber.watch(query="Merrowick")
    store_in_turn(index, REPRINT, *others)
    subscriber.check(NOON + 3 * HOUR)
    store_in_turn(index, ORIGINAL)
    subscriber.check(NOON + 25 * HOUR)
    assert len(subscriber.messages()) == 1


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize("pace", ["15m", "urgent"])
def test_a_watch_does_not_send_an_update_again(index, tmp_path, pace):
    subscriber = Subscriber(index, Config.load(), tmp_path)
    subscriber.watch(query="Merrowick", pace=pace)
    reprint, original = (replace(make_report(DEATH, 3, site), published_precision="minute") for site in ("wire", "bay"))
    original = replace(original, published=NOON + 2 * HOUR, first_seen=NOON + 9 * HOUR, fetched=NOON + 9 * HOUR)
    reprint = replace(reprint, original_url=original.canonical_url)
    for story in (make_report(HOSPITAL), reprint):
        store_in_turn(index, story)
        subscriber.check(story.fetched + HOUR)
    sent = subscriber.titles()
    assert sent[-1] == [reprint.title]
    store_in_turn(index, original)
    subscriber.check(NOON + 10 * HOUR)
    assert subscriber.titles() == sent


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize("others", [(), (OWN_REPORT,)])
def test_the_next_digest_does_not_repeat_the_news(index, tmp_path, others):
    config = Config.load().model_copy(update={"digest_dir": tmp_path / "digests", "timezone": "UTC"})
    store_in_turn(index, REPRINT, *others)
    assert write_html(DigestService(index, config, NEXT_MORNING), NOON.date())
    store_in_turn(index, ORIGINAL)
    next_digest = DigestService(index, config, NEXT_MORNING + DAY).get_digest(NOON.date() + DAY)
    assert not next_digest.edition.events
