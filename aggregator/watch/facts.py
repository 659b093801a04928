"""The facts of an event. Each has a key, so that it is told only once."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass

from aggregator.clusters.coverage import Coverage, TimelineEntry
from aggregator.clusters.word import line, turns
from aggregator.digest import changes
from aggregator.digest.gathered import is_gone
from aggregator.model import Story
from aggregator.search.analytics.hot_clusters import member

REPORT = "report"  # a report is recognised by its story, so its key is not stored
_STANCES = {"denied": "what {} reported was denied", "confirmed": "what {} reported was confirmed"}
_CHANGES = {"removed": "took its story down", "retracted": "retracted its story", "corrected": "corrected its story"}


@dataclass(frozen=True, slots=True)
class Fact:
    """One fact. key: the same for the same fact.

    told: the fact in words. story: the id of the story that brings it, or empty.
    """

    key: str
    told: str
    story: str


@dataclass(frozen=True, slots=True)
class Known:
    """What a reader already knows of an event. stories: shortened ids. facts: keys."""

    stories: frozenset[str] = frozenset()
    facts: frozenset[str] = frozenset()

    def news(self, facts: Iterable[Fact], stories: Collection[str]) -> tuple[Fact, ...]:
        """The facts that the reader does not know. stories: shortened ids of all stories of the event.

        A later release of this program may find more in the same text. So reports and credits of an old story are not
        news, nor is who had it first as long as no story is new.
        """
        has_new_stories = not self.stories.issuperset(stories)
        new = [one for one in facts if one.key not in self.facts and not self._is_old(one, has_new_stories)]
        broken = {one.key.removeprefix("origin:") for one in new if one.key.startswith("origin:")}
        return tuple(one for one in new if one.key.removeprefix("credit:") not in broken)

    def _is_old(self, fact: Fact, has_new_stories: bool) -> bool:
        if fact.key.startswith("origin:"):
            return not has_new_stories
        return fact.key.startswith((f"{REPORT}:", "credit:")) and short(fact.story) in self.stories


def short(story: str) -> str:
    """The beginning of a story's id. It is enough to tell the stories of an event apart."""
    return story[:10]


def change_key(story: Story, change: changes.Change) -> str:
    """The key of the fact that a story was corrected, retracted or removed."""
    return f"{change.what}:{short(story.id)}"


def facts(told: Coverage, stories: Mapping[str, Story]) -> tuple[Fact, ...]:
    """The facts of an event, in the order in which its stories came out. stories: those of the coverage, by id."""
    found: dict[str, Fact] = {}
    for fact in _all(told, stories):
        found.setdefault(fact.key, fact)
    return tuple(found.values())


def kept(facts: Collection[Fact]) -> tuple[str, ...]:
    """The keys of these facts that are stored."""
    return tuple(fact.key for fact in facts if not fact.key.startswith(f"{REPORT}:"))


def _all(told: Coverage, stories: Mapping[str, Story]) -> Iterator[Fact]:
    origin = told.origin
    if origin.outlet:
        yield Fact(f"origin:{origin.outlet}", origin.reason, origin.story or "")
    yield from _turned(told, stories)
    for entry in told.timeline:
        yield from _of(entry, stories[entry.story])


def _turned(told: Coverage, stories: Mapping[str, Story]) -> Iterator[Fact]:
    """That a rumour was confirmed or denied. How the event began is no turn."""
    names = {stories[entry.story].site: entry.name for entry in told.timeline}
    members = sorted((member(stories[entry.story]) for entry in told.timeline), key=lambda one: (one.at, one.id))
    for turn in turns(members)[:-1]:
        said = line(turn, names.__getitem__, len(names))
        if said and turn.status in ("confirmed", "denied"):
            in_words = f"{said.word[0].lower()}{said.word[1:]} {said.more}".strip()
            now = in_words if turn.status in in_words else f"{turn.status} {in_words}"
            yield Fact(f"word:{turn.status}", f"now {now}", turn.story)


def _of(entry: TimelineEntry, story: Story) -> Iterator[Fact]:
    if not story.duplicate_of:
        for change in changes.of(story):
            note = f": {change.note}" if change.note else ""
            yield Fact(change_key(story, change), f"{entry.name} {_CHANGES[change.what]}{note}", story.id)
    if is_gone(story) or entry.copy_of:
        return
    if entry.role == REPORT + "s":
        yield Fact(f"{REPORT}:{short(story.id)}", f"{entry.name} {entry.reason}", story.id)
    for credit in entry.credits:
        if credit.stance:
            told = _STANCES[credit.stance].format(credit.name)
            yield Fact(f"{credit.stance}:{credit.outlet}", f"{entry.name} tells that {told}", story.id)
        if not credit.is_platform:
            yield Fact(f"credit:{credit.outlet}", f"{entry.name} credits {credit.name}", story.id)
