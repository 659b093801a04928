"""The lists of an inverted index are read when they are needed."""

from aggregator.utils.postings import Postings, share_postings


def test_the_keys_of_a_story_share_its_posting_but_not_their_lists():
    postings = Postings(share_postings(lambda key: [(float(number), f"s{number}") for number in range(2)]))
    assert postings["harbour"][0] is postings["bookshop"][0]
    postings.discard(["harbour"], (0.0, "s0"))
    assert postings == {"harbour": [(1.0, "s1")], "bookshop": [(0.0, "s0"), (1.0, "s1")]}
