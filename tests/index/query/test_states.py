"""The searchable terms that are derived from a story: states, credited outlets and salience."""

from dataclasses import replace

from aggregator.index.query.states import STATES, credited_outlets, salience_terms, story_states
from aggregator.model import Attribution, Claim, TaggedPerson
from tests.support.stories import day, make_story


def make_credit(outlet_id: str | None, *, own: bool = False) -> Attribution:
    return Attribution("The Gab", "outlet_itself", 0, 3, "Gab", outlet_id=outlet_id, self_credit=own)


def test_a_story_is_updated_from_its_second_text_on() -> None:
    assert [*story_states(make_story("a"))] == []
    assert [*story_states(replace(make_story("a"), revision=2))] == ["updated"]
    removed = replace(make_story("a"), revision=2, removed=day(1))
    assert [*story_states(removed)] == ["updated", "removed"]
    assert set(story_states(removed)) < set(STATES)


def test_the_status_of_the_main_claim_is_a_state() -> None:
    assert [*story_states(replace(make_story("a"), main_claim=Claim("rumour", "insider")))] == ["rumour"]


def test_only_known_outlets_other_than_the_storys_own_are_credited() -> None:
    credits = (make_credit("gab"), make_credit(None), make_credit("tattle", own=True), make_credit("gab"))
    assert [*credited_outlets(make_story("a", attributions=credits))] == ["gab", "gab"]


def test_salience_is_rounded_to_ten_levels() -> None:
    people = (TaggedPerson("zora-quill", "Zora Quill", "about", 0.94), TaggedPerson("milo", "Milo", "mention", 0.04))
    assert [*salience_terms(make_story("a", people=people))] == ["zora-quill:9", "milo:0"]
