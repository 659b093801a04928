"""Contract tests for all sites. Every spider in aggregator/spiders/ is included automatically."""

import importlib
import inspect
import pkgutil
import re
from itertools import groupby
from operator import attrgetter
from pathlib import Path

import aggregator.demo.spiders
import aggregator.spiders
from aggregator.demo.spiders.base import DemoSpider
from aggregator.spiders.base import NewsSpider
from aggregator.utils.urls import site_of


def list_spiders(package: object) -> list[type[NewsSpider]]:
    """Return the named spiders in a package's modules."""
    path, prefix = package.__path__, f"{package.__name__}."  # type: ignore[attr-defined]
    modules = [importlib.import_module(info.name) for info in pkgutil.iter_modules(path, prefix)]
    return [
        member
        for module in modules
        for member in vars(module).values()
        if inspect.isclass(member) and issubclass(member, NewsSpider) and member.__module__ == module.__name__
        if getattr(member, "name", None)
    ]


SHIPPED_SITES = list_spiders(aggregator.spiders)
ALL_SITES = SHIPPED_SITES + list_spiders(aggregator.demo.spiders)


def test_the_major_outlets_are_shipped() -> None:
    expected = {
        *("tmz", "people", "pagesix", "usweekly", "enews", "justjared", "perezhilton", "radaronline", "dailymail"),
        *("thesun", "mirror", "metro", "hellomagazine", "etonline", "hollywoodreporter", "variety", "billboard"),
        "rollingstone",
    }
    assert expected <= {site.name for site in SHIPPED_SITES}
    assert len(SHIPPED_SITES) >= 70
    assert len({site.language for site in SHIPPED_SITES}) >= 6


def test_site_names_are_unique() -> None:
    names = [site.name for site in ALL_SITES]
    assert len(set(names)) == len(names)


def test_each_site_is_a_short_documented_file_named_after_it() -> None:
    for site in ALL_SITES:
        path = Path(inspect.getfile(site))
        assert path.stem == site.name
        assert re.fullmatch(r"[a-z][a-z0-9]{1,30}", site.name)
        assert 6 <= len(path.read_text().splitlines()) <= 25, site.name
        assert len(site.__doc__ or "") > 30, site.name


def test_each_site_has_valid_and_unique_sources() -> None:
    for site in ALL_SITES:
        sources = (*site.feeds, *site.sitemaps, *site.listings)
        assert sources, site.name
        assert len(set(sources)) == len(sources), site.name
        scheme = "http" if issubclass(site, DemoSpider) else "https"
        assert all(re.fullmatch(rf"{scheme}://[^\s/]+/\S+", url) for url in sources), site.name


def test_a_site_follows_stories_of_its_own_domains_only() -> None:
    for site in ALL_SITES:
        spider = site()
        for url in (*spider.feeds, *spider.sitemaps, *spider.listings):
            assert site.allowed_domains or spider.is_ours(url), url
            assert not spider.is_ours(f"https://elsewhere.example/{site_of(url)}"), url
        assert all(re.compile(pattern) for pattern in (*site.allow, *site.deny)), site.name
        assert all(section == section.lower() for section in site.sections), site.name


def test_closed_since_is_a_year_and_month() -> None:
    for site in ALL_SITES:
        assert re.fullmatch(r"(?:20\d\d-(?:0[1-9]|1[0-2]))?", site.closed_since), site.name


def test_verified_language_and_country_are_well_formed() -> None:
    for site in ALL_SITES:
        assert site.verified is None or re.fullmatch(r"20\d\d-\d\d-\d\d", site.verified), site.name
        assert re.fullmatch(r"[a-z]{2}", site.language), site.name
        assert re.fullmatch(r"[A-Z]{2}", site.country), site.name


def describe_site(site: type[NewsSpider]) -> str:
    text = f"{(site.__doc__ or '').partition(':')[0]} `{site.name}`"
    if site.closed_since:
        return f"{text} (closed since {site.closed_since})"
    return f"{text} (disabled)" if site.disabled_because else text


def test_the_docs_list_exactly_the_shipped_sites() -> None:
    page = (Path(__file__).parents[2] / "docs" / "sites-reference.md").read_text(encoding="utf-8")
    rows = [line for line in page.partition("## Shipped sites")[2].splitlines() if line.startswith("|") and "`" in line]
    sites = sorted(SHIPPED_SITES, key=attrgetter("language", "country", "name"))
    expected = [
        f"| {language} | {country} | {', '.join(map(describe_site, group))} |"
        for (language, country), group in groupby(sites, attrgetter("language", "country"))
    ]
    assert rows == expected
