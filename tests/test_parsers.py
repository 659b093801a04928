"""Property tests: for any input, each parser returns a result or raises one of the program's errors."""

import io
import json
import tempfile
from pathlib import Path

from hypothesis import example, given
from hypothesis import strategies as st

from aggregator.crawl.discovery import feeds, sitemaps
from aggregator.errors import AggregatorError, BadInput
from aggregator.index.query import parser
from aggregator.index.query.fields import FIELDS
from aggregator.operations.sites.opml import Subscription, read_opml
from aggregator.people.gazetteer.imports import foreign
from aggregator.people.gazetteer.imports.foreign import InvalidRow, PersonRow
from aggregator.reading import page_data
from aggregator.utils import jsonlines, tables
from aggregator.utils.encodings import decode_text
from tests.support.fuzzing import accepting_refused_values, fuzz_settings

SETTINGS = fuzz_settings()
URL = "https://quay.example/feed"
SYMBOLS = st.sampled_from(
    [*'"()[]{}:*~^+-!/\\<>|&,;=#', " ", " AND ", " OR ", " NOT ", " TO ", "\n", "\r\n", "\t", "\0", "\u202e", "’", "…"]
)
WORDS = st.one_of(
    SYMBOLS,
    st.sampled_from([*(f"{field}:" for field in FIELDS), "zora", "Été", "now-3d", "2026-11-05", ">2026", "99999999"]),
    st.text(max_size=6),
)
TEXT = st.lists(WORDS, max_size=30).map("".join)
MARKUP = st.lists(
    st.one_of(
        st.sampled_from(
            ["<rss>", "<channel>", "<item>", "</item>", "<link>", URL, "</link>", "<title>", "</title>", "<?xml ?>",
             "<opml>", "<body>", '<outline xmlUrl="', '"/>', "<urlset>", "<url>", "<loc>", "</loc>", "</url>", "<feed>",
             "<entry>", "<pubDate>", "Thu, 05 Nov 2026 10:00:00 GMT", "</pubDate>", "<!DOCTYPE a [<!ENTITY b 'c'>]>",
             "&b;", "<![CDATA[", "]]>"]
        ),
        WORDS,
    ),
    max_size=40,
).map("".join)  # fmt: skip
BYTES = st.one_of(TEXT.map(lambda text: text.encode("utf-8", "replace")), st.binary(max_size=60))
JSON = st.recursive(
    st.one_of(st.none(), st.booleans(), st.integers(), st.floats(allow_nan=False), st.text(max_size=8)),
    lambda inner: st.one_of(st.lists(inner, max_size=4), st.dictionaries(st.text(max_size=8), inner, max_size=4)),
    max_leaves=12,
)


@SETTINGS
@given(TEXT)
@example("happening:|")
def test_any_query_can_be_parsed(text: str) -> None:
    with accepting_refused_values():
        assert all(note.strip() for note in parser.parse(text).notes)


@SETTINGS
@given(st.sampled_from(["published:", "fetched:"]), TEXT)
def test_any_date_in_a_query_can_be_parsed(field: str, text: str) -> None:
    with accepting_refused_values():
        assert parser.parse(f"{field}[{text} TO *]").node
        assert parser.parse(f"{field}{text}").node


@SETTINGS
@given(st.one_of(MARKUP, TEXT), st.sampled_from(["", "application/json", "text/xml"]))
def test_a_feed_gives_http_links_or_raises_an_error(text: str, content_type: str) -> None:
    for read in (feeds.parse_feed, lambda body, url, _: sitemaps.parse_sitemap(body, url, 1 << 20).links):
        try:
            links = read(text.encode("utf-8", "replace"), URL, content_type)  # type: ignore[operator]
        except AggregatorError:
            continue
        assert all(link.url.startswith("http") for link in links)


@SETTINGS
@given(MARKUP)
def test_an_opml_file_gives_subscriptions_or_is_rejected(text: str) -> None:
    try:
        subscriptions = read_opml(text.encode("utf-8", "replace"))
    except BadInput:
        return
    assert subscriptions
    assert all(isinstance(entry, Subscription) and entry.feed.startswith("http") for entry in subscriptions)


@SETTINGS
@given(JSON, TEXT)
def test_json_in_a_script_is_parsed_with_any_surrounding_text(value: object, around: str) -> None:
    assert all(
        page_data.longest_text(parsed) is not None
        for parsed in page_data.json_values(f"{around} = {json.dumps(value)};{around}")
    )


@SETTINGS
@given(st.lists(st.dictionaries(st.text(max_size=8), JSON, min_size=1), max_size=5))
def test_json_lines_survive_a_round_trip(rows: list[dict[str, object]]) -> None:
    file = io.BytesIO("".join(f"{jsonlines.dump(row)}\n" for row in rows).encode())
    assert [line.fields for line in jsonlines.load(file)] == rows


@SETTINGS
@given(st.lists(BYTES, max_size=6))
def test_each_json_line_has_either_fields_or_an_error(lines: list[bytes]) -> None:
    for line in jsonlines.load(io.BytesIO(b"\n".join(lines))):
        assert (line.fields is None) == bool(line.error)


@SETTINGS
@given(BYTES, st.sampled_from(["name,born\n", "Name;Other names\r\n", "\ufeffperson,personLabel\n", ""]))
def test_a_table_of_people_gives_rows_or_is_rejected(body: bytes, header: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "people.csv"
        path.write_bytes(header.encode() + body)
        try:
            rows = list(foreign.read_rows(path))
        except BadInput:
            return
    assert all(row.name if isinstance(row, PersonRow) else isinstance(row, InvalidRow) and row.reason for row in rows)


@SETTINGS
@given(st.text(max_size=60), st.sampled_from(["utf-8", "utf-8-sig", "utf-16"]))
def test_unicode_text_is_decoded_in_any_encoding(text: str, charset: str) -> None:
    plain = text.replace("\0", "").lstrip("\ufeff")
    try:
        body = plain.encode(charset)
    except UnicodeEncodeError:  # a lone surrogate cannot be encoded
        return
    assert decode_text(body) == plain


@SETTINGS
@given(st.integers(0, 10**9), st.sampled_from([",", ".", " ", "\u202f", "’"]))
def test_an_integer_is_parsed_with_any_thousands_separator(number: int, separator: str) -> None:
    assert tables.parse_integer(f"{number:,}".replace(",", separator)) == number
