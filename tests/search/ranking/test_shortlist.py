"""The shortlist has the same events as the full ranking, for less work."""

from dataclasses import replace
from unittest.mock import patch

import pytest

from aggregator.index.query.nodes import Everything, wanted_values
from aggregator.search.ranking import shortlist
from aggregator.search.ranking.candidates import ReadingBudget
from aggregator.search.ranking.events import RankingCriteria, fade_from, no_fade, rank_events
from aggregator.search.ranking.shortlist import rank_shortlist
from tests.support.headlines import make_tagged_story
from tests.support.stories import day

MAJOR, MINOR = "Zora Quill files for divorce", "Zora Quill wears a green coat"


def make_event(id, title, at, sites):
    return [replace(make_tagged_story(f"{id}-{number}", title, at, id), site=site) for number, site in enumerate(sites)]


@pytest.fixture
def index(store, rng):
    stories = []
    for number in range(20):
        sites = rng.choices("abc", k=rng.randint(1, 5))
        stories += make_event(f"e{number}", rng.choice((MAJOR, MINOR)), rng.randint(0, 3), sites)
    return store(*stories)


@pytest.mark.slow
def test_it_has_the_events_that_the_full_ranking_reads(index, rng, monkeypatch):
    for _ in range(40):
        monkeypatch.setattr(shortlist, "FIRST_COUNTED", rng.randint(1, 12))
        budget = ReadingBudget(rng.randint(1, 30), rng.randint(1, 2), rng.randint(1, 5))
        criteria = RankingCriteria(fade=rng.choice((no_fade, fade_from(day(3)))))
        expected = [event for event in rank_events(index, Everything(), criteria, budget) if event.stories]
        assert rank_shortlist(index, Everything(), criteria, budget) == expected


def test_skipping_minor_events_changes_no_other(index):
    def rank(skips_minor):
        events = rank_shortlist(index, Everything(), RankingCriteria(skips_minor=skips_minor), ReadingBudget())
        return [event for event in events if event.outlet_count > 1 or event.lead.title == MAJOR]

    assert rank(True) == rank(False)


def test_a_single_story_is_skipped_unless_it_has_a_major_happening(store):
    index = store(*make_event("split", MAJOR, 0, "a"), *make_event("coat", MINOR, 0, "a"))
    events = rank_shortlist(index, Everything(), RankingCriteria(skips_minor=True), ReadingBudget())
    assert [event.id for event in events] == ["split"]


def test_the_outlets_of_events_without_a_chance_are_not_counted(store, monkeypatch):
    monkeypatch.setattr(shortlist, "FIRST_COUNTED", 2)
    index = store(*(story for at in range(6) for story in make_event(f"e{at}", MINOR, at, "ab")))
    with patch.object(index, "top_clusters", wraps=index.top_clusters) as count:
        rank_shortlist(index, Everything(), RankingCriteria(), ReadingBudget(max_stories=2, min_events=1))
    assert [list(wanted_values(call.args[0], "cluster")) for call in count.call_args_list] == [["e5", "e4"]]
