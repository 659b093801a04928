"""Arranges a digest that has every story of its chosen people. Each is under their name, linked or counted."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from urllib.parse import urlencode

from aggregator.config.translation import format_day_and_month, gettext, ngettext
from aggregator.digest.chosen import ChosenPerson
from aggregator.digest.contents.edition import Edition, count_minutes
from aggregator.digest.contents.items import BriefEvent, Clip, DigestEntry, DigestEvent
from aggregator.digest.contents.parts import (
    Arrangement,
    DigestPart,
    Naming,
    News,
    PartItem,
    drop_empty,
    join_names,
    lead_of,
)
from aggregator.digest.contents.roster_line import RosterLine
from aggregator.digest.layout.clip_rows import ClipRow, HeadlinePlaces, cut_rows, fold_rows
from aggregator.digest.layout.event_parts import build_overnight_item

MAX_OVERNIGHT_LINES = 3

Owners = Mapping[str, Sequence[str]]  # by the id of a story, the names of those whose own story it is


def arrange_clips(edition: Edition) -> Arrangement:
    """Return the parts of a complete edition. A headline stands in the first part that has a line for it."""
    places = HeadlinePlaces(edition.known_ids)
    roster = _sort_people(edition)
    owners = _list_owners(roster)
    own_items = [_place_own_stories(edition, line, owners, places) for line in roster]
    for line, items in zip(roster, own_items, strict=True):  # these come second, so that a tag decides on the place
        items += _place_untagged(edition, line, places)
    nobodys_part = _build_nobodys_part(edition, places)
    mention_parts = list(_build_overnight_mention_parts(edition, places))
    mention_parts += (_build_mention_part(edition, line, places) for line in edition.roster)
    parts = drop_empty(
        [
            *(_build_person_part(edition, line, items, places) for line, items in zip(roster, own_items, strict=True)),
            nobodys_part,
            *_under_heading(gettext("Mentioned in other stories"), mention_parts),
        ]
    )
    items = [*part.items for part in parts]
    night_ids = {brief.id for brief in edition.since_midnight}
    night_ids.update(clip.id for line in roster for clip in line.overnight)
    story_ids = {item.story_id for item in items} - night_ids
    story_ids.update(clip.id for line in roster for clip in line.standing_clips)
    story_ids.update(clip.id for line in roster for clip in line.shown_mentions)
    size = ngettext("%(num)s story", "%(num)s stories", len(story_ids)) if story_ids else ""
    minutes = count_minutes(text for item in items for text in _list_texts(item))
    return Arrangement(parts, size, minutes, tuple(_name_the_rest(edition)))


def list_forms(edition: Edition) -> list[Edition]:
    """Return an edition, and if it is complete, forms with half as many lines for each person, down to one line."""
    forms = [edition]
    max_lines = max((line.max_lines for line in edition.roster), default=0)
    while max_lines > 1:
        max_lines //= 2
        forms.append(replace(edition, roster=tuple(replace(line, max_lines=max_lines) for line in edition.roster)))
    return forms


def _sort_people(edition: Edition) -> list[RosterLine]:
    """Return first the people with major news since midnight, then the others by their best event.

    Of those who share that story, whoever its headline names first comes first. Whoever has nothing new comes last.
    """
    lead_ids = [*(brief.id for brief in edition.since_midnight), *edition.lead_ids]
    positions = {id: position for position, id in enumerate(lead_ids)}
    known_ids = edition.known_ids

    def rank(line: RosterLine) -> tuple[bool, int, int, bool]:
        new = [clip for clip in line.own_clips if clip.id not in known_ids]
        major = [clip for clip in line.overnight if clip.is_essential and clip in new]
        leads = major or [clip for clip in new if clip.id in positions]
        if not leads:
            return True, len(positions), 0, not new
        lead = min(leads, key=lambda clip: positions.get(clip.id, len(positions)))
        before_name, _, _ = lead.title.partition(line.person.name)
        return not major, positions.get(lead.id, len(positions)), len(before_name), False

    return sorted(edition.roster, key=rank)


def _list_owners(roster: Iterable[RosterLine]) -> Owners:
    owners = defaultdict(list)
    for line in roster:
        for clip in line.own_clips:
            owners[clip.id].append(line.person.name)
    return dict(owners)


def _under_heading(heading: str, parts: Iterable[DigestPart]) -> list[DigestPart]:
    """Return the parts that have something, with the heading above the first."""
    filled = drop_empty(parts)
    return [replace(part, heading=heading) if part is filled[0] else part for part in filled]


def _place_own_stories(edition: Edition, line: RosterLine, owners: Owners, places: HeadlinePlaces) -> list[PartItem]:
    """Return a person's lines since midnight, their items with a summary and their other lines, and add the places."""
    events = {event.lead.id: event for event in edition.events}
    new = [clip for clip in line.own_clips if places.is_new(clip)]
    rows = {row.clip.id: row for row in fold_rows(new, events)}
    summarised = [rows.pop(id) for id in events if id in rows]
    overnight = [rows.pop(clip.id) for clip in line.overnight if clip.id in rows]
    shown = [
        *cut_rows(overnight, min(MAX_OVERNIGHT_LINES, line.max_lines)),
        *summarised,
        *cut_rows(list(rows.values()), line.max_lines),
    ]
    places.add([*row.clips for row in shown], line.person.name)
    return [_build_item(row, _name_owners(owners, line, row.clip), edition, events.get(row.clip.id)) for row in shown]


