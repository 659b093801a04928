"""How important an event is as celebrity news, regardless of its age and of who reads it."""

import re
from collections import defaultdict
from collections.abc import Collection, Sequence
from itertools import chain
from math import fsum

from aggregator.happenings.news import is_look_back, title_mentions
from aggregator.model import Story
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import OTHER_OCCUPATION
from aggregator.people.matching.names import surname
from aggregator.people.spelling.fold import key
from aggregator.search.event_stories import distinct_reports
from aggregator.search.headlines.clarity import clarity
from aggregator.search.headlines.news import is_major_news
from aggregator.search.headlines.wording import has_wording

STORY_WEIGHT = 0.1  # of each story, where an outlet counts 1
MAX_COUNTED_STORIES = 5
MAJOR_FACTOR = 2.0
# What a story counts for, where one about an entertainer counts 1.
PROMOTION_FACTOR = 0.05
FILLER_FACTOR = 0.2
POLITICS_FACTOR = 0.15
NO_SUBJECT_FACTOR = 0.4
UNKNOWN_ENTERTAINER_FACTOR = 0.8  # for one who is not in the gazetteer; enough for a digest that has room
COMMENTARY_FACTOR = 0.5  # a talk-show host on politics
FEATURE_FACTOR = 0.4  # an interview or an essay under a quotation, in which nothing happens
SIDE_MENTION_FACTOR = 0.5  # "Man robbed at the hotel where NAME once stayed"
MAX_NAME_OFFSET = 30  # characters before the first name in a headline
POLITICIAN = "politician"
# A story about a politician is still politics if it is also about people with these main occupations.
POLITICAL_OCCUPATIONS = frozenset(
    {
        POLITICIAN,
        "activist",
        "businessperson",
        "comedian",
        "economist",
        "journalist",
        "judge",
        "lawyer",
        OTHER_OCCUPATION,
    }
)
COMMENTING_OCCUPATIONS = POLITICAL_OCCUPATIONS | {"presenter"}
# A word in lower case tells a quotation from the title of a film.
_QUOTATION_HEADLINE = re.compile(r"‘[^:]{0,150} [a-z]{3}[^:]{0,150}’: |[^:]{1,30}: ‘.{0,200}’$")
_RELATION = re.compile(r"['’]s? (?:[\w-]+,? ){1,2}")


def news_weight(stories: Sequence[Story], gazetteer: Gazetteer | None = None, people: Collection[str] = ()) -> float:
    """Return how important an event is as news, which is about the number of outlets that report it.

    It is up to twice that if the news is a death, an arrest, a wedding or the like. An outlet counts by its best
    story, so another story never lowers the weight. Copies add nothing.
    It is less for promotions, regular columns, politics, stories about nobody and side mentions, and is halved if
    every headline teases. Without a gazetteer, politics is not recognised. It is 0 if there are no stories.
    people: the ids of those for whom it is weighed; by default, whomever each story is about.
    """
    if not stories:
        return 0.0
    values_by_site = defaultdict[str, list[float]](list)
    for story in distinct_reports(stories):
        values_by_site[story.site].append(story_value(story, gazetteer, people))
    values = sorted(chain.from_iterable(values_by_site.values()))
    # `fsum` gives equal events the same weight, in whatever order their stories come.
    outlets = fsum(map(max, values_by_site.values()))
    coverage = outlets + STORY_WEIGHT * sum(values[-MAX_COUNTED_STORIES:])
    return coverage * 2 ** max(clarity(story.title) for story in stories)


def is_politician(gazetteer: Gazetteer, person_id: str) -> bool:
    return _main_occupation(gazetteer, person_id) == POLITICIAN


def story_value(story: Story, gazetteer: Gazetteer | None, people: Collection[str]) -> float:
    return _relevance(story, gazetteer, people) * (MAJOR_FACTOR if is_major_news(story, people) else 1)


def _relevance(story: Story, gazetteer: Gazetteer | None, people: Collection[str]) -> float:
    if story.promotion:
        return PROMOTION_FACTOR
    if gazetteer is not None and _is_politics(story, gazetteer, POLITICAL_OCCUPATIONS):
        return POLITICS_FACTOR
    if has_wording(story.title, "filler") or is_look_back(story.title):
        return FILLER_FACTOR
    if not story.subject_ids:
        is_persons_news = _headline_names_unlisted_subject(story) and not _is_feature(story)
        return UNKNOWN_ENTERTAINER_FACTOR if is_persons_news or is_major_news(story) else NO_SUBJECT_FACTOR
    if gazetteer is not None and _is_politics(story, gazetteer, COMMENTING_OCCUPATIONS):
        return COMMENTARY_FACTOR
    if _is_feature(story):
        return FEATURE_FACTOR
    if _is_side_mention(story, people) and not is_major_news(story, people):
        return SIDE_MENTION_FACTOR
    return 1.0


def _is_feature(story: Story) -> bool:
    return not story.happenings and bool(_QUOTATION_HEADLINE.match(story.title))


def _headline_names_unlisted_subject(story: Story) -> bool:
    """Return whether the story is about somebody not in the gazetteer, and its headline has at least their surname."""
    names = (surname(person.name) or key(person.name) for person in story.names if person.role == "about")
    return any(f" {name} " in f" {key(story.title)} " for name in names)


def _is_side_mention(story: Story, people: Collection[str]) -> bool:
    """Return whether a headline names these people, or anybody, only late or only to introduce somebody else.

    An example is A in "A's wife B goes out".
    """
    mentions = title_mentions(story)
    first = next((mention for mention in mentions if not people or mention.person in people), None)
    if first is None:
        return False
    if first.start > MAX_NAME_OFFSET:
        return True
    others = (mention for mention in mentions if people and mention.person not in people)
    return any(_RELATION.fullmatch(story.title, first.end, other.start) for other in others)


def _is_politics(story: Story, gazetteer: Gazetteer, occupations: Collection[str]) -> bool:
    """Return whether a story names a politician and is only about people with these main occupations."""
    names_politician = False
    for person in story.people:
        occupation = _main_occupation(gazetteer, person.id)
        if person.role == "about" and occupation not in occupations:
            return False
        names_politician |= occupation == POLITICIAN
    return names_politician


def _main_occupation(gazetteer: Gazetteer, person_id: str) -> str:
    entry = gazetteer.entries.get(person_id)
    return entry.person.occupations[0] if entry and entry.person.occupations else OTHER_OCCUPATION
