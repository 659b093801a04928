"""Builds the pieces of markup that each card has. Macros for them would take a third of the time of rendering a list.

The results are cached, because many pages show the same stories.
"""

from datetime import datetime
from functools import lru_cache
from urllib.parse import quote
from zoneinfo import ZoneInfo

from markupsafe import Markup

from aggregator.utils.days import Clock
from aggregator.utils.templates import format_date, safe_url
from aggregator.web.html import times

MAX_CACHED = 1024  # of each kind


@lru_cache(MAX_CACHED)
def link_attributes(url: str, story_id: str, event_id: str | None, is_withdrawn: bool = False) -> Markup:
    """Build the HTML attributes of a headline's link.

    The link opens the article, or our page of the story if that was withdrawn.
    event_id: the event that static/keys.js marks as read.
    """
    target = safe_url(url)
    if is_withdrawn or target == "#":
        return Markup(' href="/stories/{}"').format(quote(story_id, safe=""))
    attributes = Markup(' href="{}" rel="noopener nofollow"').format(target)
    return attributes + Markup(' data-event="{}"').format(event_id) if event_id else attributes


def time_element(when: datetime, clock: Clock, form: str = times.EXACT) -> Markup:
    """Build a <time> element in the site's time zone, which static/times.js rewrites in the reader's.

    form: see `times.format_time`.
    """
    return _build_time_element(when.isoformat(timespec="seconds"), clock.zone, form)


def day_or_time(when: datetime | None, clock: Clock, is_day: bool = False) -> str:
    """Render the time of a story as a <time> element in its `times.relative_form`, or as "no date".

    is_day: only the day is known, so only that is shown.
    """
    if when is None:
        return "no date"
    if is_day:
        return Markup('<time datetime="{}">{}</time>').format(when.date(), format_date(when))
    return time_element(when, clock, times.relative_form(when, clock))


@lru_cache(MAX_CACHED)
def _build_time_element(stamp: str, zone: ZoneInfo, form: str) -> Markup:
    when = datetime.fromisoformat(stamp)
    clock = Clock(zone, when)
    element = Markup('<time datetime="{}" title="{}" data-format="{}">{}</time>')
    return element.format(stamp, times.format_exact(when, clock), form, times.format_time(when, clock, form))
