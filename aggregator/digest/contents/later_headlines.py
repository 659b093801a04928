"""Finds a later headline that may take back the news of a digest's item. It is shown, and the reader judges it.

Its story doesn't count as reported, so the next digest can have it. The line goes away if that story is hidden, taken
down, retracted or removed.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from aggregator.clusters.words import is_negated
from aggregator.config.translation import format_day_and_month, gettext, in_quotes, with_colon
from aggregator.model import Story, is_english_or_unknown
from aggregator.search.headlines.wording import has_wording
from aggregator.search.turns.reversals import negates


@dataclass(frozen=True, slots=True)
class LaterHeadline:
    """A later headline of the same event that has a negation or a refusal. It may or may not change the news.

    below: the id of the story below whose headline it is shown. story, title, url, outlet: those of its own story.
    at: when it appeared, in the digest's time zone. is_day: only the date is known.
    """

    below: str
    at: datetime
    story: str
    title: str
    url: str
    outlet: str
    is_day: bool = False

    @property
    def heading(self) -> str:
        """Return the label as readers see it."""
        return gettext("Later headline")

    @property
    def time_text(self) -> str:
        """Return its time in the form "21 November, 02:00", or only the date."""
        day = format_day_and_month(self.at.date())
        return day if self.is_day else f"{day}, {self.at:%H:%M}"

    @property
    def text(self) -> str:
        """Return the label, the headline, the outlet and the time on one line."""
        return f"{with_colon(self.heading)} {in_quotes(self.title)} ({self.outlet}, {self.time_text})"


def is_negative(title: str) -> bool:
    """Return whether an English headline has a negation or a refusal. A cancellation is neither."""
    return is_negated(title) or has_wording(title, "negative")


def choose_later_story(shown: Story, title: str, stories: Iterable[Story], zone: ZoneInfo) -> Story | None:
    """Return the latest of these stories with a negative headline after that of *shown*, unless that is negative too.

    One that negates a word of that headline comes first, and an original before any duplicate.
    A retelling doesn't count. The result is *shown* itself if its outlet has rewritten the headline.

    title: the headline of *shown* as the digest has it.
    """
    if is_negative(title) or not is_english_or_unknown(shown.language):
        return None
    negative = (story for story in stories if is_english_or_unknown(story.language) and is_negative(story.title))
    later = [story for story in negative if story.id == shown.id or _is_later(story, shown, zone)]
    candidates = [story for story in later if not _is_retelling(story, shown, title, zone)]

    def rank(story: Story) -> tuple[bool, bool, datetime, str]:
        return negates(story.title, title), story.duplicate_of is None, story.time, story.id

    return max(candidates, key=rank, default=None)


def _is_retelling(story: Story, shown: Story, title: str, zone: ZoneInfo) -> bool:
    """Return whether a story is another outlet's of the same day, and doesn't deny *title*.

    The "not" or "never" of such a headline is mostly in a quotation or an aside.
    """
    is_same_day = story.local_time(zone).date() == shown.local_time(zone).date()
    is_denial = has_wording(story.title, "denial") or negates(story.title, title)
    return story.site != shown.site and is_same_day and not is_denial


def _is_later(story: Story, shown: Story, zone: ZoneInfo) -> bool:
    """Return whether a story came after another. Within a day, that is unknown if one of them has only a date."""
    if "day" in (story.published_precision, shown.published_precision):
        return story.local_time(zone).date() > shown.local_time(zone).date()
    return story.time > shown.time
