"""`url:` selects the same stories on every backend."""

import random
import re
from collections.abc import Iterator
from dataclasses import replace

import pytest

from aggregator.errors import BadInput
from aggregator.index import Index, Search
from aggregator.index.query.addresses import address_regex, protect_addresses, reveal_addresses
from aggregator.index.query.parser import parse
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.stories import day, make_story

URLS = {
    "hotel": "https://www.glint.example/partners/hotel-offer/",
    "wax": "http://glint.example/Partners/2026/11/wax?utm_source=feed",
    "deep": "https://glint.example/us/partners/boat",
    "crime": "https://glint.example/partners-in-crime/jury",
    "other": "https://quay.example/partners/garden",
    "parameter": "https://quay.example/read?from=/partners/x",
    "number": "https://quay.example/?p=12&lang=en",
    "escaped": "https://quay.example/soci%C3%A9t%C3%A9/gala_(2026)",
    "latin": "https://quay.example/caf%E9/a+b",
}
STORIES = [make_story(id, f"Story {id}", url=url) for id, url in URLS.items()]


@pytest.fixture(scope="module", params=BACKENDS)
def addressed(request, tmp_path_factory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


def find(index: Index, query: str) -> set[str]:
    return {hit.story.id for hit in index.search(Search(parse(query).node, limit=20)).hits}


@pytest.mark.parametrize(
    ("query", "ids"),
    [
        ("url:/partners/*", "hotel wax other"),
        ("url: /partners/*", "hotel wax other"),
        ("url:“/partners/*”", "hotel wax other"),
        ("url:'/partners/*'", "hotel wax other"),
        ("url:glint.example/partners/*", "hotel wax"),
        ("URL:https://www.GLINT.example/partners/*", "hotel wax"),
        ("url:*/partners/*", "hotel wax deep other"),
        ("url:/partners/2026/11/*", "wax"),
        ("url:/partners/*/*/*x", "wax"),
        ("url:/partners/hotel-offer", "hotel"),
        ("url:/partners/garden/", "other"),
        ("url:/partners/hotel", ""),
        ("url:g*.example/*-*", "hotel crime"),
        ("url:quay.example/?p=12", "number"),
        ("url:quay.example/?p=1", ""),
        ("url:/société/*", "escaped"),
        ('url:"/soci%c3%a9t%c3%a9/gala_(2026)"', "escaped"),
        ("url:/caf%E9/a+b", "latin"),
        ("url:glint.example/* -url:/partners/*", "deep crime"),
        ("url:/us/*, url:/read or url:/caf*", "deep parameter latin"),
        ("url:(/us/* OR /partners-in-crime/*)", "deep crime"),
        ("url:(/us/* /partners/* -quay.example/*)", "deep hotel wax"),
        ("title:hotel url:/partners/*", "hotel"),
    ],
)
def test_a_pattern_matches_whole_addresses(addressed, query, ids) -> None:
    assert find(addressed, query) == set(ids.split())


def test_a_story_that_is_stored_later_is_found_too(index) -> None:
    index.put(STORIES[:1])
    index.refresh()
    assert find(index, "url:/partners/*") == {"hotel"}
    index.put([replace(STORIES[1], fetched=day(1))])
    index.refresh()
    assert find(index, "url:/partners/*") == {"hotel", "wax"}


@pytest.mark.parametrize(
    ("query", "message"),
    [
        ("url:partners", "is no value for url:"),
        ('url:""', "is no value for url:"),
        ("url:/*", "is no value for url:"),
        ("url:/a*b*c*d*", "more than 3 stars"),
        (f"url:/{'é' * 200}", "too long"),
        (" OR ".join(f"url:/{name}" for name in "abcde"), "4 times"),
    ],
    ids=lambda text: text[:20],
)
def test_an_unusable_pattern_is_refused(query, message) -> None:
    with pytest.raises(BadInput, match=message):
        parse(query)


def test_notes_show_an_address_as_it_was_typed() -> None:
    assert "'colour:(url:/a/*)'" in parse("colour:(url:/a/*)").notes[0]


def test_protection_changes_nothing_the_second_time_and_can_be_undone(rng: random.Random) -> None:
    for _ in range(500):
        value = "/" + "".join(rng.choices("ab/*?=&:-é%0x", k=rng.randrange(12)))
        query = rng.choice(("url:{}", "a -url:{} b", "(url:{} OR c)", "url:({} OR /d)")).format(value)
        protected = protect_addresses(query)
        assert "/" not in protected
        assert protect_addresses(protected) == protected
        assert reveal_addresses(protected) == query


def test_the_expression_without_backtracking_matches_the_same_addresses(rng: random.Random) -> None:
    matches = 0
    for _ in range(300):
        pattern = rng.choice(("", "*", "a*a*", "a")) + "/" + "".join(rng.choices("aab/**?", k=rng.randrange(1, 6)))
        plain, quick = (re.compile(address_regex(pattern, backtracks=flag)) for flag in (False, True))
        for _ in range(50):
            url = f"https://{rng.choice(('a', 'aba'))}/" + "".join(rng.choices("aab/?", k=rng.randrange(7)))
            assert bool(quick.fullmatch(url)) == bool(plain.fullmatch(url)), (pattern, url)
            matches += bool(plain.fullmatch(url))
    assert matches > 500
