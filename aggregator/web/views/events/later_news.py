"""Gives the cards and lines of a long period their caveats, which may come from other events."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from aggregator.search.ranking.caveat_reading import read_caveats_by_id
from aggregator.web.context import AppContext
from aggregator.web.views.events.cards import EventCard
from aggregator.web.views.lines import EventLine


def add_past_caveats(
    context: AppContext, cards: Sequence[EventCard], lines: Collection[EventLine], hidden: Collection[str]
) -> tuple[tuple[EventCard, ...], dict[str, EventLine]]:
    """Return the cards, and the lines by event id, with the caveats of a long period. hidden: sites."""
    ids = [card.story.id for card in cards] + [line.lead.story for line in lines]
    caveats = read_caveats_by_id(context.index, ids, hidden, is_past=True)
    past_cards = tuple(replace(card, caveats=caveats[card.story.id]) for card in cards)
    past_lines = {line.id: replace(line, caveats=caveats[line.lead.story]) for line in lines}
    return past_cards, past_lines
