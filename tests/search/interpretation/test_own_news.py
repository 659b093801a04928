"""A person's own news comes first, however they are asked for, and each hit shows what it has to do with them."""

from collections.abc import Iterator
from dataclasses import replace

import pytest

from aggregator.index import Index, Search
from aggregator.index.highlight import END, START
from aggregator.index.query.nodes import Exact, all_of, any_of
from aggregator.model import UnlinkedName
from aggregator.search.hits.appearances import show_appearances
from aggregator.search.names.lookup import find_name
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.paging import follow_pages
from tests.support.searching import GAZETTEER, KIT, ZORA, Find, result_ids
from tests.support.stories import make_mention, make_person, make_story

GUEST = make_person("zora-quill", "mention", 0.1)
PARTY = "The harpist played. " + "It rained. " * 40 + "Quilly left early. Nobody minded."
UNLISTED = {"Nora Lind": "nora", "Ferry Öberg": "ferry"}  # only the first looks like a name


def make_unlisted_stories(name: str, id: str) -> list:
    about, mention = (UnlinkedName(name, "about", 0.5),), (UnlinkedName(name, "mention", 0.1),)
    return [
        make_story(f"{id}-headline", f"{name} wins", "It was close.", at=2),
        make_story(f"{id}-subject", "Boxer retires", f"It is over. {name} has had enough.", at=3, names=about),
        make_story(f"{id}-mention", "A fair opens", f"{name} came, and {name} went.", at=20, names=mention),
    ]


STORIES = (
    make_story("own", "Zora Quill buys a mill", "It rained.", at=5, people=(ZORA,)),
    make_story("unnamed", "Actress sells a boat", "It leaks. Zora Quill is glad.", at=4, people=(ZORA,)),
    make_story(
        "party", "A party", PARTY, at=20, people=(KIT, GUEST), mentions=(make_mention(ZORA.id, "Quilly", PARTY),)
    ),
    make_story("caption", "A gala", "All came.", at=10, people=(GUEST,), extra_text="Zora Quill waves"),
    *(story for name, id in UNLISTED.items() for story in make_unlisted_stories(name, id)),
)
WITH_ZORA = Search(Exact("celebrity", ZORA.id))


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


def describe_hits(find: Find, text: str) -> dict[str, tuple]:
    result, roles = show_appearances(find(text, Search(highlighted=True)))
    hits = (hit for hit in result.response.hits if hit.story.id in roles)
    brackets = str.maketrans(START + END, "[]")
    return {hit.story.id: (roles[hit.story.id], *(text.translate(brackets) for text in hit.excerpts)) for hit in hits}


@pytest.mark.parametrize(("text", "search"), [("", WITH_ZORA), ("celebrity:ZQ", None), ("Zora Quill", WITH_ZORA)])
def test_a_filter_and_a_field_score_like_the_typed_name(find: Find, text: str, search: Search | None) -> None:
    result = find(text, search)
    assert result_ids(result) == ["own", "unnamed", "party", "caption"]
    assert [hit.score for hit in result.response.hits] == [hit.score for hit in find("Zora Quill").response.hits]


def test_a_filter_beside_words_prefers_own_news(find: Find) -> None:
    assert result_ids(find("rained", WITH_ZORA)) == ["own", "party"]


def test_a_long_list_of_people_prefers_own_news(find: Find) -> None:
    people = any_of([WITH_ZORA.query, *(Exact("celebrity", f"extra-{number}") for number in range(200))])
    assert result_ids(find("", Search(people)))[:2] == ["own", "unnamed"]


def test_the_date_order_ignores_roles(find: Find) -> None:
    assert result_ids(find("", replace(WITH_ZORA, sort="newest"))) == ["party", "caption", "own", "unnamed"]


def test_own_news_that_the_query_excludes_does_not_lead(find: Find) -> None:
    assert result_ids(find("-mill", WITH_ZORA)) == ["unnamed", "party", "caption"]


@pytest.mark.parametrize("is_by_event", [False, True])
def test_pages_have_each_story_once(find: Find, is_by_event: bool) -> None:
    search = replace(WITH_ZORA, limit=1)
    pages = follow_pages(lambda after: find("", replace(search, after=after), is_by_event=is_by_event).response)
    ids = [hit.story.id for page in pages for hit in page.hits]
    assert ids == result_ids(find("", WITH_ZORA))


def test_a_person_without_stories_gets_no_near_matches(find: Find) -> None:
    filters = all_of(Exact("celebrity", "ada-thornby"), Exact("site", "nowhere"))
    assert find("", Search(filters), offers_near=True).near is None


@pytest.mark.parametrize("name", UNLISTED)
def test_an_unlisted_persons_own_news_comes_first(find: Find, index: Index, name: str) -> None:
    expected = [f"{UNLISTED[name]}-{kind}" for kind in ("headline", "subject", "mention")]
    assert result_ids(find(name)) == expected
    assert result_ids(find(f'celebrity:"{name}"')) == expected
    assert result_ids(find("", Search(find_name(name, GAZETTEER, index).query))) == expected


def test_about_leaves_out_the_mentions_of_an_unlisted_person(find: Find) -> None:
    assert result_ids(find('about:"ferry oberg"')) == ["ferry-headline", "ferry-subject"]
    assert result_ids(find('celebrity:"Nora Lind" -about:"Nora Lind"')) == ["nora-mention"]


@pytest.mark.parametrize("text", ["Zora Quill", "celebrity:ZQ"])
def test_a_hit_without_the_name_in_its_headline_shows_the_sentence_with_it(find: Find, text: str) -> None:
    assert describe_hits(find, text) == {
        "unnamed": ("about", "[Zora Quill] is glad."),
        "party": ("mention", "[Quilly] left early."),
        "caption": ("mention", "[Zora Quill] waves"),
    }


def test_so_does_a_hit_for_an_unlisted_person(find: Find) -> None:
    assert describe_hits(find, "ferry oberg") == {
        "ferry-subject": ("about", "[Ferry Öberg] has had enough."),
        "ferry-mention": ("mention", "[Ferry Öberg] came, and Ferry Öberg went."),
    }


def test_the_passage_with_other_words_stays_first(find: Find) -> None:
    _, passage, sentence = describe_hits(find, "Zora Quill harpist")["party"]
    assert "[harpist]" in passage
    assert sentence == "[Quilly] left early."


@pytest.mark.parametrize("text", ["harpist", "harpist -about:ZQ"])
def test_a_search_for_nobody_marks_no_mention(find: Find, text: str) -> None:
    assert describe_hits(find, text) == {}
