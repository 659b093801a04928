"""Chooses the stories for a watch of a topic, if headlines in other languages than English have that topic."""

from collections.abc import Iterable, Sequence

from aggregator.happenings.detect import has_english_headline, headline_language, with_english_topics
from aggregator.happenings.patterns import language_pattern
from aggregator.index import Index
from aggregator.index.query.nodes import Everything, Exact, Node, Not, all_of, map_children, match_ids, wanted_values
from aggregator.model import Story
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns import refutes_grave_news


def choose_candidates(
    index: Index, matches: Sequence[Story], relevant: Iterable[Story], query: Node
) -> Sequence[Story]:
    """Return the stories among which an event's first alert chooses its headline.

    We don't notice when a report in another language is taken back. So a story that matches only by such a topic gives
    way to any other match, and to a later English headline which says that the person is alive. Other denials only
    compete with it, because they may be about something else. relevant: the stories that concern the watch.
    """
    foreign_ids = _find_foreign_matches(index, matches, query)
    if not foreign_ids:
        return matches
    if others := [story for story in matches if story.id not in foreign_ids]:
        return others
    last_time = max(story.time for story in matches)
    later = [story for story in relevant if story.time >= last_time]
    if survivals := [story for story in later if _refutes_death(story, matches)]:
        return survivals
    return [*matches, *filter(_denies, later)]


def find_first_in_english(matches: Sequence[Story], known: Sequence[Story], query: Node) -> list[Story]:
    """Return the matches that name a watched topic in English, if the known stories do so only in other languages."""
    topics = {*story.happenings for story in known}.intersection(wanted_values(query, "happening"))
    topics -= {*with_english_topics(story).happenings for story in known}
    return [story for story in matches if topics.intersection(with_english_topics(story).happenings)]


def _find_foreign_matches(index: Index, matches: Sequence[Story], query: Node) -> set[str]:
    """Return the ids of the stories that match only by a topic which their headline doesn't name in English."""
    topics = set(wanted_values(query, "happening"))
    with_topic = [story for story in matches if topics.intersection(story.happenings)]
    ids = {story.id for story in with_topic if topics.isdisjoint(with_english_topics(story).happenings)}
    if not ids:
        return ids
    other_matches = index.scan_fields(all_of(_without_topics(query), match_ids(sorted(ids))), ["id"])
    return ids - {fields["id"] for fields in other_matches}


def _without_topics(node: Node) -> Node:
    """Return a query in which the wanted topics match nothing."""
    match node:
        case Exact("happening"):
            return Not(Everything())
        case Not():
            return node
    return map_children(node, _without_topics)


def _refutes_death(story: Story, reports: Iterable[Story]) -> bool:
    deaths = (report for report in reports if "death" in report.happenings)
    return has_english_headline(story) and any(refutes_grave_news(story, death) for death in deaths)


def _denies(story: Story) -> bool:
    language = headline_language(story.title, story.language, story.body)
    if language == "en":
        return is_denial(story)
    return language_pattern(language, "denial").search(story.title.lower()) is not None
