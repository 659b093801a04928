"""Collects the accepted and rejected names of one story while they are being resolved."""

from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from aggregator.happenings.detect import detect_happenings
from aggregator.model import Field, Mention
from aggregator.people.gazetteer.spelling_rules import SpellingRules, get_use
from aggregator.people.matching.matcher import NameHit
from aggregator.people.resolving.passage import StoryPassage
from aggregator.people.spelling.language import Rules

MIN_CIVIC_WORDS = 2  # for a story to be about public affairs
MIN_FULL_STORY_WORDS = 60  # distinct words; a post or a headline has fewer

# Reasons for rejecting a name.
NOT_A_PERSON = "not a person"
NAMESAKE = "somebody else of that name"
PART_OF_LONGER_NAME = "part of a longer name"
INCIDENTAL_BAND = "says who somebody is"
STRANGERS_NAME = "somebody else's name"
SWITCHED_OFF = "an editor has switched this spelling off"
NEEDS_OTHER_SPELLING = "an editor lets this spelling count only with another one"

_NON_PERSON_REASONS = frozenset({NOT_A_PERSON, "a place or an institution", "a place", "a brand", "a work"})
_CLAIMING_REASONS = _NON_PERSON_REASONS | {NAMESAKE, PART_OF_LONGER_NAME}  # later rules must leave these words alone
_GRAVE_HAPPENINGS = frozenset({"death", "law"})
_LIST_SEPARATORS = (", ", " & ", "/", " / ", " x ", " + ")
_FIELD_ORDER = {"title": 0, "body": 1}


@dataclass(frozen=True, slots=True)
class Rejected:
    """A name from the gazetteer at [start, end) of the title or body that does not refer to a known person there.

    why: the reason. candidates: the ids of the people it could have referred to.
    """

    field: Field
    start: int
    end: int
    text: str
    why: str
    candidates: tuple[str, ...] = ()


class _FoundMention(NamedTuple):
    """A mention, with its place in the folded text."""

    mention: Mention
    hit: NameHit
    is_anchor: bool


