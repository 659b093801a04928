"""Grouping a story loads the threads that it may join, and not all that share a person with it."""

import weakref
from contextlib import closing

from aggregator.clusters.dedupe.loaded_stories import LoadedStories
from aggregator.clusters.dedupe.window_file import WindowFile
from aggregator.clusters.threads.grouper import MAX_CANDIDATES
from aggregator.index import open_index
from aggregator.model import Profile, TaggedPerson
from benchmarks.corpus import mark_as_threaded
from tests.support.backends import put_and_group
from tests.support.stories import make_story

VALE = TaggedPerson("nova-vale", "Nova Vale", "about", 0.9)


def story(number, **fields):
    profile = Profile({f"word{number}": 1.0}, (), (), (f"word{number}",))
    return make_story(f"s{number}", f"word{number}", at=number / 100, profile=profile, people=(VALE,), **fields)


def test_only_the_best_candidates_are_loaded(tmp_path, monkeypatch):
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        mark_as_threaded(index)
        index.load([story(number, cluster=f"s{number}") for number in range(100)])
        put_and_group(index, [story(100)])
    loaded, read_groups = [], WindowFile.read_groups

    def record(*arguments):
        stories = read_groups(*arguments)
        loaded.extend(stories)
        return stories

    monkeypatch.setattr(WindowFile, "read_groups", record)
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        put_and_group(index, [story(101)])
    assert len(loaded) == MAX_CANDIDATES


def test_the_stories_are_freed_without_the_garbage_collector(tmp_path, monkeypatch):
    references, assign = [], LoadedStories.assign

    def record(loaded, stories):
        references.append(weakref.ref(loaded))
        return assign(loaded, stories)

    monkeypatch.setattr(LoadedStories, "assign", record)
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        put_and_group(index, [story(1), story(2)])
        assert [reference() for reference in references] == [None]
