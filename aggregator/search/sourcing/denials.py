"""Decides whether a denial answers a headline. One event can hold several claims, and a denial answers only one."""

import re
from typing import Protocol

from aggregator.clusters.words import stems
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.model import Evidence, is_english_or_unknown
from aggregator.people.whose_news import TaggedStory, share_people
from aggregator.search.sourcing.shown_labels import MAX_SOURCE_START

MIN_SHARED_WORDS = 2  # apart from the names of people
MAX_SHORT_HEADLINE_WORDS = 4  # a headline with no more words than this, apart from names, need share only one
_CONTESTED_LABELS = ("allegation", "unnamed_source", "reportedly")
# Two stories about "legal matters" are too often about different claims.
_SPECIFIC_HAPPENINGS = frozenset(kind for kind, happening in HAPPENINGS.items() if happening.is_major) - {"law"}
# What a headline denies: the three words after "denies", or the word before "rumours"
_DENIED_WORDS = re.compile(r"(?i)\bden(?:y|ies|ied)(?: \S+){1,3}|\w+(?= (?:rumou?rs?|reports?|claims?)\b)")
_BACKGROUND = re.compile(r"(?<=\S) (?:after|amid|- as) .*", re.IGNORECASE | re.DOTALL)


class LabelledStory(TaggedStory, Protocol):
    """What a `Story` and a `Member` of a cluster have in common."""

    @property
    def id(self) -> str: ...
    @property
    def language(self) -> str | None: ...
    @property
    def evidence(self) -> Evidence | None: ...
    @property
    def evidence_start(self) -> int: ...
    @property
    def happenings(self) -> tuple[str, ...]: ...


def denies(story: LabelledStory, shown: LabelledStory) -> bool:
    """Return whether a story reports a denial of what the headline of *shown*, a story of the same event, claims.

    They must share words. Fewer are enough for an accusation or a rumour, which is unfair to show without its
    denial, and if the other headline denies the same major happening, such as a split, and not one of its details.
    """
    if story.evidence is None or story.evidence.label != "denial":
        return False
    if story.id == shown.id or not is_english_or_unknown(shown.language):
        return True  # denials are English, so only the event connects them with a headline in another language
    names = " ".join(mention.text for mention in shown.mentions if mention.field == "title")
    claim = stems(shown.title) - stems(names)
    is_contested = _is_contested(shown, claim, story)
    if is_contested and share_people(story, shown):
        return True
    denied = stems(_BACKGROUND.sub("", story.title)) | stems(_BACKGROUND.sub("", story.evidence.sentence))
    is_same_happening = bool(_SPECIFIC_HAPPENINGS.intersection(story.happenings, shown.happenings))
    if is_same_happening and claim & _denied_words(story):
        return True
    needs_one_word = is_contested or len(claim) <= MAX_SHORT_HEADLINE_WORDS
    return len(claim & denied) >= min(len(claim), 1 if needs_one_word else MIN_SHARED_WORDS)


def is_denial(story: LabelledStory) -> bool:
    """Return whether a story has the label "denial", wherever its sentence stands."""
    return story.evidence is not None and story.evidence.label == "denial"


def _is_contested(shown: LabelledStory, claim: frozenset[str], denial: LabelledStory) -> bool:
    """Return whether the headline of *shown* is an accusation or a rumour. claim: its stems, without names.

    A label from far down in the text may belong to a side matter. It counts only if its sentence or the denial is on
    the topic of the headline.
    """
    if shown.evidence is None or shown.evidence.label not in _CONTESTED_LABELS:
        return False
    if shown.evidence_start <= MAX_SOURCE_START:
        return True
    if set(shown.happenings) & set(denial.happenings) or claim & _denied_words(denial):
        return True
    return len(claim & stems(shown.evidence.sentence)) >= MIN_SHARED_WORDS


def _denied_words(denial: LabelledStory) -> frozenset[str]:
    return stems(" ".join(_DENIED_WORDS.findall(denial.title)))
