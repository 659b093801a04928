"""Arranges the items of a digest for its templates. It is not stored, so it follows takedowns and corrections."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from aggregator.config.translation import gettext
from aggregator.digest.chosen import NAME_ONLY
from aggregator.digest.editing import shorten_event
from aggregator.digest.edition import BriefEvent, DigestEntry, DigestEvent, Edition, ItemUpdate, RosterLine, Section
from aggregator.digest.later_headlines import LaterHeadline
from aggregator.text.printable import comparison_key

Item = DigestEvent | BriefEvent
Named = tuple[RosterLine, DigestEntry]  # a person with one of their entries


@dataclass(frozen=True, slots=True)
class Naming:
    """An entry whose excerpt shows what an item has to do with a person.

    is_from_headline_story: it stands below the headline of its own story, so it needs no link and no updates.
    """

    entry: DigestEntry
    is_from_headline_story: bool
    updates: tuple[ItemUpdate, ...] = ()
    later: LaterHeadline | None = None


@dataclass(frozen=True, slots=True)
class PersonPart:
    """The news of one person, or that which several share. The part without names has what is nobody's."""

    names: str
    events: list[DigestEvent] = field(default_factory=list)
    briefs: list[BriefEvent] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class MentionPart:
    """An event that only mentions these people. brief: None if the event stands above as somebody else's news."""

    names: str
    brief: BriefEvent | None
    namings: tuple[Naming, ...]


@dataclass(frozen=True, slots=True)
class Arrangement:
    """What the templates show of an edition.

    events, also, extra_sections: those of the edition that are in neither `people` nor `mentions`.
    event_count: the number that the heading announces.
    closing: the sentences with the names of those who have no item.
    names, namings: whose a headline is, and what shows why, by the id of its story.
    """

    events: tuple[DigestEvent, ...]
    also: tuple[BriefEvent, ...]
    extra_sections: tuple[Section, ...]
    event_count: int
    people: tuple[PersonPart, ...] = ()
    mentions: tuple[MentionPart, ...] = ()
    closing: tuple[str, ...] = ()
    names: Mapping[str, str] = field(default_factory=dict)
    namings: Mapping[str, tuple[Naming, ...]] = field(default_factory=dict)

    @property
    def full_events(self) -> list[DigestEvent]:
        """Return all news that has a summary, for a format without headings."""
        return [*self.events, *(event for part in self.people for event in part.events)]

    @property
    def briefs(self) -> list[BriefEvent]:
        """Return all news that has only a headline, for a format without headings."""
        return [*self.also, *(brief for part in self.people for brief in part.briefs)]

    def namings_below(self, item: Item | DigestEntry) -> tuple[Naming, ...]:
        """Return the namings of an item, without those that its summary or its quotation already has."""
        if not isinstance(item, DigestEvent):
            return self.namings.get(item.id, ())
        quote = item.shown_quote
        shown = comparison_key(f"{item.teaser()} {quote.sentence if quote else ''}")
        namings = self.namings.get(item.lead.id, ())
        return tuple(naming for naming in namings if comparison_key(naming.entry.excerpt) not in shown)


def arrange(edition: Edition) -> Arrangement:
    """Return the parts of an edition. One without a roster keeps its order, and one of several people is by person."""
    if not edition.roster:
        return Arrangement(edition.events, edition.also, edition.extra_sections, len(edition.events))
    return _Arranger(edition).arrange()


