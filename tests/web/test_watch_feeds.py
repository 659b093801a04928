from datetime import timedelta
from pathlib import Path

from lxml import etree

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.watch import Watch, add_watch, get_secret, remove_watch
from aggregator.watch.checks import check_watches
from aggregator.watch.feed import feed_path
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story
from tests.support.web import add_stories, make_app, make_client


def test_the_feed_of_a_watch_is_at_its_own_address_and_nowhere_else(tmp_path: Path) -> None:
    index = open_index(f"embedded:{tmp_path}")
    for name, channels in (("harbour", ("feed",)), ("quiet-one", ("file:/nowhere",))):
        add_watch(index, Watch(name, "title:tells", channels, NOON - timedelta(hours=1)))
    add_stories(index, [make_outlet_story("quay")])
    check_watches(index, Config.load(), NOON + timedelta(hours=1), ["harbour"])
    client = make_client(make_app(index, web_address="https://news.example"))
    right = feed_path(get_secret(index, "harbour"))
    answer = client.get(right)
    assert answer.status_code == 200
    assert answer.headers["content-type"] == "application/atom+xml; charset=utf-8"
    tree = etree.fromstring(answer.content)
    names = {"a": "http://www.w3.org/2005/Atom"}
    assert tree.xpath("//a:entry/a:title/text()", namespaces=names) == ["Quay tells"]
    assert tree.xpath("string(a:link/@href)", namespaces=names) == f"https://news.example{right}"
    assert "news.example/clusters/" in answer.text
    others = feed_path("whsec_"), feed_path(get_secret(index, "quiet-one"))
    for wrong in (*others, "/feeds/watches/harbour.atom", f"{right}x", "/feeds/watches/ü.atom"):
        assert client.get(wrong).status_code == 404
    assert get_secret(index, "harbour") not in right
    remove_watch(index, "harbour")
    assert client.get(right).status_code == 404
    index.close()
