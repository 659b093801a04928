"""On every backend, the removal of a person covers the event, and later stories in the event and its thread."""

from contextlib import closing
from dataclasses import replace
from pathlib import Path
from typing import NoReturn

import pytest

from aggregator.clusters.dedupe import event_corrections
from aggregator.clusters.threads.records import read_pins
from aggregator.config import Config
from aggregator.errors import IndexUnavailable
from aggregator.index import Index, Search, open_index
from aggregator.index.audit_log import load_changes
from aggregator.index.copying import IndexCopier
from aggregator.index.query.nodes import Everything, Exact
from aggregator.model import Correction, Story
from aggregator.operations.corrections.corrector import Corrector
from aggregator.operations.corrections.event_wide import covered_stories, plan_removal
from aggregator.people.gazetteer.loading import load
from aggregator.search.interpretation.scoring import match_person
from tests.support.durations import HOUR
from tests.support.lawsuit_story import load_story
from tests.support.namesakes import COPY, EVENT, FOLLOW_UP, LATER, TOUR, make_described_story
from tests.support.newsroom import NOON, ODALYS, TAVIAN
from tests.support.watches import Subscriber
from tests.support.web import add_stories, make_web_gazetteer

ALL_STORIES = [TOUR, *EVENT, LATER, COPY, FOLLOW_UP]


@pytest.fixture
def corrector(index: Index, tmp_path: Path) -> Corrector:
    add_stories(index, [TOUR, *EVENT])
    config = Config.load().model_copy(update={"digest_dir": tmp_path / "digests"})
    return Corrector(config, index, make_web_gazetteer, "ada", NOON)


def tagged(index: Index) -> set[str]:
    return {story.id for story in index.scan(Exact("celebrity", ODALYS.id))}


def test_a_removal_covers_the_event_and_later_stories_until_one_undo(corrector: Corrector, index: Index) -> None:
    change = corrector.correct("remove-person", EVENT[1].id, ODALYS.id)
    assert change.text == "Removed Odalys Merrowick from 3 stories"
    for story in (LATER, COPY, FOLLOW_UP):
        add_stories(index, [story])
        assert tagged(index) == {TOUR.id}
    assert load_story(index, COPY.id).duplicate_of == EVENT[0].id
    assert load_story(index, LATER.id).event_id == EVENT[0].id != load_story(index, FOLLOW_UP.id).event_id
    assert {story.id for story in covered_stories(index, change)} == {story.id for story in ALL_STORIES[1:]}
    corrector.undo(change.id)
    assert tagged(index) == {story.id for story in ALL_STORIES}
    assert [story.id for story in index.scan(Everything()) if story.corrections] == []
    index.delete([LATER.id, EVENT[2].id])
    add_stories(index, [LATER, EVENT[2]])
    assert tagged(index) == {story.id for story in ALL_STORIES}


def test_a_search_for_the_person_leaves_out_the_stories_that_only_print_the_name(
    corrector: Corrector, index: Index
) -> None:
    def search(is_about: bool) -> set[str]:
        query = match_person([ODALYS.id], [ODALYS.name], is_about=is_about)
        return {hit.story.id for hit in index.search(Search(query)).hits}

    change = corrector.correct("remove-person", EVENT[0].id, ODALYS.id)
    add_stories(index, [replace(LATER, people=(), mentions=())])
    assert search(is_about=False) == search(is_about=True) == {TOUR.id}
    corrector.undo(change.id)
    assert len(search(is_about=False)) == 5


def test_earlier_events_of_the_thread_are_left_alone(corrector: Corrector, index: Index) -> None:
    add_stories(index, [FOLLOW_UP])
    assert load_story(index, FOLLOW_UP.id).thread is not None
    corrector.correct("remove-person", FOLLOW_UP.id, ODALYS.id)
    assert tagged(index) == {TOUR.id, *(story.id for story in EVENT)}


@pytest.mark.parametrize("is_day", [False, True])
@pytest.mark.parametrize("is_last_event", [False, True])
def test_earlier_and_later_go_by_publication_if_a_thread_is_imported_at_once(corrector, index, is_last_event, is_day):
    def as_imported(story: Story) -> Story:
        if is_day:
            story = replace(story, published=story.time.replace(hour=0, minute=0), published_precision="day")
        return replace(story, first_seen=FOLLOW_UP.first_seen, fetched=FOLLOW_UP.first_seen)

    index.delete([story.id for story in EVENT])
    add_stories(index, [as_imported(story) for story in (*EVENT, FOLLOW_UP)])
    assert load_story(index, FOLLOW_UP.id).thread == load_story(index, EVENT[0].id).thread is not None
    corrector.correct("remove-person", FOLLOW_UP.id if is_last_event else EVENT[0].id, ODALYS.id)
    assert tagged(index) == {TOUR.id, *(story.id for story in EVENT if is_last_event)}


