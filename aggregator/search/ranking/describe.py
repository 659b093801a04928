"""Summarises the stories of a cluster: headline, people, outlets, duration, heat and the evidence to show."""

import math
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime

from aggregator.attribution.outlets import load as load_outlets
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.model import Cluster, Story, TaggedPerson
from aggregator.people.whose_news import whose_news
from aggregator.search.headlines.clarity import clarity, is_teaser, opens_with_question
from aggregator.search.headlines.member import Member
from aggregator.search.headlines.news import MAJOR_HAPPENINGS
from aggregator.search.headlines.wording import has_wording
from aggregator.search.ranking.short_headlines import find_short_major_news
from aggregator.search.ranking.titles import best_title
from aggregator.search.sourcing.citations import latest_denial
from aggregator.search.sourcing.denials import denies
from aggregator.search.turns import find_development, follow_outlet, is_side_story

MIN_HAPPENING_SHARE = 1 / 3  # of an event's stories
MAX_PEOPLE = 20
HEAT_HALF_LIFE_HOURS = 12
# Added to the score of a headline. Together they don't make up for teasing.
CREDIT_BONUS = 0.4  # the other stories credit its outlet
LENGTH_BONUS = 0.1  # for each full step in the length of its story
LENGTH_STEP_CHARS = 1_000
MAX_LENGTH_STEPS = 3
FILLER_PENALTY = 0.5  # a review or a roundup, where others have the news


def describe(id: str, members: Iterable[Member], now: datetime) -> Cluster:
    """Build the summary of a cluster from its members, with its heat at the time *now*.

    Raises ValueError if there are no members.
    """
    stories = sorted(members, key=lambda member: (member.at, member.id))
    if not stories:
        raise ValueError(f"cluster {id!r} has no story; pass at least one")
    lead = _choose_lead(stories)
    started, ended = stories[0].at, stories[-1].at
    return Cluster(
        id=id,
        headline=lead.title,
        headline_id=lead.id,
        people=_merge_people(stories),
        outlets=tuple(dict.fromkeys(story.outlet for story in stories)),
        first_seen=started,
        last_seen=ended,
        span_hours=round((ended - started).total_seconds() / 3600, 2),
        size=len(stories),
        heat=heat(stories, now),
        citation=latest_denial(story.citation for story in stories if denies(story, lead)) or lead.citation,
        happenings=main_happenings([story.all_happenings or story.happenings for story in stories]),
        thread=main_thread(story.thread for story in stories),
    )


def choose_headline(stories: Iterable[Story], language: str | None = None) -> Story:
    """Return the story with the most informative headline that is still current.

    language: the reader's language. If no story is in it, the most common language is used.
    Raises ValueError if there are no stories.
    """
    by_id = {story.id: story for story in stories}
    members = sorted(map(Member.from_story, by_id.values()), key=lambda member: (member.at, member.id))
    return by_id[_choose_lead(members, language).id]


def latest_account(story: Story, stories: Iterable[Story]) -> Story:
    """Return the story of the same event with which the outlet has reversed or overtaken this one, if any.

    Otherwise return the story itself.
    """
    by_id = {other.id: other for other in stories if not other.is_withdrawn and not other.promotion}
    if not any(other.site == story.site and other.time > story.time for other in by_id.values()):
        return story
    members = sorted(map(Member.from_story, by_id.values()), key=lambda member: (member.at, member.id))
    return by_id.get(follow_outlet(Member.from_story(story), members).id, story)


def heat(members: Iterable[Member], now: datetime) -> float:
    """Return the number of outlets that cover an event, each discounted by the age of its latest story."""
    latest: dict[str, datetime] = {}
    for member in members:
        latest[member.outlet] = max(member.at, latest.get(member.outlet, member.at))
    ages_hours = (max(0.0, (now - at).total_seconds() / 3600) for at in latest.values())
    return round(sum(math.exp2(-hours / HEAT_HALF_LIFE_HOURS) for hours in ages_hours), 3)


def main_happenings(happenings: Sequence[Sequence[str]]) -> tuple[str, ...]:
    """Return the happenings of an event, which are those that a large enough share of its stories have.

    happenings: those of each story.
    """
    counts = Counter(kind for kinds in happenings for kind in kinds)
    return tuple(kind for kind in HAPPENINGS if counts[kind] and counts[kind] >= MIN_HAPPENING_SHARE * len(happenings))


