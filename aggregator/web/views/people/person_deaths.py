"""Lets a death lead its card on a person's page, where an event otherwise has its newest headline."""

from collections.abc import Collection, Iterable
from dataclasses import replace
from itertools import islice

from aggregator.happenings.news import news_happenings
from aggregator.index.query.nodes import Exact, all_of, any_of
from aggregator.index.query.parties import match_news
from aggregator.model import Person, Story
from aggregator.search.ranking.caveat_reading import read_caveats
from aggregator.search.ranking.caveats import Caveats, quote_latest
from aggregator.search.ranking.describe import choose_headline
from aggregator.utils.printable import comparison_key
from aggregator.web.context import AppContext
from aggregator.web.views.events.cards import EventCard
from aggregator.web.views.people.person_facts import may_be_report
from aggregator.web.views.people.person_news import TTL_S

MAX_CANDIDATES = 500  # stories with the topic, of which most are about somebody else's death
MAX_HEADLINES = 5


def find_death_reports(context: AppContext, person: Person) -> list[Story]:
    """Return the stories whose headline says that this person has died, the earliest first."""
    ids = context.gazetteer.ids(person.id)
    query = all_of(any_of(Exact("about", id) for id in ids), Exact("happening", "death"), match_news("death"))

    def find() -> list[str]:
        candidates = islice(context.index.scan(query), MAX_CANDIDATES)
        return [story.id for story in candidates if may_be_report(story) and "death" in news_happenings(story, ids)]

    story_ids = context.cache.get_or_set(("deaths", person.id), TTL_S, find)
    return sorted(filter(None, context.index.get(story_ids)), key=lambda story: story.time) if story_ids else []


def choose_death_leads(context: AppContext, reports: Iterable[Story], hidden: Collection[str]) -> dict[str, Story]:
    """Return the headline of each death that was neither denied nor taken back, by event id.

    reports: the earliest first. hidden: the sites that the reader has hidden.
    """
    events: dict[str, list[Story]] = {}
    for story in reports:
        events.setdefault(story.event_id, []).append(story)
    leads = {}
    for event_id, stories in events.items():
        visible = [story for story in stories if story.site not in hidden] or stories
        # The shortest headlines add the fewest claims to the death itself.
        lead = choose_headline(sorted(visible, key=lambda story: len(story.title))[:MAX_HEADLINES])
        caveats = read_caveats(context.index, [stories[0], lead], is_past=True)  # the lead may be a late repeat
        if all(map(_stands, caveats.values())):
            leads[event_id] = lead
    return leads


def add_latest(card: EventCard, lead: Story, newest: Story) -> EventCard:
    """Return the card of a death with the newest headline of its event beneath it, if that says something else."""
    quotes = card.caveats.quotes
    printed = map(comparison_key, (lead.title, *(quote.text for quote in quotes)))
    if newest.time <= lead.time or newest.is_withdrawn or comparison_key(newest.title) in printed:
        return card
    return replace(card, caveats=replace(card.caveats, quotes=(*quotes, quote_latest(newest))))


def _stands(caveats: Caveats) -> bool:
    return not caveats.is_taken_back and not any(quote.is_red for quote in caveats.quotes)