def test_an_earlier_story_of_the_thread_keeps_the_person_although_it_arrives_after_the_removal(corrector, index):
    add_stories(index, [FOLLOW_UP])
    corrector.correct("remove-person", FOLLOW_UP.id, ODALYS.id)
    found = FOLLOW_UP.first_seen + HOUR
    add_stories(index, [replace(LATER, first_seen=found, fetched=found)])
    assert load_story(index, LATER.id).thread == load_story(index, FOLLOW_UP.id).thread
    assert LATER.id in tagged(index)


def test_a_reprint_with_too_old_a_date_does_not_widen_a_removal(corrector, index):
    reprint = replace(FOLLOW_UP, id="0" * 32, site="mirror", published=NOON - HOUR)
    index.put([FOLLOW_UP])
    index.refresh()
    index.load([replace(reprint, duplicate_of=FOLLOW_UP.id, duplicate_kind="copy", cluster=FOLLOW_UP.id)])
    corrector.correct("remove-person", FOLLOW_UP.id, ODALYS.id)
    assert tagged(index) == {TOUR.id, *(story.id for story in EVENT)}


def test_a_removal_can_be_limited_to_one_story(corrector: Corrector, index: Index) -> None:
    corrector.correct("remove-person", EVENT[0].id, ODALYS.id, only_story=True)
    add_stories(index, [LATER])
    assert tagged(index) == {TOUR.id, EVENT[1].id, EVENT[2].id, LATER.id}


def test_later_stories_stay_corrected_through_replay_retag_and_restore(corrector: Corrector, index: Index) -> None:
    change = corrector.correct("remove-person", EVENT[0].id, ODALYS.id)
    add_stories(index, [LATER, COPY, FOLLOW_UP])
    corrector.correct("add-mention", LATER.id, ODALYS.id)  # an exception
    index.put(ALL_STORIES)
    index.retag(ALL_STORIES)
    index.refresh()
    assert tagged(index) == {TOUR.id, LATER.id}
    index.delete([story.id for story in ALL_STORIES])  # the backup of a server has only the key-value store
    add_stories(index, ALL_STORIES)
    assert tagged(index) == {TOUR.id, LATER.id}
    corrector.undo(change.id)
    assert tagged(index) == {story.id for story in ALL_STORIES}


def test_a_copy_of_the_index_corrects_later_stories(corrector: Corrector, tmp_path: Path) -> None:
    corrector.correct("remove-person", EVENT[0].id, ODALYS.id)
    with closing(open_index(f"embedded:{tmp_path / 'other'}")) as other:
        IndexCopier(corrector.index, other, "source", lambda _: None).fill()
        add_stories(other, [LATER, FOLLOW_UP])
        assert tagged(other) == {TOUR.id}


def test_a_later_story_is_corrected_although_the_clusterer_failed_after_saving_it(
    corrector: Corrector, index: Index, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*_: object) -> NoReturn:
        raise IndexUnavailable("killed")

    corrector.correct("remove-person", EVENT[0].id, ODALYS.id)
    with monkeypatch.context() as patched:
        patched.setattr(event_corrections, "apply_due", fail)
        with pytest.raises(IndexUnavailable):
            add_stories(index, [LATER])
    index.refresh()
    assert tagged(index) == {TOUR.id}


def test_the_correction_stays_with_the_event_when_its_first_story_leaves(corrector: Corrector, index: Index) -> None:
    corrector.correct("remove-person", EVENT[0].id, ODALYS.id)
    corrector.correct("leave-event", EVENT[0].id)
    corrector.correct("merge-events", EVENT[0].id, TOUR.id)
    add_stories(index, [LATER])
    assert tagged(index) == {TOUR.id}


@pytest.mark.parametrize("has_thread", [False, True])
def test_an_event_that_an_editor_merges_in_is_covered_until_that_is_undone(
    corrector: Corrector, index: Index, has_thread: bool
) -> None:
    if has_thread:
        corrector.move_event(EVENT[0].id, "new")
    corrector.correct("remove-person", EVENT[0].id, ODALYS.id)
    merge = corrector.correct("merge-events", TOUR.id, EVENT[0].id)
    assert tagged(index) == set()
    corrector.undo(merge.id)
    assert tagged(index) == {TOUR.id}
    assert load_story(index, TOUR.id).thread is None


def test_removing_one_of_a_couple_leaves_the_other(corrector: Corrector, index: Index) -> None:
    shared = [replace(TOUR.mentions[0], person=person.id, text="the Merrowicks") for person in (ODALYS, TAVIAN)]
    index.retag([replace(EVENT[0], people=(ODALYS, TAVIAN), mentions=tuple(shared))])
    corrector.correct("remove-person", EVENT[0].id, ODALYS.id)
    add_stories(index, [replace(LATER, people=(ODALYS, TAVIAN), mentions=tuple(shared))])
    assert [load_story(index, story.id).people for story in (EVENT[0], LATER)] == [(TAVIAN,), (TAVIAN,)]


