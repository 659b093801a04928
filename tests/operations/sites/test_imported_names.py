"""A site that was imported from a list of feeds is called what its pages declare, unless the user chose a name."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.crawl.discovery.candidates import SourceCandidates
from aggregator.index import Index, open_index
from aggregator.operations.sites.feed_list import read_feed_list
from aggregator.operations.sites.spec import generate_spider
from aggregator.operations.sites.writer import SiteWriter
from aggregator.people import Gazetteer
from aggregator.pipeline.writing.outlet_name_writer import OutletNames
from aggregator.search.sites import find_declared_name, has_only_feed_title, load_site_names, store_site_names
from aggregator.spiders.base import NewsSpider
from aggregator.utils.days import Clock
from aggregator.web.context import AppContext
from tests.support.articles import make_article_html
from tests.support.mock_site import MockSite
from tests.support.project import Project
from tests.support.stories import make_story

FEED = "https://lantern.example/feed"
OPML = "<opml><body><outline type='rss' text='{title}' xmlUrl='{feed}'/></body></opml>"
DECLARATION = "<html><meta property='og:site_name' content='The Lantern Post'>"


@pytest.fixture
def site() -> Iterator[MockSite]:
    with MockSite() as site:
        yield site


def load_spider(source: str) -> type:
    namespace: dict[str, object] = {}
    exec(source, namespace)
    (spider,) = (value for value in namespace.values() if isinstance(value, type) and value is not NewsSpider)
    return spider


@pytest.mark.parametrize(
    ("feed_list", "is_replaced"),
    [
        (OPML.format(title='RSS: "News"', feed=FEED), True),
        (f"title,feed\nCelebrity,{FEED}\n", True),
        (f"name,feed\nMy Lantern,{FEED}\n", False),
        (f"My Lantern - {FEED}\n", False),
        (OPML.format(title="Nova", feed="https://medium.com/feed/@nova"), False),
    ],
)
def test_only_the_title_of_an_outlets_feed_gives_way(tmp_path: Path, feed_list: str, is_replaced: bool) -> None:
    (tmp_path / "feeds").write_text(feed_list, encoding="utf-8")
    (change,) = SiteWriter({}, dry_run=True).import_feeds(read_feed_list(tmp_path / "feeds", lambda _: None))
    assert has_only_feed_title(load_spider(change.source)) == is_replaced


def test_a_crawl_stores_the_declared_name_until_the_user_writes_another(tmp_path: Path, site: MockSite) -> None:
    project = Project(tmp_path, site.address)
    site.put("/story/bakery", make_article_html("Zora Quill opens a bakery").replace("<html>", DECLARATION))
    sources = SourceCandidates((site.add_feed("/feed", "/story/bakery"),), title="Celebrity", is_feed_title=True)
    source = generate_spider("lantern", sources)

    def crawl(spec: str) -> str:
        (project.sites_dir / "lantern.py").write_text(spec, encoding="utf-8")
        project.run("crawl", READ_PROCESSES="1")
        with closing(open_index(project.index)) as index:
            return load_site_names(index)["lantern"]

    assert crawl(source) == "The Lantern Post"
    assert crawl(source) == "The Lantern Post"
    assert crawl(source.replace('"""Celebrity."""', '"""My Lantern."""')) == "My Lantern"


def test_a_program_can_store_the_name_in_a_docstring(index: Index) -> None:
    OutletNames(index).store_outlet_name("lantern", docstring="The Lantern Post: invented, English.")
    assert load_site_names(index) == {"lantern": "The Lantern Post"}


def test_the_name_of_a_platform_is_not_that_of_an_outlet(index: Index) -> None:
    index.put([make_story("video", url="https://www.youtube.com/watch?v=1", site="tea", publisher="YouTube")])
    index.refresh()
    assert find_declared_name(index, "tea") is None


def test_web_pages_show_the_stored_name_of_a_site_whose_spec_has_none(index: Index) -> None:
    store_site_names(index, {"lantern": "The Lantern Post"})
    context = AppContext(Config.load(), index, Gazetteer.of([]), lambda: Clock.of("UTC"), site_names={"lantern": ""})
    assert context.site_name("lantern") == "The Lantern Post"


@pytest.mark.parametrize(
    ("base", "docstring", "names"),
    [
        (NewsSpider, "lantern.", {}),
        (NewsSpider, None, {}),
        (object, "Fetches the links that the press office sends us.", {}),
        (object, "Fetches the links: one in each line.", {}),
        (object, "Usage: scrapy crawl lantern", {}),
        (object, "Author: Ada Lind", {}),
        (object, "Spider for Lantern: it has no feed.", {}),
        (object, "See https://lantern.example/", {}),
        (object, "The Harbour Lantern: local news.", {"lantern": "The Harbour Lantern"}),
        (object, "\n    Voice of the Quay: local news.", {"lantern": "Voice of the Quay"}),
        (object, "QTV 24: local news.", {"lantern": "QTV 24"}),
        (NewsSpider, "Lantern.", {"lantern": "Lantern"}),
        (NewsSpider, "lantern: it spells its name like this.", {"lantern": "lantern"}),
    ],
)
def test_only_a_name_for_readers_stays(index: Index, base: type, docstring: str | None, names: dict[str, str]) -> None:
    store_site_names(index, {"lantern": "An earlier docstring"})
    OutletNames(index).update_name("lantern", type("Lantern", (base,), {"name": "lantern", "__doc__": docstring}))
    assert load_site_names(index) == names


def test_a_crawl_also_corrects_the_name_of_a_site_that_it_leaves_out(tmp_path: Path, site: MockSite) -> None:
    project = Project(tmp_path, site.address)
    for name in ("lantern", "quay"):
        source = generate_spider(name, SourceCandidates((site.add_feed("/feed"),)))
        (project.sites_dir / f"{name}.py").write_text(source, encoding="utf-8")
    with closing(open_index(project.index)) as index:
        store_site_names(index, {"lantern": "lantern"})
    project.crawl("quay", READ_PROCESSES="1")
    with closing(open_index(project.index)) as index:
        assert load_site_names(index) == {}
