"""Makes a correction, logs it, and undoes it."""

import secrets
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, Literal, get_args

from aggregator.config import Config
from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index import Index, thread_corrections
from aggregator.index.corrections import add_correction, place_stories, remove_correction
from aggregator.model import Correction, Story
from aggregator.operations.corrections.digest_files import render_digests_again
from aggregator.operations.corrections.stories import StoryAction, plan_correction
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.changes.record import JournalEntry
from aggregator.people.gazetteer.journal import ChangeRefused, Journal
from aggregator.query.nodes import Exact
from aggregator.query.visibility import including_hidden
from aggregator.revisions.corrections import printed_name
from aggregator.store import change_log
from aggregator.store.change_log import LoggedChange
from aggregator.store.entries import update_entry

Action = Literal[StoryAction, "show", "leave-event", "merge-events", "merge-threads"]
ACTIONS: tuple[Action, ...] = get_args(Action)
_UNDO_DETAILS = frozenset({"stories", "moves", "threads", "journal"})  # a change has one of them if it can be undone


@dataclass(frozen=True)
class Corrector:
    """by: the name of the editor's key, or the user of the command line. Methods raise BadInput and IndexUnavailable.

    get_gazetteer: is called only for a correction that names a person.
    """

    config: Config
    index: Index
    get_gazetteer: Callable[[], Gazetteer]
    by: str
    now: datetime

    def correct(self, action: Action, target: str, value: str = "") -> LoggedChange:
        """target: the id of a story, or for a merge that of an event or a thread.

        value: the person or the topic, or for a merge the id of the event or thread that remains.
        """
        match action:
            case "show":
                return self._show(self._story(target))
            case "leave-event":
                return self._leave_event(self._story(target))
            case "merge-events":
                return self._merge_events(target, value)
            case "merge-threads":
                return self._merge_threads(target, value)
        return self._correct_story(action, self._story(target), value)

    def move_story(self, story: Story, event: str) -> LoggedChange:
        """Put a story that is no duplicate into an event."""
        text = "Took a story out of its event" if event == story.id else "Moved a story into an event"
        return self._move(text, story.id, [(story, event)])

    def move_event(self, event: str, thread: str | None) -> str | None:
        """See `thread_corrections.move_event`."""
        self.index.refresh()
        before = next(iter(self._originals(event)), None)
        thread = thread_corrections.move_event(self.index, event, thread)
        text = "Moved an event into a thread" if thread else "Took an event out of its thread"
        details = {"story": before and before.id, "threads": [before and before.thread, thread], "events": [event]}
        change_log.log_change(self.index, self.now, self.by, "event", text, details=details)
        self._publish()
        return thread

    def log_journal_entry(self, entry: JournalEntry, text: str) -> LoggedChange:
        """Log a change of the gazetteer that this editor has made."""
        return change_log.log_change(self.index, self.now, self.by, "person", text, details={"journal": entry.number})

    def undo(self, change_id: str) -> LoggedChange:
        """Returns the entry, marked as undone."""
        change = change_log.get_change(self.index, change_id)
        if change is None or change.owner or not can_be_undone(replace(change, undone=None)):
            raise BadInput(f"There is no correction {change_id[:40]!r}; see the list of corrections")
        if change.undone:
            raise BadInput(f"{change.undone_by} has already undone this correction")
        details = change.details
        for story_id in details.get("stories", ()):
            remove_correction(self.index, story_id, change.id)
        if "moves" in details:
            self._move_back(details["moves"])
        if "threads" in details:
            thread_corrections.move_back(self.index, details["events"], *details["threads"])
        if "journal" in details:
            self._undo_journal_entry(details["journal"])
        undone = change_log.save_change(self.index, replace(change, undone=self.now, undone_by=self.by))
        self._publish(details.get("stories", ()))
        return undone

    def _story(self, story_id: str) -> Story:
        (story,) = self.index.get([story_id])
        if story is None:
            raise BadInput(f"There is no story {story_id[:64]!r}; it may have been taken down")
        return story

    def _correct_story(self, action: StoryAction, story: Story, value: str) -> LoggedChange:
        """Copies have the same text, and so the same mistake."""
        correction, text = plan_correction(action, story, value, self.get_gazetteer)
        duplicates = self.index.scan(including_hidden(Exact("duplicate_of", story.id)))
        stories = [story, *(duplicate for duplicate in duplicates if duplicate.duplicate_kind == "copy")]
        ids = [story.id for story in stories]
        with self._logged("story", text, {"story": story.id, "stories": ids}) as change:
            for each in stories:
                add_correction(self.index, each.id, _for_story(replace(correction, id=change.id), each))
        self._publish(ids)
        return change

    def _show(self, story: Story) -> LoggedChange:
        hidings = [correction.id for correction in story.corrections if correction.kind == "hide"]
        if not hidings:
            raise BadInput("This story is not hidden")
        undone = None
        for correction_id in hidings:
            # After two stories or indexes were merged, the entry may list another id, or be undone already.
            remove_correction(self.index, story.id, correction_id)
            with suppress(BadInput):
                undone = self.undo(correction_id)
        if undone:
            return undone
        self._publish([story.id])
        text = "Showed a story again"
        return change_log.log_change(self.index, self.now, self.by, "story", text, details={"story": story.id})

    def _leave_event(self, story: Story) -> LoggedChange:
        if story.duplicate_of:
            story = self._story(story.duplicate_of)
        others = [other for other in self._originals(story.event_id) if other.id != story.id]
        if not others:
            raise BadInput("This story is the only one of its event")
        moves = [(story, story.id)]
        if story.event_id == story.id:  # the event has its id from this story, so the others need a new one
            moves += [(other, others[0].id) for other in others]
        return self._move("Took a story out of its event", story.id, moves)

    def _merge_events(self, event: str, into: str) -> LoggedChange:
        event, into = self._event_id(event), self._event_id(into)
        if event == into:
            raise BadInput("These are already one event; choose another")
        stories = self._originals(event)
        text = f"Merged an event of {len(stories)} {'story' if len(stories) == 1 else 'stories'} into another"
        return self._move(text, stories[0].id, [(story, into) for story in stories])

    def _merge_threads(self, thread: str, into: str) -> LoggedChange:
        thread, into = (thread_corrections.existing_thread(self.index, id) for id in (thread, into))
        if thread == into:
            raise BadInput("These are already one thread; choose another")
        events = sorted({story.event_id for story in self.index.scan(including_hidden(Exact("thread", thread)))})
        details = {"story": events[0], "threads": [thread, into], "events": events}
        with self._logged("event", "Merged a thread into another", details) as change:
            thread_corrections.merge_threads(self.index, thread, into)
        self._publish()
        return change

    def _event_id(self, event_or_story: str) -> str:
        if self._originals(event_or_story):
            return event_or_story
        (story,) = self.index.get([event_or_story])
        if story is None or not self._originals(story.event_id):
            raise BadInput(f"There is no event {event_or_story[:64]!r}; give the address or the id of an event")
        return story.event_id

    def _originals(self, event: str) -> list[Story]:
        return [story for story in self.index.scan(including_hidden(Exact("cluster", event))) if not story.duplicate_of]

    def _move(self, text: str, shown_story: str, moves: Sequence[tuple[Story, str]]) -> LoggedChange:
        details = {"story": shown_story, "moves": {story.id: [story.event_id, event] for story, event in moves}}
        with self._logged("event", text, details) as change:
            place_stories(self.index, {story.id: event for story, event in moves}, self.by)
        self._publish()
        return change

    def _move_back(self, moves: Mapping[str, Sequence[str]]) -> None:
        """moves: the event before and after, by story id. A story that has been moved again stays where it is."""
        events = {}
        for story in filter(None, self.index.get(list(moves))):
            before, after = moves[story.id]
            if story.event_id == after:
                (namesake,) = self.index.get([before])  # shows whether that event has since merged into another
                events[story.id] = namesake.event_id if namesake and before not in moves else before
        if not events:
            raise BadInput("These stories have been moved again or deleted since; undo the later correction first")
        place_stories(self.index, events, self.by)

    def _undo_journal_entry(self, number: int) -> None:
        try:
            Journal(self.config.people_file).undo(number, f"by {self.by}")
        except ChangeRefused as error:
            raise BadInput(str(error)) from None

    @contextmanager
    def _logged(self, topic: str, text: str, details: Mapping[str, Any]) -> Iterator[LoggedChange]:
        """The entry is written first, so that even a correction that was interrupted can be undone."""
        change = change_log.log_change(self.index, self.now, self.by, topic, text, details=details)
        try:
            yield change
        except IndexUnavailable:
            with suppress(IndexUnavailable):
                change_log.save_change(self.index, replace(change, text=f"{text} (interrupted; undo and repeat it)"))
            raise

    def _publish(self, story_ids: Sequence[str] = ()) -> None:
        """Make the correction searchable, and have every web server drop its cache."""
        self.index.refresh()
        update_entry(self.index, *change_log.LAST_CORRECTION, lambda _: {"token": secrets.token_hex(8)})
        if story_ids:
            render_digests_again(self.config, self.index, self.now, story_ids)


def can_be_undone(change: LoggedChange) -> bool:
    """Whether the change is a correction that is still in effect. Changes of watches and digests can't be undone."""
    is_correction = change.topic in ("story", "event", "person") and not _UNDO_DETAILS.isdisjoint(change.details)
    return is_correction and change.undone is None


def _for_story(correction: Correction, story: Story) -> Correction:
    if correction.kind == "remove-person" and correction.value:
        return replace(correction, name=printed_name(story, correction.value))
    return correction
