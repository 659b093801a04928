"""One correction of many stories, on every backend: what it changes, and that one undo takes all of it back."""

from dataclasses import replace
from itertools import count

import pytest

from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Search, audit_log
from aggregator.index.corrections import find_decided_stories
from aggregator.index.query.nodes import Exact, Not
from aggregator.index.query.visibility import ALL_STORED
from aggregator.index.takedowns import Takedown
from aggregator.operations.corrections import bulk
from aggregator.operations.corrections.bulk_log import describe_change, is_unfinished
from aggregator.operations.corrections.bulk_plans import plan_bulk_correction
from aggregator.operations.corrections.corrector import Corrector
from aggregator.operations.takedown.forget import take_down
from aggregator.pipeline.posts.stored_posts import merge_stories
from aggregator.search.stand_ins import find_stand_ins
from tests.support.backends import put_and_group
from tests.support.durations import HOUR
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.stories import unique_body
from tests.support.story_copy import export_all, export_changes, load_changes
from tests.support.watches import Subscriber
from tests.support.web import make_web_gazetteer

CORRECTIONS = [("hide", ""), ("promotion", ""), ("remove-person", "The Merrow"), ("remove-topic", "lawsuit")]


def make_post(slug, site="quay", text="", hours=0):
    """text: the slug of the story that this one reprints."""
    text, at = text or slug, NOON + hours * HOUR
    title = f"Odalys Merrowick sued by her landlord over {text}"
    fields = {"published": at, "fetched": at, "published_precision": "minute"}
    return make_full_story(slug, site=site, title=title, body=unique_body(text), people=[ODALYS], **fields)


HOTEL, WAX, GARDEN = (make_post(f"paid-{name}") for name in ("hotel", "wax", "garden"))
NEWS = make_post("boat")
REPRINT = make_post("hotel", "port", "paid-hotel", 1)
PAID_IDS = {HOTEL.id, WAX.id, GARDEN.id, REPRINT.id}


class Killed(BaseException):
    """The code under test has no handler that cleans up, so this leaves what a kill leaves."""


class InterruptedIndex:
    """Calls *interrupt* before the write with this number."""

    def __init__(self, index, write_number, interrupt):
        self._index, self._writes_left, self._interrupt = index, write_number, interrupt

    def __getattr__(self, name):
        if name in ("put_entry", "correct"):
            self._writes_left -= 1
            if self._writes_left == -1:
                self._interrupt()
        return getattr(self._index, name)


def kill():
    raise Killed


@pytest.fixture
def corrector(index, tmp_path, monkeypatch):
    monkeypatch.setattr(bulk, "BATCH_SIZE", 2)
    put_and_group(index, [HOTEL, WAX, GARDEN, NEWS, REPRINT])
    config = Config.load().model_copy(update={"digest_dir": tmp_path / "digests", "archive_dir": tmp_path / "archive"})
    return Corrector(config, index, make_web_gazetteer, "ada", NOON + 5 * HOUR)


def plan(corrector, action="hide", value=""):
    corrector.index.refresh()
    stories = corrector.index.scan(Exact("url", "*/paid-*"))
    return plan_bulk_correction(corrector.index, stories, action, value, make_web_gazetteer)


def write(corrector, planned):
    return corrector.write_bulk(planned, corrector.log_bulk(planned, "--query url:*/paid-*"), lambda _: None)


def list_corrected(index):
    index.refresh()
    return {story.id for story in index.scan(ALL_STORED) if any(each.kind != "show" for each in story.corrections)}


def describe_newest(index):
    return describe_change(audit_log.load_changes(index)[0])


def interrupting(corrector, write_number, interrupt=kill):
    return replace(corrector, index=InterruptedIndex(corrector.index, write_number, interrupt))


@pytest.mark.parametrize(("action", "value"), CORRECTIONS)
def test_a_copy_of_the_stories_follows_a_correction_and_its_undo(corrector, index, tmp_path, action, value):
    copy = {}

    def update_copy():
        export_changes(index, tmp_path / "changes")
        load_changes(tmp_path / "changes", copy)
        assert copy == export_all(index)
        return dict(copy)

    before = update_copy()
    change = write(corrector, plan(corrector, action, value))
    after = update_copy()
    assert {id for id in before if before[id] != after.get(id)} == PAID_IDS
    assert (set(after) == {NEWS.id}) == (action == "hide")
    corrector.undo(change.id)
    assert update_copy() == before


