"""A description between a name and its verb doesn't change who has died."""

import pytest

from aggregator.happenings.detect import normalise_headline
from aggregator.happenings.news import news_happenings
from aggregator.happenings.obituaries import normalise_obituary
from tests.support.happenings import IDS_BY_FIRST_NAME, make_labelled_story


def list_dead(title: str) -> list[str]:
    story = make_labelled_story(title)
    return [name for name, id in IDS_BY_FIRST_NAME.items() if "death" in news_happenings(story, [id])]


@pytest.mark.parametrize(
    "title",
    [
        "Odalys, Tavian Guitarist, Dies at 65",
        "Odalys, Tavian Singer and Co-Founding Member, Dead at 85",
        "Odalys, guitarist with Tavian, has died aged 65",
        "Odalys, Tavian’s Guitarist on ‘Harbour Lights,’ Dies at 65",
        "Odalys, Tavian Guitarist, Singer and Painter, Passes Away at 65",
        "Odalys, daughter of Tavian, found dead at 34",
        "Odalys, of Tavian, dies at 65",
        "Odalys, Who Discovered Tavian, Dies at 80",
        "Odalys, whose songs were sung by Tavian, dies at 80",
        "Odalys, whose son Tavian is a singer, dies at 80",
    ],
)
def test_the_opening_name_has_died(title: str) -> None:
    assert list_dead(title) == ["Odalys"]


@pytest.mark.parametrize(
    "title",
    [
        "Odalys, whose son Tavian, died",
        "Odalys, whose son Tavian, died at 30, cancels tour",
        "Odalys, Whose Former Husband, Tavian, Dies at 60",
        "Odalys, whose son Tavian, 30, has died",
        "Odalys, the singer, mourns Tavian, dead at 80",
        "Odalys, singer, says her father, 80, has died",
        "Odalys, 60, attends funeral of Bob Smith, killed in crash",
        "Odalys, Tavian and more stars on the drummer, dead at 80",
        "Odalys, Tavian Praise Late Drummer, Dead at 80",
        "Odalys, Tavian Lose Drummer, Dead at 80",
        "Odalys, Tavian Bid Farewell to Drummer, Dead at 80",
        "Odalys, Tavian Singer, Buries Father, Dead at 80",
    ],
)
def test_somebody_else_has_died(title: str) -> None:
    assert "Odalys" not in list_dead(title)


@pytest.mark.parametrize(
    "title",
    [
        "Person0, wife Person1, found dead at home",
        "Person0, Person1 and Person2, dead in crash",
        "Person0, Person1 Cancel Show After Drummer, 80, Dies",
        "Person0, Person1 Praise Person2, Dead at 80",
        "Person0, Person1 Honor Late Drummer, Dead at 80",
        "Person0, Person1 Drummer, Person2, Dies at 80",
        "Person0, whose drummer Person1, died",
        "Person0, Person1 guitarist, plays on",
    ],
)
def test_what_may_be_no_description_is_kept(title: str) -> None:
    assert normalise_obituary(title) == normalise_headline(title)


def test_a_description_may_name_both_parents() -> None:
    assert normalise_obituary("Person0, Person1 and Person2's only child, dead at 54") == "person0 dead at 54"


def test_only_the_description_is_ever_left_out(rng) -> None:
    words = ["Person0", "Person1", ",", ",", "whose", "son", "‘Tide,’", "dies", "dead", "of", "45", "", "after"]
    for _ in range(500):
        middle = " ".join(rng.choices(words, k=rng.randint(0, 6))).replace(" ,", ",")
        title = f"Person0, {middle}, dies at 80"
        shortened = normalise_obituary(title)
        assert shortened == normalise_headline(title) or shortened.startswith(("person0 d", "person1 d"))
        assert shortened.endswith("dies at 80")
