"""The project's own synonyms in searches and watches, on both indexes."""

from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.errors import BadInput
from aggregator.index import Search
from aggregator.index.elastic.clause_limit import MAX_CLAUSES, count_clauses
from aggregator.index.elastic.query import compile_query
from aggregator.search import Searcher, SearchRequest
from aggregator.search.names.lookup import build_lookup
from aggregator.search.words.own_synonyms import parse_synonyms
from aggregator.utils.days import Clock
from aggregator.watch import Watch, WatchQueryParser
from aggregator.watch.query.chosen_people import list_chosen
from aggregator.watch.query.warnings import query_warnings
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import GAZETTEER, KIT, MILO, ZORA, result_ids
from tests.support.stories import day, make_story

STORIES = (
    make_story("pregnant", "An actress is pregnant", "It is due in May.", people=(ZORA,)),
    make_story("bump", "A chef shows her baby bump", "It is due in June."),
    make_story("slang", "A baker is preggers", "So she says."),
    make_story("tea", "A runner prefers tea", "He has a kettle.", people=(MILO,)),
    make_story("guard", "A director hires a bodyguard", "He was followed.", people=(KIT,)),
    make_story("minder", "A minder carries books", "They were heavy."),
    make_story("course", "Porters learn close protection", "It took a week."),
    make_story("apart", "A sale of helmets", "Protection is cheap when shops close."),
    make_story("divorce", "Two poets divorce", "The papers rhyme.", happenings=("split",)),
    make_story("kaput", "Choir goes kaput", "The basses have left."),
    make_story("clogs", "Three cobblers open a museum", "It has clogs."),
    make_story("short", "Viewers return to 'TGBO' tonight", "It is back."),
    make_story("short-wales", "Viewers return to 'TGBO Wales' tonight", "It is back too."),
    make_story("long", "The Great Barge Off sinks", "It was filmed in Wales."),
    make_story("hoax", "A hoax about a lighthouse", "Nobody believed it."),
    make_story("fake", "A fake moustache", "It fell off."),
    make_story("eras", "The farewell shows sell out", "They took an hour."),
    make_story("tour", "A tour begins", "She sings.", people=(ZORA,)),
    make_story("rare", "Amos Vossby sings", "The hall was full."),
)
LINES = """
preggers => pregnant
minder, bodyguard, close protection
split, splits, kaput
cobbers
tgbo, great barge off
fake news, hoax
zora quill tour, farewell shows
zora quill, kettle
amos vossby, clogs
zora quil
"""
GUARDS = {"guard", "minder", "course"}
CLOCK = Clock(ZoneInfo("UTC"), day(1))


@pytest.fixture(scope="module", params=BACKENDS)
def index(request, tmp_path_factory):
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


def search(index, text, lines=LINES, **options):
    synonyms, lookup = parse_synonyms(lines), build_lookup(lambda: GAZETTEER, CLOCK.period, index)
    searcher = Searcher(index, lambda: GAZETTEER, lookup, CLOCK.now, synonyms=lambda: synonyms)
    return searcher.find(SearchRequest(text, Search(limit=50), offers_partial=False, **options))


def make_parser(index, lines=LINES):
    return WatchQueryParser.from_gazetteer(lambda: GAZETTEER, CLOCK, index, parse_synonyms(lines))


def watch(index, text, lines=LINES):
    return {hit.story.id for hit in index.search(Search(make_parser(index, lines).parse(text).node, limit=50)).hits}


