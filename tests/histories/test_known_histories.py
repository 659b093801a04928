"""Histories that random ones reach rarely or never. `History` checks the promises after each crawl."""

import json
from contextlib import nullcontext
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.digest.editing.edits import load_edits, update_edits
from aggregator.index import forwarding
from aggregator.index.pagelog import story_at
from aggregator.operations.importing.importer import import_files
from aggregator.operations.retention import apply_retention
from aggregator.pipeline.archive import runs
from aggregator.pipeline.exporting.exports import csv_lines, story_to_dict
from tests.support import inline_crawl
from tests.support.backends import temporary_server_index
from tests.support.changing_outlet import ChangingOutlet
from tests.support.history import START, open_history


@pytest.fixture
def outlet():
    return ChangingOutlet()


@pytest.fixture
def history(tmp_path, outlet, small_gazetteer):
    with open_history(tmp_path, outlet) as history:
        yield history


def rewrite(outlet, post, url=""):
    """Replace a post with other news of the same date. The outlet counts that as another post."""
    successor = outlet.publish(url=url)
    successor.news = successor.title = "Odessa Quill dies at 81"
    successor.published = post.published
    outlet.delete(post, successor)
    return successor


@pytest.mark.parametrize(("gap", "is_renamed"), [(7, False), (0, False), (0, True)])
@pytest.mark.slow
def test_a_post_that_redirects_to_another_stays_and_is_marked_as_removed(history, outlet, gap, is_renamed):
    deleted = outlet.publish()
    history.wait(gap)
    target = outlet.publish()
    history.crawl(5)
    outlet.delete(deleted, target)
    if is_renamed:
        outlet.rename(target)
    history.crawl(70, is_reversed=True)
    history.crawl(370)
    assert history.stories(deleted)[0].removed
    history.rebuild()


@pytest.mark.parametrize("outlet", [ChangingOutlet(), ChangingOutlet(has_summaries=False)])
def test_a_blocked_post_that_leaves_the_feed_is_not_edited(history, outlet):
    outlet.is_blocking = True
    posts = outlet.publish(), outlet.publish()
    history.crawl(5)
    for post in posts:
        outlet.drop_from_feed(post)
    history.crawl()
    assert len(history.stories()) == 2


@pytest.mark.parametrize("keeps_url", [True, False])
def test_hiding_a_report_does_not_hide_the_news_that_replaces_it(history, outlet, keeps_url):
    post = outlet.publish()
    history.crawl(5)
    history.hide(post)
    successor = rewrite(outlet, post, post.urls[0] if keeps_url else "")
    history.crawl()
    history.replay()
    assert not history.stories(successor)[0].is_hidden


@pytest.mark.parametrize("writes", range(1, 9))
@pytest.mark.slow
def test_a_merge_may_be_interrupted_after_any_write(history, outlet, writes):
    post = outlet.publish()
    history.crawl(5)
    outlet.rename(post)
    history.crawl(5, writes=writes)
    assert [story.revision for story in history.stories()] == [2]


@pytest.fixture
def second_story(history, outlet):
    """That of a rewrite at a new URL. The next crawl sees the redirect, and merges it into the first."""
    post = outlet.publish()
    history.crawl(5)
    successor = rewrite(outlet, post)
    history.crawl(20)
    history.wait(20)
    return history.stories(successor)[0]


def test_alerts_and_the_edits_of_a_digest_follow_a_merge(history, outlet, second_story):
    sent, id = history.alerts(), second_story.id
    assert sent[-1].story == id
    update_edits(history.index, START.date(), lambda edits: edits.pin(id).with_headline(id, id))
    inline_crawl.crawl(history.config, outlet)
    (merged,) = history.stories()
    edits = load_edits(history.index, START.date())
    assert history.index.get([id]) == (merged,)
    assert (edits.pinned, edits.headlines) == ((merged.id,), {merged.id: merged.id})
    assert history.alerts() == sent


