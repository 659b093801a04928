"""The ranking of events that the front page, the digest and the command share."""

from aggregator.index import Index
from aggregator.model import Story
from aggregator.query.nodes import Between
from aggregator.ranking.candidates import ReadingBudget
from aggregator.ranking.deprecated import WeighedEvent
from aggregator.ranking.events import RankingCriteria, fade_from, rank_events
from aggregator.ranking.variety import Slot, line_up
from tests.support.headlines import make_tagged_story
from tests.support.stories import day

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


def test_the_deprecated_event_class_still_works_with_line_up() -> None:
    events = [WeighedEvent("a", 1, "trial"), WeighedEvent.from_stories("b", [GOWN], 2)]
    assert line_up(events, 2) == [Slot("b"), Slot("a")]


def test_a_side_story_does_not_lead_an_event_with_a_follow_up_to_major_news(store) -> None:
    film = make_coverage("film", "Zora Quill documentary about her final tour is coming to cinemas", 2, 9.5)
    index = store(*film, make_tagged_story("cause", "Zora Quill's cause of death is made public", 9.4, "film"))
    assert rank_events(index, TODAY, CRITERIA)[0].lead.id == "cause"
