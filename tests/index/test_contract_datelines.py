"""On every backend, an editor's author and date last, change nothing else, and send nothing twice."""

from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.config import Config
from aggregator.digest.daily.daily_files import write_html
from aggregator.digest.service import DigestService
from aggregator.errors import BadInput
from aggregator.index.query.nodes import Between, Exact
from aggregator.operations.corrections.bulk_plans import plan_bulk_correction
from aggregator.operations.corrections.corrector import Corrector
from aggregator.operations.health.quality import FIELDS, StoryFeatures
from aggregator.search.stand_ins import find_stand_ins
from tests.support.durations import DAY, HOUR
from tests.support.lawsuit_story import load_story
from tests.support.namesakes import COPY, EVENT, LATER, TOUR, make_described_story
from tests.support.newsroom import NOON
from tests.support.watches import Subscriber
from tests.support.web import add_stories, make_web_gazetteer

pytestmark = pytest.mark.usefixtures("small_gazetteer")


@pytest.fixture
def corrector(index, tmp_path):
    add_stories(index, [TOUR, *EVENT])
    config = Config.load().model_copy(update={"digest_dir": tmp_path / "digests", "timezone": "UTC"})
    return Corrector(config, index, make_web_gazetteer, "ada", NOON + 2 * HOUR)


def test_searches_have_the_new_values_until_the_undo(corrector, index):
    before = load_story(index, TOUR.id)
    changes = [
        corrector.correct("author", TOUR.id, "Ida Lund; Bo Ek"),
        corrector.correct("published", TOUR.id, "2026-11-18 14:30"),
    ]
    add_stories(index, [TOUR])
    assert [story.authors for story in index.scan(Exact("author", "ida lund"))] == [("Ida Lund", "Bo Ek")]
    assert [story.id for story in index.scan(Between(None, NOON - DAY))] == [TOUR.id]
    for change in changes:
        corrector.undo(change.id)
    assert load_story(index, TOUR.id) == before


def test_the_latest_correction_counts_and_its_undo_brings_back_the_earlier_one(corrector, index):
    corrector.correct("author", TOUR.id, "Ida Lund")
    later = corrector.correct("author", TOUR.id, "")
    assert load_story(index, TOUR.id).authors == ()
    corrector.undo(later.id)
    assert load_story(index, TOUR.id).authors == ("Ida Lund",)


def test_a_story_leaves_its_event_for_an_old_date_and_returns_after_the_undo(corrector, index):
    change = corrector.correct("published", EVENT[1].id, "2019-03-04")
    assert load_story(index, EVENT[1].id).event_id != load_story(index, EVENT[0].id).event_id
    corrector.undo(change.id)
    assert load_story(index, EVENT[1].id).event_id == load_story(index, EVENT[0].id).event_id


def test_a_story_with_too_old_a_date_joins_its_event(corrector, index):
    add_stories(index, [replace(LATER, published=NOON - 400 * DAY)])
    assert load_story(index, LATER.id).event_id != EVENT[0].id
    corrector.correct("published", LATER.id, "2026-11-20T12:05Z")
    assert load_story(index, LATER.id).event_id == EVENT[0].id


def test_a_reprint_keeps_its_own_values_and_is_still_found(corrector, index):
    add_stories(index, [COPY])
    corrector.correct("published", EVENT[0].id, "2026-11-20 08:00")
    plan = plan_bulk_correction(index, index.scan(Exact("site", "quay")), "author", "Ida Lund", make_web_gazetteer)
    corrector.write_bulk(plan, corrector.log_bulk(plan, "a test"), lambda _: None)
    assert load_story(index, EVENT[0].id).authors == ("Ida Lund",)
    assert load_story(index, COPY.id).corrections == ()
    assert find_stand_ins(index, Exact("site", COPY.site)) == (COPY.id,)


def test_the_health_of_a_site_goes_by_what_was_extracted(corrector, index):
    def measure():
        (fields,) = index.scan_fields(Exact("id", TOUR.id), FIELDS)
        return StoryFeatures.from_fields(fields)

    before = measure()
    corrector.correct("author", TOUR.id, "" if TOUR.authors else "Ida Lund")
    assert measure() == before


