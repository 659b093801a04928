from aggregator.model import Field, Mention
from aggregator.people.resolving.roles import assign_roles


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