def test_a_plan_counts_copies_apart_and_leaves_out_what_would_not_change(corrector):
    corrector.correct("promotion", WAX.id)
    planned = plan(corrector, "promotion")
    assert {story.id for story in planned.matches} == {HOTEL.id, GARDEN.id}
    assert [story.id for story in planned.copies] == [REPRINT.id]
    assert planned.unchanged_count == 1


@pytest.mark.parametrize(
    ("action", "value", "message"),
    [("remove-person", "Odalis Merowick", "did you mean"), ("remove-topic", "lawsoot", "There is no topic")],
)
def test_a_misspelt_person_or_topic_is_refused(corrector, action, value, message):
    with pytest.raises(BadInput, match=message):
        plan(corrector, action, value)


def test_an_undo_forgets_the_decisions_of_all_batches(corrector, index):
    change = write(corrector, plan(corrector))
    assert len(find_decided_stories(index, change.id)) > bulk.BATCH_SIZE
    corrector.undo(change.id)
    assert not find_decided_stories(index, change.id)


def test_an_undo_leaves_other_corrections_in_force(corrector, index):
    corrector.correct("remove-topic", WAX.id, "lawsuit")
    corrector.undo(write(corrector, plan(corrector)).id)
    assert list_corrected(index) == {WAX.id}


def test_a_correction_holds_for_a_story_that_is_stored_again(corrector, index):
    write(corrector, plan(corrector))
    index.delete([WAX.id])
    assert put_and_group(index, [WAX])[0].is_hidden


@pytest.mark.slow
@pytest.mark.parametrize(("action", "value"), CORRECTIONS[::2])
def test_a_run_that_is_killed_before_any_write_is_undone_with_its_id(corrector, index, action, value):
    planned = plan(corrector, action, value)
    counts = set()
    for write_number in count():
        change = corrector.log_bulk(planned, "a test")
        try:
            interrupting(corrector, write_number).write_bulk(planned, change, lambda _: None)
            break
        except Killed:
            counts.add(len(list_corrected(index)))
        assert describe_newest(index).startswith("Unfinished (")
        assert not is_unfinished(corrector.undo(change.id))
        assert not list_corrected(index)
        assert not find_decided_stories(index, change.id)
    assert counts == {0, 2, 4}
    assert not describe_newest(index).startswith("Unfinished")


@pytest.mark.slow
@pytest.mark.parametrize(("action", "value"), CORRECTIONS[::2])
def test_an_undo_that_is_killed_before_any_write_can_be_repeated(corrector, index, action, value):
    planned = plan(corrector, action, value)
    counts = set()
    for write_number in count():
        change = write(corrector, planned)
        try:
            interrupting(corrector, write_number).undo(change.id)
            break
        except Killed:
            counts.add(len(list_corrected(index)))
        assert describe_newest(index).startswith("Unfinished undo") == (write_number > 0)
        assert not is_unfinished(corrector.undo(change.id))
        assert not list_corrected(index)
        assert not find_decided_stories(index, change.id)
    assert counts == {4, 2, 0}


def test_repeating_a_killed_run_reaches_the_copies_too(corrector, index):
    with pytest.raises(Killed):
        write(interrupting(corrector, 4), plan(corrector))
    assert len(list_corrected(index)) == 2
    write(corrector, plan(corrector))
    assert list_corrected(index) == PAID_IDS


@pytest.mark.parametrize("write_number", [0, 2, 4, 6])
def test_a_crawl_may_write_meanwhile(corrector, index, write_number):
    edited = replace(WAX, body=f"{WAX.body} It is on sale.", text_hash="edited", fetched=NOON + 2 * HOUR)
    new_match, new_reprint = make_post("paid-spa", hours=2), make_post("wax", "port", "paid-wax", 2)
    crawled = [edited, new_match, new_reprint]
    change = write(interrupting(corrector, write_number, lambda: put_and_group(index, crawled)), plan(corrector))
    assert list_corrected(index) == {*PAID_IDS, new_reprint.id}
    corrector.undo(change.id)
    assert not list_corrected(index)
    assert index.get([WAX.id])[0].body == edited.body


