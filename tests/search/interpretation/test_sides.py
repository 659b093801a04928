"""The words beside an operator mean what they mean alone."""

from functools import cache

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.index import Search
from aggregator.index.query.nodes import Words
from aggregator.index.query.parser import parse
from aggregator.search import Searcher, SearchRequest
from aggregator.search.names.lookup import build_lookup
from aggregator.watch.query.parsing import parse_watch_query
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import GAZETTEER, KIT, MILO, STORIES, ZORA, make_finder, result_ids
from tests.support.stories import day, make_story

FURTHER_STORIES = (
    make_story("parted", "A chef and a baker split", "It is over.", at=2, happenings=("split",)),
    make_story("atom", "A lecture", "The professor splits the atom.", at=2),
    make_story("wed", "A chef marries", "The wedding was at the lighthouse.", at=20, happenings=("married",)),
    make_story("rug", "A sale", "The carpet was red.", at=2, site="glint"),
    make_story("rare", "Oluwaseun Vossby sings", "The lighthouse was full.", at=2),
    make_story("sued", "An actress is sued", "A builder wants money.", at=2, people=(KIT,), happenings=("law",)),
    *(make_story(f"eel{number}", "Smoked eel", f"Recipe {number}.", at=2) for number in range(12)),
    make_story("later", "A marathon", "He ran with a trombonist.", at=5, people=(MILO, ZORA), duplicate_of="milo"),
)
SIDES = (
    *("divorce", "breakup", "splits", "divorces", "eel", "red carpet", "chef wedding", "co-star"),
    *("who broke up", "who got married", "celebrity weddings", "Kit Ambrose legal trouble", "photos of Zora Quill"),
    *("lighthuose", "chef lighthuose", "trombonsit", "Zora Qiull", "zora quil divorce", "Milo Van", "#ZoraQuill"),
    *("Zora Quill", "Quilly", "Ziloquill", "Oluwaseun Vossby", "Amos Vossby", "Zora Quill divorce", "storm"),
    *("wedding yesterday", "carpet glint", "divorce -courts", "+divorce", "divorce AND chef", '"broke up"'),
)
NOW = day(21)
LOOKUP = build_lookup(lambda: GAZETTEER, lambda _: None)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request, tmp_path_factory):
    with open_filled_index((), request, tmp_path_factory) as index:
        index.load((*STORIES, *FURTHER_STORIES))
        index.refresh()
        yield index


@pytest.fixture(scope="module")
def search(index):
    find = make_finder(index, NOW)
    return lambda text, **options: find(text, Search(sort="newest", **{"limit": 50} | options))


@pytest.fixture(scope="module")
def found(search):
    """Returns the ids of the matches. A duplicate counts as its original. The index never changes."""

    @cache
    def find_ids(text):
        return frozenset(hit.story.duplicate_of or hit.story.id for hit in search(text).response.hits)

    return find_ids


@pytest.fixture(scope="module")
def found_as_typed(index):
    """Returns the ids of the stories that have the words themselves."""

    @cache
    def find_ids(text):
        return frozenset(hit.story.id for hit in index.search(Search(Words(text), limit=50)).hits)

    return find_ids


def watched(index, text):
    node = parse_watch_query(text, lambda: GAZETTEER, LOOKUP, NOW).node
    return {hit.story.id for hit in index.search(Search(node, limit=50)).hits}


@given(st.lists(st.sampled_from(SIDES), min_size=2, max_size=3))
def test_alternatives_find_all_that_each_finds_alone(found, sides):
    assert found(" OR ".join(f"({side})" for side in sides)) >= set().union(*map(found, sides))


@pytest.mark.parametrize("side", SIDES)
def test_a_side_loses_nothing_beside_one_that_finds_plenty(found, side):
    assert found(f"({side}) OR eel") >= found(side) | found("eel")


@given(st.lists(st.sampled_from(SIDES[:13]), min_size=2, max_size=2))
def test_a_side_also_finds_its_words_as_they_were_typed(found, found_as_typed, sides):
    as_typed = set().union(*map(found_as_typed, sides))
    assert found("({}) OR ({})".format(*sides)) >= as_typed


@pytest.mark.parametrize(
    ("text", "ids"),
    [
        ("divorce OR carpet", "other parted split atom rug"),
        ("+divorce OR carpet", "other rug"),
        ("+carpet OR divorce", "other parted split atom rug"),
        ("+divorce OR +carpet", "other rug"),
        ("+(divorce OR carpet)", "other rug"),
        ("divorce AND chef", "parted"),
        ("divorce AND +chef", "parted"),
        ("divorce +chef", ""),
        ("chef NOT divorce", "parted wed"),
        ("(chef -divorce) OR carpet", "parted wed rug"),
    ],
)
def test_a_search_and_a_watch_have_synonyms_except_with_a_plus_or_a_minus(index, found, text, ids):
    assert found(text) == watched(index, text) == set(ids.split())


def test_a_corrected_side_is_named_and_described(search):
    result = search("lighthuose OR eel")
    assert result.notes == ("Showing results for lighthouse instead of 'lighthuose'.",)
    assert result.parsed == parse("lighthouse OR eel").node


def test_a_later_page_has_the_corrected_side_too(search):
    first = search("lighthuose OR eel", limit=8)
    second = search("lighthuose OR eel", limit=8, after=first.response.next)
    assert {"wed", "rare"} < {*result_ids(first), *result_ids(second)}


@pytest.mark.parametrize("text", ["lighthuose OR eel", "(Zora Qiull) OR eel"])
def test_a_watch_and_a_feed_correct_no_side(index, found, text):
    feed = Searcher(index, lambda: GAZETTEER, LOOKUP, NOW, guesses_words=False)
    assert set(result_ids(feed.find(SearchRequest(text, Search(limit=50))))) == watched(index, text) == found("eel")


@pytest.mark.parametrize("text", ["+lighthuose", "+lighthuose OR zzyzxq"])
def test_a_word_with_a_plus_is_not_corrected(found, text):
    assert not found(text)


@pytest.mark.parametrize(
    "name",
    [
        "Oluwaseun Vossby",
        "oluwaseun vossby",
        "Oluwaseun Stone",
        "Oluwaseun van der Vossby",
        "Precious Vossby",
        "zora qiull",
    ],
)
@pytest.mark.parametrize("text", ["Kit Ambrose OR Milo Vance OR {}", "{} OR Kit Ambrose OR Milo Vance"])
def test_one_more_name_takes_nothing_from_a_list_of_names(index, found, text, name):
    assert found(text.format(name)) == found("Kit Ambrose OR Milo Vance") | found(name)
    assert watched(index, text.format(name)) >= found("Kit Ambrose OR Milo Vance")


@pytest.mark.parametrize(
    ("text", "meaning"),
    [
        ("Zora Quill OR Oluwaseun Vossby divorce", "((Zora Quill) OR (Oluwaseun Vossby)) divorce"),
        ("Zora Quill OR Quilly Santabrisa", "((Zora Quill) OR Quilly) Santabrisa"),
        ("Zora Quill OR ferry wedding", "((Zora Quill) OR ferry) wedding"),
        ("flixo OR vidora santabrisa", "(flixo OR vidora) santabrisa"),
    ],
)
def test_other_words_after_a_list_still_apply_to_all_of_it(text, meaning):
    assert parse(text, LOOKUP).node == parse(meaning, LOOKUP).node
