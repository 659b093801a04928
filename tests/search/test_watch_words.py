"""A watch means what its owner typed, on every backend: meanings of a stem, titles before a name, and sections."""

import random
from collections.abc import Iterator
from contextlib import closing

import pytest

from aggregator.index import Index, Search, open_index
from aggregator.index.query.analysis import stem
from aggregator.index.query.nodes import Exact
from aggregator.index.query.senses import DATA, find_sense
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.search.names.lookup import build_lookup, resolve_names
from aggregator.search.names.name_recognition import NameRecogniser
from aggregator.search.names.name_titles import find_titles
from aggregator.utils.wordlists import read_list
from aggregator.watch.query.parsing import parse_watch_query
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import GAZETTEER, KIT, MILO, ZORA, Find, result_ids
from tests.support.stories import day, make_person, make_story

ODD_SECTION = 'TV & Film <"new"> (U.S.) @home #1 [a-z]* \\d ~^$+?|{2}'
LONG_SECTION = "Aa" * 100
STORIES = (
    make_story("dating", "A vet", "He is dating her. The release date is near.", at=1, people=(MILO,)),
    make_story("dates", "Milo Vance dates vet", "They met in Ober.", at=1, people=(MILO,)),
    make_story("night", "An evening", "They had a date night.", at=1, people=(MILO,)),
    make_story("girlfriend", "A tour", "His girlfriend came along.", at=1, people=(MILO,)),
    make_story("release", "An album", "The release date is near. It is his best to date.", at=1, people=(MILO,)),
    make_story("tour", "Milo Vance adds tour dates", "He plays in Ober.", at=1, people=(MILO,)),
    make_story("engaged", "A ring", "Their engagement is off.", at=1, people=(KIT,)),
    make_story("engaging", "A review", "He is quite engaging, and busy.", at=1, people=(KIT,)),
    make_story("brand", "A shop", "He sells his brand.", at=1, people=(KIT,)),
    make_story("hot", "A hot date with a vet", "They ate.", at=1),
    make_story("spotted", "A vet is seen on date in Ober", "They ate.", at=1),
    make_story("footer", "A soap", "Stay up to date with us.", at=1),
    make_story("separate", "A vet and his wife separate", "They are sad.", at=1),
    make_story("rooms", "A hotel", "It has two separate wings.", at=1),
    make_story("expect", "A vet and his wife expect second child", "They are glad.", at=1),
    make_story("sued", "A vet is sued by Mei Su", "He is sad.", at=1),
    make_story("titled", "Dame Zora Quill buys a ferry", "It floats.", at=1, people=(ZORA,), section="Music"),
    make_story("plain", "Zora Quill buys a kitchen", "It is blue.", at=1, people=(ZORA,), section="MÚSICA"),
    make_story("storm", "A song", "It is new.", at=1, people=(make_person("storm"),), section="Music news"),
    make_story("unlisted", "Tamsin Orrery sails", "She is glad.", at=1, section=ODD_SECTION),
    make_story("rare", "Xolvia Brackwith sails", "She is glad.", at=1, section="Звёзды"),
    make_story("long", "A list", "It is long.", at=1, section=LONG_SECTION),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


def watch_matches(index: Index, query: str) -> set[str]:
    lookup = build_lookup(lambda: GAZETTEER, lambda _: None)
    node = parse_watch_query(query, lambda: GAZETTEER, lookup, day(2)).node
    return {story.id for story in index.scan(node)}


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("Milo Vance dating", "dating dates night girlfriend"),
        ("Milo Vance romance", "dating dates night girlfriend"),
        ("Milo Vance AND dating", "dating dates night girlfriend"),
        ("Milo Vance +dating", "dating dates night"),
        ("title:dating", "dates hot spotted"),
        ("+dating -Milo Vance", "hot spotted"),
        ("separation", "separate"),
        ("expecting", "expect"),
        ("suing", "sued"),
        ("body:dating", "dating night"),
        ("Milo Vance -dating", "girlfriend release tour"),
        ('"dating"', "dating"),
        ("Kit Ambrose engaged", "engaged"),
        ("Kit Ambrose quits", ""),
        ("Kit Ambrose business", "brand"),
    ],
)
def test_a_word_does_not_find_the_forms_that_mean_something_else(index: Index, query: str, expected: str) -> None:
    assert watch_matches(index, query) == set(expected.split())


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("Milo Vance tour dates", "tour"),
        ("Kit Ambrose busy", "engaging"),
        ("Milo Vance AND release date", "dating release"),
    ],
)
def test_a_word_that_only_shares_a_stem_with_a_topic_has_none_of_its_synonyms(
    index: Index, query: str, expected: str
) -> None:
    assert watch_matches(index, query) == set(expected.split())


def test_a_word_that_may_mean_the_topic_keeps_its_synonyms(index: Index) -> None:
    assert "girlfriend" in watch_matches(index, "Milo Vance dates")


def test_a_long_query_of_words_with_several_meanings_is_answered(index: Index) -> None:
    first_words = [line.partition("|")[0].partition(";")[0].strip() for line in read_list(DATA)]
    assert "dating" in watch_matches(index, " OR ".join(first_words[:30]))


