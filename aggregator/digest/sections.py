"""The sections of a digest: the celebrities of the day, and the stories that are most about each."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, time
from zoneinfo import ZoneInfo

from aggregator.dedupe.assignments import story_time
from aggregator.digest.edition import Entry, Section
from aggregator.digest.excerpt import excerpt
from aggregator.digest.gathered import Gathered
from aggregator.digest.outlets import outlet
from aggregator.model import HEADLINE, Story, TaggedPerson

Named = Sequence[tuple[str, list[Story]]]


def ranked(gathered: Gathered) -> Named:
    """The ids and stories of the celebrities whom a story of the day is about, or who were asked for.

    Most stories first.
    """
    named: dict[str, list[Story]] = defaultdict(list)
    for story in gathered.stories:
        for person in story.people:
            if not gathered.people or person.id in gathered.people:
                named[person.id].append(story)
    wanted = (one for one in named.items() if gathered.people or about(*one))
    return sorted(wanted, key=lambda item: _weight(*item))


def section(person: str, stories: Sequence[Story], zone: ZoneInfo, limit: int) -> Section:
    """The section of one celebrity. limit: most stories in it."""
    best = sorted(stories, key=lambda story: _rank(story, person))[:limit]
    entries = tuple(entry(story, tag(story, person).role, zone) for story in best)
    return Section(person, name(person, stories), len(stories), entries)


def entry(story: Story, role: str, zone: ZoneInfo) -> Entry:
    """A story as an entry of the digest."""
    return Entry(
        id=story.id,
        title=title(story),
        url=story.url,
        outlet=outlet(story),
        authors=story.authors,
        published=_published(story, zone),
        is_day=story.published_precision == "day",
        role=role,
        excerpt=excerpt(story.body, story.title),
        image=story.image if (story.image or "").startswith("https://") else None,
        language=story.language or "",
        event=story.cluster or "",
        is_headline=story.kind == HEADLINE,
    )


def _published(story: Story, zone: ZoneInfo) -> datetime | None:
    """The time of publication in a time zone. A day without a time becomes its midnight there."""
    if story.published and story.published_precision == "day":
        return datetime.combine(story.published.date(), time(), zone)
    return story.published.astimezone(zone) if story.published else None


def title(story: Story) -> str:
    """The title on one line. The address if there is no title."""
    return " ".join(story.title.split()) or story.url


def about(person: str, stories: Iterable[Story]) -> int:
    """How many of the stories are about the person."""
    return sum(tag(story, person).role == "about" for story in stories)


def tag(story: Story, person: str) -> TaggedPerson:
    """The person as tagged in a story that names them."""
    return next(one for one in story.people if one.id == person)


def name(person: str, stories: Sequence[Story]) -> str:
    """The name of the person, as the stories are tagged with it."""
    return tag(stories[0], person).name


def names(stories: Iterable[Story]) -> Mapping[str, str]:
    """The names of all people in the stories, by id."""
    return {person.id: person.name for story in stories for person in story.people}


def _weight(person: str, stories: Sequence[Story]) -> tuple[int, int, str, str]:
    """The sort key of a celebrity: most stories about them first, then most stories, then the name."""
    return -about(person, stories), -len(stories), name(person, stories).casefold(), person


def _rank(story: Story, person: str) -> tuple[bool, float, float, str]:
    """The sort key of a story: stories about the person first, then by salience, then the newest, then by id."""
    tagged = tag(story, person)
    return tagged.role != "about", -tagged.salience, -story_time(story).timestamp(), story.id
