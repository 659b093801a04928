"""Names that differ from ordinary words only in their punctuation."""

from dataclasses import replace

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import IN_STORY, Alias
from tests.support.gazetteer_entries import make_entry


@pytest.mark.parametrize(
    ("alias", "printed", "is_name"),
    [
        ("I.D", "I.D", True),
        ("I.D", "I.D's dog", True),
        ("I.D", "I'd", False),
        ("I.D", "I’D", False),
        ("We-Ll", "We'll", False),
        ("Zel'd", "Zel’d", True),
        ("A-Day", "A-Day", True),
        ("A-Day", "A Day", False),
        ("B.Right", "Bright", False),
        ("Z-Marble", "Z Marble", True),
    ],
)
def test_a_stage_name_does_not_match_ordinary_words(alias: str, printed: str, is_name: bool) -> None:
    tagger = Tagger(Gazetteer.of([make_entry("Al Fenn", alias, fame=1)]))
    assert bool(tagger.tag("", f"She said that {printed} come along later.", "en").people) is is_name


def test_a_contraction_is_no_nickname_of_somebody_in_the_story() -> None:
    entry = replace(make_entry("Al Fenn"), aliases=(Alias("Al Fenn"), Alias("I.D", frozenset({IN_STORY}))))
    tagging = Tagger(Gazetteer.of([entry])).tag("", "Al Fenn came along. I'd say that I.D sang well.", "en")
    assert [mention.text for mention in tagging.mentions] == ["Al Fenn", "I.D"]
