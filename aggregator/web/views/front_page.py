"""Builds the cards and the lines of the front page, for the page and for the API."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from aggregator.index.query.nodes import Everything
from aggregator.search.ranking.variety import Slot
from aggregator.web.context import AppContext
from aggregator.web.readers import ReaderState
from aggregator.web.views import front
from aggregator.web.views.events.cards import EventCard, add_past_caveats, event_cards
from aggregator.web.views.events.clusters import CLUSTER_TTL_S, cluster_summaries
from aggregator.web.views.events.hidden_outlets import OutletFilter
from aggregator.web.views.events.leads import LeadCriteria, choose_leads
from aggregator.web.views.events.updates import updates_since_read, withdrawn_since_read
from aggregator.web.views.front import FrontPageParams, RankedEvents
from aggregator.web.views.lines import EventLine, event_lines

MAX_RELATED = 3  # links beneath a card


@dataclass(frozen=True, slots=True)
class FrontPage:
    """One page of the front page, as a reader sees it.

    all_events, events: the ranking before and after the reader's mutes.
    updates: see `updates_since_read`. tabs: see `events_by_tab`. slots, line_slots, next_slots: see `split_page`.
    lines: by event id, those beneath the cards and those that follow them.
    withdrawn: the events that the reader has read, and whose stories were withdrawn since. They have `updates` too.
    """

    all_events: RankedEvents
    events: RankedEvents
    updates: Mapping[str, str]
    tabs: Mapping[str, tuple[str, ...]]
    slots: Sequence[Slot]
    line_slots: Sequence[Slot]
    next_slots: Sequence[Slot]
    cards: tuple[EventCard, ...]
    lines: Mapping[str, EventLine]
    withdrawn: tuple[EventLine, ...]

    def list_related(self, slot: Slot) -> tuple[tuple[EventLine, ...], int]:
        """Return the events to link beneath a card, and the number of further ones."""
        linked = tuple(self.lines[id] for id in slot.related[:MAX_RELATED] if id in self.lines)
        return linked, len(slot.related[MAX_RELATED:])


def load_front_page(
    context: AppContext, params: FrontPageParams, reader: ReaderState, languages: tuple[str, ...]
) -> FrontPage:
    """Return the events of a page with their headlines and caveats. Raises BadInput, UnknownPerson.

    languages: those in which the reader wants the headlines, the preferred one first.
    """
    all_events = front.rank_events(context, params)
    events = front.apply_mutes(context, all_events, reader)
    updates = updates_since_read(context, reader, events.ids)
    tabs = front.events_by_tab(context, events, reader, updates)
    slots, line_slots, next_slots = front.select_page(all_events, tabs[params.show], params)

    card_ids = tuple(slot.id for slot in slots)
    line_ids = [*slot.related[:MAX_RELATED] for slot in slots] + [slot.id for slot in line_slots]
    is_saved = params.show in ("starred", "clips")
    criteria = LeadCriteria(Everything()) if is_saved else events.lead_criteria
    criteria = replace(criteria, hidden=reader.hidden, languages=languages)
    leads = choose_leads(context, [*card_ids, *line_ids], events.headlines, criteria)

    outlet_filter = OutletFilter(context, reader.hidden, languages)
    cards = _load_cards(context, card_ids, leads)
    if is_saved:  # what the reader has saved stays, even if only a hidden outlet has it
        cards = tuple(outlet_filter.filter_card(card) or card for card in cards)
    else:
        cards = outlet_filter.filter_cards(cards)
    lines = outlet_filter.filter_lines(event_lines(context, line_ids, leads, with_caveats=not events.is_long).values())
    if events.is_long:
        cards, lines = add_past_caveats(context, cards, lines.values(), reader.hidden)

    is_start = params.page == 1 and params.url("/", page=None, show=None) == "/" and not is_saved
    withdrawals = withdrawn_since_read(context, reader, events.ids) if is_start else {}
    withdrawn = tuple(event_lines(context, list(withdrawals), {}).values())
    updates = {**updates, **withdrawals}
    return FrontPage(all_events, events, updates, tabs, slots, line_slots, next_slots, cards, lines, withdrawn)


def _load_cards(context: AppContext, ids: tuple[str, ...], leads: Mapping[str, str]) -> tuple[EventCard, ...]:
    def build() -> tuple[EventCard, ...]:
        return event_cards(context, cluster_summaries(context, ids, leads))

    return context.cache.get_or_set(("cards", ids, tuple(map(leads.get, ids))), CLUSTER_TTL_S, build)
