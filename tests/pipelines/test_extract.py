import pytest

from aggregator.drops import NoIndex
from tests.support.pages import PARAGRAPHS, TITLE, make_article
from tests.support.stages import read_markup


def test_the_title_the_author_and_the_body_are_extracted() -> None:
    story = read_markup(make_article(head='<meta name="author" content="Ada Lind">'))
    assert story.title == TITLE
    assert story.authors == ("Ada Lind",)
    assert story.body == "\n\n".join(PARAGRAPHS)


def test_noindex_is_obeyed_only_with_its_setting() -> None:
    markup = make_article(head='<meta name="robots" content="noindex">')
    assert read_markup(markup).title == TITLE
    with pytest.raises(NoIndex):
        read_markup(markup, obey_noindex=True)
