"""A headline that opens with a question doesn't lead an event that has the answer."""

import pytest

from aggregator.search.ranking.describe import choose_headline
from aggregator.search.turns import find_turn
from tests.support.durations import HOUR
from tests.support.happenings import tag_and_label
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story

QUESTION = "Is Tavian about to get engaged? Pal says that the ring for Odalys is at the lighthouse"
ANSWER = "Odalys shows off her ring from Tavian at the lighthouse"


def make_report(site, hours, title):
    return tag_and_label(make_outlet_story(site, NOON + hours * HOUR, slug=f"at{hours}", title=title, language="en"))


@pytest.mark.parametrize("site", ["quay", "port"])
def test_the_answer_leads(site):
    assert choose_headline([make_report("quay", 0, QUESTION), make_report(site, 5, ANSWER)]).title == ANSWER


def test_a_question_that_denies_a_death_still_leads_and_takes_it_back():
    death = make_report("quay", 0, "Odalys is dead at 41 after a fall at the lighthouse")
    denial = make_report("port", 5, "Is Odalys dead? Odalys is not dead after a fall, agent says")
    assert choose_headline([death, denial]) == denial
    assert find_turn(denial, [death])
