"""The texts of one story over time."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import pairwise
from math import ceil
from urllib.parse import urlsplit

from aggregator.index.texts.removal import joined, removed
from aggregator.index.texts.worddiff import change
from aggregator.model import HEADLINE, Edit, EditKind, Fetch, Notice, NoticeKind, Revision, Story

AMP = re.compile(r"\bamp\b", re.IGNORECASE)  # in a query: ?amp, ?amp=1, ?outputType=amp
SAID: Mapping[NoticeKind, EditKind] = {"retraction": "retracted", "correction": "corrected", "update": "updated"}
LEAST_WHOLE = 600  # characters of a text of which a wall may leave the beginning
LEFT = 0.5  # share of them that it leaves at most
SAME = 0.8  # share of what is left that is the beginning of the text before; the rest is what the wall says
KEPT = 50  # earlier texts of a story: the first and the latest ones; a live blog may change hundreds of times


def merge(stored: Story | None, new: Story) -> Story:
    """One story out of what is stored and what was read now.

    The later fetch gives the fields; a text that differs from the one fetched before it is a revision of its own.
    A fetch that is read again replaces its own text. Where the story belongs (its first copy, its cluster) stays as it
    is stored, but for a copy with another text it is found anew. What was read at the
    canonical URL itself replaces what was read from a twin (AMP, mobile), and both replace a headline story, never the
    other way round. A page that shows only the beginning of the text before it, as a paywall does, leaves that text.
    Absences of both count. The same fetches give the same story, whatever order they come in and however often.
    """
    merged = _merged(stored, new)
    if stored is None or (stored.duplicate_of and stored.keys != merged.keys):
        return replace(merged, duplicate_of=None, duplicate_kind=None, cluster=merged.id, joined="")
    return replace(
        merged,
        duplicate_of=stored.duplicate_of,
        duplicate_kind=stored.duplicate_kind,
        cluster=stored.cluster or merged.id,
        joined=stored.joined,
    )


def _merged(stored: Story | None, new: Story) -> Story:
    own = Fetch(new.fetched, new.text_hash, new.notices)
    if stored is None:
        return _dated(new, {own.at: own}, {})
    first_seen = min(stored.first_seen, new.first_seen)
    absences = joined(stored.absences, new.absences)
    if _worth(stored) < _worth(new):
        return _dated(replace(new, first_seen=first_seen, absences=absences), {own.at: own}, {})
    if _worth(new) < _worth(stored):
        return _seen(replace(stored, first_seen=first_seen, absences=absences))
    fetches = {fetch.at: fetch for fetch in stored.fetches} | {own.at: own}
    texts = {text.text_hash: text for text in (*stored.revisions, _text(stored), _text(new))}
    fetches = _whole(fetches, texts)
    newest = _newest((new, stored), fetches)
    return _dated(replace(newest, first_seen=first_seen, absences=absences), fetches, texts)


def together(stored: Story, other: Story) -> Story:
    """One story out of two that were stored under different addresses, in the place of the first.

    The one that was fetched last gives the fields and the address; the history is that of both. If one is worth less (a
    headline, a twin), only its first sight counts.
    """
    most = max(_worth(stored), _worth(other))
    parts = [one for one in (stored, other) if _worth(one) == most]
    texts = {text.text_hash: text for one in parts for text in (*one.revisions, _text(one))}
    fetches = _whole({fetch.at: fetch for one in parts for fetch in one.fetches}, texts)
    newest = _newest(parts, fetches)
    first_seen = min(stored.first_seen, other.first_seen)
    return replace(
        _dated(replace(newest, id=stored.id, first_seen=first_seen), fetches, texts),
        duplicate_of=stored.duplicate_of,
        duplicate_kind=stored.duplicate_kind,
        cluster=stored.cluster,
        joined=stored.joined,
    )


def retag(stored: Story, tagged: Story) -> Story:
    """The stored story with what was found anew in its text: its people, and on whose word it rests.

    If *tagged* has another text, the stored story stays as it is, because it was read again meanwhile.
    """
    if (stored.title, stored.body, stored.extra_text) != (tagged.title, tagged.body, tagged.extra_text):
        return stored
    return replace(
        stored,
        people=tagged.people,
        mentions=tagged.mentions,
        names=tagged.names,
        main_claim=tagged.main_claim,
        evidence=tagged.evidence,
    )


def _whole(fetches: Mapping[datetime, Fetch], texts: Mapping[str, Revision]) -> dict[datetime, Fetch]:
    """The fetches, where one that shows only the beginning of the text before it counts as a fetch of that text."""
    found: dict[datetime, Fetch] = {}
    before: Fetch | None = None
    for at in sorted(fetches):
        fetch = fetches[at]
        if before and set(fetch.notices) <= set(before.notices) and _is_cut(fetch.text_hash, before.text_hash, texts):
            fetch = replace(fetch, text_hash=before.text_hash)
        found[at] = before = fetch
    return found


def _is_cut(hash: str, before: str, texts: Mapping[str, Revision]) -> bool:
    """Whether a text is little more than the beginning of the one before it."""
    if hash not in texts or before not in texts:
        return False
    rest, whole = texts[hash].body, texts[before].body
    if len(whole) < LEAST_WHOLE or not 0 < len(rest) <= LEFT * len(whole):
        return False
    return whole.startswith(rest[: ceil(SAME * len(rest))])


def _newest(parts: Sequence[Story], fetches: Mapping[datetime, Fetch]) -> Story:
    """The story that gives the fields: the latest that has the latest text. Of two of one moment the first."""
    newest = max(parts, key=lambda one: one.fetched)
    last = fetches[max(fetches)].text_hash
    whole = [one for one in parts if one.text_hash == last]
    return replace(max(whole, key=lambda one: one.fetched), fetched=newest.fetched) if whole else newest


def _dated(story: Story, fetches: Mapping[datetime, Fetch], texts: Mapping[str, Revision]) -> Story:
    """The story with its history: a revision begins with each fetch whose text is not that of the fetch before it."""
    ordered = tuple(fetches[at] for at in sorted(fetches))
    begins = [*ordered[:1], *(fetch for before, fetch in pairwise(ordered) if before.text_hash != fetch.text_hash)]
    earlier = [
        replace(texts[fetch.text_hash], number=number, fetched=fetch.at)
        for number, fetch in enumerate(begins[:-1], 1)
        if fetch.text_hash in texts
    ]
    kept = earlier if len(earlier) <= KEPT else [earlier[0], *earlier[1 - KEPT :]]
    dated = replace(story, revision=len(begins), revised=begins[-1].at, revisions=tuple(kept), fetches=ordered)
    return _seen(replace(dated, edits=tuple(_edits(dated))))


def _seen(story: Story) -> Story:
    """The story, removed or not: as what was fetched last says."""
    return replace(story, removed=removed(story.absences, max((fetch.at for fetch in story.fetches), default=None)))


def _edits(story: Story) -> Iterator[Edit]:
    """How each text came out of the one before it, where both are kept."""
    for before, after in pairwise((*story.revisions, replace(_text(story), fetched=story.revised or story.fetched))):
        if after.number == before.number + 1:
            share, is_minor = change((before.title, before.body), (after.title, after.body))
            yield Edit(after.number, after.fetched, _kind(story, after.fetched), share, is_minor)


def _kind(story: Story, at: datetime) -> EditKind:
    """What the page says, at a fetch that gave another text, that it did not say at the fetch before."""
    said: set[Notice] = set()
    for fetch in story.fetches:
        if fetch.at == at:
            kinds = {notice.kind for notice in fetch.notices if notice not in said}
            told = next((SAID[kind] for kind in SAID if kind in kinds), None)
            return told or ("updated" if story.kind == "live" else "silent")  # a live blog's entries have times
        said = set(fetch.notices)
    return "silent"


def _worth(story: Story) -> int:
    """How much a text is worth by where it comes from: 0 a headline alone, 1 a twin, 2 the page itself."""
    if story.kind == HEADLINE:
        return 0
    return 1 if _is_twin(story) else 2


def _is_twin(story: Story) -> bool:
    """Whether it was read at an AMP or mobile address; "www.", the scheme, trackers and a last slash make no twin."""
    read, keyed = urlsplit(story.url), urlsplit(story.canonical_url)
    return (
        read.path.rstrip("/") != keyed.path.rstrip("/")
        or (read.hostname or "").removeprefix("www.") != (keyed.hostname or "").removeprefix("www.")
        or bool(AMP.search(read.query))
    )


def _text(story: Story) -> Revision:
    return Revision(story.revision, story.fetched, story.title, story.body, story.text_hash)
