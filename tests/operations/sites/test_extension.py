"""Adding sources to the spec of a known outlet."""

import stat
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from scrapy.settings import Settings

from aggregator.crawl.discovery.candidates import SourceCandidates
from aggregator.errors import BadInput
from aggregator.operations.sites.extension import add_to_spec, is_same_outlet, plan_additions
from aggregator.operations.sites.opml import Subscription
from aggregator.operations.sites.writer import SiteWriter, load_sites
from aggregator.spiders.base import NewsSpider
from aggregator.spiders.loader import OverridingSpiderLoader
from tests.support.fuzzing import fuzz_settings

HOME = "https://www.quaypost.com"
FEED, MUSIC = f"{HOME}/feed", f"{HOME}/music/feed"
HEAD = 'from aggregator.spiders.base import NewsSpider\n\n\nclass Quay(NewsSpider):\n    name = "quay"\n'


def load_class(source: str) -> Any:
    namespace: dict[str, Any] = {}
    exec(source, namespace)
    return namespace["Quay"]


@pytest.fixture
def spiders_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The folder in which specs are written. It can be imported by its name."""
    folder = tmp_path / f"spiders_{tmp_path.name}"
    folder.mkdir()
    (folder / "__init__.py").touch()
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr("aggregator.operations.sites.spec.spiders_directory", lambda home: folder)
    return folder


@pytest.mark.parametrize(
    "assignment",
    [
        'feeds = ("é",)  # ours',
        'feeds = [\n        "é",  # ours\n    ]',
        'feeds: tuple[str, ...] = "é",  # ours',
        'feeds = (\n        ("é"\n         ""),  # ours\n    )',
        'feeds = tuple("é".split())  # ours',
    ],
)
def test_a_feed_is_appended_to_any_form_of_assignment(assignment: str) -> None:
    source = add_to_spec(f"{HEAD}    {assignment}\n", "Quay", "feeds", (MUSIC,))
    assert tuple(load_class(source).feeds) == ("é", MUSIC)
    assert "# ours" in source


@fuzz_settings()
@given(st.lists(st.text(), min_size=1, max_size=3), st.lists(st.text(), min_size=1, max_size=3))
def test_any_text_is_written_as_a_string_literal(first: list[str], second: list[str]) -> None:
    source = add_to_spec(add_to_spec(HEAD, "Quay", "feeds", tuple(first)), "Quay", "feeds", tuple(second))
    assert load_class(source).feeds == (*first, *second)


def test_a_spec_without_a_class_statement_is_not_edited() -> None:
    with pytest.raises(BadInput, match="not an ordinary class"):
        add_to_spec('Quay = type("Quay", (), {})\n', "Quay", "feeds", (MUSIC,))


@pytest.mark.parametrize(
    ("url", "is_same"),
    [("https://stars.quaypost.com/", True), ("https://rss.stars.quaypost.com/tv", True), (HOME, False)],
)
def test_a_subdomain_is_a_different_outlet_from_its_parent_domain(url: str, is_same: bool) -> None:
    assert is_same_outlet(NewsSpider("stars", feeds=("https://stars.quaypost.com/feed",)), url) is is_same


@pytest.mark.parametrize(
    ("attributes", "new", "additions"),
    [
        ({}, SourceCandidates((f"{FEED}/", MUSIC)), {"feeds": (MUSIC,)}),
        ({"sections": ("film",)}, SourceCandidates((MUSIC,)), {"feeds": (MUSIC,), "sections": ("music",)}),
        ({"sections": ("film",)}, SourceCandidates((FEED,), sections=("tv",)), {"sections": ("tv",)}),
        ({"scope": ("quaypost.com/film/",)}, SourceCandidates((MUSIC,)), None),
        ({"feeds": (MUSIC,)}, SourceCandidates((FEED,), sections=("tv",)), None),
        (
            {},
            SourceCandidates(("https://feeds.feedburner.com/qp",), home=HOME),
            {"feeds": ("https://feeds.feedburner.com/qp",), "home": HOME},
        ),
    ],
)
def test_plan_additions_returns_the_attributes_to_extend(
    attributes: dict[str, Any], new: SourceCandidates, additions: object
) -> None:
    assert plan_additions(NewsSpider("quay", **{"feeds": (FEED,)} | attributes), new) == additions


def test_all_feeds_of_an_outlet_go_into_one_site(spiders_dir: Path) -> None:
    feeds = tuple(f"{HOME}/{number}/feed" for number in range(9))
    list(SiteWriter({}).import_feeds(Subscription("Quay", feed) for feed in feeds))
    assert [site.feeds for site in load_sites([spiders_dir.name]).values()] == [feeds]


@pytest.mark.parametrize("address", [FEED, "https://feeds.feedburner.com/quay"])
def test_a_feed_that_differs_only_by_source_joins_the_site_of_the_first(spiders_dir: Path, address: str) -> None:
    feeds = (f"{address}?source=royals", f"{address}?source=music")
    path = spiders_dir / "quay.py"
    path.write_text(f'{HEAD}    feeds = ("{feeds[0]}",)\n', encoding="utf-8")
    (change,) = SiteWriter(load_sites([spiders_dir.name])).import_feeds([Subscription("Quay", feeds[1])])
    assert change.path == path
    assert load_class(path.read_text(encoding="utf-8")).feeds == feeds


def test_an_extended_spec_keeps_its_permissions(spiders_dir: Path) -> None:
    path = spiders_dir / "quay.py"
    path.write_text(f'{HEAD}    feeds = ("{FEED}",)\n', encoding="utf-8")
    path.chmod(0o600)
    (change,) = SiteWriter(load_sites([spiders_dir.name])).import_feeds([Subscription("", MUSIC)])
    assert change.path == path
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    assert load_class(path.read_text(encoding="utf-8")).feeds == (FEED, MUSIC)


def test_only_a_name_that_is_repeated_within_one_package_gives_a_warning(spiders_dir: Path) -> None:
    settings = Settings({"SPIDER_MODULES": ["aggregator.spiders.tmz", spiders_dir.name]})
    source = HEAD.replace('"quay"', '"tmz"')
    (spiders_dir / "first.py").write_text(source, encoding="utf-8")
    assert OverridingSpiderLoader(settings).load("tmz").__name__ == "Quay"
    (spiders_dir / "second.py").write_text(source, encoding="utf-8")
    with pytest.warns(UserWarning, match="several spiders with the same name"):
        OverridingSpiderLoader(settings)
