from collections import Counter
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from aggregator.config.settings import DEFAULT_DIGEST_EVENTS
from aggregator.digest import gather
from aggregator.digest.chosen import ChosenPerson
from aggregator.digest.selection import LATE_DAYS, PROMOTION, Backlog, DayStories, ExportedDays, TopEvents
from aggregator.index import Index
from aggregator.index.query.nodes import Between, Everything, Exact, Node, Not
from aggregator.model import Absence, Notice, Story
from aggregator.utils.days import Clock
from tests.support.digests import DAY, UTC_CLOCK
from tests.support.newsroom import NOON, TAVIAN, make_full_story

CLOCK_CHANGES = (  # time zones, and a day on which their offset changes
    ("America/New_York", date(2026, 3, 8)),
    ("America/New_York", date(2026, 11, 1)),
    ("Europe/London", date(2026, 3, 29)),
    ("Europe/London", date(2026, 10, 25)),
    ("Australia/Lord_Howe", date(2026, 4, 5)),  # by half an hour
    ("America/Sao_Paulo", date(2018, 11, 4)),  # a day that has no midnight
    ("America/Sao_Paulo", date(2018, 2, 18)),  # the hour before midnight occurs twice
    ("Pacific/Apia", date(2011, 12, 30)),  # a day that was skipped
)


def store_stories(index: Index, *stories: Story) -> None:
    index.put(stories)
    index.refresh()


def count_appearances(index: Index, *days: date, clock: Clock = UTC_CLOCK) -> Counter[str]:
    """Count in how many of these days' digests each story appears."""
    return Counter(id for day in days for id in gather(index, day, clock).story_ids)


def make_dated_story(slug: str, published: datetime | None, fetched: datetime, **fields: object) -> Story:
    return replace(
        make_full_story(slug, title=slug, body=f"The words of {slug}.", published=published, fetched=fetched),
        **fields,  # type: ignore[arg-type]
    )


@pytest.mark.parametrize(("zone", "change_day"), CLOCK_CHANGES)
def test_each_story_is_in_one_digest_when_the_clocks_change(index: Index, zone: str, change_day: date) -> None:
    clock = Clock(ZoneInfo(zone), NOON)
    days = [change_day + timedelta(days=days) for days in (-2, -1, 0, 1, 2)]
    first, last = clock.span(days[0])[0], clock.span(days[-1])[1]
    around = [clock.span(day)[0] + timedelta(minutes=30 * n) for day in days for n in range(-6, 7)]
    times = [time for time in sorted({*around}) if first <= time < last]
    times += [clock.span(day)[1] - timedelta(microseconds=1) for day in days]
    stories = [make_dated_story(f"s{number}", time if number % 2 else None, time) for number, time in enumerate(times)]
    store_stories(index, *stories)
    assert count_appearances(index, *days, clock=clock) == Counter(story.id for story in stories)


@pytest.mark.parametrize("zone", ["Pacific/Kiritimati", "Pacific/Niue", "America/Los_Angeles", "Europe/London"])
def test_a_story_with_a_date_but_no_time_belongs_to_that_day_in_every_zone(index: Index, zone: str) -> None:
    day = date(2026, 11, 5)
    midnight = datetime(2026, 11, 5, tzinfo=UTC)
    store_stories(index, make_dated_story("dated", midnight, midnight + timedelta(hours=9), published_precision="day"))
    days = [day + timedelta(days=days) for days in (-1, 0, 1)]
    clock = Clock(ZoneInfo(zone), NOON)
    assert [count_appearances(index, digest_day, clock=clock).total() for digest_day in days] == [0, 1, 0]


