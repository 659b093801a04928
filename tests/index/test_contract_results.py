"""Result order, paging and highlighting on every backend."""

from random import Random

import pytest

from aggregator.errors import BadInput
from aggregator.index import Index, Search
from aggregator.index.base import Facet, FacetField
from aggregator.index.query.nodes import And, Everything, Exact, Not, Phrase, Prefix, Words, any_of
from tests.support.paging import follow_pages
from tests.support.stories import make_person, make_story

STEP = 0.001  # days between stories; clustering is faster if all were first seen in the same week


def test_ties_are_sorted_by_date_and_then_by_id(unused_index: Index) -> None:
    times = {"e": 1.0, "d": 2.0, "b": None, "c": 2.0, "a": None, "f": 2.0 + 1e-10}
    unused_index.put([make_story(story_id, "Zora Quill", at=at) for story_id, at in times.items()])
    unused_index.refresh()
    for search in (Search(Words("zora")), Search(Everything()), Search(Prefix("zo")), Search(sort="newest")):
        assert [hit.story.id for hit in unused_index.search(search).hits] == ["f", "c", "d", "e", "a", "b"]


def test_headlines_come_with_the_extra_fields_and_without_text(index: Index) -> None:
    story = make_story("a", "Zora Quill sails", "She left at noon.", image="https://news.example/a.jpg")
    index.put([story])
    index.refresh()
    (hit,) = index.search(Search(headlines_only=True, extra_fields=("image",))).hits
    assert (hit.story.title, hit.story.time, hit.story.image) == (story.title, story.time, story.image)
    assert hit.story.body == ""


def test_sorting_by_newest_ignores_the_score(index: Index) -> None:
    index.put([make_story("much", "Zora Zora", "Zora", at=1), make_story("little", "A day", "Zora and else", at=2)])
    index.refresh()
    assert [hit.story.id for hit in index.search(Search(Words("zora"), sort="newest")).hits] == ["little", "much"]


@pytest.mark.parametrize("search", [Search(Words("zora")), Search(Prefix("zo")), Search(sort="newest"), Search()])
def test_paging_returns_every_story_once_and_in_order(unused_index: Index, search: Search) -> None:
    unused_index.put(
        [make_story(f"s{n:03}", "Zora " * (n % 3 + 1), "word " * (n % 7), at=n % 5 * STEP or None) for n in range(150)]
    )
    unused_index.refresh()
    single_page = unused_index.search(with_paging(search, 200))
    assert single_page.total == 150
    assert len(single_page.hits) == 150
    assert single_page.next is None
    pages = list(follow_pages(lambda after: unused_index.search(with_paging(search, 40, after))))
    ids = [hit.story.id for page in pages for hit in page.hits]
    assert ids == [hit.story.id for hit in single_page.hits]
    assert [page.total for page in pages] == [150] * 4