def test_a_story_that_is_merged_meanwhile_is_corrected_and_released_under_its_new_id(corrector, index):
    moved = make_post("paid-boat", text="boat", hours=1)
    put_and_group(index, [moved])
    planned = plan(corrector, "remove-topic", "lawsuit")
    merge_stories(index, *index.get([NEWS.id, moved.id]))
    change = write(corrector, planned)
    assert list_corrected(index) == {*PAID_IDS, NEWS.id}
    corrector.undo(change.id)
    assert not list_corrected(index)


def test_an_undo_during_the_run_takes_back_all_of_it(corrector, index):
    planned = plan(corrector)
    change = corrector.log_bulk(planned, "a test")
    slow = interrupting(corrector, 3, lambda: corrector.undo(change.id))
    assert slow.write_bulk(planned, change, lambda _: None).undone
    assert not list_corrected(index)


def test_showing_a_story_frees_only_it_and_the_copies_that_were_not_selected(corrector, index):
    twin = make_post("paid-hotel-again", "dock", "paid-hotel", 2)
    assert put_and_group(index, [twin])[0].duplicate_of == HOTEL.id
    change = write(corrector, plan(corrector))
    corrector.correct("show", HOTEL.id)
    assert list_corrected(index) == {WAX.id, GARDEN.id, twin.id}
    corrector.undo(change.id)
    assert not list_corrected(index)


def test_showing_a_copy_leaves_its_original_hidden(corrector, index):
    write(corrector, plan(corrector))
    corrector.correct("show", REPRINT.id)
    assert list_corrected(index) == PAID_IDS - {REPRINT.id}


def test_a_takedown_takes_the_query_out_of_the_log_and_leaves_the_undo(corrector, index):
    change = write(corrector, plan(corrector))
    take_down(corrector.config, index, Takedown(WAX.canonical_url, False, NOON, "root"))
    assert "paid" not in corrector.undo(change.id).text
    assert not list_corrected(index)


def test_a_correction_stays_unfinished_when_a_takedown_replaces_its_text(corrector, index):
    with pytest.raises(Killed):
        write(interrupting(corrector, 4), plan(corrector))
    take_down(corrector.config, index, Takedown(REPRINT.canonical_url, False, NOON, "root"))
    assert describe_newest(index).startswith("Unfinished")
    assert "paid" not in str(audit_log.load_changes(index))


def correct_site(corrector, action="hide", value=""):
    stories = corrector.index.scan(Exact("site", "quay"))
    planned = plan_bulk_correction(corrector.index, stories, action, value, make_web_gazetteer, only_site="quay")
    return write(corrector, planned)


def list_news(index):
    index.refresh()
    return {hit.story.id for hit in index.search(Search(Not(Exact("is", "promotion")))).hits}


@pytest.mark.parametrize("action", ["hide", "promotion"])
def test_other_outlets_reprints_take_the_place_of_a_rejected_site_until_the_undo(corrector, index, action):
    change = correct_site(corrector, action)
    assert list_news(index) == {REPRINT.id}
    later = make_post("wax", "port", "paid-wax", 6)
    put_and_group(index, [later])
    assert list_news(index) == {REPRINT.id, later.id}
    assert list_corrected(index) == {HOTEL.id, WAX.id, GARDEN.id, NEWS.id}
    corrector.undo(change.id)
    assert list_news(index) == {HOTEL.id, WAX.id, GARDEN.id, NEWS.id}


def test_a_reprint_that_takes_the_place_of_a_hidden_site_is_not_sent_as_new(corrector, index, tmp_path):
    subscriber = Subscriber(index, corrector.config, tmp_path / "alerts")
    subscriber.watch(query="title:wax")
    subscriber.check()
    put_and_group(index, [make_post("wax", "port", "paid-wax", 2)])
    subscriber.check(NOON + 3 * HOUR)
    correct_site(corrector)
    subscriber.check(NOON + 6 * HOUR)
    assert subscriber.titles() == [[WAX.title]]


def test_a_hidden_site_keeps_its_own_later_reprint_hidden(corrector, index):
    correct_site(corrector)
    put_and_group(index, [make_post("wax-again", "quay", "paid-wax", 6)])
    assert list_news(index) == {REPRINT.id}


def test_a_search_finds_the_reprint_of_a_site_from_which_a_person_was_removed(corrector, index):
    correct_site(corrector, "remove-person", ODALYS.id)
    assert find_stand_ins(index, Exact("celebrity", ODALYS.id)) == (REPRINT.id,)
