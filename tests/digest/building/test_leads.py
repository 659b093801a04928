"""What a digest shows of an event has the news, and can be read."""

from dataclasses import replace

import pytest

from aggregator.digest.building.leads import choose_lead
from aggregator.digest.contents.excerpt import excerpt
from aggregator.model import HEADLINE, TaggedPerson
from aggregator.search.ranking.describe import choose_headline
from aggregator.search.ranking.summary import choose_summary
from aggregator.search.turns.developments import find_next_step
from tests.support.past_year import HIM
from tests.support.stories import make_story
from tests.support.turns import make_headline

TITLE = "Nova Vale buys a ferry and moves in"
NEWS = "Nova Vale has bought a retired river ferry and lives on it with two dogs, the singer said on Monday morning."


@pytest.mark.parametrize(
    ("title", "is_chosen"), [("Nova Vale moves onto her new ferry", True), ("Fans of Nova Vale queue at dawn", False)]
)
@pytest.mark.parametrize("lock", [{"is_free": False}, {"kind": HEADLINE}], ids=["paywall", "login"])
def test_a_free_story_replaces_a_locked_one_only_if_it_has_the_news(title, is_chosen, lock):
    paid = make_story("a", TITLE, **lock, people=(TaggedPerson("nova-vale", "Nova Vale", "about", 1.0),))
    free = make_story("b", title, site="courier")
    assert choose_headline([paid, free], "en") == paid
    assert choose_lead([paid, free], "en") == (free if is_chosen else paid)


@pytest.mark.usefixtures("small_gazetteer")
def test_a_free_report_of_a_death_does_not_replace_a_locked_one_of_its_hoax():
    death = make_headline(f"Skerry actor {HIM} dead")
    hoax = make_headline(f"Skerry actor {HIM} is the victim of a death hoax", 1, death, is_free=False)
    stories = [death, hoax, make_headline(hoax.title, 2, death, is_free=False)]
    assert choose_headline(stories, "en") == hoax
    assert choose_lead(stories, "en") == hoax


@pytest.mark.parametrize(
    "note",
    [
        "SPOILER ALERT: What happened on the ferry in the last episode, which aired on Sunday, is given away here.",
        "[This story contains major details of the ferry episode of Harbour Wives, which aired on Sunday evening.]",
        "Editor’s note: The ferry was first described as a barge, and the number of its cabins was given wrongly.",
    ],
)
def test_a_note_to_readers_is_no_summary(note):
    story = make_story("a", TITLE, "\n\n".join((note, NEWS, "It has a funnel. " * 20)), language="en")
    assert choose_summary([], story).sentence == NEWS
    assert excerpt(story.body, TITLE).startswith(NEWS)


def test_three_outlets_that_agree_on_a_new_word_report_the_next_step():
    known = make_story("known", "Trial of Nova Vale begins")
    step = [make_story(site, "Nova Vale testifies at trial", site=site) for site in "abc"]
    late = [replace(known, id=site, site=site) for site in "defg"]
    assert find_next_step([*step, *late], [known]) == tuple(step)
    assert find_next_step([*step[:2], *late], [known]) == ()
