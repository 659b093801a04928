"""Searching as a user, on every backend."""

from contextlib import closing
from pathlib import Path

import pytest

from aggregator.errors import BadInput
from aggregator.index import Index, Search, open_index
from aggregator.index.query.nodes import Exact
from aggregator.search.hits.explanations import explain_scores
from tests.support.backends import fill_index
from tests.support.newsroom import NOON, make_full_story
from tests.support.paging import follow_pages
from tests.support.searching import Find, make_finder, result_ids
from tests.support.stories import day


@pytest.mark.parametrize(
    ("query", "ids"),
    [
        ("zora quill", "film both split seen printed"),
        ("zq", "film both split seen printed"),
        ("zora qiull", "film both split seen printed"),
        ("ziloquill", "both film milo split seen printed"),
        ("ambroses", "seen"),
        ("stories about zora quill", "film both split"),
        ("zora quill AND divorce", "split"),
        ("zora quill OR storm", "film storm both split seen printed fire"),
        ("zora quill or storm", "film storm both split seen printed fire"),
        ("zora quill -milo vance", "film split seen printed"),
        ("stories about zora quill NOT milo vance", "film split"),
        ("NOT zora quill", "fire storm other milo"),
        ("storm", "storm fire"),
        ("celebrity:zora quill", "film both split seen"),
        ("about:zora quill ober", "film both split"),
        ("unheard of", ""),
    ],
)
def test_names_in_the_words_of_a_query_find_the_people(find: Find, query: str, ids: str) -> None:
    assert result_ids(find(query)) == ids.split()


def test_a_name_and_a_topic_find_a_story_that_contains_neither_word(find: Find) -> None:
    result = find("zq divorce")
    assert result_ids(result)[0] == "split"
    assert result.notes == ("1 story matches all terms. Partial matches follow.",)
    assert "other" not in result_ids(result)  # somebody else's divorce


def test_a_time_after_the_words_filters_by_publication_date(find: Find) -> None:
    result = find("what happened to zora quill in the last 2 days")
    assert result_ids(result) == ["film"]
    assert result.notes[0].startswith("Filtered by date: in the last 2 days.")
    assert result_ids(find("zora quill in the last 2 days", is_literal=True)) == []


def test_a_weekday_is_a_time_if_no_story_has_the_word(find: Find) -> None:
    bare, explicit = find("zora quill saturday"), find("zora quill on saturday")
    assert result_ids(bare)
    assert result_ids(bare) == result_ids(explicit)
    assert bare.search.query == explicit.search.query
    assert "Filtered by date: saturday." in bare.notes[0]
    assert result_ids(find("zora quill 1989")) == result_ids(find("zora quill 1889"))  # no story is so old


def test_filler_words_are_optional_but_raise_the_score(find: Find) -> None:
    assert result_ids(find("did zora quill split over this"))[0] == "split"
    assert result_ids(find("who bought it with milo vance"))[0] == "both"
    assert result_ids(find("zora quill vs milo vance", Search(sort="newest"))) == ["both"]
    assert result_ids(find("under")) == ["printed"]


def test_sorting_by_date_or_an_explicit_and_gives_no_partial_matches(find: Find) -> None:
    assert result_ids(find("zq divorce", Search(sort="newest"))) == ["split"]
    assert result_ids(find("zora quill AND broke")) == ["split"]


def test_recognised_people_are_reported_and_can_be_switched_off(find: Find) -> None:
    (chip,) = find("zq divorce").interpretation.names
    assert chip.text == "zq"
    assert chip.people == (("zora-quill", "Zora Quill"),)
    assert chip.is_used is True
    for off in ("zq", "ZQ", "zora-quill"):
        result = find("zq divorce", off=[off])
        assert result_ids(result) == ["other", "split"]
        assert result.interpretation.names == ()


def test_a_literal_search_recognises_no_names(find: Find) -> None:
    assert result_ids(find("zora quill", is_literal=True)) == ["printed"]
    assert result_ids(find("zq divorce", is_literal=True)) == []


def test_corrections_and_ambiguous_names_get_a_note(find: Find) -> None:
    assert find("zora qiull").notes == ("Showing results for Zora Quill instead of 'zora qiull'.",)
    (note,) = find("storm in mill").notes
    assert note == "Searched for 'storm' as a word. For Storm, search for celebrity:storm."


