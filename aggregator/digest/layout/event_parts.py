"""Arranges a digest that selects events: the general one, that of most watches, and a top list of chosen people.

A digest of chosen people that an earlier release has stored is arranged like a top list.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from aggregator.config.translation import gettext, ngettext
from aggregator.digest.chosen import NAME_ONLY
from aggregator.digest.contents.edition import Edition
from aggregator.digest.contents.items import BriefEvent, DigestEntry, Section
from aggregator.digest.contents.parts import (
    Arrangement,
    DigestPart,
    Naming,
    News,
    PartItem,
    distinct_namings,
    drop_empty,
    join_names,
    lead_of,
)
from aggregator.digest.contents.roster_line import RosterLine
from aggregator.digest.editing.applying import shorten_event
from aggregator.utils.printable import sanitize

PersonEntry = tuple[RosterLine, DigestEntry]  # a person with one of their entries
EntriesByEvent = Mapping[str, Sequence[PersonEntry]]
ItemsByPeople = Mapping[tuple[str, ...], Sequence[PartItem]]  # by the names of those whose news they are


def arrange_events(edition: Edition) -> Arrangement:
    """Return the parts of an edition. One without a roster keeps its order, and one of several people is by person."""
    entries = _group_entries(edition)
    own, mentions = _split_items(edition, entries)
    is_by_person = len(edition.roster) > 1
    own_ids = {entry.event for line in edition.roster for entry in line.since_midnight if entry.role == "about"}
    passing = [brief for brief in edition.since_midnight if edition.roster and brief.event not in own_ids]
    overnight = tuple(build_overnight_item(brief, edition) for brief in edition.since_midnight if brief not in passing)
    parts = [DigestPart("since_midnight", gettext("Since midnight"), overnight, id="since-midnight")]
    parts += _build_person_parts(own) if is_by_person else _build_main_parts(own.get((), ()))
    parts.append(_build_overnight_mentions(passing, edition))
    parts.append(DigestPart("mentions", gettext("Mentioned in other stories"), tuple(mentions)))
    if edition.not_shown:
        note = ngettext("Not shown: %(num)s more event.", "Not shown: %(num)s more events.", edition.not_shown)
        parts.append(DigestPart("not_shown", note=note))
    parts.append(
        DigestPart("watched", gettext("People you follow"), tuple(map(PartItem, edition.watched)), id="watched")
    )
    if not is_by_person:
        parts += (_build_section_part(section, entries) for section in edition.extra_sections)

    count = len(edition.events)
    if edition.roster:
        count = sum(map(len, own.values())) + sum(item.news is not None for item in mentions)
    size = ngettext("%(num)s event", "%(num)s events", count) if count else ""
    return Arrangement(drop_empty(parts), size, edition.minutes, tuple(_name_the_rest(edition)) if is_by_person else ())


def _group_entries(edition: Edition) -> EntriesByEvent:
    entries: dict[str, list[PersonEntry]] = defaultdict(list)
    for line in edition.roster:
        for entry in line.standing_entries:
            entries[entry.event].append((line, entry))
    return entries


def _split_items(edition: Edition, entries: EntriesByEvent) -> tuple[ItemsByPeople, list[PartItem]]:
    """Return the items with news, and those that only mention somebody. Only a digest of several people has names."""
    if not edition.roster:
        return {(): [*map(PartItem, edition.events), *map(PartItem, edition.also)]}, []
    news_by_event, further = _list_news(edition)
    passing = edition.passing_events
    own: dict[tuple[str, ...], list[PartItem]] = defaultdict(list)
    mentions = []
    for event_id, news in news_by_event.items():
        if event_id in passing:
            mentions.append(_build_item(_shorten(news), entries[event_id]))
            continue
        subjects = [(line, entry) for line, entry in entries[event_id] if entry.role == "about"]
        heading = _list_names(news, subjects) if len(edition.roster) > 1 else ()
        own[heading].append(_build_item(news, subjects, further[event_id]))
        if mention := _find_mentions_within(entries[event_id]):
            mentions.append(mention)
    return own, mentions


def _list_news(edition: Edition) -> tuple[dict[str, News], dict[str, list[Naming]]]:
    """Return one headline for each event, and those of its further stories, both by the id of the event."""
    news: dict[str, News] = {event.id: event for event in edition.events}
    news |= {brief.event: brief for brief in edition.also}
    further: dict[str, list[Naming]] = defaultdict(list)
    for section in edition.extra_sections if len(edition.roster) > 1 else ():
        for entry in section.entries:
            brief = _to_brief(entry, section)
            if brief.event not in news:
                news[brief.event] = brief
            elif entry.url:
                headline = replace(entry, excerpt=entry.title)
                further[brief.event].append(Naming(headline, False, section.updates, section.later))
    for brief in edition.mentions:
        news.setdefault(brief.event, brief)
    return news, further


def _to_brief(entry: DigestEntry, section: Section) -> BriefEvent:
    brief = BriefEvent(entry.event or entry.id, entry.id, entry.title, entry.url, entry.outlet, 0, entry.language)
    return replace(brief, updates=section.updates, later=section.later)


def _shorten(news: News) -> BriefEvent:
    """Return the headline with its caveats, but without a summary."""
    if isinstance(news, BriefEvent):
        return news
    return replace(shorten_event(news), updates=news.updates, later=news.later)


def _build_item(news: News, entries: Sequence[PersonEntry], further: Sequence[Naming] = ()) -> PartItem:
    """Return a headline with whose it is, and the words that show why."""
    namings = [_build_naming(line, entry, news) for line, entry in entries if entry.excerpt]
    return PartItem(news, join_names(_list_names(news, entries)), distinct_namings([*further, *namings]))


def _build_overnight_mentions(briefs: Iterable[BriefEvent], edition: Edition) -> DigestPart:
    """Return the part for the headlines since midnight that are the news of none of the chosen people."""
    return DigestPart(
        "since_midnight",
        gettext("Since midnight"),
        tuple(build_overnight_item(brief, edition) for brief in briefs),
        subheading=gettext("Mentioned in other stories"),
        follows_own_news=True,
    )


def build_overnight_item(brief: BriefEvent, edition: Edition) -> PartItem:
    """Return a headline since midnight, with the people whom it names."""
    entries = [(line, entry) for line in edition.roster for entry in line.since_midnight if entry.id == brief.id]
    return _build_item(brief, entries)


def _build_section_part(section: Section, entries: EntriesByEvent) -> DigestPart:
    items = []
    for story in section.entries:
        brief = _to_brief(story, section)
        of_story = [(line, entry) for line, entry in entries[brief.event] if entry.id == story.id]
        items.append(_build_item(brief, of_story))
    heading = gettext("More about %(name)s", name=sanitize(section.name))
    return DigestPart("section", heading, tuple(items), id=section.id)


def _build_naming(line: RosterLine, entry: DigestEntry, news: News) -> Naming:
    """Return an entry as it stands below an item, with the updates that the item doesn't show itself."""
    if entry.id == lead_of(news).id:
        return Naming(entry, is_from_headline_story=True)
    shown: set[tuple[str, str]] = {(update.story, update.what) for update in news.updates}
    if news.quote and news.quote.label == "denial":
        shown.add((news.quote.story, "denied"))
    updates = tuple(update for update in line.updates if (update.story, update.what) not in shown)
    return Naming(entry, False, updates)