def test_the_words_of_a_meaning_share_a_stem_with_its_other_forms() -> None:
    for line in read_list(DATA):
        word = line.partition("|")[0].partition(";")[0].strip()
        sense = find_sense(word)
        assert sense
        forms = (*sense.forms, *sense.other_forms, *sense.headline_forms)
        assert {stem(form) for form in forms if " " not in form} == {stem(word)}, line


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("Dame Zora Quill", "titled plain"),
        ("british pop star zora quill", "titled plain"),
        ("Dr. Zora Quill kitchen", "plain"),
        ("reality star Zora Quill", "titled plain"),
        ("singer Storm", "storm"),
        ("Dame Tamsin Orrery", "unlisted"),
        ("singer xolvia brackwith", "rare"),
        ("Dame Zora Quill OR actress Tamsin Orrery", "titled plain unlisted"),
        ("Dame Zora Quill AND kitchen", "plain"),
        ("celebrity:Dame Zora Quill", "titled plain"),
        ("buys -Dame Zora Quill", ""),
    ],
)
def test_a_title_before_a_name_need_not_be_printed(index: Index, query: str, expected: str) -> None:
    assert watch_matches(index, query) == set(expected.split())


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ('"Dame Zora Quill"', "titled"),
        ('"dame" Zora Quill', "titled"),
        ("Zora Quill dame", "titled"),
        ("title:dame Zora Quill", "titled"),
        ("-dame Zora Quill", "plain"),
        ("buys -model Zora Quill", "titled plain"),
        ("buys NOT model Zora Quill", "titled plain"),
        ("-ferry -reality Zora Quill", "plain"),
        ("reality Zora Quill", ""),
        ("film Zora Quill", ""),
        ("dame ferry", "titled"),
        ("Lady Storm", ""),
    ],
)
def test_a_word_that_is_not_meant_as_a_title_still_counts(index: Index, query: str, expected: str) -> None:
    assert watch_matches(index, query) == set(expected.split())


@pytest.mark.parametrize(
    ("query", "occupations", "required"),
    [
        ("surgeon Ivo Rell", ("actor",), "surgeon"),
        ("chef Ivo Rell", ("actor",), "chef"),
        ("hollywood dentist Ivo Rell", ("actor",), "hollywood dentist"),
        ("nurse Sir Ivo Rell", ("actor",), "nurse"),
        ("biographer Ivo Rell", ("comedian",), "biographer"),
        ("chef Xolvia Brackwith", ("actor",), ""),  # she is not listed, so it may be her occupation
        ("chef Peter Brackwith", ("actor",), ""),
        ("chef Ivo Rell", ("other",), ""),
        ("singer Ivo Rell", ("actor",), ""),
        ("Senator Ivo Rell", ("actor",), ""),
        ("celebrity chef Ivo Rell", ("chef",), ""),
        ("surgeon Ivo Rell", ("doctor",), ""),
        ("golfer Ivo Rell", ("athlete",), ""),
    ],
)
def test_an_occupation_outside_entertainment_is_dropped_only_if_the_person_has_it(query, occupations, required):
    words = query.split()
    names = NameRecogniser(Gazetteer.of([Entry.of("ivo-rell", "Ivo Rell", (), occupations=occupations)]))
    known = names.find_names(words)
    titles = find_titles(words, [*known, *names.find_unknown_names(words, known)], names.occupations)
    assert [word for position, word in enumerate(words[:-2]) if position not in titles] == required.split()


def test_a_watch_for_a_persons_surgeon_does_not_match_all_their_stories(index: Index) -> None:
    assert watch_matches(index, "surgeon Zora Quill") == set()


@pytest.mark.parametrize(
    ("word", "title", "is_match"),
    [
        ("dating", "Two vets enjoy date in park", True),
        ("dating", "A vet is ready to date again", True),
        ("dating", "A vet's film gets a release date", False),
        ("dating", "A vet's trial date is set", False),
        ("expecting", "A vet and her husband expect twins", True),
        ("expecting", "What to expect from the vet", False),
        ("fired", "Producers fire a vet", True),
        ("fired", "A vet is under fire", False),
        ("robbed", "Gunmen rob a vet", True),
        ("robbed", "Rob Quill is a vet", False),
    ],
)
def test_a_bare_word_in_a_headline_is_found_where_it_has_the_meaning(word, title, is_match, tmp_path):
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.put([make_story("one", title, "", at=1)])
        index.refresh()
        assert bool(watch_matches(index, f"+{word}")) == is_match


def test_a_search_for_a_name_with_a_title_gives_the_results_of_the_name(find: Find) -> None:
    assert result_ids(find("actress Zora Quill")) == result_ids(find("Zora Quill"))


def test_a_filter_by_celebrity_accepts_a_title() -> None:
    assert resolve_names("Dame Zora Quill", GAZETTEER) == (("zora-quill",),)


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("section:music", "titled"),
        ("category:MUSIC", "titled"),
        ("section:musica", "plain"),
        ('section:"music News"', "storm"),
        ("section:звёзды", "rare"),
        ("Zora Quill -section:music", "plain"),
        ("section:mus", ""),
    ],
)
def test_capitals_and_accents_of_a_section_do_not_matter(index: Index, query: str, expected: str) -> None:
    assert watch_matches(index, query) == set(expected.split())


@pytest.mark.parametrize(("section", "expected"), [(ODD_SECTION.lower(), "unlisted"), (LONG_SECTION, "long")])
def test_a_section_may_have_any_characters_and_any_length(index: Index, section: str, expected: str) -> None:
    assert [story.id for story in index.scan(Exact("section", section))] == [expected]


def test_no_section_is_read_as_a_pattern(index: Index, rng: random.Random) -> None:
    alphabet = [*ODD_SECTION, *"..**ßİéñ結😀\t\ud800"]
    for length in (1, 2, 3, 5, 40, 80, 81) * 5:
        section = "".join(rng.choices(alphabet, k=length))
        assert index.search(Search(Exact("section", section))).total == 0, section


@pytest.mark.parametrize(("plural", "singular"), [("stars", "star"), ("fires", "fire"), ("critics", "critic")])
def test_a_plural_still_finds_its_singular(plural: str, singular: str) -> None:
    sense = find_sense(plural)
    assert sense is None or singular not in sense.other_forms
