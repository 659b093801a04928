"""The digest of one day as data. The field names are those of the JSON format."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from aggregator.config.settings import ENGLISH
from aggregator.config.translation import gettext, ngettext, use_language
from aggregator.digest.chosen import list_series_ids
from aggregator.digest.contents.changes import StoryChange
from aggregator.digest.contents.items import (
    BriefEvent,
    Comeback,
    DigestEvent,
    NewName,
    Section,
    Trend,
)
from aggregator.digest.contents.roster_line import RosterLine

WORDS_PER_MINUTE = 230  # the reading speed of adults in English


@dataclass(frozen=True, slots=True)
class Edition:
    """The digest of one day in one time zone.

    until: the start of the next day.
    stories, duplicates: their numbers on that day. Duplicates are not shown.
    sections: sorted by number of stories. others: the remaining celebrities, with their numbers of stories.
    people: the ids of the people that the digest is limited to; empty means everyone.
    changes: corrections and removals seen on the day.
    events: the top events. also: the next ones. left_out: the number of remaining events.
    watch: the name of the watch that the digest is for, if any. watch_title: what its readers call it, if that differs.
    watched: further events about people who are watched or followed. `left_out` includes them.
    editor_note: plain text by whoever edited the digest.
    first_day: set if the digest covers all days from this one to `day`.
    is_export: somebody asked for these days. Otherwise it covers them because their digests were not sent.
    since_midnight: major news from after `until`. Its stories belong to the next day's digest.
    has_only_history: the digest has no stories, but the index has history of that time.
    omits_history: the index has history of that time, whether or not the digest has stories.
    roster: a line for each chosen person, by name. It is empty unless the digest was asked for only such people.
    mentions: further events, which only mention somebody on the roster. For a watch, `left_out` includes them.
    unread_outlets: the names of the outlets whose stories may be missing. It is empty without a roster.
    """

    day: date
    timezone: str
    until: datetime
    stories: int
    duplicates: int
    sections: tuple[Section, ...] = ()
    others: tuple[tuple[str, int], ...] = ()
    people: tuple[str, ...] = ()
    changes: tuple[StoryChange, ...] = ()
    events: tuple[DigestEvent, ...] = ()
    trends: tuple[Trend, ...] = ()
    returns: tuple[Comeback, ...] = ()
    newcomers: tuple[NewName, ...] = ()
    watch: str = ""
    also: tuple[BriefEvent, ...] = ()
    left_out: int = 0
    watched: tuple[BriefEvent, ...] = ()
    editor_note: str = ""
    first_day: date | None = None
    watch_title: str = ""
    is_export: bool = False
    since_midnight: tuple[BriefEvent, ...] = ()
    has_only_history: bool = False
    omits_history: bool = False
    roster: tuple[RosterLine, ...] = ()
    mentions: tuple[BriefEvent, ...] = ()
    unread_outlets: tuple[str, ...] = ()

    @property
    def start(self) -> datetime:
        """Return the start of its first day."""
        return datetime.combine(self.first_day or self.day, time(), ZoneInfo(self.timezone))

    @property
    def day_count(self) -> int:
        return (self.day - self.first_day).days + 1 if self.first_day else 1

    @property
    def period_words(self) -> str:
        """Return what an English sentence calls the time that it covers."""
        return "these days" if self.day_count > 1 else "this day"

    @property
    def watch_label(self) -> str:
        return self.watch_title or self.watch

    @property
    def name(self) -> str:
        name = gettext("Celebrity digest")
        return f"{name}: {self.watch_label}" if self.watch else name

    @property
    def is_empty(self) -> bool:
        """Return whether the digest is neither final nor worth sending. Mentions count only for a watch."""
        has_clips = any(line.clips or line.untagged or (self.watch and line.mentions) for line in self.roster)
        has_places = self.watch and self.roster and (self.also or self.mentions)
        return not (self.events or self.changes or has_places or has_clips)

    @property
    def is_complete(self) -> bool:
        """Return whether it has every story of its people, and is no selection of events."""
        return any(line.clips is not None for line in self.roster)

    @property
    def items(self) -> tuple[DigestEvent | BriefEvent, ...]:
        """Return the events and the headlines of all its parts."""
        return (*self.events, *self.also, *self.watched, *self.since_midnight, *self.mentions)

    @property
    def lead_ids(self) -> list[str]:
        """Return the ids of the stories that give `events` and `also` their headlines, in their order."""
        return [*(event.lead.id for event in self.events), *(brief.id for brief in self.also)]

    @property
    def known_ids(self) -> set[str]:
        """Return the ids of the stories that are only counted, because the reader has had them."""
        return {*line.known_ids for line in self.roster}

    @property
    def series_ids(self) -> tuple[str, ...]:
        """Return those of `people` that name its files and its feed."""
        return list_series_ids(self.people, (line.person for line in self.roster))

    @property
    def passing_events(self) -> set[str]:
        """Return the ids of the events that mention people on the roster, but are the news of none of them."""
        entries = [*line.entries for line in self.roster]
        naming = {entry.event for entry in entries} | {brief.event for brief in self.mentions}
        return naming - {entry.event for entry in entries if entry.role == "about"}

    @property
    def main_events(self) -> tuple[DigestEvent, ...]:
        """Return the events that may give the subject and the picture of a mail: new ones, and no mentions."""
        if self.is_complete:
            own_ids = {clip.id for line in self.roster for clip in line.standing_clips} - self.known_ids
            return tuple(event for event in self.events if event.lead.id in own_ids)
        passing = self.passing_events
        return tuple(event for event in self.events if event.id not in passing)

    @property
    def shown_ids(self) -> set[str]:
        """Return the ids of the stories that its events quote or link to, without updates and news since midnight."""
        briefs = (*self.also, *self.watched, *self.mentions)
        ids = {brief.id for brief in briefs}
        ids.update(entry.id for line in self.roster for entry in line.quoted_entries)
        for line in self.roster:
            ids.update(clip.id for clip in (*line.standing_clips, *line.shown_mentions, *line.unsure_mentions))
        for event in self.events:
            ids.add(event.lead.id)
            ids.update(link.id for link in event.others)
        items: tuple[DigestEvent | BriefEvent, ...] = (*self.events, *briefs)
        for item in items:
            ids.update(link.id for link in item.related)
            if item.quote:
                ids.add(item.quote.story)
        return ids

    @property
    def minutes(self) -> int:
        """Return the reading time of the headlines, excerpts and quotations."""
        texts = [brief.title for brief in (*self.also, *self.watched, *self.since_midnight, *self.mentions)]
        texts += [entry.excerpt for line in self.roster for entry in line.quoted_entries]
        for event in self.events:
            texts += [event.lead.title, event.teaser(), event.shown_quote.sentence if event.shown_quote else ""]
            texts += [link.title for link in event.related]
        return count_minutes(texts)

    @property
    def extra_sections(self) -> tuple[Section, ...]:
        """Return the sections to show in a digest about particular people, without what its events already show."""
        if not self.people:
            return ()
        shown_ids = {brief.event for brief in self.also}
        for event in self.events:
            shown_ids |= {event.id, event.lead.id, *(link.id for link in event.others)}
        sections = []
        for section in self.sections:
            entries = tuple(entry for entry in section.entries if shown_ids.isdisjoint({entry.id, entry.event}))
            shown_ids.update(entry.id for entry in entries)
            if entries:
                sections.append(replace(section, entries=entries))
        return tuple(sections)

    @property
    def not_shown(self) -> int:
        """Return `left_out` without the events that the digest lists under people after all."""
        in_sections = {entry.event or entry.id for section in self.extra_sections for entry in section.entries}
        mentions = self.mentions if self.watch else ()
        return max(0, self.left_out - len(self.watched) - len(in_sections) - len(mentions))

    @property
    def history_note(self) -> str:
        """Return what a digest says if it `omits_history`. It doesn't repeat `empty_reason`."""
        query = f"{self.first_day} to {self.day}" if self.first_day else self.day.isoformat()  # always English
        if self.has_only_history and not self.events:
            return gettext("Search for %(query)s.", query=query)
        return gettext(
            "This digest leaves out stories that were fetched from an archive. A search for %(query)s finds them.",
            query=query,
        )

    @property
    def news_path(self) -> str:
        """Return the path of the web page with all news of its days, including history."""
        return f"/?since={self.first_day or self.day}&until={self.day}"

    @property
    def empty_reason(self) -> str:
        """Return the end of the English sentence "No story from this day …", without its full stop."""
        with use_language(ENGLISH):
            return self.empty_notice().removeprefix(f"No story from {self.period_words} ").removesuffix(".")

    def empty_notice(self, zone: str = "") -> str:
        """Return what a digest without events says. zone: a text such as " (UTC)", which follows the word "day"."""
        days = self.day_count
        if self.has_only_history:
            notice = ngettext(
                "No story from this day%(zone)s was chosen.",
                "No story from these days%(zone)s was chosen.",
                days,
                zone=zone,
            )
            advice = gettext("Digests leave out what was fetched from an archive, but a search finds it.")
            return f"{notice} {advice}"
        has_unchosen = self.left_out or (self.is_complete and any(line.has_stories for line in self.roster))
        if self.watch and not has_unchosen:
            return ngettext(
                "No story from this day%(zone)s matches the watch %(watch)s.",
                "No story from these days%(zone)s matches the watch %(watch)s.",
                days,
                zone=zone,
                watch=self.watch_label,
            )
        if self.people:
            return ngettext(
                "No story from this day%(zone)s was found to be about them.",
                "No story from these days%(zone)s was found to be about them.",
                days,
                zone=zone,
            )
        if has_unchosen:
            return ngettext(
                "No story from this day%(zone)s was chosen for this digest.",
                "No story from these days%(zone)s was chosen for this digest.",
                days,
                zone=zone,
            )
        if self.stories:
            return ngettext(
                "No story from this day%(zone)s is about a celebrity.",
                "No story from these days%(zone)s is about a celebrity.",
                days,
                zone=zone,
            )
        return ngettext(
            "No story from this day%(zone)s is in the index.",
            "No story from these days%(zone)s is in the index.",
            days,
            zone=zone,
        )


def count_minutes(texts: Iterable[str]) -> int:
    """Return the time that it takes to read these texts. It is at least one minute."""
    word_count = sum(len(text.split()) for text in texts)
    return max(1, round(word_count / WORDS_PER_MINUTE))
