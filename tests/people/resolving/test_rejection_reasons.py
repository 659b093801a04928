"""Why a name, which is marked with asterisks, does not refer to a person."""

import pytest

from aggregator.people.resolving.rejections import (
    find_rejection_reason,
    has_only_ordinary_words,
    is_capitalised,
    is_capitalised_person_or_band,
    may_be_ordinary_words,
    word_after_hyphen,
)
from aggregator.people.resolving.state import PART_OF_LONGER_NAME, STRANGERS_NAME
from tests.support.marked_names import in_body, in_title, locate_name

FIRST_NAMES = {"zelda", "ibbie", "swan", "so"}


def find_reason(example, occupation="singer"):
    return find_rejection_reason(*locate_name(example), (occupation,), FIRST_NAMES)


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("They met *Al Fenn* there."), True),
        (in_body("They met *Al fenn* there."), False),
        (in_body("They met *al Fenn* there."), False),
        (in_body("They met *Nim de la Crux* there."), True),
        (in_body("They met *Al Fenn jr* there."), True),
        (in_body("They met *Al-fenn* there."), False),
        (in_body("They met *Kin'dle* there."), True),
        (in_body("They met *Ke$ha* there."), True),
        (in_body("They met *Zeq* there."), True),
        (in_body("They met *zeq* there."), False),
        (in_body("They met *queen Ibbie* there."), True),
        (in_body("They met *queen ibbie* there."), False),
        (in_body("They met *charli xcx* there."), True),
        (in_body("they met *al fenn* there"), True),
        (in_body("they met *zeq* there"), False),
        (in_body("they met *kin'dle* there"), False),
    ],
    ids=str,
)
def test_a_name_must_be_capitalised(example, expected):
    assert is_capitalised(*locate_name(example)) is expected


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("They saw *The Big band* there."), True),
        (in_body("They saw *the Quarrymoors* there."), True),
        (in_body("They saw *The Quarrymoors* there."), True),
        (in_body("They saw *queen Ibbie* there."), True),
        (in_body("They saw *the quarrymoors* there."), False),
        (in_body("They saw *big Quarrymoors* there."), False),
        (in_body("They saw *the* Quarrymoors there."), False),
    ],
    ids=str,
)
def test_only_a_leading_the_may_be_lower_case_in_the_name_of_a_band(example, expected):
    assert is_capitalised_person_or_band(*locate_name(example)) is expected


def test_a_lower_case_the_is_accepted_for_a_band_but_not_for_a_person():
    example = in_body("They saw *the Quarrymoors* there.")
    assert find_reason(example, "band") is None
    assert find_reason(example, "singer") == "not capitalised"


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("They met *Al Fenn*-Tarn there."), "tarn"),
        (in_body("They met *Al Fenn*-like men there."), ""),
        (in_body("They met *Al Fenn* Tarn there."), ""),
        (in_body("They met *Al Fenn*-Moon there."), ""),
        (in_body("They met *Al Fenn*-"), ""),
    ],
    ids=str,
)
def test_the_name_after_a_hyphen_is_returned(example, expected):
    assert word_after_hyphen(*locate_name(example)) == expected


@pytest.mark.parametrize(
    "example",
    [
        in_body("They met *Al Fenn*-Tarn there."),
        in_body("They met *Al Fenn*-Tarn Quorn there."),
        in_body("They met *Al Fenn*-Zelda there."),
        in_body("They met *Al Fenn*-Zelda, Quorn and others."),
        in_body("They met *Zeq* Tarn there."),
        in_body("They went to *Zeq* & Sons for bread."),
        in_body("They met *Dr. Zelda* Tarn there."),
        in_body("They met *Sir Paul* Tarn there."),
        in_body("They met *T.O* Tarn there."),
        in_body("Sie ist die neue Pop-*Zeq* des Landes.", "de"),
    ],
    ids=str,
)
def test_the_start_of_a_longer_name_is_rejected(example):
    assert find_reason(example) == PART_OF_LONGER_NAME


