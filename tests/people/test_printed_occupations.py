"""The occupation beside a name tells a singer from her namesake."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from aggregator.people.printed_occupations import means_namesake
from tests.support.namesakes import TOUR, make_described_story
from tests.support.newsroom import ODALYS


def judge(title, occupation):
    story = make_described_story(title.replace("NAME", ODALYS.name), TOUR)
    return means_namesake(story, [ODALYS.id], ["singer"], occupation)


@pytest.mark.parametrize(
    ("title", "occupation", "expected"),
    [
        ("Haulier NAME found dead", "haulier", True),
        ("NAME, 54, a retired haulier from Ely, is fined", "Haulier", True),
        ("NAME, a haulier based in Ely, is fined", "haulier", True),
        ("Lawyer NAME quits", "a defence lawyer in Ely", True),
        ("Actress NAME quits", "actor", True),
        ("Opera singer NAME quits", "opera singer", True),
        ("Labour MP NAME quits", "MP", True),
        ("NAME MP quits", "MP", True),
        ("NAME, MP for Ely, quits", "Labour MP", True),
        ("NAME MP quits", "politician", True),
        ("NAME, the MP's niece, sings", "MP", None),
        ("Singer NAME sues haulier", "haulier", False),
        ("Singer-songwriter NAME sues", "", False),
        ("Singer and actor NAME sues", "haulier", False),
        ("Sängerin NAME klagt", "haulier", False),
        ("Singer NAME quits", "singer", None),
        ("Haulier sues NAME", "haulier", None),
        ("NAME, the singer's namesake, is fined", "haulier", None),
        ("NAME, the daughter of a haulier, sings", "haulier", None),
        ("She met a haulier. NAME sings", "haulier", None),
    ],
)
def test_only_an_occupation_beside_the_name_counts(title, occupation, expected):
    assert judge(title, occupation) is expected


@settings(max_examples=50)
@given(st.text(max_size=60))
def test_nothing_that_an_editor_types_matches_a_bare_name(occupation):
    assert judge("NAME", occupation) is None
