"""A server may return the keys of stored JSON in any order."""

from dataclasses import replace

from aggregator.clusters.profiles import profile
from aggregator.clusters.window import ClusterInput, StoryWindow


def test_a_copy_is_found_whatever_the_order_of_its_stored_terms() -> None:
    original = profile("", " ".join(f"word{number}" for number in range(60)))  # all terms weigh the same
    reordered = replace(original, terms=dict(reversed(list(original.terms.items()))))
    window = StoryWindow([ClusterInput("stored", reordered)])
    copy = window.put(ClusterInput("new", original))
    assert "stored" in {story.id for story in window.neighbours(copy)}
