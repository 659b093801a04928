"""Parsing and obeying robots.txt, including broken files."""

import time

import pytest
from protego import Protego

from aggregator.fetch.identity import PRODUCT, robots_agent_outside_crawls
from aggregator.fetch.robots import MAX_BYTES, RobotsRules
from tests.support.effort import measure_effort
from tests.support.exchange import Exchange
from tests.support.fetcher import Fetcher
from tests.support.hostile_server import HostileServer


def parse_rules(text: str) -> RobotsRules:
    return RobotsRules(text.encode(), PRODUCT)


def test_rules_for_our_user_agent_override_the_wildcard_rules() -> None:
    rules = parse_rules(
        f"User-agent: *\nDisallow: /\n\nuser-agent: {PRODUCT.upper()} # us\nDisallow: /private\nCrawl-delay: 3\n"
    )
    assert rules.allow("http://news.example/story")
    assert not rules.allow("http://news.example/private/1")
    assert rules.crawl_delay_s == 3.0


def test_rules_for_other_user_agents_are_ignored() -> None:
    rules = parse_rules("User-agent: OtherBot\nUser agent: Third\nDisallow: /\nCrawl-delay: 9\n")
    assert rules.allow("http://news.example/story")
    assert rules.crawl_delay_s == 0.0


def test_a_group_with_several_user_agents_applies_if_one_matches() -> None:
    rules = parse_rules("User-agent: OtherBot\nUser-agent: *\nUser-agent: Third\nDisallow: /closed\n")
    assert not rules.allow("http://news.example/closed")
    assert rules.allow("http://news.example/open")


def test_lines_may_end_in_a_carriage_return_alone() -> None:
    rules = parse_rules("User-agent: OtherBot\rDisallow: /open\r\rUser-agent: *\rDisallow: /closed\r")
    assert rules.allow("http://news.example/open") is True
    assert rules.allow("http://news.example/closed") is False


@pytest.mark.parametrize("charset", ["utf-8", "utf-8-sig", "utf-16"])
def test_robots_txt_may_be_utf_8_or_utf_16(charset: str) -> None:
    assert not RobotsRules("User-agent: *\nDisallow: /closed".encode(charset), PRODUCT).allow(
        "http://news.example/closed"
    )


def test_a_user_agent_with_a_version_matches() -> None:
    rules = parse_rules(f"User-agent: {PRODUCT}/1.0\nAllow: /\n\nUser-agent: *\nDisallow: /\n")
    assert rules.allow("http://news.example/story")


def test_a_crawl_delay_does_not_end_a_group() -> None:
    """According to RFC 9309, section 2.2.4, the rules that follow apply to both user agents."""
    rules = parse_rules(f"User-agent: {PRODUCT}\nCrawl-delay: 7\n\nUser-agent: *\nDisallow: /closed\n")
    assert not rules.allow("http://news.example/closed")
    assert rules.crawl_delay_s == 7.0


def test_an_empty_robots_txt_allows_all() -> None:
    assert parse_rules("").allow("http://news.example/")
    assert parse_rules("<!DOCTYPE html><html>Welcome</html>").allow("http://news.example/")


def test_a_line_truncated_at_the_size_limit_is_ignored() -> None:
    head = "User-agent: *\n"
    padding = "# padding padding\n" * 40_000
    text = (head + padding)[: MAX_BYTES - len("Disallow: /")] + "\n"
    text = text[: MAX_BYTES - len("Disallow: /")] + "Disallow: /private\n"
    assert RobotsRules(text.encode()[:MAX_BYTES], PRODUCT).allow("http://news.example/story")


def test_a_file_with_many_user_agents_and_rules_is_parsed_quickly() -> None:
    names = "".join(f"User-agent: bot{number}\n" for number in range(10_000))
    text = names + "User-agent: *\n" + "Disallow: /x\n" * 20_000
    assert not parse_rules(text).allow("http://news.example/x")
    assert measure_effort(lambda: parse_rules(text)) < 80  # measured: 8; minutes if each name had its own rules


@pytest.mark.parametrize(
    ("robots", "reason"),
    [
        ("allow", None),
        ("missing", None),
        ("html", None),
        ("huge", None),
        ("forbid", "robots"),
        ("error", "robots unreachable"),
        ("hang", "robots unreachable"),
    ],
)
def test_a_page_is_fetched_only_where_robots_txt_does_not_forbid_it(
    fetcher: Fetcher, server: HostileServer, robots: str, reason: str | None
) -> None:
    server.robots = robots  # type: ignore[assignment]
    urls = [server.url("/story"), server.url("/noindex")]
    timeout = 0.4 if robots == "hang" else 10
    result = fetcher.fetch(*urls, ALLOWED_PRIVATE_HOSTS=[server.address], DOWNLOAD_TIMEOUT=timeout)
    assert [result.outcomes[url].reason for url in urls] == [reason] * 2
    assert server.hits("/story") == (reason is None)
    assert server.hits("/robots.txt") == (3 if reason == "robots unreachable" else 1)
    assert not [line for line in result.warnings if "Traceback" in line]


