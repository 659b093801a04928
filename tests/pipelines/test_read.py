import pytest

from aggregator.config import Config
from aggregator.drops import Gone
from aggregator.model import Headline
from pipelines.read import Read
from tests.support.pages import PARAGRAPHS, TITLE, make_article, make_page
from tests.support.stages import process_page


def test_the_item_gets_the_story_from_the_read_stages(config: Config) -> None:
    story = process_page(config, make_page(make_article()), Read).read
    assert story.title == TITLE
    assert [person.name for person in story.people] == ["Mira Solano"]


@pytest.mark.parametrize("status", [404, 410])
def test_a_missing_page_is_dropped(config: Config, status: int) -> None:
    with pytest.raises(Gone):
        process_page(config, make_page("<h1>Not found</h1>", status=status), Read)


def test_a_whole_story_with_a_wrong_status_is_kept(config: Config) -> None:
    head = '<meta property="article:published_time" content="2026-11-20T10:00:00Z">'
    page = make_page(make_article(head=head), status=404, headline=Headline(TITLE))
    assert process_page(config, page, Read).read.body == "\n\n".join(PARAGRAPHS)