def test_a_correction_follows_a_merge_and_can_be_undone(history, outlet, second_story):
    history.hide(outlet.posts[1])
    inline_crawl.crawl(history.config, outlet)
    assert [story.is_hidden for story in history.stories()] == [True]
    history.undo(outlet.posts[1])
    assert [story.is_hidden for story in history.stories()] == [False]


def test_the_other_ids_of_a_story_expire_with_it(history, outlet, second_story):
    inline_crawl.crawl(history.config, outlet)
    assert history.index.list_entries(forwarding.KIND)
    config = history.config.model_copy(update={"index_months": 1})
    apply_retention(history.index, config, datetime.now(UTC) + timedelta(days=60))
    assert not history.index.list_entries(forwarding.KIND)


def test_a_table_with_both_stories_of_a_url_can_be_imported_in_any_order(history, outlet):
    post = outlet.publish()
    history.crawl(70)
    successor = outlet.reuse_url(post)
    history.crawl(5)
    outlet.redate(successor)
    history.crawl()
    stories, file = history.stories(), history.folder / "export.csv"
    file.write_text("".join(csv_lines(reversed(stories))), encoding="utf-8")
    history.import_file(file)
    history.index.delete([story.id for story in stories])
    list(import_files(history.index, history.config, [file]))
    assert [(story.id, story.title) for story in history.stories()] == [(story.id, story.title) for story in stories]


def test_an_edited_export_changes_its_story_without_blaming_the_outlet(history, outlet):
    post = outlet.publish()
    history.crawl(5)
    record, file = story_to_dict(history.stories()[0]), history.folder / "edited.json"
    copied_row = record | {"canonical_url": "https://other.example/news/a-quiet-day", "title": outlet.publish().title}
    file.write_text(json.dumps([record | {"title": f"{post.title} at last"}, copied_row]))
    list(import_files(history.index, history.config, [file]))
    assert [edit.kind for edit in history.stories(post)[0].edits] == ["unverified"]
    assert len(history.stories()) == 2


def test_the_old_date_of_a_new_entry_holds_if_its_page_has_none(history, outlet):
    outlet.publish()
    history.crawl(5)
    old = outlet.publish()
    old.published -= timedelta(days=900)
    outlet.prints_dates = False
    history.crawl(20)
    assert history.stories(old)[0].published == old.published
    assert len(history.alerts()) == 1


def test_a_replay_knows_which_posts_were_listed_at_once_in_any_order_of_the_archive(history, outlet, monkeypatch):
    target, deleted = outlet.publish(), outlet.publish()
    history.crawl(5)
    outlet.delete(deleted, target)
    history.crawl()
    read_records = runs.read_records

    def read_latest_first(path, **options):
        return iter(sorted(read_records(path, **options), key=lambda record: record.page.fetched, reverse=True))

    monkeypatch.setattr(runs, "read_records", read_latest_first)
    history.rebuild()


@pytest.mark.parametrize("backend", ["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)])
def test_a_url_with_two_imported_stories_leads_to_the_newer_and_a_takedown_removes_both(
    request, tmp_path, outlet, small_gazetteer, backend
):
    server = nullcontext("") if backend == "embedded" else temporary_server_index(request.getfixturevalue(backend))
    with server as address, open_history(tmp_path, outlet, address) as history:
        post, other = outlet.publish(), outlet.publish()
        history.crawl(70)
        successor = outlet.reuse_url(post)
        history.crawl(5)
        history.index.delete_pages([record.url for record in history.index.scan_pages(None)])
        assert story_at(post.urls[0], history.index).title == successor.title
        history.update_record(successor)
        assert [story.title for story in history.stories(post)] == [post.title]
        history.forget(post)
        assert [story.title for story in history.stories()] == [other.title]


@pytest.mark.parametrize("position", [0, 1])
def test_a_takedown_does_not_follow_a_redirect_to_another_post(history, outlet, position):
    deleted, target = outlet.publish(), outlet.publish()
    history.crawl(5)
    outlet.rename(deleted)
    history.crawl()
    outlet.delete(deleted, target)
    history.crawl(370)
    history.forget(outlet.posts[position])
