"""Listing the sites of a project."""

from dataclasses import fields
from pathlib import Path

import pytest

from aggregator.crawl.discovery.site import Site
from aggregator.crawl.specs.loading import Spec, scan_sites
from aggregator.errors import BadSetting

SHIPPED = ("aggregator.spiders",)


def load_specs(modules):
    return scan_sites(modules, on_fault="raise").specs


def test_a_spec_has_the_attributes_and_the_docstring_of_its_spider() -> None:
    specs = load_specs(SHIPPED)
    assert len(specs) > 70
    assert specs["tmz"] == Spec(
        "tmz", "TMZ: celebrity news and scandal, Los Angeles. English, US.", feeds=("https://www.tmz.com/rss.xml",)
    )


def test_a_later_module_replaces_a_site_of_the_same_name(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "owntmz.py").write_text(
        "from aggregator.spiders.base import NewsSpider\n\nclass Own(NewsSpider):\n    name = 'tmz'\n    every = '5m'\n"
    )
    assert load_specs((*SHIPPED, "owntmz"))["tmz"].every == "5m"


def test_the_error_names_the_broken_module_of_a_package(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "badpackage").mkdir()
    (tmp_path / "badpackage" / "__init__.py").touch()
    (tmp_path / "badpackage" / "quay.py").write_text("import nowhere_at_all\n")
    with pytest.raises(BadSetting, match=r"'badpackage\.quay' cannot be imported"):
        load_specs(("badpackage",))


def test_spec_and_site_have_the_same_defaults() -> None:
    fields_without_default = {"name", "title", "is_news"}
    assert all(
        getattr(Site, field.name) == field.default for field in fields(Spec) if field.name not in fields_without_default
    )


def test_computed_attributes_and_plain_spiders_are_listed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "ownspecs.py").write_text(
        "import scrapy\nfrom aggregator.spiders.base import NewsSpider\n\nHOST = 'own.example'\n\n"
        "class Own(NewsSpider):\n    name = 'own'\n    feeds = (f'https://{HOST}/feed',)\n\n"
        "class Plain(scrapy.Spider):\n    name = 'plain'\n"
    )
    specs = load_specs((*SHIPPED, "ownspecs"))
    assert specs["own"].feeds == ("https://own.example/feed",)
    assert specs["own"].title == "own"
    assert specs["own"].is_news is True
    assert specs["plain"].is_news is False


@pytest.mark.parametrize("source", ["import nowhere_at_all\n", "class (\n", "raise ZeroDivisionError\n", None])
def test_the_error_names_a_module_that_cannot_be_imported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, source: str | None
) -> None:
    monkeypatch.syspath_prepend(tmp_path)
    if source is not None:
        (tmp_path / "badspecs.py").write_text(source)
    with pytest.raises(BadSetting, match="SPIDER_MODULES: 'badspecs' cannot be imported"):
        load_specs(("badspecs",))


def test_a_plain_spider_may_have_attributes_with_the_names_of_ours(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "lookalike.py").write_text(
        "import scrapy\n\nclass Plain(scrapy.Spider):\n    name = 'plain'\n    closed_since = ''\n    feeds = 3\n"
    )
    assert load_specs(("lookalike",))["plain"].is_news is False
