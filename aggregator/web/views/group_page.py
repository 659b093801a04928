"""Lists the events of a group, such as a cast or a family, for its page and for the API."""

from collections.abc import Sequence
from dataclasses import dataclass

from aggregator.model import Person
from aggregator.people.gazetteer.entry import FROM_USER, Group
from aggregator.web.context import AppContext
from aggregator.web.readers import ReaderState
from aggregator.web.views import mutes
from aggregator.web.views.events.cards import EventCard, event_cards
from aggregator.web.views.people.person_news import group_events


@dataclass(frozen=True, slots=True)
class GroupNews:
    """The news on the page of a group.

    members: those who may be named. left_out: the number of events that the reader has hidden or muted.
    """

    members: Sequence[Person]
    cards: Sequence[EventCard]
    left_out: int


def find_group_with_page(context: AppContext, slug: str) -> Group | None:
    """Return the group with this id. A shipped band has a person's page instead."""
    gazetteer = context.gazetteer
    is_person = slug in gazetteer.entries or slug in gazetteer.merged
    if is_person and not gazetteer.own_band_members(slug):
        return None
    return next((group for group in gazetteer.groups if group.id == slug), None)


def load_group_news(context: AppContext, group: Group, reader: ReaderState) -> GroupNews:
    """Return the current events of the members who are neither minors nor private people."""
    members = [context.person(id) for id in group.members if id in context.gazetteer.entries and context.is_listed(id)]
    band = [context.person(group.id)] if group.id in context.gazetteer.entries else []
    cards = event_cards(context, group_events(context, [*band, *members]))
    visible = mutes.filter_group_cards(context, reader, group, cards)
    named = [] if group.origin == FROM_USER else members  # the operator's facts are not shown
    return GroupNews(named, visible, len(cards) - len(visible))