@pytest.mark.parametrize("story", EVENT[:2], ids=["first", "second"])
def test_undoing_leave_event_restores_the_stories_exactly(corrector: Corrector, index: Index, story: Story) -> None:
    before = list(index.scan(Everything()))
    corrector.undo(corrector.correct("leave-event", story.id).id)
    assert list(index.scan(Everything())) == before
    index.delete([story.id])
    assert index.put([story])[0].joined == ""


def test_undoing_leave_event_keeps_the_pin_of_an_earlier_editor(corrector: Corrector, index: Index) -> None:
    replace(corrector, by="bo").correct("merge-events", TOUR.id, EVENT[0].id)
    corrector.undo(corrector.correct("leave-event", TOUR.id).id)
    assert load_story(index, TOUR.id).joined == "put here by bo"


def test_undoing_the_move_of_an_event_leaves_no_pin(corrector: Corrector, index: Index) -> None:
    corrector.move_event(TOUR.id, "new")
    corrector.undo(load_changes(index)[0].id)
    assert read_pins(index) == {}


@pytest.fixture
def singers(tmp_path, small_gazetteer):
    people = (f'[[person]]\nname = "{person.name}"\noccupations = ["singer"]\n' for person in (ODALYS, TAVIAN))
    (tmp_path / "people.toml").write_text("".join(people))
    return load(tmp_path / "people.toml")


@pytest.mark.parametrize("is_later", [True, False])
@pytest.mark.parametrize(("occupation", "like"), [("Lawyer", TOUR), ("Singer", EVENT[0])], ids=["lawyer", "singer"])
def test_the_printed_occupation_decides_in_any_event(corrector, index, singers, occupation, like, is_later):
    story = make_described_story(f"{occupation} {ODALYS.name} is found", like)
    add_stories(index, [] if is_later else [story])
    change = replace(corrector, get_gazetteer=lambda: singers).remove_person(EVENT[0].id, ODALYS.id, "lawyer")
    add_stories(index, [story])
    assert load_story(index, story.id).event_id == like.id
    assert (story.id in tagged(index)) == (occupation == "Singer")
    corrector.undo(change.id)
    assert story.id in tagged(index)


def test_a_removal_of_an_earlier_release_learns_the_persons_occupation(corrector, index, singers):
    plan, _ = plan_removal(index, EVENT[0], Correction("1", "remove-person", ODALYS.id))
    event_corrections.add_event_correction(index, plan)
    event_corrections.follow_gazetteer(index, singers)
    story = make_described_story(f"Singer {ODALYS.name} sues", EVENT[0])
    add_stories(index, [story])
    assert tagged(index) == {TOUR.id, story.id}


def test_a_removal_follows_a_merge_of_people(corrector, index, singers):
    change = corrector.remove_person(EVENT[0].id, ODALYS.id)
    event_corrections.follow_gazetteer(index, replace(singers, merged={ODALYS.id: TAVIAN.id}))
    add_stories(index, [replace(LATER, people=(TAVIAN,), mentions=(replace(LATER.mentions[0], person=TAVIAN.id),))])
    assert load_story(index, LATER.id).people == ()
    assert LATER.id in {story.id for story in covered_stories(index, change)}
    corrector.undo(change.id)
    assert load_story(index, LATER.id).people == (TAVIAN,)


def test_a_removal_that_is_in_force_succeeds_and_can_be_undone(corrector, index):
    first, second, repeated = (corrector.remove_person(EVENT[number].id, ODALYS.name) for number in (0, 1, 1))
    assert repeated.id == second.id
    corrector.undo(first.id)
    assert tagged(index) == {TOUR.id, EVENT[0].id, EVENT[2].id}
    corrector.undo(second.id)
    assert EVENT[1].id in tagged(index)


def test_the_recipients_of_a_correction_are_told_once_of_each_undo(corrector, index, singers, tmp_path):
    config = corrector.config.model_copy(update={"people_file": tmp_path / "people.toml"})
    subscriber = Subscriber(index, config, tmp_path / "alerts")
    subscriber.watch(query=f"about:{ODALYS.id}", pace="urgent")
    add_stories(index, [LATER])
    subscriber.check()
    for _ in range(2):
        change = corrector.remove_person(LATER.id, ODALYS.id)
        subscriber.check()
        corrector.undo(change.id)
        subscriber.check()
        subscriber.check()
    undos = [[each["undo"] for each in message["corrections"]] for message in subscriber.messages()[1:]]
    assert undos == [[False], [True], [False], [True]]
