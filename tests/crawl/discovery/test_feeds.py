"""Parsing RSS, Atom, RDF and JSON feeds."""

import gzip
import json
from datetime import UTC, datetime

import pytest

from aggregator.crawl.discovery.feeds import MAX_ENTRIES, MAX_XML_CHARS, next_page_url, parse_feed
from aggregator.crawl.discovery.links import Link, UnreadableSource
from aggregator.model import Headline

URL = "https://www.example.com/celebrity/feed"
RSS = """<?xml version="1.0" encoding="{encoding}"?>
<rss version="2.0" xmlns:dc="http://purl.org/dc/elements/1.1/"><channel><title>Paper</title><link>/</link>
<item><title>Nova &amp; Vale – café</title><link>https://www.example.com/a?x=1&amp;y=2</link>
<pubDate>Fri, 20 Nov 2026 09:30:00 -0500</pubDate></item>
<item><title>Newer</title><link>/b</link><pubDate>Sat, 21 Nov 2026 09:30:00 GMT</pubDate></item>
<item><title>By its guid</title><guid isPermaLink="true">https://www.example.com/c</guid><dc:date>2026-11-19T00:00:00Z</dc:date></item>
<item><title>No link</title><guid isPermaLink="false">77</guid></item>
<item><title>No page</title><link>mailto:desk@example.com</link></item>
</channel></rss>"""


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16", "windows-1252"])
def test_rss_links_are_returned_newest_first_in_any_charset(encoding: str) -> None:
    links = parse_feed(RSS.format(encoding=encoding).encode(encoding), URL)
    assert links == (
        Link("https://www.example.com/b", datetime(2026, 11, 21, 9, 30, tzinfo=UTC), "Newer"),
        Link("https://www.example.com/a?x=1&y=2", datetime(2026, 11, 20, 14, 30, tzinfo=UTC), "Nova & Vale – café"),
        Link("https://www.example.com/c", datetime(2026, 11, 19, tzinfo=UTC), "By its guid"),
    )


def test_atom_entries_use_the_alternate_link_and_fall_back_to_the_updated_date() -> None:
    feed = """<feed xmlns="http://www.w3.org/2005/Atom"><title>Paper</title>
    <entry><title>A</title><link rel="self" href="/api/a"/><link rel="alternate" href="../a"/>
    <published>2026-11-20T10:00:00+01:00</published><updated>2026-11-22T10:00:00Z</updated></entry>
    <entry><title>B</title><link href="/b"/><updated>2026-11-21T10:00:00Z</updated></entry></feed>"""
    assert [(link.url, link.published) for link in parse_feed(feed.encode(), URL)] == [
        ("https://www.example.com/b", datetime(2026, 11, 21, 10, tzinfo=UTC)),
        ("https://www.example.com/a", datetime(2026, 11, 20, 9, tzinfo=UTC)),
    ]


def test_an_rdf_feed_is_read() -> None:
    feed = """<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#" xmlns="http://purl.org/rss/1.0/">
    <channel><title>Paper</title></channel><item><title>A</title><link>/a</link></item></rdf:RDF>"""
    assert [link.url for link in parse_feed(feed.encode(), URL)] == ["https://www.example.com/a"]


def test_broken_items_of_a_json_feed_are_skipped() -> None:
    items = [
        {"url": "/a", "title": "A", "date_published": "2026-11-20T10:00:00+02:00"},
        {"id": "https://www.example.com/b", "date_modified": "2026-11-21"},
        {"url": "/c", "date_published": "yesterday"},
        {"url": "javascript:alert(1)"},
        {"title": "no address"},
        "no item",
    ]
    assert parse_feed(json.dumps({"items": items}).encode(), URL) == (
        Link("https://www.example.com/b", datetime(2026, 11, 21, tzinfo=UTC)),
        Link("https://www.example.com/a", datetime(2026, 11, 20, 8, tzinfo=UTC), "A"),
        Link("https://www.example.com/c"),
    )


