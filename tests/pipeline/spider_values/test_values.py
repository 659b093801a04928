"""Which values of a spider reach the story, and on which pages."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st
from scrapy import Selector
from scrapy.http import HtmlResponse
from scrapy.loader import ItemLoader

from aggregator.config import Config
from aggregator.drops import Drop
from aggregator.model import HEADLINE, Headline, Page
from aggregator.pipeline.archive import runs
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.pipeline.items.item_adapter import register_item_adapter
from aggregator.pipeline.items.story_edits import EDITABLE_FIELDS
from aggregator.pipeline.spider_values.applying import apply_values
from aggregator.pipeline.spider_values.collecting import collect_values
from aggregator.serialization import to_json
from aggregator.stage import Item
from tests.support.articles import ARTICLE_PARAGRAPHS, make_article_html
from tests.support.stories import make_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")

TITLE = "Zora Quill opens a bakery"
HTML = make_article_html(TITLE).replace("<title>", '<meta name="author" content="Ada Penhallow"><title>')
PAGE = Page("https://news.example/story/bakery", HTML.encode(), "paper", datetime(2026, 11, 23, 12, tzinfo=UTC))
PARAGRAPHS = Selector(text=ARTICLE_PARAGRAPHS).css("p::text").getall()
ALL_VALUES = {
    "title": "Mine",
    "body": PARAGRAPHS,
    "authors": "Petra Vale",
    "published": "2026-11-22",
    "custom": {"a": 1},
}
ANY_VALUE = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(st.characters(), max_size=5) | st.binary(),
    lambda inner: st.lists(inner) | st.dictionaries(st.sampled_from(("id", "url", "kind", "name")), inner),
    max_leaves=4,
)


def with_values(values, page=PAGE, report=pytest.fail):
    item = Item.of(page)
    item.state.raw_values = None
    item.update(values)
    return collect_values(item, report).page


def read(page):
    return ReadPipeline.of(Config.load()).read(page).story


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [
        ("authors", [" Petra\n Vale ", "", None, "Petra Vale"], ("Petra Vale",)),
        ("authors", "Petra Vale", ("Petra Vale",)),
        ("title", "\n  Buns   by noon ", "Buns by noon"),
        ("body", ["One. ", "\n", "Two."], "One.\n\nTwo."),
        ("image", "/bun.jpg", "https://news.example/bun.jpg"),
        ("language", "pt-BR", "pt"),
        ("kind", "gallery", "gallery"),
        ("is_free", False, False),
        ("site", "wire", "wire"),
        ("published", "22 November 2026 10:30 +0100", datetime(2026, 11, 22, 9, 30, tzinfo=UTC)),
        ("published", date(2026, 11, 22), datetime(2026, 11, 22, tzinfo=UTC)),
        ("updated", 1795348800, datetime(2026, 11, 22, 12, tzinfo=UTC)),
    ],
)
def test_a_value_wins_over_the_extracted_one(name, value, expected):
    assert getattr(read(with_values({name: value})), name) == expected


def test_the_rest_is_extracted_as_before():
    assert read(with_values({"authors": ["Petra Vale"]})) == replace(read(PAGE), authors=("Petra Vale",))


def test_an_item_loader_sets_only_what_was_added_to_it():
    register_item_adapter()  # importing NewsSpider does that for a spider
    loader = ItemLoader(Item.of(PAGE), Selector(text=HTML))
    loader.add_css("title", "h1::text")
    item = collect_values(loader.load_item(), pytest.fail)
    assert item.page.spider_values["title"] == TITLE
    assert "url" not in item.page.spider_values
    assert item.state.find_edits() == {}


def test_the_spiders_text_is_analysed():
    story = read(with_values({"title": "Ida Umberquill files for divorce"}))
    assert story.happenings == ("split",)
    assert story.text_hash != read(PAGE).text_hash


@pytest.mark.parametrize("value", [None, "", " \n", [], [" "], {}])
def test_an_empty_value_erases_nothing(value):
    assert with_values(dict.fromkeys(EDITABLE_FIELDS, value)) == PAGE


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("authors", 7),
        ("authors", Selector(text="<b>Petra</b>").css("b")),
        ("title", ["One", "Two"]),
        ("title", "long " * 1000),
        ("published", "whenever"),
        ("published", "05/11/2026"),
        ("published", "2031-01-01"),
        ("published", 12),
        ("image", "javascript:alert(1)"),
        ("author_urls", {"Petra": "javascript:alert(1)"}),
        ("people", ["Zora Quill"]),
        ("cluster", "mine"),
        ("author", "Petra Vale"),
        ("title", "<h1>Buns</h1>"),
        ("body", ['<p class="text">One.</p>', "<p>Two.</p>"]),
        ("custom", "text"),
    ],
    ids=lambda value: str(value)[:20],
)
def test_an_invalid_value_is_reported_and_the_others_are_kept(name, value):
    problems = []
    assert with_values({name: value, "section": "Food"}, report=problems.append).spider_values == {"section": "Food"}
    (problem,) = problems
    assert repr(name) in problem


@given(st.sampled_from(sorted({*EDITABLE_FIELDS, "custom"})), ANY_VALUE)
def test_no_value_makes_a_story_that_cannot_be_stored(name, value):
    page = with_values({name: value}, report=lambda problem: None)
    assert to_json(apply_values(make_story(), page.spider_values))


def test_a_page_whose_text_only_the_spider_finds_is_a_story():
    page = replace(PAGE, body=f"<title>{TITLE}</title><div data-text='...'></div>".encode())
    with pytest.raises(Drop):
        read(page)
    assert read(with_values({"body": PARAGRAPHS}, page)).body == "\n\n".join(PARAGRAPHS)
    with pytest.raises(Drop, match="not found"):
        read(with_values({"body": ["Sorry, this article is no longer available.", PARAGRAPHS[0]]}, page))


@pytest.mark.parametrize(
    ("status", "text"),
    [(403, "Forbidden"), (200, "Subscribe to continue reading."), (200, "Access denied"), (0, "")],
)
def test_no_value_applies_to_a_blocked_page(status, text):
    page = replace(PAGE, status=status, body=f"<title>{text}</title><p>{text}</p>".encode(), headline=Headline(TITLE))
    assert read(with_values(ALL_VALUES, page)) == read(page)
    assert read(page).kind == HEADLINE


def test_no_value_makes_a_story_of_a_missing_page():
    page = replace(PAGE, body=b"<title>Page not found</title><p>Try our home page.</p>")
    with pytest.raises(Drop, match="not found"):
        read(with_values(ALL_VALUES, page))


def test_values_of_any_length_are_archived_with_their_page(tmp_path):
    page = with_values(ALL_VALUES | {"body": ["Crème brûlée: 100% “good”.\r\nX-Aggregator-Site: other"] * 10_000})
    with runs.ArchiveWriter(tmp_path) as writer:
        writer.write(page)
    assert list(runs.read_pages(writer.path)) == [page]


def test_an_outlet_can_neither_supply_values_nor_turn_them_off(tmp_path):
    headers = {"X-Aggregator-Spider-Values": '{"title": "Theirs"}', "X-Aggregator-Feed": "1"}
    item = Item.from_response(HtmlResponse(PAGE.url, headers=headers, body=PAGE.body), "paper")
    with runs.ArchiveWriter(tmp_path) as writer:
        writer.write(item.page)
    (archived,) = runs.read_pages(writer.path)
    assert read(archived).title == TITLE
    assert read(with_values({"title": "Mine"}, archived)).title == "Mine"
