"""What a recorded takedown blocks, and what it leaves alone."""

from dataclasses import replace

import pytest

from aggregator.errors import BadInput
from aggregator.index.post_checksums import edition_checksums, post_checksums, text_checksums
from aggregator.index.takedowns import (
    MAX_FETCHES,
    MAX_URLS,
    SharedUrls,
    Takedown,
    TakedownCache,
    extend_takedowns,
    find_earlier_try,
    find_in_force,
    load_takedowns,
    load_taken_down_sites,
    save_takedown,
    source_checksums,
)
from aggregator.index.unfinished_takedowns import delete_unfinished, load_unfinished, save_unfinished
from aggregator.model import Fetch, Page
from tests.support.stories import day, make_story, unique_body

URL, OTHER_URL = "https://news.example/bakery", "https://news.example/ferry"
STORY = make_story("bakery", "Odessa Quill closes her bakery", unique_body("oven"), published_precision="minute")
TAKEDOWN = Takedown(URL, False, day(0), "ada")
OF_SITE = Takedown("tattle", True, day(0), "ada", sources=source_checksums([URL, OTHER_URL]))


@pytest.fixture
def address(tmp_path):
    """These rules are the same for every backend."""
    return f"embedded:{tmp_path / 'index'}"


def load_cache(index, *takedowns):
    for takedown in takedowns:
        save_takedown(index, takedown)
    return TakedownCache(index)


def make_page(url, **fields):
    return Page(url, b"", "tattle", day(0), **fields)


@pytest.mark.parametrize("url", [URL, "http://news.example/bakery", "https://www.news.example/bakery?utm_source=x"])
def test_a_url_is_blocked_in_any_spelling_and_on_either_side_of_a_redirect(index, url):
    cache = load_cache(index, TAKEDOWN)
    assert cache.has_page(make_page(url, requested=OTHER_URL))
    assert cache.has_page(make_page(OTHER_URL, requested=url))
    assert cache.has_story(replace(STORY, url=url, canonical_url=OTHER_URL))
    assert not cache.has_page(make_page(OTHER_URL))
    assert not cache.has_story(make_story("ferry"))


@pytest.mark.parametrize(
    "takedown",
    [
        TAKEDOWN,
        OF_SITE,
        replace(TAKEDOWN, what=OTHER_URL, also=(URL,)),
        replace(TAKEDOWN, what=OTHER_URL, shared=SharedUrls({URL: False}, (day(0),))),
    ],
    ids=["story", "site", "further URL", "shared URL"],
)
@pytest.mark.parametrize("lifted", [None, day(1)])
def test_a_takedown_blocks_until_it_is_lifted(index, takedown, lifted):
    unrelated = replace(TAKEDOWN, what="https://port.example/jury")
    cache = load_cache(index, unrelated, replace(takedown, lifted=lifted))
    assert cache.has_story(STORY) == cache.has_page(make_page(URL)) == (lifted is None)
    assert (find_earlier_try(index, takedown) is None) == (lifted is not None)


@pytest.mark.parametrize(
    ("is_still_there", "blocked_days"), [(True, [1, 3, 4]), (False, [1, 3])], ids=["still there", "moved on"]
)
def test_a_shared_url_blocks_the_fetches_of_the_story_and_later_ones_only_if_it_was_last(is_still_there, blocked_days):
    shared = SharedUrls({URL: is_still_there}, (day(1), day(3)))
    for url in (URL, "http://www.news.example/bakery"):
        assert [number for number in range(5) if shared.covers(url, day(number))] == blocked_days
    assert not shared.covers(OTHER_URL, day(1))
    assert not SharedUrls({URL: True}).covers(URL, day(1))


def test_a_long_record_of_shared_urls_keeps_the_blocked_ones_and_the_last_fetch():
    urls = {f"{OTHER_URL}-{number}": False for number in range(MAX_URLS)} | {"https://news.example/zoo": True}
    shortened = SharedUrls(urls, tuple(map(day, range(2 * MAX_FETCHES)))).shortened()
    assert shortened.covers("https://news.example/zoo", day(2 * MAX_FETCHES))
    assert not shortened.covers("https://news.example/zoo", day(2 * MAX_FETCHES - 1.5))


