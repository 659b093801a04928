"""What a person finds, on every backend."""

from contextlib import closing
from pathlib import Path

import pytest

from aggregator.errors import BadInput
from aggregator.index import Index, Search, open_index
from aggregator.query.nodes import Exact
from aggregator.search.searcher import explain_scores
from tests.support.backends import fill_index
from tests.support.newsroom import NOON, make_full_story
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
        ("zora quill AND divorce", ""),
        ("zora quill OR storm", "film storm both split seen printed fire"),
        ("zora quill or storm", "film storm both split seen printed fire"),
        ("zora quill -milo vance", "film split seen printed"),
        ("stories about zora quill NOT milo vance", "film split"),
        ("NOT zora quill", "fire storm other milo"),
        ("storm", "storm fire"),
        ("celebrity:zora quill", "film both seen split"),
        ("about:zora quill ober", "both film split"),
        ("unheard of", ""),
    ],
)
def test_names_in_the_words_of_a_query_find_the_people(find: Find, query: str, ids: str) -> None:
    assert result_ids(find(query)) == ids.split()


def test_a_name_and_a_topic_find_a_story_that_has_neither_in_print(find: Find) -> None:
    finding = find("zq divorce")
    assert result_ids(finding)[0] == "split"
    assert finding.notes == ("1 story matches all terms. Partial matches follow.",)
    assert result_ids(finding)[-1] == "other"


def test_a_time_after_the_words_is_that_of_publication(find: Find) -> None:
    finding = find("what happened to zora quill in the last 2 days")
    assert result_ids(finding) == ["film"]
    assert finding.notes[0].startswith("Filtered by date: in the last 2 days.")
    assert result_ids(find("zora quill in the last 2 days", is_literal=True)) == []


def test_a_weekday_is_a_time_if_no_story_has_the_word(find: Find) -> None:
    asked, told = find("zora quill saturday"), find("zora quill on saturday")
    assert result_ids(asked)
    assert result_ids(asked) == result_ids(told)
    assert asked.search.query == told.search.query
    assert "Filtered by date: saturday." in asked.notes[0]
    assert result_ids(find("zora quill 1989")) == result_ids(find("zora quill 1889"))  # no story is so old


def test_words_that_say_little_need_not_be_in_a_story_but_make_it_better(find: Find) -> None:
    assert result_ids(find("did zora quill split over this"))[0] == "split"
    assert result_ids(find("who bought it with milo vance"))[0] == "both"
    assert result_ids(find("zora quill vs milo vance", Search(sort="newest"))) == ["both"]
    assert result_ids(find("under")) == ["printed"]


def test_where_enough_stories_have_everything_no_others_are_shown(find: Find) -> None:
    assert result_ids(find("zq divorce", Search(sort="newest"))) == ["split"]
    assert result_ids(find("zora quill AND broke")) == ["split"]


def test_people_are_reported_and_can_be_switched_off(find: Find) -> None:
    (chip,) = find("zq divorce").understood.chips
    assert chip.text == "zq"
    assert chip.people == (("zora-quill", "Zora Quill"),)
    assert chip.is_used is True
    for off in ("zq", "ZQ", "zora-quill"):
        finding = find("zq divorce", off=[off])
        assert result_ids(finding) == ["other", "split"]
        assert finding.understood.chips == ()


def test_literal_words_are_only_words(find: Find) -> None:
    assert result_ids(find("zora quill", is_literal=True)) == ["printed"]
    assert result_ids(find("zq divorce", is_literal=True)) == []


def test_a_guess_is_reported_and_a_word_with_other_meanings_is_offered(find: Find) -> None:
    assert find("zora qiull").notes == ("Showing results for Zora Quill instead of 'zora qiull'.",)
    (note,) = find("storm in mill").notes
    assert note == "Searched for 'storm' as a word. For Storm, search for celebrity:storm."


