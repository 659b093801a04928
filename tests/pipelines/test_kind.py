import pytest

from aggregator.drops import SoftError
from pipelines.kind import Kind
from tests.support.pages import TITLE, make_article
from tests.support.stages import read_markup


def test_a_story_gets_its_topic() -> None:
    story = read_markup(make_article().replace(TITLE, "Mira Solano and Teo Brandt are engaged"), Kind)
    assert story.kind == "story"
    assert story.happenings == ("engaged",)


def test_an_error_page_is_dropped() -> None:
    markup = make_article("<p>Sorry, the page that you are looking for could not be found.</p>")
    with pytest.raises(SoftError):
        read_markup(markup.replace(TITLE, "Page not found"), Kind)
