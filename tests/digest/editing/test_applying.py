"""An editor's changes, applied to a composed digest."""

import random
from dataclasses import replace
from zoneinfo import ZoneInfo

import pytest

from aggregator.digest import Edition, compose, gather
from aggregator.digest.editing.applying import apply_edits, apply_stored_edits, item_ids
from aggregator.digest.editing.edits import MAX_NOTE_CHARS, DigestEdits, load_edits, update_edits
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.model import Absence
from aggregator.utils.days import Clock
from tests.support.digests import with_evidence
from tests.support.durations import DAY, HOUR, MINUTE
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story, store_as_event

pytestmark = pytest.mark.usefixtures("long_digests")
CLOCK = Clock(ZoneInfo("UTC"), NOON + 8 * HOUR)
NO_EDITS = DigestEdits()


def compose_today(index: Index) -> Edition:
    index.refresh()
    return compose(index, gather(index, NOON.date(), CLOCK), per_person=20)


@pytest.fixture
def edition(index: Index) -> Edition:
    """Fifteen events, two of which are left out."""
    index.put([make_outlet_story(f"site{number:02}", NOON - number * MINUTE) for number in range(15)])
    return compose_today(index)


def test_empty_edits_leave_the_digest_unchanged(index: Index, edition: Edition) -> None:
    assert apply_edits(index, edition, NO_EDITS, CLOCK) == apply_stored_edits(index, edition, CLOCK) == edition


def test_a_random_series_of_edits_gives_the_expected_order(index: Index, edition: Edition, rng: random.Random) -> None:
    edits, expected_ids = NO_EDITS, list(item_ids(edition))
    for _ in range(40):
        event, action = rng.choice(expected_ids), rng.choice(("pin", "drop", -1, 1, -1, 1))
        position, before = expected_ids.index(event), list(expected_ids)
        if isinstance(action, int):
            edits = edits.move(event, action, expected_ids)
            target = position + action
            if 0 <= target < len(expected_ids) and (event in edits.pinned) == (before[target] in edits.pinned):
                expected_ids[position], expected_ids[target] = expected_ids[target], event
        elif action == "pin":
            edits = edits.pin(expected_ids.pop(position))
            expected_ids.insert(len(edits.pinned) - 1, event)
        else:
            edits = edits.drop(expected_ids.pop(position))
        edited = apply_edits(index, edition, edits, CLOCK)
        assert list(item_ids(edited)) == expected_ids
        assert len(expected_ids) + edited.left_out == 15
    assert edits.dropped
    assert not {entry.event for section in edited.sections for entry in section.entries} & {*edits.dropped}


def test_later_news_is_ranked_but_does_not_displace_edited_items(index: Index, edition: Edition) -> None:
    first, second, *_, noted, pinned = item_ids(edition)
    edits = NO_EDITS.move(second, -1, item_ids(edition)).pin(pinned).with_note(noted, "Look at this")
    big = make_outlet_story("late", NOON + HOUR)
    store_as_event(index, big, make_outlet_story("later", NOON + HOUR), make_outlet_story("latest", NOON + HOUR))
    index.put([make_outlet_story("other", NOON + HOUR), make_outlet_story("another", NOON + HOUR)])
    edited = apply_edits(index, compose_today(index), edits, CLOCK)
    assert item_ids(edited)[:2] == (pinned, big.id)
    assert [id for id in item_ids(edited) if id in (first, second)] == [second, first]
    assert [item.editor_note for item in (*edited.events, *edited.also) if item.editor_note] == ["Look at this"]


def test_a_chosen_headline_brings_its_own_evidence_but_never_hides_a_denial(index: Index) -> None:
    rumour = with_evidence(make_outlet_story("quay"), "unnamed_source", "A source says so.")
    alternative = make_outlet_story("port", NOON + MINUTE)
    store_as_event(index, rumour, alternative)
    edits = NO_EDITS.with_headline(rumour.id, alternative.id)
    (event,) = apply_edits(index, compose_today(index), edits, CLOCK).events
    assert event.lead.title == "port tells"
    assert event.quote is None
    assert [link.outlet for link in event.others] == ["quay"]
    store_as_event(
        index, rumour, alternative, with_evidence(make_outlet_story("pier", NOON + HOUR), "denial", "She denied it.")
    )
    (event,) = apply_edits(index, compose_today(index), edits, CLOCK).events
    assert event.lead.title == "port tells"
    assert (event.quote and event.quote.sentence) == "She denied it."


def test_a_chosen_headline_with_a_negation_can_still_be_denied(index: Index) -> None:
    first = make_outlet_story("quay")
    rumour = replace(make_outlet_story("port", NOON + MINUTE), title="Odalys Merrowick is no longer engaged")
    denial = with_evidence(
        make_outlet_story("pier", NOON + HOUR), "denial", "She denied that she is no longer engaged."
    )
    store_as_event(index, first, rumour, denial)
    edition = apply_edits(index, compose_today(index), NO_EDITS.with_headline(first.id, first.id), CLOCK)
    assert edition.events[0].lead.id == first.id  # otherwise the next edit would change nothing
    (event,) = apply_edits(index, edition, NO_EDITS.with_headline(first.id, rumour.id), CLOCK).events
    assert (event.lead.id, event.is_denied_elsewhere) == (rumour.id, True)


def test_an_event_of_another_day_can_be_added_until_it_is_removed(index: Index, edition: Edition) -> None:
    old = make_outlet_story("attic", NOON - 3 * DAY)
    store_as_event(index, old)
    assert apply_edits(index, edition, NO_EDITS.add(old.id), CLOCK).events[-1].lead.title == "attic tells"
    store_as_event(index, replace(old, absences=(Absence(NOON, "http 410"),)))
    assert old.id not in item_ids(apply_edits(index, edition, NO_EDITS.pin(old.id), CLOCK))


def test_pinning_a_headline_leaves_an_added_item_its_summary(index: Index, edition: Edition) -> None:
    old = make_outlet_story("attic", NOON - 3 * DAY)
    store_as_event(index, old)
    pinned = edition.also[-1].event
    edited = apply_edits(index, edition, NO_EDITS.add(old.id).pin(pinned), CLOCK)
    assert [event.id for event in edited.events] == [pinned, *(event.id for event in edition.events), old.id]


def test_a_link_under_an_item_can_be_dropped_or_become_an_item(index: Index) -> None:
    stories = [make_outlet_story(f"site{number}", NOON - number * MINUTE) for number in range(5)]
    index.load([replace(story, cluster=story.id, thread="ferry") for story in stories])
    edition = compose_today(index)
    first, second, *rest = edition.events[0].related
    edited = apply_edits(index, edition, NO_EDITS.add(first.id).drop(second.id), CLOCK)
    assert edited.events[0].related == tuple(rest)
    assert item_ids(edited)[-1] == first.id
    assert edited.left_out == edition.left_out + 1


def test_edits_follow_an_event_that_merges_into_another(index: Index) -> None:
    first, second = make_outlet_story("quay"), make_outlet_story("port")
    index.put([first, second])
    update_edits(index, NOON.date(), lambda edits: edits.pin(second.id).with_note(second.id, "Two\nlines"))
    store_as_event(index, first, second)
    assert load_edits(index, NOON.date()) == DigestEdits(pinned=(first.id,), notes={first.id: "Two lines"})
    with pytest.raises(BadInput, match="shorten"):
        NO_EDITS.with_intro("a" * (MAX_NOTE_CHARS + 1))
