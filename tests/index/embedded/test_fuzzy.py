"""Regular expressions find the same words as a comparison with the whole vocabulary."""

import random
from contextlib import closing

import pytest

from aggregator.index import Search
from aggregator.index.embedded import EmbeddedIndex
from aggregator.index.query.analysis import fuzzy_matches
from aggregator.index.query.nodes import Fuzzy
from tests.support.stories import make_story


@pytest.mark.slow
@pytest.mark.parametrize("letters", ["abc", "aж1", "𐐨𐐩a"])
def test_a_fuzzy_word_finds_exactly_the_similar_ones(tmp_path, monkeypatch, letters, rng: random.Random):
    monkeypatch.setattr("aggregator.index.embedded.fuzzy.MIN_STORIES_FOR_PATTERNS", 0)
    short = {"".join(rng.choices(letters, k=rng.randint(1, 6))) for _ in range(150)}
    vocabulary = sorted({*short, *(letters * 10 + ending for ending in ("", "a", "aa", "aaa"))})
    with closing(EmbeddedIndex(tmp_path)) as index:
        index.load([make_story(word, word, cluster=word) for word in vocabulary])
        index.refresh()
        for word in (*rng.sample(vocabulary, 12), letters[0], letters[:2], letters * 10):
            for edits in (1, 2):
                hits = index.search(Search(Fuzzy(word, edits, "title"), limit=len(vocabulary))).hits
                assert {hit.story.id for hit in hits} == set(fuzzy_matches(word, vocabulary, edits)), (word, edits)
