"""Chooses the stories for a watch of a topic, if headlines in other languages than English have that topic."""

from collections.abc import Iterable, Sequence

from aggregator.happenings.detect import headline_language, with_english_topics
from aggregator.happenings.patterns import language_pattern
from aggregator.model import Story
from aggregator.query.nodes import Node, wanted_values
from aggregator.ranking.developments import is_denial, is_reversal


def choose_candidates(matches: Sequence[Story], relevant: Iterable[Story], query: Node) -> Sequence[Story]:
    """Return the stories among which an event's first alert chooses its headline.

    An English report is preferred, because we notice when it is taken back. Without one, the later headlines that
    doubt the news compete too, although they may lack the topic. relevant: the stories that concern the watch.
    """
    topics = set(wanted_values(query, "happening"))
    with_topic = [story for story in matches if topics.intersection(story.happenings)]
    foreign = [story for story in with_topic if topics.isdisjoint(with_english_topics(story).happenings)]
    if not foreign:
        return matches
    if len(foreign) < len(with_topic):
        return [story for story in matches if story not in foreign]
    last_time = max(story.time for story in matches)
    return [*matches, *(story for story in relevant if story.time > last_time and _casts_doubt(story))]


def find_first_in_english(matches: Sequence[Story], known: Sequence[Story], query: Node) -> list[Story]:
    """Return the matches that name a watched topic in English, if the known stories do so only in other languages."""
    topics = {kind for story in known for kind in story.happenings}.intersection(wanted_values(query, "happening"))
    topics -= {kind for story in known for kind in with_english_topics(story).happenings}
    return [story for story in matches if topics.intersection(with_english_topics(story).happenings)]


def _casts_doubt(story: Story) -> bool:
    language = headline_language(story.title, story.language, story.body)
    if language == "en":
        return is_denial(story) or is_reversal(story.title)
    return language_pattern(language, "doubt").search(story.title.lower()) is not None
