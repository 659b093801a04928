"""Names as people type them, on every kind of index: in pairs, as hashtags, half finished and misspelt."""

import json
from contextlib import closing
from unittest.mock import Mock
from urllib.parse import parse_qs, urlsplit

import pytest

import aggregator
from aggregator.config import Config
from aggregator.errors import IndexUnavailable, UnknownPerson
from aggregator.index import open_index
from aggregator.model import Correction, TaggedPerson
from aggregator.people import load
from aggregator.people.gazetteer import loading
from aggregator.search.names import namesakes
from aggregator.search.names.typed_names import spell_out_tag, split_pair
from aggregator.search.suggest import Suggester
from aggregator.watch.query.parsing import parse_watch_query
from aggregator.web.context import AppContext
from aggregator.web.requests.parameters import SearchParams, run_search
from aggregator.web.views.followed import search_key
from tests.support.backends import BACKENDS, temporary_index
from tests.support.stories import make_story, unique_body
from tests.support.web import NOW, get_json, get_page, make_app_from_context, make_client

SHIPPED = {
    "people": """id,name,aliases,occupations,born,qid,fame,links
zelda-tarnwick,Zelda Tarnwick,,singer,1980,,1,
milo-tarnwick,Milo Tarnwick,,actor,1980,,1,
otto-tarnwick,Otto Tarnwick,,actor,1960,,3,
tiny-tarnwold,Tiny Tarnwold,,actor,2099,,1,
milo,Milo,,singer,1980,,1,
ada-quillby,Ada Quillby,,actor,1980,,1,
ada-quilby,Ada Quilby,,actor,1980,,3,
quillby,Quillby,,singer,1980,,1,
tamsin-robbie-orrery,Tamsin Robbie Orrery,,actor,1980,,1,
robbie-orrery,Robbie Orrery,,actor,1980,,1,
fenn-and-oddle,Fenn and Oddle,,singer,1980,,1,
fenn,Fenn,,singer,1980,,1,
oddle,Oddle,,singer,1980,,1,
""",
    "couples": "name,people\n",
    "groups": "id,name,aliases,kind,members\n",
    "not_people": "name,kind\nMilo and Oddle,work\n",
    "merged": "old_id,id\nzelda-old,zelda-tarnwick\n",
}
TAGS = {
    "zelda": ("zelda-tarnwick",),
    "zelda-old": ("zelda-old",),
    "tarnwicks": ("zelda-tarnwick", "milo-tarnwick"),
    "zelda-ada": ("zelda-tarnwick", "ada-quillby"),
    "tamsin": ("tamsin-robbie-orrery",),
    "duo": ("fenn-and-oddle",),
    "tiny": ("tiny-tarnwold",),
}
ZELDAS = {"zelda", "zelda-old", "tarnwicks", "zelda-ada"}
SENTENCES = ("She first saw the rusting hull from a footbridge in March.", "She bought it yesterday.")


def make_tagged(id, tags, **fields):
    people = tuple(TaggedPerson(tag, tag, "about", 0.9) for tag in tags)
    return make_story(id, f"News number {len(id)}", unique_body(id), people=people, **fields)


@pytest.fixture(scope="module", params=BACKENDS)
def address(request, tmp_path_factory):
    stories = [make_tagged(id, tags) for id, tags in TAGS.items()]
    stories.append(make_tagged("hidden", ["otto-tarnwick"], corrections=(Correction("1", "hide"),)))
    stories.append(make_story("printed", "A ferry is late", "Zelda Tarnwick and Ada Quillby waited. So did Orre."))
    stories.append(make_story("hull", "A boat", f"{' '.join(SENTENCES)} Her body: a map of scars or of bruises."))
    with temporary_index(request, tmp_path_factory.mktemp("typed")) as address:
        with closing(open_index(address)) as index:
            index.load(stories)
            index.refresh()
        yield address


@pytest.fixture(scope="module")
def shipped_dir(tmp_path_factory):
    folder = tmp_path_factory.mktemp("people")
    for name, text in SHIPPED.items():
        (folder / f"{name}.csv").write_text(text, encoding="utf-8")
    return folder


@pytest.fixture(autouse=True)
def context(address, shipped_dir, data_dir, small_gazetteer, monkeypatch):
    monkeypatch.setattr(loading, "DATA", shipped_dir)
    monkeypatch.setenv("AGGREGATOR_INDEX", address)
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    with closing(open_index(address)) as index:
        yield AppContext(config, index, load(config.people_file), lambda: NOW)


@pytest.fixture
def client(context):
    return make_client(make_app_from_context(context))


def search(context, q="", **filters):
    return run_search(SearchParams(q=q, stories=True, **filters), context, limit=20)


def find_ids(context, q="", **filters):
    result = search(context, q, **filters)
    return {hit.story.id for hit in result.response.hits} - result.partial_ids


