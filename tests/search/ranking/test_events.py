"""The ranking of events that the front page, the digest and the command share."""

from dataclasses import replace

import pytest

from aggregator.index import Index
from aggregator.index.query.nodes import Between
from aggregator.model import Story
from aggregator.people import Gazetteer
from aggregator.search.ranking.candidates import ReadingBudget
from aggregator.search.ranking.events import (
    RankingCriteria,
    WeightedEvent,
    fade_from,
    politics_discount,
    rank_events,
    rank_stories,
)
from aggregator.search.ranking.reader import ONGOING_FACTOR
from aggregator.search.ranking.weight import POLITICS_FACTOR
from tests.support.gazetteer_entries import make_entry
from tests.support.headlines import make_tagged_story
from tests.support.stories import day, make_person

TODAY = Between(day(9), None)
CRITERIA = RankingCriteria(fade=fade_from(day(10)), start=day(9))
GOWN = make_tagged_story("gown", "Milo Vance wears a green coat to the gala", 9.99)


def rank_ids(index: Index) -> list[str]:
    return [event.id for event in rank_events(index, TODAY, CRITERIA)]


def make_coverage(event: str, title: str, outlets: int, at: float) -> list[Story]:
    return [make_tagged_story(f"{event}{number or ''}", title, at, event) for number in range(outlets)]


def test_major_news_of_the_morning_comes_before_everyday_news_of_the_last_hour(store) -> None:
    index = store(GOWN, make_tagged_story("split", "Zora Quill files for divorce from her husband", 9.01))
    assert rank_ids(index) == ["split", "gown"]


def test_one_more_outlet_counts_for_more_than_being_a_day_newer(store) -> None:
    older = make_coverage("mill", "Zora Quill buys an old mill by the river", 3, 9.01)
    assert rank_ids(store(*older, *make_coverage("coat", GOWN.title, 2, 9.99))) == ["mill", "coat"]


def test_the_death_of_an_unknown_actor_comes_before_everyday_news(store) -> None:
    actor = make_tagged_story("actor", "'Harbour Lights' actor Tobin Wray dies at 88", 9.5)
    stranger = make_tagged_story("stranger", "Driver dies in a crash on the coast road", 9.5)
    assert rank_ids(store(GOWN, actor, stranger)) == ["actor", "gown", "stranger"]


def test_an_event_reported_earlier_ranks_below_a_new_event(store) -> None:
    title = "Zora Quill buys an old mill by the river"
    index = store(make_tagged_story("mill", title, 8), make_tagged_story("again", title, 9.995, "mill"), GOWN)
    assert rank_ids(index) == ["gown", "mill"]


def test_the_lead_story_is_from_the_requested_period(store) -> None:
    earlier = make_coverage("mill", "Zora Quill buys an old mill by the river", 3, 8)
    index = store(*earlier, make_tagged_story("flood", "Zora Quill finds her old mill under water", 9.5, "mill"))
    assert rank_events(index, TODAY, CRITERIA)[0].lead.id == "flood"


def test_a_side_story_does_not_lead_an_event_with_major_news(store) -> None:
    film = make_coverage("film", "Zora Quill documentary about her final tour is coming to cinemas", 2, 9.5)
    index = store(*film, make_tagged_story("arrest", "Zora Quill is arrested at the ferry terminal", 9.4, "film"))
    assert rank_events(index, TODAY, CRITERIA)[0].lead.id == "arrest"


def test_an_event_whose_stories_are_all_withdrawn_is_left_out(store) -> None:
    assert rank_ids(store(GOWN, make_tagged_story("gone", "Zora Quill sells her boat", 9.5, removed=day(9.6)))) == [
        "gown"
    ]


def test_events_beyond_the_budget_are_listed_without_stories(store) -> None:
    index = store(GOWN, *make_coverage("mill", "Zora Quill buys an old mill by the river", 2, 9.5))
    events = rank_events(index, TODAY, CRITERIA, ReadingBudget(max_stories=2, min_events=1))
    assert [(event.id, len(event.stories)) for event in events] == [("mill", 2), ("gown", 0)]


