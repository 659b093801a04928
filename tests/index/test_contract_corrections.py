"""Corrections on every backend: they take effect at once, survive later writes, and can be undone."""

from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.clusters.threads.records import current_thread_id
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index, Search, open_index
from aggregator.index.audit_log import load_changes, log_change
from aggregator.index.copying import IndexCopier
from aggregator.index.corrections import add_correction
from aggregator.index.maintenance import migrate_index
from aggregator.index.query.nodes import Everything, Exact, Node, Words
from aggregator.index.retag_queue import RetagTask
from aggregator.index.takedowns import Takedown
from aggregator.model import Correction, TaggedPerson
from aggregator.operations.corrections.corrector import Action, Corrector
from aggregator.operations.takedown.forget import take_down
from aggregator.serialization import to_json
from tests.support.backends import temporary_server_index
from tests.support.lawsuit_story import LAWSUIT, UNRELATED_STORIES, load_story
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.web import make_web_gazetteer

# The action and its value, a query, and whether the story matches it after the correction.
CORRECTIONS: list[tuple[Action, str, Node, bool]] = [
    ("remove-person", "The Merrow", Exact("celebrity", ODALYS.id), False),
    ("remove-person", "Bo Reed", Exact("name", "bo reed"), False),
    ("add-person", "Tavi B", Exact("about", "tavian-brightwater"), True),
    ("remove-topic", "lawsuit", Exact("happening", "lawsuit"), False),
    ("remove-label", "", Exact("is", "rumour"), False),
    ("promotion", "", Exact("is", "promotion"), True),
    ("hide", "", Words("landlord"), False),
]


@pytest.fixture
def corrector(index: Index, tmp_path: Path) -> Corrector:
    index.put([LAWSUIT, *UNRELATED_STORIES])
    index.refresh()
    config = Config.load().model_copy(update={"digest_dir": tmp_path / "digests", "archive_dir": tmp_path / "archive"})
    return Corrector(config, index, make_web_gazetteer, "ada", NOON)


@pytest.fixture
def other_index(tmp_path: Path) -> Iterator[Index]:
    with closing(open_index(f"embedded:{tmp_path / 'other'}")) as index:
        yield index


def matches(index: Index, query: Node) -> bool:
    return LAWSUIT.id in [hit.story.id for hit in index.search(Search(query)).hits]


def test_each_correction_changes_searches_at_once_and_can_be_undone(corrector: Corrector, index: Index) -> None:
    before = load_story(index)
    for action, value, query, is_match in CORRECTIONS:
        assert matches(index, query) != is_match, action
        change = corrector.correct(action, LAWSUIT.id, value)
        assert matches(index, query) == is_match, action
        assert corrector.undo(change.id).undone_by == "ada"
        assert load_story(index) == before, action


def test_corrections_survive_every_way_of_writing_a_story(corrector: Corrector, index: Index) -> None:
    before = load_story(index)
    changes = [corrector.correct(action, LAWSUIT.id, value) for action, value, _, _ in CORRECTIONS]
    corrected = load_story(index)
    index.put([LAWSUIT])  # a replay
    index.put([before])  # a process that read the story earlier
    index.put([corrected])
    index.retag([before])
    index.retag([corrected])
    index.load([load_story(index)])
    assert load_story(index) == corrected
    for change in changes:
        corrector.undo(change.id)
    assert load_story(index) == before


def test_a_correction_applies_to_an_edited_text_and_undo_restores_the_new_tags(corrector: Corrector) -> None:
    change = corrector.correct("remove-person", LAWSUIT.id, ODALYS.id)
    mention = replace(ODALYS, role="mention")
    edited = replace(
        LAWSUIT, body="Another text.", text_hash="new", fetched=NOON + timedelta(hours=1), people=(mention,)
    )
    assert corrector.index.put([edited])[0].people == ()
    corrector.undo(change.id)
    assert load_story(corrector.index).people == (mention,)


def test_a_removed_person_stays_removed_under_a_new_id(corrector: Corrector, index: Index) -> None:
    corrector.correct("remove-person", LAWSUIT.id, ODALYS.id)
    merged = TaggedPerson("the-merrow", "The Merrow", "about", 0.9)
    index.retag([replace(LAWSUIT, people=(merged,), mentions=(replace(LAWSUIT.mentions[0], person=merged.id),))])
    assert load_story(index).people == ()


def test_only_the_retag_query_finds_a_hidden_story(corrector: Corrector, index: Index) -> None:
    corrector.correct("hide", LAWSUIT.id)
    assert {story.id for story in index.scan(Everything())} == {story.id for story in UNRELATED_STORIES}
    assert len(list(index.scan_fields(Everything(), ("id",)))) == 2
    assert len(index.top_clusters(Everything(), 10)) == 2
    assert index.top_values(Everything(), "celebrity", 10) == ()
    assert index.timeline(Everything(), (NOON, NOON + timedelta(days=1))) == (2,)
    assert matches(index, RetagTask().query)
    assert matches(index, RetagTask(people=(ODALYS.id,)).query)
    corrector.correct("show", LAWSUIT.id)
    assert matches(index, Everything())


def test_duplicates_are_corrected_with_their_original(corrector: Corrector, index: Index) -> None:
    (copy,) = index.put([make_full_story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1))])
    index.refresh()
    change = corrector.correct("hide", LAWSUIT.id)
    assert load_story(index, copy.id).is_hidden
    corrector.undo(change.id)
    assert not load_story(index, copy.id).is_hidden


