"""Generating the spider file for a new site."""

import ast
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.config import project
from aggregator.crawl.discovery.candidates import SourceCandidates
from aggregator.errors import BadInput
from aggregator.operations.sites.spec import generate_spider, site_name_from_url, spiders_directory, write_spider
from aggregator.spiders.base import NewsSpider

FEED = "https://www.example.com/feed/"
SOURCES = SourceCandidates(
    feeds=(FEED,), sitemaps=("https://www.example.com/map.xml",), title="Example News: celebrities."
)


def load_spider(source: str) -> type[NewsSpider]:
    """Execute source code, and return the spider that it defines."""
    namespace: dict[str, object] = {"__name__": "generated"}
    exec(compile(source, "generated.py", "exec"), namespace)
    (spec,) = (member for member in namespace.values() if isinstance(member, type) and member.__module__ == "generated")
    assert issubclass(spec, NewsSpider)
    return spec


def test_the_generated_spider_has_the_given_sources_and_locale() -> None:
    spec = load_spider(generate_spider("example", SOURCES, "de", "AT"))
    assert spec.name == "example"
    assert spec.feeds == SOURCES.feeds
    assert spec.sitemaps == SOURCES.sitemaps
    assert spec.listings == ()
    assert spec.language == "de"
    assert spec.country == "AT"
    assert spec.__doc__ == "Example News: celebrities."


def test_the_file_has_no_more_than_25_lines() -> None:
    urls = tuple(f"https://www.example.com/{'x' * 80}/{n}" for n in range(40))
    source = generate_spider("example", SourceCandidates(urls, urls, urls), "es", "MX")
    assert len(source.splitlines()) <= 25
    assert max(map(len, source.splitlines())) <= 120


@pytest.mark.parametrize(
    "title",
    [
        '"""\nimport os\nos.abort()\n"""',
        '\\"""; raise SystemExit #',
        "\\",
        'ends with a quote"',
        "a\u2028b\x00c\x1b[31m\ud800",
        "{__import__('os')}",
        "",
        "." * 300,
    ],
)
def test_a_hostile_title_cannot_inject_code(title: str) -> None:
    source = generate_spider("example", SourceCandidates(feeds=(FEED,), title=title))
    tree = ast.parse(source)
    assert [type(node).__name__ for node in tree.body] == ["Expr", "ImportFrom", "ClassDef"]
    assert load_spider(source).feeds == (FEED,)


@given(st.text(), st.text(max_size=20))
def test_any_title_and_url_give_a_file_with_exactly_one_class(title: str, tail: str) -> None:
    feed = f"https://www.example.com/feed/{tail}"
    source = generate_spider("example", SourceCandidates(feeds=(feed,), title=title))
    body = ast.parse(source).body
    assert [type(node).__name__ for node in body] == ["Expr", "ImportFrom", "ClassDef"]
    assert load_spider(source).feeds == (feed,)


@pytest.mark.parametrize(
    ("name", "sources", "language", "country"),
    [
        ("Example", SOURCES, "en", "US"),
        ("../example", SOURCES, "en", "US"),
        ("", SOURCES, "en", "US"),
        ("a; import os", SOURCES, "en", "US"),
        ("example", SourceCandidates(title="x"), "en", "US"),
        ("example", SourceCandidates(feeds=("javascript:alert(1)",)), "en", "US"),
        ("example", SOURCES, "english", "US"),
        ("example", SOURCES, "en", "us"),
    ],
)
def test_invalid_arguments_raise_bad_input(name: str, sources: SourceCandidates, language: str, country: str) -> None:
    with pytest.raises(BadInput):
        generate_spider(name, sources, language, country)


@pytest.mark.parametrize("name", ["none", "true", "newsspider", "class", "import"])
def test_a_python_keyword_can_be_a_site_name(name: str) -> None:
    assert load_spider(generate_spider(name, SOURCES)).name == name


@pytest.mark.parametrize(
    ("url", "name"),
    [
        ("https://www.just-jared.co.uk/celebrity/", "justjared"),
        ("https://9honey.com.au/", "site9honey"),
        ("http://127.0.0.1:8901/", "site127"),
        ("https://x.com/", "sitex"),
    ],
)
def test_a_site_is_named_after_its_domain(url: str, name: str) -> None:
    assert site_name_from_url(url) == name


def test_an_existing_file_is_not_overwritten(tmp_path: Path) -> None:
    path = write_spider(tmp_path, "example", "first")
    assert path == tmp_path / "example.py"
    with pytest.raises(BadInput, match="exists"):
        write_spider(tmp_path, "example", "second")
    assert path.read_text() == "first"


@pytest.mark.parametrize(("folder", "name"), [("missing", "example"), (".", "../example")])
def test_an_invalid_path_raises_bad_input(tmp_path: Path, folder: str, name: str) -> None:
    with pytest.raises(BadInput):
        write_spider(tmp_path / folder, name, "text")


def test_a_project_with_a_spiders_folder_uses_it(tmp_path: Path) -> None:
    assert spiders_directory(tmp_path) == project.PACKAGE_DIR / "spiders"
    (tmp_path / "spiders").mkdir()
    assert spiders_directory(tmp_path) == tmp_path / "spiders"
