"""An item behaves like the dictionary that a Scrapy pipeline expects."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest
from itemadapter import ItemAdapter
from scrapy.utils.spider import iterate_spider_output

from aggregator.model import Page
from aggregator.pipeline.components.fields import pending_edits
from aggregator.stage import Item
from tests.support.stories import make_story

PAGE = Page("https://ada:hunter2@news.example/a", b"<p>Zora Quill bakes.</p>", "news", datetime(2026, 1, 5, tzinfo=UTC))


@pytest.fixture
def item():
    return replace(Item.of(replace(PAGE, url="https://news.example/a")), story=make_story(title="A bakery"))


def test_an_item_and_its_adapter_share_their_fields(item):
    item["title"] = "A mill"
    ItemAdapter(item)["mood"] = "calm"
    assert ItemAdapter(item)["title"] == "A mill"
    assert item["mood"] == "calm"
    assert pending_edits(item) == {"title": "A mill"}


def test_the_methods_of_a_dictionary_work(item):
    item.update({"mood": "calm"}, colour="red")
    assert item.setdefault("mood", "wild") == "calm"
    assert item.pop("colour") == "red"
    assert item.pop("colour", None) is None
    del item["mood"]
    assert "mood" not in item
    assert item.get("mood", "none") == "none"
    assert dict(item) == dict(item.items()) == ItemAdapter(item).asdict()


def test_a_callback_can_return_an_item(item):
    assert list(iterate_spider_output(item)) == [item]


def test_a_loop_over_an_item_says_what_to_use_instead(item):
    with pytest.raises(TypeError, match=r"use item.keys\(\)"):
        list(item)


def test_a_field_of_a_story_that_is_not_extracted_yet_says_why_it_is_missing(item):
    with pytest.raises(KeyError, match="put the pipeline after Read"):
        replace(item, story=None)["title"]


def test_an_item_is_logged_without_its_text_or_a_password(item):
    logged = repr(replace(item, page=PAGE))
    assert "news.example/a" in logged
    assert "Zora" not in logged
    assert "bakery" not in logged
    assert "hunter2" not in logged
