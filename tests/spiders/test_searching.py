"""Sources that find themselves: where the spec's fail, where a feed moves on too quickly, where a site has moved."""

from datetime import UTC, datetime, timedelta
from email.utils import format_datetime

from aggregator.index import open_index
from aggregator.spiders.discovery.site import Source
from aggregator.spiders.discovery.state import DiscoveryState
from tests.spiders.crawls import Crawls
from tests.spiders.paper import Paper, Sheet

NOW = datetime.now(UTC)


def sitemap(paper: Paper, path: str, *links: str) -> str:
    """Write a sitemap of stories of the last hour; its URL."""
    places = "".join(f"<url><loc>{paper.url(link)}</loc><lastmod>{NOW.isoformat()}</lastmod></url>" for link in links)
    paper.put(path, f"<urlset>{places}</urlset>")
    for link in links:
        paper.story(link)
    return paper.url(path)


def remembered(crawls: Crawls, *feeds: str) -> DiscoveryState:
    """What is remembered of the site whose spec names these feeds."""
    index = open_index(crawls.index)
    try:
        return DiscoveryState.load(index, "site", [Source("feed", url) for url in feeds])
    finally:
        index.close()


def later(crawls: Crawls, *feeds: str) -> None:
    """As if the last look had been two days ago."""
    memory = remembered(crawls, *feeds)
    index = open_index(crawls.index)
    old = NOW - timedelta(days=2)
    DiscoveryState(memory.spec, memory.found, old, memory.worked and old, memory.sought and old, seen=memory.seen).save(
        index, "site"
    )
    index.close()


def test_the_feed_that_the_home_page_declares_takes_the_place_of_one_that_is_gone(crawls: Crawls, paper: Paper) -> None:
    paper.put("/", '<html><head><link rel="alternate" type="application/rss+xml" href="/new.xml"></head></html>')
    paper.feed("/new.xml", "/story/1")
    gone = paper.url("/old.xml")
    crawl = crawls.crawl({"feeds": (gone,)}, [paper.address])
    assert crawl.paths == ["/story/1"]
    assert not crawl.tally.is_failed
    paper.feed("/new.xml", "/story/2")
    assert crawls.crawl({"feeds": (gone,)}, [paper.address]).paths == ["/story/2"]
    assert paper.statuses("/") == [200]
    assert paper.statuses("/old.xml") == [404]  # remembered, and not looked for again
    later(crawls, gone)
    paper.sheets["/new.xml"] = Sheet(b"", 410)
    paper.feed("/old.xml", "/story/3")
    assert crawls.crawl({"feeds": (gone,)}, [paper.address]).paths == ["/story/3"]


def test_the_feed_is_found_on_the_page_that_took_the_place_of_the_old_one(crawls: Crawls, paper: Paper) -> None:
    paper.put("/feeds", '<link rel="alternate" type="application/rss+xml" href="/all/gossip.xml"><p>Our feeds</p>')
    paper.feed("/all/gossip.xml", "/story/1")
    assert crawls.crawl({"feeds": (paper.url("/feeds"),)}, [paper.address]).paths == ["/story/1"]


def test_a_site_that_refuses_its_home_page_may_have_a_feed_at_the_usual_place(crawls: Crawls, paper: Paper) -> None:
    paper.sheets["/"] = Sheet(b"Forbidden", 403)
    paper.feed("/feed/", "/story/1")
    assert crawls.crawl({"home": paper.url("/")}, [paper.address]).paths == ["/story/1"]


def test_a_site_is_a_name_and_an_address(crawls: Crawls, paper: Paper) -> None:
    paper.put("/robots.txt", f"Sitemap: {paper.url('/pages.xml')}\nSitemap: {paper.url('/news-map.xml')}")
    sitemap(paper, "/news-map.xml", "/story/1")
    paper.listing("/", "/story/2")
    assert crawls.crawl({"home": paper.url("/")}, [paper.address]).paths == ["/story/1"]
    assert not paper.statuses("/pages.xml")


