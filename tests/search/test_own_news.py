"""A person's own news are the stories whose headline names them."""

from contextlib import closing
from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.search.context import SearchContext
from aggregator.search.own_news import find_own_stories
from tests.support.backends import BACKENDS, temporary_index
from tests.support.past_year import HER, make_event
from tests.support.stories import make_named_person
from tests.support.web import NOW

PERSON = make_named_person(HER)
ENTRY = Entry.of(PERSON.id, HER, (), fame=2)


@pytest.fixture(params=BACKENDS)
def index(request, tmp_path):
    with temporary_index(request, tmp_path) as address, closing(open_index(address)) as index:
        yield index


def store_news(index, pattern):
    """Store a story for each flag, the newest first. It is her news if true, and else that of her sister."""
    stories = []
    for number, is_own in enumerate(pattern):
        (story,) = make_event("2026-11-19", f"{HER if is_own else 'Petra Merrowick'} bakes loaf {number}")
        stories.append(replace(story, people=(PERSON,), published=story.published - timedelta(minutes=number)))
    index.load(stories)
    index.refresh()
    own_ids = [story.id for story, is_own in zip(stories, pattern, strict=True) if is_own]
    return SearchContext(Config.load(), index, Gazetteer.of([ENTRY], []), lambda: NOW), own_ids


@pytest.mark.parametrize("limit", [1, 3, 10])
def test_pages_are_full_and_have_each_story_once_however_many_headlines_name_a_relative(index, rng, limit):
    context, own_ids = store_news(index, [False] * 15 + [rng.random() < 0.3 for _ in range(60)] + [True])
    pages = [find_own_stories(context, ENTRY.person, limit).response]
    while pages[-1].next and len(pages) <= len(own_ids):
        pages.append(find_own_stories(context, ENTRY.person, limit, pages[-1].next).response)
    assert [hit.story.id for page in pages for hit in page.hits] == own_ids
    assert {len(page.hits) for page in pages[:-1]} == {limit}
    assert pages[0].total >= len(own_ids)


def test_the_total_of_a_single_page_is_exact(index):
    context, _ = store_news(index, [False, True, False])
    assert find_own_stories(context, ENTRY.person, 10).response.total == 1


def test_a_note_counts_the_mentions_if_only_a_relative_is_in_the_headlines(index):
    context, _ = store_news(index, [False] * 5)
    result = find_own_stories(context, ENTRY.person, 2)
    assert (result.response.hits, result.response.total) == ((), 0)
    assert "5 stories" in result.notes[0]
