"""The facts about an event that are worth an update. Each has a key, so that it is reported only once."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from hashlib import blake2b
from itertools import pairwise
from typing import Literal

from aggregator.clusters.lead import lead_of
from aggregator.clusters.words import all_stems, stems
from aggregator.digest.building.sections import display_title
from aggregator.digest.contents.changes import StoryChange, story_changes
from aggregator.digest.contents.quotes import CreditedQuote, quote_story
from aggregator.happenings.detect import detect_in_language, with_english_topics
from aggregator.model import Story
from aggregator.people.whose_news import whose_news
from aggregator.revisions.gained_pages import only_gains_pages, without_losses
from aggregator.revisions.merge import all_revisions
from aggregator.search.headlines.clarity import clarity, is_teaser
from aggregator.search.headlines.news import MAJOR_HAPPENINGS
from aggregator.search.headlines.wording import has_wording
from aggregator.search.sourcing import Coverage, TimelineEntry
from aggregator.search.sourcing.citations import group_citations
from aggregator.search.turns import find_first_reversal, reverses_own_report, states_first
from aggregator.watch.alerts.rewrites import find_rewrite, news_time

REPORT = "report:"  # the key prefix of a new headline. It is recognised by its story, unless that was rewritten.
MIN_NEW_WORDS = 3  # in a headline, that no earlier story has in its headline or lead
MIN_NEW_SHARE = 0.5  # of its words; with fewer, it retells the news with other details
MIN_FOLLOW_UP_WORDS = 2  # new ones, for somebody who watches the event
MAX_COMPARED_STORIES = 20
TEASER_CLARITY = -1
STATEMENT_LABELS = ("denial", "on_record")
# Why a headline is worth an update by the lenient rules, for a reader who prefers a repeat to a miss.
FollowUp = Literal["first statement", "new words"]
CHANGE_PHRASES = {
    "removed": "took its story down",
    "retracted": "retracted its story",
    "corrected": "corrected its story",
}


@dataclass(frozen=True, slots=True)
class Fact:
    """text: the fact as a sentence. story: the id of the story that brings it, or empty.

    at: when we first saw it. quote: only for a denial or an on-the-record statement.
    is_edit: whether the outlet put the sentence or the headline into a story that we already had.
    follow_up: set for a headline that only a lenient rule takes for news. It is never urgent by itself.
    """

    key: str
    text: str
    story: str
    quote: CreditedQuote | None = None
    at: datetime | None = None
    is_edit: bool = False
    follow_up: FollowUp | None = None

    @property
    def is_headline(self) -> bool:
        return self.key.startswith(REPORT)

    @property
    def is_change(self) -> bool:
        """Whether an outlet has corrected, retracted or removed a story."""
        return self.key.partition(":")[0] in CHANGE_PHRASES


@dataclass(frozen=True, slots=True)
class ReaderKnowledge:
    """What a reader already knows about an event. stories: short ids. facts: keys."""

    stories: frozenset[str] = frozenset()
    facts: frozenset[str] = frozenset()

    def new_facts(self, facts: Iterable[Fact]) -> tuple[Fact, ...]:
        """Return the facts that the reader doesn't know.

        A new release of the program may find more in the same text. So a headline or statement in the unchanged text of
        a known story is not news.
        """
        new = [fact for fact in facts if fact.key not in self.facts and not self._is_from_old_text(fact)]
        quoted = {fact.story for fact in new if fact.quote}
        return tuple(fact for fact in new if not (fact.is_headline and fact.story in quoted))

    def _is_from_old_text(self, fact: Fact) -> bool:
        if short_id(fact.story) not in self.stories:
            return False
        return bool(fact.quote or fact.is_headline) and not fact.is_edit


def short_id(story: str) -> str:
    """Return a prefix of a story id that is long enough to tell the stories of an event apart."""
    return story[:10]


def news_key(story: Story) -> str:
    """Return a key that identifies a story, and that changes when the story is rewritten with other news."""
    rewrite = find_rewrite(story)
    return f"{short_id(story.id)}:{rewrite.before.number}" if rewrite else short_id(story.id)


def change_key(story: Story, change: StoryChange) -> str:
    """Return the key of the fact that a story was corrected, retracted or removed."""
    return f"{change.what}:{short_id(story.id)}"


def headline_fact(story: Story, outlet: str) -> Fact:
    """Build the fact that an outlet has a new headline."""
    text, at = f"“{display_title(story)}” ({outlet})", news_time(story)
    return Fact(f"{REPORT}{news_key(story)}", text, story.id, at=at, is_edit=at != story.first_seen)


def extract_facts(
    coverage: Coverage, stories: Mapping[str, Story], *, with_new_words: bool = False
) -> tuple[Fact, ...]:
    """Return the facts about an event that are worth an update.

    Denials come first, then statements, new headlines, corrections and removals, and follow-ups.
    stories: by id.
    with_new_words: include the follow-ups that only have new words, for somebody who watches this event.
    """
    facts = sorted(_statements(stories), key=lambda fact: not fact.key.startswith("denial:"))
    originals = [entry for entry in coverage.timeline if not stories[entry.story].duplicate_of]
    facts += _new_headlines(originals, stories)
    for entry in coverage.timeline:
        facts += _changes(entry, stories[entry.story])
    facts.sort(key=lambda fact: (fact.follow_up is not None, fact.follow_up == "new words"))
    first_by_key: dict[str, Fact] = {}
    for fact in facts:
        if with_new_words or fact.follow_up != "new words":
            first_by_key.setdefault(fact.key, fact)
    return tuple(first_by_key.values())


def is_standing(story: Story, stories: Mapping[str, Story]) -> bool:
    """Return whether neither the story nor its original has been withdrawn.

    stories: those of its event, by id.
    """
    return not story.is_withdrawn and not stories.get(story.duplicate_of or "", story).is_withdrawn


def keys_to_store(facts: Collection[Fact]) -> tuple[str, ...]:
    return tuple(fact.key for fact in facts if fact.is_edit or not fact.is_headline)


def _statements(stories: Mapping[str, Story]) -> Iterator[Fact]:
    """Yield a fact for each denial and on-the-record statement, oldest first.

    Every outlet words the same statement differently, so the key is the label and the speaker's last name. The name
    is hashed because the key outlives a takedown of the story.
    """
    for group in group_citations(story for story in stories.values() if is_standing(story, stories)):
        story = stories[group.citation.story]
        quote = quote_story(story)
        if quote is None or quote.label not in STATEMENT_LABELS:
            continue
        last_name = quote.speaker.casefold().rpartition(" ")[2]
        key = f"{quote.label}:{blake2b(last_name.encode(errors='replace'), digest_size=4).hexdigest()}"
        sentence = group.citation.evidence.sentence
        added = _added_at(story, sentence)
        if quote.label == "on_record" and not added and _is_retold(story, sentence, stories.values()):
            continue
        yield Fact(key, quote.text, story.id, quote, added or story.first_seen, is_edit=added is not None)


def _added_at(story: Story, sentence: str) -> datetime | None:
    """Return when an edit added a sentence to a story.

    The result is None if the sentence was in the first text, or on a page that we had missed.
    """
    revisions = all_revisions(story)
    first = next((text for text in revisions if sentence in text.title or sentence in text.body), revisions[-1])
    texts = {text.text_hash: text for text in revisions}
    fetches = without_losses(story.fetches)
    gains = (fetch.at for previous, fetch in pairwise(fetches) if only_gains_pages(previous, fetch, texts))
    return None if first is revisions[0] or first.fetched in gains else first.fetched


def _new_headlines(timeline: Sequence[TimelineEntry], stories: Mapping[str, Story]) -> Iterator[Fact]:
    """Yield a fact for each headline that says something that the stories before it didn't.

    Any other headline may still be yielded as a follow-up.
    """
    entries = [entry for entry in timeline if not entry.copy_of and not stories[entry.story].is_withdrawn]
    position = find_first_reversal([entry.title for entry in entries])
    reversal = None if position is None else entries[position]
    earlier: list[Story] = []
    known_words: set[str] = set()
    for story, entry in _list_texts_by_arrival(entries, stories):
        current = stories[entry.story]
        if earlier and story.revision == current.revision:
            is_new = (
                entry is reversal
                or _has_own_news(story, current, entry, earlier, known_words)
                or _has_new_major_happening(story, earlier)
                or reverses_own_report(story, earlier)
            )
            if is_new and _is_clear(story):
                yield headline_fact(current, entry.name)
            elif follow_up := _classify_follow_up(story, earlier, known_words):
                yield replace(headline_fact(current, entry.name), follow_up=follow_up)
        known_words |= _news_words(story)
        earlier.append(story)


def _list_texts_by_arrival(
    entries: Sequence[TimelineEntry], stories: Mapping[str, Story]
) -> list[tuple[Story, TimelineEntry]]:
    texts = ((with_english_topics(text), entry) for entry in entries for text in _texts_with_news(stories[entry.story]))
    return sorted(texts, key=lambda pair: pair[0].first_seen)


def _has_own_news(
    story: Story, stored: Story, entry: TimelineEntry, earlier: Sequence[Story], known_words: set[str]
) -> bool:
    """Return whether a headline has new words, and its outlet has sources of its own or follows up its own story.

    Unless the outlet does both, half of the words must be new, because each report picks other details of the same
    news.
    """
    is_rewritten = story.first_seen != stored.first_seen
    follows_itself = is_rewritten or all(other.site == story.site for other in earlier)
    has_sources = entry.role == "reports"
    if not has_sources and not follows_itself:
        return False
    min_share = 0 if has_sources and follows_itself else MIN_NEW_SHARE
    return _says_more(story.title, known_words, min_share) and not _announces_again(story, earlier)


def _has_new_major_happening(story: Story, earlier: Sequence[Story]) -> bool:
    kinds = MAJOR_HAPPENINGS.intersection(story.happenings)
    return any(all(kind not in other.happenings for other in earlier) for kind in kinds)


def _is_clear(story: Story) -> bool:
    return clarity(story.title) > TEASER_CLARITY


def _classify_follow_up(story: Story, earlier: Sequence[Story], known_words: set[str]) -> FollowUp | None:
    first, *others = earlier
    readable = [first, *(other for other in others if not is_teaser(other.title))]  # a later teaser is not sent
    if _is_clear(story) and states_first(story, readable):
        return "first statement"
    new_words = stems(story.title) - known_words
    return "new words" if len(new_words) >= MIN_FOLLOW_UP_WORDS else None


def _news_words(story: Story) -> set[str]:
    return all_stems(lead_of(story.body)) | stems(story.title)


def _says_more(text: str, known_words: set[str], min_share: float = MIN_NEW_SHARE) -> bool:
    words = stems(text)
    return len(words - known_words) >= max(MIN_NEW_WORDS, min_share * len(words))


def _announces_again(story: Story, earlier: Sequence[Story]) -> bool:
    """Return whether a story announces a death, a pregnancy or the like that another outlet has announced before."""
    if not story.happenings or not has_wording(story.title, "announcement"):
        return False
    others = (other for other in earlier if other.site != story.site and has_wording(other.title, "announcement"))
    return any(other.happenings == story.happenings and whose_news(other) == whose_news(story) for other in others)


def _is_retold(story: Story, sentence: str, stories: Iterable[Story]) -> bool:
    """Return whether a statement only repeats earlier stories.

    After a rumour or a denial it never does, because then it is news that the statement is on record.
    """
    earlier = [other for other in stories if other.first_seen < story.first_seen]
    if not earlier or any(other.evidence and other.evidence.label != "on_record" for other in earlier):
        return False
    if _announces_again(story, earlier):
        return True
    known_words = {*_news_words(other) for other in earlier[:MAX_COMPARED_STORIES]}
    is_new = _says_more(sentence, known_words) and not (sentence == story.title and is_teaser(sentence))
    return not is_new and not has_wording(sentence, "confirmation")


def _texts_with_news(story: Story) -> tuple[Story, ...]:
    """Return the story alone, or two versions of it if it was rewritten with other news.

    One version has its former text, and the other counts as first seen at the rewrite.
    """
    rewrite = find_rewrite(story)
    if rewrite is None:
        return (story,)
    old = rewrite.before
    happenings = detect_in_language(old.title, story.language, story.body)
    former = replace(story, title=old.title, body=old.body, revision=old.number, happenings=happenings)
    return former, replace(story, first_seen=rewrite.at)


def _changes(entry: TimelineEntry, story: Story) -> Iterator[Fact]:
    for change in story_changes(story):
        if story.duplicate_of and change.what != "retracted":
            continue
        note = f": {change.note}" if change.note else ""
        yield Fact(
            change_key(story, change), f"{entry.name} {CHANGE_PHRASES[change.what]}{note}", story.id, at=change.at
        )