def test_a_late_story_is_in_the_next_digest_and_only_there(index: Index) -> None:
    early = make_dated_story("early", NOON, NOON)
    late = make_dated_story("late", NOON, NOON + timedelta(days=2))
    store_stories(index, early)
    written = {DAY: gather(index, DAY, UTC_CLOCK).story_ids}
    store_stories(index, late)
    days = [DAY + timedelta(days=days) for days in (1, 2, 3)]
    for day in days[1:]:  # the first day's digest is skipped
        material = gather(index, day, UTC_CLOCK, written=written)
        written[day] = material.story_ids
    assert written == {DAY: {early.id}, days[1]: {late.id}, days[2]: set()}
    assert not gather(index, days[0], UTC_CLOCK, written=written).story_ids  # even if composed last


def test_a_late_story_belongs_to_its_own_day_if_that_digest_was_never_stored(index: Index) -> None:
    late = make_dated_story("late", NOON, NOON + timedelta(days=2))
    store_stories(index, late)
    assert gather(index, DAY, UTC_CLOCK).story_ids == {late.id}
    assert not gather(index, DAY + timedelta(days=1), UTC_CLOCK).story_ids


def test_a_story_that_is_more_than_a_week_late_is_left_out(index: Index) -> None:
    store_stories(index, make_dated_story("old", NOON, NOON + timedelta(days=20)))
    written = {DAY: frozenset[str]()}
    after = [DAY + timedelta(days=days) for days in (LATE_DAYS, LATE_DAYS + 1)]
    assert [len(gather(index, day, UTC_CLOCK, written=written).story_ids) for day in after] == [1, 0]


def test_an_undated_story_belongs_only_to_the_day_it_was_fetched(index: Index) -> None:
    store_stories(index, make_dated_story("undated", None, NOON + timedelta(days=1)))
    written = {DAY: frozenset[str]()}
    assert len(gather(index, DAY + timedelta(days=1), UTC_CLOCK, written=written).story_ids) == 1
    assert not gather(index, DAY + timedelta(days=2), UTC_CLOCK, written=written).story_ids


def test_only_stories_about_the_requested_people_are_gathered(index: Index) -> None:
    store_stories(index, make_dated_story("both", NOON, NOON), make_dated_story("one", NOON, NOON, people=(TAVIAN,)))
    assert len(gather(index, DAY, UTC_CLOCK, [TAVIAN.id]).story_ids) == 2
    assert len(gather(index, DAY, UTC_CLOCK, ["odalys-merrowick"]).story_ids) == 1


def test_duplicates_are_gathered_separately(index: Index) -> None:
    store_stories(
        index, make_full_story(), make_full_story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1))
    )
    material = gather(index, DAY, UTC_CLOCK)
    assert [story.site for story in material.stories] == ["quaystreet"]
    assert [story.site for story in material.duplicates] == ["harbourpost"]


def test_removed_and_retracted_stories_are_not_gathered(index: Index) -> None:
    removed = make_dated_story("removed", NOON, NOON, absences=(Absence(NOON + timedelta(hours=1), "http 410"),))
    retracted = make_dated_story("retracted", NOON, NOON, notices=(Notice("retraction", "We retract it."),))
    corrected = make_dated_story("corrected", NOON, NOON, notices=(Notice("correction", "It was Friday."),))
    store_stories(index, removed, retracted, corrected)
    assert gather(index, DAY, UTC_CLOCK).story_ids == {corrected.id}


def test_the_day_on_which_summer_time_ends_has_25_hours(index: Index) -> None:
    material = gather(index, date(2026, 10, 25), Clock(ZoneInfo("Europe/London"), NOON))
    assert material.start == datetime(2026, 10, 24, 23, tzinfo=UTC)
    assert material.end - material.start == timedelta(hours=25)


def test_an_undated_story_stays_in_its_day_after_an_edit_on_the_next(index: Index) -> None:
    story = make_full_story("undated", published=None, fetched=NOON)
    store_stories(index, replace(story, fetched=NOON + timedelta(hours=14)))
    assert gather(index, DAY, UTC_CLOCK).story_ids == {story.id}