def test_a_side_story_does_not_lead_an_event_with_a_follow_up_to_major_news(store) -> None:
    film = make_coverage("film", "Zora Quill documentary about her final tour is coming to cinemas", 2, 9.5)
    index = store(*film, make_tagged_story("cause", "Zora Quill's cause of death is made public", 9.4, "film"))
    assert rank_events(index, TODAY, CRITERIA)[0].lead.id == "cause"


def test_the_subjects_of_an_event_are_those_of_at_least_half_of_its_stories() -> None:
    mill = make_tagged_story("mill", "Zora Quill buys a mill", 9)
    assert WeightedEvent((mill, GOWN), 1).subjects == {"zora-quill", "milo-vance"}
    assert WeightedEvent((mill, mill, GOWN), 1).subjects == {"zora-quill"}


def test_a_given_thread_or_given_subjects_are_not_replaced() -> None:
    assert WeightedEvent((GOWN,), 1, thread="gala").thread == "gala"
    assert WeightedEvent((GOWN,), 1, subjects=frozenset({"zora-quill"})).subjects == {"zora-quill"}


def test_withdrawn_stories_and_lone_duplicates_make_no_event(index: Index) -> None:
    removed = make_tagged_story("gone", "Zora Quill sells her boat", 9.5, removed=day(9.6))
    copy = make_tagged_story("copy", "Zora Quill buys a mill", 9.5, duplicate_of="mill")
    assert [event.id for event in rank_stories(index, [GOWN, removed, copy], CRITERIA)] == ["gown"]


@pytest.mark.parametrize(("stories_today", "factor"), [(2, ONGOING_FACTOR), (3, 1)])
def test_an_event_stays_new_if_few_of_its_stories_are_from_before_the_period(store, stories_today, factor) -> None:
    title = "Zora Quill buys an old mill by the river"
    index = store(make_tagged_story("earlier", title, 8, "mill"), *make_coverage("mill", title, stories_today, 9.5))
    (event,) = rank_events(index, TODAY, CRITERIA)
    (as_new,) = rank_events(index, TODAY, replace(CRITERIA, start=None))
    assert event.has_earlier
    assert not as_new.has_earlier
    assert event.weight == pytest.approx(as_new.weight * factor)


def test_an_event_without_earlier_stories_is_not_marked_as_having_any(store) -> None:
    assert not rank_events(store(GOWN), TODAY, CRITERIA)[0].has_earlier


def test_of_equal_events_the_latest_comes_first(index: Index) -> None:
    stories = [make_tagged_story("a", GOWN.title, 1), make_tagged_story("b", GOWN.title, 2)]
    assert [event.id for event in rank_stories(index, stories, RankingCriteria())] == ["b", "a"]


def test_a_ranking_for_a_person_counts_only_the_salience_of_that_person(index: Index) -> None:
    people = (make_person("milo-vance", salience=0.2), make_person("zora-quill", salience=0.8))
    stories = [replace(GOWN, people=people)]
    (for_milo,) = rank_stories(index, stories, RankingCriteria(people=["milo-vance"]))
    (for_anybody,) = rank_stories(index, stories, RankingCriteria())
    assert for_milo.weight == pytest.approx(0.2 * for_anybody.weight)


@pytest.mark.parametrize(
    ("outlets", "thread", "discount"), [(3, "election", POLITICS_FACTOR), (2, "election", 1), (3, None, 1)]
)
def test_only_widely_reported_politics_in_a_thread_has_a_discount(outlets, thread, discount) -> None:
    gazetteer = Gazetteer.of([make_entry("Milo Vance", occupations=("politician",))])
    stories = [replace(story, thread=thread) for story in make_coverage("vote", GOWN.title, outlets, 9)]
    assert politics_discount(WeightedEvent(tuple(stories), 1), gazetteer) == pytest.approx(discount)
