"""Words that only look like the name of a listed person."""

from dataclasses import replace

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Entry
from tests.support.stories import make_story

TAGGER = Tagger(
    Gazetteer.of(
        [
            Entry.of("orlo-iii", "King Orlo III", (Alias("King Orlo"),), occupations=("royal",), fame=3),
            Entry.of("orlo-i", "King Orlo I", (), occupations=("royal",)),
            Entry.of("tavish", "Tavish Quorn", (), occupations=("actor",), born=1970),
            Entry.of("the-when", "The When", (), occupations=("band",), fame=3),
            Entry.of("zelda", "Zelda Vika Quarrymoor", (Alias("Zelda Vika"),), occupations=("singer",)),
            Entry.of("model", "Vika Lena Tarn", (Alias("Vika Lena", frozenset({"film"})),), occupations=("model",)),
            Entry.of("heir", "Vika Lena Hamvik", (), occupations=("singer",)),
        ]
    )
)


def tag(text: str) -> set[str]:
    return {person.id for person in TAGGER.tag_story(replace(make_story("a", "Harbour news"), body=text)).people}


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("King Orlo is opening a bridge.", {"orlo-iii"}),
        ("The driver was named as Tavish Quorns, 19.", set()),
        ("He was dubbed the 'Harbour Ghost' when he vanished.", set()),
        ("Zelda Vika Hoggestan opened a shop.", set()),
        ("Zelda Vika opened a shop.", {"zelda"}),
        ("They recalled the Zelda Vika World tour.", {"zelda"}),
        ("The director cast Vika Lena in his movie.", {"model"}),
        ("Vika Lena Hamvik sang. The director cast Vika Lena in his movie.", {"heir"}),
    ],
)
def test_a_name_is_not_made_from_parts_of_other_words(text: str, expected: set[str]) -> None:
    assert tag(text) == expected


@pytest.mark.parametrize(
    ("text", "is_tagged"),
    [
        ("Officers stopped 24-year-old Tavish Quorn on Monday.", False),
        ("Officers stopped 55-year-old Tavish Quorn on Monday.", True),
        ("The film shows a 24-year-old Tavish Quorn.", True),
        ("The then 24-year-old Tavish Quorn got the part.", True),
        ("Tavish Quorn (pictured), 24, sails.", False),
        ("Officers stopped Tavish Quorn, 24", False),
    ],
)
def test_a_present_age_beside_the_name_must_fit_the_year_of_birth(text: str, is_tagged: bool) -> None:
    assert bool(tag(text)) is is_tagged