def _place_untagged(edition: Edition, line: RosterLine, places: HeadlinePlaces) -> list[PartItem]:
    """Return a line for each new headline that has a person's name without their tag, and add the places."""
    new = [clip for clip in line.standing_untagged if places.is_new(clip)]
    shown = cut_rows(fold_rows(new), line.max_lines)
    places.add([*row.clips for row in shown], line.person.name)
    return [replace(_build_item(row, line.person.name, edition), may_be_namesake=True) for row in shown]


def _name_owners(owners: Owners, first: RosterLine, clip: Clip) -> str:
    """Return the names of all whose own story this is. A chat and a feed print them, because they have no headings."""
    names = [first.person.name, *owners[clip.id]]
    return join_names(list(dict.fromkeys(names)))


def _build_person_part(
    edition: Edition, line: RosterLine, items: Sequence[PartItem], places: HeadlinePlaces
) -> DigestPart:
    """Return a person's items, and the counts of their other stories. places: those of the whole digest."""
    if not line.own_clips:
        note = _join_sentences(_count_untagged(line, places))
        path = _search_path(line.person, line.untagged, edition.start, edition.until, field="untagged")
        return DigestPart("person", line.person.name, tuple(items), note, path=path)
    notes = [*_count_own_stories(line, places), *_count_untagged(line, places)]
    if not line.shown_mentions:
        notes += _count_mentions(len(line.sure_mentions))
    end = None if line.overnight else edition.until
    path = _search_path(line.person, [*line.standing_clips, *line.mentions], edition.start, end)
    return DigestPart("person", line.person.name, tuple(items), _join_sentences(notes), path=path)


def _count_own_stories(line: RosterLine, places: HeadlinePlaces) -> Iterator[str]:
    """Yield the sentences that count a person's stories which are not linked under their name, by where they are."""
    name = line.person.name
    unlinked = [clip for clip in line.own_clips if not places.links(clip) or places.find_name(clip) != name]
    counts = Counter(places.find_name(clip) or name for clip in unlinked if clip.id not in places.known_ids)
    known_count = len(unlinked) - counts.total()
    yield from _count_more(counts.pop(name, 0))
    for other, count in counts.items():
        yield ngettext("%(num)s story under %(name)s", "%(num)s stories under %(name)s", count, name=other)
    if known_count:
        yield ngettext(
            "%(num)s story was in an earlier digest", "%(num)s stories were in an earlier digest", known_count
        )


def _count_untagged(line: RosterLine, places: HeadlinePlaces) -> Iterator[str]:
    """Yield the sentence that counts a person's untagged headlines which are not printed under their name."""
    if count := sum(places.find_name(clip) != line.person.name for clip in line.standing_untagged):
        yield ngettext(
            "%(num)s further headline has this name, but somebody else may be meant",
            "%(num)s further headlines have this name, but somebody else may be meant",
            count,
        )


def _build_nobodys_part(edition: Edition, places: HeadlinePlaces) -> DigestPart:
    """Return what stands under no name: events without one, what may be a namesake's, and what was taken down."""
    listed_ids = {clip.id for line in edition.roster for clip in line.all_clips}
    news: list[News] = [*edition.events, *edition.also]
    items = [PartItem(each) for each in news if lead_of(each).id not in listed_ids]
    unsure = {clip.id: ClipRow(clip) for line in edition.roster for clip in line.unsure_mentions}
    shown = cut_rows(list(unsure.values()), max(line.max_lines for line in edition.roster))
    mentions = _place_mentions(edition, [row.clip for row in shown], "", places)
    items += mentions
    placeholders = {clip.id: clip for line in edition.roster for clip in line.clips or () if not clip.url}
    items += (PartItem(_to_brief(clip), is_line=True) for clip in placeholders.values())
    note = _join_sentences(_count_more(len(unsure) - len(mentions)))
    return DigestPart("person", gettext("Also"), tuple(items), note)


def _build_overnight_mention_parts(edition: Edition, places: HeadlinePlaces) -> Iterator[DigestPart]:
    """Yield a part for each headline since midnight that is the news of none of the chosen people."""
    own_ids = {clip.id for line in edition.roster for clip in line.overnight}
    entries = {entry.id: entry for line in edition.roster for entry in line.since_midnight}
    for brief in edition.since_midnight:
        if brief.id in own_ids:
            continue
        time = _format_time(entries[brief.id], edition) if brief.id in entries else ""
        item = replace(build_overnight_item(brief, edition), time=time or gettext("Since midnight"), is_line=True)
        places.add([brief])
        yield DigestPart("mentions", items=(item,), subheading=item.whose)


