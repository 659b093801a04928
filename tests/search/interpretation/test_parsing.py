"""Interpreting the queries that users type or paste."""

from contextlib import closing
from dataclasses import replace
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import Index, Search, open_index
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import And, Exact, Or, Words
from aggregator.index.query.parser import parse
from aggregator.search.interpretation.parsing import extract_outlet, parse_user_query, parse_with_time, parse_words
from aggregator.search.names.lookup import build_filters
from aggregator.search.sites import map_names_to_sites
from aggregator.utils.days import Clock
from tests.support.newsroom import NOON, make_full_story
from tests.support.searching import Find, make_finder, result_ids
from tests.support.stories import unique_body


@pytest.mark.parametrize(
    ("text", "node"),
    [
        ("ferry or smoked eel", Or((Words("ferry"), Words("smoked eel")))),
        ("soup kitchen or river ferry", Or((Words("soup kitchen"), Words("river ferry")))),
        ("boat, horse or ferry", Or((Words("boat"), Words("horse"), Words("ferry")))),
        ("zora divorce or breakup", And((Words("zora"), Or((Words("divorce"), Words("breakup")))))),
    ],
)
def test_or_groups_the_words_on_each_side(text: str, node: Or | And) -> None:
    assert parse_words(text, Lookup()).node == node


@pytest.mark.parametrize("quoted", ["«red carpet»", "‹red carpet›", "「red carpet」", "＂red carpet＂", "„red carpet“"])
def test_a_phrase_may_have_the_quotes_of_any_language(quoted: str) -> None:
    assert parse(quoted) == parse('"red carpet"')


def test_a_pasted_headline_is_parsed_as_words_and_finds_its_story_first(find: Find, index: Index) -> None:
    title = "The actress is alone again"
    assert parse_user_query(title, index, Lookup()).parsed.node == Words(title)
    assert result_ids(find(title))[0] == "split"


def test_or_stays_an_operator_if_a_headline_joins_the_same_words_with_and(tmp_path: Path) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.put([make_full_story(title="Soup kitchen and river ferry reopen")])
        index.refresh()
        assert parse_user_query("soup kitchen OR river ferry", index, Lookup()).headline is None


def test_a_query_with_fields_is_not_a_headline_even_if_a_story_has_its_words_there(tmp_path: Path) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.put([replace(make_full_story(), title="Site news kind story the end")])
        index.refresh()
        node = parse_user_query("site:news kind:story the end", index, Lookup()).parsed.node
        assert node == And((Exact("site", "news"), Exact("kind", "story"), Words("the end")))


def test_an_outlet_name_becomes_a_filter_if_no_story_has_all_words(find: Find, index: Index) -> None:
    site = find("marathon").response.hits[0].story.site
    filtered = extract_outlet(parse(f"marathon on {site}"), map_names_to_sites(index))
    assert filtered is not None
    assert filtered.node == And((Words("marathon"), Exact("site", site)))
    assert result_ids(find(f"marathon on {site}")) == ["milo"]
    assert extract_outlet(parse("marathon on nowhere"), map_names_to_sites(index)) is None


@pytest.mark.parametrize("query", ["ferry –eel", "ferry −eel", "ferry !eel"])
def test_other_dashes_and_an_exclamation_mark_exclude_a_word(query: str) -> None:
    assert parse(query) == parse("ferry -eel")
    assert parse("ferry – eel! 5–6").node == Words("ferry eel 5 6")


@pytest.mark.parametrize("outlet", [" | The Lantern Post", " - Lantern", " — Lantern Post News"])
def test_a_pasted_headline_is_found_despite_an_outlet_suffix(index: Index, outlet: str) -> None:
    title = "The actress is alone again"
    assert parse_user_query(f"{title}{outlet}", index, Lookup()).parsed.node == Words(title)


def test_words_without_matches_are_tried_as_an_author_name(tmp_path: Path) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.put([replace(make_full_story(), authors=("Perpetua Lindgarth",))])
        index.refresh()
        for query in ("perpetua lindgarth", "By Perpetua Lindgarth"):
            result = make_finder(index, NOON)(query)
            assert result.response.total == 1
            assert "by the author" in result.notes[0]
        assert make_finder(index, NOON)("flurbish lindgrom").response.total == 0


def test_a_field_whose_value_is_only_punctuation_is_ignored(find: Find) -> None:
    assert result_ids(find("zora quill site:,")) == result_ids(find("zora quill"))


@pytest.mark.parametrize("language", ["German", "deutsch", "de", "DE"])
def test_a_language_is_found_by_its_names_and_its_code(language: str) -> None:
    assert parse(f"language:{language}").node == Exact("language", "de")
    assert [*build_filters({"language": [language]})] == [Exact("language", "de")]


