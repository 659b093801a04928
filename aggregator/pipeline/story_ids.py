"""Finds the story that a page belongs to where its address alone does not tell.

A story keeps its id when its address changes. Two stories that were stored under two addresses become one. A page that
declares the address of another story, or that shows a notice in place of its story, is not written over a story.
"""

import logging
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import islice

from aggregator.clusters.copies import NEAR_DUPLICATE, Text, likeness
from aggregator.drops import SoftError
from aggregator.index import Index
from aggregator.index.queries.nodes import Between, Exact, both
from aggregator.index.texts.revision import together
from aggregator.index.texts.states import COPY
from aggregator.model import HEADLINE, NOT_OF_THE_PAGE, PageRecord, Story
from aggregator.pipeline.item import Item
from aggregator.text.url_paths import names_a_page
from aggregator.text.urls import canonical, story_id

log = logging.getLogger(__name__)
DAY = timedelta(days=1)
PART = 100  # copies that are looked at together: a long story takes 50 kB
KEPT = 500  # latest stories that declare another address than their own: those of one site are fetched together
# Resemblance of telling words. The first lines on an event and the whole story have 0.6, others below 0.08.
RELATED, UNRELATED = 0.3, 0.1


class Addresses:
    """The stories of one run whose pages have moved or declare other addresses."""

    def __init__(self, index: Index) -> None:
        self._index = index
        self._moved: dict[str, str] = {}  # the id of a story by its address → the id under which it is stored
        self._declared: dict[str, Story] = {}  # by id, stories that declare another address than their own
        self._doubted: list[str] = []  # addresses that may lead to a new story by now, and are asked once more
        self._sites = set[str]()
        self._first: datetime | None = None  # fetch of the run
        self._asked: dict[str, set[str]] = defaultdict(set)  # by id, the addresses in the page log

    def settled(self, items: Sequence[Item]) -> list[Story | SoftError]:
        """The stories of these items, in order, each with the id under which it is to be stored."""
        self._sites.update(item.page.site for item in items)
        first = min(item.page.fetched for item in items)
        self._first = min(self._first or first, first)
        doubtful = {id for item in items for id in _doubtful(item)}
        stored = {one.id: one for one in self._index.get([*doubtful]) if one} if doubtful else {}
        return [self._settled(item, stored) for item in items]

    def _settled(self, item: Item, stored: dict[str, Story]) -> Story | SoftError:
        story, known = self._addressed(item.read, stored), stored.get(item.record.story or "")
        if item.record.url != story.canonical_url:
            self._asked[story.id].add(item.record.url)
        if known and known.id == story.id and _is_notice(story, known):
            return SoftError(f"{story.url}: shows nothing of its story any more; nothing to do unless it lasts")
        if known and known.canonical_url == story.canonical_url:
            return replace(story, id=known.id)
        if known and known.id != story.id and _are_one(known, story):
            self._moved[story.id] = known.id
        return replace(story, id=self._moved.get(story.id, story.id))

    def _addressed(self, story: Story, stored: dict[str, Story]) -> Story:
        """The story at the address that its page declares, or at its own if another story stands there."""
        own = canonical(story.url)
        if own == story.canonical_url:
            other = self._declared.pop(story.id, None)
            if other and not _may_be_one(other, story):
                self._index.put([_at(other, canonical(other.url))])  # this story is written over it
            return story
        namesake = stored.get(story.id)
        if namesake and canonical(namesake.url) != own and not _may_be_one(namesake, story):
            return _at(story, own)
        self._declared[story.id] = stored[story.id] = story
        if len(self._declared) > KEPT:
            del self._declared[next(iter(self._declared))]
        return story

    def join(self) -> Mapping[str, int]:
        """Make one story of those that are stored under two addresses. Returns how many by site.

        The stories of the run must be grouped. Raises IndexUnavailable.
        """
        joined: Counter[str] = Counter()
        pairs = dict(self._moved)
        if self._first:
            pairs.update(self._copies(self._first))
        for id, first_id in pairs.items():
            first, other = self._index.get([_end(pairs, first_id), id])
            if first is None:
                continue
            whole = together(first, other) if other else first
            if other:
                log.info("one story at two addresses site=%s %s %s", whole.site, other.canonical_url, whole.url)
                self._index.load([whole])
                self._index.delete([other.id])
            joined[whole.site] += 1
            self._note(whole, [one for one in (first, other) if one])
        notes = [note for note in self._index.records(self._doubted) if note and not note.dead]
        self._index.record([replace(note, next_due=note.next_due or note.checked) for note in notes])
        return joined

    def _copies(self, since: datetime) -> Iterator[tuple[str, str]]:
        """The ids of copies that are the same story of the same site, each with that of the first."""
        found = self._index.scan(both(Exact("is", COPY), Between(since, None, "fetched")))
        copies = (copy for copy in found if copy.site in self._sites)
        while some := [*islice(copies, PART)]:
            for copy, first in zip(some, self._index.get([one.duplicate_of or "" for one in some]), strict=True):
                if first is None or first.site != copy.site:
                    continue
                if _is_same(first, copy):
                    yield copy.id, first.id
                elif first.fetched < since <= copy.first_seen and datetime.now(UTC) - since < DAY:  # no replay
                    self._doubted.append(first.canonical_url)

    def _note(self, whole: Story, parts: Sequence[Story]) -> None:
        """Have the page log know the story at all its addresses, and ask for it at one of them."""
        urls = [*{url for one in (whole, *parts) for url in (one.canonical_url, *self._asked[one.id])}]
        notes = {note.url: note for note in self._index.records(urls) if note}
        latest = max(notes.values(), key=lambda note: note.checked or note.first_seen, default=None)
        if latest is None:
            return
        address = whole.url if whole.url != whole.canonical_url else ""
        notes.setdefault(whole.canonical_url, replace(latest, url=whole.canonical_url, address=address))
        self._index.record([_joined(note, whole, latest) for note in notes.values()])


