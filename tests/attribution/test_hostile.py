"""Hostile texts are processed within time and size limits."""

from string import ascii_lowercase
from unittest.mock import Mock

import pytest

from aggregator.attribution import Attributor, Outlets, sighting
from aggregator.attribution import attributor as reading
from aggregator.attribution.passage import MAX_QUOTATION_CHARS, MAX_SENTENCE_CHARS, Passage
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
@pytest.mark.slow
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


@pytest.mark.parametrize("field", ["title", "body"])
def test_a_credit_beyond_the_length_limit_is_not_read(attributor: Attributor, field: str) -> None:
    credit = "The ferry is late, she told TMZ. "
    texts = {"title": "", "body": "", field: credit + "It rained all day. " * 15_000 + credit.replace("TMZ", "Vogue")}
    assert len(attributor.attributions(**texts)) == 1


@pytest.mark.parametrize("text", ["She told TMZ. ", "She tweeted that it was late. ", "See ferry.com. ", "See Fox 5. "])
def test_only_the_first_names_of_each_kind_are_compared(
    outlets: Outlets, text: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    drop_overlaps = Mock(wraps=sighting._drop_overlaps)
    monkeypatch.setattr(sighting, "_drop_overlaps", drop_overlaps)
    sighting.OutletFinder(outlets).sightings(Passage("body", text * 1200))
    (compared,) = drop_overlaps.call_args.args
    assert 500 <= len(compared) <= 1000  # "Fox 5" is found as a station and as a network


def test_the_number_of_names_of_all_kinds_is_limited(outlets: Outlets) -> None:
    passage = Passage("body", "She told TMZ. See ferry.com. " * 600)
    assert len(sighting.OutletFinder(outlets).sightings(passage)) == 500


def test_the_number_of_unlisted_outlets_is_limited(outlets: Outlets) -> None:
    text = " ".join(f"Quay{letter} can reveal it." for letter in ascii_lowercase)
    assert len(sighting.OutletFinder(outlets).sightings(Passage("body", text))) == sighting.MAX_UNLISTED


def test_a_sentence_without_an_end_is_cut_on_both_sides_of_a_name() -> None:
    sentence = Passage("body", "and so " * 2000).sentence(7000, 7003)
    assert (sentence.start, sentence.end) == (7000 - MAX_SENTENCE_CHARS, 7003 + MAX_SENTENCE_CHARS)


def test_a_mark_that_is_closed_too_late_opens_no_quotation() -> None:
    assert Passage("body", f"“{'a' * MAX_QUOTATION_CHARS}”").quotations == ()
