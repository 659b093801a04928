"""Corrections for the pages and the API: the log as one key may see it, and the choices for a merge."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from aggregator.index import Search
from aggregator.index.audit_log import LoggedChange, load_changes
from aggregator.index.query.nodes import Between, Exact, all_of, any_of
from aggregator.model import Person, Story, TaggedPerson
from aggregator.operations.corrections.bulk_log import describe_change
from aggregator.operations.corrections.corrector import Corrector, can_be_undone, concerns_story
from aggregator.operations.corrections.event_wide import is_event_wide
from aggregator.people.describe import describe_tagged
from aggregator.utils.printable import sanitize
from aggregator.web.context import AppContext
from aggregator.web.requests.api_keys import ApiKey

MERGE_WINDOW = timedelta(days=7)  # before and after an event, for the events that are offered for a merge
MAX_CHOICES = 8
MAX_READ_STORIES = 100


@dataclass(frozen=True, slots=True)
class ChangeSummary:
    """An entry of the log of changes.

    by: the name of a key, or a user of the command line. topic: `story`, `event`, `person`, `watch` or `digest`.
    story, headline: the id and the current headline of the story concerned; null if there is none, or no longer.
    is_hidden: that story is hidden now. undone, undone_by: null unless the change was undone.
    is_event_wide: it covers the story's whole event, and later stories in that event and its thread.
    """

    id: str
    at: datetime
    by: str
    topic: str
    text: str
    story: str | None
    headline: str | None
    is_hidden: bool
    can_undo: bool
    undone: datetime | None
    undone_by: str | None
    is_event_wide: bool = False


def corrector(context: AppContext, key: ApiKey) -> Corrector:
    return Corrector(context.config, context.index, lambda: context.gazetteer, key.name, context.now().now)


def visible_changes(context: AppContext, key: ApiKey, before: str = "", story: str = "") -> list[LoggedChange]:
    """Return the logged changes that a key may see, newest first.

    Changes of watches need the permission `watch`, and all others `review`.
    before: only those older than the entry with this id. story: only those of this story.
    """
    (stored,) = context.index.get([story])
    return [
        change
        for change in load_changes(context.index, key.name)
        if ("watch" if change.topic == "watch" else "review") in key.may
        and (not before or change.id < before)
        and (not story or concerns_story(change, story, stored))
    ]


def summarise_changes(context: AppContext, changes: Sequence[LoggedChange]) -> tuple[ChangeSummary, ...]:
    stories = context.index.get([change.details.get("story") or "" for change in changes])
    return tuple(map(_summarise, changes, stories, strict=True))


def people_of_event(stories: Sequence[Story]) -> list[tuple[TaggedPerson, list[Story]]]:
    """Return each known person with the stories that are tagged with them, the most salient person first."""
    tags: dict[str, list[tuple[TaggedPerson, Story]]] = {}
    for story in stories:
        for person in story.people:
            tags.setdefault(person.id, []).append((person, story))
    ranked = sorted(tags.values(), key=lambda pairs: -sum(person.salience for person, _ in pairs))
    return [(pairs[0][0], [story for _, story in pairs]) for pairs in ranked]


def describe_tag(context: AppContext, person: TaggedPerson | Person) -> str:
    """Describe the person whom a tag means, so that an editor can spot a namesake."""
    return describe_tagged(person, context.gazetteer, context.now().now.date())


def similar_events(context: AppContext, story: Story) -> list[Story]:
    """Return one story of each other event about the same people, the closest in time first."""
    if not story.subject_ids:
        return []
    query = all_of(
        any_of(Exact("about", person) for person in story.subject_ids),
        Between(story.time - MERGE_WINDOW, story.time + MERGE_WINDOW),
    )
    others = [hit.story for hit in context.index.search(Search(query, "newest", MAX_READ_STORIES)).hits]
    by_event: dict[str, Story] = {}
    for other in sorted(others, key=lambda other: abs(other.time - story.time)):
        if other.event_id != story.event_id:
            by_event.setdefault(other.event_id, other)
    return list(by_event.values())[:MAX_CHOICES]


def _summarise(change: LoggedChange, story: Story | None) -> ChangeSummary:
    return ChangeSummary(
        id=change.id,
        at=change.at,
        by=sanitize(change.by),
        topic=change.topic,
        text=sanitize(describe_change(change)),
        story=story.id if story else None,
        headline=sanitize(story.title or story.url) if story else None,
        is_hidden=story is not None and story.is_hidden,
        can_undo=can_be_undone(change),
        undone=change.undone,
        undone_by=sanitize(change.undone_by) or None,
        is_event_wide=is_event_wide(change),
    )