def test_a_feed_may_be_empty() -> None:
    assert parse_feed(b'<rss version="2.0"><channel><title>x</title></channel></rss>', URL) == ()
    assert parse_feed(b'{"items": []}', URL) == ()
    assert parse_feed(b'{"items": null}', URL) == ()


def test_a_malformed_and_truncated_feed_gives_its_complete_links() -> None:
    feed = (
        b"\n\n<rss><channel><title>Tea & cake</title><item><title>A</title><link>/a?b=1&c=2</link></item><item><link>/b"
    )
    assert [link.url for link in parse_feed(feed, URL)] == ["https://www.example.com/a?b=1&c=2"]


@pytest.mark.parametrize("before", ["<br/>\n<b>Warning</b>: x in <b>/srv/feed.php</b>\n", "<!-- cached -->\n\n"])
def test_text_before_a_feed_is_ignored(before: str) -> None:
    feed = f'{before}<?xml version="1.0"?><rss><channel><item><link>/a</link></item></channel></rss>'
    assert [link.url for link in parse_feed(feed.encode(), URL)] == ["https://www.example.com/a"]


def test_a_bare_ampersand_is_not_parsed_as_an_entity() -> None:
    feed = b"<rss><channel><item><link>/story.php?id=5&copy=1</link></item></channel></rss>"
    assert [link.url for link in parse_feed(feed, URL)] == ["https://www.example.com/story.php?id=5&copy=1"]


def test_a_truncated_link_is_skipped() -> None:
    feed = b"<rss><channel><item><link>/a</link></item><item><link>/nova-va"
    assert [link.url for link in parse_feed(feed, URL)] == ["https://www.example.com/a"]


def test_a_repeated_link_is_returned_once() -> None:
    feed = b"<rss><channel><item><link>/a</link></item><item><link>/a</link></item></channel></rss>"
    assert len(parse_feed(feed, URL)) == 1


def test_an_invalid_date_is_ignored() -> None:
    feed = b"<rss><channel><item><link>/a</link><pubDate>Fri, 99 Foo 0000 99:99:99</pubDate></item></channel></rss>"
    assert parse_feed(feed, URL) == (Link("https://www.example.com/a"),)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
@pytest.mark.parametrize("keyword", ["<!ENTITY", "<!entity"])
def test_entities_that_a_feed_declares_are_not_expanded(encoding: str, keyword: str) -> None:
    feed = f'<!DOCTYPE rss [{keyword} a "aaaa">]><rss><item><title>&a; &nbsp;b</title><link>/a</link></item></rss>'
    (link,) = parse_feed(feed.encode(encoding), URL)
    assert link.title == "&a; b"


@pytest.mark.parametrize(
    "body",
    [b"", b"<html><body><p>Not found</p></body></html>", b"plain text", b"{]", b"{}", b'{"items":' + b"[" * 100_000],
)
def test_a_document_that_is_not_a_feed_raises_unreadable_source(body: bytes) -> None:
    with pytest.raises(UnreadableSource, match=r"www\.example\.com"):
        parse_feed(body, URL)


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "root"), [("item", "rss"), ("entry", "feed"), ("item", "rdf:RDF")])
def test_the_number_of_entries_is_limited(kind: str, root: str) -> None:
    link = '<link href="/a{n}"/>' if kind == "entry" else "<link>/a{n}</link>"
    entries = "".join(f"<{kind}><title>x</title>{link.format(n=n)}</{kind}>" for n in range(MAX_ENTRIES + 300))
    assert len(parse_feed(f"<{root}>{entries}</{root}>".encode(), URL)) == MAX_ENTRIES


def test_a_large_json_feed_is_parsed_in_full() -> None:
    items = [{"url": f"/a{n}", "content_html": "x" * 30_000} for n in range(60)]
    assert len(parse_feed(b"\xef\xbb\xbf" + json.dumps({"items": items}).encode(), URL)) == 60


