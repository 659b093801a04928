"""A crawl drops the pages that were taken down, and cleans its own archive files of those and of no others."""

import asyncio
from contextlib import suppress
from dataclasses import replace

import pytest

from aggregator.drops import MovedAfterTakedown, TakedownRequested
from aggregator.index.audit_log import load_last_correction
from aggregator.index.post_checksums import post_checksums
from aggregator.index.query.visibility import ALL_STORED
from aggregator.index.takedowns import Takedown, save_takedown
from aggregator.model import Fetch
from aggregator.pipeline.archive import runs
from aggregator.pipeline.takedowns.gate import TakedownGate
from aggregator.utils.urls import story_id
from tests.support.archived_pages import FETCHED, make_archived_page, make_replay_config, write_unfinished_file
from tests.support.backends import put_and_group
from tests.support.stories import make_story, unique_body

BAKERY, FERRY = make_archived_page("bakery", "one"), make_archived_page("ferry", "two")
TAKEDOWN = Takedown(BAKERY.url, False, FETCHED, "ada")


def read(page):
    fields = {"url": page.url, "site": page.site, "fetched": page.fetched, "published_precision": "minute"}
    return make_story(story_id(page.url), "News", unique_body(page.url), **fields)


def close(gate, folder, *pages, index_answers=True):
    """End a crawl that has archived these pages, and return the URL and the time of each that is left."""
    path = write_unfinished_file(make_replay_config(folder), *pages)
    gate.close([path], index_answers=index_answers)
    return [(page.url, page.fetched) for page in runs.read_pages(path)]


def test_a_long_crawl_learns_of_a_new_takedown(index, monkeypatch):
    gate = TakedownGate(index)
    save_takedown(index, TAKEDOWN)
    monkeypatch.setattr("aggregator.index.takedowns.REFRESH_S", -1.0)
    asyncio.run(gate.check_page(FERRY))
    with pytest.raises(TakedownRequested):
        asyncio.run(gate.check_page(BAKERY))


def test_an_unchanged_post_is_dropped_at_a_new_url(index):
    save_takedown(index, replace(TAKEDOWN, checksums=tuple(post_checksums(read(BAKERY)))))
    gate = TakedownGate(index)
    gate.check_new_story(read(FERRY))
    with pytest.raises(MovedAfterTakedown):
        gate.check_new_story(replace(read(BAKERY), canonical_url="https://news.example/2026/bakery"))


@pytest.mark.parametrize("index_answers", [True, False])
def test_a_dropped_story_leaves_the_archive_but_an_earlier_page_at_its_url_stays(index, tmp_path, index_answers):
    save_takedown(index, TAKEDOWN)
    gate = TakedownGate(index)
    later = make_archived_page("ferry", "one", minutes=5)
    with pytest.raises(TakedownRequested):
        gate.check_story(replace(read(later), url=BAKERY.url))
    assert close(gate, tmp_path, FERRY, later, BAKERY, index_answers=index_answers) == [(FERRY.url, FERRY.fetched)]


def test_all_pages_of_a_url_that_was_rejected_without_a_time_leave_the_archive(index, tmp_path):
    gate = TakedownGate(index)
    gate.mark_rejected(BAKERY.url)
    assert close(gate, tmp_path, BAKERY, FERRY) == [(FERRY.url, FERRY.fetched)]


def test_of_the_stored_stories_at_rejected_urls_only_those_that_were_taken_down_are_deleted(index):
    save_takedown(index, TAKEDOWN)
    put_and_group(index, [read(BAKERY), read(FERRY)])
    gate = TakedownGate(index)
    for story in (read(BAKERY), replace(read(FERRY), url=BAKERY.url)):
        with suppress(TakedownRequested):
            gate.check_story(story)
    gate.close((), index_answers=True)
    assert [story.url for story in index.scan(ALL_STORED)] == [FERRY.url]
    assert load_last_correction(index)


def test_a_takedown_during_the_crawl_removes_the_other_pages_of_its_story(index, tmp_path):
    gate = TakedownGate(index)
    other_page = make_archived_page("2026/17", "one")
    put_and_group(index, [replace(read(BAKERY), fetches=(Fetch(FETCHED, "", page_url=other_page.url),))])
    save_takedown(index, TAKEDOWN)
    assert close(gate, tmp_path, other_page, FERRY) == [(FERRY.url, FERRY.fetched)]
    assert not list(index.scan(ALL_STORED))


def test_the_takedown_of_a_site_during_the_crawl_spares_the_stories_of_the_projects_other_sites(index):
    gate = TakedownGate(index, list_sites=lambda: ["wire"])
    of_wire = replace(read(FERRY), site="wire", fetches=(Fetch(FETCHED, "", page_site="news"),))
    put_and_group(index, [read(BAKERY), of_wire])
    save_takedown(index, Takedown("news", True, FETCHED, "ada"))
    gate.close((), index_answers=True)
    assert [story.url for story in index.scan(ALL_STORED)] == [FERRY.url]
