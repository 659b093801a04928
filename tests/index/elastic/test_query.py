"""What Elasticsearch is sent for a query. The contract tests check on a real server what these clauses find."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest

from aggregator.errors import BadInput
from aggregator.index.elastic.query import MAX_DEPTH, MAX_TERM_CLAUSES, compile_query, without_duplicates
from aggregator.index.query.nodes import (
    And,
    Best,
    Between,
    Constant,
    Everything,
    Exact,
    FixedWords,
    Fuzzy,
    Not,
    Or,
    Phrase,
    Preferring,
    Prefix,
    Salient,
    Weighted,
    Words,
    all_of,
)
from aggregator.index.query.visibility import including_hidden

START = datetime(1970, 1, 2, tzinfo=UTC)
END = datetime(1970, 1, 3, tzinfo=UTC)
HOUR_US = 3_600_000_000
IS_HIDDEN = {"term": {"is": "hidden"}}
IS_DUPLICATE = {"exists": {"field": "duplicate_of"}}
TATTLE = Exact("site", "tattle")
IS_TATTLE = {"term": {"site": "tattle"}}
BOAT = Phrase("boat", field="title")
HAS_BOAT = {"match": {"title": {"query": "boat", "operator": "and"}}}
RACE = Phrase("race", field="title")
HAS_RACE = {"match": {"title": {"query": "race", "operator": "and"}}}


def compile_alone(node):
    """Compile a node without the clause that leaves out hidden stories."""
    return compile_query(including_hidden(node))


def as_filter(clause):
    return {"bool": {"filter": [clause]}}


def match_any(*clauses):
    return {"bool": {"should": list(clauses), "minimum_should_match": 1}}


def match_hours(start, end):
    return {"range": {"published_us": {"gte": start * HOUR_US, "lt": end * HOUR_US}}}


def test_a_period_includes_its_start_but_not_its_end():
    assert compile_alone(Between(START, END)) == as_filter(match_hours(24, 48))


def test_a_period_may_be_open_at_either_end():
    assert compile_alone(Between(START, None)) == as_filter({"range": {"published_us": {"gte": 24 * HOUR_US}}})
    assert compile_alone(Between(None, END, "fetched")) == as_filter({"range": {"fetched_us": {"lt": 48 * HOUR_US}}})


def test_a_date_without_a_time_is_compared_with_local_time():
    has_date_only = {"term": {"is": "date-only"}}
    times = {"bool": {"filter": [match_hours(24, 48)], "must_not": [has_date_only]}}
    dates = {"bool": {"filter": [match_hours(33, 57), has_date_only]}}
    assert compile_alone(Between(START, END, zone=ZoneInfo("Asia/Tokyo"))) == as_filter(match_any(times, dates))


def test_hidden_stories_are_left_out():
    assert compile_query(Everything()) == {"bool": {"filter": [{"match_all": {}}], "must_not": [IS_HIDDEN]}}


def test_words_score_keywords_filter_and_negations_exclude():
    query = compile_query(And((BOAT, And((TATTLE, Everything(), Not(RACE))))))
    assert query == {"bool": {"must": [HAS_BOAT], "filter": [IS_TATTLE], "must_not": [HAS_RACE, IS_HIDDEN]}}


def test_a_search_without_duplicates_keeps_its_exclusions():
    query = without_duplicates(compile_query(And((BOAT, Not(TATTLE)))))
    assert query == {"bool": {"must": [HAS_BOAT], "must_not": [IS_TATTLE, IS_HIDDEN, IS_DUPLICATE]}}


@pytest.mark.parametrize("node", [BOAT, Weighted(BOAT, 2)])
def test_duplicates_can_be_left_out_of_any_query(node):
    query = compile_alone(node)
    assert without_duplicates(query) == {"bool": {"must": [query], "must_not": [IS_DUPLICATE]}}


def test_a_duplicate_that_stands_in_for_its_original_is_not_left_out():
    (excluded,) = without_duplicates(as_filter(IS_TATTLE), ["copy"])["bool"]["must_not"]
    assert excluded == {"bool": {"filter": IS_DUPLICATE, "must_not": {"ids": {"values": ["copy"]}}}}


@pytest.mark.parametrize(
    ("node", "clause"),
    [
        (Exact("id", "a"), {"ids": {"values": ["a"]}}),
        (Exact("celebrity", "odessa-quill"), {"term": {"celebrity": "odessa-quill"}}),
        (Exact("about", "odessa-quill"), {"term": {"about": "odessa-quill"}}),
        (Exact("author", "Zoë Umber"), {"term": {"author_folded": "zoe umber"}}),
        (Exact("name", "Zoë Umber"), {"term": {"name": "zoe umber"}}),
        (Exact("happening", "wedding"), {"term": {"happenings": "wedding"}}),
        (Exact("section", "fm"), {"regexp": {"section": "[Ff][Mm]"}}),
        (Exact("is", "copy"), IS_DUPLICATE),
        (Exact("is", "denied"), {"term": {"claim": "denied"}}),
    ],
)
def test_a_keyword_is_looked_up_in_the_form_in_which_it_is_indexed(node, clause):
    assert compile_alone(node) == as_filter(clause)


def test_one_of_the_alternatives_must_match():
    assert compile_alone(Or((BOAT, Or((RACE, TATTLE))))) == match_any(HAS_BOAT, HAS_RACE, as_filter(IS_TATTLE))


@pytest.mark.parametrize("node", [Or(()), Best(())])
def test_nothing_matches_if_there_are_no_alternatives(node):
    assert compile_alone(node) == {"match_none": {}}


def test_many_values_of_one_field_become_one_clause():
    values = [f"v{number}" for number in range(MAX_TERM_CLAUSES + 1)]
    sites = Or(tuple(Exact("site", value) for value in values))
    ids = Or(tuple(Exact("id", value) for value in values))
    assert compile_alone(sites) == as_filter({"terms": {"site": values}})
    assert compile_alone(ids) == as_filter({"ids": {"values": values}})


@pytest.mark.parametrize("other", [BOAT, Exact("id", "a"), Exact("language", "en")])
def test_another_alternative_is_not_lost_among_many_values_of_one_field(other):
    parts = [other, *(Exact("site", f"s{number}") for number in range(MAX_TERM_CLAUSES))]
    assert compile_alone(Or(tuple(parts))) == match_any(*map(compile_alone, parts))


def test_a_phrase_scores_in_both_headline_and_body():
    phrases = [{"match_phrase": {field: {"query": "boat race", "slop": 0}}} for field in ("title", "body")]
    assert compile_alone(Phrase("boat race")) == {"dis_max": {"tie_breaker": 1.0, "queries": phrases}}


def test_an_exact_phrase_is_not_stemmed():
    query = compile_alone(Phrase("the boats", field="title", is_exact=True, has_spellings=False))
    assert query == {"match_phrase": {"title.exact": {"query": "the boats", "slop": 0}}}


def test_a_phrase_with_a_slop_scores_like_its_words():
    phrase = {"match_phrase": {"title": {"query": "boat race", "slop": 3}}}
    assert compile_alone(Phrase("boat race", 3, "title")) == {"bool": {"must": [HAS_BOAT, HAS_RACE, as_filter(phrase)]}}


def test_all_words_are_required_except_for_stop_words():
    first, second = compile_alone(Words("boat of the race", "title"))["bool"]["must"]
    assert str(HAS_BOAT) in str(first)
    assert str(HAS_RACE) in str(second)


def test_a_word_also_matches_in_its_other_forms_with_a_lower_score():
    as_typed, *_ = compile_alone(Words("boat", "title"))["dis_max"]["queries"]
    word, forms = as_typed["dis_max"]["queries"]
    assert word == HAS_BOAT
    assert "de:boat" in forms["constant_score"]["filter"]["terms"]["title_forms"]
    assert forms["constant_score"]["boost"] < 1


@pytest.mark.parametrize("node", [Words("the"), Prefix("?"), Everything()])
def test_a_query_without_a_word_to_search_for_matches_everything(node):
    assert compile_alone(node) == as_filter({"match_all": {}})


def test_a_word_of_several_chinese_characters_is_a_phrase():
    query = compile_alone(Words("帆船", "title"))
    assert query == {"match_phrase": {"title": {"query": "帆\u200b船", "slop": 0}}}


def test_only_the_last_word_of_a_prefix_may_be_incomplete():
    clauses = compile_alone(Prefix("big boat ra", "title"))["bool"]["must"]
    assert [clause["constant_score"]["filter"] for clause in clauses] == [
        {"term": {"title.exact": "big"}},
        {"term": {"title.exact": "boat"}},
        {"prefix": {"title.exact": "ra"}},
    ]


def test_a_fuzzy_word_keeps_its_first_letter_and_may_have_two_letters_swapped():
    options = {"value": "baot", "fuzziness": 1, "prefix_length": 1, "transpositions": True, "rewrite": "constant_score"}
    query = compile_alone(Fuzzy("baot", 1, "title"))
    assert query == {"constant_score": {"filter": {"fuzzy": {"title.exact": options}}}}


@pytest.mark.parametrize(
    ("node", "query"),
    [
        (Best((BOAT, RACE)), {"dis_max": {"queries": [HAS_BOAT, HAS_RACE]}}),
        (Weighted(BOAT, 3), {"bool": {"must": [HAS_BOAT], "boost": 3}}),
        (Constant(TATTLE, 0.5), {"constant_score": {"filter": IS_TATTLE, "boost": 0.5}}),
        (Constant(BOAT, 0), as_filter(HAS_BOAT)),
        (Preferring(BOAT, (RACE,)), {"bool": {"must": [HAS_BOAT], "should": [HAS_RACE]}}),
    ],
)
def test_weights_and_preferences_reach_the_server(node, query):
    assert compile_alone(node) == query


def test_a_story_scores_by_how_much_it_is_about_a_person():
    query = compile_alone(Salient(("odessa-quill",), 4))["bool"]
    assert {"constant_score": {"filter": {"terms": {"salience": ["odessa-quill:5"]}}, "boost": 2}} in query["should"]
    assert query["minimum_should_match"] == 1


@pytest.mark.parametrize(
    "wrap",
    [
        Not,
        lambda node: Or((node, RACE)) if isinstance(node, And) else And((node, RACE)),
        lambda node: Best((node, RACE)),
        lambda node: Weighted(node, 2),
        lambda node: Constant(node, 2),
        lambda node: Preferring(node, (RACE,)),
        lambda node: Preferring(RACE, (node,)),
    ],
)
def test_a_query_is_refused_only_if_it_is_nested_too_deeply(wrap):
    node = BOAT
    for _ in range(MAX_DEPTH):
        node = wrap(node)
    assert str(HAS_BOAT) in str(compile_alone(node))
    with pytest.raises(BadInput, match="remove some parentheses"):
        compile_alone(wrap(node))


@pytest.mark.parametrize("wrap", [lambda node: node, Not, lambda node: And((node, Exact("site", "pier")))])
def test_fixed_words_compile_to_the_same_query_as_other_words(wrap):
    words = (Words("costar", "title"), Words("called off", "title"))
    fixed, usual = (all_of(Exact("cluster", "c1"), wrap(kind(words))) for kind in (FixedWords, Or))
    assert compile_query(fixed) == compile_query(usual)


def test_fixed_words_are_compiled_once():
    words = FixedWords((Words("costar", "title"), Words("settles", "title")))
    first, second = (compile_query(And((Exact("cluster", id), words)))["bool"]["must"][0] for id in ("c1", "c2"))
    assert first is second