def _build_mention_part(edition: Edition, line: RosterLine, places: HeadlinePlaces) -> DigestPart:
    """Return the mentions that are shown of a person. Without any, their count stands below their own stories."""
    name = line.person.name
    if not line.shown_mentions:
        return DigestPart("mentions")
    items = _place_mentions(edition, line.shown_mentions, name, places)
    note = _join_sentences(_count_mentions(len(line.sure_mentions) - len(items)))
    path = _search_path(line.person, line.mentions, edition.start, edition.until)
    return DigestPart("mentions", "", tuple(items), note, subheading=name, path=path)


def _place_mentions(edition: Edition, clips: Iterable[Clip], name: str, places: HeadlinePlaces) -> list[PartItem]:
    """Return a line for each new mention, and only the sentence of one whose headline has been printed.

    If an earlier digest has printed a story that is nobody's own, it had the sentence too. Such a one gets no item.
    """
    own_ids = {clip.id for line in edition.roster for clip in line.own_clips}
    items = []
    for clip in clips:
        if places.is_new(clip):
            places.add([clip])
            items.append(_build_item(ClipRow(clip), name, edition))
        elif clip.excerpt and (clip.id in own_ids or clip.id not in places.known_ids):
            naming = Naming(clip, is_from_headline_story=False, updates=clip.updates)
            items.append(PartItem(None, name, (naming,), is_line=True))
    return items


def _build_item(row: ClipRow, whose: str, edition: Edition, event: DigestEvent | None = None) -> PartItem:
    """Return a line, or an item with a summary if its event is given."""
    clip = row.clip
    # The other stories of the event have links of their own, so it neither lists nor counts them.
    news: News = replace(event, first=None, others=(), more=0) if event else _to_brief(clip)
    namings = (Naming(clip, is_from_headline_story=True),) if clip.excerpt else ()
    return PartItem(news, whose, namings, _format_time(clip, edition), row.retellings, is_line=event is None)


def _to_brief(clip: Clip) -> BriefEvent:
    brief = BriefEvent(clip.event, clip.id, clip.title, clip.url, clip.outlet, language=clip.language)
    return replace(brief, quote=clip.quote, updates=clip.updates, later=clip.later)


def _format_time(clip: DigestEntry, edition: Edition) -> str:
    """Return as much of a story's time as is known. Its date is left out if that is the digest's only day."""
    if clip.published is None:
        return ""
    day = clip.published.date()
    parts = [] if day == edition.day and edition.day_count == 1 else [format_day_and_month(day)]
    if not clip.is_day:
        parts.append(f"{clip.published:%H:%M}")
    return ", ".join(parts)


def _count_more(count: int) -> Iterator[str]:
    if count:
        yield ngettext("%(num)s more story", "%(num)s more stories", count)


def _count_mentions(count: int) -> Iterator[str]:
    if count:
        yield ngettext("Mentioned in %(num)s other story", "Mentioned in %(num)s other stories", count)


def _join_sentences(sentences: Iterable[str]) -> str:
    return " ".join(f"{sentence.removesuffix('.')}." for sentence in sentences)  # a name may end in a full stop


def _search_path(
    person: ChosenPerson, clips: Iterable[Clip], start: datetime, end: datetime | None, *, field: str = "celebrity"
) -> str:
    """Return the path of the web page with a person's stories of a period, and with those that came late.

    It has times and not days, because the web pages may have another time zone than the digest.
    """
    name = person.name.replace('"', " ")
    query = " OR ".join(f"{field}:{id}" for id in person.ids) or f'celebrity:"{name}"'
    since = min([start, *(clip.published for clip in clips if clip.published)])
    times = {"since": since, "until": end}
    period = {key: f"{time.astimezone(UTC):%Y-%m-%dT%H:%MZ}" for key, time in times.items() if time}
    return "/search?" + urlencode({"q": query, "copies": "true", **period}, safe=":")


def _list_texts(item: PartItem) -> Iterator[str]:
    """Yield the outlets' words that an item prints."""
    yield from (naming.entry.excerpt for naming in item.new_namings)
    if item.news:
        yield lead_of(item.news).title
        yield item.news.quote.sentence if item.news.quote else ""
    if isinstance(item.news, DigestEvent):
        yield item.news.teaser()


def _name_the_rest(edition: Edition) -> Iterator[str]:
    """Yield a sentence on those whose stories the digest doesn't show, and one on those without any story."""
    rest = [line for line in edition.roster if not line.has_item]
    if names := join_names([line.person.name for line in rest if line.has_stories]):
        yield gettext("Only in stories that were left out: %(names)s.", names=names)
    if names := join_names([line.person.name for line in rest if not line.has_stories]):
        yield gettext("No story was found about: %(names)s.", names=names)
