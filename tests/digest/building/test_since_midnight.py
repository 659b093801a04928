"""The headlines of major news that broke after a digest's day."""

from dataclasses import replace
from zoneinfo import ZoneInfo

import pytest

from aggregator.digest import Edition, Format, render
from aggregator.digest.editing.applying import apply_edits
from aggregator.digest.editing.edits import DigestEdits
from aggregator.digest.formats import FILE_FORMATS
from aggregator.index import Index
from aggregator.index.settling import hold_stories
from tests.support.digests import UTC_CLOCK, compose_digest
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON, ODALYS
from tests.support.overnight import ARREST, CLAIM, NIGHT, make_report
from tests.support.watches import store_as_event


def list_titles(edition: Edition) -> list[str]:
    return [brief.title for brief in edition.since_midnight]


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_every_format_links_to_major_news_of_the_night(index: Index, form: Format) -> None:
    arrest = make_report("port", ARREST, NIGHT)
    text = render(compose_digest(index, make_report("quay", CLAIM), arrest), form)
    assert "since midnight" in text.lower().replace("_", " ")
    assert arrest.url in text


def test_there_is_no_section_for_minor_news(index: Index) -> None:
    assert "midnight" not in render(compose_digest(index, make_report("quay", CLAIM, NIGHT)), "text").lower()


def test_the_three_most_widely_reported_events_are_chosen(index: Index) -> None:
    for outlets in range(3, 7):
        reports = [make_report(f"site{outlets}x{number}", f"{CLAIM} {outlets}", NIGHT) for number in range(outlets)]
        store_as_event(index, *reports)
    assert [brief.more + 1 for brief in compose_digest(index).since_midnight] == [6, 5, 4]


@pytest.mark.parametrize("now", [NOON + HOUR, NIGHT - HOUR, NOON + 2 * DAY], ids=["early", "before it", "days later"])
def test_only_the_next_morning_has_the_section(index: Index, now) -> None:
    edition = compose_digest(index, make_report("port", ARREST, NIGHT), clock=replace(UTC_CLOCK, now=now))
    assert list_titles(edition) == []


@pytest.mark.parametrize("is_one_event", [True, False])
def test_news_of_the_day_that_is_retold_did_not_break_overnight(index: Index, is_one_event: bool) -> None:
    first, later = make_report("quay", ARREST), make_report("port", ARREST, NIGHT)
    store_as_event(index, first, later)
    index.regroup({later.id: first.id if is_one_event else later.id})
    assert list_titles(compose_digest(index)) == []


def test_an_older_event_with_new_major_news_is_listed(index: Index) -> None:
    first = make_report("quay", "Tavian Brightwater is seen at the harbour", NOON - 2 * DAY)
    store_as_event(index, first, make_report("port", ARREST, NIGHT))
    assert list_titles(compose_digest(index)) == [ARREST]


@pytest.mark.parametrize(("outlets_before", "is_listed"), [(1, True), (4, False)])
def test_an_event_that_no_digest_showed_is_listed_if_it_broke_mainly_overnight(
    index: Index, outlets_before: int, is_listed: bool
) -> None:
    before = [make_report(f"early{number}", CLAIM, NOON - DAY) for number in range(outlets_before)]
    store_as_event(index, *before, *(make_report(f"late{number}", CLAIM, NIGHT) for number in range(4)))
    assert list_titles(compose_digest(index)) == [CLAIM] * is_listed


@pytest.mark.parametrize(
    ("outlets", "has_other_subject", "is_listed"), [(1, False, False), (1, True, True), (3, False, True)]
)
def test_a_second_lawsuit_is_listed_if_it_has_another_subject_or_many_outlets(
    index: Index, outlets: int, has_other_subject: bool, is_listed: bool
) -> None:
    store_as_event(index, make_report("quay", "Tavian Brightwater sued by a roofer"))
    title = "Tavian Brightwater sued for fraud by investors"
    reports = [make_report(f"site{number}", title, NIGHT) for number in range(outlets)]
    if has_other_subject:
        reports = [replace(story, people=(*story.people, ODALYS)) for story in reports]
    store_as_event(index, *reports)
    assert list_titles(compose_digest(index)) == [title] * is_listed


def test_a_lawsuit_that_reaches_a_second_person_is_listed_within_its_event(index: Index) -> None:
    title = "Tavian Brightwater sued for fraud with Odalys Merrowick"
    later = make_report("port", title, NIGHT)
    later = replace(later, people=(*later.people, ODALYS))
    store_as_event(index, make_report("quay", "Tavian Brightwater sued by a roofer"), later)
    assert list_titles(compose_digest(index)) == [title]


def test_a_story_with_only_a_date_counts_from_local_midnight(index: Index) -> None:
    clock = replace(UTC_CLOCK, zone=ZoneInfo("America/New_York"))
    arrest = make_report("port", ARREST, clock.now, published=NOON + 12 * HOUR, published_precision="day")
    assert list_titles(compose_digest(index, arrest, clock=clock)) == [ARREST]


def test_the_digest_of_a_person_has_no_news_about_others(index: Index) -> None:
    assert list_titles(compose_digest(index, make_report("port", ARREST, NIGHT), people=[ODALYS.id])) == []


def test_a_story_that_is_not_settled_waits(index: Index) -> None:
    arrest = make_report("port", ARREST, NIGHT)
    hold_stories(index, [arrest.id])
    assert list_titles(compose_digest(index, arrest)) == []


@pytest.mark.parametrize("action", [DigestEdits.drop, DigestEdits.add])
def test_a_headline_leaves_when_an_editor_drops_it_or_makes_it_an_item(index: Index, action) -> None:
    arrest = make_report("port", ARREST, NIGHT)
    edition = compose_digest(index, arrest)
    assert list_titles(edition) == [ARREST]
    assert list_titles(apply_edits(index, edition, action(DigestEdits(), arrest.id), UTC_CLOCK)) == []
