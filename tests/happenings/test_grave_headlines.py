"""Headlines whose single words mislead: the classifier reads the whole sentence."""

import pytest

from aggregator.happenings.detect import detect_happenings
from aggregator.happenings.news import news_happenings
from tests.support.happenings import make_labelled_story
from tests.support.newsroom import ODALYS


@pytest.mark.parametrize(
    ("title", "kind"),
    [
        ("Odalys, beloved character actress, dies at 80", "death"),
        ("Character actress Odalys dead at 80", "death"),
        ("On-screen villain Odalys dies aged 80", "death"),
        ("Odalys dead at 70, three years after a fall", "death"),
        ("Odalys dies days before band's anniversary", "death"),
        ("Singer and painter Odalys dies at 80", "death"),
        ("Odalys and Tavian confirm split after nine years", "split"),
    ],
)
def test_no_word_hides_the_news(title: str, kind: str) -> None:
    assert kind in news_happenings(make_labelled_story(title), [ODALYS.id])


@pytest.mark.parametrize(
    "title",
    [
        "Odalys ally dies at 80",
        "Odalys-Backed Group and Collection of Stars Support Paper in Lawsuit Filing",
        "Odalys-led band sued over song",
        "Odalys bully dies at 80",
        "Odalys nearly dies in a fire",
        "Odalys almost dies on stage",
        "Odalys's character dies in the last episode",
        "Odalys's on-screen husband dies at 80",
        "Fans gather on anniversary of Odalys's death",
        "Odalys died 30 years ago",
        "Odalys has no plans to divorce Tavian",
    ],
)
def test_these_are_not_news_of_the_person(title: str) -> None:
    assert news_happenings(make_labelled_story(title), [ODALYS.id]) == ()


@pytest.mark.parametrize(
    ("title", "is_arrest"),
    [
        ("Odalys charged at by a bull on set", False),
        ("Odalys Booked For 2027 Harbour Winter Classic", False),
        ("Odalys booked for the Vennesund Festival in June", False),
        ("Odalys charged at Vennesund court", True),
        ("Odalys booked for assault at 2027 festival", True),
        ("Odalys booked for disrupting concert", True),
        ("Odalys booked for concert brawl", True),
        ("Odalys Booked For Obscene Show", True),
        ("Odalys booked for illegal concert in Vennesund", True),
    ],
)
def test_a_bull_and_a_show_make_no_arrest(title: str, is_arrest: bool) -> None:
    assert ("arrest" in detect_happenings(title)) == is_arrest
