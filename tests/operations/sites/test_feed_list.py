"""Reading lists of feeds from text, CSV and bookmark files."""

import json
from pathlib import Path

import pytest

from aggregator.errors import BadInput
from aggregator.operations.sites.feed_list import read_feed_list


@pytest.mark.parametrize(
    "text",
    [
        "https://quay.example/feed\n\nhttps://harbour.example/rss.xml\n",
        "Outlet;RSS\nQuay;https://quay.example/feed\nHarbour;https://harbour.example/rss.xml\n",
    ],
)
def test_the_feeds_of_a_list_are_read(tmp_path: Path, text: str) -> None:
    (tmp_path / "feeds.csv").write_text(text, encoding="utf-8-sig")
    feeds = read_feed_list(tmp_path / "feeds.csv", lambda message: None)
    assert [entry.feed for entry in feeds] == ["https://quay.example/feed", "https://harbour.example/rss.xml"]


def test_a_page_url_gets_a_warning_with_a_hint(tmp_path: Path) -> None:
    (tmp_path / "feeds.txt").write_text("https://quay.example/celebrity/\n")
    warnings: list[str] = []
    with pytest.raises(BadInput, match="no feeds found"):
        read_feed_list(tmp_path / "feeds.txt", warnings.append)
    assert "line 1: https://quay.example/celebrity/ is a page, not a feed; `aggregator sites add" in warnings[0]


def test_a_newsboat_list_may_have_tags_titles_and_comments(tmp_path: Path) -> None:
    lines = (
        '# mine\nhttps://quay.example/feed news "~The Quay"\n\nfeed://port.example/rss "gossip"\n"query:all:unread"\n'
    )
    (tmp_path / "urls").write_text(lines)
    warnings: list[str] = []
    feeds = read_feed_list(tmp_path / "urls", warnings.append)
    assert [(entry.title, entry.feed) for entry in feeds] == [
        ("The Quay", "https://quay.example/feed"),
        ("", "http://port.example/rss"),
    ]
    assert warnings == ["line 5: '\"query:all:unread\"' is not a URL; use the form https://news.example/feed"]


@pytest.mark.parametrize(
    "text",
    [
        "Quay: https://quay.example/feed\nHarbour - https://harbour.example/rss\n",
        "# Ours\n\n- [Quay](https://quay.example/feed)\n- [Harbour](https://harbour.example/rss)\n",
        "Quay,https://quay.example/feed\nHarbour,https://harbour.example/rss\n",
        "Titel;Adresse\nQuay;https://quay.example/feed\nHarbour;https://harbour.example/rss\n",
        '<!DOCTYPE NETSCAPE-Bookmark-file-1>\n<DL><DT><A HREF="https://quay.example/feed">Quay</A>\n'
        '<DT><A HREF="https://harbour.example/rss">Harbour</A>\n<DT><A HREF="https://port.example/">Port</A></DL>',
    ],
)
def test_a_list_may_be_plain_text_markdown_csv_or_bookmarks(tmp_path: Path, text: str) -> None:
    (tmp_path / "feeds").write_text(text)
    assert [(entry.title, entry.feed) for entry in read_feed_list(tmp_path / "feeds", lambda message: None)] == [
        ("Quay", "https://quay.example/feed"),
        ("Harbour", "https://harbour.example/rss"),
    ]


@pytest.mark.parametrize(
    ("document", "entry"), [("{}", "{}\n"), ("<opml><body>{}</body></opml>", '<outline type="rss" xmlUrl="{}"/>')]
)
def test_feeds_beyond_the_limit_are_reported(tmp_path: Path, document: str, entry: str) -> None:
    path = tmp_path / "feeds"
    path.write_text(document.format("".join(entry.format(f"https://news.example/feed/{n}") for n in range(2100))))
    warnings: list[str] = []
    assert len(read_feed_list(path, warnings.append)) == 2000
    assert warnings == [
        "the list has 2,100 feeds, and only the first 2,000 are imported; "
        "put the rest, from https://news.example/feed/2000 on, into another file"
    ]


def test_a_text_file_above_the_size_limit_is_rejected(tmp_path: Path) -> None:
    path = tmp_path / "feeds.txt"
    path.write_text("https://news.example/feed\n" * 90_000)
    with pytest.raises(BadInput, match="limit 2,097,152"):
        read_feed_list(path, print)


