"""The parts of a sentence."""

from aggregator.claims.quotable import Sentence


def test_masking_an_inserted_clause_keeps_the_offsets() -> None:
    sentence = Sentence("Mara Quill, who owns a bakery, is arrested after a row", "title")
    assert "bakery" not in sentence.main_clause
    assert sentence.text[: len(sentence.main_clause)].strip() == "Mara Quill, who owns a bakery, is arrested"
