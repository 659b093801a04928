"""Grouping reads few stored stories, and its result depends neither on restarts nor on the machine."""

import random
from contextlib import closing
from dataclasses import replace
from datetime import timedelta

import pytest
import time_machine

from aggregator.clusters.dedupe import clusterer, window_file, window_log
from aggregator.clusters.window import ClusterInput, StoryWindow
from aggregator.config import Config
from aggregator.index import open_index
from aggregator.index.embedded.assignments import SqliteAssignments
from aggregator.index.embedded.database import Database
from aggregator.index.embedded.storage import SqliteStorage
from aggregator.index.takedowns import Takedown
from aggregator.model import Profile
from aggregator.operations.takedown.forget import take_down
from tests.support.backends import BACKENDS, put_and_group, temporary_index
from tests.support.stories import make_person, make_story, make_wire_story
from tests.support.watches import Killed

START = make_story("any").first_seen


@pytest.fixture
def index(tmp_path):
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        yield index


@pytest.fixture
def weighed(monkeypatch):
    """The ids of the stories that are copied from the index into a window file."""
    ids, build = [], window_file.build_thread_story

    def record(story):
        ids.append(story.assignment.id)
        return build(story)

    monkeypatch.setattr(window_file, "build_thread_story", record)
    return ids


def make_news(seed):
    """Ten days of long stories on overlapping topics. They arrive late, and only some have their person tagged."""
    rng = random.Random(seed)
    for number in range(60):
        topic = rng.randrange(5)
        words = [f"w{word}" for word in sorted(rng.sample(range(topic * 40, topic * 40 + 150), 80))]
        terms = {word: round(0.3 * 0.95**rank, 4) for rank, word in enumerate(words)}
        profile = Profile(terms, tuple(words[::7]), tuple(words[: rng.choice((0, 4))]), tuple(words[:16]))
        seen = START + timedelta(hours=4 * number)
        story = make_story(f"s{number}", "A title", "A text", profile=profile, people=(make_person(f"star-{topic}"),))
        yield replace(story, first_seen=seen, fetched=seen, published=seen - timedelta(hours=rng.randrange(30)))


def read_groups(index, stories):
    return [(story.cluster, story.joined, story.thread) for story in index.get([story.id for story in stories])]


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.slow
def test_restarts_other_machines_and_a_lost_file_give_the_same_events(index, tmp_path, monkeypatch, seed):
    stories = list(make_news(seed))
    monkeypatch.setattr(clusterer, "CHUNK_SIZE", 1)
    put_and_group(index, stories)
    expected = read_groups(index, stories)
    assert 5 < len({event for event, _, _ in expected}) < 50
    assert any(thread for _, _, thread in expected)

    rng, folder = random.Random(seed), tmp_path / "restarted"
    with closing(open_index(f"embedded:{folder}")) as other, closing(Database(folder / "record.sqlite")) as database:
        for story in stories:
            other.put([story])
            paths = rng.choice(([folder / "one"], [folder / "two"], []))
            clusterer.Clusterer(other, SqliteAssignments(database), lambda *_: None, paths).cluster_pending()
        assert read_groups(other, stories) == expected


def test_weights_do_not_depend_on_the_stories_that_were_weighed_before():
    untagged = Profile({"merrowick": 0.8, "ferry": 0.6}, ("merrowick",), (), ())
    tagged = ClusterInput("tagged", replace(untagged, people=("merrowick",)))
    assert StoryWindow([ClusterInput("untagged", untagged)]).put(tagged).terms == StoryWindow().put(tagged).terms


@pytest.fixture(params=BACKENDS)
def address(request, tmp_path):
    with temporary_index(request, tmp_path) as address:
        yield address


def test_a_new_process_reads_only_what_has_changed(address, weighed):
    with closing(open_index(address)) as index:
        put_and_group(index, [make_wire_story(id, id) for id in ("a", "b", "c", "d", "e")])
        index.delete(["e"])
        index.regroup({"a": "b"}, "ada")
        index.retag([make_wire_story("c", "c", people=(make_person("mara-quill"),)), make_wire_story("d", "d")])
    weighed.clear()
    with closing(open_index(address)) as index:
        (copy,) = put_and_group(index, [make_wire_story("copy", "a")])
    assert (copy.duplicate_of, copy.cluster) == ("a", "b")
    assert set(weighed) == {"a", "c", "copy"}


