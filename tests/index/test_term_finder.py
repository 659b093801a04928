"""Finding a few terms gives what analysing the whole text gives."""

from itertools import pairwise
from random import Random
from unittest.mock import Mock

import pytest

from aggregator.index.query.analysis import normalize_word, stem, stems, words
from aggregator.index.term_finder import find_terms

WORDS = """
dying lying skies ties cried happy Happily hoping hopped possibility sensibly relational agency idly early only news
Wedding WEDS eye yes I the and & R&B O'Hara l'actrice it's it’s U.S. 2,000 90's x² ½ café CAFE cafe\u0301 Ærø straße ﬁlm
İz ｆｕｌｌ 결혼 свадьба ёлка — 🙂
"""
SEPARATORS = (*"    \n\t\u00a0-_.?’…", "", "\n\n", " - - - ")
FILLER = " zzzzzzzz" * 200


@pytest.mark.parametrize(("analyse", "normalize"), [(stems, stem), (words, normalize_word)])
def test_the_terms_and_their_short_distances_are_those_of_the_whole_text(rng: Random, analyse, normalize) -> None:
    for _ in range(300):
        text = "".join(word + rng.choice(SEPARATORS) for word in rng.choices(WORDS.split(), k=20))
        wanted = frozenset(term.text for term in rng.choices(analyse(text), k=4))
        text = rng.choice((text, text + FILLER, f"{FILLER} {text}"))
        max_gap = rng.randrange(4)
        expected = [term for term in analyse(text) if term.text in wanted]
        found = list(find_terms(text, wanted, normalize, max_gap))
        assert describe(found, max_gap) == describe(expected, max_gap), text


def describe(terms, max_gap: int):
    distances = [min(second.position - first.position, max_gap + 1) for first, second in pairwise(terms)]
    return [(term.text, term.start, term.end) for term in terms], distances


def test_words_that_cannot_match_are_not_analysed() -> None:
    normalize = Mock(side_effect=stem)
    list(find_terms(f"{FILLER} “Weddings” newlywed{FILLER}", frozenset({"wed"}), normalize, 0))
    normalize.assert_called_once_with("Weddings")