def test_a_copy_of_the_index_has_the_corrections_and_their_log(corrector: Corrector, other_index: Index) -> None:
    change = corrector.correct("hide", LAWSUIT.id)
    IndexCopier(corrector.index, other_index, "source", lambda _: None).fill()
    assert load_story(other_index).is_hidden
    replace(corrector, index=other_index).undo(change.id)
    assert matches(other_index, Everything())


@pytest.mark.elasticsearch
def test_a_migration_keeps_corrections_and_they_can_still_be_undone(elasticsearch: str, tmp_path: Path) -> None:
    with (
        temporary_server_index(elasticsearch) as address,
        closing(open_index(address)) as index,
    ):
        config = Config.load().model_copy(update={"index": address, "digest_dir": tmp_path})
        corrector = Corrector(config, index, make_web_gazetteer, "ada", NOON)
        index.put([LAWSUIT])
        change = corrector.correct("remove-topic", LAWSUIT.id, "lawsuit")
        corrector.correct("hide", LAWSUIT.id)
        before = load_story(index)
        migrate_index(config, lambda _: None)
        assert load_story(index) == before
        assert matches(index, Everything()) is False
        corrector.undo(change.id)
        assert "lawsuit" in load_story(index).happenings


def test_merging_indexes_corrects_a_story_that_both_have(corrector: Corrector, other_index: Index) -> None:
    corrector.correct("hide", LAWSUIT.id)
    other_index.put([LAWSUIT])
    IndexCopier(corrector.index, other_index, "source", lambda _: None).merge()
    assert load_story(other_index).is_hidden


def test_a_story_hidden_without_a_log_entry_can_be_shown_again(corrector: Corrector, index: Index) -> None:
    add_correction(index, LAWSUIT.id, Correction("of-another-index", "hide"))
    assert corrector.correct("show", LAWSUIT.id).text == "Showed a story again"
    assert matches(index, Everything())


def test_stories_that_are_replayed_after_a_restore_get_their_corrections_back(corrector: Corrector) -> None:
    index, (pier, dock) = corrector.index, UNRELATED_STORIES
    corrector.correct("remove-person", LAWSUIT.id, ODALYS.id)
    corrector.correct("merge-events", dock.id, pier.id)
    index.delete([LAWSUIT.id, pier.id, dock.id])  # the backup of a server has only the key-value store
    index.put([LAWSUIT, *UNRELATED_STORIES])
    index.refresh()
    assert load_story(index).people == ()
    assert load_story(index, dock.id).event_id == pier.id


def test_events_are_merged_and_split_and_both_can_be_undone(corrector: Corrector, index: Index) -> None:
    def get_event_ids() -> list[str]:
        return [load_story(index, story.id).event_id for story in UNRELATED_STORIES]

    pier, dock = UNRELATED_STORIES
    merge = corrector.correct("merge-events", dock.id, pier.id)
    assert get_event_ids() == [pier.id, pier.id]
    split = corrector.correct("leave-event", pier.id)  # the story that gave the event its id
    assert get_event_ids() == [pier.id, dock.id]
    with pytest.raises(BadInput, match="undo the later correction first"):
        corrector.undo(merge.id)
    corrector.undo(split.id)
    assert get_event_ids() == [pier.id, pier.id]
    corrector.undo(merge.id)
    assert get_event_ids() == [pier.id, dock.id]


def test_a_merge_of_threads_can_be_undone(corrector: Corrector, index: Index) -> None:
    first, second = (corrector.move_event(story.id, "new") or "" for story in UNRELATED_STORIES)
    change = corrector.correct("merge-threads", second, first)
    assert [load_story(index, story.id).thread for story in UNRELATED_STORIES] == [first, first]
    corrector.undo(change.id)
    assert [load_story(index, story.id).thread for story in UNRELATED_STORIES] == [first, second]
    assert current_thread_id(index, second) == second


def test_a_takedown_deletes_a_hidden_story_and_its_words_in_the_log(corrector: Corrector, index: Index) -> None:
    corrector.correct("remove-person", LAWSUIT.id, "Bo Reed")
    corrector.correct("hide", LAWSUIT.id)
    take_down(corrector.config, index, Takedown(LAWSUIT.site, True, NOON, "root"))
    assert index.get([LAWSUIT.id]) == (None,)
    assert "Reed" not in "".join(to_json(entry) for kind in index.entry_kinds() for entry in index.list_entries(kind))
    assert [change.by for change in load_changes(index)] == ["ada", "ada"]


def test_a_correction_that_changes_nothing_is_rejected_and_not_logged(corrector: Corrector, index: Index) -> None:
    invalid_requests: list[tuple[Action, str, str, str]] = [
        ("hide", "unknown", "", "no story 'unknown'"),
        ("show", LAWSUIT.id, "", "not hidden"),
        ("remove-person", LAWSUIT.id, "Tavi B", "choose one of: odalys-merrowick, Bo Reed"),
        ("remove-person", LAWSUIT.id, "", "choose one of"),
        ("add-person", LAWSUIT.id, "Tavian Brightwatr", "did you mean Tavian Brightwater"),
        ("add-person", LAWSUIT.id, "The Merrow", "already has"),
        ("remove-topic", LAWSUIT.id, "wedding", "choose one of: "),
        ("leave-event", LAWSUIT.id, "", "the only one"),
        ("merge-events", LAWSUIT.id, LAWSUIT.id, "already one event"),
        ("merge-events", LAWSUIT.id, "", "no event"),
        ("merge-threads", "x", "y", "no thread"),
    ]
    for action, target, value, message in invalid_requests:
        with pytest.raises(BadInput, match=message):
            corrector.correct(action, target, value)
    assert load_changes(index) == []
    with pytest.raises(BadInput, match="no correction"):
        corrector.undo(log_change(index, NOON, "bo", "watch", "Added a watch").id)
