"""The list of all sites."""

from pathlib import Path

import pytest

from aggregator.crawl.specs.loading import scan_sites
from aggregator.errors import BadSetting
from aggregator.operations.sites.catalogue import list_sites
from aggregator.operations.sites.writer import load_sites


def test_every_shipped_site_is_listed_by_name_and_unverified() -> None:
    sites = list_sites(("aggregator.spiders",), {})
    names = [site.name for site in sites]
    assert names == sorted(names)
    assert {"tmz", "people", "bbc"} <= set(names)
    assert {site.verified for site in sites} == {None}
    assert all(site.title and site.feeds + site.sitemaps + site.listings for site in sites)


def test_a_stored_check_marks_a_site_as_verified() -> None:
    (tmz,) = (site for site in list_sites(("aggregator.spiders",), {"tmz": "2026-11-23"}) if site.name == "tmz")
    assert tmz.verified == "2026-11-23"


def test_sites_are_loaded_from_several_packages() -> None:
    assert {"glimmer", "tmz"} <= scan_sites(("aggregator.spiders", "aggregator.demo.spiders")).news_spiders.keys()


def test_a_missing_package_is_logged_once(caplog: pytest.LogCaptureFixture) -> None:
    for _ in range(2):
        assert [site.name for site in list_sites(("no_such_package", "aggregator.spiders.tmz"), {})] == ["tmz"]
    assert caplog.text.count("'no_such_package' cannot be imported") == 1


def test_no_site_can_be_added_while_the_file_of_one_is_broken(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "own_sites").mkdir()
    (tmp_path / "own_sites" / "broken.py").write_text("class Broken(")
    monkeypatch.syspath_prepend(str(tmp_path))
    with pytest.raises(BadSetting, match=r"own_sites.*broken\.py"):
        load_sites(("own_sites",))
