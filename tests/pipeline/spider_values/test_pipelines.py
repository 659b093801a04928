"""What a pipeline sees of a spider's values before and after `Read`, and what is then stored."""

import asyncio
from dataclasses import replace
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest
from scrapy import Selector
from scrapy.loader import ItemLoader

from aggregator.config import Config
from aggregator.model import HEADLINE, Headline, Page
from aggregator.pipeline.components.fields import apply_edits
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.pipeline.spider_values.collecting import collect_values
from aggregator.stage import Item
from tests.support.articles import make_article_html

pytestmark = pytest.mark.usefixtures("small_gazetteer")

TITLE = "Zora Quill opens a bakery"
IMAGE = "https://news.example/bun.jpg"
HEAD = f'<meta name="author" content="Ada Penhallow"><meta property="og:image" content="{IMAGE}"><title>'
HTML = make_article_html(TITLE).replace("<title>", HEAD)
PAGE = Page("https://news.example/story/bakery", HTML.encode(), "paper", datetime(2026, 11, 23, 12, tzinfo=UTC))


@pytest.fixture(params=["crawl", "replay"])
def yield_item(request):
    """Returns a function that gives the item as the first pipeline gets it."""

    def yield_item(page=PAGE, **values):
        item = Item.of(page)
        item.update(values)
        item = collect_values(item, pytest.fail)
        return item if request.param == "crawl" else Item.of(item.page)

    return yield_item


def read(item):
    item = enter_stage(item)
    return replace(item, story=ReadPipeline.of(Config.load()).read(item.page).story)


def enter_stage(item):
    async def analyse(story):
        return ReadPipeline.of(Config.load()).analyse(story)

    return asyncio.run(apply_edits(item, SimpleNamespace(analyse=analyse)))


@pytest.mark.parametrize(
    ("name", "empty", "expected"),
    [
        ("title", "", TITLE),
        ("title", [], [TITLE]),
        ("image", None, IMAGE),
        ("authors", [" "], ["Ada Penhallow"]),
        ("authors", "", "Ada Penhallow"),
        ("section", [], []),
    ],
)
def test_the_extracted_value_stands_in_for_an_empty_one_after_read(yield_item, name, empty, expected):
    item = yield_item(**{name: empty})
    assert item[name] == empty
    item = read(item)
    assert item[name] == expected
    assert enter_stage(item).story == item.story


def test_a_pipeline_edits_the_paragraphs_and_removes_the_picture_that_no_selector_found(yield_item):
    item = read(yield_item(body=[], image=None, authors=" Petra Vale "))
    first, second, *_ = item["body"]
    assert item["authors"] == " Petra Vale "
    item.update(body=f"{first}\n\n{second}", image=None)
    story = enter_stage(item).story
    assert (story.body.split("\n\n"), story.image) == (item.story.body.split("\n\n")[:2], None)


def test_an_empty_selector_erases_no_text(yield_item):
    item = read(yield_item(title=[], body=""))
    item.update(title="", body="".join(Selector(text=item["body"]).css(".text::text").getall()))
    assert enter_stage(item).story == item.story


def test_a_pipeline_before_read_reads_and_edits_the_spiders_custom(yield_item):
    item = yield_item(custom={"desk": "food", "draft": True, "page": 3})
    item["custom"]["desk"] = item["custom"]["desk"].upper()
    del item["custom"]["draft"]
    assert enter_stage(read(item)).story.custom == {"desk": "FOOD", "page": 3}


def test_a_headline_story_gets_the_pipelines_custom_but_not_the_spiders(yield_item):
    wall = replace(PAGE, body=b"<html><body></body></html>", headline=Headline(TITLE))
    item = yield_item(wall, custom={"desk": "food"})
    item["custom"]["status"] = item["status"]
    story = enter_stage(read(item)).story
    assert (story.kind, story.custom) == (HEADLINE, {"status": 200})


def test_an_item_loader_adds_to_custom():
    loader = ItemLoader(Item.of(PAGE))
    loader.add_value("custom", {"desk": "food"})
    loader.add_value("custom", {"page": 3})
    item = read(collect_values(loader.load_item(), pytest.fail))
    item["custom"]["seen"] = True
    assert enter_stage(item).story.custom == {"desk": "food", "page": 3, "seen": True}
