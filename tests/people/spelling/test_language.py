from types import SimpleNamespace
from typing import cast

import pytest

from aggregator.people import Tagger, english
from aggregator.people.spelling.language import LANGUAGES, Rules, rules_of
from aggregator.people.word_lists import WORDS_DIR


def test_a_language_tag_is_matched_by_its_first_two_letters() -> None:
    assert rules_of("en-GB") is LANGUAGES["en"]
    assert rules_of("EN") is LANGUAGES["en"]


def test_every_language_with_a_file_of_words_is_listed() -> None:
    assert {path.stem for path in WORDS_DIR.glob("??.txt")} == LANGUAGES.keys()


def test_an_unknown_language_uses_the_english_rules() -> None:
    assert rules_of("xx") is english
    assert rules_of(None) is english


def test_a_story_is_tagged_with_the_rules_of_its_language(tagger: Tagger, monkeypatch: pytest.MonkeyPatch) -> None:
    english_rules = {name: getattr(english, name) for name in dir(english) if name.isupper()}
    rules = SimpleNamespace(**{**english_rules, "KINSHIP": frozenset({"frouzo"})})
    monkeypatch.setitem(LANGUAGES, "zz", cast(Rules, rules))
    body = "Jane Oddlestone ul frouzo Peter."
    assert len(tagger.tag("", body, "zz").people) == 2
    assert len(tagger.tag("", body, "en").people) == 1
