"""The embedded index stays exact with many stories, and uses little time and memory."""

import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from unittest.mock import Mock
from weakref import WeakSet

import pytest

from aggregator.errors import IndexVersionError
from aggregator.index import Search
from aggregator.index.embedded import EmbeddedIndex, database
from aggregator.index.embedded.database import DecodedStoryCache
from aggregator.index.embedded.fulltext import FulltextIndex, FulltextSnapshot, recency_key
from aggregator.model import to_json
from aggregator.query.nodes import Fuzzy, Prefix, Words
from tests.support.stories import day, make_person, make_story


def test_recency_keys_are_in_the_order_of_newest() -> None:
    order = [(day(5), "b"), (day(1), "a"), (day(1), "b"), (day(-100_000), "a"), (None, "a"), (None, "b")]
    places = [recency_key(published, key) for published, key in order]
    assert places == sorted(places, reverse=True)
    assert len(set(places)) == len(places)
    assert all(
        0 <= one < 2**63 for one in (*places, recency_key(day(2_000_000), "\ud800"), recency_key(day(-700_000), ""))
    )


def test_many_words_that_begin_alike_are_all_found(tmp_path: Path) -> None:
    index = EmbeddedIndex(tmp_path)
    index.put([make_story(f"s{n}", f"zor{n} kardashian{'abcdefgh'[n % 8]}") for n in range(300)])
    index.refresh()
    assert index.search(Search(Prefix("zor"))).total == 300
    assert index.search(Search(Fuzzy("kardashian", 1))).total == 300
    index.close()


def test_a_page_takes_one_query_whatever_its_size(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    index = EmbeddedIndex(tmp_path)
    index.load([make_story(f"s{n}", "Zora", at=n, cluster=f"s{n}") for n in range(60)])
    index.refresh()
    queries = []
    newest = FulltextSnapshot.newest
    monkeypatch.setattr(FulltextSnapshot, "newest", lambda *arguments: queries.append(arguments) or newest(*arguments))
    assert len(index.search(Search(sort="newest", limit=40)).hits) == 40
    assert len(queries) == 1
    index.close()


def test_a_facet_of_thousands_of_values_is_exact(tmp_path: Path) -> None:
    index = EmbeddedIndex(tmp_path)
    stories = [make_story(f"s{n}", people=tuple(make_person(f"p{n % 50}-{m}") for m in range(60))) for n in range(100)]
    index.put([*stories, make_story("more", people=(make_person("p7-7"),))])
    index.refresh()
    (facet,) = index.search(Search(facets=("celebrity",))).facets
    assert facet.counts[0] == ("p7-7", 3)
    assert {number for _, number in facet.counts[1:]} == {2}
    index.close()


@pytest.mark.parametrize("is_best", [lambda n: n % 3 == 0, lambda n: n < 150, lambda n: n >= 620])
def test_of_many_stories_that_score_the_same_the_newest_come_first(
    tmp_path: Path, is_best: Callable[[int], bool]
) -> None:
    index = EmbeddedIndex(tmp_path)
    index.load([make_story(f"{n}", "zoraly" if is_best(n) else "", "zorable", at=n * 7 % 650) for n in range(650)])
    index.refresh()
    newest = sorted(range(650), key=lambda n: (not is_best(n), -(n * 7 % 650)))
    first = index.search(Search(Prefix("zora"), limit=25))
    second = index.search(Search(Prefix("zora"), limit=25, after=first.next))
    index.close()
    assert [int(hit.story.id) for hit in (*first.hits, *second.hits)] == newest[:50]


def test_a_closed_index_keeps_no_fulltext_index_open(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    opened: WeakSet[FulltextIndex] = WeakSet()
    make = FulltextIndex.__init__

    def noted(self: FulltextIndex, folder: Path) -> None:
        opened.add(self)
        make(self, folder)

    monkeypatch.setattr(FulltextIndex, "__init__", noted)
    index = EmbeddedIndex(tmp_path)
    index.put([make_story("a"), make_story("b")])
    index.refresh()
    assert index.search(Search(limit=1)).next
    assert opened
    index.close()
    assert not opened


def test_opening_the_module_is_quick_and_takes_nothing_else_along() -> None:
    heavy = ("scrapy", "elasticsearch", "luqum", "dateparser")
    code = f"import sys, aggregator.index.embedded.index; print([name for name in {heavy} if name in sys.modules])"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True, timeout=60)
    assert done.stdout.strip() == "[]"


def test_an_aggregation_of_many_stories_is_that_of_few(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    index = EmbeddedIndex(tmp_path)
    index.put(
        [make_story(str(number), "Zora", published=day(1 + number % 5), site=f"s{number % 3}") for number in range(20)]
    )
    index.refresh()
    periods = [day(1), day(3), day(9)]
    few = [index.top_values(Words("zora"), "site", limit, periods) for limit in (0, 2, 9)]
    monkeypatch.setattr("aggregator.index.embedded.fulltext._MAX_SINGLE_PASS_STORIES", 0)
    assert [index.top_values(Words("zora"), "site", limit, periods) for limit in (0, 2, 9)] == few
    assert [(one.value, one.stories, sum(one.over)) for one in few[2]] == [("s0", 7, 7), ("s1", 7, 7), ("s2", 6, 6)]
    assert index.top_values(Words("nobody"), "site", 9) == ()
    index.close()


def test_stories_are_decoded_once_while_they_are_asked_for(monkeypatch: pytest.MonkeyPatch) -> None:
    texts = [to_json(make_story(str(number), "Zora")).encode() for number in range(4)]
    stories = DecodedStoryCache(max_size=3)
    first = stories.decode([*texts[:2], texts[0]])
    assert [one.id for one in first] == ["0", "1", "0"]
    reading = Mock(side_effect=database.decode_objects)
    monkeypatch.setattr(database, "decode_objects", reading)
    assert stories.decode(texts) == [*first[:2], make_story("2", "Zora"), make_story("3", "Zora")]
    stories.decode(texts[:1])
    assert [call.args[1] for call in reading.call_args_list] == [texts[2:], texts[:1]]
    with pytest.raises(IndexVersionError):
        stories.decode(['{"id": 1}'])
