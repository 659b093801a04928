"""Which caveats a headline gets, and that reading finds them."""

from datetime import date
from unittest.mock import Mock

import pytest

from aggregator.claims.stage import label_claim
from aggregator.search.ranking.caveat_reading import (
    MAX_LATER_STORIES,
    MIN_EVENT_STORIES,
    read_caveats_by_id,
    read_follow_ups,
)
from tests.support.past_year import CANCELLED, CHARGE, DIVORCE, HER, HIM, OTHERS, TOUR, make_event, story_id

DEATH, ALIVE = f"{HIM} dies at 61 in boat accident", f"{HIM} is alive, says his agent"
ARREST = f"{HIM} arrested after nightclub fight"
DATING, ENGAGED = f"{HER} is dating {HIM}", f"{HER} and {HIM} are engaged"
SPLIT = f"{HER} and {HIM} split and call off wedding"


def read(index, stories, title, **options):
    index.load(list(map(label_claim, stories)))
    index.refresh()
    return read_caveats_by_id(index, [story_id(title)], **options)[story_id(title)]


def read_lines(index, first, *later, is_past=False, hidden=()):
    """Store one headline a day, in one event unless the period is long. Return the lines beneath the first."""
    stories = make_event("2025-03-01", first)
    for day, title in enumerate(later, 2):
        stories += make_event(str(date(2025, 3, day)), title, event="" if is_past else first, site=f"site{day}")
    caveats = read(index, stories, first, is_past=is_past, hidden=hidden)
    return [(quote.heading, quote.text) for quote in caveats.objections if not quote.is_own]


@pytest.mark.parametrize("is_past", [False, True])
@pytest.mark.parametrize(
    ("first", "later", "is_outcome"),
    [
        (DEATH, ALIVE, True),
        (DEATH, f"Video shows {HIM} alive, despite death reports", True),
        (DEATH, f"Final video shows {HIM} alive", False),
        (DEATH, f"Last photo of {HIM} alive", False),
        (DEATH, f"Actor {HIM}, 61, 'very much alive', says agent", True),
        (DEATH, f"Video shows {HIM} alive hours before boat accident", False),
        (DEATH, f"{HIM} alive after boat accident", True),
        (DEATH, f"Last person to see {HIM} alive speaks out", False),
        (DEATH, f"{HIM} assures fans he's 'alive and well'", True),
        (DEATH, f"{HIM} victim of death hoax", True),
        (DEATH, f"{HIM}'s widow keeps his memory alive", False),
        (DEATH, f"{HIM}'s legacy is alive and well", False),
        (DEATH, f"Sailors believe {HIM} is still alive", False),
        (DEATH, f"{HIM} died weeks after death hoax", False),
        (DEATH, f"{HIM} death is not a hoax", False),
        (DEATH, f"{HER} is alive after boat accident that killed {HIM}", False),
        (TOUR, f"{HER} is alive and well", False),
        (ARREST, f"{HIM} freed without charge over nightclub fight", True),
        (ARREST, f"{HIM} won't face charges over nightclub fight", True),
        (ARREST, f"No charges for {HIM} in nightclub fight", True),
        (ARREST, f"{HIM} could be released without charge over nightclub fight", False),
        (ARREST, f"{HIM}'s brother released without charge over nightclub fight", False),
        (DATING, f"{HIM} and {OTHERS[0]} are engaged", False),
        (DATING, ENGAGED, True),
        (ENGAGED, f"{HER} calls off engagement", True),
        (ENGAGED, f"{HER} calls off engagement after {OTHERS[0]} affair", True),
        (DIVORCE, f"{HER} finalizes her divorce", True),
        (f"{HER} files for divorce", f"{HER} settles divorce with {HIM}", True),
    ],
)
@pytest.mark.slow
def test_a_later_headline_changes_the_same_matter(index, first, later, is_outcome, is_past):
    assert (("Later headline", later) in read_lines(index, first, later, is_past=is_past)) == is_outcome


