"""The order of a day's events: what its reader would open first."""

from collections import Counter
from collections.abc import Collection, Container, Iterable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Self

from aggregator.dedupe.assignments import story_time
from aggregator.model import Story

if TYPE_CHECKING:
    from aggregator.people import Gazetteer

HOUSEHOLD = 3  # fame of a household name, by the gazetteer
OURS = "en"  # the language of the digest's own words; it decides if two languages have equally many stories
# How many further outlets each of these is worth. A followed person outweighs a small event, but not the event of the
# day.
NEW = 1
FAMOUS = 1
FOLLOWED = 3

Rank = tuple[bool, int, bool, float, str]


@dataclass(frozen=True, slots=True)
class HouseholdNames(Container[str]):
    """The ids of the household names of a gazetteer. Each is looked up when it is asked for: there are many people."""

    gazetteer: "Gazetteer"

    def __contains__(self, id: object) -> bool:
        entry = self.gazetteer.entries.get(str(id))
        return entry is not None and entry.fame >= HOUSEHOLD


@dataclass(frozen=True, slots=True)
class Reader:
    """Whom a digest is for.

    famous, followed: ids of household names, and of the people whom the reader follows. hears_rumours: whether the
    digest also tells of events that rest on nobody's name.
    """

    famous: Container[str] = frozenset()
    followed: Collection[str] = frozenset()
    hears_rumours: bool = True

    @classmethod
    def of(cls, gazetteer: "Gazetteer", followed: Collection[str] = frozenset(), *, hears_rumours: bool = True) -> Self:
        """A reader who knows the household names of the gazetteer."""
        return cls(HouseholdNames(gazetteer), followed, hears_rumours)

    def rank(self, id: str, stories: Sequence[Story], language: str, *, is_new: bool) -> Rank:
        """The sort key of an event.

        Events in the reader's language come first, then those with the greatest weight, then those about a celebrity,
        then the latest. id: that of the cluster. stories: those of the day, in the order in which they came out.
        is_new: whether no story of an earlier day tells of it.
        """
        about = {person.id for story in stories for person in story.people if person.role == "about"}
        weight = len({story.site for story in stories}) + NEW * is_new
        weight += FAMOUS * any(one in self.famous for one in about) + FOLLOWED * any(
            one in self.followed for one in about
        )
        is_foreign = all(is_other(story, language) for story in stories)
        return is_foreign, -weight, not about, -story_time(stories[-1]).timestamp(), id


ANYBODY = Reader()


def language(stories: Iterable[Story]) -> str:
    """The reader's language, which is that of most stories."""
    spoken = Counter(story.language for story in stories if story.language)
    return max(spoken, key=lambda one: (spoken[one], one == OURS, one), default=OURS)


def is_other(story: Story, language: str) -> bool:
    """Whether a story is in another language than this one."""
    return story.language not in (None, "", language)
