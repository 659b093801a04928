"""Texts that nobody would write in good faith: all are answered, within bounds."""

import pytest

from aggregator.attribution import Attributor, sighting
from aggregator.attribution import attributor as reading
from aggregator.model import Attribution
from tests.support.effort import measure_effort

MAX_TEXT = reading.MAX_TEXT // 10
MAX_SIGHTINGS = sighting.MAX_SIGHTINGS // 10
MOST_EFFORT = 40  # the worst took 12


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
def test_a_text_is_answered_within_bounds(attributor: Attributor, text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reading, "MAX_TEXT", MAX_TEXT)
    monkeypatch.setattr(sighting, "MAX_SIGHTINGS", MAX_SIGHTINGS)
    whole = text * (MAX_TEXT // len(text) + 1)
    found: list[Attribution] = []
    assert measure_effort(lambda: found.extend(attributor.attributions(whole, whole))) < MOST_EFFORT
    assert len(found) <= 2 * MAX_SIGHTINGS
    assert all(one.end <= MAX_TEXT for one in found)


@pytest.mark.parametrize("text", ["", " ", "\0", "“”", "!", "TMZ", "told", "(TMZ)", ":", "told TMZ", "TMZ:"])
def test_a_scrap_raises_nothing(attributor: Attributor, text: str) -> None:
    for title, body in ((text, ""), ("", text), (text, text)):
        for one in attributor.attributions(title, body):
            whole = title if one.field == "title" else body
            assert whole[one.start : one.end] == one.text
