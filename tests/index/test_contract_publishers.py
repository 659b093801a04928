"""No backend returns a copyright notice that an earlier version stored as the name of an outlet."""

from aggregator.index import Index, Search
from tests.support.stories import make_story


def test_a_copyright_notice_that_was_stored_as_a_publisher_is_never_returned(index: Index) -> None:
    notice = "Copyright (C) 2006 Lantern Holdings. All rights reserved."
    index.load([make_story("notice", publisher=notice), make_story("name", publisher="The Lantern Post")])
    index.refresh()
    publishers = {hit.story.id: hit.story.publisher for hit in index.search(Search()).hits}
    assert publishers == {"notice": None, "name": "The Lantern Post"}
