"""Ranks the events of a day by their interest to the reader."""

from collections import Counter
from collections.abc import Collection, Container, Iterable, Sequence
from dataclasses import dataclass
from typing import Self

from aggregator.dedupe.assignments import story_time
from aggregator.model import Story
from aggregator.people import Gazetteer

HOUSEHOLD_FAME = 3  # the gazetteer's fame level of a household name
DIGEST_LANGUAGE = "en"  # of the digest's own words
# An event weighs as much as its number of outlets, plus these bonuses. A followed person outweighs a small event, but
# not the event of the day.
NEW_BONUS = 1
FAMOUS_BONUS = 1
FOLLOWED_BONUS = 3

Rank = tuple[bool, int, bool, float, str]


@dataclass(frozen=True, slots=True)
class HouseholdNames(Container[str]):
    """The ids of the household names in a gazetteer, looked up on demand because it is large."""

    gazetteer: Gazetteer

    def __contains__(self, id: object) -> bool:
        entry = self.gazetteer.entries.get(str(id))
        return entry is not None and entry.fame >= HOUSEHOLD_FAME


@dataclass(frozen=True, slots=True)
class ReaderProfile:
    """famous, followed: ids of people. include_rumours: False skips events whose only labels are unnamed or hedged."""

    famous: Container[str] = frozenset()
    followed: Collection[str] = frozenset()
    include_rumours: bool = True

    @classmethod
    def from_gazetteer(
        cls, gazetteer: Gazetteer, followed: Collection[str] = frozenset(), *, include_rumours: bool = True
    ) -> Self:
        return cls(HouseholdNames(gazetteer), followed, include_rumours)

    def rank(self, id: str, stories: Sequence[Story], language: str, *, is_new: bool) -> Rank:
        """The sort key of a cluster: the reader's language first, then by weight, about a celebrity, and recency.

        stories: those of the day, in order of publication. is_new: the cluster has no story from an earlier day.
        """
        subjects = {person.id for story in stories for person in story.people if person.role == "about"}
        weight = len({story.site for story in stories})
        if is_new:
            weight += NEW_BONUS
        if any(person in self.famous for person in subjects):
            weight += FAMOUS_BONUS
        if any(person in self.followed for person in subjects):
            weight += FOLLOWED_BONUS
        all_foreign = all(is_foreign(story, language) for story in stories)
        return all_foreign, -weight, not subjects, -story_time(stories[-1]).timestamp(), id


DEFAULT_READER = ReaderProfile()


def main_language(stories: Iterable[Story]) -> str:
    """The most common language, which is taken to be the reader's. DIGEST_LANGUAGE wins a tie."""
    counts = Counter(story.language for story in stories if story.language)
    return max(counts, key=lambda code: (counts[code], code == DIGEST_LANGUAGE, code), default=DIGEST_LANGUAGE)


def is_foreign(story: Story, language: str) -> bool:
    """Whether a story is known to be in another language."""
    return story.language not in (None, "", language)
