"""Which headlines take back earlier news."""

import pytest

from aggregator.search.turns.reversals import find_reversals, takes_back

BUYS, DIES = "Zora Quill buys lighthouse island", "Zora Quill dies at 78"


@pytest.mark.parametrize(
    ("earlier", "later", "expected"),
    [
        (BUYS, "Zora Quill did not buy the place", True),
        (BUYS, "Zora Quill hasn’t bought lighthouse island", True),
        (BUYS, "Zora Quill denies it", True),
        (BUYS, "Zora Quill won't paint her lighthouse", False),
        (BUYS, "Believe it or not, Zora Quill buys lighthouse island", False),
        (DIES, "Zora Quill is NOT dead", True),
        (DIES, "Zora Quill wasn't afraid of death", False),
        ("Zora Quill's death confirmed", "Zora Quill wasn't afraid of death", False),
        ("Zora Quill and Milo Vance divorce", "Zora Quill and Milo Vance haven't split", True),
        ("Zora Quill and Milo Vance split", "Zora Quill and Milo Vance aren't getting divorced", True),
        ("Zora Quill and Milo Vance are missing", "Zora Quill and Milo Vance weren't missing", True),
        ("Zora Quill is missing", "Zora Quill found safe", True),
        ("Zora Quill will not tour", "Zora Quill won't tour", False),
        (BUYS, "", False),
    ],
)
def test_a_negation_takes_back_only_what_it_negates(earlier, later, expected):
    assert takes_back(later, [earlier]) is expected


def test_only_an_earlier_headline_can_be_negated():
    denial = "Zora Quill is not dead"
    assert find_reversals([denial, DIES, denial]) == [2]
