"""Only the start of a very long headline or text is compared with others."""

from aggregator.clusters.duplicates import MAX_WORDS, ShingledText
from aggregator.clusters.profiles import MAX_TEXT_CHARS, profile
from aggregator.clusters.same_news import StoryText
from aggregator.clusters.words import MAX_HEADLINE_CHARS, is_negated, negated_words, stems

LONG_HEADLINE = "Ferry".ljust(MAX_HEADLINE_CHARS) + " is not sailing tonight"
LONG_TEXT = "Ferry".ljust(MAX_TEXT_CHARS) + " harbour"


def test_the_words_of_a_text_are_cut() -> None:
    assert len(ShingledText.of("ferry " * 2 * MAX_WORDS).words) == MAX_WORDS


def test_the_end_of_a_very_long_title_is_not_in_the_profile() -> None:
    assert profile(LONG_TEXT, "") == profile("Ferry", "")


def test_the_end_of_a_very_long_body_has_no_stems() -> None:
    assert StoryText(LONG_TEXT).body_stems == StoryText("Ferry").body_stems


def test_the_end_of_a_very_long_headline_has_no_stems() -> None:
    assert stems(LONG_HEADLINE) == stems("Ferry")


def test_a_negation_at_the_end_of_a_very_long_headline_is_not_read() -> None:
    assert not is_negated(LONG_HEADLINE)
    assert negated_words(LONG_HEADLINE) == ()
