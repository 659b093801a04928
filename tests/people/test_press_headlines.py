"""Headlines of the press of five languages, with the celebrities of their countries. The language is not given."""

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
def test_precision_and_recall_are_high(shipped: Tagger, language: str) -> None:
    wanted = [(headline, people) for written, headline, people in HEADLINES if written == language]
    tagged_ids = [frozenset(person.id for person in shipped.tag(headline, "").people) for headline, _ in wanted]
    correct = sum(len(people & got) for (_, people), got in zip(wanted, tagged_ids, strict=True))
    assert correct >= 0.92 * sum(len(people) for _, people in wanted)
    assert correct >= 0.96 * sum(map(len, tagged_ids))


def test_the_language_of_nineteen_headlines_in_twenty_is_detected() -> None:
    is_detected = [guess_language(headline) == language for language, headline, _ in HEADLINES]
    assert sum(is_detected) >= 0.95 * len(is_detected)
