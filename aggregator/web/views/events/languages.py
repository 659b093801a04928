"""Shows an event in the reader's language, if an outlet has covered it in that language."""

import re
from collections.abc import Sequence
from dataclasses import replace

from aggregator.index import Hit
from aggregator.index.base import MAX_BUCKETS
from aggregator.index.query.nodes import Exact, all_of, match_events
from aggregator.search.ranking.describe import choose_headline
from aggregator.search.ranking.reader import is_foreign
from aggregator.web.context import AppContext
from aggregator.web.views.events.clusters import CLUSTER_TTL_S, ClusterSummary, cluster_stories
from aggregator.web.views.quotations import quote_story
from aggregator.web.views.serializers import serialize_hit

MAX_LANGUAGES = 3
MAX_HEADER_CHARS = 200
_LANGUAGE_RANGE = re.compile(r"([a-z]{2,3})(?:-[a-z0-9]{1,8})*(?:;q=([01](?:\.[0-9]{0,3})?))?")


def accepted_languages(header: str) -> tuple[str, ...]:
    """Return the language codes of an Accept-Language header, without regions, the preferred one first."""
    ranges = "".join(header[:MAX_HEADER_CHARS].lower().split()).split(",")
    qualities = [(match[1], float(match[2] or 1)) for match in map(_LANGUAGE_RANGE.fullmatch, ranges) if match]
    qualities.sort(key=lambda pair: -pair[1])
    return tuple(dict.fromkeys(code for code, quality in qualities if quality > 0))[:MAX_LANGUAGES]


def in_language(
    context: AppContext, events: Sequence[ClusterSummary], languages: Sequence[str]
) -> tuple[ClusterSummary, ...]:
    """Return the events, each with a headline in the first of the languages that it has a story in."""
    by_id = {event.id: event for event in events}
    pending = set(by_id)
    for language in languages:
        pending -= {id for id in pending if by_id[id].story.language == language}
        if not pending:
            break
        query = all_of(match_events(sorted(pending)), Exact("language", language))
        for bucket in context.index.top_values(query, "cluster", MAX_BUCKETS, deduplicated=False):
            by_id[bucket.value] = _with_headline_in(context, by_id[bucket.value], language)
            pending.discard(bucket.value)
    return tuple(by_id[event.id] for event in events)


def _with_headline_in(context: AppContext, event: ClusterSummary, language: str) -> ClusterSummary:
    """Return the event with its best headline in this language, or unchanged if it has none.

    A denial stays, whatever its language.
    """

    def build() -> ClusterSummary:
        stories = [story for story in cluster_stories(context, event.id) if not story.is_withdrawn]
        stories = [story for story in stories if not is_foreign(story, language)]  # a short headline shows no language
        if not any(story.language for story in stories):
            return event
        story = serialize_hit(Hit(choose_headline(stories, language), 0.0))
        is_denied = event.citation is not None and event.citation.label == "denial"
        citation = event.citation if is_denied else quote_story(context, story)
        return replace(event, headline=story.title.text, story=story, citation=citation)

    return context.cache.get_or_set(("in language", event.id, language), CLUSTER_TTL_S, build)
