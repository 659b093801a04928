"""A headline opens the article, and our own page is one link away."""

from dataclasses import replace

import pytest

from aggregator.index import Index
from tests.support.newsroom import NOON, make_full_story
from tests.support.web import add_stories, get_page, get_text, make_app, make_client

STORY = make_full_story()
LISTS = ("/", "/search?q=bakery", "/celebrities", "/celebrities/odalys-merrowick", "/digests/2026-11-20")


def list_targets(index: Index, path: str) -> tuple[set[str], set[str]]:
    """Return where the story's headline leads on a page, and where all links do."""
    links = get_page(make_client(make_app(index)), path).cssselect("main a")
    return {link.get("href") for link in links if get_text(link) == STORY.title}, {link.get("href") for link in links}


@pytest.mark.parametrize("path", [*LISTS, f"/clusters/{STORY.id}"])
def test_a_headline_links_to_its_article_and_our_page_is_linked_too(index: Index, path: str) -> None:
    add_stories(index, [STORY])
    headlines, links = list_targets(index, path)
    assert headlines == {STORY.url}
    assert links & {f"/stories/{STORY.id}", f"/clusters/{STORY.id}?story={STORY.id}"}


@pytest.mark.parametrize("path", ["/search?q=bakery", f"/clusters/{STORY.id}"])
def test_the_headline_of_a_removed_story_links_to_our_page(index: Index, path: str) -> None:
    index.load([replace(STORY, removed=NOON, cluster=STORY.id)])
    index.refresh()
    headlines, links = list_targets(index, path)
    assert headlines == {f"/stories/{STORY.id}"}
    assert STORY.url not in links
