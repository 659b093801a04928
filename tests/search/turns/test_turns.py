"""Whether a headline turns the news that a reader has had, and in which way."""

import random

import pytest

from aggregator.model import UnlinkedName
from aggregator.search.turns import find_turn, may_turn
from tests.support.past_year import CANCELLED, HER, HIM, OTHERS, TOUR
from tests.support.turns import (
    ALIVE,
    ARREST,
    DEAD_AFTER_ALL,
    DEATH,
    ENGAGED,
    FREED,
    LAWSUIT,
    RUMOUR,
    SETTLEMENT,
    make_headline,
)

PAIRS = [
    (DEATH, ALIVE, "taken back"),
    (DEATH, f"{HIM} is apparently not dead", "taken back"),
    (DEATH, f"{HIM} victim of death hoax", "taken back"),
    (DEATH, f"{HIM}'s wife denies reports of his death", "taken back"),
    (DEATH, f"{HER} dismisses {HIM}'s death rumours", "taken back"),
    (DEATH, f"Website falsely reports death of {HIM}", "taken back"),
    (DEATH, f"{HIM}'s rep denies death reports", "taken back"),
    (DEATH, f"{HIM}'s family dismisses death rumours after fall", "taken back"),
    (DEATH, f"{HIM} shuts down death rumours: 'I feel fine'", "taken back"),
    (DEATH, f"{HIM} wrongly declared dead", "taken back"),
    (DEATH, f"{HIM} is not dead after fans hold vigil", "taken back"),
    (DEATH, f"{HER} dies at 70, but {HIM} is alive", "taken back"),
    (DEATH, f"{HIM} did not die in his sleep, family says", None),
    (DEATH, f"Daughter of {HIM} writes: 'Legends never die'", None),
    (DEATH, f"{HIM}'s wife denies reports of his death by drowning", None),
    (DEATH, f"{HIM}'s family denies reports of his death as suicide", None),
    (DEATH, f"{HIM}'s family denies death rumours of an overdose", None),
    (DEATH, f"{HIM} was falsely reported dead a day before he died", None),
    (DEATH, f"{HIM}'s brother falsely reported dead", None),
    (DEATH, f"{HIM}'s co-star {HER} denies death rumours", None),
    (DEATH, f"Coroner debunks {HIM}'s death rumours, says it was a heart attack", None),
    (DEATH, f"{HIM} funeral: 'He is not dead', pastor tells mourners", None),
    (DEATH, f"{HIM}'s mother denies he died of an overdose", None),
    (DEATH, f"{HER} is not dead after crash that killed {HIM}", None),
    (DEATH, f"{HER} hit by death hoax after {HIM} dies", None),
    (DEATH, f"{HIM}, once the subject of a death hoax, has died", None),
    (DEATH, DEAD_AFTER_ALL, None),
    (f"{HIM}'s father dies at 90", ALIVE, None),
    (ARREST, FREED, "taken back"),
    (ARREST, f"{HER} freed without charge over nightclub fight", None),
    (TOUR, CANCELLED, "taken back"),
    (ALIVE, DEAD_AFTER_ALL, "confirmed"),
    (ALIVE, DEATH, "confirmed"),
    (ALIVE, f"Manager confirms {HIM} has passed away", "confirmed"),
    (ALIVE, f"Police cannot confirm {HIM}'s death", None),
    (ALIVE, f"Police yet to confirm {HIM}'s death", None),
    (ALIVE, f"{HIM} confirms his death was a stunt", None),
    (ALIVE, f"{HIM} misreported dead: still alive, agent confirms", None),
    (ALIVE, f"{HIM}'s father dies at 90, family confirms", None),
    (ALIVE, f"{HER} dies at 70, {HIM} pays tribute", None),
    (FREED, f"{HIM} charged over nightclub fight", "confirmed"),
    (f"{HER} denies buying a ferry", f"{HER} admits buying a ferry", "confirmed"),
    (f"{HER} denies buying a ferry", f"Sale of a ferry to {HER} cannot be confirmed", None),
    (LAWSUIT, SETTLEMENT, "settled"),
    (LAWSUIT, f"{HIM} wins fraud lawsuit by former manager", "settled"),
    (LAWSUIT, f"{HIM} could settle fraud lawsuit", None),
    (LAWSUIT, f"{OTHERS[0]} settles fraud lawsuit", None),
    (LAWSUIT, f"{HIM} will ‘settle’ fraud lawsuit, expert says", None),
    (f"{HIM} and former manager reach agreement in fraud lawsuit", SETTLEMENT, None),
    (LAWSUIT, f"{HIM} mocks proposed settlement of fraud lawsuit", None),
    (f"Prosecutors consider dropping {HIM} fraud charges", f"{HIM} fraud charges dropped by prosecutor", "settled"),
    (RUMOUR, ENGAGED, "come true"),
    (f"{HER} sparks pregnancy rumours", f"{HER} is pregnant with her first child", "come true"),
    (f"{HER} and {HIM} reportedly split", f"{HER} and {HIM} announce split", "come true"),
    (RUMOUR, f"{HER} and {HIM} are reportedly engaged", None),
    (RUMOUR, f"{HIM} and {OTHERS[0]} are engaged", None),
    (f"Why did {HER} and {HIM} split?", f"{HER} and {HIM} split", None),
    (ENGAGED, f"{HIM} engaged to {HER}", None),
]


def find_kind(title, hours, *known):
    """Return the kind of turn that a headline is. known: pairs of a headline and its hour, each in its own event."""
    turn = find_turn(make_headline(title, hours), [make_headline(*pair) for pair in known])
    return turn.kind if turn else None