def test_a_robots_txt_redirect_loop_allows_everything(
    fetcher: Fetcher, server: HostileServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def robots(self: HostileServer, exchange: Exchange) -> None:
        await exchange.page("Moved.", 302, headers=[("Location", "/robots.txt")])

    monkeypatch.setattr(HostileServer, "_serve_robots_txt", robots)
    result = fetcher.fetch(server.url("/story"), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert result.outcomes[server.url("/story")].reason is None


def test_crawl_delay_applies_between_all_requests(fetcher: Fetcher, server: HostileServer) -> None:
    server.robots, server.crawl_delay = "delay", 0.3
    start_s = time.monotonic()
    fetcher.fetch(*(server.url(f"/story?{n}") for n in range(3)), ALLOWED_PRIVATE_HOSTS=[server.address])
    times = [request.at_s for request in server.requests()]
    assert len(times) == 4
    assert all(at_s - start_s > 0.29 * number for number, at_s in enumerate(times))  # load only makes them later


def test_a_crawl_delay_beyond_the_time_limit_ends_the_crawl_at_once(fetcher: Fetcher, server: HostileServer) -> None:
    server.robots, server.crawl_delay = "delay", 9000
    result = fetcher.fetch(server.url("/story"), ALLOWED_PRIVATE_HOSTS=[server.address], CRAWL_DELAY_MAX_S=0.2)
    assert result.outcomes[server.url("/story")].reason == "long Crawl-delay"


def test_robots_txt_is_not_requested_if_robotstxt_obey_is_false(fetcher: Fetcher, server: HostileServer) -> None:
    server.robots = "forbid"
    result = fetcher.fetch(server.url("/story"), ALLOWED_PRIVATE_HOSTS=[server.address], ROBOTSTXT_OBEY=False)
    assert result.outcomes[server.url("/story")].reason is None
    assert server.hits("/robots.txt") == 0


def test_stopping_during_robots_txt_reports_pages_as_stopped(fetcher: Fetcher, server: HostileServer) -> None:
    server.robots = "error"
    result = fetcher.fetch(
        server.url("/story"), stop_at="/robots.txt", ALLOWED_PRIVATE_HOSTS=[server.address], DOWNLOAD_DELAY=4
    )
    assert result.outcomes[server.url("/story")].reason == "stopped"
    assert server.hits("/robots.txt") == 1


def test_only_the_start_of_a_huge_robots_txt_is_downloaded(fetcher: Fetcher, server: HostileServer) -> None:
    server.robots = "huge"
    result = fetcher.fetch(server.url("/story"), ALLOWED_PRIVATE_HOSTS=[server.address])
    assert MAX_BYTES < int(result.stats["downloader/response_bytes"]) < MAX_BYTES + 20_000


def test_a_rule_beyond_the_size_limit_is_ignored() -> None:
    body = b"User-agent: *\n" + b"#" * MAX_BYTES + b"\nDisallow: /story\n"
    assert RobotsRules(body, "Ours").allow("https://news.example/story")


def test_the_rules_at_the_start_of_an_oversized_file_are_obeyed() -> None:
    rules = parse_rules("User-agent: *\nDisallow: /closed\n" + "#" * MAX_BYTES)
    assert not rules.allow("http://news.example/closed")


def test_the_last_line_is_ignored_if_the_download_was_cut_off_at_the_limit() -> None:
    text = "\nUser-agent: *\nDisallow: /".rjust(MAX_BYTES, "#")
    assert parse_rules(text).allow("http://news.example/story")


NAMED_AGENTS = [
    "GossipDesk 1.0 (ada@example.org)",
    "GossipDesk v2",
    "GossipDesk news reader",
    "GossipDesk - https://news.example/bot",
    "GossipDesk; ada@example.org",
    "GossipDesk-1.0",
    "gossipdesk_bot/3",
    "Acme GossipDesk/1.0",
    "Mozilla/5.0 (compatible; GossipDesk 1.0; +https://news.example/bot)",
    "Mozilla/5.0 (X11; Linux x86_64) GossipDesk",
]


@pytest.mark.parametrize("agent", NAMED_AGENTS)
def test_the_rules_for_the_name_in_a_user_agent_are_obeyed_as_in_scrapy(agent: str) -> None:
    text = "User-agent: *\nAllow: /\n\nUser-agent: GossipDesk\nDisallow: /news\nCrawl-delay: 3\n"
    rules = RobotsRules(text.encode(), agent)
    assert not Protego.parse(text).can_fetch("http://news.example/news", agent)
    assert not rules.allow("http://news.example/news")
    assert rules.crawl_delay_s == 3.0


@pytest.mark.parametrize(
    ("agent", "other"),
    [
        ("GossipDesk 1.0 (like Googlebot)", "Googlebot"),
        ("GossipDesk/1.0 like FeedFetcher", "FeedFetcher"),
        ("GossipDesk 1.0 https://slurp.example", "Slurp"),
        ("GossipDesk 1.0", "Gossip"),
        ("Mozilla/5.0 (compatible; GossipDesk 1.0)", "Mozilla"),
    ],
)
def test_what_is_allowed_to_another_crawler_is_not_allowed_to_us(agent: str, other: str) -> None:
    text = f"User-agent: {other}\nAllow: /\n\nUser-agent: *\nDisallow: /\n"
    assert not RobotsRules(text.encode(), agent).allow("http://news.example/news")


def test_the_group_with_more_of_our_name_is_obeyed() -> None:
    text = "User-agent: Gossip\nAllow: /\n\nUser-agent: Gossip Desk\nDisallow: /\n"
    assert not RobotsRules(text.encode(), "Gossip Desk 1.0").allow("http://news.example/news")


@pytest.mark.parametrize("name", ["GossipDesk", PRODUCT])
def test_a_request_outside_a_crawl_obeys_the_rules_for_the_projects_name_or_else_ours(name: str) -> None:
    agent = robots_agent_outside_crawls("GossipDesk 1.0 (ada@example.org)")
    assert not RobotsRules(f"User-agent: {name}\nDisallow: /\n".encode(), agent).allow("http://news.example/a.jpg")
