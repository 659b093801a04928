"""Headlines that print a name without a tag are found, or at least counted."""

from contextlib import closing
from dataclasses import replace

import pytest

from aggregator.index import Search, open_index
from aggregator.index.query.nodes import Exact
from aggregator.model import Correction, UnlinkedName
from aggregator.search.names.lookup import describe_unknown_names, find_name
from aggregator.utils.days import Clock
from aggregator.watch import WatchQueryParser
from aggregator.watch.query.warnings import query_warnings
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import GAZETTEER, ZORA, result_ids
from tests.support.stories import day, make_person, make_story

REMOVAL = Correction("1", "remove-person", "zora-quill")
STORIES = (
    make_story("tagged", "ZQ buys a ferry", people=(make_person("zora-quill", "mention"),)),
    make_story("initials", "ZQ sells a ferry"),
    make_story("single", "QUILLY and Thornbi record a single with TEMPEST"),
    make_story("prize", "Quilly, Thornbi and TEMPEST share a prize"),
    make_story("removed", "Quilly opens a shop", corrections=(REMOVAL,)),
    make_story("weather", "Storm hits a lighthouse"),
    make_story("repair", "Lighthouse mended after storm"),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request, tmp_path_factory):
    with open_filled_index([], request, tmp_path_factory) as index:
        index.load(STORIES)
        index.refresh()
        yield index


def find_ids(index, query):
    return {story.id for story in index.scan(query)}


def parse_watch(index, text):
    return WatchQueryParser.from_gazetteer(lambda: GAZETTEER, Clock.of("UTC"), index).parse(text)


@pytest.mark.parametrize("word", ["Thornbi", "thornbi's", "TEMPEST"])
def test_a_word_that_headlines_print_as_a_name_is_not_refused(index, word):
    query = find_name(word, GAZETTEER, index).query
    assert find_ids(index, query) == {"single", "prize"}
    assert "searched for as text" in describe_unknown_names(query, lambda: GAZETTEER)[0]


def test_a_word_of_the_dictionary_that_a_headline_has_in_lower_case_is_refused(index):
    assert find_name("Lighthouse", GAZETTEER, index) is None


@pytest.mark.parametrize("field", ["celebrity", "about"])
def test_an_alias_without_a_tagged_headline_is_also_searched_for_as_text(index, find, field):
    query = find_name("Quilly", GAZETTEER, index, is_about=field == "about").query
    typed = find(f"{field}:Quilly")
    assert find_ids(index, query) == set(result_ids(typed))
    assert find_ids(index, query) - {"tagged"} == {"single", "prize"}
    assert describe_unknown_names(query, lambda: GAZETTEER) == typed.notes
    assert f"{field}:zora-quill" in typed.notes[0]


@pytest.mark.parametrize(("name", "ids"), [("zora-quill", {"tagged"}), ("ZQ", {"tagged"}), ("storm", set())])
def test_an_id_and_an_alias_with_a_tagged_headline_mean_the_person(index, name, ids):
    assert find_ids(index, find_name(name, GAZETTEER, index).query) == ids


@pytest.mark.parametrize(
    ("title", "fields"),
    [
        ("Quilly Brackwater turns down medal {}", {}),
        ("Quilly Baker turns down medal {}", {}),
        ("Medal {} Goes To Tamsin Quilly", {}),
        ("Quilly Baker Turns Down Medal {}", {"names": (UnlinkedName("Quilly Baker", "about", 1.0),)}),
    ],
)
def test_an_alias_is_not_widened_for_a_part_of_another_name(tmp_path, title, fields):
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.load([make_story(f"s{n}", title.format(n), **fields) for n in range(3)])
        index.refresh()
        assert find_name("Quilly", GAZETTEER, index).query == Exact("celebrity", "zora-quill")


def test_a_band_before_an_alias_is_no_first_name(tmp_path):
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.load([make_story(f"s{n}", f"STARLUME Quilly buys bakery {n}") for n in range(2)])
        index.refresh()
        assert find_ids(index, find_name("Quilly", GAZETTEER, index).query) == {"s0", "s1"}


def test_a_person_with_a_story_of_their_own_keeps_their_alias(tmp_path):
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.load([*STORIES, make_story("own", "Zora Quill sails away", people=(ZORA,))])
        index.refresh()
        assert find_name("Quilly", GAZETTEER, index).query == Exact("celebrity", "zora-quill")


def test_a_watch_keeps_its_meaning_and_warns_of_what_it_misses(index):
    query = parse_watch(index, "celebrity:Quilly")
    assert find_ids(index, query.node) == {"tagged"}
    (warning,) = query_warnings(index, query, lambda: GAZETTEER, day(21))
    assert "untagged:zora-quill" in warning


@pytest.mark.parametrize(("words", "ids"), [("", {"initials", "single", "prize"}), ("ferry", {"initials"})])
def test_a_search_by_celebrity_counts_the_untagged_headlines_and_leads_to_them(index, find, words, ids):
    result = find(words, Search(find_name("Zora Quill", GAZETTEER, index).query), counts_untagged=True)
    (untagged,) = result.untagged
    assert untagged.count == len(ids)
    assert untagged.note in result.notes
    assert set(result_ids(find(f"{words} {untagged.query}"))) == ids


@pytest.mark.parametrize("query", ["celebrity:storm", "about:zora-quill before:2001", "ferry -celebrity:zora-quill"])
def test_ordinary_words_other_periods_and_excluded_people_are_not_counted(find, query):
    assert find(query, counts_untagged=True).untagged == ()


def test_a_name_that_only_a_duplicate_prints_is_known(tmp_path):
    original = make_story("gala", "A guest sings at the gala", "", at=9, cluster="gala")
    update = make_story("more", "A guest sings at the gala", "It was Marisol Tenwick.", at=10, cluster="gala")
    with closing(open_index(f"embedded:{tmp_path / 'index'}")) as index:
        index.load([original, replace(update, duplicate_of=original.id, duplicate_kind="update")])
        index.refresh()
        assert find_name("Marisol Tenwick", GAZETTEER, index) is not None