@pytest.mark.parametrize("is_one_event", [True, False])
@pytest.mark.parametrize(("first", "later", "kind"), PAIRS)
def test_the_kind_of_turn_between_two_headlines(first, later, kind, is_one_event):
    known = make_headline(first)
    turn = find_turn(make_headline(later, 8, known if is_one_event else None), [known])
    assert (turn.kind if turn else None) == kind


@pytest.mark.parametrize(("first", "later"), [(first, later) for first, later, kind in PAIRS if kind])
def test_a_turn_that_the_reader_has_had_is_none(first, later):
    assert find_kind(later, 16, (first, 0), (later, 8)) is None


@pytest.mark.parametrize(("first", "later"), [(DEATH, ALIVE), (LAWSUIT, SETTLEMENT)])
def test_a_late_repeat_of_the_old_news_does_not_renew_its_turn(first, later):
    assert find_kind(later, 4, (first, 0), (later, 1), (first, 2)) is None


@pytest.mark.parametrize(
    ("title", "hours", "kind"),
    [(DEATH, 2, None), (f"{HIM} dies at 61, family confirms", 2, "confirmed"), (DEATH, 7, "confirmed")],
)
def test_a_plain_report_soon_after_the_reversal_is_only_late(title, hours, kind):
    assert find_kind(title, hours, (DEATH, 0), (ALIVE, 1)) == kind


def test_a_death_is_confirmed_once_however_many_said_otherwise():
    assert find_kind(DEATH, 20, (DEATH, 0), (ALIVE, 1), (ALIVE, 6), (DEAD_AFTER_ALL, 8)) is None


@pytest.mark.parametrize(("hours", "kind"), [(5, None), (12, "taken back")])
def test_only_a_later_headline_takes_back_a_confirmed_death(hours, kind):
    assert find_kind(ALIVE, hours, (DEATH, 0), (ALIVE, 1), (DEAD_AFTER_ALL, 8)) == kind


@pytest.mark.parametrize("unlinked", [{DEATH}, {ALIVE}, {DEATH, ALIVE}])
def test_a_death_is_taken_back_by_name_if_the_person_is_not_linked(unlinked):
    fields = {"people": (), "mentions": (), "names": (UnlinkedName(HIM, "about", 0.9),)}
    death = make_headline(DEATH, 0, **(fields if DEATH in unlinked else {}))
    alive = make_headline(ALIVE, 1, **(fields if ALIVE in unlinked else {}))
    assert find_turn(alive, [death]).kind == "taken back"


def test_a_death_is_confirmed_by_a_headline_in_which_the_name_was_not_recognised():
    report = make_headline(DEAD_AFTER_ALL, 8, people=(), mentions=())
    assert find_turn(report, [make_headline(ALIVE)]).kind == "confirmed"


def test_a_story_might_turn_the_news_whenever_it_does():
    chance = random.Random(1)
    titles = sorted({title for first, later, _ in PAIRS for title in (first, later)})
    turning = [(first, later) for first, later, kind in PAIRS if kind]
    kinds = set()
    for first, later in turning * 2:
        claim = make_headline(first, 1)
        known = [claim, *(make_headline(title, chance.randint(0, 9)) for title in chance.sample(titles, 2))]
        earlier = [make_headline(chance.choice(titles), -1, claim)]
        for title in (later, chance.choice(titles), f"{later}, and {chance.choice(turning)[1]}"):
            story = make_headline(title, chance.choice((2, 10)), chance.choice((claim, None)))
            if turn := find_turn(story, known, earlier):
                kinds.add(turn.kind)
                assert may_turn(story, known)
                assert may_turn(story, [turn.outdated])
    assert kinds == {"taken back", "confirmed", "settled", "come true"}


def test_a_story_might_turn_the_news_that_only_earlier_stories_make_it_turn():
    tour, story = make_headline(TOUR), make_headline(f"{CANCELLED} and settles lawsuit", 8)
    assert find_turn(story, [tour]) is None
    assert find_turn(story, [tour], [make_headline(SETTLEMENT, -1)])
    assert may_turn(story, [tour])


@pytest.mark.parametrize(
    ("title", "expected"),
    [(ALIVE, True), (FREED, True), (CANCELLED, True), (f"{HER} is not pregnant", True), (DEATH, False), (TOUR, False)],
)
def test_some_words_might_turn_the_news_by_themselves(title, expected):
    assert may_turn(make_headline(title)) == expected


@pytest.mark.parametrize(
    ("first", "later", "expected"),
    [
        (CANCELLED, CANCELLED, False),
        (DEATH, DEAD_AFTER_ALL, False),
        (f"{HER} cancels tour", f"{HER} did not cancel tour", True),
        (f"{HER} cancels tour", f"{HER} denies that tour is cancelled", True),
        (f"{HER} buys a ferry", f"{HER} does not buy a ferry", True),
    ],
)
def test_a_repeat_cannot_turn_the_news_but_its_opposite_might(first, later, expected):
    assert may_turn(make_headline(later, 1), [make_headline(first)]) == expected


@pytest.mark.parametrize("words", ["is not sad", "refuses a toast"])
def test_a_negation_in_an_aside_counts_only_on_request(words):
    known, story = [make_headline(f"{HER} buys a ferry")], make_headline(f"{HER} buys a ferry and {words}", 1)
    assert not may_turn(story, known)
    assert may_turn(story, known, any_negation=True)
