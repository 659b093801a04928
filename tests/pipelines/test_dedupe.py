from contextlib import closing
from dataclasses import replace
from datetime import timedelta

from aggregator.config import Config
from aggregator.index import open_index
from pipelines.dedupe import Dedupe
from pipelines.index import Index
from pipelines.read import Read
from tests.support.articles import make_article_html
from tests.support.pages import BODY, FETCHED, PARAGRAPHS, make_article, make_page
from tests.support.stages import process_page, read_markup


def test_a_copy_at_another_outlet_is_marked_as_a_duplicate(config: Config) -> None:
    original = make_page(make_article())
    copy = make_page(make_article(BODY.replace("eleven", "11")), "https://quay.example/news/lighthouse")
    copy = replace(copy, site="quay", fetched=FETCHED + timedelta(hours=2))
    other = make_page(make_article_html("Zora Quill opens a bakery"), "https://quay.example/news/bakery")
    ids = [process_page(config, page, Read, Index).read.id for page in (original, copy, other)]
    with closing(open_index(config.index)) as index:
        assert [story.duplicate_of for story in index.get(ids)] == [None, ids[0], None]


def test_the_fingerprint_changes_with_the_text() -> None:
    first = read_markup(make_article(), Dedupe)
    second = read_markup(make_article(BODY.replace("lighthouse", "windmill")), Dedupe)
    assert first.keys != second.keys
    assert first.profile != second.profile


def test_a_body_below_the_minimum_length_gets_only_a_profile() -> None:
    words = len(" ".join(PARAGRAPHS).split())
    assert read_markup(make_article(), Dedupe, duplicate_min_words=words).keys
    story = read_markup(make_article(), Dedupe, duplicate_min_words=words + 1)
    assert story.keys == ()
    assert story.profile
