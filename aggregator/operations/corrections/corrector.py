"""Makes a correction, logs it, and undoes it."""

import secrets
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, Literal, get_args

from aggregator.config import Config
from aggregator.dedupe.assignments import assignment_of
from aggregator.dedupe.event_corrections import add_event_correction
from aggregator.errors import BadInput, IndexUnavailable
from aggregator.index import Index, thread_corrections
from aggregator.index.corrections import add_correction, place_stories, remove_correction, unpin_stories
from aggregator.model import Correction, Story
from aggregator.operations.corrections import event_wide
from aggregator.operations.corrections.digest_files import render_digests_again
from aggregator.operations.corrections.stories import StoryAction, describe_removal, plan_correction
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.changes.record import JournalEntry
from aggregator.people.gazetteer.journal import ChangeRefused, Journal
from aggregator.query.nodes import Exact
from aggregator.query.visibility import including_hidden
from aggregator.revisions.corrections import has_correction, with_corrections, with_printed_name
from aggregator.store import change_log
from aggregator.store.change_log import LoggedChange
from aggregator.store.entries import update_entry
from aggregator.threads.records import current_thread_id, read_pins

Action = Literal[StoryAction, "show", "leave-event", "merge-events", "merge-threads"]
ACTIONS: tuple[Action, ...] = get_args(Action)
_UNDO_DETAILS = frozenset({"stories", "moves", "threads", "journal"})  # a change has one of them if it can be undone
MAX_LOGGED_STORIES = 200  # an entry of the log holds 64 KiB
MAX_OCCUPATION_CHARS = 60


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

    def correct(
        self, action: Action, target: str, value: str = "", *, occupation: str = "", only_story: bool = False
    ) -> LoggedChange:
        """target: the id of a story, or for a merge that of an event or a thread.

        value: the person or the topic, or for a merge the id of the event or thread that remains.
        occupation, only_story: see `remove_person`.
        """
        if action != "remove-person" and (occupation or only_story):
            raise BadInput("An occupation and “only this story” apply only to the removal of a person; leave them out")
        match action:
            case "remove-person":
                return self.remove_person(target, value, occupation, only_story=only_story)
            case "show":
                return self._show(self._story(target))
            case "leave-event":
                return self._leave_event(self._story(target))
            case "merge-events":
                return self._merge_events(target, value)
            case "merge-threads":
                return self._merge_threads(target, value)
        story = self._story(target)
        return self._correct_story(story, *plan_correction(action, story, value, self.get_gazetteer))

    def remove_person(self, target: str, name: str, occupation: str = "", *, only_story: bool = False) -> LoggedChange:
        """Remove a known person from a story's event, and from the later stories of that event and its thread.

        occupation: that of the other person whom the stories mean by the name.
        only_story: correct just the story and its copies, as for a name that is not in the gazetteer.
        If the removal from another story already covers this one, it gets its own, so that each can be undone.
        """
        occupation = " ".join(occupation.split())
        if len(occupation) > MAX_OCCUPATION_CHARS:
            raise BadInput(f"The occupation has more than {MAX_OCCUPATION_CHARS} characters; give a word or two")
        self.index.refresh()
        story = self._story(target)
        before = with_corrections(story, [each for each in story.corrections if each.kind != "remove-person"])
        try:
            correction, _ = plan_correction("remove-person", story, name, self.get_gazetteer)
        except BadInput:
            correction, _ = plan_correction("remove-person", before, name, self.get_gazetteer)
        name = next((person.name for person in before.people if person.id == correction.value), correction.name)
        correction = replace(correction, occupation=occupation)
        for earlier in self._find_in_force(story, correction):
            only_story = only_story or not correction.value or event_wide.is_event_wide(earlier)
            if only_story and earlier.details.get("story") == story.id:
                return earlier
        if only_story or not correction.value:
            return self._correct_story(story, correction, describe_removal(name, 1, occupation))
        plan, stories = event_wide.plan_removal(self.index, story, correction, self.get_gazetteer())
        text = describe_removal(name, len({each.duplicate_of or each.id for each in stories}), occupation)
        stories = stories[:MAX_LOGGED_STORIES]
        details = {"story": story.id, "stories": [each.id for each in stories], "person": correction.value}
        with self._logged("story", text, details) as change:
            correction = replace(correction, id=change.id)
            for each in stories:
                add_correction(self.index, each.id, with_printed_name(correction, each))
            add_event_correction(self.index, replace(plan, correction=correction))
        self._publish([each.id for each in stories])
        return change

    def move_story(self, story: Story, event: str) -> LoggedChange:
        """Put a story that is no duplicate into an event."""
        text = "Took a story out of its event" if event == story.id else "Moved a story into an event"
        return self._move(text, story.id, [(story, event)])

    def move_event(self, event: str, thread: str | None) -> str | None:
        """See `thread_corrections.move_event`."""
        self.index.refresh()
        before = next(iter(self._originals(event)), None)
        unpinned = [] if event in read_pins(self.index) else [event]
        thread = thread_corrections.move_event(self.index, event, thread)
        text = "Moved an event into a thread" if thread else "Took an event out of its thread"
        details = {"story": before and before.id, "threads": [before and before.thread, thread], "events": [event]}
        details["unpinned"] = unpinned
        change_log.log_change(self.index, self.now, self.by, "event", text, details=details)
        self._publish(event_wide.follow_move(self.index, details))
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
        story_ids = event_wide.undo_removal(self.index, change) if event_wide.is_event_wide(change) else []
        for story_id in details.get("stories", ()):
            remove_correction(self.index, story_id, change.id)
        if "moves" in details:
            self._move_back(details["moves"])
        if "threads" in details:
            before, after = details["threads"]
            thread_corrections.move_back(self.index, details["events"], before, after, details.get("unpinned", ()))
        if change.topic == "event":
            story_ids = event_wide.follow_move(self.index, details)
        if "journal" in details:
            self._undo_journal_entry(details["journal"])
        undone = change_log.save_change(self.index, replace(change, undone=self.now, undone_by=self.by))
        self._publish([*details.get("stories", ()), *story_ids])
        return undone

    def _story(self, story_id: str) -> Story:
        (story,) = self.index.get([story_id])
        if story is None:
            raise BadInput(f"There is no story {story_id[:64]!r}; it may have been taken down")
        return story

    def _find_in_force(self, story: Story, removal: Correction) -> Iterator[LoggedChange]:
        """The changes that have already made this removal."""
        if any(person.id == removal.value for person in story.people):
            return
        for each in story.corrections:
            is_same = (each.kind, each.value or each.name) == (removal.kind, removal.value or removal.name)
            if is_same and removal.occupation in ("", each.occupation):
                yield from filter(None, [change_log.get_change(self.index, each.id)])

    def _correct_story(self, story: Story, correction: Correction, text: str) -> LoggedChange:
        """Copies have the same text, and so the same mistake."""
        duplicates = self.index.scan(including_hidden(Exact("duplicate_of", story.id)))
        stories = [story, *(duplicate for duplicate in duplicates if duplicate.duplicate_kind == "copy")]
        ids = [story.id for story in stories]
        with self._logged("story", text, {"story": story.id, "stories": ids}) as change:
            for each in stories:
                add_correction(self.index, each.id, with_printed_name(replace(correction, id=change.id), each))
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
        unpinned = sorted(set(events).difference(read_pins(self.index)))
        details = {"story": events[0], "threads": [thread, into], "events": events, "unpinned": unpinned}
        with self._logged("event", "Merged a thread into another", details) as change:
            thread_corrections.merge_threads(self.index, thread, into)
        self._publish(event_wide.follow_move(self.index, details))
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
        places = {}
        for story, event in moves:
            keeps_reason = len(moves) <= MAX_LOGGED_STORIES or assignment_of(story).is_manual
            places[story.id] = [story.event_id, event, story.joined if keeps_reason else "", story.thread]
        details = {"story": shown_story, "moves": places}
        with self._logged("event", text, details) as change:
            place_stories(self.index, {story.id: event for story, event in moves}, self.by)
        self._publish(event_wide.follow_move(self.index, details))
        return change

    def _move_back(self, moves: Mapping[str, Sequence[Any]]) -> None:
        """moves: by story id, the event before and after and, since release 0.5, its `joined` and thread before.

        A story that has been moved again stays where it is.
        """
        events = {}
        stories = {id: story for id, story in zip(moves, self.index.get(list(moves)), strict=True) if story}
        moves = {**moves, **{story.id: moves[id] for id, story in stories.items()}}  # some may have been merged since
        for story in stories.values():
            before, after, *_ = moves[story.id]
            if story.event_id == (story.id if after in story.other_ids else after):
                (namesake,) = self.index.get([before])  # shows whether that event has since merged into another
                events[story.id] = namesake.event_id if namesake and before not in moves else before
        if not events:
            raise BadInput("These stories have been moved again or deleted since; undo the later correction first")
        place_stories(self.index, events, self.by)
        earlier = {story_id: moves[story_id][2:] or ("", None) for story_id in events}
        unpin_stories(self.index, {story_id: joined for story_id, (joined, _) in earlier.items()})
        self.index.refresh()
        for event in events.keys() & events.values():  # events that exist again, and return to their threads
            if thread := moves[event][3:]:
                ids = [story.id for story in self.index.scan(including_hidden(Exact("cluster", event)))]
                self.index.set_threads(dict.fromkeys(ids, thread[0] and current_thread_id(self.index, thread[0])))

    def _undo_journal_entry(self, number: int) -> None:
        journal = Journal(self.config.people_file)
        try:
            if number not in journal.read().undone:  # `aggregator people undo` leaves the log as it is
                journal.undo(number, f"by {self.by}")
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


def concerns_story(change: LoggedChange, story_id: str, story: Story | None) -> bool:
    """Whether the change was made to the story, or reached it later. story: None if it has been deleted."""
    is_listed = story_id in (change.details.get("story"), *change.details.get("stories", ()))
    return is_listed or (story is not None and has_correction(story, change.id))
