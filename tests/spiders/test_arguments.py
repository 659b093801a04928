"""What a user says of one crawl: arguments, and settings by their priority."""

from typing import Any

import pytest
from scrapy.crawler import Crawler

import settings
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.pipeline.crawl import scrapy_settings
from aggregator.spiders.base import NewsSpider


class Patient(NewsSpider):
    """A site with settings of its own."""

    name = "patient"
    custom_settings = {"MAX_STORIES_PER_CRAWL": 3, "LISTING_DEPTH": 7}


@pytest.mark.parametrize(
    ("name", "text", "value"),
    [
        ("max_age_days", "3", 3),
        ("has_whole_feed", "yes", True),
        ("has_whole_feed", "False", False),
        ("feeds", "https://a.example/1, https://a.example/2", ("https://a.example/1", "https://a.example/2")),
        ("language", "es", "es"),
        ("anything", "3", "3"),
    ],
)
def test_an_argument_has_the_type_of_the_attribute(name: str, text: str, value: Any) -> None:
    assert getattr(Patient(**{name: text}), name) == value


@pytest.mark.parametrize(("name", "text"), [("max_age_days", "many"), ("has_whole_feed", "perhaps")])
def test_an_argument_that_is_no_such_value_is_refused(name: str, text: str) -> None:
    with pytest.raises(BadInput, match=f"-a {name}={text}: expected a value like"):
        Patient(**{name: text})


def test_the_command_line_wins_over_the_environment_and_that_over_the_spider_and_that_over_the_project(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    values = {name: value for name, value in vars(settings).items() if name.isupper()}
    monkeypatch.setenv("AGGREGATOR_LISTING_DEPTH", "8")
    monkeypatch.setenv("AGGREGATOR_ROBOTSTXT_OBEY", "no")
    monkeypatch.setenv("AGGREGATOR_DEPTH_LIMIT", "4")
    given = scrapy_settings(Config.load(values), {"ROBOTSTXT_OBEY": True})
    crawler = Crawler(Patient, given)
    crawler.addons.load_settings(crawler.settings)
    config = Config.from_settings(crawler.settings)
    assert config.max_failures == settings.MAX_FAILURES
    assert config.max_stories_per_crawl == 3
    assert config.listing_depth == 8
    assert config.robotstxt_obey is True
    assert crawler.settings.getint("DEPTH_LIMIT") == 4


def test_a_site_with_settings_of_its_own_handles_one_item_of_a_response_at_a_time() -> None:
    values = {name: value for name, value in vars(settings).items() if name.isupper()}
    assert Crawler(Patient, scrapy_settings(Config.load(values))).settings.getint("CONCURRENT_ITEMS") == 1
