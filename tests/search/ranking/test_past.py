"""Main headlines, and what became of their news."""

import pytest

from aggregator.claims.stage import label_claim
from aggregator.index.query.nodes import Everything
from aggregator.search.event_stories import MAX_EVENT_STORIES, find_events, read_ends
from aggregator.search.headlines.news import is_round_up
from aggregator.search.ranking.past.headlines import find_main_headlines
from aggregator.search.ranking.past.milestones import read_milestones
from aggregator.search.turns import outcome_searches
from aggregator.search.turns.aftermaths import AftermathReader
from tests.support.past_year import CHARGE, DIVORCE, DROPPED, HER, HIM, OTHERS, make_event, store, story_id

SUED = f"{HIM} sued for fraud by his former manager"


@pytest.mark.parametrize(
    ("first", "later", "is_shown"),
    [
        (CHARGE, DROPPED, True),
        (CHARGE, f"{HIM} acquitted of fraud", True),
        (CHARGE, f"{HIM} found not guilty of fraud", True),
        (CHARGE, f"Judge dismisses fraud case against {HIM}", True),
        (SUED, f"{HIM} settles with his former manager", True),
        (f"{HER} and {HIM} are engaged", f"{HER} and {HIM} call off their engagement", True),
        (f"{HER} and {HIM} are engaged", f"{HER} and {HIM} split after a year", True),
        (f"{HIM} in hospital after a stroke", f"{HIM} dies at the age of 80", True),
        (DIVORCE, f"{HER} and {HIM} finalize their divorce", True),
        (CHARGE, f"{HIM} cleared of fraud charges", True),
        (SUED, f"{HIM} wins fraud lawsuit", True),
        (SUED, f"{HIM} could be cleared of fraud", False),
        (CHARGE, f"{HIM} reaches a settlement with a boatyard worker", False),
        (SUED, DROPPED, False),
        (SUED, f"{HIM} settles lawsuit over a garden fence", False),
        (CHARGE, f"{HER} fraud charges dropped by prosecutors", False),
        (CHARGE, f"{HIM} wins bid to delay fraud trial", False),
        (CHARGE, f"{HIM} wins request to postpone fraud trial", False),
        (CHARGE, f"{HIM} wins new fraud trial", False),
        (CHARGE, f"{HIM} wins fight to move fraud trial", False),
        (CHARGE, f"{HIM} wins bid to dismiss judge in fraud case", False),
        (CHARGE, f"{HIM} wins bid to dismiss juror in fraud trial", False),
        (f"{HIM} reportedly still hospitalized", f"{HIM} rep debunks health rumors", False),
        (f"{HIM} reportedly diagnosed with cancer", f"{HIM} denies cancer diagnosis", True),
        (SUED, f"{HIM} wins New York fraud lawsuit", True),
        (SUED, f"{HIM} wins motion to dismiss fraud lawsuit", True),
        (CHARGE, f"{HIM} wins motion to dismiss fraud charge", True),
        (CHARGE, f"{HIM} wins New Jersey fraud trial", True),
        (CHARGE, f"{HIM} cancels a concert", False),
    ],
)
@pytest.mark.slow
def test_the_outcome_of_the_same_matter_is_found_in_another_event(index, first, later, is_shown):
    stories = [*make_event("2025-03-01", first), *make_event("2025-09-01", later)]
    store(index, list(map(label_claim, stories)))
    (aftermath,) = AftermathReader(index).judge(index.get([story_id(first)])).values()
    found = aftermath.overtaking.title if aftermath.overtaking else None
    assert found == (later if is_shown else None)


def test_an_outcome_is_found_behind_many_stories_that_have_its_words(index):
    denials = make_event("2025-04-01", f"{HIM} denies the fraud charges in court", 70)
    store(index, [*make_event("2025-03-01", CHARGE), *denials, *make_event("2025-09-01", DROPPED)])
    assert AftermathReader(index).judge(index.get([story_id(CHARGE)]))[story_id(CHARGE)].overtaking.title == DROPPED


@pytest.mark.parametrize("max_hits", [1, outcome_searches.MAX_SCREENING_HITS])
def test_headlines_that_are_read_together_get_the_same_later_stories(index, monkeypatch, max_hits):
    monkeypatch.setattr(outcome_searches, "MAX_SCREENING_HITS", max_hits)
    titles = [CHARGE, SUED, DIVORCE, f"{HER} opens a bakery", f"{HIM} announces a tour"]
    later = [
        *make_event("2025-09-01", DROPPED),
        *make_event("2025-09-02", f"{HER} and {HIM} call off their divorce"),
        *make_event("2025-09-03", f"{HER} denies that she opens a bakery", event=titles[3]),
        *make_event("2025-09-04", f"{HIM} denies the fraud charges in court"),
    ]
    store(index, [*[*make_event("2025-03-01", title) for title in titles], *later])
    shown = index.get([story_id(title) for title in titles])
    one_by_one = {story.id: AftermathReader(index).read([story])[story.id] for story in shown}
    assert AftermathReader(index).read(shown) == one_by_one


def test_a_denial_of_the_same_day_stands_beneath_the_news(index):
    denial = f"{HER} denies that she files for divorce from {HIM}"
    store(index, [*make_event("2025-03-01", DIVORCE, 4), make_event("2025-03-01", denial, 6, event=DIVORCE)[-1]])
    (main,) = find_main_headlines(index, Everything(), [story_id(DIVORCE)]).values()
    assert main.title == DIVORCE
    assert AftermathReader(index).judge([main])[main.id].overtaking.title == denial


def test_only_the_ends_of_a_large_event_are_read(index):
    store(index, make_event("2025-03-01", DIVORCE, 50))
    (stories,) = read_ends(index, Everything(), find_events(index, Everything(), [story_id(DIVORCE)])).values()
    assert (len(stories), stories[0].site, stories[-1].site) == (MAX_EVENT_STORIES, "outlet0", "outlet49")


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        (f"{HER}, {HIM} and {OTHERS[0]} lead the stars in tweed", True),
        (f"{HER} opens a small bakery; {HIM} sells his old boat", True),
        (f"{HER}, {HIM} announce their divorce", False),
        (f"{HER} is leaving the show, {HIM} says", False),
    ],
)
def test_a_round_up_has_the_news_of_several_people(title, expected):
    assert is_round_up(*make_event("2025-03-01", title)) is expected


@pytest.mark.parametrize(
    ("first", "second", "is_repeat"),
    [
        (f"{HIM} arrested in Miami", f"{HIM} released without charge in Miami", False),
        (f"{HIM} marries {HER} in Miami", f"{HIM} arrested for assault in Miami", False),
        (f"{HIM} arrested in Las Vegas", f"{HIM} released without charge in Las Vegas", False),
        (f"{HIM} marries {HER} in Las Vegas", f"{HIM} arrested for assault in Las Vegas", False),
        (f"{HIM} arrested in Miami", f"{HIM} arrested at a party in Miami", True),
        (f"Jury sides with {HIM} in boat crash trial", f"{HIM} wins boat crash lawsuit", True),
    ],
)
def test_a_timeline_leaves_out_only_the_same_news_of_the_next_day(index, first, second, is_repeat):
    store(index, [*make_event("2025-05-05", first, 9), *make_event("2025-05-06", second, 3)])
    titles = [story.title for story, _ in read_milestones(AftermathReader(index), Everything(), ["tavian-brightwater"])]
    assert titles == ([first] if is_repeat else [first, second])
