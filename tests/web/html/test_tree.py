from dataclasses import replace
from datetime import timedelta

from aggregator.attribution import Outlets
from aggregator.clusters.coverage import Coverage, cover
from aggregator.model import Attribution, Story
from aggregator.web.html.tree import OutletBranch, credit_tree
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import unique_body

NOBODY_LISTED = Outlets.of([])


def report(site: str, hour: int, *credited: str) -> Story:
    credits = tuple(Attribution(one, "outlet_itself", 0, 4, "", cue="told") for one in credited)
    when = NOON + timedelta(hours=hour)
    one = make_full_story("news", site=site, title=site, body=unique_body(site), published=when, fetched=when)
    return replace(one, attributions=credits)


def covered(*stories: Story) -> Coverage:
    return cover("c", stories, NOBODY_LISTED)


def shape(branches: tuple[OutletBranch, ...]) -> list[object]:
    """The outlets, each followed by those below it."""
    return [one for branch in branches for one in (branch.name, shape(branch.children)) if one]


def test_each_outlet_stands_once_below_the_first_that_it_credits() -> None:
    coverage = covered(report("gab", 1, "Velvet"), report("echo", 2, "Gab", "Velvet"), report("late", 3, "Echo"))
    branches = credit_tree(coverage)
    assert shape(branches) == ["Velvet", ["gab", ["echo", ["late"]]]]
    (velvet,) = branches
    assert velvet.row == ""
    assert velvet.children[0].row == coverage.timeline[0].story


def test_outlets_that_credit_each_other_are_both_in_the_tree() -> None:
    branches = credit_tree(covered(report("gab", 1, "Echo"), report("echo", 2, "Gab")))
    assert shape(branches) == ["gab", ["echo"]]


def test_a_copy_stands_below_the_story_whose_text_it_has_whomever_it_credits() -> None:
    first = report("gab", 1, "Velvet")
    copy = replace(report("echo", 2, "Velvet"), duplicate_of=first.id)
    own = replace(report("gab", 3, "Velvet"), id="again", duplicate_of=first.id)
    branches = credit_tree(covered(first, copy, own))
    assert shape(branches) == ["Velvet", ["gab", ["echo"]]]


def test_outlets_that_credit_nobody_and_that_nobody_credits_are_left_out() -> None:
    stories = report("mute", 0), report("gab", 1), report("echo", 2, "Gab"), report("mole", 4, "Port Radio")
    assert shape(credit_tree(covered(*stories))) == ["gab", ["echo"], "Port Radio", ["mole"]]
    assert credit_tree(covered(report("tattle", 0), report("gab", 1))) == ()