@pytest.mark.parametrize(
    ("first", "later"),
    [
        (DIVORCE, f"{HER} divorce drove her to join a choir, but her team denies it"),
        (f"{HIM} sued for fraud", f"{HIM} wins second fraud lawsuit"),
        (f"{HER} honours pianist at concert after gala row", f"{HER} hurts ankle, cancels concerts after gala row"),
    ],
)
def test_another_event_gives_no_line_about_another_matter(index, first, later):
    assert read_lines(index, first, later, is_past=True) == []


@pytest.mark.parametrize("is_past", [False, True])
def test_a_denied_outcome_comes_with_its_denial(index, is_past):
    denial = f"{HER} and {HIM} deny split report"
    assert [text for _, text in read_lines(index, ENGAGED, SPLIT, denial, is_past=is_past)] == [SPLIT, denial]


def test_a_denial_of_the_charge_neither_removes_nor_answers_the_acquittal(index):
    acquittal, denial = f"{HIM} acquitted of fraud", f"{HIM} denies fraud over his boatyard"
    assert read_lines(index, CHARGE, acquittal, denial) == [("Denial reported", denial), ("Later headline", acquittal)]


def test_a_turn_that_no_strict_rule_knows_is_only_the_latest(index):
    turn = f"{HER} finds new promoter and winter tour is back on"
    stories = [*make_event("2025-03-01", CANCELLED), *make_event("2025-03-02", turn, 2, event=CANCELLED)]
    assert [(quote.heading, quote.text) for quote in read(index, stories, CANCELLED).quotes] == [("Latest", turn)]


def test_a_later_headline_has_its_own_label(index):
    rumour = make_event("2025-04-01", SPLIT, body="“They have split for good,” an insider told the paper.")
    (quote,) = read(index, [*make_event("2025-03-01", ENGAGED), *rumour], ENGAGED, is_past=True).quotes
    assert quote.source_label == "Unnamed source"


@pytest.mark.parametrize("is_past", [False, True])
@pytest.mark.parametrize(("first", "later", "is_shown"), [(DEATH, ALIVE, True), (TOUR, CANCELLED, False)])
def test_a_hidden_outlet_is_quoted_if_it_alone_takes_back_a_death(index, first, later, is_shown, is_past):
    assert bool(read_lines(index, first, later, hidden=["site2"], is_past=is_past)) == is_shown


def test_a_busy_event_crowds_out_neither_its_own_outcome_nor_that_of_another(index):
    stories = [
        *make_event("2025-03-01", DEATH),
        *make_event("2025-03-01", DATING),
        *make_event("2025-03-02", ALIVE, event=DEATH),
        *make_event("2025-03-02", ENGAGED, event=DATING),
        *make_event("2025-03-03", f"{HIM} and his boat in pictures", MAX_LATER_STORIES + 1, event=DEATH),
    ]
    index.load(list(map(label_claim, stories)))
    index.refresh()
    caveats = read_caveats_by_id(index, [story_id(DEATH), story_id(DATING)])
    assert [quote.text for found in caveats.values() for quote in found.quotes] == [ALIVE, ENGAGED]


def store_events(index, later_stories):
    """Store an event for each number of later stories, the newest event first. Return the first story of each."""
    leads, later = [], []
    for number, count in enumerate(later_stories):
        title = f"{HER} opens shop {number}"
        leads += make_event("2025-03-01", title)
        later += make_event(str(date(2025, 3, 28 - 2 * number)), f"{title} in pictures", count, event=title)
    index.load([*leads, *later])
    index.refresh()
    return leads


def test_each_event_that_is_crowded_out_gets_its_latest_stories(index):
    leads = store_events(index, [MAX_LATER_STORIES, 4 * MIN_EVENT_STORIES, MIN_EVENT_STORIES + 1, 2])
    events = read_follow_ups(index, leads)
    sizes = [len(events[lead.event_id]) for lead in leads]
    assert sizes == [MAX_LATER_STORIES, MIN_EVENT_STORIES, MIN_EVENT_STORIES, 2]


