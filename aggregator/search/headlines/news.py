"""Recognises whose news a headline tells, whether it is major, or whether it tells none, as a review does."""

import re
from collections.abc import Collection
from itertools import pairwise

from aggregator.happenings.detect import headline_language, with_english_topics
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.happenings.news import happening_mentions, is_look_back, title_mentions
from aggregator.happenings.patterns import language_pattern
from aggregator.model import Story
from aggregator.search.headlines.wording import MAX_CHARS, has_wording

MIN_LISTED_PEOPLE = 3
_LIST_SEPARATOR = re.compile(r",? and |, ")
_WHOLE_CLAUSE = re.compile(r"\S*(?: [^\s,;]+){3,}[,;]['’]? ")  # between two names: " wins in court, "
MAJOR_HAPPENINGS = frozenset(kind for kind, happening in HAPPENINGS.items() if happening.is_major)
GRAVE_HAPPENINGS = frozenset({"death", "arrest"})


def is_filler(story: Story) -> bool:
    """Return whether a headline is that of a review, a look back or a round-up."""
    return has_wording(story.title, "filler") or is_look_back(story.title) or is_round_up(story)


def is_round_up(story: Story) -> bool:
    """Return whether a headline lists several people, or goes on from one person's news to that of another."""
    title = story.title[:MAX_CHARS]
    mentions = sorted(title_mentions(story), key=lambda mention: mention.start)
    neighbours = [(first, second) for first, second in pairwise(mentions) if first.person != second.person]
    listed = 1
    for first, second in neighbours:
        listed = listed + 1 if _LIST_SEPARATOR.fullmatch(title, first.end, second.start) else 1
        has_own_news = len(title[second.end :].split()) > 2  # unlike "…, NAME says"
        if listed >= MIN_LISTED_PEOPLE or (has_own_news and _WHOLE_CLAUSE.fullmatch(title, first.end, second.start)):
            return True
    return False


def is_major_news(story: Story, people: Collection[str] = ()) -> bool:
    """Return whether a headline's news is a major happening, such as a death, of one of these people.

    By default, the people are those whom the story is about. A rumour doesn't count. The news may also happen to an
    unknown person whom the story introduces as an actor or the like.
    """
    if MAJOR_HAPPENINGS.isdisjoint(story.happenings):
        return False
    ids = people or frozenset(story.subject_ids)
    language = headline_language(story.title, story.language, story.body)
    is_announced = language == "en" and has_wording(story.title, "announcement")
    news = (mention for mention in happening_mentions(story) if is_announced or not mention.is_passing)
    major = [mention for mention in news if mention.kind in MAJOR_HAPPENINGS and not mention.is_rumour]
    if not ids and language != "en":
        introduction = f"{story.title[:MAX_CHARS]} {story.body[:MAX_CHARS]}".lower()
        return bool(major and language_pattern(language, "entertainer").search(introduction))
    if not ids:
        introductions = (story.title, story.body) if is_announced else (story.title,)
        return bool(major) and any(has_wording(text[:MAX_CHARS], "entertainer") for text in introductions)
    return any(not mention.people.isdisjoint(ids) for mention in major)


def is_major_in_english(story: Story, people: Collection[str] = ()) -> bool:
    """Return whether a story is major news, counting only the topics that `with_english_topics` keeps.

    This variant of `is_major_news` is for choosing among headlines. `with_english_topics` says why they differ.
    """
    return is_major_news(with_english_topics(story), people)


def headline_names(story: Story, people: Collection[str]) -> bool:
    """Return whether the headline names one of the people with these ids."""
    if any(mention.person in people for mention in title_mentions(story)):
        return True
    return any(person.id in people and person.name in story.title for person in story.people)