def test_a_story_of_last_week_does_not_build_the_file_again(index, weighed):
    put_and_group(index, [make_wire_story("a", "a", first_seen=START.replace(year=2020))])
    weighed.clear()
    put_and_group(index, [make_wire_story("b", "b", first_seen=START.replace(year=2020) - timedelta(days=7))])
    assert weighed == ["b"]


def test_a_file_that_is_older_than_the_log_is_built_again(index, weighed):
    put_and_group(index, [make_wire_story("a", "a")])
    window_log.record_change(index, (f"{number:032}" for number in range(3_000)))
    weighed.clear()
    put_and_group(index, [make_wire_story("b", "b")])
    assert weighed == ["a", "b"]


def test_a_damaged_file_is_reported_and_replaced(index, tmp_path, caplog):
    put_and_group(index, [make_wire_story("a", "a")])
    (tmp_path / "window.sqlite").write_bytes(b"damaged" * 1000)
    for id in ("b", "c"):
        assert put_and_group(index, [make_wire_story(id, "a")])[0].duplicate_of == "a"
    assert caplog.text.count("window.sqlite") == 1


def test_the_terms_of_a_deleted_story_leave_the_file(index, tmp_path):
    put_and_group(index, [make_wire_story("a", "secret")])
    assert b"secret" in (tmp_path / "window.sqlite").read_bytes()
    index.delete(["a"])
    put_and_group(index, [make_wire_story("b", "b")])
    assert b"secret" not in (tmp_path / "window.sqlite").read_bytes()


def test_a_takedown_deletes_the_file(index, tmp_path):
    (story,) = put_and_group(index, [make_wire_story("a", "secret")])
    config = Config.load().model_copy(update={"archive_dir": tmp_path / "archive", "digest_dir": tmp_path / "digests"})
    take_down(config, index, Takedown(story.site, True, START, "ada"))
    assert not (tmp_path / "window.sqlite").exists()


def test_a_move_counts_if_its_process_is_killed_just_after_the_write(index, monkeypatch):
    put_and_group(index, [make_wire_story("a", "a"), make_wire_story("b", "b")])
    regroup = SqliteStorage.regroup

    def regroup_and_die(*arguments):
        regroup(*arguments)
        raise Killed

    monkeypatch.setattr(SqliteStorage, "regroup", regroup_and_die)
    with pytest.raises(Killed):
        index.regroup({"b": "a"}, "ada")
    assert put_and_group(index, [make_wire_story("copy", "b")])[0].cluster == "a"


def test_an_edit_of_its_first_story_keeps_a_corrected_event_together(index):
    put_and_group(index, [make_wire_story("a", "a"), make_wire_story("b", "b"), make_wire_story("copy", "b")])
    index.regroup({"b": "a"}, "ada")
    put_and_group(index, [make_wire_story("a", "edited", fetched=START + timedelta(hours=1))])
    assert {story.cluster for story in index.get(["a", "b", "copy"])} == {"a"}


def test_the_file_shrinks_when_it_is_built_again(index, tmp_path):
    stories = list(make_news(0))
    put_and_group(index, stories)
    size_bytes = (tmp_path / "window.sqlite").stat().st_size
    later = START + timedelta(days=60)
    with time_machine.travel(later):
        put_and_group(index, [replace(stories[0], id="later", first_seen=later, fetched=later, published=later)])
    assert (tmp_path / "window.sqlite").stat().st_size < size_bytes / 2


@pytest.mark.parametrize("history_at", [-30, 0.02, None], ids=["old", "of today", "undated"])
@pytest.mark.parametrize("is_file_lost", [False, True])
@pytest.mark.slow
def test_a_flood_of_history_leaves_news_in_the_window(address, monkeypatch, history_at, is_file_lost):
    monkeypatch.setattr(window_file, "MAX_READ_STORIES", 5)
    arrival = {"first_seen": START + timedelta(hours=1), "is_history": True}
    history = [make_wire_story(f"old{seed}", seed, at=history_at, **arrival) for seed in "pqrstuv"]
    news = make_wire_story("news", "a")
    fresh = [make_wire_story("copy", "a", at=0.1), make_wire_story("follow-up", "b", at=0.1, profile=news.profile)]
    with closing(open_index(address)) as index:
        put_and_group(index, [news])
        put_and_group(index, history)
        if is_file_lost:
            index.invalidate_caches()
        copy, follow_up = put_and_group(index, fresh)
    assert (copy.cluster, copy.duplicate_of) == ("news", "news")
    assert (follow_up.cluster, follow_up.duplicate_of) == ("news", None)
