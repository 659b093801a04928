"""An editor's change belongs to the story whose headline she saw, however the stories are grouped afterwards."""

import pytest

from aggregator.digest.editing.edits import DigestEdits, detach_edits, load_edits, update_edits
from tests.support.durations import MINUTE
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story, store_as_event

DAY = NOON.date()
STORIES = [make_outlet_story(f"site{number}", NOON + number * MINUTE) for number in range(6)]
FIRST, SECOND, THIRD, *_ = IDS = [story.id for story in STORIES]


@pytest.fixture(autouse=True)
def _stories(index):
    store_as_event(index, *STORIES[:3])
    index.put(STORIES[3:])
    index.refresh()


def regroup(index, events):
    index.regroup(events)
    index.refresh()


def test_no_regrouping_and_no_other_change_moves_or_loses_a_note_a_pin_or_a_drop(index, rng):
    apart = {id: id for id in IDS}
    regroup(index, apart)
    noted, pinned, dropped = rng.sample(IDS, 4), *rng.sample(IDS, 2)
    for id in noted:
        update_edits(index, DAY, lambda edits, id=id: edits.with_note(id, f"On {id}"), [id])
    update_edits(index, DAY, lambda edits: edits.pin(pinned).drop(dropped))
    expected = load_edits(index, DAY)
    for _ in range(5):
        heads = rng.sample(IDS, rng.randint(1, 3))
        events = {id: id if id in heads else rng.choice(heads) for id in IDS}
        regroup(index, events)
        update_edits(index, DAY, lambda edits: edits.with_intro("Good morning"))
        assert all(f"On {id}" in load_edits(index, DAY).notes[events[id]] for id in noted)
        regroup(index, apart)
        assert load_edits(index, DAY) == expected.with_intro("Good morning")


def test_a_change_stays_with_the_headline_when_the_first_story_leaves(index):
    update_edits(index, DAY, lambda edits: edits.pin(FIRST).with_note(FIRST, "Checked"), [SECOND])
    regroup(index, {FIRST: FIRST, SECOND: THIRD, THIRD: THIRD})
    assert load_edits(index, DAY) == DigestEdits(pinned=(THIRD,), notes={THIRD: "Checked"})


def test_choosing_another_headline_moves_the_changes_to_it(index):
    update_edits(index, DAY, lambda edits: edits.pin(FIRST).with_note(FIRST, "Checked"), [SECOND])
    update_edits(index, DAY, lambda edits: edits.with_headline(FIRST, THIRD), [SECOND])
    regroup(index, {THIRD: THIRD})
    assert load_edits(index, DAY) == DigestEdits(pinned=(THIRD,), headlines={THIRD: THIRD}, notes={THIRD: "Checked"})


def test_undoing_a_change_removes_it_from_all_stories_of_the_event(index):
    other = IDS[3]
    update_edits(index, DAY, lambda edits: edits.pin(FIRST).pin(other).with_intro("Hello"))
    regroup(index, {other: FIRST})
    update_edits(index, DAY, lambda edits: edits.unpin(FIRST))
    regroup(index, {other: other})
    assert load_edits(index, DAY).pinned == ()


def test_a_drop_outlasts_the_takedown_of_its_story_and_a_note_does_not(index):
    update_edits(index, DAY, lambda edits: edits.with_note(FIRST, "Checked").drop(FIRST), [SECOND])
    detach_edits(index, {SECOND})
    index.delete([SECOND])
    index.refresh()
    assert load_edits(index, DAY) == DigestEdits(dropped=(FIRST,))