class _Arranger:
    """Arranges one edition that has a roster."""

    def __init__(self, edition: Edition) -> None:
        self._edition = edition
        self._is_by_person = len(edition.roster) > 1
        self._names: dict[str, str] = {}
        self._namings: dict[str, tuple[Naming, ...]] = {}
        self._named_by_event: dict[str, list[Named]] = defaultdict(list)
        for line in edition.roster:
            for entry in line.standing_entries:
                self._named_by_event[entry.event].append((line, entry))

    def arrange(self) -> Arrangement:
        edition = self._edition
        items, further = self._list_items()
        passing = edition.passing_events
        parts: dict[tuple[str, ...], PersonPart] = {}
        mentions = []
        for event_id, item in items.items():
            named = self._named_by_event[event_id]
            if event_id in passing:
                mentions.append(self._set_apart(item, named))
                continue
            own = [(line, entry) for line, entry in named if entry.role == "about"]
            names = self._note(item, own, further[event_id])
            heading = names if self._is_by_person else ()
            part = parts.setdefault(heading, PersonPart(_join(heading)))
            if isinstance(item, DigestEvent):
                part.events.append(item)
            else:
                part.briefs.append(item)
            if mention := _find_mentions_within(named):
                mentions.append(mention)
        self._note_other_headlines()

        common = Arrangement((), (), (), len(items), mentions=tuple(mentions), names=self._names, namings=self._namings)
        if self._is_by_person:
            return replace(common, people=_order_parts(parts), closing=tuple(_name_the_rest(edition)))
        part = parts.get((), PersonPart(""))
        return replace(
            common, events=tuple(part.events), also=tuple(part.briefs), extra_sections=edition.extra_sections
        )

    def _list_items(self) -> tuple[dict[str, Item], dict[str, list[Naming]]]:
        """Return one item for each event, and the headlines of its further stories, both by the id of the event."""
        edition = self._edition
        items: dict[str, Item] = {event.id: event for event in edition.events}
        items |= {brief.event: brief for brief in edition.also}
        further: dict[str, list[Naming]] = defaultdict(list)
        for section in edition.extra_sections if self._is_by_person else ():
            for entry in section.entries:
                event_id = entry.event or entry.id
                if event_id not in items:
                    brief = BriefEvent(event_id, entry.id, entry.title, entry.url, entry.outlet, 0, entry.language)
                    items[event_id] = replace(brief, updates=section.updates, later=section.later)
                elif entry.url:
                    headline = replace(entry, excerpt=entry.title)
                    further[event_id].append(Naming(headline, False, section.updates, section.later))
        for brief in edition.mentions:
            items.setdefault(brief.event, brief)
        return items, further

    def _set_apart(self, item: Item, named: Sequence[Named]) -> MentionPart:
        """Return an item that is nobody's own news as a headline, with its caveats."""
        if isinstance(item, DigestEvent):
            item = replace(shorten_event(item), updates=item.updates, later=item.later)
        names = self._note(item, named)
        return MentionPart(_join(names), item, self._namings[item.id])

    def _note(
        self, item: Item | DigestEntry, named: Sequence[Named], further: Sequence[Naming] = ()
    ) -> tuple[str, ...]:
        """Record whose a headline is and what shows why, and return the names."""
        story = item.lead if isinstance(item, DigestEvent) else item
        namings = [_build_naming(line, entry, item) for line, entry in named if entry.excerpt]
        self._namings[story.id] = _distinct([*further, *namings])
        # The placeholder for a story that was taken down must not tell whom that was about.
        names = _list_names(named) if story.url else ()
        self._names[story.id] = _join(names)
        return names

    def _note_other_headlines(self) -> None:
        """Do what `_note` does for the headlines since midnight, and for those under "More about"."""
        edition = self._edition
        overnight = [(line, entry) for line in edition.roster for entry in line.since_midnight]
        for brief in edition.since_midnight:
            self._note(brief, [(line, entry) for line, entry in overnight if entry.id == brief.id])
        for section in () if self._is_by_person else edition.extra_sections:
            for story in section.entries:
                named = self._named_by_event[story.event or story.id]
                self._note(story, [(line, entry) for line, entry in named if entry.id == story.id])


def _build_naming(line: RosterLine, entry: DigestEntry, item: Item | DigestEntry) -> Naming:
    """Return an entry as it stands below an item, with the updates that the item doesn't show itself."""
    story = item.lead if isinstance(item, DigestEvent) else item
    if entry.id == story.id:
        return Naming(entry, is_from_headline_story=True)
    shown: set[tuple[str, str]] = set()
    if not isinstance(item, DigestEntry):
        shown = {(update.story, update.what) for update in item.updates}
        if item.quote and item.quote.label == "denial":
            shown.add((item.quote.story, "denied"))
    updates = tuple(update for update in line.updates if (update.story, update.what) not in shown)
    return Naming(entry, False, updates)


def _find_mentions_within(named: Iterable[Named]) -> MentionPart | None:
    """Return the part for those without news of their own whose best mention is in somebody else's item."""
    best = [(line, entry) for line, entry in named if entry == line.best_entry and entry.role != "about"]
    if not best:
        return None
    namings = [
        Naming(replace(entry, excerpt=entry.excerpt or entry.title), False, line.updates) for line, entry in best
    ]
    return MentionPart(_join(_list_names(best)), None, _distinct(namings))


def _list_names(named: Iterable[Named]) -> tuple[str, ...]:
    """Return the names to put above an item. A story that may be about a namesake gets none."""
    return tuple(dict.fromkeys(line.person.name for line, entry in named if entry.role != NAME_ONLY))


def _distinct(namings: Iterable[Naming]) -> tuple[Naming, ...]:
    """Return the first of the namings that quote the same words."""
    by_words: dict[str, Naming] = {}
    for naming in namings:
        by_words.setdefault(naming.entry.excerpt, naming)
    return tuple(by_words.values())


def _order_parts(parts: Mapping[tuple[str, ...], PersonPart]) -> tuple[PersonPart, ...]:
    """Return the parts in the order of their first items, but with those of one person together, and nobody's last."""
    order = list(dict.fromkeys(name for names in parts for name in names))
    headings = sorted(parts, key=lambda names: min(map(order.index, names), default=len(order)))
    return tuple(parts[names] for names in headings)


def _name_the_rest(edition: Edition) -> Iterator[str]:
    """Yield a sentence on those whose stories the digest doesn't show, and one on those of whom it found none."""
    rest = [line for line in edition.roster if not line.has_item]
    if names := _join([line.person.name for line in rest if line.has_stories]):
        yield gettext("Only in stories that were left out or already reported: %(names)s.", names=names)
    if names := _join([line.person.name for line in rest if not line.has_stories]):
        if edition.watch:
            yield gettext("This watch found no story about: %(names)s.", names=names)
        else:
            yield gettext("This digest found no story about: %(names)s.", names=names)


def _join(names: Sequence[str]) -> str:
    separator = "; " if any("," in name for name in names) else ", "
    return separator.join(names)
