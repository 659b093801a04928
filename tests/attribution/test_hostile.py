"""Hostile texts are processed within time and size limits."""

import pytest

from aggregator.attribution import Attributor, sighting
from aggregator.attribution import attributor as reading
from aggregator.model import Attribution
from tests.support.effort import measure_effort

MAX_TEXT = reading.MAX_TEXT // 10
MAX_SIGHTINGS = sighting.MAX_SIGHTINGS // 10
MAX_EFFORT = 60  # the slowest case measured 12


@pytest.mark.parametrize(
    "text",
    [
        "told People ",
        "x.com ",
        "Aa Bb can reveal ",
        "Vogue and Elle and TMZ and ",
        "magazine Aa Bb Cc Dd ",
        "he said that she told people close to TMZ reported in Vogue on Instagram with ",
        '"a ',
        "A.",
        "told" + " " * 150 + "TMZ ",
        "spoke the ",
        "tweet ",
        "\n",
        "\ud800",
        "e\u0301",
    ],
)
def test_repetitive_text_takes_bounded_time(attributor: Attributor, text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reading, "MAX_TEXT", MAX_TEXT)
    monkeypatch.setattr(sighting, "MAX_SIGHTINGS", MAX_SIGHTINGS)
    long_text = text * (MAX_TEXT // len(text) + 1)
    credits: list[Attribution] = []
    assert measure_effort(lambda: credits.extend(attributor.attributions(long_text, long_text))) < MAX_EFFORT
    assert len(credits) <= 2 * MAX_SIGHTINGS
    assert all(credit.end <= MAX_TEXT for credit in credits)


@pytest.mark.parametrize("text", ["", " ", "\0", "“”", "!", "TMZ", "told", "(TMZ)", ":", "told TMZ", "TMZ:"])
def test_a_short_fragment_gives_correct_offsets(attributor: Attributor, text: str) -> None:
    for title, body in ((text, ""), ("", text), (text, text)):
        for credit in attributor.attributions(title, body):
            field_text = title if credit.field == "title" else body
            assert field_text[credit.start : credit.end] == credit.text
