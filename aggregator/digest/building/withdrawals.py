"""Takes stories that were retracted or removed out of those places of a digest that have no room for their mark."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from aggregator.attribution.outlet_names import outlet_name
from aggregator.digest.contents.changes import StoryChange, story_changes
from aggregator.digest.contents.edition import Edition
from aggregator.digest.contents.items import BriefEvent, DigestEvent
from aggregator.digest.contents.parts import lead_of
from aggregator.model import Story
from aggregator.revisions.marks import story_marks
from aggregator.search.ranking.summary import may_summarise
from aggregator.search.sites import load_outlets
from aggregator.search.sourcing.citations import compact_name


def list_cited_ids(edition: Edition) -> Iterator[str]:
    """Yield the ids of the stories that an edition quotes or links to beside its headlines."""
    yield from (item.quote.story for item in edition.items if item.quote)
    yield from (change.id for change in edition.changes)
    for event in edition.events:
        yield from (link.id for link in (event.first, *event.others) if link)
        if event.summary:
            yield event.summary.story


def without_withdrawn[Item: (DigestEvent, BriefEvent)](item: Item, stories: Mapping[str, Story]) -> Item:
    """Return an item without its quotations from withdrawn stories and its links to them. Its headlines stay.

    Its summary also goes if that is from another story with a note.
    A hidden story is left to `correct_edition`, so that it returns to a file when an editor undoes that.
    """

    def is_gone(id: str) -> bool:
        story = stories.get(id)
        return id != lead_of(item).id and story is not None and story.is_withdrawn and not story.is_hidden

    def is_unfit(id: str) -> bool:
        story, lead_id = stories.get(id), lead_of(item).id
        return id != lead_id and story is not None and not may_summarise(story, lead_id) and not story.is_hidden

    quote = None if item.quote and is_gone(item.quote.story) else item.quote
    if isinstance(item, BriefEvent):
        return replace(item, quote=quote)
    return replace(
        item,
        quote=quote,
        summary=None if item.summary and is_unfit(item.summary.story) else item.summary,
        first=None if item.first and is_gone(item.first.id) else item.first,
        others=tuple(link for link in item.others if not is_gone(link.id)),
    )


def without_retracted_credit(event: DigestEvent, stories: Iterable[Story]) -> DigestEvent:
    """Return an event without a word on who was first or earliest, if that outlet has retracted one of its stories."""
    retracted = [story for story in stories if "retracted" in story_marks(story)]
    outlets = {_identify_outlet(name) for story in retracted for name in _list_outlet_names(story)}
    if event.by and _identify_outlet(event.by) in outlets:
        event = replace(event, by="", broke="", is_first_established=False)
    if event.earliest and _identify_outlet(event.earliest) in outlets:
        event = replace(event, earliest="", broke=event.broke if event.by else "")
    return event


def update_changes(changes: Sequence[StoryChange], stories: Mapping[str, Story]) -> Iterator[StoryChange]:
    """Yield the changes. A corrected story that was withdrawn since is listed as that, unless it already is."""
    withdrawn_ids = {change.id for change in changes if change.what != "corrected"}
    for change in changes:
        story = stories.get(change.id)
        if story and story.is_withdrawn and change.url and change.id not in withdrawn_ids:
            withdrawal = next(story_changes(story))
            yield replace(change, what=withdrawal.what, at=withdrawal.at, note=withdrawal.note)
        else:
            yield change


def _list_outlet_names(story: Story) -> Iterator[str]:
    """Yield the names under which other outlets may credit a story."""
    yield from (outlet_name(story), story.publisher or "", story.site)
    if listed := load_outlets().find_by_url(story.canonical_url):
        yield listed.name


def _identify_outlet(name: str) -> str:
    return load_outlets().find_id(name) or compact_name(name)