def test_only_the_texts_at_both_ends_of_a_very_large_undated_feed_are_parsed() -> None:
    entries = "".join(f"<item><link>/a{n}</link><description>{'x' * 30_000}</description></item>" for n in range(60))
    feed = f'<rss version="2.0"><channel>{entries}</channel></rss>'.encode()
    assert len(feed) > MAX_XML_CHARS
    summaries = [link.headline.summary for link in parse_feed(feed, URL)]
    assert list(map(bool, summaries)) == [True] * 17 + [False] * 26 + [True] * 17


def test_a_link_carries_all_the_metadata_of_its_item() -> None:
    feed = b"""<?xml version="1.0" encoding="utf-16"?><rss version="2.0" xmlns:media="http://search.yahoo.com/mrss/"
    xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:content="http://purl.org/rss/1.0/modules/content/"><channel>
    <title>Paper</title><language>fr</language><item><title>Caf&eacute; & Vale</title><link>/a?x=1&y=2</link>
    <description>Nova Vale rit.</description>
    <content:encoded><![CDATA[<p>Nova Vale rit beaucoup.</p>]]></content:encoded>
    <dc:creator>Ada Quill</dc:creator><category>Musique</category><pubDate>Sat, 20 Jun 2026 11:00:00 CEST</pubDate>
    <media:thumbnail url="https://www.example.com/small.jpg"/>
    <media:content url="https://www.example.com/large.jpg" medium="image"/></item></channel></rss>"""
    (link,) = parse_feed(feed, URL, "application/rss+xml")
    assert link.url == "https://www.example.com/a?x=1&y=2"
    assert link.headline == Headline(
        title="Café & Vale",
        summary="Nova Vale rit.",
        published=datetime(2026, 6, 20, 9, tzinfo=UTC),
        authors=("Ada Quill",),
        section="Musique",
        image="https://www.example.com/large.jpg",
        language="fr",
    )
    assert link.text == "<p>Nova Vale rit beaucoup.</p>"


def test_a_long_feed_is_read_from_both_ends() -> None:
    entries = "".join(f"<item><link>/a{n}</link></item>" for n in range(2 * MAX_ENTRIES))
    urls = {link.url for link in parse_feed(f'<rss version="2.0"><channel>{entries}</channel></rss>'.encode(), URL)}
    assert {"https://www.example.com/a0", f"https://www.example.com/a{2 * MAX_ENTRIES - 1}"} <= urls
    assert f"https://www.example.com/a{MAX_ENTRIES}" not in urls


def make_rss(item: str, channel_xml: str = "") -> bytes:
    return (
        '<rss version="2.0" xmlns:atom="http://www.w3.org/2005/Atom"><channel><title>Paper</title>'
        f"<link>https://www.example.com/</link>{channel_xml}<item>{item}</item></channel></rss>"
    ).encode()


@pytest.mark.parametrize(
    "title",
    [
        "Vale &amp;amp; Nova&amp;#8217;s ark",
        "<![CDATA[Vale &amp; Nova&#8217;s <i>ark</i>]]>",
        "&lt;b&gt;Vale&lt;/b&gt; &amp;amp; Nova’s\n ark",
        "&lt;![CDATA[Vale &amp;amp; Nova’s ark]]&gt;",
    ],
)
def test_a_title_is_plain_text_however_often_the_feed_has_escaped_it(title: str) -> None:
    (link,) = parse_feed(make_rss(f"<title>{title}</title><link>/a</link>"), URL)
    assert link.title == "Vale & Nova’s ark"


@pytest.mark.parametrize(
    "item",
    [
        "<link/><guid isPermaLink='false'>https://www.example.com/a-1</guid>",
        "<link>https://www.example.com/</link><guid isPermaLink='false'>https://www.example.com/a-1</guid>",
        "<link>https://www.example.com/a-1</link><guid isPermaLink='false'>https://www.example.com/?p=1</guid>",
        "<atom:link rel='related' type='text/html' href='https://www.example.com/b-2'/><link>/a-1</link>",
        "<link>www.example.com/a-1</link>",
    ],
)
@pytest.mark.parametrize("feed", [URL, "https://feeds.example.com/all.xml"])
def test_the_story_url_is_chosen_from_the_link_and_guid_of_an_item(item: str, feed: str) -> None:
    assert [link.url for link in parse_feed(make_rss(item), feed)] == ["https://www.example.com/a-1"]


