"""An original that is crawled after its reprint takes that one's place."""

from dataclasses import replace

import pytest

from aggregator.clusters import profile
from aggregator.clusters.duplicates import text_keys
from aggregator.config import Config
from aggregator.digest.daily_files import write_html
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


REPRINT = make_copy("wire", 1, 1)
ORIGINAL = make_copy("glint", 0, 24)
OWN_REPORT = with_text(
    make_copy("port", 2, 2),
    "Odalys Merrowick is treated in hospital",
    "After a fall on stage at the Quayside Theatre, Odalys Merrowick is comfortable in hospital, says her agent.",
)


def store_in_turn(index, *stories):
    for story in stories:
        put_and_group(index, [story])
    return index.get([story.id for story in stories])


def test_the_earlier_story_becomes_the_original_and_the_event_keeps_its_id(index):
    reprint, original = store_in_turn(index, REPRINT, ORIGINAL)
    assert (reprint.duplicate_of, original.duplicate_of) == (original.id, None)
    assert reprint.cluster == original.cluster == reprint.id


@pytest.mark.parametrize(
    ("first", "late"),
    [
        (replace(REPRINT, published_precision="day"), ORIGINAL),
        (REPRINT, replace(ORIGINAL, published_precision="day")),
        (REPRINT, replace(ORIGINAL, published=REPRINT.published)),
        (REPRINT, replace(ORIGINAL, is_history=True)),
        (REPRINT, replace(ORIGINAL, original_url=REPRINT.canonical_url)),
        (REPRINT, with_text(ORIGINAL, ORIGINAL.title, ORIGINAL.body.partition("She later")[0])),
    ],
    ids=["first has a day", "late has a day", "same time", "history", "canonical link", "excerpt"],
)
def test_otherwise_the_story_that_was_seen_first_stays_the_original(index, first, late):
    first, late = store_in_turn(index, first, late)
    assert (first.duplicate_of, late.duplicate_of) == (None, first.id)


def test_the_original_and_the_event_stay_whatever_is_grouped_again(index, rng):
    undated = make_copy("bay", 0, 3, published=None, published_precision=None)
    earliest = make_copy("isle", -1, 30)
    earlier_report = replace(OWN_REPORT, published=NOON - 2 * HOUR, first_seen=NOON + 26 * HOUR)
    stories = store_in_turn(index, REPRINT, undated, ORIGINAL, earlier_report, earliest)
    expected = [(story.duplicate_of, story.cluster) for story in stories]
    assert set(expected) == {(earliest.id, REPRINT.id), (None, REPRINT.id)}
    for number in range(1, 9):
        story = rng.choice(stories)
        put_and_group(index, [replace(story, title=story.title + "!" * number, fetched=NOON + (2 + number) * DAY)])
        stories = index.get([story.id for story in stories])
        assert [(story.duplicate_of, story.cluster) for story in stories] == expected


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
