"""Decides which stories of chosen people get a line, and under whose name. A digest prints each headline once."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass

from aggregator.digest.contents.items import BriefEvent, Clip
from aggregator.utils.printable import comparison_key

Headline = Clip | BriefEvent


@dataclass(frozen=True, slots=True)
class ClipRow:
    """A headline, and the stories that are linked beside it by the names of their outlets."""

    clip: Clip
    retellings: tuple[Clip, ...] = ()

    @property
    def clips(self) -> tuple[Clip, ...]:
        return (self.clip, *self.retellings)


class HeadlinePlaces:
    """The stories that one digest has linked so far, with the names above them.

    known_ids: the stories that the reader has had in an earlier digest.
    """

    def __init__(self, known_ids: Collection[str]) -> None:
        self.known_ids = known_ids
        self._names_by_id: dict[str, str] = {}
        self._by_headline: dict[tuple[str, str], list[Headline]] = defaultdict(list)

    def add(self, stories: Iterable[Headline], name: str = "") -> None:
        for story in stories:
            self._names_by_id[story.id] = name
            self._by_headline[_identify_headline(story)].append(story)

    def links(self, story: Headline) -> bool:
        return story.id in self._names_by_id

    def find_name(self, story: Headline) -> str | None:
        """Return the name above a story, or above the same headline with all its caveats. None if it has no place."""
        if self.links(story):
            return self._names_by_id[story.id]
        others = self._by_headline[_identify_headline(story)]
        names = (self._names_by_id[other.id] for other in others if list_caveats(story) <= list_caveats(other))
        return next(names, None)

    def is_new(self, story: Headline) -> bool:
        """Return whether neither an earlier digest nor this one has printed a story."""
        return story.id not in self.known_ids and self.find_name(story) is None


def fold_rows(clips: Sequence[Clip], lead_ids: Collection[str] = ()) -> list[ClipRow]:
    """Return a row for each headline. A retelling gets its own if it has a caveat that the headline lacks.

    If the story that others retell is not among the clips, one of them takes its place.
    """
    rows = []
    for group in _group_retellings(clips):
        first, *others = sorted(group, key=lambda clip: (clip.id not in lead_ids, not clip.is_essential))
        retellings = tuple(clip for clip in others if list_caveats(clip) <= list_caveats(first))
        rows.append(ClipRow(first, retellings))
        rows += (ClipRow(clip) for clip in others if clip not in retellings)
    return rows


def cut_rows(rows: Sequence[ClipRow], limit: int) -> list[ClipRow]:
    """Return the rows to print. Essential ones come first, and are printed beyond the limit."""
    in_order = sorted(rows, key=lambda row: not row.clip.is_essential)
    count = max(limit, sum(row.clip.is_essential for row in rows))
    return in_order[:count]


def list_caveats(story: Headline) -> set[str]:
    """Return a key for each caveat beneath a headline. It is the same in every language."""
    caveats = set()
    for update in story.updates:
        is_of_itself = update.story == update.overtakes
        caveats.add(f"{update.story} {update.what} {update.is_plain} {is_of_itself}")
    if story.quote and story.quote.shown_heading:
        caveats.add(story.quote.shown_heading)
    return caveats


def _group_retellings(clips: Iterable[Clip]) -> list[list[Clip]]:
    """Group the clips by the story that they retell. The same headline on another day joins that group too."""
    groups: dict[str, list[Clip]] = defaultdict(list)
    group_of_headline: dict[tuple[str, str], str] = {}
    group_of_story: dict[str, str] = {}
    for clip in clips:
        own_group = group_of_story.get(clip.retells, clip.retells or clip.id)
        group_of_story[clip.id] = group_of_headline.setdefault(_identify_headline(clip), own_group)
        groups[group_of_story[clip.id]].append(clip)
    return list(groups.values())


def _identify_headline(story: Headline) -> tuple[str, str]:
    """Return what two stories share if they have the same headline. In another event, its words mean other news."""
    return story.event, comparison_key(story.title)
