"""Downloads that don't go through Scrapy have limits of their own on size, time and redirects."""

import asyncio
from collections.abc import Iterator
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.fetch import pictures, plain_client, robots, robots_check, single_request
from aggregator.fetch.download import DownloadFailed, FileDownload, RetryPolicy
from aggregator.fetch.pictures import PictureCache, open_picture_cache
from aggregator.fetch.plain_client import PlainClient
from aggregator.fetch.single_request import ApiEndpoint
from tests.support.memory import allocating_less_than
from tests.support.mock_site import MockResponse, MockSite
from tests.support.silent_server import SHORT_TIMEOUT_S, before_default_timeout, run_silent_server

pytestmark = before_default_timeout

PNG = b"\x89PNG\r\n\x1a\n"


@pytest.fixture
def site() -> Iterator[MockSite]:
    with MockSite() as site:
        yield site


@pytest.fixture
def silent_address() -> Iterator[str]:
    with run_silent_server() as address:
        yield address


def make_config(address: str, **settings: object) -> Config:
    return Config.load().model_copy(update={"allowed_private_hosts": (address,), "download_delay": 0, **settings})


def make_cache(folder: Path, address: str) -> PictureCache:
    return PictureCache(folder, "", [address], delay_s=0.0, obeys_robots=False)


def add_redirects(site: MockSite, path: str, count: int, body: bytes) -> None:
    """Make the path lead to the body after this many redirects."""
    for number in range(count):
        site.responses[path] = MockResponse(b"", 302, {"Location": f"/{number}"})
        path = f"/{number}"
    site.responses[path] = MockResponse(body)


def test_an_oversized_picture_is_not_read_to_its_end(site: MockSite, tmp_path: Path) -> None:
    site.responses["/a.png"] = MockResponse(PNG + bytes(40_000_000), has_validators=False)
    cache = make_cache(tmp_path, site.address)
    with allocating_less_than(20_000_000):
        assert asyncio.run(cache.get(site.url("/a.png"))) is None