def test_an_event_that_falls_apart_is_not_sent_again(corrector, index, tmp_path):
    subscriber = Subscriber(index, corrector.config, tmp_path / "alerts")
    subscriber.watch(query="murder")
    subscriber.check()
    retold = make_described_story(EVENT[1].title, like=EVENT[1])
    add_stories(index, [retold])
    subscriber.check(NOON + 2 * HOUR)
    sent = subscriber.titles()
    assert len(sent) == 1
    assert load_story(index, retold.id).event_id == EVENT[0].id
    for story in EVENT:
        corrector.correct("published", story.id, "2019-03-04")
    assert load_story(index, retold.id).event_id not in {load_story(index, story.id).event_id for story in EVENT}
    subscriber.check(NOON + 3 * HOUR)
    assert subscriber.titles() == sent


def write_digest(corrector, day):
    """Write the digest of a day at noon on the next, and return its text."""
    digests = DigestService(corrector.index, corrector.config, day + DAY)
    return (corrector.config.digest_dir / write_html(digests, day.date())).read_text(encoding="utf-8")


@pytest.mark.slow
def test_a_later_date_brings_no_story_into_a_second_digest(corrector, index):
    add_stories(index, [replace(LATER, first_seen=NOON + 13 * HOUR, fetched=NOON + 13 * HOUR, profile=None)])
    assert LATER.url in write_digest(corrector, NOON)
    replace(corrector, now=NOON + DAY).correct("published", LATER.id, "2026-11-21 00:30")
    assert not any(LATER.url in write_digest(corrector, NOON + days * DAY) for days in range(1, 10))


def test_a_stored_digest_shows_the_new_values(corrector):
    write_digest(corrector, NOON)
    corrector.correct("author", TOUR.id, "Ida Lund")
    corrector.correct("published", TOUR.id, "2026-11-20 07:15")
    edition = DigestService(corrector.index, corrector.config, NOON + DAY).get_digest(NOON.date()).edition
    (lead,) = (event.lead for event in edition.events if event.lead.id == TOUR.id)
    assert (lead.authors, lead.published) == (("Ida Lund",), NOON - timedelta(hours=4, minutes=45))


@pytest.mark.parametrize(("days_ago", "is_kept_out"), [(2, False), (3, True), (30, True)])
def test_the_editor_is_told_if_a_date_keeps_the_story_out_of_digests(corrector, index, days_ago, is_kept_out):
    add_stories(index, [replace(LATER, published=NOON - 2 * DAY)])
    for days in (2, 1):
        write_digest(corrector, NOON - days * DAY)
    change = corrector.correct("published", TOUR.id, f"{NOON - days_ago * DAY:%Y-%m-%d}")
    assert ("keeps it out of the coming digests" in change.text) == is_kept_out
    assert (TOUR.url in write_digest(corrector, NOON)) != is_kept_out


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("2026-11-18", "2026-11-18"),
        ("18 November 2026", "2026-11-18"),
        ("yesterday", "2026-11-19"),
        ("2026-11-18 14:30", "2026-11-18 14:30 CET"),
        ("2026-11-18T14:30:00Z", "2026-11-18 15:30 CET"),
        ("2026-07-18T14:30-04:00", "2026-07-18 20:30 CEST"),
    ],
)
def test_a_date_is_read_in_the_zone_of_the_project(corrector, text, shown):
    in_berlin = replace(corrector, config=corrector.config.model_copy(update={"timezone": "Europe/Berlin"}))
    summary, _, _ = in_berlin.correct("published", TOUR.id, text).text.partition(",")
    assert summary == f"Set the date of a story to {shown}"


def test_bad_values_are_refused(corrector, index):
    dates = (
        "",
        "soon",
        "2026-13-45",
        "2026-11",
        "05/11/2026",
        "1026-11-05",
        "2026-11-21",
        "2026-11-20 11:00",
        "9" * 99,
    )
    for action, value in (*(("published", text) for text in dates), ("author", "x" * 201)):
        with pytest.raises(BadInput):
            corrector.correct(action, TOUR.id, value)
    assert load_story(index, TOUR.id).corrections == ()