class StoryState:
    """The mentions found so far in one story.

    An *anchor* is a mention that identifies a person, usually the full name. Short forms count only for people who have
    an anchor.

    passages: the title and the body.
    identified_ids: the people who have an anchor.
    used_aliases: for each of them, the folded names of their anchors.
    claimed_offsets: for each field, the folded offsets that no further name may use.
    korean_names: for each field, the Korean names in it, whether listed or not.
    is_headline: the story has no body.
    year: when it was published, if that is known.
    labelled_ids: the people whose full names are in its URL or category.
    spelling_rules: as in `Gazetteer`. They hold for every mention, whichever step finds it.
    """

    def __init__(
        self,
        passages: tuple[StoryPassage, ...],
        rules: Rules,
        year: int | None = None,
        labelled_ids: frozenset[str] = frozenset(),
        spelling_rules: Mapping[str, SpellingRules] | None = None,
    ) -> None:
        self.year = year
        self.labelled_ids = labelled_ids
        self.passages = passages
        self.rules = rules
        self.identified_ids: set[str] = set()
        self.used_aliases: dict[str, set[str]] = {}
        self.claimed_offsets: dict[str, set[int]] = {passage.field: set() for passage in passages}
        self.korean_names: dict[Field, list[NameHit]] = {passage.field: [] for passage in passages}
        self.is_headline = not passages[-1].text.words.strip()
        self._mentions: list[Mention] = []
        self._mention_starts: list[int] = []
        self._anchor_starts: defaultdict[tuple[Field, str], list[int]] = defaultdict(list)  # by field and person id
        self._ids_by_boundary: defaultdict[tuple[Field, int], set[str]] = defaultdict(set)  # start or end of a mention
        self._stranger_starts: dict[tuple[Field, str], int] = {}  # by field and name
        self._rejected: list[Rejected] = []
        self._spelling_rules = spelling_rules or {}
        self._waiting: dict[str, list[_FoundMention]] = {}  # by person id: mentions that need another spelling

    def add_mention(
        self,
        passage: StoryPassage,
        hit: NameHit,
        people: Iterable[str],
        rule: str,
        confidence: float,
        is_anchor: bool = True,
    ) -> None:
        """Record that the hit refers to the people with these ids, as far as their spelling rules allow."""
        field = passage.field
        start, end = passage.text.span(hit.start, hit.end)
        text = passage.text.original[start:end]
        self.claimed_offsets[field].update(range(hit.start, hit.end))
        for person_id in people:
            mention = Mention(person_id, field, start, end, text, rule, round(confidence, 2))
            found = _FoundMention(mention, hit, is_anchor)
            use = get_use(self._spelling_rules.get(person_id, {}), text)
            if use == "off":
                self._reject_mention(mention, SWITCHED_OFF)
            elif use == "not-alone" and person_id not in self.identified_ids:
                self._waiting.setdefault(person_id, []).append(found)
            else:
                self._accept_mention(found)

    def _accept_mention(self, found: _FoundMention) -> None:
        """Record a mention. An anchor also admits the mentions that have waited for it."""
        mention, hit, is_anchor = found
        person_id, field = mention.person, mention.field
        self._mention_starts.append(hit.start)
        self._mentions.append(mention)
        self._ids_by_boundary[field, hit.start].add(person_id)
        self._ids_by_boundary[field, hit.end].add(person_id)
        if is_anchor:
            self.identified_ids.add(person_id)
            insort(self._anchor_starts[field, person_id], hit.start)
            self.used_aliases.setdefault(person_id, set()).add(hit.name)
            for waiting in self._waiting.pop(person_id, ()):
                self._accept_mention(waiting)

    def _reject_mention(self, mention: Mention, reason: str) -> None:
        candidates = (mention.person,)
        self._rejected.append(Rejected(mention.field, mention.start, mention.end, mention.text, reason, candidates))

    def add_rejection(self, passage: StoryPassage, hit: NameHit, reason: str, candidates: Iterable[str] = ()) -> None:
        """Record that the hit refers to none of the candidates."""
        start, end = passage.text.span(hit.start, hit.end)
        text = passage.text.original[start:end]
        self._rejected.append(Rejected(passage.field, start, end, text, reason, tuple(candidates)))
        if reason in _CLAIMING_REASONS:
            self.claimed_offsets[passage.field].update(range(hit.start, hit.end))
        if reason == STRANGERS_NAME:
            self._stranger_starts[passage.field, hit.name] = hit.start

    def release(self, passage: StoryPassage, hit: NameHit) -> None:
        """Let further names use the words of a mention, which itself stays."""
        self.claimed_offsets[passage.field].difference_update(range(hit.start, hit.end))

    def mentions_with_starts(self) -> tuple[tuple[Mention, int], ...]:
        """Return the mentions in the order they were added, each with its start in the folded text."""
        return tuple(zip(self._mentions, self._mention_starts, strict=True))

    def passage(self, field: Field) -> StoryPassage:
        """Return the title or the body."""
        return next(passage for passage in self.passages if passage.field == field)

    @cached_property
    def words(self) -> frozenset[str]:
        """All folded words of the story."""
        return frozenset().union(*(passage.text.vocabulary for passage in self.passages))

    @cached_property
    def is_civic(self) -> bool:
        """Whether the story is about politics, courts or councils and has no show-business word."""
        has_civic_words = len(self.rules.CIVIC_WORDS & self.words) >= MIN_CIVIC_WORDS
        return has_civic_words and not self.rules.SHOWBIZ_WORDS & self.words

    @cached_property
    def is_off_topic(self) -> bool:
        """Whether the story is long enough to judge and has no show-business word."""
        return len(self.words) >= MIN_FULL_STORY_WORDS and not self.rules.SHOWBIZ_WORDS & self.words

    @cached_property
    def happenings(self) -> tuple[str, ...]:
        """The topics of the headline. Only English headlines are recognised."""
        return detect_happenings(self.passages[0].text.original) if self.rules.LANGUAGE == "en" else ()

    @cached_property
    def is_grave(self) -> bool:
        """Whether the headline is about a death, a crime or a court case."""
        return not _GRAVE_HAPPENINGS.isdisjoint(self.happenings)

    def is_mention(self, passage: StoryPassage, word: NameHit) -> bool:
        """Return whether the word begins or ends a mention."""
        return any((passage.field, offset) in self._ids_by_boundary for offset in (word.start, word.end))

    def people_at(self, passage: StoryPassage, word: NameHit) -> frozenset[str]:
        """Return the ids of the people whose mention begins or ends with the word."""
        return self.people_ending_at(passage, word.start) | self.people_ending_at(passage, word.end)

    def people_ending_at(self, passage: StoryPassage, end: int) -> frozenset[str]:
        """Return the ids of the people whose mention ends at the offset."""
        return frozenset(self._ids_by_boundary.get((passage.field, end), ()))

    def contains(self, name: str) -> bool:
        """Return whether the folded name occurs in the title or the body."""
        if not self.words.issuperset(name.split()):  # much faster than searching a long text
            return False
        return any(f" {name} " in passage.text.words for passage in self.passages)

    def pick_nearest(self, passage: StoryPassage, hit: NameHit, people: Collection[str]) -> str:
        """Return the person whose anchor is closest before the hit, or else the one with the most anchors."""
        starts = {person_id: self._last_anchor(passage.field, person_id, hit.start) for person_id in sorted(people)}
        if max(starts.values()) >= 0:
            return max(starts, key=lambda person_id: starts[person_id])
        return max(starts, key=self.count_anchors)

    def count_anchors(self, person_id: str) -> int:
        """Count the person's anchors in the title and the body."""
        return sum(len(self._anchor_starts[passage.field, person_id]) for passage in self.passages)

    def _last_anchor(self, field: Field, person_id: str, before: int) -> int:
        """Return the start of the person's last anchor before an offset, or -1."""
        starts = self._anchor_starts[field, person_id]
        index = bisect_left(starts, before)
        return starts[index - 1] if index else -1

    def belongs_to_stranger(self, passage: StoryPassage, hit: NameHit, people: Collection[str]) -> bool:
        """Return whether a common surname means someone outside the gazetteer who was named later than *people*.

        It never does if one of them has an anchor in the title, or several anchors.
        """
        if hit.name not in self.rules.SURNAMES:
            return False
        if any(self.count_anchors(person_id) > 1 or self._anchor_starts["title", person_id] for person_id in people):
            return False
        stranger_start = self._stranger_starts.get((passage.field, hit.name), -1)
        last_anchor = max(self._last_anchor(passage.field, person_id, hit.start) for person_id in people)
        return last_anchor < stranger_start < hit.start

    def listed_with(self, passage: StoryPassage, hit: NameHit) -> frozenset[str]:
        """Return the ids of the people directly before or after the hit in a list ("Al, Bo and Cy")."""
        return frozenset(self._listed_before(passage, hit.start) | self._listed_after(passage, hit.end))

    def _listed_before(self, passage: StoryPassage, start: int) -> set[str]:
        separators: tuple[str, ...] = _LIST_SEPARATORS
        prev_start, prev_end = passage.word_before(start)
        if passage.text.words[prev_start:prev_end] in self.rules.AND:
            start, separators = prev_start, (" ", ", ")
            _, prev_end = passage.word_before(start)
        if passage.gap(prev_end, start).removeprefix(".") not in separators:  # "T.O. & Al"
            return set()
        return self._ids_by_boundary.get((passage.field, prev_end), set())

    def _listed_after(self, passage: StoryPassage, end: int) -> set[str]:
        separators: tuple[str, ...] = _LIST_SEPARATORS
        next_start, next_end = passage.word_after(end)
        if passage.text.words[next_start:next_end] in self.rules.AND:
            end, separators = next_end, (" ", ", ")
            next_start, _ = passage.word_after(end)
        if passage.gap(end, next_start) not in separators:
            return set()
        return self._ids_by_boundary.get((passage.field, next_start), set())

    def is_available(self, passage: StoryPassage, hit: NameHit) -> bool:
        """Return whether no other name has claimed the hit's words, and they are not in an aside like a caption."""
        is_unclaimed = self.claimed_offsets[passage.field].isdisjoint(range(hit.start, hit.end))
        return is_unclaimed and passage.aside_at(hit.start) is None

    def resolved_offsets(self) -> dict[Field, set[int]]:
        """Return, for each field, the original offsets of names that are either known people or not people at all."""
        offsets: dict[Field, set[int]] = {passage.field: set() for passage in self.passages}
        for mention in self._mentions:
            offsets[mention.field].update(range(mention.start, mention.end))
        for rejected in self._rejected:
            if rejected.why in _NON_PERSON_REASONS:
                offsets[rejected.field].update(range(rejected.start, rejected.end))
        return offsets

    def is_standalone(self, passage: StoryPassage, hit: NameHit) -> bool:
        """Return whether no adjacent title, first name or capitalised word makes the hit part of another name."""
        prev_start, prev_end = passage.word_before(hit.start)
        prev_word = passage.text.words[prev_start:prev_end]
        starts_name = prev_word in self.rules.FIRST_NAMES or (prev_word in self.rules.TITLES and prev_word != "the")
        if starts_name and passage.gap(prev_end, hit.start) == " ":
            return False
        next_start, next_end = passage.word_after(hit.end)
        if passage.gap(hit.end, next_start) != " " or passage.style != "sentence":
            return True
        next_word = passage.text.words[next_start:next_end]
        return not passage.is_capital(next_start) or next_word in self.rules.FUNCTION_WORDS

    def finish(self, incidental_bands: Collection[str] = ()) -> tuple[tuple[Mention, ...], tuple[Rejected, ...]]:
        """Return the mentions and the rejected names, each in text order with the title first.

        incidental_bands: the ids of bands that are named only in passing. Their mentions become rejections.
        """
        mentions = []
        for mention in self._mentions:
            if mention.person in incidental_bands:
                self._reject_mention(mention, INCIDENTAL_BAND)
            else:
                mentions.append(mention)
        for waiting in self._waiting.values():
            for found in waiting:
                self._reject_mention(found.mention, NEEDS_OTHER_SPELLING)
        return tuple(sorted(mentions, key=_text_order)), tuple(sorted(self._rejected, key=_text_order))


def _text_order(name: Mention | Rejected) -> tuple[int, int, int]:
    return _FIELD_ORDER[name.field], name.start, -name.end
