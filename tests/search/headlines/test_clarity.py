"""The clarity of a headline, and which headlines later news has overtaken."""

import pytest

from aggregator.search.headlines.clarity import LENGTH_PENALTY, MAX_WORDS, MIN_WORDS, clarity
from aggregator.search.ranking.titles import best_title
from aggregator.search.turns.developments import find_overtaken

PLAN = "Zora Quill plans a winter harbour concert"
REVERSAL = "Zora Quill cancels winter harbour concert"
CONFIRMATION = "Zora Quill confirms winter harbour concert"


@pytest.mark.parametrize(
    ("words", "penalty"),
    [(MIN_WORDS - 1, LENGTH_PENALTY), (MIN_WORDS, 0), (MAX_WORDS, 0), (MAX_WORDS + 1, LENGTH_PENALTY)],
)
def test_a_very_short_or_very_long_headline_is_less_clear(words, penalty):
    assert clarity("word " * words) == -penalty


@pytest.mark.parametrize(
    ("titles", "overtaken"),
    [
        ([PLAN, REVERSAL, PLAN], {0, 2}),
        ([PLAN, REVERSAL, CONFIRMATION], {0, 1}),
        ([PLAN, CONFIRMATION], set()),
        ([PLAN, CONFIRMATION, "Ferry company cancels a crossing"], set()),
    ],
    ids=["reversal", "confirmation after a reversal", "confirmation alone", "reversal of a side matter"],
)
def test_only_a_reversal_of_the_main_news_overtakes_other_headlines(titles, overtaken):
    assert find_overtaken(titles) == overtaken


def test_titles_without_words_can_be_compared():
    assert best_title(["", "…"]) == 0


def test_a_headline_about_reactions_is_less_clear():
    assert clarity(f"Fans cheer as {PLAN}") < clarity(PLAN)


def test_a_major_happening_breaks_a_tie():
    assert best_title([PLAN, PLAN]) == 0
    assert best_title([PLAN, PLAN], major={1}) == 1
