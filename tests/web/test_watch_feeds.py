from datetime import timedelta
from pathlib import Path

from lxml import etree

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.watch import Watch, add_watch, remove_watch
from aggregator.watch.checks import check_watches
from aggregator.watch.feed import feed_path
from aggregator.watch.store import get_feed_secret
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story
from tests.support.web import add_stories, make_app, make_client


def test_the_feed_of_a_watch_is_served_only_at_its_secret_path(tmp_path: Path) -> None:
    index = open_index(f"embedded:{tmp_path}")
    for name, channels in (("harbour", ("feed",)), ("quiet-one", ("file:/nowhere",))):
        add_watch(index, Watch(name, "title:tells", channels, NOON - timedelta(hours=1)))
    add_stories(index, [make_outlet_story("quay")])
    check_watches(index, Config.load(), NOON + timedelta(hours=1), ["harbour"])
    client = make_client(make_app(index, web_address="https://news.example"))
    path = feed_path(get_feed_secret(index, "harbour"))
    response = client.get(path)
    assert response.status_code == 200
    assert response.headers["content-type"] == "application/atom+xml; charset=utf-8"
    tree = etree.fromstring(response.content)
    namespaces = {"a": "http://www.w3.org/2005/Atom"}
    assert tree.xpath("//a:entry/a:title/text()", namespaces=namespaces) == ["Quay tells"]
    assert tree.xpath("string(a:link/@href)", namespaces=namespaces) == f"https://news.example{path}"
    assert "news.example/clusters/" in response.text
    other_paths = feed_path("whsec_"), feed_path(get_feed_secret(index, "quiet-one"))
    for wrong_path in (*other_paths, "/feeds/watches/harbour.atom", f"{path}x", "/feeds/watches/ü.atom"):
        assert client.get(wrong_path).status_code == 404
    assert get_feed_secret(index, "harbour") not in path
    remove_watch(index, "harbour")
    assert client.get(path).status_code == 404
    index.close()
