"""Finds out when an outlet has put other news at the address of a story, as when "in hospital" becomes "dies"."""

from dataclasses import dataclass
from datetime import datetime
from itertools import pairwise

from aggregator.clusters.same_news import StoryText, is_rewrite
from aggregator.model import Revision, Story
from aggregator.revisions.merge import all_revisions


@dataclass(frozen=True, slots=True)
class Rewrite:
    """before: the text that it replaced. at: when the new text was first fetched."""

    before: Revision
    at: datetime


def find_rewrite(story: Story) -> Rewrite | None:
    """Return the latest edit that put other news into a story, or None if there is none."""
    for after, before in pairwise(reversed(all_revisions(story))):
        if is_rewrite(StoryText(after.body, after.title), StoryText(before.body, before.title), story.kind):
            return Rewrite(before, after.fetched)
    return None


def news_time(story: Story) -> datetime:
    """Return when we first saw the news that the story has now."""
    rewrite = find_rewrite(story)
    return rewrite.at if rewrite else story.first_seen