@pytest.mark.parametrize("query", ["ferry but not eels", "ferry and not eels"])
def test_but_not_excludes_a_word(query: str) -> None:
    assert parse(query) == parse("ferry -eels")
    assert parse("ferry but not only eels").node == Words("ferry but not only eels")


@pytest.mark.parametrize("quoted", ["author:'Ada Lind'", "author:‘Ada Lind’"])
def test_the_value_of_a_field_may_have_single_quotes(quoted: str) -> None:
    assert parse(f"{quoted} o'meara's ferry") == parse("author:\"Ada Lind\" o'meara's ferry")


@pytest.mark.parametrize("query", ["author:perpetua lindgarth", "author:lindgarth", 'by:"Lindgarth, Perpetua"'])
def test_an_author_is_found_by_a_part_of_the_name(tmp_path: Path, query: str) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.put([make_full_story(), make_full_story("other", body=unique_body("other"), authors=["Bo Ek"])])
        index.refresh()
        assert result_ids(make_finder(index, NOON)(query)) == [make_full_story().id]


@pytest.mark.parametrize("query", ["site:the quay street", "site:quaystreet,nowhere", "source:quaystreet"])
def test_the_name_of_an_outlet_may_have_several_words_or_names(tmp_path: Path, query: str) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.put([make_full_story(), make_full_story(site="harbourpost", body=unique_body("other"))])
        index.refresh()
        assert result_ids(make_finder(index, NOON)(query)) == [make_full_story().id]


@pytest.mark.parametrize(
    ("printed", "typed"),
    [
        ("2,000", "2000"),
        ("2000", "2,000"),
        ("U.S.", "us"),
        ("NFL", "N.F.L."),
        ("bake-off", "bakeoff"),
        ("T-shirt", "tshirt"),
        ("rock 'n' roll", "rock’n’roll"),
    ],
)
def test_a_word_is_found_as_other_outlets_spell_it(tmp_path: Path, printed: str, typed: str) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.put([make_full_story("one", body=f"{printed} {unique_body('one')}"), make_full_story()])
        index.refresh()
        assert result_ids(make_finder(index, NOON)(typed)) == [make_full_story("one").id]


@pytest.mark.parametrize("template", ["{}", "<{}>", '"{}"', "see {}.", "url:{}", "{} {}"])
def test_a_url_is_recognised_inside_surrounding_text(tmp_path: Path, template: str) -> None:
    url = "https://www.quaystreet.example/celebrity/bakery"
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.put([make_full_story(), make_full_story("other", body=unique_body("other"))])
        index.refresh()
        assert result_ids(make_finder(index, NOON)(template.format(url, url))) == [make_full_story().id]


def test_a_date_that_is_ambiguous_gets_a_note() -> None:
    clock = Clock(ZoneInfo("UTC"), NOON)
    (note,) = parse_with_time("ferry since 5/12", Lookup(when=clock.period), parse).notes
    assert note == "'5/12' is ambiguous; write 2026-12-05 or 2026-05-12."


@pytest.mark.parametrize(
    "query", ['"a new"', 'title:"a new"', 'Headline:("a new" OR ferry)', '("a new")', 'published:"this month" "a new"']
)
def test_a_phrase_with_small_words_is_searched_for_as_a_whole(find: Find, query: str) -> None:
    assert [hit.story.id for hit in find(query).response.hits] == ["film"]
    assert not find(query.replace("a new", "the new")).response.total


@pytest.mark.parametrize("url", ["quay.example", "https://www.quay.example/", "www.quay.example"])
def test_the_url_of_a_home_page_finds_the_stories_of_its_outlet(tmp_path: Path, url: str) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.put([make_full_story(site="quay"), make_full_story("other", body=unique_body("other"))])
        index.refresh()
        assert result_ids(make_finder(index, NOON)(url)) == [make_full_story(site="quay").id]


def test_not_before_a_known_name_excludes_the_person(find: Find) -> None:
    result = find("zora quill not milo vance")
    assert result.parsed == find("zora quill -milo vance").parsed
    assert "both" not in result_ids(result)
    assert "film" in result_ids(result)
    assert find("the actress is not zora quill").parsed == Words("the actress is not zora quill")
    assert find("a house not sold").parsed == Words("a house not sold")


@pytest.mark.parametrize("language", ["in spanish", "en español"])
def test_a_language_name_becomes_a_filter_if_no_story_has_all_words(tmp_path: Path, language: str) -> None:
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        index.put([replace(make_full_story(), title="Ferry", language=code, id=code) for code in ("es", "en")])
        index.refresh()
        result = make_finder(index, NOON)(f"ferry {language}", Search(deduplicated=False))
        assert result_ids(result) == ["es"]
        assert "Filtered by the language" in result.notes[0]