@pytest.mark.parametrize(
    "example",
    [
        in_body("They liked the *Al Fenn*-Zelda Tarn duet."),
        in_body("They liked *Zeq*-Tarn duets."),
        in_title("THE *AL FENN*-TARN DUET"),
        in_body("They met *Al Fenn* Tarn there."),
        in_body("They met *Princess Zelda* Tarn there."),
        in_body("They met *The Zelda* Tarn there."),
        in_body("They met *Dr. Quorn* Tarn there."),
        in_body("They met *Big Zelda* Tarn there."),
        in_body("They met *Zeq*, Tarn and others."),
        in_body("They met *Zeq* with sons and daughters."),
        in_body("They met *Zeq*, sons in tow."),
        in_body("They met *Zeq* & Tarn there."),
        in_body("They met *Zeq* In the end it rained."),
        in_body("They met *Zeq* Monday in town."),
        in_body("They bought the new *Zeq* Jacket in town."),
        in_body("A day with *Zeq* Backstage\n\nIt rained all day."),
        in_title("Why *Zeq* Left Town Early"),
        in_body("They liked the pro-*Zeq* posters there."),
        in_body("Gestern war *Zeq* in der Stadt.", "de"),
    ],
    ids=str,
)
def test_a_neighbouring_word_that_is_not_part_of_the_name_is_ignored(example):
    assert find_reason(example) is None


def test_the_name_of_a_band_may_not_continue_into_a_longer_name():
    assert find_reason(in_body("They saw *Al Fenn* Tarn there."), "band") == PART_OF_LONGER_NAME
    assert find_reason(in_body("They saw *Al Fenn* on Monday."), "band") is None


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("They met a cook named *Zeq* there."), STRANGERS_NAME),
        (in_body("They met Paul *Zeq* there."), STRANGERS_NAME),
        (in_body("They met Zelda *Zeq* there."), STRANGERS_NAME),
        (in_title("Town Cheers Paul *Zeq* Again"), STRANGERS_NAME),
        (in_body("When they called, *Zeq* came."), None),
        (in_body("They met Paul, *Zeq* and others."), None),
        (in_body("They saw paul *Zeq* there."), None),
        (in_body("Swan *Zeq* came late."), None),
        (in_body("So *Zeq* came late."), None),
        (in_body("Yesterday *Zeq* came late."), None),
        (in_title("Fans Tell Zelda *Zeq* Left Town"), None),
    ],
    ids=str,
)
def test_one_word_after_a_first_name_or_named_belongs_to_a_stranger(example, expected):
    assert find_reason(example) == expected


@pytest.mark.parametrize(
    "example",
    [
        in_body("*Swan*: a large white bird."),
        in_body("They saw a *Swan* fly past."),
        in_body("They bought a *Zeq* for the hall."),
        in_body("They bought a *Zeq*, framed it and left."),
        in_body("They bought a *Zeq*"),
        in_body('They bought a "*Zeq* for the hall.'),
        in_body("They saw the *Zeq* by the door."),
        in_body("Ayer vieron la *Luz* encendida en casa.", "es"),
        in_body("Llega el *Zeq* de los Andes.", "es"),
        in_body("*Solange* die Sonne scheint, bleibt er.", "de"),
    ],
    ids=str,
)
def test_a_word_used_as_a_common_noun_is_rejected(example):
    assert find_reason(example) == "an ordinary word"


@pytest.mark.parametrize(
    "example",
    [
        in_title("Fans thank *Zeq* for the music"),
        in_body("*Zeq*: I love my fans."),
        in_body("*Swan* came late."),
        in_body("They heard a *Zeq* record there."),
        in_body("They heard the *Zeq* record there."),
        in_body("They took plan A, *Zeq* and others said."),
        in_body("They thanked *Zeq* for it."),
        in_body("They thanked *Who* for it."),
        in_body("Ayer cantó la *Zeq* en casa.", "es"),
    ],
    ids=str,
)
def test_a_name_that_only_resembles_a_common_noun_is_accepted(example):
    assert find_reason(example) is None


@pytest.mark.parametrize(
    "example",
    [
        in_body("They work at *Al Fenn* Hospital now."),
        in_body("They work at *Al Fenn* Park now."),
        in_body("They work at the *Al Fenn* Arts Foundation now."),
        in_body("They work at the *Al Fenn* Fine Arts Foundation now."),
        in_title("Fire Closes *Al Fenn* Hospital"),
        in_body("Viven en la plaza *Al Fenn* desde ayer.", "es"),
        in_body("Viven en la plaza de *Al Fenn* desde ayer.", "es"),
    ],
    ids=str,
)
def test_an_institution_is_rejected(example):
    assert find_reason(example) == "a place or an institution"


@pytest.mark.parametrize(
    "example",
    [
        in_body("They gave *Al Fenn* hospital food."),
        in_body("They thanked *Al Fenn*. Hospital staff agreed."),
        in_body("They gave *Al Fenn* Central Park tickets."),
        in_title("*Al Fenn* Visits Hospital Again"),
        in_title("*Al Fenn* Park Walk Ends Early"),
        in_body("En la plaza cantó *Al Fenn* ayer.", "es"),
    ],
    ids=str,
)
def test_a_person_near_a_word_for_an_institution_is_accepted(example):
    assert find_reason(example) is None


