"""A search finds what was typed: quoted words, other spellings and titles, on every backend."""

from collections.abc import Iterator

import pytest

from aggregator.index import Index, Search
from aggregator.index.highlight import END, START
from aggregator.search.words.titles import PrintedPhrase, find_phrase
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import KIT, ZORA, Find, result_ids
from tests.support.stories import make_story

TITLES = {
    "show": "Viewers say goodbye to The Harbour",
    "possessive": "The Harbour’s finale is leaked",
    "place": "A harbour is dredged",
    "small": "Band tops the charts with As If",
    "scattered": "If prices rise, as they may",
    "hyphen": "A co-star sends a goat",
    "joined": "Two costars fall out",
    "spaced": "Her co star is late",
    "cohost": "A co-host is cast",
    "ampersand": "Tide & Ledger gets a ninth season",
    "and": "Actor quits Tide and Ledger",
    "comma": "High tide, ledger lost",
    "cant": "Stunt goes wrong in Can’t Stop the Rain",
    "surname": "Fintan O’Dowda joins a jury",
    "elided": "Nina D’Arrigo sells a boat",
    "mothers": "Flowers for Mother’s Day",
    "plural": "Neighbours is revived",
    "singular": "A neighbour’s hedge is felled",
    "oscar": "Ninety films are eligible for an Oscar",
    "grammy": "A Grammy is lost",
    "villa": "‘Lagoon Villa’ removes a contestant after an inquiry",
    "villa-apart": "Villa by a lagoon",
    "lagoon": "A lagoon dries up",
    "office": "The Office is back",
    "box": "An office is let",
    "stadium": "Milo Vance Stadium opens",
    "stadium-apart": "Milo Vance buys a stadium",
}
STORIES = (
    *(make_story(id, title, "Nothing more is known.", at=1) for id, title in TITLES.items()),
    make_story("body", "A review", "It is duller than the harbour.", at=2),
    make_story("split", "A report", "It ends with the", extra_text="harbour closed", at=2),
    make_story("member", "An actor weds", "He is glad.", at=2, people=(KIT,)),
    make_story("tagged", "An actress sails", "She is glad.", at=2, people=(ZORA,)),
    make_story("byline", "A ferry is late", "It is.", at=2, authors=("Dora L. Finch-Hatley",)),
    make_story("quoted", "A poem by Dora L. Finch-Hatley", "It rhymes.", at=2),
    make_story("stranger", "Selena Prewitt is fined", "She pays.", at=2),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


def find_complete(find: Find, query: str) -> set[str]:
    result = find(query)
    return set(result_ids(result)) - result.partial_ids


@pytest.mark.parametrize(
    ("queries", "ids"),
    [
        (['"the harbour"', '"THE HARBOUR"', "the harbour"], "show possessive body"),
        (['title:"the harbour"'], "show possessive"),
        (['"as if"', "as if"], "small"),
        (["costar", "co-star", "title:costar", "costar OR walrus"], "hyphen joined spaced"),
        (['"costar"', '"co-star"', '"co star"'], "hyphen spaced"),
        (['"tide and ledger"', '"tide & ledger"'], "ampersand and"),
        (["cant stop the rain", '"cant stop the rain"', '"can\'t stop the rain"'], "cant"),
        (["odowda", '"fintan odowda"', "o'dowda"], "surname"),
        (["darrigo", '"nina darrigo"'], "elided"),
        (['"mothers day"', '"mother\'s day"', "mothers day"], "mothers"),
        (['"neighbours"'], "plural"),
        (['"zora quill"', '"breakup"', '"revive"'], ""),
        (["oscars"], "oscar"),
        (["awards"], "oscar grammy"),
        (["goat -costar"], ""),
        (["the office", "the office back"], "office"),
        (["the office cast"], "member"),
        (["milo vance stadium"], "stadium"),
        (["by Dora L. Finch-Hatley", "by finch-hatley", 'author:"Dora L. Finch-Hatley"'], "byline"),
    ],
)
def test_the_typed_words_are_found_in_each_spelling_and_nothing_else(find, queries, ids):
    assert {query: find_complete(find, query) for query in queries} == {query: set(ids.split()) for query in queries}


@pytest.mark.parametrize(
    ("query", "marked"), [("costar", "A [co]-[star] sends a goat"), ('"a costar"', "[A] [co]-[star] sends a goat")]
)
def test_another_spelling_is_highlighted(find, query, marked):
    hits = {hit.story.id: hit for hit in find(query, Search(highlighted=True)).response.hits}
    assert hits["hyphen"].title.replace(START, "[").replace(END, "]") == marked


def test_headlines_with_a_quoted_phrase_come_before_newer_texts(find):
    assert result_ids(find('"the harbour"'))[-1] == "body"


def test_a_printed_title_comes_first_and_has_no_partial_matches(find):
    result = find("lagoon villa")
    assert result_ids(result) == ["villa", "villa-apart"]
    assert result.interpretation.phrase == "lagoon villa"


@pytest.mark.parametrize("query", ["zora quill", "goat ferry", "wedding", "goat"])
def test_no_phrase_is_offered_for_a_name_an_ordinary_word_or_scattered_words(find, query):
    assert find(query).interpretation.phrase == ""


def test_the_name_of_a_show_is_not_taken_for_one_of_its_cast(find):
    result = find("the office finale")
    assert result.interpretation.names == ()
    assert "member" not in result_ids(result)


def test_a_partial_match_never_has_only_the_first_name(find):
    assert "stranger" not in result_ids(find("Selena Zabrowski"))


def test_a_name_with_a_mistake_in_each_word_is_corrected(find):
    assert [chip.meant for chip in find("zorra quilt").interpretation.names] == ["Zora Quill"]


@pytest.mark.parametrize(
    ("text", "is_title"),
    [("lagoon villa", True), ("tide and ledger", True), ("lagoon dries", False), ("neighbours", False)],
)
def test_quotation_marks_or_capitals_in_a_sentence_show_a_title(index, text, is_title):
    assert find_phrase(index, text) == PrintedPhrase(text, is_title)


def test_words_that_no_headline_has_side_by_side_are_no_phrase(index):
    assert find_phrase(index, "villa lagoon") is None


@pytest.mark.parametrize("pattern", ["+{}", '"{}"'])
def test_the_longest_query_is_answered(find, pattern):
    words = " ".join(f"unfathomable{chr(97 + n % 26)}{chr(97 + n // 26)}" for n in range(63))
    assert find(pattern.format(words)).response.total == 0
