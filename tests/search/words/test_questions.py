"""Questions ask for a happening, and ordinary searches don't."""

import random
from collections.abc import Iterator

import pytest

from aggregator.errors import BadInput
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.index import Index, Search
from aggregator.index.query.nodes import Exact
from aggregator.search.names.lookup import build_filters
from aggregator.search.words.questions import find_question
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import MILO, ZORA, make_finder, result_ids
from tests.support.stories import day, make_story

STORIES = (
    make_story("divorce", "Zora Quill files for divorce from her husband", at=19, people=(ZORA,)),
    make_story("earlier", "Milo Vance and his wife split after six years", at=2, people=(MILO,)),
    make_story("suit", "Zora Quill is sued by her gardener", "He broke up her fence.", at=18, people=(ZORA,)),
    make_story("aside", "Old sailor goes fishing years after they broke up", at=12, people=()),
    make_story("trial", "Milo Vance goes on trial in Ober", at=17, people=(MILO,)),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("who broke up", "split"),
        ("Which celebrities are getting divorced?", "split"),
        ("Who’s expecting", "pregnant"),
        ("did anyone die", "death"),
        ("who is being sued", "lawsuit"),
        ("new babies", "birth"),
        ("latest celebrity weddings", "married"),
        ("new couples", "dating"),
        ("divorce", None),
        ("wedding dress", None),
        ("who broke the vase", None),
        ("babies on planes", None),
        ("couples", None),
        ("who", None),
    ],
)
def test_only_a_whole_question_asks_for_a_happening(text: str, kind: str | None) -> None:
    question = find_question(text.split())
    assert (question and question.kind) == kind


def test_any_words_give_a_known_happening_or_none(rng: random.Random) -> None:
    words = ["who", "is", "new", "broke", "up", "babies", "legal", "trouble", "(", "’", "", "死", "\ud800"]
    questions = [
        find_question(rng.choices(words, k=rng.randint(0, 4)), has_name=rng.random() < 0.5) for _ in range(2000)
    ]
    assert any(questions)
    assert all(question.kind in HAPPENINGS and all(question.terms) for question in questions if question)


def test_a_filter_takes_only_known_happenings() -> None:
    assert list(build_filters({"happening": ["Split"]})) == [Exact("happening", "split")]
    with pytest.raises(BadInput, match="Unknown happening 'gossip'"):
        list(build_filters({"happening": ["gossip"]}))


def test_a_question_finds_recent_news_first_and_no_partial_matches(index: Index) -> None:
    result = make_finder(index, day(21))("who broke up?")
    assert result_ids(result) == ["divorce", "earlier", "aside"]
    assert "Filtered by the topic “Breakup talk” (happening:split)" in result.notes[0]


@pytest.mark.parametrize(
    ("query", "ids"),
    [
        ("who broke up in the last 7 days", ["divorce"]),
        ("zora quill legal trouble", ["suit"]),
        ("is milo vance in legal trouble", ["trial"]),
        ("latest on zora quill's marriage trouble", ["divorce"]),
        ('"broke up"', ["suit", "aside"]),
    ],
)
def test_a_question_takes_a_name_or_a_time(index: Index, query: str, ids: list[str]) -> None:
    assert result_ids(make_finder(index, day(21))(query, Search(sort="newest"))) == ids
