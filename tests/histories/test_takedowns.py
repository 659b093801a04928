"""A takedown removes its own story and no other, although stories move and their URLs are reused."""

import shutil
from contextlib import nullcontext
from dataclasses import replace
from datetime import UTC, datetime
from unittest.mock import patch

import pytest

from aggregator.index.post_checksums import post_checksums
from aggregator.index.takedowns import Takedown, lift_takedown
from aggregator.operations.importing.importer import import_files
from aggregator.operations.takedown.forget import take_down
from aggregator.operations.takedown.unfinished import list_abandoned
from aggregator.pipeline.archive import runs
from aggregator.pipeline.takedowns.target import unblock_pages
from aggregator.runs import replay
from aggregator.utils.url_paths import page_slug
from aggregator.utils.urls import canonical
from tests.support import inline_crawl
from tests.support.backends import temporary_server_index
from tests.support.backfilled_pages import backfill_outlet
from tests.support.changing_outlet import HOME, ChangingOutlet
from tests.support.history import open_history
from tests.support.stories import make_story

NAMES = ("Odessa Quill", "Barnaby Thorne", "Ines Calloway")


@pytest.fixture
def history(request, tmp_path, small_gazetteer):
    is_on_server = getattr(request, "param", "") == "elasticsearch"
    server = temporary_server_index(request.getfixturevalue("elasticsearch")) if is_on_server else nullcontext("")
    with server as address, open_history(tmp_path, ChangingOutlet(), address) as history:
        yield history


def play(history, steps):
    """Returns the posts. "new" publishes one at the first URL, and "move" renames the latest."""
    outlet = history.outlet
    posts = [outlet.publish()]
    crawl(history)
    for step in steps.split():
        if step == "move":
            outlet.rename(posts[-1])
        elif step == "block":
            outlet.is_blocking = not outlet.is_blocking
            continue
        else:
            reuse = outlet.reuse_old_url if len(posts[-1].urls) > 1 else outlet.reuse_url
            posts.append(reuse(posts[-1], NAMES[len(posts)]))
        crawl(history)
    return posts


def crawl(history):
    history.wait(5)
    inline_crawl.crawl(history.config, history.outlet)
    history.wait(370)


def take_down_url(history, url):
    return take_down(history.config, history.index, Takedown(canonical(url), False, datetime.now(UTC), "editor"))


def stored_posts(history):
    return {history.outlet.find_post(story.title) for story in history.stories()}


@pytest.mark.parametrize(
    ("steps", "position"),
    [
        ("move new", 0),
        ("new move", 1),
        ("move new move", 1),
        ("move new move new", 1),
        ("move new move new move", 2),
        ("move block new block move", 0),
        ("block new block move", 1),
    ],
)
@pytest.mark.slow
def test_a_moved_story_goes_and_those_that_shared_its_url_stay(history, steps, position):
    history.forget(play(history, steps)[position])


@pytest.mark.elasticsearch
@pytest.mark.parametrize("history", ["elasticsearch"], indirect=True)
def test_the_middle_one_of_three_stories_at_a_url_goes_on_elasticsearch(history):
    history.forget(play(history, "move new move new")[1])


def describe_remains(history):
    pages = [page for path in runs.walk_files(history.config.archive_dir) for page in runs.read_pages(path)]
    logged_urls = {record.url for record in history.index.scan_pages(None)}
    return stored_posts(history), sorted((page.url, page.fetched) for page in pages), logged_urls


@pytest.mark.parametrize("steps", ["move new move", "move new move new move", "move block new block move"])
@pytest.mark.slow
def test_several_urls_at_once_remove_the_same_as_one_after_the_other(history, rng, steps):
    posts = play(history, steps)
    all_urls = sorted({*post.urls for post in posts})
    for urls in ([post.urls[-1] for post in posts[:2]], *(rng.sample(all_urls, 2) for _ in range(3))):
        with history.branch() as together, history.branch() as apart:
            takedowns = [Takedown(canonical(url), False, datetime.now(UTC), "editor") for url in urls]
            result = take_down(together.config, together.index, *takedowns)
            for url in urls:
                take_down_url(apart, url)
            assert describe_remains(together) == describe_remains(apart), urls
            assert result.not_found == ()


def test_a_takedown_that_waits_for_another_at_its_url_is_on_record_after_a_kill(history):
    posts = play(history, "move new move")
    takedowns = [Takedown(canonical(post.urls[-1]), False, datetime.now(UTC), "editor") for post in posts]
    with patch("aggregator.operations.takedown.forget._clean_index", side_effect=SystemExit), pytest.raises(SystemExit):
        take_down(history.config, history.index, *takedowns)
    assert len(list_abandoned(history.index, datetime.now(UTC))) == 2
    take_down(history.config, history.index, *takedowns)
    assert describe_remains(history)[:2] == (set(), [])


@pytest.mark.parametrize(("steps", "position"), [("move new", 0), ("new move", 1)])
def test_old_archive_files_do_not_bring_it_back(history, tmp_path, steps, position):
    posts = play(history, steps)
    backup = shutil.copytree(history.config.archive_dir, tmp_path / "backup")
    take_down_url(history, posts[position].urls[-1])
    shutil.copytree(backup, history.config.archive_dir, dirs_exist_ok=True)
    replay(history.config, runs.list_files(history.config.archive_dir, runs.DONE))
    assert stored_posts(history) == {posts[1 - position]}
    assert take_down_url(history, posts[position].urls[-1]).pages == 0


