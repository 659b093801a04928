"""Celebrity profiles and statistics for the API and the pages."""

from collections.abc import Iterator
from dataclasses import dataclass

from aggregator.index import Search
from aggregator.model import Person
from aggregator.query.nodes import Between
from aggregator.search.analytics.companions import Trend, find_companions
from aggregator.search.analytics.terms import Term, count_background, find_typical_terms
from aggregator.search.analytics.trending import find_trending
from aggregator.service.context import AppContext

TRENDING_TTL_S = 60
BACKGROUND_TTL_S = 900  # for the word counts of all recent stories
TERMS_TTL_S = 300
MAX_TRENDING = 20


@dataclass(frozen=True, slots=True)
class RelatedPerson:
    """kind: their relation to the celebrity, such as "spouse", "ex" or "parent"."""

    id: str
    name: str
    kind: str


@dataclass(frozen=True, slots=True)
class GroupMembership:
    """A band, cast, family or couple that a celebrity belongs to. members: the names of the others."""

    name: str
    kind: str
    members: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class CelebrityProfile:
    """aliases: other spellings. qid: the Wikidata item. stories: how many name them, without duplicates."""

    id: str
    name: str
    aliases: tuple[str, ...]
    occupations: tuple[str, ...]
    born: int | None
    qid: str | None
    stories: int
    related: tuple[RelatedPerson, ...] = ()
    groups: tuple[GroupMembership, ...] = ()


@dataclass(frozen=True, slots=True)
class TrendingCelebrity:
    """A celebrity who is in the news more than usual.

    stories: in the last day. before: in the 28 days before that. expected: the daily number that these predict.
    lift: `stories` divided by `expected`.
    surprise: -log10 of the probability of so many stories; 3 means one in a thousand.
    """

    id: str
    name: str
    stories: int
    before: int
    expected: float
    lift: float
    surprise: float


@dataclass(frozen=True, slots=True)
class CoMention:
    """Somebody who appears in stories with a celebrity. share: of the celebrity's stories, 0..1."""

    id: str
    name: str
    stories: int
    share: float
    trend: Trend


def build_profile(context: AppContext, person: Person) -> CelebrityProfile:
    """The gazetteer's facts about a person, and the number of their stories."""
    return CelebrityProfile(
        id=person.id,
        name=person.name,
        aliases=person.aliases,
        occupations=person.occupations,
        born=person.born,
        qid=person.qid,
        stories=context.index.search(Search(context.person_query(person), limit=0)).total,
        related=tuple(_related_people(context, person)),
        groups=tuple(_memberships(context, person)),
    )


def co_mentions(context: AppContext, person: Person, between: Between, limit: int) -> tuple[CoMention, ...]:
    """The people who appear in stories with this person, the most frequent first."""
    result = find_companions(context.index, context.gazetteer.ids(person.id), context.now(), between, limit)
    return tuple(
        CoMention(other.id, context.person_name(other.id), other.stories, other.share, other.trend)
        for other in result.companions
    )


def trending_celebrities(context: AppContext, limit: int = MAX_TRENDING) -> tuple[TrendingCelebrity, ...]:
    """The most surprising first."""

    def find() -> tuple[TrendingCelebrity, ...]:
        return tuple(
            TrendingCelebrity(
                row.id, context.person_name(row.id), row.stories, row.before, row.expected, row.lift, row.surprise
            )
            for row in find_trending(context.index, context.now().now, MAX_TRENDING)
        )

    return context.cache.get_or_set("trending", TRENDING_TTL_S, find, allow_stale=True)[:limit]


def typical_terms(context: AppContext, person: Person, limit: int) -> tuple[Term, ...]:
    """The words that distinguish the person's newest stories from all recent ones."""
    cache, index = context.cache, context.index
    vocabulary = cache.get_or_set("background", BACKGROUND_TTL_S, lambda: count_background(index), allow_stale=True)

    def find() -> tuple[Term, ...]:
        return find_typical_terms(index, context.person_query(person), vocabulary, limit)

    return cache.get_or_set(("terms", person.id, limit), TERMS_TTL_S, find, allow_stale=True)


def _related_people(context: AppContext, person: Person) -> Iterator[RelatedPerson]:
    """Family and partners, then the person's bands or, for a band, its members."""
    gazetteer = context.gazetteer
    for other in sorted(gazetteer.linked(person.id), key=lambda id: (context.person_name(id), id)):
        yield RelatedPerson(other, context.person_name(other), gazetteer.relation(person.id, other) or "")
    for group in gazetteer.groups_of(person.id):
        if group.id in gazetteer.entries:
            yield RelatedPerson(group.id, group.name, group.kind)
    for member in sorted(gazetteer.members(person.id), key=lambda id: (context.person_name(id), id)):
        yield RelatedPerson(member, context.person_name(member), "member")


def _memberships(context: AppContext, person: Person) -> Iterator[GroupMembership]:
    for group in context.gazetteer.groups_of(person.id):
        others = (context.person_name(member) for member in group.members if member != person.id)
        yield GroupMembership(group.name, group.kind, tuple(others))
    for couple in context.gazetteer.couples:
        if person.id in couple.people:
            partners = (context.person_name(member) for member in couple.people if member != person.id)
            yield GroupMembership(couple.name, "couple", tuple(partners))