@pytest.mark.parametrize("joiner", [" and ", " & ", " AND "])
def test_two_names_find_the_stories_with_both_and_those_that_print_the_words(context, joiner):
    name = f"Zelda Tarnwick{joiner}Ada Quillby"
    assert find_ids(context, celebrity=[name]) == {"zelda-ada", "printed"}
    assert find_ids(context, about=[name]) == {"zelda-ada"}
    result = search(context, celebrity=[name])
    assert "Zelda Tarnwick (zelda-tarnwick) together with Ada Quillby (ada-quillby)" in result.notes[0]
    assert result.interpretation.unlisted == ()


def test_a_shared_surname_is_tried_before_a_name_of_one_word(context):
    assert find_ids(context, celebrity=["Milo and Zelda Tarnwick"]) == {"tarnwicks"}


@pytest.mark.parametrize("name", ["Fenn and Oddle", "Fenn & Oddle"])
def test_a_listed_name_with_and_keeps_its_meaning(context, name):
    assert find_ids(context, celebrity=[name]) == {"duo"}


@pytest.mark.parametrize("name", ["Milo and Oddle", "Milo & Oddle", "Zelda Tarnwick and Nobody", "& Milo"])
def test_a_title_and_an_unknown_name_are_no_pair(context, name):
    assert split_pair(name, context.gazetteer) == ()


def test_whatever_is_split_or_spelled_out_is_listed(context, rng):
    pieces = ["Milo", "Zelda", "Tarnwick", "Oddle", " and ", "&", " ", " ", "#", "@", "'s", ",", "_", "\x00"]
    for _ in range(300):
        text = "".join(rng.choices(pieces, k=rng.randint(1, 6)))
        names = [*split_pair(text, context.gazetteer), spell_out_tag(text, context.gazetteer)]
        assert all(context.without_guesses.name_query(name) for name in names if name)


def test_a_field_and_a_feed_take_two_names_for_a_phrase(context):
    name = "Zelda Tarnwick and Ada Quillby"
    assert find_ids(context, f'celebrity:"{name}"') == {"printed"}
    assert find_ids(context.without_guesses, celebrity=[name]) == {"printed"}


def test_a_download_says_whom_two_names_mean(client):
    response = client.get("/search.csv", params={"celebrity": "Milo & Zelda Tarnwick"})
    assert "Milo Tarnwick (milo-tarnwick)" in json.loads(response.headers["Search-Notes"])[0]


@pytest.mark.parametrize("sentence", [*SENTENCES, SENTENCES[0].lower()[:-1], "Her body: a map of scars or of bruises"])
def test_a_pasted_sentence_finds_its_story(context, sentence):
    assert find_ids(context, sentence) == {"hull"}


@pytest.mark.parametrize("query", ["she bought it yesterday", "a rusting hull that she saw from a footbridge in March"])
def test_a_short_query_and_one_that_no_story_prints_keep_their_time(context, query):
    assert search(context, query).notes[0].startswith("Filtered by date")


@pytest.mark.parametrize("tag", ["#ZeldaTarnwick", "@zeldatarnwick", "#ZeldaTarnwick's"])
def test_a_hashtag_or_a_handle_is_the_person(context, tag):
    for asked in ({"q": tag}, {"celebrity": [tag]}, {"q": f"about:{tag}"}):
        assert find_ids(context, **asked) - {"printed"} == ZELDAS
        assert "Zelda Tarnwick" in search(context, **asked).notes[0]


def test_a_hashtag_can_be_excluded_and_switched_off(context):
    assert find_ids(context, "#ZeldaTarnwick -#AdaQuillby") == ZELDAS - {"zelda-ada"}
    assert not find_ids(context, "#ZeldaTarnwick", off=["ZeldaTarnwick"]) & ZELDAS


def test_a_hashtag_stays_a_word_in_a_watch_and_in_a_feed(context):
    watch = parse_watch_query("#ZeldaTarnwick", lambda: context.gazetteer, context.query_lookup, NOW.now)
    assert watch.people == ()
    assert not find_ids(context.without_guesses, "#ZeldaTarnwick") & ZELDAS


@pytest.mark.parametrize("text", ["zelda ta", "Zeld", "Zeld -cake"])
def test_half_a_name_finds_the_only_person_who_has_stories(context, text):
    assert find_ids(context, text) >= ZELDAS
    assert not find_ids(context.without_guesses, text) & ZELDAS


def test_half_a_name_has_a_note_and_further_pages(context):
    first = run_search(SearchParams(q="Zeld", stories=True), context, limit=3)
    second = run_search(SearchParams(q="Zeld", stories=True), context, limit=3, after=first.response.next)
    assert first.notes == ("Showing results for Zelda Tarnwick instead of 'Zeld'.",)
    assert {hit.story.id for hit in (*first.response.hits, *second.response.hits)} == {*ZELDAS, "printed"}


