"""Matching and scoring of queries on every backend."""

from contextlib import suppress
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.errors import BadInput
from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import (
    And,
    Best,
    Between,
    Constant,
    Everything,
    Exact,
    ExactField,
    Fuzzy,
    Node,
    Not,
    Or,
    Phrase,
    Preferring,
    Prefix,
    Salient,
    Weighted,
    Words,
)
from aggregator.model import Claim, Evidence, Span, Story
from tests.support.backends import temporary_server_index
from tests.support.stories import day, make_person, make_story, make_wire_story


def search_ids(index: Index, query: Node) -> set[str]:
    response = index.search(Search(query))
    assert response.total == len(response.hits)
    return {hit.story.id for hit in response.hits}


@pytest.mark.parametrize(
    ("query", "ids"),
    [
        (Everything(), "divorce wedding garden undated"),
        (Words("zora"), "divorce wedding"),
        (Words("ZORA Quill’s"), "divorce wedding"),
        (Words("wedding zora"), "wedding"),
        (Words("divorce"), "divorce undated"),
        (Words("zora", "title"), "divorce"),
        (Words("cafe garden"), "garden"),
        (Words("CAFÉ"), "garden"),
        (Words("o’brien"), "garden"),
        (Words("u.s. 2,000"), "garden"),
        (Words("the of"), "divorce wedding garden undated"),
        (Words("unheard"), ""),
        (Phrase("zora quill"), "divorce"),
        (Phrase("quill zora"), ""),
        (Phrase("quill and zora"), "wedding"),
        (Phrase("quill zora", 1), "wedding"),
        (Phrase("quill zora", 2), "divorce wedding"),
        (Phrase("man of the year"), "undated"),
        (Phrase("man year"), ""),
        (Phrase("queen of the screen", field="body"), "divorce"),
        (Phrase("queen of the screen", field="title"), ""),
        (Phrase("gardening"), "garden"),
        (Prefix("gard"), "garden"),
        (Prefix("WED"), "wedding"),
        (Prefix("divorci"), "undated"),
        (Prefix("gard", "body"), "garden"),
        (Prefix("o'br"), "garden"),
        (Prefix("milo van"), "wedding"),
        (Fuzzy("zorah", 1), "divorce wedding"),
        (Fuzzy("zroa", 1), "divorce wedding"),
        (Fuzzy("kora", 2), ""),
        (Fuzzy("weding", 1, "title"), "wedding"),
        (Fuzzy("weding", 1, "body"), ""),
        (Exact("id", "garden"), "garden"),
        (Exact("site", "gab"), "wedding"),
        (Exact("celebrity", "zora-quill"), "divorce wedding"),
        (Exact("about", "zora-quill"), "divorce"),
        (Exact("author", "ann ode"), "divorce wedding"),
        (Exact("author", "ann"), ""),
        (Exact("language", "de"), "undated"),
        (Exact("kind", "gallery"), "garden"),
        (Exact("section", "News"), "divorce"),
        (Exact("cites", "gab"), "garden"),
        (Exact("salience", "zora-quill:5"), "divorce wedding"),
        (Exact("salience", "zora-quill:4"), ""),
        (Exact("is", "updated"), ""),
        (Between(), "divorce wedding garden"),
        (Between(day(1), day(3)), "divorce wedding"),
        (Between(None, day(1) + timedelta(microseconds=1)), "divorce"),
        (Between(day(3), None), "garden"),
        (Between(day(3), None, "fetched"), "garden"),
        (Not(Words("zora")), "garden undated"),
        (And((Words("divorce"), Not(Words("zora")))), "undated"),
        (And((Not(Words("zora")), Not(Words("garden")))), "undated"),
        (And(()), "divorce wedding garden undated"),
        (Or(()), ""),
        (Or((Words("wedding"), Exact("id", "garden"))), "wedding garden"),
        (And((Or((Words("wedding"), Words("divorce"))), Exact("celebrity", "milo-vance"))), "divorce wedding"),
        (Not(Everything()), ""),
        (Not(Or(())), "divorce wedding garden undated"),
        (Best((Words("wedding"), Exact("id", "garden"))), "wedding garden"),
        (Best(()), ""),
        (Weighted(Words("divorce"), 0.5), "divorce undated"),
        (Constant(Words("divorce"), 3.0), "divorce undated"),
        (Constant(Not(Words("zora")), 0.0), "garden undated"),
        (Preferring(Words("divorce"), (Words("town"), Words("unheard"))), "divorce undated"),
        (Preferring(Words("divorce"), ()), "divorce undated"),
        (And((Preferring(Everything(), (Words("zora"),)), Not(Words("garden")))), "divorce wedding undated"),
    ],
    ids=repr,
)
def test_a_query_finds_exactly_the_matching_stories(sample_index: Index, query: Node, ids: str) -> None:
    assert search_ids(sample_index, query) == set(ids.split())