def test_without_feed_and_sitemap_the_home_page_is_the_listing(crawls: Crawls, paper: Paper) -> None:
    paper.listing("/", "/story/1", "/story/2", "/story/3")
    assert len(crawls.crawl({"home": paper.url("/")}, [paper.address]).pages) == 3


def test_nothing_is_looked_for_again_within_a_day(crawls: Crawls, paper: Paper) -> None:
    site = {"feeds": (paper.url("/gone"),)}
    assert crawls.crawl(site, [paper.address]).tally.is_failed
    asked = len(paper.statuses("/"))
    crawls.crawl(site, [paper.address])
    assert len(paper.statuses("/")) == asked
    later(crawls, paper.url("/gone"))
    crawls.crawl(site, [paper.address])
    assert len(paper.statuses("/")) == asked + 1


def test_what_came_and_went_between_two_looks_at_a_feed_is_taken_from_the_sitemap(crawls: Crawls, paper: Paper) -> None:
    site = {"feeds": (paper.feed("/feed", "/story/1", "/story/2"),)}
    first = crawls.crawl(site, [paper.address])
    paper.put("/robots.txt", f"Sitemap: {paper.url('/news-map.xml')}")
    sitemap(paper, "/news-map.xml", *(f"/story/{n}" for n in range(3, 9)))
    paper.feed("/feed", "/story/7", "/story/8")
    crawl = crawls.crawl(site, [paper.address])
    assert sorted(crawl.paths) == [f"/story/{n}" for n in range(3, 9)]
    assert first.tally.pause_s is None
    assert crawl.tally.pause_s is not None
    paper.feed("/feed", "/story/8", "/story/9")
    assert crawls.crawl(site, [paper.address]).paths == ["/story/9"]
    assert paper.statuses("/news-map.xml") == [200]


def test_a_site_that_moved_is_followed_and_its_stories_stay_the_same(crawls: Crawls, paper: Paper) -> None:
    site = {"feeds": (paper.feed("/feed", "/story/1"),)}
    crawls.crawl(site, [paper.address])
    with Paper() as new:
        for path in ("/feed", "/story/1", "/story/2"):
            paper.sheets[path] = Sheet(b"", 301, {"Location": new.url(path)}, has_validators=False)
        new.feed("/feed", new.url("/story/1"), new.url("/story/2"))
        new.story("/story/1")
        new.story("/story/2")
        crawl = crawls.crawl(site, [paper.address, new.address])
        assert [page.url for page in crawl.pages] == [new.url("/story/2")]
        assert dict(crawl.tally.failed) == {}


def test_a_feed_that_is_called_partial_or_accepted_is_read_if_it_is_whole(crawls: Crawls, paper: Paper) -> None:
    date = format_datetime(NOW)
    for status in (202, 203, 206):
        text = f"<rss><channel><item><link>/story/{status}</link><pubDate>{date}</pubDate></item></channel></rss>"
        paper.sheets[f"/{status}"] = Sheet(text.encode(), status)
        paper.story(f"/story/{status}")
    crawl = crawls.crawl({"feeds": tuple(paper.url(f"/{status}") for status in (202, 203, 206))}, [paper.address])
    assert len(crawl.pages) == 3


def test_a_story_that_is_only_accepted_is_asked_for_again(crawls: Crawls, paper: Paper) -> None:
    site = {"feeds": (paper.feed("/feed", "/story/1"),)}
    paper.sheets["/story/1"] = Sheet(b"<html><body>One moment</body></html>", 202)
    crawl = crawls.crawl(site, [paper.address])
    assert crawl.pages == []
    assert dict(crawl.tally.failed) == {"http 202": 1}
    (record,) = crawls.records(paper.url("/story/1"))
    assert record is not None
    assert record.next_due is not None
