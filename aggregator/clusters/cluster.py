"""Summarises the stories of a cluster: headline, people, outlets, duration, heat and the evidence to show."""

import math
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Self

from aggregator.clusters.citations import cite, is_quotable, latest_denial, publication_time
from aggregator.clusters.turns import find_turns
from aggregator.model import Attribution, Citation, Claim, Cluster, Profile, Story, TaggedPerson

MAX_HEADLINE_CANDIDATES = 100  # the earliest stories; later ones rarely change which story is the most central
MAX_PEOPLE = 20
HEAT_HALF_LIFE_HOURS = 12


@dataclass(frozen=True, slots=True)
class Member:
    """The parts of a story that the summary of its cluster needs.

    outlet: the name of its site. at: when it was published, or first seen if that is unknown. is_copy: it is a
    duplicate. citation: its evidence; None if it has none, or was taken down or retracted.
    """

    id: str
    title: str
    outlet: str
    at: datetime
    profile: Profile
    people: tuple[TaggedPerson, ...] = ()
    language: str | None = None
    claim: Claim | None = None
    credits: tuple[Attribution, ...] = ()
    is_copy: bool = False
    citation: Citation | None = None

    @classmethod
    def from_story(cls, story: Story) -> Self:
        """The member for a stored story."""
        return cls(
            id=story.id,
            title=story.title,
            outlet=story.site,
            at=publication_time(story),
            profile=story.profile or Profile({}, (), (), ()),
            people=story.people,
            language=story.language,
            claim=story.main_claim,
            credits=story.attributions,
            is_copy=story.duplicate_of is not None,
            citation=cite(story) if is_quotable(story) else None,
        )


def describe(id: str, members: Iterable[Member], now: datetime) -> Cluster:
    """The summary of a cluster, with its heat at the time *now*. Raises ValueError if there are no members."""
    stories = sorted(members, key=lambda member: (member.at, member.id))
    if not stories:
        raise ValueError(f"cluster {id!r} has no story; pass at least one")
    central = _most_central(stories[:MAX_HEADLINE_CANDIDATES])
    started, ended = stories[0].at, stories[-1].at
    claims = [(story.citation, story.claim) for story in stories if story.citation and story.claim]
    return Cluster(
        id=id,
        headline=central.title,
        headline_id=central.id,
        people=_merge_people(stories),
        outlets=tuple(dict.fromkeys(story.outlet for story in stories)),
        first_seen=started,
        last_seen=ended,
        span_hours=round((ended - started).total_seconds() / 3600, 2),
        size=len(stories),
        heat=heat(stories, now),
        turns=find_turns(claims, started),
        citation=latest_denial(story.citation for story in stories) or central.citation,
    )


def heat(members: Iterable[Member], now: datetime) -> float:
    """The number of outlets that cover an event, each discounted by the age of its latest story."""
    latest: dict[str, datetime] = {}
    for member in members:
        latest[member.outlet] = max(member.at, latest.get(member.outlet, member.at))
    ages_hours = (max(0.0, (now - at).total_seconds() / 3600) for at in latest.values())
    return round(sum(math.exp2(-hours / HEAT_HALF_LIFE_HOURS) for hours in ages_hours), 3)


def _most_central(stories: Sequence[Member]) -> Member:
    """The story closest to the centroid, preferring one with a title and in the commonest language."""
    centroid: dict[str, float] = defaultdict(float)
    for story in stories:
        for term, weight in story.profile.terms.items():
            centroid[term] += weight
    languages = Counter(story.language for story in stories)

    def rank(story: Member) -> tuple[bool, int, float]:
        similarity = sum([weight * centroid[term] for term, weight in story.profile.terms.items()])
        return bool(story.title), languages[story.language], round(similarity, 9)

    return max(stories, key=rank)


def _merge_people(stories: Sequence[Member]) -> tuple[TaggedPerson, ...]:
    """The people of all stories, by mean salience. Each has the role that most of their stories give them."""
    tags_by_person: dict[str, list[TaggedPerson]] = defaultdict(list)
    for story in stories:
        for person in story.people:
            tags_by_person[person.id].append(person)
    people = []
    for tags in tags_by_person.values():
        is_subject = 2 * sum(tag.role == "about" for tag in tags) >= len(tags)
        salience = round(sum(tag.salience for tag in tags) / len(stories), 3)
        people.append(replace(tags[0], role="about" if is_subject else "mention", salience=salience))
    people.sort(key=lambda person: (-person.salience, person.id))
    return tuple(people[:MAX_PEOPLE])