def test_latest_on_ranks_newer_stories_first(find: Find) -> None:
    assert result_ids(find("latest on zora quill"))[0] == "film"
    (labels,) = {tuple(label for label, _ in find("latest on zora").interpretation.parts)}
    assert labels[0] == "Zora Quill"
    assert set(labels[1:]) == {"how new it is"}


def test_a_misspelt_word_without_matches_is_corrected(find: Find) -> None:
    assert result_ids(find("marathn")) == ["milo"]


def test_the_filter_of_the_search_narrows_the_results(find: Find) -> None:
    assert result_ids(find("zora quill", Search(Exact("id", "seen")))) == ["seen"]


@pytest.mark.parametrize("query", ["zora quill", "zq divorce", "latest on zora quill", "zora qiull", ""])
def test_paging_is_consistent_for_every_kind_of_query(find: Find, query: str) -> None:
    all_ids = result_ids(find(query, Search(limit=20)))
    pages = follow_pages(lambda after: find(query, Search(limit=2, after=after)).response)
    ids = [hit.story.id for page in pages for hit in page.hits]
    assert ids == all_ids


def test_paging_through_news_is_consistent_as_time_passes(find: Find, index: Index) -> None:
    query, find_later = "latest on zora quill", make_finder(index, day(400))
    first = find(query, Search(limit=2)).response
    rest = find_later(query, Search(limit=20, after=first.next))
    assert [*(hit.story.id for hit in first.hits), *result_ids(rest)] == result_ids(find(query, Search(limit=20)))


@pytest.mark.parametrize("after", ["x", "1.", ".x", "-1.x", "1e3.x", "999999999999.x", "１.x", "\ud800.x"])
def test_an_invalid_cursor_is_rejected(find: Find, after: str) -> None:
    with pytest.raises(BadInput, match="not a cursor"):
        find("zora quill", Search(after=after))


@pytest.mark.parametrize("query", ["milo vance", "storm AND tour"])
def test_the_cursor_of_another_query_is_rejected(find: Find, query: str) -> None:
    after = find("zora quill", Search(limit=1)).response.next
    with pytest.raises(BadInput, match="cursor"):
        find(query, Search(limit=1, after=after))
    with pytest.raises(BadInput, match="cursor"):
        find(query, Search(limit=1, after="nonsense"))


def test_an_empty_query_matches_all_stories(find: Find) -> None:
    assert find("").response.total == 9


def test_the_parts_of_a_score_are_reported_for_each_story(find: Find, index: Index) -> None:
    result = find("zq divorce")
    explanations = explain_scores(index, result)
    assert list(explanations) == [hit.story.id for hit in result.response.hits]
    assert [label for label, _ in explanations["split"]] == [
        "Zora Quill",
        "divorce",
        "how new it is",
        "how important and recent its event is",
    ]
    assert "divorce" not in dict(explanations["film"])
    assert all(score > 0 for reasons in explanations.values() for _, score in reasons)
    assert dict(explanations["split"])["Zora Quill"] > dict(explanations["seen"])["Zora Quill"]


def test_the_parts_of_a_score_add_up_if_all_terms_match(find: Find, index: Index) -> None:
    result = find("latest on zora quill")
    for hit in result.response.hits:
        assert abs(sum(score for _, score in explain_scores(index, result)[hit.story.id]) - hit.score) < 0.1


def test_a_story_is_found_by_its_url(tmp_path: Path) -> None:
    fill_index(tmp_path, [make_full_story(), make_full_story("loaf")])
    url, id = make_full_story().canonical_url, make_full_story().id
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        find = make_finder(index, NOON)
        for address in (url, f"{url}?utm_source=letter", url.partition("://")[2]):
            assert result_ids(find(address)) == [id]
        assert find(f"{url}-of-nobody").notes == ("No story of this address is stored.",)


def test_a_name_shared_by_two_people_gets_a_note_with_their_ids(find: Find) -> None:
    (note, *_) = find("rowan ellery").notes
    assert note.startswith("'rowan ellery' is the name of 2 people; celebrity:rowan-ellery-")
