"""Chooses the story that a digest links to for an event."""

from collections.abc import Sequence

from aggregator.clusters.words import stems
from aggregator.happenings.detect import with_english_topics
from aggregator.model import HEADLINE, Story
from aggregator.search.headlines.clarity import topic_words
from aggregator.search.ranking.describe import choose_headline
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns import MIN_DELAY, may_turn


def choose_lead(stories: Sequence[Story], language: str) -> Story:
    """Return the story with the best headline, unless readers may be locked out of it and a free story has its news."""
    lead = choose_headline(stories, language)
    if not _may_be_locked(lead):
        return lead
    free = [story for story in stories if _is_free(story) and _has_news_of(story, lead)]
    return choose_headline(free, language) if free else lead


def _may_be_locked(story: Story) -> bool:
    """Return whether the page has a paywall, or could not be read, as when it asks for a login."""
    return story.is_free is False or story.kind == HEADLINE


def _is_free(story: Story) -> bool:
    return not _may_be_locked(story) and story.is_news and not story.is_withdrawn


def _has_news_of(story: Story, lead: Story) -> bool:
    """Return whether a story reports the same news as the lead, so that it can take the lead's place."""
    if is_denial(story) != is_denial(lead) or may_turn(lead, [story]):
        return False
    has_all_happenings = set(with_english_topics(lead).happenings) <= set(story.happenings)
    if not has_all_happenings or story.language != lead.language:
        return False
    name_words = stems(" ".join(person.name for person in lead.names))
    lead_words = topic_words(lead) - name_words
    story_words = stems(story.title) | stems(story.body)
    # An earlier story may have been overtaken, so it must have more of the lead's words.
    is_earlier = story.time < lead.time - MIN_DELAY
    min_shared = len(lead_words) / 2 if is_earlier else 1
    return len(lead_words & story_words) >= min_shared
