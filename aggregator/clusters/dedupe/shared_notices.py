"""Recognises two stories that may have one text only because their site's selector finds a notice on every page."""

from dataclasses import dataclass

from aggregator.clusters.words import stems
from aggregator.model import SPIDER, Story
from aggregator.revisions.page_values import last_fetch


@dataclass(frozen=True, slots=True)
class SelectedStory:
    """A story whose text a spider has set.

    headline_words: their stems. The names of its people are left out, because other news about them has these too.
    """

    site: str
    headline_words: frozenset[str]


def as_selected_story(story: Story) -> SelectedStory | None:
    """Return what `may_share_notice` compares of a story, or None if its text was extracted."""
    if last_fetch(story).source != SPIDER:
        return None
    names = [person.name for person in story.people] + [unlinked.name for unlinked in story.names]
    return SelectedStory(story.site, stems(story.title) - stems(" ".join(names)))


def may_share_notice(story: SelectedStory | None, other: SelectedStory | None) -> bool:
    """Return whether both are from one site, and their headlines share less than half of the shorter one's words."""
    if story is None or other is None or story.site != other.site:
        return False
    shorter, longer = sorted((story.headline_words, other.headline_words), key=len)
    return len(shorter & longer) < len(shorter) / 2