def test_a_picture_that_never_arrives_is_given_up(
    silent_address: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(pictures, "TIMEOUT_S", SHORT_TIMEOUT_S)
    assert asyncio.run(make_cache(tmp_path, silent_address).get(f"http://{silent_address}/a.png")) is None


def test_a_picture_stops_waiting_for_another_one_of_its_host(
    silent_address: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(pictures, "QUEUE_TIMEOUT_S", SHORT_TIMEOUT_S)
    cache = make_cache(tmp_path, silent_address)
    urls = [f"http://{silent_address}/{name}.png" for name in "ab"]

    async def get_first_result() -> bytes | None:
        tasks = [asyncio.create_task(cache.get(url)) for url in urls]
        return await next(asyncio.as_completed(tasks))

    assert asyncio.run(get_first_result()) is None
    assert not any(map(cache.has_failed, urls))  # so the result is not that of the download, which still hung


@pytest.mark.parametrize(("excess", "picture"), [(0, PNG), (1, None)])
def test_the_redirects_of_a_picture_are_limited(
    site: MockSite, tmp_path: Path, excess: int, picture: bytes | None
) -> None:
    add_redirects(site, "/a.png", pictures.MAX_REDIRECTS + excess, PNG)
    assert asyncio.run(make_cache(tmp_path, site.address).get(site.url("/a.png"))) == picture


@pytest.mark.parametrize(("excess", "status"), [(0, 200), (1, 302)])
def test_the_redirects_of_robots_txt_are_limited(site: MockSite, excess: int, status: int) -> None:
    add_redirects(site, "/robots.txt", plain_client.MAX_REDIRECTS + excess, b"")
    assert asyncio.run(PlainClient("", [site.address]).get_robots(site.url("/"))).status == status


def test_only_the_start_of_a_long_robots_txt_is_downloaded(site: MockSite) -> None:
    site.put("/robots.txt", "#" * 2 * robots.MAX_BYTES)
    response = asyncio.run(PlainClient("", [site.address]).get_robots(site.url("/")))
    assert len(response.body) == robots.MAX_BYTES + 1


@pytest.mark.parametrize(
    ("short", "long"), [("HOST_TIMEOUT_S", "TOTAL_TIMEOUT_S"), ("TOTAL_TIMEOUT_S", "HOST_TIMEOUT_S")]
)
def test_a_check_of_robots_txt_leaves_out_a_host_that_never_answers(
    silent_address: str, monkeypatch: pytest.MonkeyPatch, short: str, long: str
) -> None:
    monkeypatch.setattr(robots_check, short, SHORT_TIMEOUT_S)
    monkeypatch.setattr(robots_check, long, None)
    assert robots_check.check_robots(make_config(silent_address), [f"http://{silent_address}/story"]) == {}


def test_an_oversized_response_of_an_api_is_refused(site: MockSite) -> None:
    site.responses["/api"] = MockResponse(bytes((64 << 20) + 1), has_validators=False)
    with pytest.raises(ConnectionError, match="more than 64 MiB"):
        ApiEndpoint(make_config(site.address), site.url("/api")).get({})


def test_an_api_that_never_answers_is_given_up(silent_address: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(single_request, "TIMEOUT_S", SHORT_TIMEOUT_S)
    with pytest.raises(ConnectionError):
        ApiEndpoint(make_config(silent_address), f"http://{silent_address}/api").get({})


def test_the_download_of_a_file_that_never_arrives_is_given_up(silent_address: str) -> None:
    config = make_config(silent_address, download_timeout=SHORT_TIMEOUT_S)
    with pytest.raises(DownloadFailed, match=r"(?i)timeout"):
        FileDownload(f"http://{silent_address}/file", config, RetryPolicy(max_attempts=1))


def test_the_redirects_of_a_file_are_limited(site: MockSite) -> None:
    add_redirects(site, "/file", 3, b"content")
    with pytest.raises(DownloadFailed, match="too many redirects"):
        FileDownload(site.url("/file"), make_config(site.address, redirect_max_times=2))


def test_the_pause_before_a_file_is_requested_again_is_limited(
    site: MockSite, caplog: pytest.LogCaptureFixture
) -> None:
    site.responses["/file"] = MockResponse(b"busy", 503)
    config = make_config(site.address, download_delay=1)
    with pytest.raises(DownloadFailed):
        FileDownload(site.url("/file"), config, RetryPolicy(max_attempts=2, max_pause_s=0))
    assert "continuing in 0 s" in caplog.text


def test_the_download_of_a_file_is_given_up_if_the_tls_handshake_hangs(silent_address: str) -> None:
    config = make_config(silent_address, download_timeout=SHORT_TIMEOUT_S)
    with pytest.raises(DownloadFailed, match="Connection timeout"):
        FileDownload(f"https://{silent_address}/file", config, RetryPolicy(max_attempts=1))


@pytest.mark.parametrize(
    ("setting", "agent", "is_allowed"),
    [
        ("ROBOTSTXT_USER_AGENT", "OtherBot", True),
        ("ROBOTSTXT_USER_AGENT", "DeskBot/2.0", False),
        ("USER_AGENT", "DeskBot 2.0 (ada@example.org)", False),
    ],
)
def test_robots_txt_is_read_under_the_same_name_as_in_a_crawl(
    site: MockSite, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, setting: str, agent: str, is_allowed: bool
) -> None:
    monkeypatch.setattr(f"settings.{setting}", agent, raising=False)
    site.put("/robots.txt", "User-agent: DeskBot\nDisallow: /")
    site.responses["/a.png"] = MockResponse(PNG)
    url = site.url("/a.png")
    config = make_config(site.address, archive_dir=tmp_path / "archive")
    assert robots_check.check_robots(config, [url]) == {url: is_allowed}
    assert bool(asyncio.run(open_picture_cache(config).get(url))) == is_allowed
