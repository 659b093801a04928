from aggregator.clusters.threads.grouper import SPAN_DAYS, ThreadGrouper
from aggregator.clusters.threads.similarity import ThreadStory
from aggregator.happenings.detect import detect_happenings
from tests.support.threads import DIVORCE, UNRELATED, make_thread_story


def load_story(grouper, key, at, row, thread=None):
    story = make_thread_story(key, at, *row[1:])
    people = [person.id for person in story.people]
    thread_story = ThreadStory.build(key, story.published, story.profile, people, detect_happenings(story.title))
    grouper.load(key, key, thread, thread_story)


def link_story(grouper, key, at, row):
    load_story(grouper, key, at, row)
    grouper.link(key)
    return grouper.collect_changes()


def test_a_thread_starts_with_its_second_event():
    grouper = ThreadGrouper()
    assert link_story(grouper, "a", 0, DIVORCE[0]).threads == {}
    threads = link_story(grouper, "b", 4, DIVORCE[1]).threads
    assert threads["a"] is not None
    assert threads["b"] == threads["a"]
    assert link_story(grouper, "c", 9, DIVORCE[2]).threads == {"c": threads["a"]}


def test_a_long_silence_ends_a_thread():
    grouper = ThreadGrouper()
    link_story(grouper, "a", 0, DIVORCE[0])
    assert link_story(grouper, "b", SPAN_DAYS + 2, DIVORCE[1]).threads == {}


def test_the_larger_of_two_merging_threads_keeps_its_id():
    grouper = ThreadGrouper()
    for number, thread in enumerate(("large", "large", "large", "small")):
        load_story(grouper, f"s{number}", number, DIVORCE[number], thread)
    grouper.link("s3")
    changes = grouper.collect_changes()
    assert changes.threads == {"s3": "large"}
    assert changes.merges == {"small": "large"}


def test_an_event_that_an_editor_placed_stays_where_it_is():
    grouper = ThreadGrouper({"out": None, "apart": "own"})
    load_story(grouper, "a", 0, DIVORCE[0], "main")
    assert link_story(grouper, "out", 1, DIVORCE[1]).threads == {}
    changes = link_story(grouper, "apart", 2, DIVORCE[2])
    assert changes.threads == {"apart": "own"}
    assert changes.merges == {}


def test_a_story_that_moves_takes_the_thread_of_its_new_event():
    grouper = ThreadGrouper()
    load_story(grouper, "a", 0, DIVORCE[0], "main")
    load_story(grouper, "b", 1, DIVORCE[1])
    grouper.move("b", "a")
    assert grouper.collect_changes().threads == {"b": "main"}


def test_a_story_that_leaves_an_event_no_longer_counts_for_its_thread():
    grouper = ThreadGrouper()
    load_story(grouper, "divorce", 0, DIVORCE[0], "main")
    load_story(grouper, "bakery", 0, UNRELATED[0], "main")
    load_story(grouper, "volcano", 0, UNRELATED[1], "other")
    grouper.move("divorce", "volcano", is_duplicate=True)
    grouper.collect_changes()
    assert link_story(grouper, "later", 1, DIVORCE[0]).threads == {}


def test_a_story_that_moves_counts_for_its_new_thread():
    grouper = ThreadGrouper()
    load_story(grouper, "divorce", 0, DIVORCE[0], "main")
    grouper.load("follower", "follower", "other", None)
    grouper.move("divorce", "follower")
    grouper.collect_changes()
    assert link_story(grouper, "later", 1, DIVORCE[1]).threads == {"later": "other"}


def test_a_story_that_starts_a_new_event_stays_in_its_thread():
    grouper = ThreadGrouper()
    load_story(grouper, "a", 0, DIVORCE[0])
    link_story(grouper, "b", 1, DIVORCE[1])
    grouper.move("b", "new")
    assert grouper.collect_changes().threads == {}


def test_moving_an_unknown_story_changes_nothing():
    grouper = ThreadGrouper()
    grouper.move("unknown", "a")
    assert grouper.collect_changes().threads == {}


def test_a_thread_that_an_editor_corrected_still_takes_new_events():
    grouper = ThreadGrouper({"a": "main"})
    load_story(grouper, "a", 0, DIVORCE[0], "main")
    assert link_story(grouper, "b", 1, DIVORCE[1]).threads == {"b": "main"}


def test_a_chain_of_merges_leads_every_old_id_to_the_last_thread():
    grouper = ThreadGrouper()
    for number, thread in enumerate(("medium", "medium", "small")):
        load_story(grouper, f"s{number}", number, DIVORCE[number], thread)
    grouper.link("s2")
    for number in range(4):
        load_story(grouper, f"l{number}", 3, DIVORCE[number], "large")
    grouper.link("l3")
    assert grouper.collect_changes().merges == {"small": "large", "medium": "large"}


def test_a_story_loaded_with_a_merged_thread_gets_the_new_id():
    grouper = ThreadGrouper()
    for number, thread in enumerate(("large", "large", "small")):
        load_story(grouper, f"s{number}", number, DIVORCE[number], thread)
    grouper.link("s2")
    grouper.load("old", "old", "small", None)
    assert grouper.collect_changes().threads["old"] == "large"


def test_a_thread_that_an_editor_corrected_does_not_merge():
    grouper = ThreadGrouper({"a": "main"})
    load_story(grouper, "a", 0, DIVORCE[0], "main")
    load_story(grouper, "b", 1, DIVORCE[1], "other")
    grouper.link("b")
    assert grouper.collect_changes().merges == {}