def test_the_change_token_changes_on_a_write_but_not_on_a_search(index: Index) -> None:
    index.put([make_story("one", "A marathon")])
    index.refresh()
    before = index.change_token()
    index.search(Search())
    assert index.change_token() == before
    index.put([make_story("two", "A regatta", at=2)])
    index.refresh()
    assert index.change_token() != before


def test_the_change_token_changes_when_a_story_moves_to_another_event(index: Index) -> None:
    index.put([make_story("one", "A marathon"), make_story("two", "A regatta", at=2)])
    index.refresh()
    before = index.change_token()
    index.regroup({"one": "two"}, "editor")
    index.refresh()
    assert index.change_token() != before


def test_duplicates_are_returned_on_request(sample_index: Index) -> None:
    response = sample_index.search(Search(Words("zora"), deduplicated=False))
    assert {hit.story.id for hit in response.hits} == {"divorce", "wedding", "copy"}


def test_more_occurrences_of_a_word_rank_higher(unused_index: Index) -> None:
    index = unused_index
    filler = "nothing of note was said or seen in the town that day " * 3
    index.put(
        [
            make_story("once", "Nothing", f"zora {filler}", at=9),
            make_story("title", "Zora", f"zora {filler}", at=1),
            make_story("often", "Nothing", f"zora zora zora {filler}", at=1),
            make_story("none", "Nothing", filler),
        ]
    )
    index.refresh()
    response = index.search(Search(Words("zora")))
    assert [hit.story.id for hit in response.hits] == ["title", "often", "once"]
    scores = [hit.score for hit in response.hits]
    assert scores == sorted(scores, reverse=True)
    assert scores[-1] > 0


def test_filters_add_nothing_to_a_score(unused_index: Index) -> None:
    index = unused_index
    index.put([make_story("a", "Zora Quill"), make_story("b", "Else")])
    index.refresh()
    (unfiltered,) = index.search(Search(Words("zora"))).hits
    query = And((Words("zora"), Exact("site", "tattle"), Between(day(0)), Everything(), Not(Words("else"))))
    (filtered,) = index.search(Search(query)).hits
    assert filtered.score == pytest.approx(unfiltered.score)


def test_each_kind_of_query_node_scores_as_specified(unused_index: Index) -> None:
    index = unused_index
    index.put([make_story("a", "Zora Quill"), make_story("b", "Else", at=1), make_story("c", "A zora", at=2)])
    index.refresh()

    def scores(query: Node) -> dict[str, float]:
        return {hit.story.id: round(hit.score, 2) for hit in index.search(Search(query)).hits}

    zora, quill = (scores(Words(word)) for word in ("zora", "quill"))
    assert scores(Constant(Words("zora"), 2.5)) == {"a": 2.5, "c": 2.5}
    assert scores(Constant(Words("zora"), 0.0)) == {"a": 0.0, "c": 0.0}
    assert scores(Weighted(Words("quill"), 0.5)) == pytest.approx({"a": quill["a"] * 0.5}, abs=0.02)
    best = Best((Constant(Words("zora"), 2.0), Constant(Words("quill"), 3.0), Constant(Words("else"), 1.0)))
    assert scores(best) == {"a": 3.0, "c": 2.0, "b": 1.0}
    preferring = Preferring(Words("zora"), (Constant(Words("quill"), 3.0), Constant(Words("else"), 9.0)))
    assert scores(preferring) == pytest.approx({"a": zora["a"] + 3.0, "c": zora["c"]}, abs=0.02)
    either = Or((Constant(Words("zora"), 2.0), Constant(Words("quill"), 3.0)))
    assert scores(either) == {"a": 5.0, "c": 2.0}


def test_a_salient_query_scores_by_salience(index: Index) -> None:
    people = {
        "a": make_person("zora", "about", 1.0),
        "b": make_person("zora", "mention", 0.32),
        "c": make_person("milo"),
    }
    index.put([make_story(story_id, "Ober", people=(person,)) for story_id, person in people.items()])
    index.refresh()
    hits = index.search(Search(Salient(("zora", "zora-of-old"), 8.0))).hits
    assert {hit.story.id: round(hit.score, 2) for hit in hits} == {"a": 8.0, "b": 2.4}


def test_duplicates_and_updated_stories_can_be_filtered(index: Index) -> None:
    index.put([make_wire_story("first", "zora"), make_wire_story("second", "zora", at=1, site="gab")])
    index.put(
        [make_story("edited", "Zora", "Quill said no.", at=2), make_story("edited", "Zora", "Quill said yes.", at=3)]
    )
    index.refresh()
    copies = index.search(Search(Exact("is", "copy"), deduplicated=False))
    assert [hit.story.id for hit in copies.hits] == ["second"]
    assert search_ids(index, Not(Exact("is", "copy"))) == {"first", "edited"}
    assert search_ids(index, Exact("is", "updated")) == {"edited"}
    index.delete(["first"])
    index.refresh()
    assert index.search(Search(Exact("is", "copy"), deduplicated=False)).total == 0