def test_small_events_that_are_crowded_out_share_one_search(index, monkeypatch):
    leads = store_events(index, [MAX_LATER_STORIES, 1, 2, 3, 4])
    search = Mock(wraps=index.search)
    monkeypatch.setattr(index, "search", search)
    read_follow_ups(index, leads)
    assert len({call.args[0] for call in search.call_args_list}) == 4  # for denials, outcomes, later stories, and that


@pytest.mark.parametrize(
    ("last", "is_shown"),
    [
        (f"{HIM} dies at 61, police confirm", True),
        (f"Rep confirms {HIM} has died", True),
        (f"Police confirm {HIM}'s death", True),
        (f"Family confirms death of {HIM}", True),
        (f"{HIM} confirmed dead", True),
        (f"{HIM} cause of death confirmed as drowning", True),
        (f"{HIM} has died, family sad to confirm", True),
        (f"{HIM} dies", True),
        (f"Police cannot confirm {HIM}'s death", False),
    ],
)
def test_a_confirmation_follows_what_took_a_death_back(index, last, is_shown):
    assert [text for _, text in read_lines(index, DEATH, ALIVE, last)] == [ALIVE, *[last] * is_shown]


def test_a_late_repeat_confirms_nothing(index):
    stories = [*make_event("2025-03-01", DEATH), *make_event("2025-03-02", ALIVE, event=DEATH)]
    stories += make_event("2025-03-02", f"{HIM} dies", 2, event=DEATH)
    assert [quote.text for quote in read(index, stories, DEATH).quotes] == [ALIVE]


@pytest.mark.parametrize("is_past", [False, True])
@pytest.mark.parametrize("hidden", [(), ("gull",)])
def test_a_death_is_taken_back_and_confirmed_from_other_events(index, is_past, hidden):
    stories = [*make_event("2025-03-01", DEATH), *make_event("2025-03-02", ALIVE, site="gull")]
    stories += make_event("2025-03-03", f"{HIM} has died")
    caveats = read(index, stories, DEATH, is_past=is_past, hidden=hidden)
    assert [quote.text for quote in caveats.quotes] == [ALIVE, f"{HIM} has died"]


def test_a_short_period_looks_in_other_events_only_for_a_few_days(index):
    assert read(index, [*make_event("2025-03-01", DEATH), *make_event("2025-03-09", ALIVE)], DEATH).quotes == ()


def test_a_story_without_a_language_is_taken_back_too(index):
    stories = [*make_event("2025-03-01", DEATH, language=None), *make_event("2025-03-02", ALIVE, event=DEATH)]
    assert read(index, stories, DEATH).is_taken_back


def test_the_latest_headline_is_not_about_somebody_else(index):
    turn = f"{HIM} finds new promoter and winter tour is back on"
    stories = make_event("2025-03-01", "Winter tour of the islands is cancelled")
    stories += make_event("2025-03-02", turn, 2, event=stories[0].title)
    assert read(index, stories, stories[0].title).quotes == ()


def test_a_denial_is_not_quoted_beneath_itself_from_another_outlet(index):
    denial = f"{HER} and {HIM} deny split report"
    (quote,) = read(index, make_event("2025-03-01", denial, 2), denial).quotes
    assert quote.is_own


@pytest.mark.parametrize(
    ("later", "is_taken_back"),
    [
        (f"{HIM} did not die of an overdose", False),
        (f"{HIM} is not dead: actor didn't die from overdose", True),
        (f"{HIM} did not die in boat accident", False),
        (f"{HIM} is alive and did not die of his injuries", True),
    ],
)
def test_a_denied_cause_leaves_a_death_standing(index, later, is_taken_back):
    caveats = read(index, [*make_event("2025-03-01", DEATH), *make_event("2025-03-02", later, event=DEATH)], DEATH)
    assert [quote.text for quote in caveats.quotes] == [later]
    assert caveats.is_taken_back == is_taken_back


def test_a_denied_cause_hides_neither_a_survival_nor_a_confirmation(index):
    confirmation = f"{HIM} confirmed dead"
    later = [f"{HIM} did not die of an overdose", ALIVE, confirmation, f"{HIM} did not die by drowning"]
    assert [text for _, text in read_lines(index, DEATH, *later)] == [ALIVE, confirmation]
