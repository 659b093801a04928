"""How a story introduces somebody whom nobody knows: is the name a person's, and which sentence tells it best."""

from dataclasses import dataclass

from aggregator.model import Story
from aggregator.people.matching.matcher import Hit
from aggregator.people.resolving.context import is_doing
from aggregator.people.resolving.passage import Passage, passage
from aggregator.people.resolving.short import occurrences
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.language import rules_of
from aggregator.people.spelling.sentences import sentence, sentence_around
from aggregator.people.unknown.surroundings import evidence, refusal

ENOUGH = 2.0  # points from which nothing is left to say: an age, a trade, a relative
DOING = 1.0  # points of a verb behind the name: "sang" is said of people, "returned" of series, too


@dataclass(frozen=True, slots=True)
class Introduction:
    """sureness: 0..1, that the name is a person's. sentence: the one that tells it, on one line."""

    sureness: float
    sentence: str


def introduction(name: str, story: Story) -> Introduction:
    """What the story says of the name, as it is printed."""
    rules = rules_of(story.language)
    passages = (passage("body", story.body, rules), passage("title", story.title, rules))
    places = [(where, hit) for where in passages for hit in occurrences(where, key(name))]
    if not places:
        return Introduction(0.0, sentence(name, story))
    where, hit = max(places, key=lambda place: _points(*place))
    told = sentence_around(where.text.original, *where.text.span(hit.start, hit.end))
    return Introduction(min(1.0, max(0.0, _points(where, hit) / ENOUGH)), told)


def _points(where: Passage, hit: Hit) -> float:
    if refusal(where, hit):
        return -ENOUGH
    return sum(points for _, points in evidence(where, hit)) + DOING * is_doing(where, hit)
