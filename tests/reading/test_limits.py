"""Only a limited part of a page's markup, metadata and scripts is read."""

import gzip
import json
from datetime import timedelta
from io import BytesIO
from unittest.mock import Mock

import pytest
from lxml import html

from aggregator.errors import AggregatorError, BadInput
from aggregator.model import Headline
from aggregator.reading import headline, jsonld, media, page, page_data, structured, titles
from aggregator.reading import trafilatura_adapter as adapter
from aggregator.reading.body import nextjs
from aggregator.reading.dates import dates, utc_offset
from aggregator.reading.files import read_and_inflate
from aggregator.reading.page import Reading
from aggregator.utils.date_parsing import parse_date
from tests.support.pages import make_article, make_page, utc

TOO_DEEP = "[" * 100_000


def open_article(**parts: str) -> Reading:
    return Reading.open(make_page(make_article(**parts)))


def make_json_ld(**fields: object) -> str:
    return f'<script type="application/ld+json">{json.dumps({"@type": "NewsArticle", **fields})}</script>'


def render_row(row: str) -> str:
    """Return the HTML of one row of the data that Next.js pushes."""
    chunk = json.dumps([1, f"0:{row}\n"])
    return nextjs.render_pushed_data([f"self.__next_f.push({chunk})"])


def test_an_oversized_file_is_refused_without_being_read_to_its_end() -> None:
    file = BytesIO(bytes(5000))
    with pytest.raises(BadInput, match="more than 1000 bytes"):
        read_and_inflate(file, 1000, "page.html")
    assert file.tell() == 1001


def test_a_file_that_is_oversized_when_unpacked_is_refused() -> None:
    with pytest.raises(AggregatorError, match="more than 1000"):
        read_and_inflate(BytesIO(gzip.compress(bytes(5000))), 1000, "page.html.gz")


def test_the_markup_of_a_long_page_is_cut() -> None:
    text = "<p>word</p>" * 500_000
    markup, _ = page.strip_and_truncate(text)
    assert 1_000_000 < len(markup) < 5_000_000
    assert text.startswith(markup)


def test_scripts_are_removed_only_from_the_start_of_a_huge_page() -> None:
    script = f"<script>{'var ferry;' * 10_000}</script>"
    markup, _ = page.strip_and_truncate(script * 200 + "<p>Late</p>")
    assert "Late" not in markup


def test_a_json_ld_block_that_is_too_long_is_ignored() -> None:
    assert jsonld.parse_nodes([json.dumps({"name": "x" * 2_000_000})]) == []


def test_the_number_of_json_ld_nodes_is_limited() -> None:
    block = json.dumps([{"name": "x"}] * 2000)
    assert 100 < len(jsonld.parse_nodes([block])) < 1000


def test_the_depth_of_json_ld_nodes_is_limited() -> None:
    block = '{"mainEntity":' * 50 + "{}" + "}" * 50
    assert 3 < len(jsonld.parse_nodes([block])) < 20


def test_a_json_ld_body_that_is_too_long_is_ignored() -> None:
    assert jsonld.article_body({jsonld.BODY_KEY: "x" * 1_000_000}) == ""


def test_a_json_ld_author_with_an_overlong_name_is_ignored() -> None:
    assert list(jsonld.author_entries("x" * 1000, [])) == []


def test_trafilatura_gets_no_json_ld_block_that_is_too_long() -> None:
    fields = {"@context": "https://schema.org", "author": {"@type": "Person", "name": "Ada Lind"}}
    short, long = make_json_ld(**fields), make_json_ld(**fields, text="x" * 100_000)
    assert adapter.extract_authors(open_article(head=short)) == ["Ada Lind"]
    assert adapter.extract_authors(open_article(head=long)) == []


def test_an_overlong_declared_title_is_cut() -> None:
    reading = Reading.open(make_page(f"<title>{'Ferry news ' * 100}</title><p>The ferry is late.</p>"))
    assert 0 < len(titles.extract_title(reading)) <= 500


def test_an_overlong_value_in_the_metadata_is_ignored() -> None:
    markup = make_json_ld(headline="x" * 5000)
    assert structured.read_structured_data(html.document_fromstring(markup)).titles == ()


def test_next_js_data_is_rendered_only_to_a_limited_depth() -> None:
    paragraph = json.dumps(["$", "p", None, {"children": "Ferry"}])
    assert "Ferry" in render_row(paragraph)
    assert render_row("[" * 300 + paragraph + "]" * 300) == ""


