"""The fetch add-on sets safe defaults, and keeps the values that a project sets."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from scrapy.crawler import Crawler
from scrapy.settings import Settings
from scrapy.spiders import Spider

from aggregator.errors import BadSetting
from aggregator.fetch.addon import DEFAULTS, OPTIONAL_COMPONENTS, get_throttles
from aggregator.fetch.guarding.guard import Guard
from aggregator.fetch.throttle import HostThrottles
from tests.support.fetcher import apply_addon
from tests.support.forbidden_targets import FORBIDDEN_PORT
from tests.support.hostile_server import HostileServer
from tests.support.waiting import WAIT_LIMIT_S


class PlainSpider(Spider):
    name = "plain"


@pytest.mark.parametrize("name", DEFAULTS)
def test_unset_settings_get_safe_defaults(name: str) -> None:
    assert apply_addon()[name] == DEFAULTS[name]


@pytest.mark.parametrize(
    ("name", "value"),
    [("ROBOTSTXT_OBEY", False), ("DOWNLOAD_MAXSIZE", 5), ("USER_AGENT", "Other/1"), ("TELNETCONSOLE_ENABLED", True)],
)
def test_project_settings_override_the_defaults(name: str, value: object) -> None:
    assert apply_addon(**{name: value})[name] == value


def test_the_user_agent_has_the_contact_of_the_project() -> None:
    assert apply_addon(CONTACT="desk@news.example")["USER_AGENT"].endswith("(desk@news.example)")


def test_autothrottle_begins_with_the_delay_of_the_project() -> None:
    assert apply_addon(DOWNLOAD_DELAY=0.25)["AUTOTHROTTLE_START_DELAY"] == 0.25


def test_the_delay_is_not_shortened_at_random() -> None:
    assert apply_addon().getfloat("DOWNLOAD_DELAY_JITTER") == 0


def test_a_contact_with_a_newline_is_a_bad_setting() -> None:
    with pytest.raises(BadSetting, match="CONTACT"):
        apply_addon(CONTACT="a\nb")


@pytest.mark.parametrize("key", ["aggregator.fetch.guarding.guard.Guard", Guard])
def test_the_guard_middleware_cannot_be_disabled(key: object) -> None:
    middlewares = apply_addon(DOWNLOADER_MIDDLEWARES={key: None, "own.Middleware": 7})["DOWNLOADER_MIDDLEWARES"]
    assert middlewares["aggregator.fetch.guarding.guard.Guard"] == 10
    assert Guard not in middlewares
    assert middlewares["own.Middleware"] == 7


def test_only_http_and_https_have_a_download_handler() -> None:
    handlers = apply_addon(DOWNLOAD_HANDLERS={"http": "own.Handler", "gopher": "own.Gopher"})["DOWNLOAD_HANDLERS"]
    assert {scheme for scheme, path in handlers.items() if path} == {"http", "https"}
    assert handlers["http"] == "aggregator.fetch.transfer.handler.Handler"


def test_get_throttles_raises_if_the_addon_is_missing() -> None:
    with pytest.raises(BadSetting, match="ADDONS"):
        get_throttles(Crawler(PlainSpider))


def test_the_components_of_a_crawler_share_its_throttles() -> None:
    crawler = Crawler(PlainSpider, Settings({"ADDONS": {"aggregator.fetch.addon.Fetch": 100}}))
    crawler.addons.load_settings(crawler.settings)
    assert isinstance(get_throttles(crawler), HostThrottles)
    assert get_throttles(crawler) is get_throttles(crawler)


SPIDER = """
import scrapy

class Bare(scrapy.Spider):
    name = "bare"
    start_urls = ["{allowed}", "{forbidden}"]
    def parse(self, response):
        print("GOT", response.url, len(response.body))
"""


@pytest.mark.parametrize("settings", ["", "settings"], ids=["another project", "this project"])
def test_scrapy_runspider_is_guarded_and_exits_without_warnings(
    tmp_path: Path, server: HostileServer, settings: str
) -> None:
    file = tmp_path / "bare.py"
    allowed, forbidden = server.url("/story"), server.url("/story").replace("127.0.0.1", "localhost")
    file.write_text(SPIDER.format(allowed=allowed, forbidden=forbidden))
    values = {
        "ADDONS": '{"aggregator.fetch.addon.Fetch": 100}',
        "ALLOWED_PRIVATE_HOSTS": server.address,
        "DOWNLOAD_DELAY": "0",
        "LOG_LEVEL": "WARNING",
    }
    options = [part for name, value in values.items() for part in ("-s", f"{name}={value}")]
    proxy = f"http://127.0.0.1:{FORBIDDEN_PORT}"  # never responds, so the crawl must ignore it
    environment = {**os.environ, "PYTHONPATH": str(Path(__file__).parent.parent.parent), "http_proxy": proxy}
    environment |= {"SCRAPY_SETTINGS_MODULE": settings, "AGGREGATOR_ARCHIVE_DIR": str(tmp_path / "archive")}
    command = [sys.executable, "-W", "error::ResourceWarning", "-m", "scrapy", "runspider", str(file), *options]
    process = subprocess.run(
        command, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=WAIT_LIMIT_S, check=True
    )
    assert process.stdout.split("\n")[:-1] == [f"GOT {allowed} 1052"]
    assert process.stderr == ""


@pytest.mark.parametrize("is_enabled", [True, False])
@pytest.mark.parametrize("component", OPTIONAL_COMPONENTS)
def test_an_optional_component_is_loaded_only_if_it_is_enabled(component: str, is_enabled: bool) -> None:
    settings = apply_addon(**{OPTIONAL_COMPONENTS[component]: is_enabled})
    assert (component in {**settings["DOWNLOADER_MIDDLEWARES_BASE"], **settings["EXTENSIONS_BASE"]}) is is_enabled
