"""A category in the feed is good for searching, but only a page's own section makes a story a shopping post."""

import shutil
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from aggregator.index.retag_queue import UPGRADE, RetagTask, add_task
from aggregator.operations.jobs.retag import retag_job
from aggregator.pipeline.reprocess.retag import retag_index
from tests.support import inline_crawl
from tests.support.changing_outlet import ChangingOutlet
from tests.support.history import open_history


@pytest.fixture
def history(tmp_path, small_gazetteer):
    with open_history(tmp_path, ChangingOutlet()) as history:
        yield history


def publish(history, category, section=""):
    post = history.outlet.publish()
    post.category, post.section = category, section
    return post


def crawl(history):
    history.wait(70)
    inline_crawl.crawl(history.config, history.outlet)


def filing(history):
    (story,) = history.stories()
    return story.section, story.promotion


def upgrade(history):
    add_task(history.index, UPGRADE, RetagTask())
    retag_job()(history.index, history.config, datetime.now(UTC))


def retag_all(history):
    retag_index(history.config)


def store_as_0_9_did(history):
    (story,) = history.stories()
    fetches = tuple(replace(fetch, borrowed_section="") for fetch in story.fetches)
    history.index.load([replace(story, fetches=fetches)])
    history.index.refresh()
    assert filing(history)[1] is not None


@pytest.mark.parametrize(
    ("category", "section", "expected"),
    [
        ("Deals", "", ("Deals", None)),
        ("Astrology", "", ("Astrology", None)),
        ("Sponsored", "", ("Sponsored", "sponsored")),
        ("Deals", "Deals", ("Deals", "shopping")),
    ],
)
@pytest.mark.slow
def test_the_verdict_survives_a_recheck_and_retagging(history, category, section, expected):
    post = publish(history, category, section)
    crawl(history)
    assert filing(history) == expected

    history.outlet.drop_from_feed(post)
    history.outlet.edit(post)
    history.wait(6 * 60)
    crawl(history)
    assert history.stories()[0].revision == 2
    assert filing(history) == expected

    upgrade(history)
    assert filing(history) == expected


def test_the_category_of_a_headline_stops_counting_when_the_page_arrives(history):
    post = publish(history, "Deals")
    history.outlet.is_blocking = True
    crawl(history)
    assert filing(history) == ("Deals", "shopping")

    history.outlet.is_blocking = False
    post.category = ""
    history.wait(24 * 60)
    crawl(history)
    assert filing(history) == ("Deals", None)


@pytest.mark.parametrize("retag", [upgrade, retag_all])
@pytest.mark.parametrize("category", ["Deals", "Astrology"])
def test_a_story_that_0_9_hid_is_freed(history, retag, category):
    publish(history, category)
    crawl(history)
    store_as_0_9_did(history)
    retag(history)
    assert filing(history) == (category, None)


def test_a_story_stays_a_promotion_if_its_page_is_no_longer_in_the_archive(history):
    publish(history, "Deals")
    crawl(history)
    store_as_0_9_did(history)
    shutil.rmtree(history.config.archive_dir)
    upgrade(history)
    assert filing(history) == ("Deals", "shopping")
