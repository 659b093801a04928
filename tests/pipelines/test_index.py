from dataclasses import replace
from datetime import timedelta

from aggregator.config import Config
from pipelines.archive import Archive
from pipelines.index import Index
from pipelines.read import Read
from tests.support.archived_pages import list_stored_stories
from tests.support.pages import FETCHED, TITLE, URL, make_article, make_page
from tests.support.stages import process_page


def test_the_story_is_stored(config: Config) -> None:
    process_page(config, make_page(make_article()), Read, Index)
    assert [(story.url, story.title) for story in list_stored_stories(config)] == [(URL, TITLE)]


def test_later_pipelines_get_the_story_as_it_is_stored(config: Config) -> None:
    page = make_page(make_article())
    process_page(config, page, Archive, Read, Index)
    edited = replace(page, body=page.body.replace(b"eleven", b"twelve"), fetched=FETCHED + timedelta(hours=1))
    assert process_page(config, edited, Archive, Read, Index).read.revision == 2
