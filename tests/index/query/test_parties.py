"""On every backend, a topic that is combined with a person means that person's own happening."""

from collections.abc import Iterator

import pytest

from aggregator.index import Index, Search
from aggregator.index.query.nodes import And, Exact, Node, Not, Or
from aggregator.model import Mention, Story
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import MILO, ZORA, make_finder, result_ids
from tests.support.stories import day, make_story

ABOUT_ZORA, DEATH = Exact("about", ZORA.id), Exact("happening", "death")


def make_story_with_mentions(story_id: str, title: str, at: int = 1) -> Story:
    people = tuple(person for person in (ZORA, MILO) if person.name in title)
    starts = [(person, title.index(person.name)) for person in people]
    mentions = tuple(
        Mention(person.id, "title", start, start + len(person.name), person.name, "name", 1) for person, start in starts
    )
    return make_story(story_id, title, at=at, people=people, mentions=mentions)


STORIES = (
    make_story_with_mentions("father", "Zora Quill's father dies at 90", at=19),
    make_story_with_mentions("milo", "Milo Vance dies at 70", at=17),
    make_story_with_mentions("tribute", "Zora Quill breaks silence on Milo Vance's death", at=18),
    make_story_with_mentions("intruder", "Man arrested outside Zora Quill concert", at=19),
    make_story_with_mentions("suit", "Zora Quill is sued by her gardener"),
)


@pytest.fixture(scope="module", params=BACKENDS)
def index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


@pytest.mark.parametrize(
    ("query", "ids"),
    [
        (DEATH, "father milo tribute"),
        (And((ABOUT_ZORA, DEATH)), ""),
        (And((Exact("celebrity", MILO.id), DEATH)), "milo tribute"),
        (And((Or((ABOUT_ZORA, Exact("celebrity", MILO.id))), DEATH)), "milo tribute"),
        (And((ABOUT_ZORA, Or((DEATH, Exact("happening", "law"))))), "suit"),
        (And((ABOUT_ZORA, Not(DEATH))), "intruder suit"),
        (And((Not(ABOUT_ZORA), DEATH)), "milo"),
        (Or((ABOUT_ZORA, DEATH)), "father intruder milo suit tribute"),
    ],
)
def test_a_topic_with_a_person_finds_only_their_happenings(index: Index, query: Node, ids: str) -> None:
    assert sorted(hit.story.id for hit in index.search(Search(query)).hits) == ids.split()


def test_who_died_puts_the_news_of_a_death_first(index: Index) -> None:
    assert result_ids(make_finder(index, day(21))("who died"))[0] == "milo"


def test_a_persons_legal_trouble_is_not_somebody_elses_arrest(index: Index) -> None:
    assert result_ids(make_finder(index, day(21))("Zora Quill legal trouble")) == ["suit"]
