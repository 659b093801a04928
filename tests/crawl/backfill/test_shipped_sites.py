"""What the shipped specs let a backfill take."""

from aggregator.spiders.allkpop import AllKpop
from aggregator.spiders.enews import ENews
from aggregator.spiders.vulture import Vulture


def test_a_feed_on_a_platform_does_not_hide_the_outlets_sitemaps():
    assert Vulture().has_own_home


def test_the_name_of_a_feeds_script_is_no_section():
    assert AllKpop().is_in_scope("https://www.allkpop.com/article/2026/03/odessa-quill-buys-a-boat")


def test_other_editions_are_left_out():
    urls = [f"https://www.eonline.com{edition}/news/1000001/odessa-quill-buys-a-boat" for edition in ("", "/ca", "/de")]
    assert list(filter(ENews().is_in_scope, urls)) == urls[:1]
    assert list(filter(ENews(backfill_since="2026").is_story, urls)) == urls[:1]
    assert list(filter(ENews().is_story, urls)) == urls
    canadian = type("Canadian", (ENews,), {"feeds": ("https://www.eonline.com/ca/feed.xml",)})
    assert canadian(backfill_since="2026").is_story(urls[1])