@pytest.mark.parametrize(
    ("feed", "url"),
    [
        (URL, "https://www.example.com/celebrity/a-1"),
        ("https://feeds.example.com/all.xml", "https://www.example.com/a-1"),
    ],
)
def test_a_relative_link_is_resolved_against_the_feed_or_the_site_of_a_hosted_feed(feed: str, url: str) -> None:
    assert [link.url for link in parse_feed(make_rss("<link>a-1</link>"), feed)] == [url]


def test_an_enclosure_is_not_a_story_link() -> None:
    feed = b"""<feed xmlns="http://www.w3.org/2005/Atom"><entry><title>A</title><link rel="alternate" href="/a"/>
    <link rel="enclosure" type="image/jpeg">https://pictures.example.com/a.jpg</link></entry></feed>"""
    assert [link.url for link in parse_feed(feed, URL)] == ["https://www.example.com/a"]


@pytest.mark.parametrize(
    ("item", "field", "expected"),
    [
        ("<author>desk@paper.online (Ada Quill)</author>", "authors", ("desk@paper.online (Ada Quill)",)),
        ("<dc:date>2026-11-20T10:00:00Z</dc:date>", "published", datetime(2026, 11, 20, 10, tzinfo=UTC)),
        ("<dct:created>2026-11-20T10:00:00Z</dct:created>", "published", datetime(2026, 11, 20, 10, tzinfo=UTC)),
        ('<media:content url="a.jpg" width="90"/><media:content url="b.jpg" width="900"/>', "image", "b.jpg"),
        ('<enclosure url="/a.mp3"/><enclosure url="/b.jpg"/>', "image", "/b.jpg"),
        ('<description>&lt;img width="1" src="p.gif">&lt;img src="b.jpg">Hi</description>', "image", "b.jpg"),
    ],
)
def test_metadata_is_parsed_from_alternative_elements(item: str, field: str, expected: object) -> None:
    namespaces = 'xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:media="http://search.yahoo.com/mrss/"'
    namespaces += ' xmlns:dct="http://purl.org/dc/terms/"'
    feed = f'<rss version="2.0" {namespaces}><channel><item><link>/a</link>{item}</item></channel></rss>'
    (link,) = parse_feed(feed.encode(), URL)
    assert getattr(link.headline, field) == expected


def test_the_guid_is_used_if_the_link_is_shared_or_points_to_the_feed() -> None:
    items = "".join(f"<item><link>/all</link><guid>https://www.example.com/a-{n}</guid></item>" for n in (1, 2))
    self_link = f"<item><link>{URL}</link><guid>https://www.example.com/a-3</guid></item>"
    links = parse_feed(f"<rss><channel>{items}{self_link}</channel></rss>".encode(), URL)
    assert [link.url for link in links] == [f"https://www.example.com/a-{n}" for n in (1, 2, 3)]


def test_a_json_item_uses_its_id_and_not_its_external_url() -> None:
    item = {"id": "https://www.example.com/a-1", "external_url": "https://elsewhere.example.org/b"}
    assert [link.url for link in parse_feed(json.dumps({"items": [item]}).encode(), URL)] == [
        "https://www.example.com/a-1"
    ]


@pytest.mark.parametrize(
    "feed",
    [
        b'<feed><link href="/feed?page=2&amp;x=1" rel="next"/></feed>',
        b"""<rss><atom:link type='text/xml' rel='next' href='feed?page=2&amp;x=1'/></rss>""",
        b'{"next_url": "https:\\/\\/www.example.com\\/feed?page=2&x=1"}',
        b'\xef\xbb\xbf {"items": [{"next_url": "/other"}], "next_url": "/feed?page=2\\u0026x=1"}',
    ],
)
def test_the_page_with_older_stories_is_found(feed: bytes) -> None:
    assert next_page_url(feed, "https://www.example.com/feed") == "https://www.example.com/feed?page=2&x=1"
    assert next_page_url(feed.replace(b"next", b"prev"), URL) is None