@pytest.mark.parametrize(
    ("text", "ids"),
    [
        ("preggers", {"pregnant", "bump"}),
        ("latest on Zora Quill preggers", {"pregnant"}),
        ("minder", GUARDS),
        ("Close Protection", {*GUARDS, "apart"}),
        ("preggers OR minder", {"pregnant", "bump", *GUARDS}),
        ("minder AND followed", {"guard"}),
        ("(Kit Ambrose OR Milo Vance) -minder", {"tea"}),
        ("(actress OR chef OR baker) -preggers", {"bump"}),
        ("(choir OR poets) NOT kaput", {"divorce"}),
        ('"minder"', {"minder"}),
        ("+minder", {"minder"}),
        ("+preggers OR minder", {"slang", *GUARDS}),
        ("title:minder", {"minder"}),
        ("split", {"divorce", "kaput"}),
        ("splits", {"divorce", "kaput"}),
        ("cobbers", set()),
        ("cobbers OR helmets", {"apart"}),
        ("zora quil", set()),
        ("TGBO", {"short", "short-wales", "long"}),
        ("TGBO Wales", {"short-wales", "long"}),
        ("fake news", {"fake", "hoax"}),
        ("zora quill tour", {"tour", "eras"}),
        ("zora quill", {"pregnant", "tour"}),
        ("Amos Vossby", {"rare", "clogs"}),
    ],
)
def test_a_search_and_a_watch_find_the_same_synonyms(index, text, ids):
    assert set(result_ids(search(index, text))) == ids
    assert watch(index, text) == ids


@pytest.mark.parametrize("text", ["cobbers", "zora quil"])
def test_the_same_words_are_corrected_if_they_are_not_listed(index, text):
    assert result_ids(search(index, text, lines=""))


def test_a_literal_search_gets_none(index):
    assert result_ids(search(index, "minder", is_literal=True)) == ["minder"]


@pytest.mark.parametrize(
    ("text", "note"),
    [
        ("preggers", "By your synonyms, 'preggers' finds 'pregnant' instead."),
        ("hoax", "By your synonyms, 'hoax' also finds 'fake news'."),
        ("chef -preggers", "By your synonyms, excluding 'preggers' also excludes 'pregnant'."),
    ],
)
def test_a_note_says_what_was_searched_for(index, text, note):
    assert search(index, text).notes == (note,)
    assert make_parser(index).parse(text).notes == (note,)


WORDS = ("close", "protection", "baby", "bump", "splits", "divorce", "Zora", "Quill", "tour", "fake", "news", "is")
EXPRESSIONS = st.lists(st.sampled_from((*WORDS, "pregnant", "Amos", "Vossby")), min_size=1, max_size=3).map(" ".join)


@given(typed=EXPRESSIONS, others=st.lists(EXPRESSIONS, max_size=2), form=st.sampled_from(("{}", "({}) OR kettle")))
def test_a_line_without_an_arrow_takes_no_match_away(index, typed, others, form):
    text = form.format(f"{typed} site:tattle")
    lines = "\n".join(f"{expression}, helmets" for expression in (*others, typed.rpartition(" ")[0], typed))
    assert watch(index, text, lines) >= watch(index, text, "")


def test_a_new_watch_does_not_doubt_a_listed_word(index):
    def list_warnings(lines):
        return list(query_warnings(index, make_parser(index, lines).parse("cobbers"), lambda: GAZETTEER, CLOCK.now))

    assert (len(list_warnings("")), list_warnings(LINES)) == (1, [])


def test_the_digest_of_a_name_with_synonyms_is_not_limited_to_that_name(index):
    def count_chosen(lines):
        return len(list_chosen(make_parser(index, lines).parse("Amos Vossby"), GAZETTEER, CLOCK.now))

    assert (count_chosen(""), count_chosen(LINES)) == (1, 0)


def test_too_many_synonyms_are_never_left_out_silently(index):
    words = [f"code{letter}" for letter in "abcdef"]
    lines = "\n".join(f"{word} => kettle, " + ", ".join(f"{word} no{n}" for n in range(19)) for word in words)
    fitting, too_many = " OR ".join(words[:5]), " OR ".join(words)
    result = search(index, fitting, lines)
    assert result_ids(result) == ["tea"]
    assert count_clauses(compile_query(result.search.query)) <= MAX_CLAUSES
    assert "'codef' are not used" in str(search(index, too_many, lines).notes)

    parser = make_parser(index, lines)
    with pytest.raises(BadInput, match="'codef' are not used"):
        parser.parse(too_many)
    (fault,) = parser.list_faults(Watch("codes", too_many, ("feed",), CLOCK.now))
    assert "'codef' are not used" in fault