@pytest.mark.parametrize("text", ["Tarnwi", "Tarnwo", "Robbie Orrery", "Orre", "Orre -ferry"])
def test_no_name_is_completed_for_several_people_a_minor_a_listed_name_or_a_printed_word(context, text):
    assert not any(chip.meant for chip in search(context, text).interpretation.names)


def test_did_you_mean_begins_with_the_people_who_have_stories(context, run):
    assert "similar name: Zelda Tarnwick, Milo Tarnwick" in run("search", "tarnw").stderr
    assert "did you mean Zelda Tarnwick or Milo Tarnwick" in run("search", "-c", "tarnw").stderr
    assert "did you mean Zelda Tarnwick or Milo Tarnwick" in search(context, "celebrity:tarnw").notes[0]
    with pytest.raises(UnknownPerson, match="did you mean Zelda Tarnwick or Milo Tarnwick"):
        search(context, celebrity=["tarnw"])


def test_a_misspelt_name_is_corrected_to_somebody_who_has_stories_except_in_a_feed(context):
    assert search(context, "ada quilbyy").interpretation.names[0].meant == "Ada Quillby"
    assert search(context.without_guesses, "ada quilbyy").interpretation.names[0].meant == "Ada Quilby"


def test_a_misspelt_name_may_hold_the_name_of_somebody_else(context):
    assert find_ids(context, "tamzyn robbie orrery") == {"tamsin"}


def test_a_main_name_without_stories_keeps_its_meaning_and_names_those_who_have_some():
    with aggregator.open() as news:
        stories = news.search(celebrity="Quillby")
        assert list(stories) == []
        assert stories.notes[-1].endswith("Others of that name who have stories: Ada Quillby (ada-quillby).")


@pytest.mark.parametrize("asked", [{"q": "Otto Tarnwick"}, {"celebrity": ["otto-tarnwick"]}, {"q": "Zelda Tarnwick"}])
def test_a_full_name_or_an_id_takes_no_count(context, monkeypatch, asked):
    spy = Mock(wraps=context.index.top_values)
    monkeypatch.setattr(context.index, "top_values", spy)
    search(context, **asked)
    assert [call for call in spy.mock_calls if "celebrity" in call.args] == []


@pytest.mark.parametrize(
    ("asked", "stored"),
    [
        ({"q": "Zeld"}, {"q": "Zeld OR (Zelda Tarnwick)"}),
        ({"q": "#ZeldaTarnwick -ferry"}, {"q": "Zelda Tarnwick -ferry"}),
        ({"q": "ada  quilbyy"}, {"q": "(ada quilbyy) OR (Ada Quillby)"}),
        ({"celebrity": ["#ZeldaTarnwick"]}, {"celebrity": ["zelda-tarnwick"]}),
        ({"about": ["Milo & Zelda Tarnwick"]}, {"about": ["milo-tarnwick", "zelda-tarnwick"]}),
    ],
)
def test_a_link_that_stores_a_search_has_the_name_that_the_reader_saw(client, asked, stored):
    page = get_page(client, SearchParams(**asked).url("/search"))
    expected = SearchParams(**stored)
    feed = page.xpath("//@href[starts-with(., '/feeds/search.atom?')]")[0]
    watch = page.xpath("//@href[starts-with(., '/watches/new?')]")[0]
    assert search_key(expected) in feed
    assert any(value.endswith(search_key(expected)) for value in page.xpath("//@value[not(starts-with(., '/'))]"))
    assert [expected.query] in parse_qs(urlsplit(watch).query).values()


def list_suggested(client, text, **params):
    suggestions = get_json(client, "/suggest", q=text, **params)["suggestions"]
    return [(each["text"], each["has_stories"]) for each in suggestions if each["kind"] == "celebrity"]


@pytest.mark.parametrize("max_filtered_tags", [0, 200])
def test_suggestions_begin_with_those_who_have_stories(client, monkeypatch, max_filtered_tags):
    monkeypatch.setattr(namesakes, "MAX_FILTERED_TAGS", max_filtered_tags)
    expected = [("Zelda Tarnwick", True), ("Milo Tarnwick", True), ("Otto Tarnwick", False)]
    assert list_suggested(client, "tarnw") == expected


def test_a_name_that_was_typed_in_full_is_always_suggested(client):
    assert list_suggested(client, "milo") == [("Milo Tarnwick", True), ("Milo", False)]
    assert list_suggested(client, "milo", limit=1) == [("Milo", False)]


@pytest.mark.parametrize("text", ["ta", "tranwick"])
def test_a_keystroke_counts_once_and_works_in_an_outage(context, text):
    count_stories = Mock(side_effect=IndexUnavailable("down"))
    suggestions = Suggester(context.gazetteer, count_stories=count_stories).suggest(text)
    assert (suggestions[0].text, suggestions[0].has_stories) == ("Otto Tarnwick", None)
    assert count_stories.call_count == 1