def _joined(note: PageRecord, whole: Story, latest: PageRecord) -> PageRecord:
    is_asked = note.url == whole.canonical_url
    return replace(note, story=whole.id, checked=latest.checked, next_due=latest.next_due if is_asked else None)


def _doubtful(item: Item) -> Iterator[str]:
    """The ids of stored stories that must be known to say where a story belongs."""
    story, known = item.read, item.record.story
    if known and (known != story.id or story.published_source in NOT_OF_THE_PAGE):
        yield known
    if story.canonical_url != canonical(story.url):
        yield story.id


def _at(story: Story, address: str) -> Story:
    return replace(story, id=story_id(address), canonical_url=address)


def _end(pairs: Mapping[str, str], id: str) -> str:
    """Where a story is in the end, if it has moved more than once."""
    seen = {id}
    while (following := pairs.get(id, id)) not in seen:
        seen.add(id := following)
    return id


def _is_same(first: Story, copy: Story) -> bool:
    """Whether a copy by the same outlet is the story itself, beyond doubt.

    An outlet may also print one notice at many addresses. These are different stories.
    """
    if first.published and copy.published and abs(first.published - copy.published) > DAY:
        return False
    is_gone = any(absence.at > first.fetched for absence in first.absences)
    is_in_two_sections = first.text_hash == copy.text_hash and _name(first) == _name(copy)
    return (is_gone or is_in_two_sections) and first.title.casefold() == copy.title.casefold()


def _name(story: Story) -> str:
    """The last part of the address, which a story has in all sections of a site. A query is part of it if it names the
    story."""
    path, _, query = story.canonical_url.partition("?")
    return (path if names_a_page(path) else f"{path}?{query}").rpartition("/")[2].casefold()


def _are_one(one: Story, other: Story) -> bool:
    """Whether two texts come from each other, where an address leads from one to the other."""
    if one.text_hash == other.text_hash:
        return True
    if HEADLINE in (one.kind, other.kind):
        return _resemblance(one, other) >= RELATED
    return likeness(Text.of(one.body), Text.of(other.body), 1.0) >= NEAR_DUPLICATE


def _may_be_one(one: Story, other: Story) -> bool:
    """Whether a page may declare the address of the other: it has its title, as a second page has, or its text."""
    return one.title.casefold() == other.title.casefold() or _are_one(one, other)


def _is_notice(story: Story, stored: Story) -> bool:
    """Whether a page shows no story any more: it names no day, and nothing that its story was about."""
    if story.published_source not in NOT_OF_THE_PAGE or HEADLINE in (story.kind, stored.kind):
        return False
    return _resemblance(story, stored) < UNRELATED and not _may_be_one(story, stored)


def _resemblance(one: Story, other: Story) -> float:
    """The cosine of the telling words of two stories, 0..1; 1 if they are not known."""
    if one.profile is None or other.profile is None:
        return 1.0
    terms = other.profile.terms
    return sum(weight * terms.get(term, 0.0) for term, weight in one.profile.terms.items())