def main_thread(threads: Iterable[str | None]) -> str | None:
    """Return the thread of an event, which is the most common one among its stories, or None.

    The stories' threads differ only while the event is being regrouped.
    """
    counts = Counter(filter(None, threads))
    return max(counts, key=counts.__getitem__, default=None)


def _choose_lead(stories: Sequence[Member], language: str | None = None) -> Member:
    lead = _choose_by_headlines(stories, language)
    return find_short_major_news(lead, stories, language) or lead


def _choose_by_headlines(stories: Sequence[Member], language: str | None) -> Member:
    """Choose the story whose headline best represents the event.

    Withdrawn stories, promotions, duplicates and stories about other people are chosen only if there is nothing
    else.
    """
    languages = Counter(story.language for story in stories)

    def preference(story: Member) -> tuple[int, ...]:
        is_available = bool(story.title) and not story.is_withdrawn
        is_readable = language is not None and story.language == language
        return is_available, is_readable, languages[story.language], not story.is_promotion, not story.is_copy

    preferences = list(map(preference, stories))
    best = max(preferences)
    candidates = [story for story, value in zip(stories, preferences, strict=True) if value == best]
    if len(candidates) == 1:
        return candidates[0]
    candidates = _about_main_people(candidates)
    if len({story.outlet for story in candidates}) == 1:
        return follow_outlet(_first_report(candidates), candidates)
    credited = _credited_outlets(stories)
    lead = _best_story(candidates, credited)
    latest = find_development(candidates)
    return follow_outlet(_best_story(latest, credited) if latest and lead not in latest else lead, candidates)


def _first_report(stories: Sequence[Member]) -> Member:
    """Return an outlet's first real report: the earliest story, preferring plain statements and major news.

    An outlet reports the news first, and then the reactions and side stories. A rumour may come before the report.
    """

    def preference(story: Member) -> tuple[bool, ...]:
        is_plain = not any(has_wording(story.title, wording) for wording in ("reaction", "filler"))
        is_statement = not is_teaser(story.title) and not opens_with_question(story.title)
        return is_statement, story.is_major_news, is_plain

    return max(stories, key=preference)


def _best_story(stories: Sequence[Member], credited: set[str]) -> Member:
    major = {position for position, story in enumerate(stories) if MAJOR_HAPPENINGS.intersection(story.happenings)}
    bonuses = [
        _source_bonus(story, credited) - FILLER_PENALTY * has_wording(story.title, "filler") for story in stories
    ]
    lead = stories[best_title([story.title for story in stories], major, bonuses)]
    return _hidden_major_news(lead, stories) or lead


def _about_main_people(stories: list[Member]) -> list[Member]:
    """Leave out the stories that are only about other people, if most of the stories are about the same person."""
    subjects = [set(whose_news(story)) for story in stories]
    counts = Counter(id for ids in subjects for id in ids)
    main = {id for id, count in counts.items() if 2 * count > len(stories)}
    return [story for story, ids in zip(stories, subjects, strict=True) if not main or not ids or ids & main]


def _credited_outlets(stories: Sequence[Member]) -> set[str]:
    """Return the ids of the outlets that other outlets credit, or their names if they are not listed."""
    credits = (credit for story in stories for credit in story.credits if not credit.self_credit)
    return {credit.outlet_id or credit.outlet.casefold() for credit in credits}


def _source_bonus(story: Member, credited: set[str]) -> float:
    bonus = LENGTH_BONUS * min(story.body_chars // LENGTH_STEP_CHARS, MAX_LENGTH_STEPS)
    if not credited:
        return bonus
    listed = load_outlets().find_by_url(story.url)
    names = (listed.id,) if listed else (story.publisher.casefold(), story.outlet)
    return bonus if credited.isdisjoint(names) else bonus + CREDIT_BONUS


def _hidden_major_news(lead: Member, stories: Sequence[Member]) -> Member | None:
    """Return the story with the best headline of the event's major news if the lead hides it, or else None.

    The lead hides the news if it is a side story that doesn't even mention it.
    """
    if not is_side_story(lead, stories):
        return None
    major = [story for story in stories if story.has_own_major and clarity(story.title) >= clarity(lead.title)]
    major = [story for story in major if not opens_with_question(story.title)]
    if len(major) < MIN_HAPPENING_SHARE * len(stories):
        return None
    return major[best_title([story.title for story in major])]


def _merge_people(stories: Sequence[Member]) -> tuple[TaggedPerson, ...]:
    """Return the people of all the stories, sorted by mean salience.

    Each has the role that most of their stories give them.
    """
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
