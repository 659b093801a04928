"""Threads on every backend: building, merging, correcting, and recovering from a kill."""

from contextlib import closing
from dataclasses import replace

import pytest

from aggregator.dedupe import clusterer
from aggregator.dedupe.thread_writer import PROGRESS
from aggregator.errors import BadInput
from aggregator.index import open_index
from aggregator.index.embedded.assignments import SqliteAssignments
from aggregator.index.thread_corrections import NEW, merge_threads, move_event
from aggregator.query.nodes import Everything, Exact
from aggregator.search.threads import find_threads, get_thread
from tests.index.stories import grouped
from tests.threads.saga import DIVORCE, headline, saga, threads_of


class Killed(BaseException):
    pass


def members(threads, story):
    return {id for id, thread in threads.items() if thread and thread == threads[story]}


def assert_divorce_and_lawsuit(threads):
    assert members(threads, "divorce0") == {"harbourpost", "whisper", *(f"divorce{n}" for n in range(6))}
    assert members(threads, "lawsuit0") == {"lawsuit0", "lawsuit1"}
    assert threads["alone0"] is threads["alone1"] is None


def split_thread():
    """A stored thread of two events, of which one is months old, and a larger thread about the same matter."""
    rows = (("old", -90, "small"), ("small", 0, "small"), *((f"large{n}", n, "large") for n in range(1, 4)))
    stories = [
        headline(key, at, *DIVORCE[n][1:], cluster=key, thread=thread) for n, (key, at, thread) in enumerate(rows)
    ]
    return stories, headline("new", 4, *DIVORCE[5][1:])


def load_threaded(index, stories):
    index.put_entry(PROGRESS, PROGRESS, {}, None)
    index.load(stories)


def test_two_matters_of_one_person_are_two_threads_with_stable_ids(index):
    stories = saga()
    grouped(index, stories[:8])
    early = threads_of(index, stories[:8])
    grouped(index, stories[8:])
    threads = threads_of(index, stories)
    assert_divorce_and_lawsuit(threads)
    assert threads["divorce5"] == early["divorce0"]
    assert {story.id for story in index.scan(Exact("thread", threads["lawsuit0"]))} == {"lawsuit0", "lawsuit1"}
    assert [thread.size for thread in find_threads(index, Everything(), 5)] == [8, 2]


def test_an_import_is_threaded_in_order_of_publication(index):
    stories = saga()
    grouped(index, [replace(story, first_seen=stories[-1].first_seen) for story in reversed(stories)])
    assert_divorce_and_lawsuit(threads_of(index, stories))


def test_stories_that_were_stored_without_threads_get_them_and_keep_their_events(index):
    stories = [replace(story, cluster=story.id if story.site == "tattle" else "divorce0") for story in saga()]
    index.load(stories)
    index.refresh()
    assert_divorce_and_lawsuit(threads_of(index, stories))
    assert [story.cluster for story in index.get([story.id for story in stories])] == [s.cluster for s in stories]


def test_a_merge_moves_old_stories_too_and_the_old_id_leads_to_the_thread(index):
    stories, new = split_thread()
    load_threaded(index, stories)
    grouped(index, [new, headline("newer", 5, *DIVORCE[3][1:], site="whisper")])
    assert set(threads_of(index, stories).values()) == {"large"}
    assert get_thread(index, "small").id == "large"


def test_corrections_outlast_later_stories(index):
    stories = saga()
    grouped(index, stories[:-2])
    divorce = threads_of(index, stories[:1])["divorce0"]
    assert move_event(index, "divorce3", None) is None
    assert move_event(index, "alone0", divorce) == divorce
    own = move_event(index, "divorce2", NEW)
    grouped(index, [headline("again", 24.1, *DIVORCE[3][1:], site="whisper"), *stories[-2:]])
    threads = threads_of(index, stories)
    assert index.get(["again"])[0].cluster == "divorce3"
    assert threads["divorce3"] is None
    assert threads["alone0"] == divorce
    assert threads["divorce2"] == own
    assert own != divorce == threads["divorce1"]

    assert merge_threads(index, own, divorce) == divorce
    assert get_thread(index, own).id == threads_of(index, stories)["divorce2"] == divorce
    with pytest.raises(BadInput, match="no thread 'nowhere'"):
        move_event(index, "alone1", "nowhere")
    with pytest.raises(BadInput, match="no event 'nothing'"):
        move_event(index, "nothing", divorce)


def test_a_story_that_a_reviewer_moves_takes_the_thread_of_its_new_event(index):
    stories = saga()
    grouped(index, stories)
    index.regroup({"whisper": "lawsuit0", "harbourpost": "alone1"}, "desk")
    threads = threads_of(index, stories)
    assert threads["whisper"] == threads["lawsuit0"]
    assert threads["harbourpost"] is None


@pytest.mark.parametrize("is_written", [False, True])
@pytest.mark.parametrize("scene", ["new stories", "older index", "merge"])
def test_a_kill_at_any_write_leaves_the_threads_of_an_undisturbed_run(tmp_path, monkeypatch, scene, is_written):
    monkeypatch.setattr(clusterer, "BATCH_SIZE", 3)
    save = SqliteAssignments.save

    def run(fatal_write):
        writes = []

        def dying(self, *arguments):
            writes.append(arguments)
            if len(writes) != fatal_write or is_written:
                save(self, *arguments)
            if len(writes) == fatal_write:
                raise Killed

        address = f"embedded:{tmp_path / str(fatal_write)}"
        with closing(open_index(address)) as index, monkeypatch.context() as patched:
            stories = saga()
            if scene == "new stories":
                index.put(stories)
            elif scene == "older index":
                index.load([replace(story, cluster=story.id) for story in stories])
            else:
                stories, new = split_thread()
                load_threaded(index, stories)
                index.put([new, headline("newer", 5, *DIVORCE[3][1:], site="whisper")])
            patched.setattr(SqliteAssignments, "save", dying)
            try:
                index.cluster_pending()
            except Killed:
                assert fatal_write
        with closing(open_index(address)) as index:
            index.cluster_pending()
            return threads_of(index, stories), len(writes)

    undisturbed, write_count = run(0)
    assert write_count > 1
    assert any(undisturbed.values())
    for fatal_write in range(1, write_count + 1):
        assert run(fatal_write)[0] == undisturbed
