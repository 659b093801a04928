"""Which sites are crawled."""

from pathlib import Path

import pytest

import settings
from aggregator.config import Config
from aggregator.errors import BadSetting, UnknownSite
from aggregator.pipeline.crawl import (
    MAX_PENDING_BYTES_PER_SITE,
    _crawl_settings,
    build_plan,
    crawl,
    select_sites,
    site_names,
)
from aggregator.pipeline.run import Run

CLOSED = "intouch"  # an outlet that ended in 2025


@pytest.fixture
def config(tmp_path: Path) -> Config:
    """The shipped settings, with an index of the test's own."""
    values = {name: value for name, value in vars(settings).items() if name.isupper()}
    return Config.load(values | {"INDEX": f"embedded:{tmp_path / 'index'}", "EVERY": {CLOSED: "1h", "tmz": "2h"}})


def test_a_closed_site_is_known_and_allowed_in_every_and_not_crawled(config: Config) -> None:
    assert CLOSED in site_names(config)
    assert CLOSED not in select_sites(config, ())
    assert set(build_plan(config).sites) == set(select_sites(config, ()))


def test_sites_that_are_named_are_taken_once_and_in_their_order(config: Config) -> None:
    assert select_sites(config, ("variety", CLOSED, "tmz", "variety")) == ("variety", CLOSED, "tmz")
    with pytest.raises(UnknownSite, match="did you mean variety"):
        select_sites(config, ("varietyy",))


def test_a_pace_for_an_unknown_site_is_refused(config: Config) -> None:
    with pytest.raises(BadSetting, match="unknown site 'nowhere'"):
        build_plan(config.model_copy(update={"every": {"nowhere": "1h"}}))


def test_several_sites_do_not_write_one_file(config: Config, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(settings, "FEEDS", {"stories.jsonl": {"format": "jsonl"}}, raising=False)
    with Run(config) as run, pytest.raises(BadSetting, match=r"2 sites would write to 'stories.jsonl' at once"):
        crawl(run, ("tmz", "variety"))


def test_what_a_project_sets_for_scrapy_wins_over_the_defaults_of_a_crawl(
    config: Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(settings, "DOWNLOADER_STATS", True, raising=False)
    made = _crawl_settings(config, 2)
    assert made.getbool("DOWNLOADER_STATS")
    assert made.getint("SCRAPER_SLOT_MAX_ACTIVE_SIZE") == MAX_PENDING_BYTES_PER_SITE