@pytest.mark.parametrize(
    ("text", "feeds"),
    [
        ("https://quay.example/arts.rdf\nhttps://port.example/cardfile\n", ["https://quay.example/arts.rdf"]),
        ("Name,Feed URL\nQuay,https://quay.example/latest\n", ["https://quay.example/latest"]),
        (
            "URL,Feed URL\nhttps://quay.example/,https://quay.example/latest\nhttps://port.example/,\n",
            ["https://quay.example/latest"],
        ),
    ],
)
def test_a_feed_is_known_by_its_suffix_or_by_the_header_of_its_column(tmp_path: Path, text: str, feeds) -> None:
    (tmp_path / "feeds.csv").write_text(text)
    assert [entry.feed for entry in read_feed_list(tmp_path / "feeds.csv", lambda message: None)] == feeds


@pytest.mark.parametrize(("name", "count"), [("source", 2), ("src", 2), ("ref", 2), ("cid", 2), ("utm_source", 1)])
def test_feeds_differ_by_a_parameter_that_may_choose_them(tmp_path: Path, name: str, count: int) -> None:
    lines = (f"https://quay.example/rss?{name}={desk}\n" for desk in ("royals", "music", "royals"))
    (tmp_path / "feeds.txt").write_text("".join(lines), encoding="utf-8")
    assert len(read_feed_list(tmp_path / "feeds.txt", lambda message: None)) == count


QUAY, PORT = "https://quay.example/feed", "https://port.example/rss"


@pytest.mark.parametrize(
    ("text", "titles"),
    [
        (json.dumps([{"name": "Quay", "url": QUAY}], indent=2), [""]),
        (json.dumps([{"quelle": QUAY}, {"quelle": PORT}], indent=2), ["", ""]),
        (json.dumps([{"name": "Quay", "endpoint": QUAY}, {"name": "Port", "endpoint": PORT}]), ["", ""]),
        (f"feeds:\n  - name: Quay\n    feed_url: {QUAY}\n", [""]),
        (f"- {{name: Quay, xmlUrl: {QUAY} }}\n", [""]),
        (json.dumps({"The Quay": QUAY, "Portfeed": PORT}, indent=2), ["The Quay", "Portfeed"]),
        (f"Quay: {QUAY}\nQuay: {QUAY}/music\n", ["Quay", "Quay"]),
    ],
)
def test_no_outlet_is_named_after_a_key_of_the_file(tmp_path: Path, text: str, titles: list[str]) -> None:
    (tmp_path / "feeds").write_text(text)
    assert [entry.title for entry in read_feed_list(tmp_path / "feeds", lambda message: None)] == titles


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("| Feed | URL | Notes |\n|---|---|---|\n| Glint | `https://glint.example/latest.xml` | Daily |", "Glint"),
        ("Feed,Link,URL\nGlint.com,https://glint.example/,https://glint.example/latest.xml", "Glint.com"),
        ("Feed,Endpoint\nGlint,https://glint.example/latest.xml", "Glint"),
        ("Name,RSS,URL\nGlint,yes,https://glint.example/latest.xml", "Glint"),
        ("Name,URL,Feed\nGlint,https://glint.example/rss-help,https://glint.example/latest.xml", "Glint"),
        ("Outlets,Feeds\nGlint,https://glint.example/latest.xml", "Glint"),
    ],
)
def test_the_address_is_taken_from_the_column_that_has_one(tmp_path: Path, text: str, name: str) -> None:
    (tmp_path / "feeds").write_text(text)
    feeds = read_feed_list(tmp_path / "feeds", lambda message: None)
    assert [(entry.title, entry.feed) for entry in feeds] == [(name, "https://glint.example/latest.xml")]


@pytest.mark.parametrize(
    "text",
    [
        "Name,Feed,URL\nGlint,none,https://glint.example/",
        "Notes,RSS,URL\nGlint,none,https://glint.example/",
        "URL,Feed\nhttps://glint.example/,none",
    ],
)
def test_the_home_page_of_an_outlet_without_a_feed_is_no_feed(tmp_path: Path, text: str) -> None:
    (tmp_path / "feeds").write_text(text)
    with pytest.raises(BadInput, match="no feeds found"):
        read_feed_list(tmp_path / "feeds", lambda message: None)
