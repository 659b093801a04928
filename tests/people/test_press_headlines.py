"""Headlines in five languages about each country's celebrities. The tagger has to detect the language."""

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
def test_precision_and_recall_are_high(shipped_tagger: Tagger, language: str) -> None:
    cases = [(headline, people) for code, headline, people in HEADLINES if code == language]
    tagged_ids = [frozenset(person.id for person in shipped_tagger.tag(headline, "").people) for headline, _ in cases]
    correct = sum(len(people & ids) for (_, people), ids in zip(cases, tagged_ids, strict=True))
    assert correct >= 0.92 * sum(len(people) for _, people in cases)
    assert correct >= 0.96 * sum(map(len, tagged_ids))


def test_the_language_of_95_percent_of_the_headlines_is_detected() -> None:
    is_detected = [guess_language(headline) == language for language, headline, _ in HEADLINES]
    assert sum(is_detected) >= 0.95 * len(is_detected)
