"""Gives the cards and lines of a long period their caveats, which may come from other events."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from aggregator.ranking.caveat_reading import read_caveats_by_id
from aggregator.ranking.past.outcomes import find_later_headlines
from aggregator.service.context import AppContext
from aggregator.web.views.cards import EventCard
from aggregator.web.views.lines import EventLine, OutletLink, link_story


def add_past_caveats(
    context: AppContext, cards: Sequence[EventCard], lines: Collection[EventLine], hidden: Collection[str]
) -> tuple[tuple[EventCard, ...], dict[str, EventLine]]:
    """Return the cards, and the lines by event id, with the caveats of a long period. hidden: sites."""
    ids = [card.story.id for card in cards] + [line.lead.story for line in lines]
    caveats = read_caveats_by_id(context.index, ids, hidden, is_past=True)
    past_cards = tuple(replace(card, caveats=caveats[card.story.id]) for card in cards)
    past_lines = {line.id: replace(line, caveats=caveats[line.lead.story]) for line in lines}
    return past_cards, past_lines


# Only programs of earlier releases call the following functions.


def link_later_headlines(context: AppContext, ids: Iterable[str], hidden: Collection[str]) -> dict[str, OutletLink]:
    """Return the link to show beneath each of these stories that has one, by the story's id. hidden: sites."""
    shown = [story for story in context.index.get(list(ids)) if story]
    later = find_later_headlines(context.index, shown, hidden)
    return {id: link_story(context, story) for id, story in later.items()}


def soften_card(context: AppContext, card: EventCard) -> EventCard:
    """Like `add_past_caveats`, for one card."""
    cards, _ = add_past_caveats(context, [card], (), ())
    return cards[0]


def soften_line(context: AppContext, line: EventLine) -> EventLine:
    """Like `add_past_caveats`, for one line."""
    _, lines = add_past_caveats(context, (), [line], ())
    return lines[line.id]