def test_an_export_has_all_stories_of_its_days_even_if_they_were_reported(index: Index) -> None:
    first_day = DAY - timedelta(days=1)
    start, _ = UTC_CLOCK.span(first_day)
    _, end = UTC_CLOCK.span(DAY)
    first, reported = make_dated_story("first", start, start), make_dated_story("reported", NOON, NOON)
    store_stories(index, first, reported, make_dated_story("next", None, end))
    material = gather(index, DAY, UTC_CLOCK, written={DAY: {reported.id}}, several_days=ExportedDays(first_day))
    assert material.story_ids == {first.id, reported.id}


def test_a_backlog_has_the_stories_that_its_unsent_digests_reported(index: Index) -> None:
    day_before = NOON - timedelta(days=1)
    unsent = make_dated_story("unsent", day_before, day_before)
    store_stories(index, unsent, make_dated_story("other", NOON, NOON))
    backlog = Backlog(DAY - timedelta(days=1), frozenset({unsent.id}))
    assert gather(index, DAY, UTC_CLOCK, several_days=backlog).story_ids == {unsent.id}


def test_of_a_busy_day_the_wanted_stories_of_the_top_events_are_gathered(index: Index) -> None:
    wanted, minor = make_dated_story("wanted", NOON, NOON), make_dated_story("minor", NOON, NOON)
    unwanted = make_dated_story("unwanted", NOON, NOON, people=())
    store_stories(index, wanted, minor, unwanted)
    top_events = TopEvents((wanted.id, unwanted.id), omitted=1)
    material = gather(index, DAY, UTC_CLOCK, [TAVIAN.id], leading=top_events)
    assert material.story_ids == {wanted.id}
    assert material.omitted_events == 1


@pytest.mark.parametrize(("query", "count"), [(PROMOTION, 1), (Everything(), 0)])
def test_a_promotion_is_gathered_only_for_a_query_that_asks_for_it(index: Index, query: Node, count: int) -> None:
    store_stories(index, make_dated_story("shop", NOON, NOON, promotion="sponsored"))
    assert len(gather(index, DAY, UTC_CLOCK, query=query).stories) == count


def test_a_digest_is_filtered_only_if_it_is_for_a_watch_or_some_people(index: Index) -> None:
    assert gather(index, DAY, UTC_CLOCK, watch="bakeries").is_filtered
    assert not gather(index, DAY, UTC_CLOCK).is_filtered


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        (Exact("celebrity", TAVIAN.id), True),
        (Not(Exact("celebrity", TAVIAN.id)), False),
        (Everything(), False),
        (Between(NOON), False),
        (Exact("site", "quaystreet"), False),
    ],
)
def test_a_query_has_a_subject_unless_it_only_excludes_or_says_when_or_where(query: Node, expected: bool) -> None:
    assert DayStories(DAY, UTC_CLOCK, query=query).has_subject is expected


def test_a_digest_of_chosen_people_lists_every_story_unless_it_is_to_be_shorter_than_usual() -> None:
    material = DayStories(DAY, UTC_CLOCK, chosen=(ChosenPerson(TAVIAN.name),))
    assert material.wants_every_story(DEFAULT_DIGEST_EVENTS)
    assert not material.wants_every_story(DEFAULT_DIGEST_EVENTS - 1)
    assert not DayStories(DAY, UTC_CLOCK).wants_every_story(DEFAULT_DIGEST_EVENTS)


def test_a_limited_selection_keeps_just_the_named_stories_duplicates_and_untagged_headlines() -> None:
    story, duplicate, headline, other = map(make_full_story, ("story", "duplicate", "headline", "other"))
    untagged = {ChosenPerson(TAVIAN.name): (headline, other)}
    material = DayStories(DAY, UTC_CLOCK, stories=(story, other), duplicates=(duplicate, other), untagged=untagged)
    ids = {story.id, duplicate.id, headline.id}
    assert material.limited_to(ids).story_ids == ids
