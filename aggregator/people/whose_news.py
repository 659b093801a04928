"""Decides whose news a story is, for the rules that compare the people of two stories.

"Tarn singer Al Fenn arrested" is about the band too, so that its followers and a search for it find the story. But it
is Al Fenn's news alone, and "Tarn drummer Bo Reed acquitted" says nothing about it.
"""

import re
from typing import Protocol

from aggregator.happenings.grammar import strip_background
from aggregator.model import Mention, TaggedPerson, UnlinkedName
from aggregator.people.english import BAND_ROLES
from aggregator.people.resolving.roles import BAND_RULE
from aggregator.people.unlisted import unlisted_id

_VERBS = frozenset({"star", "stars"})  # "Quill and Vance star in a film"
_NEXT_WORD = re.compile(r"(?: (?:lead|band|group))?[ -](?P<word>\w+) ?", re.IGNORECASE)
_AFTER_MEMBER = re.compile(r" of (?:(?:[\w-]+ ){0,2}(?:band|group) )?", re.IGNORECASE)
_BAND_WORD = re.compile(r"\b(?:band|group)\b", re.IGNORECASE)


class TaggedStory(Protocol):
    """What a `Story` and a `Member` of a cluster say about their people."""

    @property
    def title(self) -> str: ...
    @property
    def people(self) -> tuple[TaggedPerson, ...]: ...
    @property
    def names(self) -> tuple[UnlinkedName, ...]: ...
    @property
    def mentions(self) -> tuple[Mention, ...]: ...


def whose_news(story: TaggedStory) -> list[str]:
    """Return the ids of a story's subjects, without a band that only introduces a member.

    If the band introduces somebody who is not in the gazetteer, that person's `unlisted_id` takes its place.
    """
    subjects = _list_subjects(story)
    bands = find_introducing_bands(story)
    if not bands:
        return subjects
    others = [id for id in subjects if id not in bands]
    return others or [unlisted_id(person.name) for person in story.names if person.role == "about"]


def share_people(story: TaggedStory, other: TaggedStory) -> bool:
    """Return whether two stories are the news of the same person or band."""
    return not set(whose_news(story)).isdisjoint(whose_news(other))


def list_headline_people(story: TaggedStory) -> list[str]:
    """Return the ids of those whom the headline names, in order, without a band that only introduces a member."""
    bands = find_introducing_bands(story)
    return [mention.person for mention in story.mentions if mention.field == "title" and mention.person not in bands]


def find_introducing_bands(story: TaggedStory) -> set[str]:
    """Return the ids of the subjects that the headline names only to say who a member is.

    A band keeps a story that is about nobody else, and one like "Tarn singer Al Fenn confirms the band's split".
    """
    subjects = _list_subjects(story)
    has_unlisted_subject = any(person.role == "about" for person in story.names)
    if len(subjects) < 2 and not has_unlisted_subject:
        return set()
    mentions = [mention for mention in story.mentions if mention.field == "title"]
    introducing = [mention for mention in mentions if _introduces_member(story.title, mention, mentions)]
    if not introducing or _speaks_of_whole_band(story.title, introducing):
        return set()
    in_own_right = {mention.person for mention in mentions if mention not in introducing}
    bands = {mention.person for mention in introducing if mention.person in subjects} - in_own_right
    return bands if has_unlisted_subject or not bands.issuperset(subjects) else set()


def _list_subjects(story: TaggedStory) -> list[str]:
    return [person.id for person in story.people if person.role == "about"]


def _speaks_of_whole_band(title: str, bands: list[Mention]) -> bool:
    """Return whether the news has the word "band", other than beside the name as in "boy band Tarn"."""
    news_end = len(strip_background(title.lower()))
    return any(
        all(word.end() + 1 != band.start and word.start() - 1 != band.end for band in bands)
        for word in _BAND_WORD.finditer(title, 0, news_end)
    )


def _introduces_member(title: str, mention: Mention, mentions: list[Mention]) -> bool:
    """Return whether a name stands as in "Tarn's Al Fenn", "Tarn singer" or "Al Fenn of Tarn"."""
    if mention.rule == BAND_RULE:
        return True
    if any(_AFTER_MEMBER.fullmatch(title[other.end : mention.start]) for other in mentions):
        return True
    following = _NEXT_WORD.match(title, mention.end)
    if not following:
        return False
    word = following["word"].lower()
    if word in _VERBS:
        return any(other.start == following.end() for other in mentions)
    return word in BAND_ROLES
