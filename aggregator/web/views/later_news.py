"""Finds the second lines of a page about a long period: later headlines, and denials."""

from collections.abc import Collection, Iterable
from dataclasses import replace

from aggregator.clusters.shown_labels import PLAIN_HEADING
from aggregator.ranking.past.outcomes import find_later_headlines, invites_denial
from aggregator.service.context import AppContext
from aggregator.web.views.cards import EventCard
from aggregator.web.views.lines import EventLine, OutletLink, link_story
from aggregator.web.views.quotations import QuotedEvidence


def link_later_headlines(context: AppContext, ids: Iterable[str], hidden: Collection[str]) -> dict[str, OutletLink]:
    """Return the link to show beneath each of these stories that has one, by the story's id. hidden: sites."""
    shown = [story for story in context.index.get(list(ids)) if story]
    later = find_later_headlines(context.index, shown, hidden)
    return {id: link_story(context, story) for id, story in later.items()}


def soften_card(context: AppContext, card: EventCard) -> EventCard:
    """Return the card with a plain heading for a denial that may concern only a detail. See `invites_denial`."""
    return replace(card, evidence=_soften(context, card.evidence, card.story.id))


def soften_line(context: AppContext, line: EventLine) -> EventLine:
    """Like `soften_card`, for a line."""
    return replace(line, denial=_soften(context, line.denial, line.lead.story))


def _soften(context: AppContext, quoted: QuotedEvidence | None, story_id: str) -> QuotedEvidence | None:
    if quoted is None or not quoted.is_red or quoted.story == story_id:
        return quoted
    (shown,) = context.index.get([story_id])
    if shown and invites_denial(shown):
        return quoted
    return replace(quoted, shown_heading=PLAIN_HEADING, is_red=False)
