"""Searches in long texts, which have most common words somewhere."""

from collections.abc import Iterator

import pytest

from aggregator.index import Search
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import MILO, ZORA, Find, make_finder, result_ids
from tests.support.stories import make_story

GAP = " The tide came in." * 20 + " "
STORIES = (
    make_story("herbs", "Zora Quill plants herbs", "She read a book about the police in late spring.", people=(ZORA,)),
    make_story("police", "Police wave at Zora Quill", "Greta Mueller saw season three.", people=(ZORA,)),
    make_story("booked", "Zora Quill charged with theft", "She was booked at three, out of season.", people=(ZORA,)),
    make_story("fee", "Zora Quill books a room", "It is your size.", people=(ZORA,)),
    make_story(
        "said",
        "A quiet year",
        f"Zora Quill never wanted a whole town.{GAP}I never wanted the whole town to know.{GAP}A zither fell.{GAP}",
        at=-5000,
    ),
    make_story("scattered", "Town never wanted a zither", "I know the whole story.", at=9),
    make_story("caption", "A boat", "Pictured is Mila Vance.", people=(MILO,)),
    *(make_story(f"milo-{number}", f"Milo Vance runs lap {number}", "He ran.", people=(MILO,)) for number in range(6)),
)
NEWEST = Search(sort="newest", limit=50)


@pytest.fixture(scope="module", params=BACKENDS)
def find(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Find]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield make_finder(index, max(story.time for story in STORIES))


def test_a_loose_synonym_needs_the_headline_and_an_ambiguous_one_the_topic(find: Find) -> None:
    assert set(result_ids(find("zora quill arrested", NEWEST))) == {"police", "booked"}
    assert result_ids(find("zora quill dead", NEWEST)) == []


@pytest.mark.parametrize("text", ["season 3", "Müller", "Greta Müller", '"Greta Müller"'])
def test_numbers_and_umlauts_are_found_spelt_out(find: Find, text: str) -> None:
    assert result_ids(find(text, NEWEST)) == ["police"]


@pytest.mark.parametrize("text", ["never wanted the whole town to know", "never wanted the entire town to know"])
def test_words_in_a_row_put_their_story_and_their_passage_first(find: Find, text: str) -> None:
    hit = find(text, Search(highlighted=True)).response.hits[0]
    assert hit.story.id == "said"
    assert "know" in hit.excerpts[0]


def test_an_old_match_precedes_all_partial_ones_which_are_not_counted(find: Find) -> None:
    first = find("zora quill zither", Search(limit=1))
    second = find("zora quill zither", Search(limit=1, after=first.response.next))
    assert result_ids(first) == ["said"]
    assert [(page.response.total, page.counted.response.total) for page in (first, second)] == [(5, 1)] * 2
    assert result_ids(find("zora quill zither", offers_partial=False)) == ["said"]


def test_one_captions_misprint_does_not_hide_a_persons_stories(find: Find) -> None:
    assert find("mila vance", NEWEST).response.total == 7


@pytest.mark.parametrize("form", ["{}", '"{}"', 'celebrity:"{}"'])
def test_a_list_of_a_hundred_names_is_not_cut(find: Find, form: str) -> None:
    result = find(" OR ".join(map(form.format, ["Ada Thornby"] * 99 + ["Zora Quill"])))
    assert result.notes == ()
    assert "herbs" in result_ids(result)


def test_a_contraction_finds_no_word_with_the_stem_of_its_letters(find: Find) -> None:
    assert result_ids(find("you're", NEWEST)) == []