@pytest.mark.parametrize(
    ("example", "occupation", "expected"),
    [
        (in_body("She wore *Al Fenn* at the gala."), "designer", "a brand"),
        (in_body("She wore *Al Fenn* out with questions."), "singer", None),
        (in_body("Whatever she wore, *Al Fenn* liked it."), "designer", None),
        (in_body("She met *Al Fenn* at the gala."), "designer", None),
        (in_body("She likes *Al Fenn* sneakers best."), "designer", "a brand"),
        (in_body("She bought an *Al Fenn* jacket there."), "singer", "a brand"),
        (in_body("She gave *Al Fenn* sneakers as a gift."), "singer", None),
        (in_body("She met *Al Fenn*, sneakers in hand."), "designer", None),
        (in_body("She works for *Al Fenn* Beauty now."), "singer", "a brand"),
        (in_body("She gave *Al Fenn* beauty tips there."), "singer", None),
        (in_title("Friend Gives *Al Fenn* Beauty Tips"), "singer", None),
    ],
    ids=str,
)
def test_a_name_used_as_a_brand_is_rejected(example, occupation, expected):
    assert find_reason(example, occupation) == expected


@pytest.mark.parametrize(
    "example",
    [
        in_body('They liked the song "*Al Fenn*" very much.'),
        in_body('They liked the song "*Al Fenn*," she said.'),
        in_body('They liked "*Al Fenn* Eyes" very much.'),
        in_body('They liked "Ode to *Al Fenn*" very much.'),
        in_body("They liked *Al Fenn* (2022) very much."),
        in_body("They saw The *Al Fenn* Show twice."),
        in_body("They met *Al Fenn* star Zelda Tarn there."),
        in_body("They met *Al Fenn* star Paul Tarn there."),
        in_body("Her films include *Al Fenn* among others."),
        in_body("She starred in *Al Fenn* for years."),
        in_body("She starred in *Al Fenn*, critics recall."),
        in_body("They liked the film *Zeq* for years."),
    ],
    ids=str,
)
def test_the_title_of_a_work_is_rejected(example):
    assert find_reason(example) == "a work"


@pytest.mark.parametrize(
    "example",
    [
        in_body('They met "*Al Fenn*" at the door.'),
        in_body('The song is by *Al Fenn*," she said.'),
        in_body('The song is good, "*Al Fenn* said so."'),
        in_body("*Al Fenn*, the song says, is kind."),
        in_body('They said: "Thanks to *Al Fenn* we won."'),
        in_body('They cheered *Al Fenn* Today" was the headline.'),
        in_body("They saw *Al Fenn* show his garden."),
        in_body("They thanked *Al Fenn*. Show business is hard."),
        in_title("Fans Watch *Al Fenn* Show His Garden"),
        in_body("They saw *Al Fenn* star there."),
        in_body("They saw *Al Fenn* star Monday night."),
        in_body("They saw *Al Fenn* star paul there."),
        in_body("They met *Al Fenn*, star Zelda Tarn and others."),
        in_body("They saw *Al Fenn* thank Zelda Tarn there."),
        in_body("Her films include *Al Fenn*'s first one."),
        in_body("She starred in *Al Fenn* videos for years."),
        in_body("They liked the film *Al Fenn* was in."),
    ],
    ids=str,
)
def test_a_person_near_a_word_for_a_work_is_accepted(example):
    assert find_reason(example) is None


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("*Swan* came late."), True),
        (in_body("A day with *Swan*\n\nIt rained all day."), True),
        (in_title("Fans Cheer *Swan* Again"), True),
        (in_body("*Swan Lake* came late."), True),
        (in_body("They met *Swan* there."), False),
        (in_body("*Zeq* came late."), False),
        (in_title("Fans Cheer *Zeq* Again"), False),
        (in_body("*Luz* canta en la ciudad.", "es"), True),
        (in_body("*La Luz* canta en la ciudad.", "es"), True),
        (in_body("*Luz rosa* llena la ciudad.", "es"), True),
        (in_body("*Luz Rosa* canta en la ciudad.", "es"), False),
    ],
    ids=str,
)
def test_ordinary_words_are_doubtful_only_where_they_would_be_capitalised_anyway(example, expected):
    assert may_be_ordinary_words(*locate_name(example)) is expected


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("*Swan B* came."), True),
        (in_body("*The Swan* came."), True),
        (in_body("*Swan Tarn* came."), False),
    ],
    ids=str,
)
def test_initials_and_function_words_count_as_ordinary_words(example, expected):
    assert has_only_ordinary_words(*locate_name(example)) is expected