HOSTILE_VALUES = (
    "\x00",
    "\ud800",
    "a" * 10_000,
    "z " * 5_000,
    "*",
    "zo*",
    "?",
    '"',
    "\\",
    "AND",
    "[a TO b]",
    "/.*/",
    "{}",
    "٪",
)


@pytest.mark.parametrize("value", HOSTILE_VALUES, ids=lambda value: ascii(value[:8]))
def test_hostile_values_are_treated_as_plain_text(sample_index: Index, value: str) -> None:
    fields: tuple[ExactField, ...] = ("id", "site", "celebrity", "about", "author", "language", "kind", "section")
    for field in fields:
        assert search_ids(sample_index, Exact(field, value)) == set()
    nodes: tuple[Node, ...] = (Words(value), Phrase(value), Phrase(value, 3), Prefix(value), Fuzzy(value))
    for node in nodes:
        with suppress(BadInput):  # the query may be rejected as too large
            assert len(sample_index.search(Search(node, highlighted=True, facets=("site",))).hits) <= 4


def make_corpus() -> list[Story]:
    """Return 240 stories with varying lengths, words and dates."""
    names = ("Zora Quill", "Milo Vance", "Ada Thorn", "Bo Rios", "Kit Ambrose")
    topics = ("divorce", "wedding", "tour", "lawsuit", "gala dress", "baby news", "new film's premiere", "U.S. visit")
    stories = []
    for n in range(240):
        subject, partner = names[n % 5], names[(n * 7 + 3) % 5]
        title = f"{subject}: {topics[n % 8]}" if n % 3 else f"{topics[(n * 5) % 8]} of {subject}"
        body = f"{subject} spoke to {partner} about the {topics[(n * 3) % 8]}. " * (n % 4 + 1)
        body += "They dined and danced. " * (n % 11)
        people = (
            make_person(subject.lower().replace(" ", "-")),
            make_person(partner.lower().replace(" ", "-"), "mention"),
        )
        at = None if n % 17 == 0 else n % 40
        stories.append(make_story(f"{n * 7919 % 1000:03}", title, body, at=at, people=people))
    return stories


@pytest.mark.elasticsearch
def test_both_backends_return_the_same_results(tmp_path: Path, elasticsearch: str) -> None:
    queries = (
        Words("zora"),
        Words("divorce zora quill"),
        Words("premieres"),
        Words("u.s. visiting"),
        Words("lawsuit", "title"),
        Phrase("zora quill"),
        Phrase("gala dress"),
        Phrase("dress gala", 3),
        Phrase("milo about tour", 6),
        Prefix("div"),
        Prefix("dr"),
        Fuzzy("zorra", 1),
        Fuzzy("ambrsoe", 2),
        And((Words("zora"), Not(Words("divorce")))),
        Or((Words("wedding"), Phrase("bo rios"), Prefix("laws"))),
        And((Exact("celebrity", "ada-thorn"), Words("tour"))),
        And((Exact("about", "kit-ambrose"), Between(day(3), day(20)))),
        Best((Words("divorce"), Weighted(Words("wedding"), 0.6), Weighted(Phrase("gala dress"), 0.6))),
        Preferring(Words("zora"), (Constant(Exact("about", "zora-quill"), 6.0), Words("tour"))),
        Or((Words("lawsuit"), Constant(Words("lawsuit"), 6.0), Weighted(Fuzzy("zorra"), 0.6))),
        Everything(),
    )
    with temporary_server_index(elasticsearch) as address:
        indexes = [open_index(f"embedded:{tmp_path}"), open_index(address)]
        for index in indexes:
            index.put(make_corpus())
            index.refresh()
        for query in queries:
            for sort in ("relevance", "newest"):
                embedded, elastic = (index.search(Search(query, sort, facets=("celebrity",))) for index in indexes)
                assert embedded.total == elastic.total, query
                assert embedded.facets == elastic.facets, query
                assert [hit.story.id for hit in embedded.hits] == [hit.story.id for hit in elastic.hits], query
            assert [story.id for story in indexes[0].scan(query)] == [story.id for story in indexes[1].scan(query)]
        for index in indexes:
            index.close()


def test_a_story_is_found_by_the_status_of_its_claim(index: Index) -> None:
    claim = Claim("denied", "insider", "spokesperson", Span(0, 4), Span(5, 9))
    index.put(
        [
            make_story("judged", evidence=Evidence("denial", "Her publicist denied it."), main_claim=claim),
            make_story(
                "rumoured", evidence=Evidence("reportedly", "She reportedly left."), main_claim=Claim("rumour", "none")
            ),
            make_story("before"),
        ]
    )
    index.refresh()
    assert [story and story.main_claim for story in index.get(["judged", "before"])] == [claim, None]
    assert search_ids(index, Exact("is", "denied")) == {"judged"}
    assert search_ids(index, Not(Exact("is", "rumour"))) == {"judged", "before"}
