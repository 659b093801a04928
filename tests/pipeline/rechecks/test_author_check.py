"""A recheck that finds no author keeps the stored one, and a replay can take back a wrong one."""

import asyncio
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from unittest.mock import AsyncMock, Mock

import pytest

from aggregator.pipeline.items.item import Item
from aggregator.pipeline.rechecks.edit_check import EditChecker
from aggregator.reading import Reading
from aggregator.reading.extract import extract
from aggregator.revisions.merge import merge_story
from tests.support.pages import FETCHED, TITLE, make_article, make_page

BYLINE = "<p class='byline'>By <a rel='author' href='/author/nell/'>Nell Catterick</a></p>"


def make_fetch(hour, byline=""):
    return replace(make_page(make_article(before=byline)), fetched=FETCHED + timedelta(hours=hour))


def read(page):
    return extract(Reading.open(page))


@pytest.fixture
def process(monkeypatch):
    """Archive pages, and merge them into a stored story one after the other."""
    archive = {}
    monkeypatch.setattr(
        "aggregator.pipeline.rechecks.author_check.find_story_page", lambda _, story, at: archive.get(at)
    )

    def process(*pages, stored=None):
        for page in pages:
            archive[page.fetched] = page
            index = Mock(get=Mock(return_value=[stored]))
            checker = EditChecker(index, Mock(read=AsyncMock(side_effect=read)), Path(), Mock())
            stored = merge_story(stored, asyncio.run(checker.check(replace(Item.of(page), story=read(page)))))
        return stored

    return process


def test_rechecks_and_their_replay_keep_the_stored_authors(process):
    pages = make_fetch(0, BYLINE), make_fetch(1), make_fetch(6)
    first = process(pages[0])
    for story in (process(*pages), process(*pages, *pages)):
        assert story.authors == ("Nell Catterick",)
        assert (story.byline, story.author_urls) == (first.byline, first.author_urls)


def test_a_recheck_stores_another_author(process):
    assert process(make_fetch(0, BYLINE), make_fetch(1, "<p>By Ida Falk</p>")).authors == ("Ida Falk",)


@pytest.mark.parametrize("byline", [TITLE, "Mira Solano Was Told to Sail", None])
def test_a_recheck_clears_an_author_who_came_from_a_headline(process, byline):
    stored = replace(process(make_fetch(0)), authors=("Mira Solano",), byline=byline)
    assert process(make_fetch(1), stored=stored).authors == ()


@pytest.mark.parametrize("hours", [[0], [0, 1, 6]])
def test_a_replay_clears_an_author_whom_no_page_gives(process, hours):
    pages = list(map(make_fetch, hours))
    stored = replace(process(*pages), authors=("Ivo Penhale",), byline="Ivo Penhale")
    assert process(*pages, stored=stored).authors == ()
