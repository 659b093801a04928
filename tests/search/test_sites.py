"""Finding sites by the names of their outlets."""

from dataclasses import replace

import pytest

from aggregator.index import Index, Search
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import Exact
from aggregator.index.query.parser import parse
from aggregator.index.query.site_addresses import PATH_NOTE
from aggregator.search.names.lookup import build_lookup
from aggregator.search.sites import (
    add_publishers,
    add_stored_publishers,
    find_sites,
    load_site_names,
    name_from_docstring,
    store_site_names,
)
from aggregator.utils.days import Clock
from aggregator.watch import WatchQueryParser
from tests.support.newsroom import make_full_story
from tests.support.searching import GAZETTEER, make_finder
from tests.support.stories import day, make_story


@pytest.fixture
def index_with_sites(index: Index) -> Index:
    """An index with two sites. One is named by its spec, the other by the publisher on its pages."""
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
def test_a_site_is_found_by_the_name_of_its_outlet(index_with_sites: Index, name: str, site: str) -> None:
    assert find_sites(index_with_sites, name) == (site,)


def test_the_site_field_accepts_the_name_of_an_outlet(index_with_sites: Index) -> None:
    def fail_to_load_gazetteer() -> None:
        raise AssertionError("this query does not need the gazetteer")

    lookup = build_lookup(fail_to_load_gazetteer, Clock.of("UTC").period, index_with_sites)  # type: ignore[arg-type]
    response = index_with_sites.search(Search(parse('site:"The Lantern Post"', lookup).node, deduplicated=False))
    assert [hit.story.site for hit in response.hits] == ["lanternpost"]


def test_storing_a_site_name_keeps_the_other_names(index_with_sites: Index) -> None:
    store_site_names(index_with_sites, {"hg": "HG"})
    assert load_site_names(index_with_sites) == {"lanternpost": "The Lantern Post of Lunde", "hg": "HG"}


def test_a_story_without_a_publisher_gets_the_name_of_its_site() -> None:
    stories = [make_full_story(), replace(make_full_story(), publisher="Quay Street")]
    names = {"quaystreet": "The Quay"}
    assert [story.publisher for story in add_publishers(stories, names)] == ["The Quay", "Quay Street"]


def test_the_title_of_a_spec_ends_at_its_colon() -> None:
    assert name_from_docstring("The Lantern Post: invented, English.\n\n    More of it.") == "The Lantern Post"
    assert name_from_docstring(None) == ""


def test_the_stored_names_are_added_where_a_story_has_no_publisher(index: Index) -> None:
    store_site_names(index, {"quay": "The Quay"})
    stories = [make_story("a", "A boat", site="quay", publisher=name) for name in ("Quay Street", None)]
    assert [story.publisher for story in add_stored_publishers(index, stories)] == ["Quay Street", "The Quay"]


@pytest.mark.parametrize(
    ("query", "notes"),
    [
        ("site:https://www.hg.example/", ()),
        ("site: HTTP://hg.example", ()),
        ('site:"https://hg.example/?from=mail#top"', ()),
        ("domain:https://hg.example:443/", ()),
        ("site:hg.example/showbiz", (PATH_NOTE,)),
        ("site:(https://hg.example/showbiz/)", (PATH_NOTE,)),
    ],
)
def test_searches_and_watches_take_a_pasted_address(index_with_sites: Index, query: str, notes: tuple[str]) -> None:
    result = make_finder(index_with_sites, day(21))(query)
    watch = WatchQueryParser.from_gazetteer(lambda: GAZETTEER, Clock.of("UTC"), index_with_sites).parse(query)
    assert result.parsed == watch.node == Exact("site", "hg")
    assert result.notes == watch.notes == notes


def test_nothing_in_the_path_of_an_address_becomes_a_condition(rng) -> None:
    lookup = Lookup(sites=lambda name: (name.partition("/")[0],))
    for _ in range(100):
        path = "".join(rng.choices("ab1/-_.,?&=#%~*+:@", k=12))
        assert parse(f"site:https://hg.example/{path}", lookup).node == Exact("site", "hg.example")
