import pytest

from aggregator.config import Config
from aggregator.errors import BadGazetteer
from pipelines.people import People
from tests.support.pages import make_article
from tests.support.stages import read_markup


def test_known_people_are_tagged_and_others_are_named(config: Config) -> None:
    story = read_markup(make_article(), People, people_file=config.people_file)
    assert [(person.id, person.role) for person in story.people] == [("mira-solano", "about")]
    assert {mention.text for mention in story.mentions} == {"Mira Solano", "Solano"}
    assert [person.name for person in story.names] == ["Teo Brandt"]


def test_a_stored_story_gets_the_same_tags_without_its_page(config: Config) -> None:
    tagged = read_markup(make_article(), People, people_file=config.people_file)
    assert People(config).retag(read_markup(make_article())) == tagged


def test_a_broken_list_of_people_is_refused_before_the_first_page(config: Config) -> None:
    config.people_file.write_text("[[person", encoding="utf-8")
    with pytest.raises(BadGazetteer):
        People(config)