def test_news_bring_the_newest_of_equals_first_and_photos_the_galleries(find: Find) -> None:
    assert result_ids(find("latest on zora quill"))[0] == "film"
    (labels,) = {tuple(label for label, _ in find("latest on zora").understood.parts)}
    assert labels[0] == "Zora Quill"
    assert set(labels[1:]) == {"how new it is"}


def test_a_misspelt_word_that_no_story_has_finds_one_that_is_like_it(find: Find) -> None:
    assert result_ids(find("marathn")) == ["milo"]


def test_the_question_is_narrowed_by_the_query_of_the_search(find: Find) -> None:
    assert result_ids(find("zora quill", Search(Exact("id", "seen")))) == ["seen"]


@pytest.mark.parametrize("query", ["zora quill", "zq divorce", "latest on zora quill", "zora qiull", ""])
def test_pages_follow_each_other_however_the_query_was_taken(find: Find, query: str) -> None:
    whole = result_ids(find(query, Search(limit=20)))
    seen: list[str] = []
    after = None
    while not seen or after:
        answer = find(query, Search(limit=2, after=after)).answer
        seen += [hit.story.id for hit in answer.hits]
        after = answer.next
    assert seen == whole


def test_pages_of_news_follow_each_other_however_old_they_grow_meanwhile(find: Find, index: Index) -> None:
    query, much_later = "latest on zora quill", make_finder(index, day(400))
    first = find(query, Search(limit=2)).answer
    rest = much_later(query, Search(limit=20, after=first.next))
    assert [*(hit.story.id for hit in first.hits), *result_ids(rest)] == result_ids(find(query, Search(limit=20)))


@pytest.mark.parametrize("after", ["x", "1.", ".x", "-1.x", "1e3.x", "999999999999.x", "１.x", "\ud800.x"])
def test_a_cursor_that_is_none_is_refused_with_a_sentence(find: Find, after: str) -> None:
    with pytest.raises(BadInput, match="not a cursor"):
        find("zora quill", Search(after=after))


@pytest.mark.parametrize("query", ["milo vance", "storm AND tour"])
def test_the_cursor_of_another_question_is_refused(find: Find, query: str) -> None:
    after = find("zora quill", Search(limit=1)).answer.next
    with pytest.raises(BadInput, match="cursor"):
        find(query, Search(limit=1, after=after))
    with pytest.raises(BadInput, match="cursor"):
        find(query, Search(limit=1, after="nonsense"))


def test_nothing_typed_shows_all(find: Find) -> None:
    assert find("").answer.total == 9


def test_the_parts_of_a_score_are_reported_for_each_story(find: Find, index: Index) -> None:
    finding = find("zq divorce")
    why = explain_scores(index, finding)
    assert list(why) == [hit.story.id for hit in finding.answer.hits]
    assert [label for label, _ in why["split"]] == ["Zora Quill", "divorce", "how important and recent its event is"]
    assert [label for label, _ in why["other"]][:1] == ["divorce"]
    assert all(score > 0 for reasons in why.values() for _, score in reasons)
    assert dict(why["split"])["Zora Quill"] > dict(why["seen"])["Zora Quill"]


def test_where_all_is_asked_for_the_parts_add_up_to_the_score(find: Find, index: Index) -> None:
    finding = find("latest on zora quill")
    for hit in finding.answer.hits:
        assert abs(sum(score for _, score in explain_scores(index, finding)[hit.story.id]) - hit.score) < 0.1


def test_a_story_is_found_by_its_url(tmp_path: Path) -> None:
    fill_index(tmp_path, [make_full_story(), make_full_story("loaf")])
    url, id = make_full_story().canonical_url, make_full_story().id
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        ask = make_finder(index, NOON)
        for address in (url, f"{url}?utm_source=letter", url.partition("://")[2]):
            assert result_ids(ask(address)) == [id]
        assert ask(f"{url}-of-nobody").notes == ("No story of this address is stored.",)


def test_a_name_that_two_people_have_is_described_with_how_to_find_one_of_them(find: Find) -> None:
    (note, *_) = find("rowan ellery").notes
    assert note.startswith("'rowan ellery' is the name of 2 people; celebrity:rowan-ellery-")
