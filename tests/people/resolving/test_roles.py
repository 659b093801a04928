import pytest

from aggregator.model import Field, Mention
from aggregator.people.resolving.roles import LEAD_CHARS, assign_roles


def make_mention(person: str, field: Field, start: int) -> Mention:
    return Mention(person, field, start, start + 3, "abc", "full name", 1.0)


def test_a_person_in_the_title_is_a_subject() -> None:
    roles = assign_roles(
        [make_mention("a", "title", 0), make_mention("a", "body", 5), make_mention("b", "body", 9)], has_body=True
    )
    assert roles["a"][0] == "about"
    assert roles["b"][0] == "mention"
    assert roles["a"][1] > roles["b"][1]


def test_a_repeated_person_in_the_lead_is_a_subject() -> None:
    roles = assign_roles([make_mention("a", "body", start) for start in (0, 900, 1800)], has_body=True)
    assert roles["a"][0] == "about"


def test_a_person_first_named_after_the_lead_is_only_a_mention() -> None:
    roles = assign_roles([make_mention("a", "body", start) for start in (900, 1800, 2700)], has_body=True)
    assert roles["a"][0] == "mention"


def test_a_person_in_a_headline_without_a_body_has_full_salience() -> None:
    assert assign_roles([make_mention("a", "title", 0)], has_body=False) == {"a": ("about", 1.0)}


def test_no_mentions_give_no_roles() -> None:
    assert assign_roles([], has_body=True) == {}


@pytest.mark.parametrize(("other_count", "role"), [(6, "about"), (7, "mention")])
def test_a_subject_needs_half_the_mentions_of_the_most_mentioned_person(other_count: int, role: str) -> None:
    mentions = [make_mention("a", "body", 0)] * 3 + [make_mention("b", "body", 9)] * other_count
    assert assign_roles(mentions, has_body=True)["a"][0] == role


def test_a_mention_in_the_title_does_not_count_for_the_body() -> None:
    roles = assign_roles([make_mention("a", "title", 0), make_mention("b", "body", 0)], has_body=True)
    assert roles["a"] == ("about", 0.5)


@pytest.mark.parametrize(("start", "salience"), [(LEAD_CHARS - 1, 0.5), (LEAD_CHARS, 0.3)])
def test_a_mention_in_the_lead_adds_salience(start: int, salience: float) -> None:
    assert assign_roles([make_mention("a", "body", start)], has_body=True)["a"][1] == salience
