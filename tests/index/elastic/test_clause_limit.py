"""A query with 200 typed names fits a server that allows 1,024 clauses, and finds the same stories."""

from collections.abc import Sequence
from contextlib import closing
from random import Random

import pytest

from aggregator.index import Search, open_index
from aggregator.index.elastic.clause_limit import MAX_CLAUSES, count_clauses, merge_lists
from aggregator.index.elastic.query import compile_query
from aggregator.index.query.nodes import (
    And,
    Constant,
    Exact,
    Node,
    Not,
    Or,
    Phrase,
    Preferring,
    Weighted,
    Words,
    any_of,
)
from aggregator.index.query.states import removal_term
from aggregator.index.query.unknown_names import match_unknown_name
from aggregator.people.gazetteer.notation import slug
from aggregator.search.interpretation.scoring import match_person, match_word
from aggregator.search.words.topics import find_synonyms
from tests.support.backends import SERVERS, temporary_server_index
from tests.support.rosters import OUTSIDER, make_artist_story, make_many_names

NAMES = make_many_names(200)
ENGAGED, MARRIED, LAW = (Exact("happening", kind) for kind in ("engaged", "married", "law"))


def match_people(names: Sequence[str], unknown: Sequence[str] = ()) -> Node:
    people = [match_person([slug(name)], [name], weighs=False) for name in names]
    return any_of([*people, *map(match_unknown_name, unknown)])


def matches(node: Node, facts: set[Node]) -> bool:
    match node:
        case And(parts):
            return all(matches(part, facts) for part in parts)
        case Or(parts):
            return any(matches(part, facts) for part in parts)
        case Not(part):
            return not matches(part, facts)
        case Constant(part) | Weighted(part) | Preferring(part):
            return matches(part, facts)
    return node in facts


QUERIES = {
    "names": match_people(NAMES),
    "names and a topic": And((match_people(NAMES), ENGAGED, Words("engagement"))),
    "names of one word": match_people([*(name.replace(" ", "") for name in NAMES[:30]), *NAMES[30:]]),
    "unknown names and a topic": And((match_people(NAMES[:15], NAMES[15:]), ENGAGED)),
    "unknown names and topics": And((match_people(NAMES[:99], NAMES[99:]), Or((ENGAGED, MARRIED, LAW)))),
    "excluded names": And((Words("lighthouse keeper"), Not(match_people(NAMES)))),
}


@pytest.mark.parametrize("name", QUERIES)
def test_200_names_fit(name: str) -> None:
    assert count_clauses(compile_query(QUERIES[name])) <= MAX_CLAUSES


def test_a_query_that_cannot_be_made_to_fit_keeps_its_spellings() -> None:
    phrases = (Phrase(f"ferry {number}") for number in range(MAX_CLAUSES))
    assert "light house" in str(compile_query(Or((Words("lighthouse"), *phrases))))


def test_of_too_many_words_with_synonyms_the_last_lose_them() -> None:
    words = ["divorce", *["pregnant", "arrested", "engaged"] * 20, "died"]
    compiled = compile_query(any_of(match_word(word, find_synonyms(word)) for word in words))
    assert count_clauses(compiled) <= MAX_CLAUSES
    assert [word in str(compiled) for word in ("breakup", "died", "passed away")] == [True, True, False]


def test_a_merged_list_has_the_same_matches(rng: Random) -> None:
    names = NAMES[:25]
    query = And((match_people(names[:22], names[22:]), Not(match_people(NAMES[20:45]))))
    merged = merge_lists(query)
    for _ in range(500):
        facts: set[Node] = set()
        for name in rng.sample(names, 2):
            tags = [Exact("celebrity", slug(name)), Exact("about", slug(name)), Exact("name", name)]
            texts = [Phrase(name), Phrase(name.lower())]
            facts.update(rng.sample([*tags, *texts, Exact("is", removal_term(slug(name)))], 2))
        assert matches(merged, facts) == matches(query, facts)


@pytest.mark.parametrize("server", SERVERS)
def test_a_server_finds_200_names_by_tag_and_as_printed(request: pytest.FixtureRequest, server: str) -> None:
    tagged = make_artist_story(NAMES[0], "visits a lighthouse")
    printed = make_artist_story(NAMES[-1], "buys a lighthouse", people=[])
    with temporary_server_index(request.getfixturevalue(server)) as address, closing(open_index(address)) as index:
        index.put([tagged, printed, make_artist_story(OUTSIDER, "paints a lighthouse")])
        index.refresh()
        response = index.search(Search(And((match_people(NAMES), Words("lighthouse")))))
    assert [hit.story.id for hit in response.hits] == [tagged.id, printed.id]