def _find_mentions_within(entries: Iterable[PersonEntry]) -> PartItem | None:
    """Return the item for those without news of their own whose best mention is in somebody else's news."""
    best = [(line, entry) for line, entry in entries if entry == line.best_entry and entry.role != "about"]
    if not best:
        return None
    namings = [
        Naming(replace(entry, excerpt=entry.excerpt or entry.title), False, line.updates) for line, entry in best
    ]
    return PartItem(None, join_names(_list_sure_names(best)), distinct_namings(namings))


def _list_names(news: News, entries: Iterable[PersonEntry]) -> tuple[str, ...]:
    """Return the names to put above a headline. A placeholder must not tell whom its story was about."""
    return _list_sure_names(entries) if lead_of(news).url else ()


def _list_sure_names(entries: Iterable[PersonEntry]) -> tuple[str, ...]:
    """Return the names of the people, except those whose story may be about a namesake."""
    return tuple(dict.fromkeys(line.person.name for line, entry in entries if entry.role != NAME_ONLY))


def _build_main_parts(items: Sequence[PartItem]) -> list[DigestPart]:
    events = tuple(item for item in items if item.has_summary)
    briefs = tuple(item for item in items if not item.has_summary)
    return [DigestPart("events", items=events), DigestPart("also", gettext("Also"), briefs, id="also")]


def _build_person_parts(own: ItemsByPeople) -> list[DigestPart]:
    """Return the parts in the order of their first items, but with those of one person together, and nobody's last."""
    order = list(dict.fromkeys(name for names in own for name in names))
    headings = sorted(own, key=lambda names: min(map(order.index, names), default=len(order)))
    return [DigestPart("person", join_names(names) or gettext("Also"), tuple(own[names])) for names in headings]


def _name_the_rest(edition: Edition) -> Iterator[str]:
    """Yield a sentence on those whose stories the digest doesn't show, and one on those of whom it found none."""
    rest = [line for line in edition.roster if not line.has_item]
    if names := join_names([line.person.name for line in rest if line.has_stories]):
        yield gettext("Only in stories that were left out or already reported: %(names)s.", names=names)
    if names := join_names([line.person.name for line in rest if not line.has_stories]):
        if edition.watch:
            yield gettext("This watch found no story about: %(names)s.", names=names)
        else:
            yield gettext("This digest found no story about: %(names)s.", names=names)
