"""Headlines of the press of five languages, with the celebrities of their countries. Nothing says the language."""

from pathlib import Path

import pytest

from aggregator.people import Tagger
from aggregator.people.spelling.language import guess_language

LINES = (Path(__file__).parent / "press_headlines.txt").read_text("utf-8").splitlines()
HEADLINES = [
    (language, headline, frozenset(filter(None, people.split(", "))))
    for language, headline, people in (line.split(" | ") for line in LINES if not line.startswith("#"))
]
LANGUAGES = sorted({language for language, _, _ in HEADLINES})


@pytest.mark.parametrize("language", LANGUAGES)
def test_nearly_everybody_is_found_and_hardly_anybody_else(shipped: Tagger, language: str) -> None:
    wanted = [(headline, people) for written, headline, people in HEADLINES if written == language]
    found = [frozenset(person.id for person in shipped.tag(headline, "").people) for headline, _ in wanted]
    right = sum(len(people & got) for (_, people), got in zip(wanted, found, strict=True))
    assert right >= 0.92 * sum(len(people) for _, people in wanted)
    assert right >= 0.96 * sum(map(len, found))


def test_the_language_of_nineteen_headlines_in_twenty_is_told() -> None:
    told = [guess_language(headline) == language for language, headline, _ in HEADLINES]
    assert sum(told) >= 0.95 * len(told)
