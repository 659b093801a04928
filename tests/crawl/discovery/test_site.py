"""Which links and redirects count as a site's own."""

import pytest

from aggregator.crawl.discovery.links import Link
from aggregator.crawl.discovery.site import Site

FEED = "https://news.example/rss.xml"
STORY = "https://news.example/news/odessa-quill-opens-a-bakery"
MOVED_STORY = STORY.replace("news.example", "moved.example")


@pytest.fixture
def spider():
    return Site("news", feeds=(FEED,))


def test_the_target_of_a_redirecting_link_is_requested_if_it_is_on_the_site(spider):
    (link,) = spider.resolve_feed_links([Link(STORY, entry_url="https://clicks.example/1")])
    assert link.url == STORY


@pytest.mark.parametrize(("final_url", "has_moved"), [(MOVED_STORY, True), ("https://moved.example/", False)])
def test_a_site_has_moved_if_its_feed_and_a_story_redirect_to_the_same_paths_elsewhere(spider, final_url, has_moved):
    spider.detect_move(FEED, "https://moved.example/rss.xml", [Link(STORY)])
    assert spider.confirm_move(STORY, final_url) is has_moved
    assert spider.is_ours(MOVED_STORY) is has_moved


def test_a_redirect_between_other_sites_is_no_move(spider):
    spider.detect_move("https://other.example/rss.xml", "https://moved.example/rss.xml", [Link(MOVED_STORY)])
    assert not spider.is_ours(MOVED_STORY)