@pytest.mark.parametrize("limit", [1, 4, 50])
def test_oldest_first_has_undated_stories_last_and_ties_by_id(
    index: Index, limit: int, rng: Random, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aggregator.index.embedded.search._SPARE_MATCHES", 2)  # so that requests end among ties
    times = {f"{rng.choice('05af')}{n}": rng.choice([None, STEP, 2 * STEP, (n + 1) * STEP]) for n in range(40)}
    index.put([make_story("other", "A day"), *(make_story(id, "Zora", at=at) for id, at in times.items())])
    index.refresh()
    pages = list(follow_pages(lambda after: index.search(Search(Words("zora"), "oldest", limit, after))))
    expected = sorted(times, key=lambda id: (times[id] is None, times[id], id))
    assert [hit.story.id for page in pages for hit in page.hits] == expected
    assert {page.total for page in pages} == {40}


def with_paging(search: Search, limit: int, after: str | None = None) -> Search:
    return Search(search.query, search.sort, limit, after)


def test_paging_by_date_neither_repeats_nor_skips_while_stories_arrive(index: Index) -> None:
    index.put([make_story(f"s{n:02}", "Zora", at=n * STEP) for n in range(30)])
    index.refresh()
    ids = []
    pages = follow_pages(lambda after: index.search(Search(Words("zora"), "newest", 7, after)))
    for page_number, response in enumerate(pages, 1):
        ids += [hit.story.id for hit in response.hits]
        index.put(
            [
                make_story(f"new{page_number}", "Zora", at=(50 + page_number) * STEP),
                make_story(f"old{page_number}", "Zora", at=(29 - 7 * page_number) * STEP),
            ]
        )
        index.refresh()
    assert [story_id for story_id in ids if story_id.startswith("s")] == [f"s{n:02}" for n in reversed(range(30))]
    assert len(ids) == len(set(ids))
    assert not any(story_id.startswith("new") for story_id in ids)


def test_paging_by_relevance_neither_repeats_nor_skips_while_stories_arrive(unused_index: Index) -> None:
    """Each new story makes the word more common, which changes all scores."""
    unused_index.put(
        [
            make_story(f"s{n:02}", "Zora " * (n % 5 + 1), f"{'zora ' * (n % 7)}left the town", at=n * STEP)
            for n in range(40)
        ]
    )
    unused_index.refresh()
    ids = []
    for response in follow_pages(lambda after: unused_index.search(Search(Words("zora"), limit=7, after=after))):
        ids += [hit.story.id for hit in response.hits]
        assert response.total == 40
        total = len(ids)
        unused_index.put(
            [make_story(f"new{total}-{n}", "Zora", f"zora {n} " * (n % 3), at=(50 + n) * STEP) for n in range(20)]
        )
        unused_index.refresh()
    assert sorted(ids) == [f"s{n:02}" for n in range(40)]


def test_an_empty_or_last_page_has_no_cursor(sample_index: Index) -> None:
    assert sample_index.search(Search(Words("unheard"))).next is None
    assert sample_index.search(Search(limit=4)).next is None
    empty_page = sample_index.search(Search(limit=0))
    assert empty_page.total == 4
    assert empty_page.hits == ()
    assert empty_page.next is None


@pytest.mark.parametrize("after", ["", "nonsense", "AAAA", "é", "\ud800", "W10=", "[]", "eyJhIjoxfQ==", "W" * 5000])
def test_an_invalid_cursor_is_rejected(sample_index: Index, after: str) -> None:
    with pytest.raises(BadInput, match="cursor"):
        sample_index.search(Search(Words("zora"), after=after))


def test_the_cursor_of_another_search_is_rejected(sample_index: Index) -> None:
    after = sample_index.search(Search(Words("zora"), limit=1)).next
    assert after
    assert len(sample_index.search(Search(Words("zora"), limit=5, after=after)).hits) == 1
    for other_search in (Search(Words("quill"), after=after), Search(Words("zora"), "newest", after=after)):
        with pytest.raises(BadInput, match="another search"):
            sample_index.search(other_search)


def test_facets_count_all_matches_and_sort_by_count_then_value(sample_index: Index) -> None:
    fields: tuple[FacetField, ...] = ("celebrity", "site", "author", "cites", "language", "kind")
    response = sample_index.search(Search(limit=1, facets=fields))
    assert response.facets == (
        Facet("celebrity", (("milo-vance", 2), ("zora-quill", 2))),
        Facet("site", (("tattle", 3), ("gab", 1))),
        Facet("author", (("Ann Ode", 1), ("Ann Ódé", 1), ("Bo Rios", 1))),
        Facet("cites", (("gab", 1),)),
        Facet("language", (("en", 3), ("de", 1))),
        Facet("kind", (("story", 3), ("gallery", 1))),
    )
    assert sample_index.search(Search(Words("unheard"), facets=("site",))).facets == (Facet("site", ()),)


def test_a_facet_has_the_twenty_most_common_values(index: Index) -> None:
    people = {f"p{n:02}": 1 + (n % 30 > 25) for n in range(60)}
    stories = [
        make_story(f"{person_id}-{n}", people=(make_person(person_id),))
        for person_id, story_count in people.items()
        for n in range(story_count)
    ]
    index.put(stories)
    index.refresh()
    (facet,) = index.search(Search(facets=("celebrity",))).facets
    assert facet.counts == tuple(sorted(people.items(), key=lambda count: (-count[1], count[0]))[:20])


def test_matching_words_are_highlighted_in_title_and_excerpts(sample_index: Index) -> None:
    query = And((Words("divorce"), Phrase("queen of the screen"), Not(Words("wedding"))))
    (hit,) = sample_index.search(Search(query, highlighted=True)).hits
    assert hit.title == "Zora Quill’s \x02divorce\x03"
    (excerpt,) = hit.excerpts
    assert excerpt == (
        "The actress Zora Quill filed for \x02divorce\x03 in the town of Ober. "
        "She's the \x02queen\x03 of the \x02screen\x03."
    )
    assert sample_index.search(Search(query)).hits[0].excerpts == ()


def test_scan_returns_all_matches_oldest_first_and_undated_stories_last(sample_index: Index) -> None:
    assert [story.id for story in sample_index.scan(Everything())] == [
        "divorce",
        "wedding",
        "garden",
        "copy",
        "undated",
    ]
    assert [story.id for story in sample_index.scan(Words("zora"))] == ["divorce", "wedding", "copy"]
    assert list(sample_index.scan(Words("unheard"))) == []
    (garden,) = sample_index.scan(Exact("id", "garden"))
    assert garden == sample_index.get(["garden"])[0]


@pytest.mark.slow
def test_a_scan_does_not_see_later_writes(index: Index) -> None:
    index.put([make_story(f"s{n:04}", "Zora", at=n * STEP) for n in range(1100)])
    index.refresh()
    scan = index.scan(Words("zora"))
    index.put([make_story("later", "Zora", at=3 * STEP), make_story("s0700", "Changed", at=2000 * STEP)])
    index.delete(["s0900"])
    index.refresh()
    stories = list(scan)
    assert [story.id for story in stories] == [f"s{n:04}" for n in range(1100)]
    assert {story.title for story in stories} == {"Zora"}


def test_a_query_may_list_thousands_of_values_of_a_field(index: Index) -> None:
    index.put([make_story("listed", site="site4999"), make_story("other", site="other")])
    index.refresh()
    sites = any_of(Exact("site", f"site{number}") for number in range(5000))
    assert [story.id for story in index.scan(sites)] == ["listed"]


def test_an_abandoned_scan_does_not_block_writes(index: Index) -> None:
    index.put([make_story(f"s{n:04}", at=n * STEP) for n in range(700)])
    index.refresh()
    scan = index.scan(Everything())
    assert next(scan).id == "s0000"
    del scan
    index.scan(Everything())
    index.put([make_story("more", at=STEP / 2)])
    index.refresh()
    assert index.search(Search()).total == 701
