"""Relatives who are called by their first name."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Relationship
from tests.support.gazetteer_entries import make_entry

FAMILY = (
    make_entry(
        "Zelda Quarrymoor",
        slug="zelda",
        fame=3,
        links=(Relationship("child", "tavish"), Relationship("spouse", "orlo")),
    ),
    make_entry("Tavish Quarrymoor", slug="tavish", occupations=("other",)),
    make_entry("Orlo Vantongeren", slug="orlo", links=(Relationship("child", "pim"), Relationship("child", "wim"))),
    make_entry("Pimlo Vantongeren", slug="pim", born=2015),
    make_entry("Wimlo Vantongeren", slug="wim", born=1990),
)
TAGGER = Tagger(Gazetteer.of(FAMILY))


@pytest.mark.parametrize(
    ("title", "body", "expected"),
    [
        ("", "Zelda Quarrymoor came with Orlo.", {"zelda", "orlo"}),
        ("", "Zelda Quarrymoor came. Nearby a baker, Orlo of Elm Street, sells bread.", {"zelda"}),
        ("", "Zelda Quarrymoor came with her son Tavish.", {"zelda"}),
        ("", "Zelda Quarrymoor came with her son Tavish Quarrymoor.", {"zelda", "tavish"}),
        ("", "Orlo Vantongeren came with Pimlo and Wimlo.", {"orlo", "wim"}),
        ("Tavish Is Five", "Zelda Quarrymoor gave a party for Tavish.", {"zelda", "tavish"}),
        ("", "Zelda Quarrymoor sang for Tavish. Tavish slept. Then Tavish woke.", {"zelda"}),
    ],
)
def test_the_first_name_of_a_child_or_private_relative_is_tagged_only_if_the_title_has_it(
    title: str, body: str, expected: set[str]
) -> None:
    assert {person.id for person in TAGGER.tag(title, body).people} == expected
