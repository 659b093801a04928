"""The sections of a digest: the celebrities of the day, each with the stories that are most about them."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from zoneinfo import ZoneInfo

from aggregator.attribution.outlet_names import outlet_name
from aggregator.digest.contents.excerpt import excerpt
from aggregator.digest.contents.items import DigestEntry, Section
from aggregator.digest.selection import DayStories
from aggregator.digest.unlisted_people import tag_printed_people
from aggregator.model import HEADLINE, Story, TaggedPerson
from aggregator.search.headlines.news import headline_names
from aggregator.search.ranking.people import headline_describes
from aggregator.search.ranking.summary import choose_summary

StoriesByPerson = Sequence[tuple[str, list[Story]]]  # pairs of a person's id and the stories that name them


def rank_people(day: DayStories) -> StoriesByPerson:
    """Return the people that the digest is limited to, or else all whom a story is about. Most stories come first."""
    stories_by_person: dict[str, list[Story]] = defaultdict(list)
    for stored in day.stories:
        story = tag_printed_people(stored, day.people)
        for person in story.people:
            if not day.people or person.id in day.people:
                stories_by_person[person.id].append(story)
    people = [(id, stories) for id, stories in stories_by_person.items() if day.people or count_about(id, stories)]
    return sorted(people, key=lambda pair: _person_rank(*pair))


def build_section(
    person: str, stories: Sequence[Story], zone: ZoneInfo, limit: int, *, is_requested: bool = False
) -> Section:
    """Return a person's section, which counts all the stories and lists those whose headline names the person.

    is_requested: the reader asked for this person, so the headlines that only describe them are listed too, last.
    """
    ranked = sorted(stories, key=lambda story: _story_rank(story, person))
    best = [story for story in ranked if headline_names(story, [person])]
    if is_requested:
        best += [story for story in ranked if headline_describes(story, [person])]
    entries = []
    for story in best[:limit]:
        role = find_tag(story, person).role
        entries.append(build_entry(story, role, zone))
    return Section(person, person_name(person, stories), len(stories), tuple(entries))


def build_entry(story: Story, role: str, zone: ZoneInfo, *, words: str | None = None) -> DigestEntry:
    """Return a story as a digest shows it, with its time in the digest's zone. words: replace its opening."""
    return DigestEntry(
        id=story.id,
        title=display_title(story),
        url=story.url,
        outlet=outlet_name(story),
        authors=story.authors,
        published=story.local_time(zone) if story.published else None,
        is_day=story.published_precision == "day",
        role=role,
        excerpt=_complete_excerpt(story) if words is None else words,
        image=story.image if (story.image or "").startswith("https://") else None,
        language=story.language or "",
        event=story.cluster or "",
        is_headline=story.kind == HEADLINE,
    )


def display_title(story: Story) -> str:
    """Return the title on one line, or the URL if the story has no title."""
    return " ".join(story.title.split()) or story.url


def count_about(person: str, stories: Iterable[Story]) -> int:
    """Return how many of the stories are about the person, rather than only mentioning them."""
    return sum(find_tag(story, person).role == "about" for story in stories)


def find_tag(story: Story, person: str) -> TaggedPerson:
    """Return a story's tag for the person with this id. The story must have one."""
    return next(tag for tag in story.people if tag.id == person)


def person_name(person: str, stories: Sequence[Story]) -> str:
    """Return the name of the person with this id. The first story must be tagged with them."""
    return find_tag(stories[0], person).name


def names_by_id(stories: Iterable[Story]) -> Mapping[str, str]:
    """Map the id of each person who is tagged in the stories to their name."""
    return {person.id: person.name for story in stories for person in story.people}


def _complete_excerpt(story: Story) -> str:
    """Return the story's opening if that begins with its summary and is not cut off, or else the summary alone.

    The result is empty if the story has no sentence that is suitable as a summary.
    """
    summary = choose_summary((), story)
    if summary is None:
        return ""
    opening = excerpt(story.body, story.title)
    is_cut_off = opening.endswith(("…", "..."))
    if opening.startswith(summary.sentence) and not is_cut_off:
        return opening
    return summary.sentence


def _person_rank(person: str, stories: Sequence[Story]) -> tuple[int, int, str, str]:
    """Return a sort key: most stories about the person first, then most stories that name them, then by name."""
    return -count_about(person, stories), -len(stories), person_name(person, stories).casefold(), person


def _story_rank(story: Story, person: str) -> tuple[bool, float, float, str]:
    """Return a sort key: stories about the person first, then by the person's salience, then the newest."""
    tag = find_tag(story, person)
    return tag.role != "about", -tag.salience, -story.time.timestamp(), story.id
