"""The data of the page on which an editor changes a digest."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from hashlib import blake2b

from aggregator.attribution.outlet_names import outlet_name
from aggregator.channels import Channel
from aggregator.channels.subscriptions import has_unsubscribed
from aggregator.digest import CreditedQuote, Edition, ItemUpdate, LaterHeadline, StoryLink
from aggregator.digest.building.sections import display_title
from aggregator.digest.drafts import find_missed_days, open_days
from aggregator.digest.editing.applying import event_stories
from aggregator.digest.editing.edits import DigestEdits, list_dropped_stories, load_edits
from aggregator.index import Index
from aggregator.model import Story
from aggregator.web.context import AppContext
from aggregator.web.requests.dependencies import digest_service
from aggregator.web.views.editions import DIGEST_TTL_S

MAX_HEADLINES = 12  # to choose from


@dataclass(frozen=True, slots=True)
class DraftItem:
    """lead: the story shown. is_brief: it is listed by its headline only. headlines: the choices, the lead first."""

    event: str
    lead: StoryLink
    teaser: str
    teaser_credit: str
    quote: CreditedQuote | None
    related: tuple[StoryLink, ...]
    note: str
    is_brief: bool
    headlines: tuple[StoryLink, ...]
    updates: tuple[ItemUpdate, ...] = ()
    later: LaterHeadline | None = None


@dataclass(frozen=True, slots=True)
class DigestDraft:
    """days: those that can be edited. dropped: a story for each dropped event.

    recipients: each with whether it has unsubscribed. fingerprint: changes when the draft does.
    missed_days: see `find_missed_days`. earlier_draft: see `find_earlier_draft`.
    """

    edition: Edition
    edits: DigestEdits
    items: tuple[DraftItem, ...]
    dropped: tuple[StoryLink, ...]
    days: tuple[date, ...]
    recipients: tuple[tuple[Channel, bool], ...]
    fingerprint: str
    missed_days: tuple[date, ...]
    earlier_draft: date | None


def load_draft(context: AppContext, day: date) -> Edition:
    """Return the digest of a day as composed from the current index, with the editor's changes."""
    composer = digest_service(context).composer
    digest = context.cache.get_or_set(("draft", day), DIGEST_TTL_S, lambda: composer.compose(day))
    return composer.add_edits_and_updates(digest).edition


def fingerprint(edition: Edition) -> str:
    """Return a hash of a digest's stories and notes.

    Counts are left out, because they change with every crawl.
    """
    items = [(event.lead.id, event.editor_note) for event in edition.events]
    items += [(brief.id, brief.editor_note) for brief in edition.also]
    items += [(brief.id, "") for brief in edition.since_midnight]
    return blake2b(ascii((items, edition.editor_note)).encode(), digest_size=8).hexdigest()


def edits_version(edits: DigestEdits) -> str:
    """Return a hash of the editor's changes to a digest, which changes with every edit but not with the news."""
    return blake2b(ascii(edits.without_pinned_drops()).encode(), digest_size=8).hexdigest()


def find_earlier_draft(context: AppContext, missed_days: Sequence[date]) -> date | None:
    """Return the missed day that must be sent first, because it still has a draft of its own."""
    digests = digest_service(context)
    return next((day for day in missed_days if digests.is_open(day) and not load_draft(context, day).is_empty), None)


def describe_draft(context: AppContext, day: date) -> DigestDraft:
    index, edition = context.index, load_draft(context, day)
    edits = load_edits(index, day) or DigestEdits()
    dropped = _find_dropped(index, day, edits)
    channels = digest_service(context).recipients(day)
    missed_days = find_missed_days(digest_service(context), day)
    return DigestDraft(
        edition=edition,
        edits=edits,
        items=tuple(_items(context, edition)),
        dropped=tuple(
            StoryLink(story.id, display_title(story), "", context.site_name(story.site)) for story in dropped
        ),
        days=tuple(sorted({day, *open_days(digest_service(context))})),
        recipients=tuple((channel, has_unsubscribed(index, "digest", channel)) for channel in channels),
        fingerprint=fingerprint(edition),
        missed_days=tuple(missed_days),
        earlier_draft=find_earlier_draft(context, missed_days),
    )


def _find_dropped(index: Index, day: date, edits: DigestEdits) -> list[Story]:
    """Return for each dropped event the story that the editor saw, or another if that one can no longer be shown."""
    if not edits.dropped:
        return []
    stories = index.get(list_dropped_stories(index, day))
    seen = {story.event_id: story for story in stories if story and not story.is_withdrawn}
    return [*([seen[event]] if event in seen else event_stories(index, event)[-1:]) for event in edits.dropped]


def _items(context: AppContext, edition: Edition) -> list[DraftItem]:
    items = []
    for event in edition.events:
        lead = StoryLink(event.lead.id, event.lead.title, event.lead.url, event.lead.outlet)
        teaser = event.teaser(), event.summary_credit
        headlines = _headlines(context, event.id, lead)
        item = DraftItem(event.id, lead, *teaser, event.quote, event.related, event.editor_note, False, headlines)
        items.append(replace(item, updates=event.updates, later=event.later))
    for brief in edition.also:
        lead = StoryLink(brief.id, brief.title, brief.url, brief.outlet)
        headlines = _headlines(context, brief.event, lead)
        item = DraftItem(brief.event, lead, "", "", brief.quote, brief.related, brief.editor_note, True, headlines)
        items.append(replace(item, updates=brief.updates, later=brief.later))
    return items


def _headlines(context: AppContext, event: str, lead: StoryLink) -> tuple[StoryLink, ...]:
    """Return the headlines that an editor can choose for an event: the lead, then the others, latest first.

    Each outlet's headline is listed once.
    """
    links = {(lead.title, lead.outlet): lead}
    for story in reversed(event_stories(context.index, event)):
        link = StoryLink(story.id, display_title(story), story.url, outlet_name(story))
        links.setdefault((link.title, link.outlet), link)
    return tuple(links.values())[:MAX_HEADLINES]
