"""An editor's rules about spellings hold for every way in which the tagger finds a person."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.findability import find_untagged
from aggregator.people.gazetteer.spelling_rules import SpellingRule, SpellingUse
from aggregator.people.resolving.state import NEEDS_OTHER_SPELLING, SWITCHED_OFF

ZELDA = "zelda-quarrymoor"


def restrict(gazetteer: Gazetteer, text: str, use: SpellingUse) -> Tagger:
    return Tagger(gazetteer.with_spelling_rules(ZELDA, [SpellingRule(text, use)]))


def list_spellings(tagger: Tagger, body: str) -> list[str]:
    return [mention.text for mention in tagger.tag("A quiet week", body).mentions if mention.person == ZELDA]


@pytest.mark.parametrize(
    ("spelling", "body"),
    [
        ("Zelda Quarrymoor", "The film stars Zelda Quarrymoor."),
        ("Zeq", "We all admire Zeq's new film."),
        ("Quarrymoor", "Zelda Quarrymoor arrived late. Later, Quarrymoor apologised."),
        ("ZeldaQuarrymoor", "Fans posted #ZeldaQuarrymoor all night."),
        ("Zelorlo", "Photographers followed Zelorlo all night."),
        ("Zelda", "Orlo Vantongeren came with his wife Zelda."),
        ("Zelda Quarymoor", "Zelda Quarrymoor arrived. The actress Zelda Quarymoor, 40, said nothing."),
    ],
)
def test_any_spelling_that_matches_can_be_switched_off(
    tagger: Tagger, invented_gazetteer: Gazetteer, spelling: str, body: str
) -> None:
    assert spelling in list_spellings(tagger, body)
    assert spelling not in list_spellings(restrict(invented_gazetteer, spelling.upper(), "off"), body)


def test_a_name_that_is_switched_off_gives_no_short_forms_and_no_relatives(invented_gazetteer: Gazetteer) -> None:
    body = "Zelda Quarrymoor came with her sister Ibbie. Later, Quarrymoor left."
    tagging = restrict(invented_gazetteer, "Zelda Quarrymoor", "off").tag("A quiet week", body)
    assert tagging.people == ()
    assert [rejected.why for rejected in tagging.rejected] == [SWITCHED_OFF]


def test_a_shared_spelling_still_counts_for_the_other_person(invented_gazetteer: Gazetteer) -> None:
    tagging = restrict(invented_gazetteer, "Zelorlo", "off").tag("", "Photographers followed Zelorlo all night.")
    assert [person.id for person in tagging.people] == ["orlo-vantongeren"]


@pytest.mark.parametrize("body", ["We met Zeq. We like Zelda Quarrymoor.", "We like Zelda Quarrymoor. We met Zeq."])
def test_a_spelling_that_needs_another_counts_before_and_after_it(invented_gazetteer: Gazetteer, body: str) -> None:
    assert sorted(list_spellings(restrict(invented_gazetteer, "Zeq", "not-alone"), body)) == ["Zelda Quarrymoor", "Zeq"]


def test_neither_a_repetition_nor_a_short_form_is_another_spelling(invented_gazetteer: Gazetteer) -> None:
    tagger = restrict(invented_gazetteer, "Zelda Quarrymoor", "not-alone")
    tagging = tagger.tag("Zelda Quarrymoor wins", "Zelda Quarrymoor won a prize. Later, Zelda thanked the jury.")
    assert tagging.people == ()
    assert [rejected.why for rejected in tagging.rejected] == [NEEDS_OTHER_SPELLING] * 2


def test_the_check_does_not_report_a_name_that_an_editor_has_restricted(invented_gazetteer: Gazetteer) -> None:
    tagger = restrict(invented_gazetteer, "Zelda Quarrymoor", "off")
    assert find_untagged(tagger, [invented_gazetteer.entries[ZELDA]]) == []