def test_next_js_data_that_is_too_deep_to_parse_is_ignored() -> None:
    assert render_row(TOO_DEEP) == ""


def test_a_value_in_a_script_that_is_too_deep_to_parse_is_skipped() -> None:
    script = f'a = {{"name": {TOO_DEEP}; b = {{"name": "Ferry"}}'
    assert list(page_data.scan_json(script))[-1] == {"name": "Ferry"}


@pytest.mark.parametrize(("failures", "values"), [(1, [{"name": "Ferry"}]), (100, [])])
def test_a_script_is_given_up_after_many_values_that_are_not_json(failures: int, values: list[object]) -> None:
    assert list(page_data.scan_json('a = {"name": x}; ' * failures + 'b = {"name": "Ferry"}')) == values


def test_the_number_of_objects_with_the_title_is_limited() -> None:
    title = "The ferry to the island is late again"
    objects = [{"title": title}] * 1000
    assert 10 < len(page_data.find_titled_objects([objects], [title])) < 200


def test_the_number_of_values_that_are_visited_in_a_document_is_limited() -> None:
    assert 0 < len(page_data.html_strings([["<p>Ferry</p>"] * 200_000])) < 100_000


@pytest.mark.parametrize(("kind", "limit"), [("", 2000), ("post", 20_000)])
def test_the_text_of_a_feed_entry_is_cut(kind: str, limit: int) -> None:
    entry = Headline("The ferry is late", "The ferry waits for the tide. " * 2000, kind=kind)
    story = headline.reading_from_headline(make_page(""), entry).story
    assert 0 < len(story.body) <= limit


def test_the_scripts_of_a_long_page_are_not_searched() -> None:
    script = "<script>story = {}</script>"
    assert page.strip_and_truncate(script)[1] == ["story = {}"]
    assert page.strip_and_truncate(script + " " * 1_000_000)[1] == []


def test_an_overlong_meta_tag_is_ignored() -> None:
    markup = f'<meta name="description" content="{"x" * 10_000}">'
    assert list(structured._meta_tags(html.document_fromstring(markup))) == []


def test_only_the_first_timestamps_of_a_day_are_searched_for_an_offset() -> None:
    date = parse_date("2026-11-05T10:00:00Z", utc(2026, 11, 6))
    assert date
    local_time = "2026-11-05T12:00:00+02:00"
    assert utc_offset.find_offset_in_markup(date, local_time) == timedelta(hours=2)
    assert utc_offset.find_offset_in_markup(date, "2026-11-05 " * utc_offset.MAX_OCCURRENCES + local_time) is None


def test_the_number_of_printed_dates_that_are_read_is_limited() -> None:
    printed = "".join(f"<p>Published {day} November 2026</p>" for day in range(1, 29))
    header = open_article(before=printed)
    footer = open_article(after=printed)
    assert len(dates._header_lines(header)) == dates.MAX_PRINTED_DATES
    assert len(list(dates._distant_lines(footer))) == dates.MAX_PRINTED_DATES


def test_the_figures_beyond_the_limit_for_media_are_not_read(monkeypatch: pytest.MonkeyPatch) -> None:
    read_figure = Mock(wraps=media._media_in_figure)
    monkeypatch.setattr(media, "_media_in_figure", read_figure)
    figures = "".join(f'<figure><img src="/{number}.jpg"></figure>' for number in range(2 * media.MAX_MEDIA))
    line = "The ferry waits for the tide."
    media.extract_media(open_article(body=f"{figures}<p>{line}</p>"), [line])
    assert read_figure.call_count == media.MAX_MEDIA


@pytest.mark.parametrize(("depth", "is_parsed"), [(page_data.MAX_DEPTH - 1, True), (page_data.MAX_DEPTH, False)])
def test_json_in_a_string_is_parsed_only_to_a_limited_depth(depth: int, is_parsed: bool) -> None:
    text = "The ferry waits for the tide."
    source = json.dumps({"text": text})
    value: object = source
    for _ in range(depth):
        value = {"content": value}
    assert page_data.longest_text(value) == [text if is_parsed else source]


@pytest.mark.parametrize(("excess", "is_headline"), [(0, True), (1, False)])
def test_an_overlong_text_is_not_compared_with_the_title(excess: int, is_headline: bool) -> None:
    title = "The ferry to the island is late again"
    text = title.ljust(titles.MAX_TITLE_CHARS + excess, "!")
    reading = Reading.open(make_page(f"<title>{title}</title><body><div>{text}</div></body>"))
    assert (titles.find_headline(reading) is not None) == is_headline
