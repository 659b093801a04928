"""Whom a headline accuses of a crime."""

import pytest

from aggregator.claims.accused import find_accused
from aggregator.happenings.grammar import Headline
from aggregator.happenings.news import title_mentions
from tests.support.happenings import IDS_BY_FIRST_NAME, make_labelled_story


@pytest.mark.parametrize(
    ("title", "names"),
    [
        ("Odalys accused of fraud", "Odalys"),
        ("Singer Odalys, 50, is accused of assault by Tavian", "Odalys"),
        ("Odalys accused by Tavian of stalking", "Odalys"),
        ("Odalys: singer faces new sexual assault allegations", "Odalys"),
        ("Odalys denies theft", "Odalys"),
        ("Tavian accuses ex-wife Odalys of blackmail", "Odalys"),
        ("Tavian alleges that Odalys assaulted him", "Odalys"),
        ("Odalys and Tavian accused of tax evasion", "Odalys Tavian"),
        ("Odalys accused of being rude", ""),
        ("Odalys accuses festival of fraud", ""),
        ("Tavian accuses Odalys's driver of theft", ""),
        ("Odalys's lawyer accused of theft", ""),
        ("Friend of Odalys accused of theft", ""),
        ("Odalys slams editor accused of assault", ""),
        ("Man accused of stalking Odalys", ""),
        ("Man who followed Odalys accused of stalking", ""),
        ("Odalys assaulted by fan, police allege", ""),
    ],
)
def test_only_the_person_who_is_accused_of_a_crime_is_found(title: str, names: str) -> None:
    story = make_labelled_story(title)
    accused = find_accused(Headline.parse(title, title_mentions(story)))
    assert accused == {IDS_BY_FIRST_NAME[name] for name in names.split()}
