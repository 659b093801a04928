"""Describes an editor's move of stories between events for the log of changes, and moves them back from that entry."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from aggregator.clusters.threads.records import current_thread_id
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.corrections import place_stories, unpin_stories
from aggregator.index.query.nodes import Exact
from aggregator.index.query.visibility import including_hidden
from aggregator.model import Story


class LoggedMove(NamedTuple):
    """The move of one story. The log of changes stores it as a list of these values, by the id of the story.

    An entry from before release 0.5 has only the first two.
    """

    event_before: str
    event_after: str
    joined_before: str = ""
    thread_before: str | None = None


def move_stories_back(index: Index, logged_values: Mapping[str, Sequence[Any]], by: str) -> None:
    """Return stories to the events that an editor moved them from. A story that has been moved again stays.

    logged_values: the values of each `LoggedMove`, by story id. by: the editor who undoes the move.
    Raises BadInput if no story can be moved back.
    """
    stories = []
    values_by_id = dict(logged_values)
    logged_ids = list(logged_values)
    for logged_id, story in zip(logged_ids, index.get(logged_ids), strict=True):
        if story:
            stories.append(story)
            values_by_id[story.id] = logged_values[logged_id]  # its id differs if it has been merged since
    moves = {story_id: LoggedMove(*values) for story_id, values in values_by_id.items()}

    events = {}  # by story id
    for story in stories:
        move = moves[story.id]
        if _is_still_in_event(story, move.event_after):
            events[story.id] = _find_event_to_return_to(index, move.event_before, moves)
    if not events:
        raise BadInput("These stories have been moved again or deleted since; undo the later correction first")
    place_stories(index, events, by)
    unpin_stories(index, {story_id: moves[story_id].joined_before for story_id in events})
    index.refresh()

    # An event has the id of one of its stories. If that story has moved back, the event exists again.
    restored_events = events.keys() & events.values()
    for event in restored_events:
        has_logged_thread = len(values_by_id[event]) == len(LoggedMove._fields)
        if has_logged_thread:
            _return_to_thread(index, event, moves[event].thread_before)


def _is_still_in_event(story: Story, event: str) -> bool:
    """Return whether a story is in the event that it was moved to."""
    if event in story.other_ids:  # the event had its id from this story, which has got another id in a merge
        event = story.id
    return story.event_id == event


def _find_event_to_return_to(index: Index, event: str, moves: Mapping[str, LoggedMove]) -> str:
    """Return the id that an event has today. It may have been merged into another one since the move."""
    (namesake,) = index.get([event])  # the story from which the event had its id
    if namesake and event not in moves:
        return namesake.event_id
    return event


def _return_to_thread(index: Index, event: str, thread: str | None) -> None:
    """Put the stories of an event into the thread that it was in, or into none."""
    stories = index.scan(including_hidden(Exact("cluster", event)))
    story_ids = [story.id for story in stories]
    if thread:
        thread = current_thread_id(index, thread)
    index.set_threads(dict.fromkeys(story_ids, thread))