def test_an_export_from_before_the_move_does_not_bring_it_back(history):
    (moved,) = play(history, "")
    export = history.export()
    history.outlet.rename(moved)
    crawl(history)
    successor = history.outlet.reuse_old_url(moved, NAMES[1])
    crawl(history)
    take_down_url(history, moved.urls[-1])
    errors = [step.error for step in import_files(history.index, history.config, [export]) if step.error]
    assert "was taken down" in errors[0]
    assert stored_posts(history) == {successor}


def test_a_post_stays_down_under_a_new_headline_and_url_without_an_id_in_the_feed(history):
    (post,) = play(history, "")
    assert not any(fetch.feed_id for story in history.stories() for fetch in story.fetches)
    take_down_url(history, post.urls[-1])
    history.outlet.retitle(post)
    history.outlet.rename(post)
    crawl(history)
    assert describe_remains(history)[:2] == (set(), [])


def test_the_story_that_took_the_old_url_is_still_crawled(history):
    moved, successor = play(history, "move new")
    take_down_url(history, moved.urls[-1])
    history.outlet.retitle(successor)
    crawl(history)
    assert [story.title for story in history.stories()] == [successor.title]


def test_a_later_story_that_gets_the_freed_id_survives_a_repetition(history):
    moved, successor = play(history, "move new")
    take_down_url(history, moved.urls[-1])
    third = history.outlet.reuse_url(successor, NAMES[2])
    crawl(history)
    take_down_url(history, moved.urls[-1])
    assert stored_posts(history) == {successor, third}


def test_an_old_url_spares_the_earlier_story_at_the_current_one(history):
    outlet = history.outlet
    earlier = outlet.publish()
    history.wait(180)
    target = outlet.publish(NAMES[1])
    crawl(history)
    outlet.delete(earlier)
    outlet.move(target, earlier.urls[0])
    crawl(history)
    take_down_url(history, target.urls[0])
    for _ in range(2):
        crawl(history)
        replay(history.config, runs.list_files(history.config.archive_dir, runs.DONE))
        assert stored_posts(history) == {earlier}
    unblock_pages(history.index, lift_takedown(history.index, canonical(target.urls[0]), datetime.now(UTC), "", ""))
    crawl(history)
    assert stored_posts(history) == {earlier, target}


def test_a_story_that_later_redirects_to_a_taken_down_one_stays(history):
    target, other = history.outlet.publish(), history.outlet.publish(NAMES[1])
    crawl(history)
    take_down_url(history, target.urls[0])
    history.outlet.delete(other, target)
    crawl(history)
    assert stored_posts(history) == {other}


@pytest.mark.parametrize("steps", ["", "new", "move"])
def test_a_takedown_by_a_new_url_removes_the_story_when_a_crawl_sees_the_move(history, steps):
    *others, moved = play(history, steps)
    history.check()
    history.outlet.move(moved, f"{HOME}/people/at-home/")
    assert take_down_url(history, moved.urls[-1]).stories == 0
    history.wait(24 * 60)
    crawl(history)
    assert stored_posts(history) == set(others)
    assert not any(alert.title.startswith(moved.news) for alert in history.alerts())

    replay(history.config, runs.list_files(history.config.archive_dir, runs.DONE))
    assert stored_posts(history) == set(others)
    assert take_down_url(history, moved.urls[-1]).pages == 0


def take_down_and_move(history, slug=""):
    (post,) = play(history, "")
    for _ in range(2):  # the second try finds no story
        take_down_url(history, post.urls[0])
    history.outlet.move(post, f"{HOME}/stars/{slug or page_slug(canonical(post.urls[0]))}/")
    return post


@pytest.mark.slow
@pytest.mark.parametrize(("slug", "prints_dates"), [("", True), ("", False), ("a-quite-different-slug", True)])
def test_a_backfill_keeps_a_story_out_that_has_moved_since_its_takedown(history, slug, prints_dates):
    history.outlet.prints_dates = prints_dates
    post = take_down_and_move(history, slug)
    history.wait(30 * 24 * 60)
    backfill_outlet(history.config, history.outlet, post.published.replace(year=2000))
    assert not history.stories()
    assert not [page for path in runs.walk_files(history.config.archive_dir) for page in runs.read_pages(path)]


@pytest.mark.slow
def test_another_story_may_take_the_new_url_of_a_story_that_was_taken_down(history):
    post = take_down_and_move(history)
    crawl(history)
    assert not history.stories()
    successor = history.outlet.reuse_url(post, NAMES[1])
    crawl(history)
    assert stored_posts(history) == {successor}


@pytest.mark.slow
def test_a_lifted_takedown_lets_its_story_in_at_the_new_url(history):
    post = take_down_and_move(history)
    crawl(history)
    unblock_pages(history.index, lift_takedown(history.index, canonical(post.urls[0]), datetime.now(UTC), "editor", ""))
    crawl(history)
    assert stored_posts(history) == {post}


def test_stories_share_a_checksum_only_with_the_same_site_text_and_day(rng):
    def draw():
        return replace(
            make_story(),
            body="She has opened a bakery.",
            site=rng.choice("ab"),
            text_hash=rng.choice("ab"),
            canonical_url=f"{HOME}/{rng.choice('ab')}/news-of-the-day-{rng.choice('ab')}",
            published=datetime(2026, 3, rng.choice((1, 2)), rng.choice((8, 9)), tzinfo=UTC),
            published_precision="minute",
        )

    for _ in range(200):
        one, other = draw(), draw()
        is_alike = len({(story.site, story.text_hash, story.published.day) for story in (one, other)}) == 1
        has_clue = one.published == other.published or one.canonical_url[-1] == other.canonical_url[-1]
        assert bool(post_checksums(one) & post_checksums(other)) == (is_alike and has_clue)
