"""Finds the second lines of a page about a long period: the headlines that have overtaken those that it shows."""

from collections.abc import Collection, Iterable

from aggregator.ranking.past.outcomes import find_later_headlines
from aggregator.service.context import AppContext
from aggregator.web.views.lines import OutletLink, link_story


def link_later_headlines(context: AppContext, ids: Iterable[str], hidden: Collection[str]) -> dict[str, OutletLink]:
    """Return the link to show beneath each of these stories that has one, by the story's id. hidden: sites."""
    shown = [story for story in context.index.get(list(ids)) if story]
    later = find_later_headlines(context.index, shown, hidden)
    return {id: link_story(context, story) for id, story in later.items()}
