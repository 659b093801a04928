"""A digest tells the turns of what it has printed."""

import pytest

from aggregator.digest.building.old_news import DENIAL_WEIGHT, drop_old_news
from aggregator.digest.building.updates import update_edition
from aggregator.search.ranking.events import WeightedEvent
from tests.support.digests import UTC_CLOCK, compose_digest
from tests.support.past_year import HIM
from tests.support.turns import ALIVE, ARREST, DEATH, ENGAGED, FREED, LAWSUIT, RUMOUR, SETTLEMENT, make_headline

CONFIRMED = f"{HIM} has died, family confirms"


def find_returns(story, *shown):
    event = WeightedEvent((story,), 0.5, id=story.event_id)
    return [event.weight for event in drop_old_news([event], shown)]


def test_one_outlet_brings_a_case_back_with_its_settlement_once():
    lawsuit = make_headline(LAWSUIT)
    settlement = make_headline(SETTLEMENT, 24, lawsuit)
    assert find_returns(settlement, lawsuit) == [DENIAL_WEIGHT]
    assert find_returns(make_headline(SETTLEMENT, 48, lawsuit), lawsuit, settlement) == []


def test_a_small_event_that_takes_back_a_shown_death_gets_a_place():
    assert find_returns(make_headline(ALIVE, 24), make_headline(DEATH)) == [DENIAL_WEIGHT]


def test_a_rumour_that_comes_true_overnight_in_another_event_is_listed(index):
    index.load([make_headline(RUMOUR), make_headline(ENGAGED, 14)])
    assert [brief.title for brief in compose_digest(index).since_midnight] == [ENGAGED]


def test_a_later_report_of_a_death_comes_with_what_took_it_back(index):
    first = make_headline(f"{HIM} is in hospital after a fall")
    index.load([first, make_headline(DEATH, 14, first), make_headline(ALIVE, 15, first)])
    edition = update_edition(index, compose_digest(index), UTC_CLOCK.now)
    assert [update.title for update in edition.events[0].updates] == [DEATH, ALIVE]


@pytest.mark.parametrize("title", [DEATH, CONFIRMED])
def test_a_late_report_of_a_death_does_not_hide_what_took_it_back(title):
    death = make_headline(title)
    alive, reprint = make_headline(ALIVE, 14, death), make_headline(title, 15, death)
    (returned,) = drop_old_news([WeightedEvent((alive, reprint), 5, id=death.event_id)], [death])
    assert alive in returned.stories


@pytest.mark.parametrize("is_one_event", [True, False])
def test_a_death_that_is_denied_and_confirmed_overnight_is_listed_with_both(index, is_one_event):
    death = make_headline(DEATH)
    alive = make_headline(ALIVE, 13, death if is_one_event else None)
    index.load([death, alive, make_headline(CONFIRMED, 15, death)])
    (brief,) = update_edition(index, compose_digest(index), UTC_CLOCK.now).since_midnight
    assert [brief.title, *(update.title for update in brief.updates)] == [ALIVE, CONFIRMED]


def test_a_release_does_not_hide_the_next_arrest():
    again = make_headline(f"{HIM} arrested again after car chase", 22)
    event = WeightedEvent((make_headline(FREED, 14, again), again), 5, id=again.event_id)
    (returned,) = drop_old_news([event], [make_headline(ARREST)])
    assert again in returned.stories