@pytest.mark.parametrize(("fetched", "has_moved"), [(day(-1), False), (day(0), True), (day(1), True)])
def test_a_post_at_another_url_has_moved_only_if_it_was_fetched_since_the_takedown(index, fetched, has_moved):
    cache = load_cache(index, replace(TAKEDOWN, checksums=tuple(post_checksums(STORY))))
    assert cache.has_moved(replace(STORY, canonical_url=OTHER_URL, fetched=fetched)) == has_moved


@pytest.mark.parametrize("find_checksums", [post_checksums, edition_checksums, text_checksums])
def test_a_story_without_a_headline_and_a_text_has_no_checksum(find_checksums):
    empty = replace(STORY, title="", body="", fetches=(Fetch(day(0), "", feed_id="17"),))
    assert not find_checksums(empty)


def test_the_same_text_under_another_slug_on_the_same_day_is_another_post():
    story = replace(STORY, published_precision="day")
    assert post_checksums(story).isdisjoint(post_checksums(replace(story, canonical_url=OTHER_URL)))


def test_only_a_takedown_in_force_that_knows_a_post_gets_its_further_checksums(index):
    load_cache(
        index,
        replace(TAKEDOWN, what=f"{URL}/1", checksums=("known",)),
        replace(TAKEDOWN, what=f"{URL}/2", checksums=("known",), lifted=day(1)),
        replace(TAKEDOWN, what=f"{URL}/3", checksums=("other",)),
    )
    extend_takedowns(index, ["known", "new"])
    assert [takedown.checksums for takedown in load_takedowns(index)] == [("known", "new"), ("known",), ("other",)]


def test_a_url_leads_to_its_own_takedown_before_one_that_also_blocks_it(index):
    earlier = Takedown(OTHER_URL, False, day(-1), "ada", also=(URL, f"{URL}/2"))
    load_cache(index, earlier, TAKEDOWN)
    assert (find_in_force(index, URL), find_in_force(index, f"{URL}/2")) == (TAKEDOWN, earlier)
    with pytest.raises(BadInput, match="has not been taken down"):
        find_in_force(index, f"{URL}/3")


def test_only_the_sites_whose_takedown_is_in_force_are_listed(index):
    load_cache(index, TAKEDOWN, OF_SITE, replace(OF_SITE, what="pier"), replace(OF_SITE, what="port", lifted=day(1)))
    assert load_taken_down_sites(index) == {"tattle", "pier"}
    assert load_taken_down_sites(index, ["pier", "port"]) == {"pier"}


@pytest.mark.parametrize(
    ("changes", "site", "urls", "is_renamed"),
    [
        ({}, "new", [URL], True),
        ({}, "new", [URL, OTHER_URL, "https://news.example/jury"], True),
        ({}, "new", ["http://www.news.example/bakery/"], True),
        ({}, "new", [URL, "https://news.example/jury"], False),
        ({}, "new", [], False),
        ({}, "tattle", [URL], False),
        ({"sibling_sites": ("new",)}, "new", [URL], False),
        ({"lifted": day(1)}, "new", [URL], False),
        ({"sources": ()}, "new", [URL], False),
    ],
)
def test_a_site_is_recognised_under_a_new_name_only_by_its_sources(changes, site, urls, is_renamed):
    assert replace(OF_SITE, **changes).is_renamed_as(site, urls) == is_renamed


def test_each_site_has_its_own_record_of_the_stories_that_are_yet_to_be_removed(index):
    save_unfinished(index, "tattle", ["a"])
    save_unfinished(index, "port", ["a", "b"])
    assert load_unfinished(index, "tattle") == {"a"}
    delete_unfinished(index, "tattle")
    assert (load_unfinished(index, "tattle"), load_unfinished(index, "port")) == (set(), {"a", "b"})
