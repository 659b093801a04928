"""The facts about an event that are worth an update. Each has a key, so that it is reported only once."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from hashlib import blake2b

from aggregator.clusters.citations import group_citations
from aggregator.clusters.coverage import Coverage, TimelineEntry
from aggregator.digest.changes import StoryChange, story_changes
from aggregator.digest.quotes import CreditedQuote, quote_story
from aggregator.digest.selection import is_withdrawn
from aggregator.model import Story

# Prefixes of keys. A report is recognised by its story, so its key is not stored.
ORIGIN, CREDIT, REPORT = "origin:", "credit:", "report:"
STATEMENT_LABELS = ("denial", "on_record")
_CHANGE_PHRASES = {
    "removed": "took its story down",
    "retracted": "retracted its story",
    "corrected": "corrected its story",
}


@dataclass(frozen=True, slots=True)
class Fact:
    """text: the fact as a sentence. story: the id of the story that brings it, or empty.

    Only for a denial or an on-the-record statement: quote; at, when we first saw its sentence; and is_edit, whether the
    outlet added the sentence to a story that we already had.
    """

    key: str
    text: str
    story: str
    quote: CreditedQuote | None = None
    at: datetime | None = None
    is_edit: bool = False


@dataclass(frozen=True, slots=True)
class ReaderKnowledge:
    """What a reader already knows about an event. stories: short ids. facts: keys."""

    stories: frozenset[str] = frozenset()
    facts: frozenset[str] = frozenset()

    def new_facts(self, facts: Iterable[Fact], stories: Collection[str]) -> tuple[Fact, ...]:
        """The facts that the reader doesn't know. stories: the short ids of all stories of the event.

        An upgrade may find more in the same text. So a report, credit or statement in the unchanged text of a known
        story is not news, and neither is the origin unless there is a new story.
        """
        has_new_stories = not self.stories.issuperset(stories)
        new = [fact for fact in facts if fact.key not in self.facts and not self._is_from_old_text(fact)]
        if not has_new_stories:
            new = [fact for fact in new if not fact.key.startswith(ORIGIN)]
        # "TMZ had it first; People credits it" makes "People credits TMZ" redundant.
        redundant = {CREDIT + fact.key.removeprefix(ORIGIN) for fact in new if fact.key.startswith(ORIGIN)}
        # A quoted statement says more than that its story has a source of its own.
        redundant |= {REPORT + short_id(fact.story) for fact in new if fact.quote}
        return tuple(fact for fact in new if fact.key not in redundant)

    def _is_from_old_text(self, fact: Fact) -> bool:
        if short_id(fact.story) not in self.stories:
            return False
        return not fact.is_edit if fact.quote else fact.key.startswith((REPORT, CREDIT))


def short_id(story: str) -> str:
    """A prefix of a story id that is long enough to tell the stories of an event apart."""
    return story[:10]


def change_key(story: Story, change: StoryChange) -> str:
    """The key of the fact that a story was corrected, retracted or removed."""
    return f"{change.what}:{short_id(story.id)}"


def extract_facts(coverage: Coverage, stories: Mapping[str, Story]) -> tuple[Fact, ...]:
    """Denials first, then statements, the origin, and the rest in order of publication. stories: by id."""
    facts = sorted(_statements(stories), key=lambda fact: not fact.key.startswith("denial:"))
    origin = coverage.origin
    if origin.outlet:
        facts.append(Fact(f"{ORIGIN}{origin.outlet}", origin.reason, origin.story or ""))
    for entry in coverage.timeline:
        facts += _story_facts(entry, stories[entry.story])
    first_by_key: dict[str, Fact] = {}
    for fact in facts:
        first_by_key.setdefault(fact.key, fact)
    return tuple(first_by_key.values())


def keys_to_store(facts: Collection[Fact]) -> tuple[str, ...]:
    return tuple(fact.key for fact in facts if not fact.key.startswith(REPORT))


def _statements(stories: Mapping[str, Story]) -> Iterator[Fact]:
    """The denials and on-the-record statements, oldest first.

    Every outlet words the same statement differently, so the key is the label and the speaker's last name. It is
    hashed because it outlives a takedown of the story.
    """
    for group in group_citations(story for story in stories.values() if not is_withdrawn(story)):
        story = stories[group.citation.story]
        quote = quote_story(story)
        if quote is None or quote.label not in STATEMENT_LABELS:
            continue
        last_name = quote.speaker.casefold().rpartition(" ")[2]
        key = f"{quote.label}:{blake2b(last_name.encode(errors='replace'), digest_size=4).hexdigest()}"
        added = _added_at(story, group.citation.evidence.sentence)
        yield Fact(key, quote.text, story.id, quote, added or story.first_seen, is_edit=added is not None)


def _added_at(story: Story, sentence: str) -> datetime | None:
    """When an edit added a sentence to a story. None if it was in the first text."""
    for position, revision in enumerate(story.revisions):
        if sentence in revision.title or sentence in revision.body:
            return revision.fetched if position else None
    return story.revised if story.revisions else None


def _story_facts(entry: TimelineEntry, story: Story) -> Iterator[Fact]:
    if not story.duplicate_of:
        for change in story_changes(story):
            note = f": {change.note}" if change.note else ""
            yield Fact(change_key(story, change), f"{entry.name} {_CHANGE_PHRASES[change.what]}{note}", story.id)
    if is_withdrawn(story) or entry.copy_of:
        return
    if entry.role == "reports":
        yield Fact(f"{REPORT}{short_id(story.id)}", f"{entry.name} {entry.reason}", story.id)
    for credit in entry.credits:
        if not credit.is_platform:
            yield Fact(f"{CREDIT}{credit.outlet}", f"{entry.name} credits {credit.name}", story.id)
