from dataclasses import replace

import pytest

from aggregator.index import Index, Search
from aggregator.query.parser import parse
from aggregator.search.lookup import build_lookup
from aggregator.search.sites import add_publishers, find_sites, load_site_names, name_from_docstring, store_site_names
from aggregator.text.days import Clock
from tests.support.newsroom import make_full_story


@pytest.fixture
def stocked(index: Index) -> Index:
    """Stories of two sites. One is known by the name in its spec, the other by what its pages say."""
    index.put(
        [make_full_story(site="lanternpost"), replace(make_full_story("other", site="hg"), publisher="Harbour Gazette")]
    )
    index.refresh()
    store_site_names(index, {"lanternpost": "The Lantern Post of Lunde"})
    return index


@pytest.mark.parametrize(
    ("name", "site"),
    [
        ("lanternpost", "lanternpost"),
        ("The Lantern Post", "lanternpost"),
        ("lantern post of lunde", "lanternpost"),
        ("HARBOUR GAZETTE", "hg"),
        ("www.hg.example", "hg"),
        ("https://hg.example/celebrity", "hg"),
        ("nobody", "nobody"),
    ],
)
def test_a_site_is_found_by_the_name_of_its_outlet(stocked: Index, name: str, site: str) -> None:
    assert find_sites(stocked, name) == (site,)


def test_a_query_takes_the_name_of_an_outlet_for_a_site(stocked: Index) -> None:
    def nobody() -> None:
        raise AssertionError("no person was asked for")

    known = build_lookup(nobody, Clock.of("UTC").period, stocked)  # type: ignore[arg-type]
    found = stocked.search(Search(parse('site:"The Lantern Post"', known).node, deduplicated=False))
    assert [hit.story.site for hit in found.hits] == ["lanternpost"]


def test_names_of_other_sites_stay(stocked: Index) -> None:
    store_site_names(stocked, {"hg": "HG"})
    assert load_site_names(stocked) == {"lanternpost": "The Lantern Post of Lunde", "hg": "HG"}


def test_a_story_without_a_publisher_gets_the_name_of_its_site() -> None:
    stories = [make_full_story(), replace(make_full_story(), publisher="Quay Street")]
    names = {"quaystreet": "The Quay"}
    assert [one.publisher for one in add_publishers(stories, names)] == ["The Quay", "Quay Street"]


def test_the_title_of_a_spec_ends_at_its_colon() -> None:
    assert name_from_docstring("The Lantern Post: invented, English.\n\n    More of it.") == "The Lantern Post"
    assert name_from_docstring(None) == ""
