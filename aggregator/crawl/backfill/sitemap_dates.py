"""Tells from a URL and its <lastmod> how late the stories of a sitemap, or a single story, can be.

These dates only save requests. A story's own date decides whether it is stored.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from urllib.parse import parse_qsl, urlsplit

from aggregator.crawl.discovery.links import Link

ZONE_MARGIN = timedelta(days=1)  # a date in a list may be in any time zone, or lack its time
FIRST_WEB_YEAR = 1990  # an archive may begin before it, but none ends before it
_YEAR, _MONTH, _DAY = r"(19\d\d|20\d\d)", r"(0[1-9]|1[0-2])", r"(0[1-9]|[12]\d|3[01])"
# "2026", "2026-03", "20260305". A single digit may be a quarter or a part of the year.
_SITEMAP_DATE = re.compile(rf"(?<!\d){_YEAR}(?:[-_/]?{_MONTH}(?:[-_/]?{_DAY})?)?(?!\d)")
_MONTH_PARAMETER = re.compile(rf"(?:mm?|month)={_MONTH}")
_DAY_PARAMETER = re.compile(rf"(?:dd?|day)={_DAY}")
_STORY_DATE = re.compile(rf"/{_YEAR}/{_MONTH}/(?:{_DAY}/)?")
_NUMBER = re.compile(r"\d+")

_Period = tuple[int, ...]  # a year, a year and a month, or these and a day; empty if there is none


def is_plainly_older(date: datetime | None, since: datetime) -> bool:
    """Return whether a date from a list is before *since* in any time zone."""
    return date is not None and date < since - ZONE_MARGIN


def estimate_story_date(link: Link) -> datetime | None:
    """Return a feed's date for a story, or else the latest one that its <lastmod> and its URL allow."""
    if link.headline and link.published:
        return link.published
    period = _find_period(_STORY_DATE, link.url)
    if not period:
        return link.published
    if link.published is None or link.published < _start_of(period):  # a scheduled post is saved before its day
        return _end_of(period)
    return min(_end_of(period), link.published)


def group_series(sitemaps: Iterable[Link]) -> list[list[Link]]:
    """Group the sitemaps whose URLs differ only in their numbers. Each group is in the order of these."""
    by_name: dict[str, list[Link]] = defaultdict(list)
    for sitemap in sorted(sitemaps, key=_numbers):
        by_name[name_series(sitemap.url)].append(sitemap)
    return list(by_name.values())


def name_series(url: str) -> str:
    """Return what the URLs of a series of sitemaps have in common."""
    return _NUMBER.sub("", url)


def date_series(series: Sequence[Link]) -> list[Link]:
    """Return the sitemaps of one series, each dated by the latest time that its stories can have, or undated.

    Numbers count as dates only if they do in most of the series: the 2019th sitemap is not that of 2019. The others
    keep their <lastmod>, such as the sitemap of a post with a mistyped year.
    """
    named = [sitemap for sitemap in series if has_date_in_url(sitemap.url)]
    if len(named) <= len(series) / 2:
        return list(series)
    dated = dict(zip(named, _date_by_name(named), strict=True))
    return [dated.get(sitemap, sitemap) for sitemap in series]


def _date_by_name(series: Sequence[Link]) -> list[Link]:
    """Return the sitemaps of a series with `published` set to the latest time that the date in each URL allows.

    All URLs of the series must have a date.
    """
    periods = [_find_sitemap_period(sitemap.url) for sitemap in series]
    precision = min(map(len, periods))
    periods = [period[:precision] for period in periods]
    newest = max(periods)
    if precision == 1 and newest[0] < FIRST_WEB_YEAR:
        return list(series)
    if len(set(periods)) == 1:
        return _date_by_lastmod(series, periods[0])
    ends = {period: _end_of(period[:2]) for period in periods}
    if precision == 3:  # a day may be the first of a week
        ends |= {period: _start_of(following) for period, following in pairwise(sorted(ends))}
    dated = []
    for sitemap, period in zip(series, periods, strict=True):
        end = ends[period]
        if precision == 1 and sitemap.published and sitemap.published > _start_of(period) + ZONE_MARGIN:
            end = min(end, sitemap.published)
        if precision == 3 and period == newest:  # it may have been filled ever since that day
            dated.append(replace(sitemap, published=sitemap.published and max(end, sitemap.published)))
        else:
            dated.append(replace(sitemap, published=end))
    return dated


def _date_by_lastmod(series: Sequence[Link], period: _Period) -> list[Link]:
    """Return the sitemaps of a series whose URLs all have the same date, each dated by its <lastmod>.

    One without a <lastmod> gets the end of the year or month in its URL. A day in the URLs is not used, because it
    only says when the sitemaps were made.
    """
    named_end = _end_of(period) if len(period) < 3 else None
    return [replace(sitemap, published=sitemap.published or named_end) for sitemap in series]


def has_date_in_url(url: str) -> bool:
    """Return whether the URL of a sitemap seems to name a year, a month or a day."""
    return bool(_find_sitemap_period(url))


def _find_sitemap_period(url: str) -> _Period:
    """Return the date in a sitemap's URL. Its month and day may be parameters: "/2026.xml?mm=03&dd=5"."""
    period = _find_period(_SITEMAP_DATE, url)
    parameters = [f"{name}={value:0>2}" for name, value in parse_qsl(urlsplit(url).query)]
    for length, pattern in enumerate((_MONTH_PARAMETER, _DAY_PARAMETER), 1):
        numbers = [int(match[1]) for match in map(pattern.fullmatch, parameters) if match]
        if numbers and len(period) == length:
            period = (*period, max(numbers))
    return period


def _find_period(pattern: re.Pattern[str], url: str) -> _Period:
    """Return the latest date in a URL's path and query, which is the end if they have a range."""
    parts = urlsplit(url)
    matches = pattern.findall(f"{parts.path}?{parts.query}")
    return max((tuple(int(number) for number in match if number) for match in matches), default=())


def _start_of(period: _Period) -> datetime:
    year, month, day = (*period, 1, 1)[:3]
    return datetime(year, month, 1, tzinfo=UTC) + timedelta(days=day - 1)  # a URL may have the 31st of June


def _end_of(period: _Period) -> datetime:
    if len(period) == 3:
        return _start_of(period) + timedelta(days=1)
    year, month = (*period, 12)[:2]
    return _start_of((year + month // 12, month % 12 + 1))


def _numbers(sitemap: Link) -> list[tuple[int, str]]:
    return [(len(number), number) for number in _NUMBER.findall(sitemap.url)]  # `int` refuses very long ones
