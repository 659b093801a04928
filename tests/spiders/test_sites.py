"""The contract of every site: each file in aggregator/spiders/ with a spider in it is tested by being there."""

import importlib
import inspect
import pkgutil
import re
from pathlib import Path

import aggregator.demo.spiders
import aggregator.spiders
from aggregator.demo.spiders.base import DemoSpider
from aggregator.spiders.base import NewsSpider
from aggregator.text.urls import site_of


def specs(package: object) -> list[type[NewsSpider]]:
    """The spiders with a name in a package's modules."""
    path, prefix = package.__path__, f"{package.__name__}."  # type: ignore[attr-defined]
    modules = [importlib.import_module(found.name) for found in pkgutil.iter_modules(path, prefix)]
    return [
        kind
        for module in modules
        for kind in vars(module).values()
        if inspect.isclass(kind) and issubclass(kind, NewsSpider) and kind.__module__ == module.__name__
        if getattr(kind, "name", None)
    ]


REAL = specs(aggregator.spiders)
ALL = REAL + specs(aggregator.demo.spiders)


def test_there_are_the_sites_that_people_expect() -> None:
    expected = {
        *("tmz", "people", "pagesix", "usweekly", "enews", "justjared", "perezhilton", "radaronline", "dailymail"),
        *("thesun", "mirror", "metro", "hellomagazine", "etonline", "hollywoodreporter", "variety", "billboard"),
        "rollingstone",
    }
    assert expected <= {site.name for site in REAL}
    assert len(REAL) >= 70
    assert len({site.language for site in REAL}) >= 6


def test_every_site_has_a_name_of_its_own() -> None:
    names = [site.name for site in ALL]
    assert len(set(names)) == len(names)


def test_a_site_is_a_documented_spec_of_6_to_25_lines_in_a_file_of_its_name() -> None:
    for site in ALL:
        path = Path(inspect.getfile(site))
        assert path.stem == site.name
        assert re.fullmatch(r"[a-z][a-z0-9]{1,30}", site.name)
        assert 6 <= len(path.read_text().splitlines()) <= 25, site.name
        assert len(site.__doc__ or "") > 30, site.name


def test_a_site_says_where_its_stories_are() -> None:
    for site in ALL:
        sources = (*site.feeds, *site.sitemaps, *site.listings)
        assert sources, site.name
        assert len(set(sources)) == len(sources), site.name
        scheme = "http" if issubclass(site, DemoSpider) else "https"
        assert all(re.fullmatch(rf"{scheme}://[^\s/]+/\S+", url) for url in sources), site.name


def test_a_site_follows_stories_of_its_own_domains_only() -> None:
    for site in ALL:
        spider = site()
        for url in (*spider.feeds, *spider.sitemaps, *spider.listings):
            assert site.allowed_domains or spider.is_ours(url), url
            assert not spider.is_ours(f"https://elsewhere.example/{site_of(url)}"), url
        assert all(re.compile(pattern) for pattern in (*site.allow, *site.deny)), site.name
        assert all(section == section.lower() for section in site.sections), site.name


def test_a_closed_site_says_since_which_month() -> None:
    for site in ALL:
        assert re.fullmatch(r"(?:20\d\d-(?:0[1-9]|1[0-2]))?", site.closed_since), site.name


def test_a_site_is_unverified_until_it_was_seen_live() -> None:
    for site in ALL:
        assert site.verified is None or re.fullmatch(r"20\d\d-\d\d-\d\d", site.verified), site.name
        assert re.fullmatch(r"[a-z]{2}", site.language), site.name
        assert re.fullmatch(r"[A-Z]{2}", site.country), site.name


def test_the_docs_list_exactly_the_shipped_sites() -> None:
    page = (Path(__file__).parents[2] / "docs" / "sites.md").read_text(encoding="utf-8")
    rows = [line for line in page.partition("## Shipped sites")[2].splitlines() if "`" in line]
    expected = [
        f"| {(site.__doc__ or '').partition(':')[0]} | `{site.name}` | {site.language} | {site.country} "
        f"| {site.closed_since} |"
        for site in sorted(REAL, key=lambda site: site.name)
    ]
    assert rows == expected
