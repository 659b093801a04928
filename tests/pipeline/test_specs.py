"""What a spec says is the same, read as text or imported."""

from dataclasses import fields
from pathlib import Path

import pytest

from aggregator.errors import BadSetting
from aggregator.pipeline.specs import Spec, _imported, specs
from aggregator.spiders.discovery.site import Site

SHIPPED = ("aggregator.spiders",)


def test_the_shipped_specs_say_the_same_as_their_classes() -> None:
    read = specs(SHIPPED)
    assert len(read) > 70
    for name, spec in read.items():
        assert list(_imported(f"aggregator.spiders.{name}")) == [spec]


def test_the_specs_of_the_demo_are_read_as_text() -> None:
    read = specs(("aggregator.demo.spiders",))
    assert read
    for name, spec in read.items():
        assert list(_imported(f"aggregator.demo.spiders.{name}")) == [spec]


def test_the_defaults_are_those_of_a_site() -> None:
    own = {"name", "title", "is_news"}
    assert all(getattr(Site, field.name) == field.default for field in fields(Spec) if field.name not in own)


def test_a_spec_that_is_more_than_data_is_imported(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "ownspecs.py").write_text(
        "import scrapy\nfrom aggregator.spiders.base import NewsSpider\n\nHOST = 'own.example'\n\n"
        "class Own(NewsSpider):\n    name = 'own'\n    feeds = (f'https://{HOST}/feed',)\n\n"
        "class Plain(scrapy.Spider):\n    name = 'plain'\n"
    )
    found = specs((*SHIPPED, "ownspecs"))
    assert found["own"].feeds == ("https://own.example/feed",)
    assert (found["own"].title, found["own"].is_news, found["plain"].is_news) == ("own", True, False)


@pytest.mark.parametrize("source", ["import nowhere_at_all\n", "class (\n", "raise ZeroDivisionError\n", None])
def test_a_module_that_cannot_be_imported_is_named(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, source: str | None
) -> None:
    monkeypatch.syspath_prepend(tmp_path)
    if source is not None:
        (tmp_path / "badspecs.py").write_text(source)
    with pytest.raises(BadSetting, match="SPIDER_MODULES: 'badspecs' cannot be imported"):
        specs(("badspecs",))