@pytest.mark.parametrize("feed", [b'{"next_url": null}', b'{"next_url": ""}', b'{"next_url": 2}', b'{"next_url": "/'])
def test_a_json_feed_without_a_valid_next_url_ends(feed: bytes) -> None:
    assert next_page_url(feed, URL) is None


def test_a_gzipped_feed_is_read() -> None:
    assert parse_feed(gzip.compress(make_rss("<link>/a</link>")), URL) == (Link("https://www.example.com/a"),)


def test_an_item_may_be_in_another_language_than_the_feed() -> None:
    (link,) = parse_feed(make_rss("<title xml:lang='fr'>A</title><link>/a</link>", "<language>en</language>"), URL)
    assert link.headline
    assert link.headline.language == "fr"


EMOJI = "https://www.example.com/images/core/emoji/16.0.1/72x72/2764.png"
PHOTO = "https://www.example.com/loaf.jpg"


@pytest.mark.parametrize(
    ("markup", "expected"),
    [
        (f"<description><![CDATA[Home <img src='{EMOJI}'> <img src='{PHOTO}'>]]></description>", PHOTO),
        (f"<description><![CDATA[Home <img src='{EMOJI}'>]]></description>", ""),
        (f"<enclosure url='{EMOJI}' type='image/png'/><enclosure url='{PHOTO}' type='image/jpeg'/>", PHOTO),
    ],
)
def test_an_emoji_is_not_the_image_of_an_entry(markup: str, expected: str) -> None:
    feed = f"<rss version='2.0'><channel><item><title>A loaf</title><link>/a</link>{markup}</item></channel></rss>"
    (link,) = parse_feed(feed.encode(), URL)
    assert link.headline
    assert link.headline.image == expected


AVATAR = "https://0.gravatar.com/avatar/0011?s=96"
MASTHEAD = "https://www.example.com/masthead.png"
FILM_STILL = "https://www.example.com/avatar/avatar-premiere.jpg"


@pytest.mark.parametrize(
    ("markup", "expected"),
    [
        (f"<media:content url='{AVATAR}' medium='image'/><media:content url='{PHOTO}' medium='image'/>", PHOTO),
        (f"<media:content url='{AVATAR}' medium='image'/><media:thumbnail url='{PHOTO}'/>", PHOTO),
        (f"<enclosure url='/avatars/7.png'/><description><![CDATA[<img src='{PHOTO}'>]]></description>", PHOTO),
        (f"<description><![CDATA[<img class='author-avatar' src='/n.jpg'><img src='{PHOTO}'>]]></description>", PHOTO),
        (f"<description><![CDATA[<img src='/n.jpg' class='avatar photo'><img src='{PHOTO}'>]]></description>", PHOTO),
        ("<media:thumbnail url='https://www.example.com/m_logo_154x115px.png'/>", ""),
        (f"<enclosure url='{MASTHEAD}' type='image/png'/>", ""),
        (f"<enclosure url='{FILM_STILL}'/>", FILM_STILL),
        ("<enclosure url='https://img.example.com/?url=loaf.jpg'/>", "https://img.example.com/?url=loaf.jpg"),
    ],
)
def test_an_avatar_or_a_logo_is_not_the_image_of_an_entry(markup: str, expected: str) -> None:
    feed = (
        "<rss version='2.0' xmlns:media='http://search.yahoo.com/mrss/'><channel>"
        f"<image><url>{MASTHEAD}</url></image><item><title>A loaf</title><link>/a</link>{markup}</item></channel></rss>"
    )
    (link,) = parse_feed(feed.encode(), URL)
    assert link.headline
    assert link.headline.image == expected


def test_the_icon_of_a_json_feed_is_not_the_image_of_an_item() -> None:
    items = [{"url": f"/{n}", "title": "A loaf", "image": image} for n, image in enumerate((MASTHEAD, PHOTO))]
    links = parse_feed(json.dumps({"icon": MASTHEAD, "items": items}).encode(), URL)
    assert {link.headline.image for link in links if link.headline} == {"", PHOTO}
