"""The ordered parts from which the templates and chat messages print a digest."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Literal

from aggregator.config.translation import gettext, with_colon
from aggregator.digest.contents.items import (
    BriefEvent,
    Clip,
    DigestEntry,
    DigestEvent,
    ItemUpdate,
    LaterHeadline,
    updates_of,
)
from aggregator.utils.printable import comparison_key

News = DigestEvent | BriefEvent
# "events" has the main events and no heading. "section" is "More about" somebody, and "not_shown" has only a note.
PartKind = Literal["since_midnight", "person", "events", "also", "mentions", "not_shown", "watched", "section"]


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
class PartItem:
    """A headline with what stands around it.

    news: None if only the namings are printed, because their story or its event is printed elsewhere.
    whose: the names of the chosen people whom it is about, or whom it mentions.
    time: when it was published, in words. retellings: the stories that are linked by the names of their outlets.
    is_line: it stands for one story of a chosen person, and not for an event.
    may_be_namesake: its headline has the name above it, but may mean somebody else.
    """

    news: News | None
    whose: str = ""
    namings: tuple[Naming, ...] = ()
    time: str = ""
    retellings: tuple[Clip, ...] = ()
    is_line: bool = False
    may_be_namesake: bool = False

    @property
    def after_outlet(self) -> str:
        """Return what follows the name of its outlet on a line: its time, and any doubt about whom it means."""
        time = f", {self.time}" if self.time else ""
        return f"{time}. {gettext('Somebody else may be meant')}" if self.may_be_namesake else time

    @property
    def story_id(self) -> str:
        if self.news:
            return lead_of(self.news).id
        return self.namings[0].entry.id if self.is_line else ""

    @property
    def has_summary(self) -> bool:
        return isinstance(self.news, DigestEvent)

    @property
    def new_namings(self) -> tuple[Naming, ...]:
        """Return the namings without those that the summary, the quotation or an update already has."""
        news = self.news
        if news is None:
            return self.namings
        lead = lead_of(news)
        texts = [update.words_below(lead.title) for update in updates_of(news, lead.id)]
        if isinstance(news, DigestEvent):
            texts += [news.teaser(), news.shown_quote.sentence if news.shown_quote else ""]
        elif news.quote and news.quote.adds_to(lead.title) and not news.quote.is_headline(lead.title):
            texts.append(news.quote.sentence)
        shown = comparison_key(" ".join(texts))
        return tuple(naming for naming in self.namings if comparison_key(naming.entry.excerpt) not in shown)


@dataclass(frozen=True, slots=True)
class DigestPart:
    """A heading, its items, and a sentence that counts what they leave out.

    heading: empty if the part continues the one above. id: that of its element in HTML.
    subheading: whose part it is, if several share a heading. path: that of the web page with what the note counts.
    follows_own_news: its news since midnight only mentions the chosen people, so it doesn't open the digest.
    """

    kind: PartKind
    heading: str = ""
    items: tuple[PartItem, ...] = ()
    note: str = ""
    id: str = ""
    subheading: str = ""
    path: str = ""
    follows_own_news: bool = False

    @property
    def whose(self) -> str:
        """Return the name of the person whose part it is, or an empty string."""
        return self.heading if self.kind == "person" else self.subheading

    @property
    def named_note(self) -> str:
        """Return the note as it reads without the headings."""
        return f"{with_colon(self.whose)} {self.note}" if self.whose else self.note


@dataclass(frozen=True, slots=True)
class Arrangement:
    """What the templates show of an edition, in the current language. Its corrections and removals follow the parts.

    size: how much the digest has, such as "7 events". It is empty if it has nothing. minutes: its reading time.
    closing: the sentences with the names of those who have no item, and of the outlets that could not be read.
    """

    parts: tuple[DigestPart, ...]
    size: str
    minutes: int
    closing: tuple[str, ...] = ()

    def parts_of(self, *kinds: PartKind) -> list[DigestPart]:
        """Return the parts of these kinds, in the order of the kinds."""
        return [part for kind in kinds for part in self.parts if part.kind == kind]

    def items_of(self, *kinds: PartKind) -> list[PartItem]:
        """Return the items of `parts_of`, for a format without headings."""
        return [*part.items for part in self.parts_of(*kinds)]

    def stories_except(self, *kinds: PartKind) -> list[PartItem]:
        """Return `stories_of` all other kinds of parts, so that a format can't forget one."""
        return self.stories_of(*dict.fromkeys(part.kind for part in self.parts if part.kind not in kinds))

    def stories_of(self, *kinds: PartKind) -> list[PartItem]:
        """Return `items_of` with each story once, for a feed. A story of several people has all their names."""
        groups: dict[str | int, list[PartItem]] = {}
        for position, item in enumerate(self.items_of(*kinds)):
            may_recur = item.story_id and (item.is_line or item.whose)
            groups.setdefault(item.story_id if may_recur else position, []).append(item)
        return list(map(_merge_items, groups.values()))


def _merge_items(items: Sequence[PartItem]) -> PartItem:
    names = list(dict.fromkeys(item.whose for item in items if item.whose))
    namings = distinct_namings(naming for item in items for naming in item.namings)
    retellings = {clip.id: clip for item in items for clip in item.retellings}
    return replace(items[0], whose=join_names(names), namings=namings, retellings=tuple(retellings.values()))


def drop_empty(parts: Iterable[DigestPart]) -> tuple[DigestPart, ...]:
    return tuple(part for part in parts if part.items or part.note)


def lead_of(news: News) -> DigestEntry | BriefEvent:
    """Return the story whose headline an item shows."""
    return news.lead if isinstance(news, DigestEvent) else news


def distinct_namings(namings: Iterable[Naming]) -> tuple[Naming, ...]:
    """Return the first of the namings that quote the same words."""
    by_words: dict[str, Naming] = {}
    for naming in namings:
        by_words.setdefault(naming.entry.excerpt, naming)
    return tuple(by_words.values())


def join_names(names: Sequence[str]) -> str:
    separator = "; " if any("," in name for name in names) else ", "
    return separator.join(names)
