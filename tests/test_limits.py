"""The table of limits in docs/limits.md matches the constants in the program, and other limits have a ceiling."""

import re
from pathlib import Path
from pkgutil import resolve_name

import pytest

from aggregator.crawl.backfill import round_taker
from aggregator.web.requests.body_limit import BODY_TIMEOUT_S
from aggregator.web.requests.head_timeout import HEAD_TIMEOUT_S

TABLE = (Path(__file__).parent.parent / "docs" / "limits.md").read_text(encoding="utf-8")
ROWS = re.findall(r"^\| ([^|]+) \| (\d+(?:,\d{3})*)[^|]* \|$", TABLE, re.MULTILINE)
CONSTANTS = {  # by the words of their rows
    "request line and headers of an HTTP request to `serve`": "web.server:MAX_HEAD_BYTES",
    "body of such a request": "web.requests.body_limit:MAX_BODY_BYTES",
    "connections to `serve` at once": "web.server:MAX_CONNECTIONS",
    "stories in one response": "web.requests.parameters:MAX_PAGE_SIZE",
    "length of a query": "index.query.parser:MAX_QUERY_CHARS",
    "words and values in a query": "index.query.parser:MAX_TERMS",
    "names in a long list that is joined by OR, which don't count as words": "index.query.parser:MAX_LISTED_NAMES",
    "`settings/synonyms.txt`": "search.words.own_synonyms:MAX_FILE_BYTES",
    "words of an expression in that file": "search.words.own_synonyms:MAX_WORDS",
    "synonyms of one such expression": "search.words.own_synonyms:MAX_OTHERS",
    "such synonyms in a query": "search.interpretation.listed_words:MAX_ALTERNATIVES",
    "levels of nested parentheses in a query": "index.query.parser:MAX_DEPTH",
    "entries of a feed": "crawl.discovery.feeds:MAX_ENTRIES",
    "length of an RSS or Atom feed": "crawl.discovery.feeds:MAX_XML_CHARS",
    "gzipped feed, unpacked": "crawl.discovery.feeds:MAX_DECOMPRESSED_BYTES",
    "posts in a response of WordPress's API": "crawl.discovery.wordpress:MAX_POSTS",
    "sitemap": "crawl.discovery.sitemaps:MAX_BYTES",
    "URLs in a sitemap": "crawl.discovery.sitemaps:MAX_PAGES",
    "sitemaps in one crawl of a site": "crawl.discovery.sitemaps:MAX_SITEMAPS",
    "links on a listing page": "crawl.discovery.listings:MAX_ANCHORS",
    "links that are taken from a sitemap or a listing page": "crawl.discovery.links:MAX_LINKS",
    "further pages of a story": "crawl.discovery.pagination:MAX_PAGES",
    "keys in a story's `custom`": "custom_fields:MAX_KEYS",
    "length of such a key": "custom_fields:MAX_KEY_CHARS",
    "length of its value": "custom_fields:MAX_VALUE_CHARS",
    "title, name or URL that a spider sets": "pipeline.spider_values.collecting:MAX_LINE_CHARS",
    "any other value that a spider sets": "pipeline.spider_values.collecting:MAX_VALUE_BYTES",
    "line of a JSON Lines file": "utils.jsonlines:MAX_LINE_BYTES",
    "record in a large JSON list, which is read in pieces": "utils.json_lists:MAX_ITEM_CHARS",
    "JSON file that is neither a list nor JSON Lines": "utils.json_records:MAX_DOCUMENT_BYTES",
    "line or cell of an imported table": "utils.tables:MAX_CELL_CHARS",
    "sheets of an imported `.ods` file, unpacked": "utils.opendocument:MAX_CONTENT_BYTES",
    "rows above the header of an imported table": "utils.tables:HEADER_SEARCH_ROWS",
    "headline of an imported story": "operations.importing.suffixes:MAX_TITLE_CHARS",
    "name of an imported person": "people.gazetteer.imports.foreign:LONGEST_NAME",
    "skipped names that `people import` prints, for each reason": (
        "people.gazetteer.imports.importing:MAX_REPORTED_NAMES"
    ),
    "words of a name in a list without a header": "people.gazetteer.imports.plain_lists:MAX_NAME_WORDS",
    "aliases of an imported person": "people.gazetteer.imports.foreign:MOST_ALIASES",
    "list of feeds for `sites import`": "operations.sites.opml:MAX_BYTES",
    "feeds in such a list": "operations.sites.opml:MAX_FEEDS",
    "watches": "watch.store:MAX_WATCHES",
    "entry of the key-value store": "utils.store.entries:MAX_VALUE_BYTES",
    "each of a reader's lists: follows, stars, mutes and hidden outlets": "web.readers:DEFAULT_MAX_LENGTH",
    "searches and events that a reader follows": "web.readers:MAX_SEARCHES",
    "events that are remembered as read by a reader": "web.readers:MAX_READ",
    "all lists of a reader together": "utils.store.entries:MAX_READER_BYTES",
    "one mail": "channels.mail:MAX_MAIL_BYTES",
    "cell of an exported workbook": "utils.spreadsheet:MAX_CELL_CHARS",
    "sitemaps and pages of feeds and listings, for one site": "crawl.backfill.lists:MAX_LISTS",
    "such lists in a row that fail for the moment": "crawl.backfill.lists:MAX_FAILURES_IN_A_ROW",
    "pages in a row that fail": "crawl.backfill.pages:MAX_FAILURES_IN_A_ROW",
    "pages of a feed or listing in a row without a new story": "crawl.backfill.paged_lists:MAX_EMPTY_PAGES",
    "such pages in a row that get no further back in time": "crawl.backfill.paged_lists:MAX_UNDATED_PAGES",
    "stories in a row that a series of sitemaps lists, and that prove too old": (
        "crawl.backfill.sitemap_tree:MAX_OLD_IN_A_ROW"
    ),
    "such stories with one day as their `<lastmod>`, if the feeds cover the period": (
        "crawl.backfill.sitemap_tree:CROWD_SIZE"
    ),
    "indexes of sitemaps inside each other": "crawl.backfill.sitemap_tree:MAX_DEPTH",
    "sites at once": "pipeline.backfill_rounds:MAX_SITES_AT_ONCE",
}
# Limits that are not in the table, and whose own tests replace them, because the real size would take too long.
CEILINGS = {
    "pipeline.archive.compaction:MAX_FILE_BYTES": 4 << 30,
    "pipeline.archive.packed:MAX_FRAME_BYTES": 128 << 20,
    "pipeline.archive.packed:MAX_SORT_BYTES": 512 << 20,
    "channels.webhook:MAX_PAUSES_S": 300,
    "cli.events.show:MAX_STORIES": 2000,
    "cli.terminal.log:MAX_BUFFERED_RECORDS": 5000,
    "python_api.mcp_server:MAX_STORIES": 200,
    "watch.report.section_builder:MAX_LISTED_STORIES": 20_000,
    "search.stand_ins:MAX_COPIES": 2000,
    "watch.backtest:MAX_SIMULATED_STORIES": 5000,
    "watch.state:MAX_BULLETINS": 500,
    "web.exports:MAX_EXPORTED_STORIES": 2000,
    "web.manage.spellings:MAX_READ_STORIES": 5000,
}


def test_every_row_of_the_table_has_a_constant() -> None:
    assert [description for description, _ in ROWS] == list(CONSTANTS)


@pytest.mark.parametrize(("description", "limit"), ROWS)
def test_a_documented_limit_matches_its_constant(description: str, limit: str) -> None:
    value = resolve_name(f"aggregator.{CONSTANTS[description]}")
    assert f"{value:,}" == limit


def test_the_other_numbers_match_too() -> None:
    text = " ".join(TABLE.split())
    assert re.findall(r"within (\d+) s", text) == [f"{HEAD_TIMEOUT_S:g}", f"{BODY_TIMEOUT_S:g}"]
    assert (
        f"less than {round_taker.MIN_FREE_BYTES >> 30} GiB and less than {round_taker.MIN_FREE_SHARE * 100:g} %" in text
    )
    assert f"or less than {round_taker.MIN_SMALL_DISK_BYTES >> 20} MiB" in text


@pytest.mark.parametrize(("name", "ceiling"), CEILINGS.items())
def test_an_undocumented_limit_is_low_enough_to_be_of_use(name: str, ceiling: int) -> None:
    assert 0 < resolve_name(f"aggregator.{name}") <= ceiling
