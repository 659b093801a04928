"""Finds the deaths, arrests, lawsuits, splits, denials and allegations in a story, and tells new ones from repeats."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from enum import IntEnum

from aggregator.clusters.words import stems
from aggregator.happenings.detect import detect_happenings, has_english_headline
from aggregator.happenings.grammar import Headline
from aggregator.happenings.news import (
    OPENING_CHARS,
    classify_happening,
    happening_mentions,
    has_classifier,
    is_look_back,
    parse_opening,
    title_mentions,
)
from aggregator.happenings.patterns import section_pattern
from aggregator.happenings.rules import HappeningMention
from aggregator.model import Story
from aggregator.people.unlisted import tag_unlisted
from aggregator.people.whose_news import whose_news
from aggregator.search.headlines.news import GRAVE_HAPPENINGS
from aggregator.search.ranking.describe import choose_headline
from aggregator.search.turns import drop_earlier_arrests, refutes_grave_news
lazy from aggregator.claims.accused import find_accused, names_crime

URGENT_KINDS = ("death", "arrest", "lawsuit", "split", "denial", "allegation")  # happenings and labels, gravest first
LEGAL_KINDS = ("arrest", "lawsuit")
SINGLE_KINDS = ("death", "split")  # a person has one at a time, but may have several lawsuits
# Two reports are of one matter if they share this many words, and this part of the shorter one's words.
MIN_SHARED_WORDS = 3
MIN_OVERLAP = 0.3
REWRITE_PERIOD = timedelta(days=1)  # a later report of a lawsuit or an arrest in similar words may be of another one


class Firmness(IntEnum):
    """How directly a story reports something. Only STATED and ON_RECORD are urgent."""

    PASSING = 0
    INDIRECT = 1  # as a rumour, or as something known
    STATED = 2
    ON_RECORD = 3


@dataclass(frozen=True, slots=True)
class GraveNews:
    """kind: one of URGENT_KINDS. people: the ids of those whom it concerns. words: the stems that describe it.

    story, thread: the ids of the story that reports it, and of its thread.
    """

    kind: str
    people: frozenset[str]
    firmness: Firmness
    words: frozenset[str]
    at: datetime
    story: str = field(default="", compare=False)
    thread: str | None = field(default=None, compare=False)

    def repeats(self, earlier: GraveNews, *, is_same_event: bool = False) -> bool:
        """Return whether this news repeats the earlier news, so that a reader who knows that one can wait for it."""
        is_part_of_case = self.kind == "allegation" and earlier.kind in LEGAL_KINDS
        if self.kind != earlier.kind and not is_part_of_case:
            return False
        if self.kind == "denial" and self.story and self.story == earlier.story:
            return False  # the denial was added to a story that had been sent without it
        if self.people != earlier.people and self.people.isdisjoint(earlier.people):
            return False
        if self.people and self.kind in SINGLE_KINDS:
            return self.firmness <= earlier.firmness
        if is_same_event or (self.kind == "death" and self.thread and self.thread == earlier.thread):
            return True
        if self.kind in LEGAL_KINDS and abs(self.at - earlier.at) > REWRITE_PERIOD:
            return False
        shortest = min(len(self.words), len(earlier.words))
        return len(self.words & earlier.words) >= max(MIN_SHARED_WORDS, MIN_OVERLAP * shortest)


def find_grave_news(story: Story, watched: Collection[str]) -> list[GraveNews]:
    """Return the grave news of a story, such as a death or an arrest, the gravest first.

    Only an English headline has any. In other languages, we can't recognise a repeat, or what takes the news back.
    watched: ids of people. If there are any, the news must concern one of them.
    """
    if not has_english_headline(story):
        return []
    story = tag_unlisted(story, watched)
    named = {mention.person for mention in title_mentions(story)}
    concerned = named.union(story.subject_ids).intersection(watched)
    if story.promotion or is_look_back(story.title) or (watched and not concerned):
        return []
    found = []
    for mention in (*happening_mentions(story), *_lawsuits_in_opening(story), *_denials(story), *_allegations(story)):
        is_denied_split = mention.kind == "split" and _label(story) == "denial"
        if mention.kind not in URGENT_KINDS or not mention.is_stated or is_denied_split:
            continue
        people = mention.people or frozenset(whose_news(story))
        firmness = _firmness(mention, story)
        news = GraveNews(mention.kind, people, firmness, _words(story), story.first_seen, story.id, story.thread)
        if watched:
            found += [replace(news, people=frozenset({person})) for person in mention.people & concerned]
        else:
            found.append(news)
    return sorted(found, key=lambda news: URGENT_KINDS.index(news.kind))


class UrgencyJudge:
    """Decides what is urgent for one reader.

    watched: ids. reported: the stories that the reader was sent lately. sent_urgent: those of them that were urgent.
    """

    def __init__(
        self, watched: Collection[str], reported: Iterable[Story] = (), *, sent_urgent: Iterable[Story] = ()
    ) -> None:
        self._watched = watched
        self._unread = list(reported)  # most checks find no grave news, and never need them
        self._known: list[GraveNews] = []
        self._sent_urgent = list(sent_urgent)

    def add(self, reported: Iterable[Story], *, is_urgent: bool = False) -> None:
        """Remember more stories that were sent."""
        stories = list(reported)
        self._unread += stories
        if is_urgent:
            self._sent_urgent += stories

    def urgency(self, story: Story, same_event: Sequence[Story] = ()) -> str:
        """Return the gravest of URGENT_KINDS that is new in a story, or an empty string.

        same_event: the known stories of its event.
        """
        for news in find_grave_news(story, self._watched):
            if news.kind == "denial" and not self._denies_urgent_news(story):
                continue
            in_event = (earlier for other in same_event for earlier in find_grave_news(other, self._watched))
            if any(news.repeats(earlier, is_same_event=True) for earlier in in_event):
                continue
            if not any(map(news.repeats, self._known_news())):
                return news.kind
        return ""

    def choose(self, stories: Iterable[Story], same_event: Sequence[Story] = ()) -> tuple[Story, str] | None:
        """Return the story with the best headline for the gravest new urgency, together with that urgency.

        The result is None if no story is urgent.
        """
        rated = [(story, self.urgency(story, same_event)) for story in stories]
        for kind in URGENT_KINDS:
            if candidates := [story for story, urgency in rated if urgency == kind]:
                return choose_headline(candidates), kind
        return None

    def _denies_urgent_news(self, denial: Story) -> bool:
        """Return whether a denial concerns news that was sent as an urgent alert.

        The result is False if another urgent alert has already taken that death or arrest back.
        """
        concerned = [sent for sent in self._sent_urgent if _is_same_matter(denial, sent)]
        claims = [sent for sent in concerned if GRAVE_HAPPENINGS.intersection(sent.happenings, denial.happenings)]
        claims += [sent for sent in concerned if refutes_grave_news(denial, sent)]
        if not claims:
            return bool(concerned)
        answers = drop_earlier_arrests(self._sent_urgent, max(claims, key=lambda claim: claim.time))
        return not any(refutes_grave_news(answer, claim) for claim in claims for answer in answers)

    def _known_news(self) -> list[GraveNews]:
        while self._unread:
            self._known += find_grave_news(self._unread.pop(), self._watched)
        return self._known


def _is_same_matter(denial: Story, sent: Story) -> bool:
    """Return whether a denial concerns a story that was sent.

    It does if they share an event or a thread, or a person as well as a topic or a word of their headlines.
    """
    if denial.event_id == sent.event_id or (denial.thread and denial.thread == sent.thread):
        return True
    sent_people = {person.id for person in sent.people}.union(whose_news(sent))
    if sent_people.isdisjoint(whose_news(denial)):
        return False
    names = stems(" ".join(person.name for person in (*denial.people, *sent.people)))
    return bool(set(denial.happenings) & set(sent.happenings) or (stems(denial.title) & stems(sent.title)) - names)


def _label(story: Story) -> str:
    return story.evidence.label if story.evidence else ""


def _firmness(mention: HappeningMention, story: Story) -> Firmness:
    return Firmness.ON_RECORD if mention.kind == "split" and _label(story) == "on_record" else Firmness.STATED


def _words(story: Story) -> frozenset[str]:
    """Return the stems of the headline and the opening, without names and stock words for lawsuits and accusations."""
    text = f"{story.title} {story.body[:OPENING_CHARS]}".lower()
    for pattern in (section_pattern("headlines.txt", "lawsuit"), section_pattern("grammar.txt", "accusation")):
        text = pattern.sub("", text)
    return stems(text) - stems(" ".join(person.name for person in story.people))


def _lawsuits_in_opening(story: Story) -> Iterator[HappeningMention]:
    """Yield the lawsuits that a story's opening mentions, if its headline has none.

    A headline often gives only the accusation, and the first sentence says that it comes from a new lawsuit.
    """
    if "lawsuit" in detect_happenings(story.title) or not has_classifier(story):
        return
    opening = parse_opening(story)
    is_new = any(map(opening.is_new, section_pattern("headlines.txt", "lawsuit").finditer(opening.text)))
    for mention in classify_happening(opening, "lawsuit"):
        yield replace(mention, is_passing=False) if is_new else mention


def _denials(story: Story) -> Iterator[HappeningMention]:
    """Yield a mention of the denial, with the people whom it concerns, if the story is labelled as a denial.

    The headline says whom it concerns, unless it denies nothing.
    """
    if _label(story) != "denial":
        return
    headline = Headline.parse(story.title, title_mentions(story))
    cue = section_pattern("grammar.txt", "denial").search(headline.text)
    if cue and headline.people:
        people = frozenset(headline.parties(cue, "representative"))
        yield HappeningMention("denial", people, is_passing=headline.is_background(cue.start()))
    elif not headline.people or (story.evidence and story.evidence.field == "body"):
        yield HappeningMention("denial", frozenset(story.subject_ids))


def _allegations(story: Story) -> Iterator[HappeningMention]:
    """Yield a mention of the allegation if the headline alleges a crime, even if the story also has a denial.

    A charge in court is left out, because it is judged as a happening.
    """
    if _label(story) not in ("allegation", "denial"):
        return
    headline = Headline.parse(story.title, title_mentions(story))
    is_in_court = "law" in detect_happenings(section_pattern("grammar.txt", "accusation").sub("", headline.text))
    if names_crime(headline) and not is_in_court:
        yield HappeningMention("allegation", find_accused(headline))
