"""Which events are read when there are too many."""

from aggregator.index.query.nodes import Everything
from aggregator.search.ranking.candidates import ReadingBudget
from aggregator.search.ranking.events import RankingCriteria, fade_from, rank_events
from tests.support.headlines import make_tagged_story
from tests.support.stories import day


def test_a_fresh_event_is_read_before_a_larger_one_that_has_faded(store) -> None:
    old = [make_tagged_story(f"mill{n}", "Zora Quill buys an old mill by the river", 1, "mill0") for n in range(3)]
    index = store(*old, make_tagged_story("coat", "Milo Vance wears a green coat to the gala", 9.9))
    budget = ReadingBudget(max_stories=1, min_events=1)
    events = rank_events(index, Everything(), RankingCriteria(fade=fade_from(day(10))), budget)
    assert [event.id for event in events if event.stories] == ["coat"]
