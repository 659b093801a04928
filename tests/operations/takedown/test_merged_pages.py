"""The takedown of a story that an earlier release has merged, without recording the URLs of its pages."""

from contextlib import closing
from dataclasses import replace

import pytest

from aggregator.index import open_index
from aggregator.index.takedowns import Takedown
from aggregator.model import Fetch
from aggregator.pipeline.takedowns.target import find_target
from aggregator.utils.urls import story_id
from tests.support.paged_story import TITLE
from tests.support.stories import make_story


@pytest.mark.parametrize(("suffix", "is_covered"), [("", True), ("/2", True), ("/3", False), ("-2", False)])
def test_its_wordpress_pages_go_with_it_even_if_one_is_a_story_too(tmp_path, suffix, is_covered):
    story = make_story("ferry", TITLE)
    merged = replace(story, fetches=(Fetch(story.fetched, story.text_hash, parts=2),))
    url = f"{story.canonical_url}/2"
    part = replace(story, id=story_id(url), url=url, canonical_url=url)
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.put([merged, part])
        index.refresh()
        target = find_target(index, Takedown(story.canonical_url + suffix, False, story.fetched, "ada"))
    assert target.stories == ({merged.id, part.id} if is_covered else set())
