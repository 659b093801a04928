"""Threads on every backend: building, merging, correcting, and recovering from a kill."""

from contextlib import closing
from dataclasses import replace

import pytest

from aggregator.clusters.dedupe import clusterer
from aggregator.clusters.dedupe.thread_writer import PROGRESS
from aggregator.errors import BadInput
from aggregator.index import open_index
from aggregator.index.embedded.assignments import SqliteAssignments
from aggregator.index.query.nodes import Everything, Exact
from aggregator.index.thread_corrections import NEW, merge_threads, move_event
from aggregator.search.threads import find_threads, get_thread
from tests.support.backends import BACKENDS, put_and_group, temporary_index
from tests.support.threads import DIVORCE, get_threads, make_thread_stories, make_thread_story
from tests.support.watches import Killed


@pytest.fixture(params=BACKENDS)
def index(request, tmp_path):
    """An empty index on each backend."""
    with temporary_index(request, tmp_path) as address, closing(open_index(address)) as index:
        yield index


def list_thread_members(threads, story):
    return {id for id, thread in threads.items() if thread and thread == threads[story]}


def assert_divorce_and_lawsuit(threads):
    assert list_thread_members(threads, "divorce0") == {"harbourpost", "whisper", *(f"divorce{n}" for n in range(6))}
    assert list_thread_members(threads, "lawsuit0") == {"lawsuit0", "lawsuit1"}
    assert threads["alone0"] is None
    assert threads["alone1"] is None


def make_two_threads():
    """Return the stories of two threads about the same divorce, and a new story that links them."""
    rows = (("old", -90, "small"), ("small", 0, "small"), *((f"large{n}", n, "large") for n in range(1, 4)))
    stories = [
        make_thread_story(key, at, *DIVORCE[n][1:], cluster=key, thread=thread)
        for n, (key, at, thread) in enumerate(rows)
    ]
    return stories, make_thread_story("new", 4, *DIVORCE[5][1:])


def load_threaded(index, stories):
    index.put_entry(PROGRESS, PROGRESS, {}, None)
    index.load(stories)


def test_a_divorce_and_a_lawsuit_of_one_person_are_two_threads_with_stable_ids(index):
    stories = make_thread_stories()
    put_and_group(index, stories[:8])
    early = get_threads(index, stories[:8])
    put_and_group(index, stories[8:])
    threads = get_threads(index, stories)
    assert_divorce_and_lawsuit(threads)
    assert threads["divorce5"] == early["divorce0"]
    assert {story.id for story in index.scan(Exact("thread", threads["lawsuit0"]))} == {"lawsuit0", "lawsuit1"}
    assert [thread.size for thread in find_threads(index, Everything(), 5)] == [8, 2]


def test_an_import_is_threaded_in_order_of_publication(index):
    stories = make_thread_stories()
    put_and_group(index, [replace(story, first_seen=stories[-1].first_seen) for story in reversed(stories)])
    assert_divorce_and_lawsuit(get_threads(index, stories))


def test_stories_that_were_stored_without_threads_get_them_and_keep_their_events(index):
    stories = [
        replace(story, cluster=story.id if story.site == "tattle" else "divorce0") for story in make_thread_stories()
    ]
    index.load(stories)
    index.refresh()
    assert_divorce_and_lawsuit(get_threads(index, stories))
    assert [story.cluster for story in index.get([story.id for story in stories])] == [s.cluster for s in stories]


def test_a_merge_moves_old_stories_too_and_the_old_id_leads_to_the_thread(index):
    stories, new = make_two_threads()
    load_threaded(index, stories)
    put_and_group(index, [new, make_thread_story("newer", 5, *DIVORCE[3][1:], site="whisper")])
    assert set(get_threads(index, stories).values()) == {"large"}
    assert get_thread(index, "small").id == "large"


def test_corrections_outlast_later_stories(index):
    stories = make_thread_stories()
    put_and_group(index, stories[:-2])
    divorce = get_threads(index, stories[:1])["divorce0"]
    assert move_event(index, "divorce3", None) is None
    assert move_event(index, "alone0", divorce) == divorce
    new_thread = move_event(index, "divorce2", NEW)
    put_and_group(index, [make_thread_story("again", 24.1, *DIVORCE[3][1:], site="whisper"), *stories[-2:]])
    threads = get_threads(index, stories)
    assert index.get(["again"])[0].cluster == "divorce3"
    assert threads["divorce3"] is None
    assert threads["alone0"] == divorce
    assert threads["divorce2"] == new_thread
    assert new_thread != divorce
    assert threads["divorce1"] == divorce

    assert merge_threads(index, new_thread, divorce) == divorce
    assert get_thread(index, new_thread).id == divorce
    assert get_threads(index, stories)["divorce2"] == divorce
    with pytest.raises(BadInput, match="no thread 'nowhere'"):
        move_event(index, "alone1", "nowhere")
    with pytest.raises(BadInput, match="no event 'nothing'"):
        move_event(index, "nothing", divorce)


def test_a_story_that_a_reviewer_moves_takes_the_thread_of_its_new_event(index):
    stories = make_thread_stories()
    put_and_group(index, stories)
    index.regroup({"whisper": "lawsuit0", "harbourpost": "alone1"}, "desk")
    threads = get_threads(index, stories)
    assert threads["whisper"] == threads["lawsuit0"]
    assert threads["harbourpost"] is None


@pytest.mark.parametrize("is_written", [False, True])
@pytest.mark.parametrize("scenario", ["new stories", "older index", "merge"])
@pytest.mark.slow
def test_a_kill_at_any_write_leaves_the_threads_of_an_undisturbed_run(tmp_path, monkeypatch, scenario, is_written):
    monkeypatch.setattr(clusterer, "BATCH_SIZE", 3)
    save = SqliteAssignments.save

    def run(fatal_write):
        writes = []

        def save_or_crash(self, *arguments):
            writes.append(arguments)
            if len(writes) != fatal_write or is_written:
                save(self, *arguments)
            if len(writes) == fatal_write:
                raise Killed

        address = f"embedded:{tmp_path / str(fatal_write)}"
        with closing(open_index(address)) as index, monkeypatch.context() as patched:
            stories = make_thread_stories()
            if scenario == "new stories":
                index.put(stories)
            elif scenario == "older index":
                index.load([replace(story, cluster=story.id) for story in stories])
            else:
                stories, new = make_two_threads()
                load_threaded(index, stories)
                index.put([new, make_thread_story("newer", 5, *DIVORCE[3][1:], site="whisper")])
            patched.setattr(SqliteAssignments, "save", save_or_crash)
            try:
                index.cluster_pending()
            except Killed:
                assert fatal_write
        with closing(open_index(address)) as index:
            index.cluster_pending()
            return get_threads(index, stories), len(writes)

    undisturbed, write_count = run(0)
    assert write_count > 1
    assert any(undisturbed.values())
    for fatal_write in range(1, write_count + 1):
        assert run(fatal_write)[0] == undisturbed
