"""An outcome's words are both in a pattern and in a search. A pattern that the search misses would never be tried."""

import re
from contextlib import closing
from importlib.resources import files

import pytest

from aggregator.index import Search, open_index
from aggregator.search.turns.aftermaths import match_outcome_words
from aggregator.utils.wordlists import read_sections
from tests.support.stories import make_story

EXAMPLES = {
    "cancellation": [
        *("postpones", "delayed", "reschedules", "cancelled", "calls off", "shelved", "scrapped", "pulls out"),
        *("pulled from", "withdrew", "will no longer"),
    ],
    "settlement": [
        *("has settled", "settles", "found not guilty", "acquitted", "settlement", "finalises", "drops lawsuit"),
        "charges dismissed",
    ],
    "win": ["cleared of", "not liable", "jury sides with", "beats lawsuit", "wins bid to dismiss charges"],
    "rescue": ["found safe"],
    "survival": [
        *("she is alive", "person0 alive and well", "death hoax", "death rumours are false"),
    ],
    "denied death": [
        *(f"{verb} death rumours" for verb in ("denies", "dismisses", "debunks", "refutes", "quashes", "shuts down")),
        *("falsely reports death", "wrongly declared dead", "misreported dead", "i'm not dead"),
    ],
    "no charge": ["freed without charge", "won't be charged", "will not face charges", "no charges"],
}


@pytest.mark.parametrize("section", EXAMPLES)
def test_the_search_finds_an_example_of_each_pattern(tmp_path, section):
    titles = EXAMPLES[section]
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.load([make_story(f"story{number}", title) for number, title in enumerate(titles)])
        index.refresh()
        assert {hit.story.title for hit in index.search(Search(match_outcome_words(), limit=50)).hits} == set(titles)
    for pattern in read_sections(files("aggregator.search.headlines") / "data" / "wording.txt")[section]:
        assert any(re.search(pattern, title) for title in titles), pattern
