"""Surnames and first names of people whom the story names in full. Asterisks mark the names to tag."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.matching.meanings import Meanings
from aggregator.people.resolving.short_names import check_short_name
from aggregator.people.resolving.state import PART_OF_LONGER_NAME, STRANGERS_NAME
from tests.support.gazetteer_entries import make_entry
from tests.support.marked_names import Example, in_body, in_title, locate_name, mark_mentions

GAZETTEER = Gazetteer.of(
    [
        make_entry("Zelda Quarrymoor"),
        make_entry("Ibbie Quarrymoor"),
        make_entry("Orlo Swan"),
        make_entry("Maksim Tarnow"),
        make_entry("Maks Oddlestone"),
        make_entry("Kim Walker", fame=3),
        make_entry("Tarnow Brel"),
    ]
)
TAGGER = Tagger(GAZETTEER)


def find_reason(example, kind):
    return check_short_name(*locate_name(example), kind, Meanings(GAZETTEER))


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("She plays *Zelda* in it."), "a character"),
        (in_body("When she plays, *Zelda* listens."), None),
        (in_body("They met the dentist *Zelda* there."), STRANGERS_NAME),
        (in_body("They met the dentist. *Zelda* left."), None),
        (in_body("They met *Zelda* Hoggestan there."), STRANGERS_NAME),
        (in_body("They met *Zelda*, Hoggestan and others."), None),
        (in_body("They met *Zelda* In the end it rained."), None),
        (in_body("They met *Zelda* yesterday."), None),
        (in_body("They met *Zelda*"), None),
        (in_title("Town Cheers *Zelda* Oddlestone"), STRANGERS_NAME),
        (in_title("Town Gives *Zelda* Swan Statue"), None),
        (in_title("Town Cheers *Zelda* Again Today"), None),
        (in_body("They work at *Zelda* Hospital now."), "a place or an institution"),
    ],
    ids=str,
)
def test_a_first_name_is_checked_against_its_neighbours(example, expected):
    assert find_reason(example, "first name") == expected


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("She plays *Quarrymoor* in the final."), None),
        (in_body("They met the dentist *Quarrymoor* there."), None),
        (in_body("They gave *Quarrymoor* Oscar hopes."), None),
        (in_body("They met *Quarrymoor*-Sambelu there."), PART_OF_LONGER_NAME),
        (in_body("They liked the *Quarrymoor*-Oddlestone duet."), None),
        (in_body("They liked the *Quarrymoor*-Orlo duet."), None),
        (in_title("Fans Like *Quarrymoor*-Sambelu Duet"), None),
        (in_body("They met Ibbie *Oddlestone* there."), STRANGERS_NAME),
        (in_body("They met Paul *Quarrymoor* there."), STRANGERS_NAME),
        (in_body("They met Paul, *Quarrymoor* and others."), None),
        (in_body("They met Grumbold *Quarrymoor* there."), PART_OF_LONGER_NAME),
        (in_body("They met Mrs *Quarrymoor* there."), None),
        (in_body("They thanked *Quarrymoor* there."), None),
        (in_body("Yesterday *Quarrymoor* left."), None),
        (in_body("*Quarrymoor* left."), None),
        (in_title("Town Cheers *Quarrymoor* Again"), None),
        (in_title("Town Feeds The *Swan* Again"), "an ordinary word"),
        (in_title("Town Cheers Fenn And *Swan* Again"), None),
        (in_title("Town Waits For *Quarrymoor* Again"), None),
        (in_body("They waited for *Swan* again."), None),
    ],
    ids=str,
)
def test_a_surname_is_checked_against_its_neighbours(example, expected):
    assert find_reason(example, "surname") == expected


@pytest.mark.parametrize(
    "example",
    [
        in_body("*Zelda Quarrymoor* came. They met *Zelda* and Walter yesterday."),
        in_body("*Zelda Quarrymoor* came. They met Zelda and Walter Marsh there."),
        in_body("*Zelda Quarrymoor* came. They met *Zelda* and Walter there."),
        in_body("*Zelda Quarrymoor* came. They met *Zelda* and old Marsh there."),
        in_body("*Zelda Quarrymoor* came. They met *Zelda* and Walter. Marsh left."),
        in_body("*Zelda Quarrymoor* came. They met *Zelda* and Walter The rain fell."),
        in_body("*Zelda Quarrymoor* came. They met *Zelda* with Walter Marsh there."),
        in_body("*Zelda Quarrymoor* came. They met *Quarrymoor* and Walter Marsh there."),
        Example("Why *Zelda* And Friends Left Early", "*Zelda Quarrymoor* came."),
    ],
    ids=str,
)
def test_a_first_name_is_not_tagged_if_it_shares_a_strangers_surname(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("*Kim Walker* sang. They went to Walker Hospital. Then *Walker* left."),
        in_body("*Kim Walker* sang. They met Mary Walker there. Then Walker left."),
        in_body("They met Mary Walker there. *Kim Walker* sang. Then *Walker* left."),
        in_body("*Kim Walker* sang. Then *Walker* left. They met Mary Walker there."),
        in_body("*Kim Walker* sang. *Kim Walker* bowed. They met Mary Walker there. Then *Walker* left."),
        Example("*Kim Walker* sings", "They met Mary Walker there. Then *Walker* left."),
        in_body("*Zelda Quarrymoor* sang. They met Mary Quarrymoor there. Then *Quarrymoor* left."),
    ],
    ids=str,
)
def test_a_common_surname_belongs_to_a_stranger_who_was_named_more_recently(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("*Orlo Swan* fed a swan there."),
        in_body("*Orlo Swan* came.\n\nRead more: Swan paints a barn\n\nThen all went home, and *Swan* slept."),
    ],
    ids=str,
)
def test_a_short_form_needs_a_capital_and_is_not_tagged_in_a_teaser(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("Zelda Quarrymoor came. Then Quarrymoor left."), ("zelda-quarrymoor", "surname in story", 0.9)),
        (in_body("Zelda Quarrymoor came. Then Zelda left."), ("zelda-quarrymoor", "first name in story", 0.9)),
        (in_body("Zelda Quarrymoor came. The Quarrymoors left."), ("zelda-quarrymoor", "family name in story", 0.7)),
        (
            in_body("Zelda Quarrymoor met Ibbie Quarrymoor. Then Quarrymoor left."),
            ("ibbie-quarrymoor", "surname in story", 0.7),
        ),
        (
            in_body("Ibbie Quarrymoor met Zelda Quarrymoor. Then Quarrymoor left."),
            ("zelda-quarrymoor", "surname in story", 0.7),
        ),
        (in_body("Maksim Tarnow came. Then Maks left."), ("maksim-tarnow", "shortened name in story", 0.9)),
        (
            in_body("Maks Oddlestone met Maksim Tarnow. Then Maks left."),
            ("maks-oddlestone", "first name in story", 0.9),
        ),
    ],
    ids=str,
)
def test_a_short_form_records_its_rule_and_confidence(example, expected):
    mention = TAGGER.tag(example.title, example.body).mentions[-1]
    assert (mention.person, mention.rule, mention.confidence) == expected


@pytest.mark.parametrize("example", [in_body("*Zelda Quarrymoor* came. Both Zeldas left.")], ids=str)
def test_a_first_name_has_no_plural(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("Kim Walker sang. They met Mary Walker at Walker Hospital."), "a place or an institution"),
        (in_body("Kim Walker sang. They met Mary Walker. Then Walker left."), "the surname of somebody else"),
        (in_body("Zelda Quarrymoor came. She plays Zelda and Walter Marsh directs."), "a character"),
    ],
    ids=str,
)
def test_the_first_reason_for_a_rejection_is_reported(example, expected):
    assert TAGGER.tag(example.title, example.body).rejected[-1].why == expected
