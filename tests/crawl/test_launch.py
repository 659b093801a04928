"""Which sites are crawled."""

from pathlib import Path

import pytest

import settings
from aggregator.config import Config
from aggregator.crawl.launch import (
    MAX_PENDING_BYTES,
    MAX_PENDING_BYTES_PER_SITE,
    _crawl_settings,
    build_plan,
    check_fixed_schedules,
    crawl,
    select_sites,
    site_names,
)
from aggregator.errors import BadSetting, UnknownSite
from aggregator.runs import ProjectRun
from tests.support.forbidden_targets import FORBIDDEN_PORT

CLOSED = "intouch"  # an outlet that ended in 2025


@pytest.fixture
def config(tmp_path: Path) -> Config:
    """The default settings with an empty index. The proxy keeps any accidental crawl on loopback."""
    values = {name: value for name, value in vars(settings).items() if name.isupper()}
    values["PROXY"] = f"http://127.0.0.1:{FORBIDDEN_PORT}"
    return Config.load(values | {"INDEX": f"embedded:{tmp_path / 'index'}", "EVERY": {CLOSED: "1h", "tmz": "2h"}})


def test_a_closed_site_is_valid_in_the_schedule_but_not_crawled(config: Config) -> None:
    assert CLOSED in site_names(config)
    assert CLOSED not in select_sites(config, ())
    assert set(build_plan(config).sites) == set(select_sites(config, ()))


def test_named_sites_are_selected_once_and_in_order(config: Config) -> None:
    assert select_sites(config, ("variety", CLOSED, "tmz", "variety")) == ("variety", CLOSED, "tmz")
    with pytest.raises(UnknownSite, match="did you mean variety"):
        select_sites(config, ("varietyy",))


def test_an_interval_for_an_unknown_site_is_rejected(config: Config) -> None:
    with pytest.raises(BadSetting, match="unknown site 'nowhere'"):
        check_fixed_schedules(config.model_copy(update={"every": {"nowhere": "1h"}}))


def test_several_sites_cannot_export_to_the_same_file(config: Config, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(settings, "FEEDS", {"stories.jsonl": {"format": "jsonl"}}, raising=False)
    with ProjectRun(config) as run, pytest.raises(BadSetting, match=r"2 sites would write to 'stories.jsonl' at once"):
        crawl(run, ("tmz", "variety"))


def test_a_projects_scrapy_settings_override_the_crawl_defaults(
    config: Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(settings, "DOWNLOADER_STATS", True, raising=False)
    crawl_settings = _crawl_settings(config, 2)
    assert crawl_settings.getbool("DOWNLOADER_STATS")
    assert crawl_settings.getint("RESPONSE_MAX_ACTIVE_SIZE") == MAX_PENDING_BYTES_PER_SITE


def test_many_sites_share_one_limit_for_the_pages_that_wait_in_memory(config: Config) -> None:
    assert _crawl_settings(config, 100).getint("RESPONSE_MAX_ACTIVE_SIZE") == MAX_PENDING_BYTES // 100
