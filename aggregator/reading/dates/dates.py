"""When a story was published and updated."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import chain, islice, tee
from typing import NamedTuple
from urllib.parse import urlsplit

from aggregator.model import Story
from aggregator.reading import structured
from aggregator.reading.dates import datelines, utc_offset
from aggregator.reading.dates.datelines import DOUBT, MARKED, PRINTED, DateLine
from aggregator.reading.dates.expressions import RELATIVE
from aggregator.reading.page import Note, Reading, once
from aggregator.reading.surroundings import ground
from aggregator.text.date_parsing import Moment, moment_of, utc

WEB_BEGAN = datetime(1991, 8, 6, tzinfo=UTC)
SLACK = timedelta(hours=26)  # a local time read as UTC may seem to lie that far ahead
EARLIEST, LATEST = timedelta(hours=-14), timedelta(hours=36)  # where a day lies of any zone, from its midnight in UTC
NEW = timedelta(days=7)  # if "05/11" may be that new as a day of November, it is not in May
ADDRESSED = 0.7  # confidence of the day in an address; only what is declared has more
FEED = 0.54  # confidence; below that of a date that the page shows, as some feeds date their old stories anew
PICTURED = 0.41  # confidence of the day in the address of the story's picture
MOST_LINES = 8  # dates read of those that a page shows; most are shown several times
# In every date for machines, and not in an hour without a day.
DATED = re.compile(r"(?<!\d)(?:19|20)\d\d|\d[./-]\d\d?[./-]\d|^\s*1\d{9}")
# What may not stand before the first digit is checked after it. So the search stops at digits only: ten times faster.
SLASHED = re.compile(r"(\d(?<![\d/.-].)\d?)([/.-])(\d{1,2})\2(?:(?:19|20)\d\d|\d\d)(?![\d/])")
# How the domain or the language of a page ("en-GB") ends in countries that write the day first, also in English. The
# first three excluded endings are those of countries that do not. Sites of any country have the others.
DAY_FIRST = re.compile(r"[.-](?!us|ca|ph|ai|cc|co|fm|gg|io|ly|me|to|tv)[a-z]{2}$")


class Candidate(NamedTuple):
    """A moment that may be that of the publication, and the line that gives it."""

    moment: Moment
    line: DateLine


def date(reading: Reading) -> Story:
    """The reading's story with published and updated, both None if nothing on the page can be believed."""
    if reading.is_told:
        return reading.story
    best, candidates = _best(reading)
    chosen = _sharpened(best, candidates) if best else None
    for found in candidates:
        reason = "the most trusted possible date" if found is chosen else "less trusted, or less precise"
        when, line = found.moment.when.isoformat(), found.line
        reading.notes.append(Note("published", when, line.source, line.confidence, found is chosen, reason))
    if chosen is None:
        return replace(reading.story, updated=_updated(reading, None, candidates))
    # The day of the visit may stand in the head of the site.
    is_of_visit = not chosen.moment.has_time and chosen.moment.when.date() == utc(reading.page.fetched).date()
    return replace(
        reading.story,
        published=chosen.moment.when,
        published_source=chosen.line.source,
        published_confidence=round(chosen.line.confidence - DOUBT * is_of_visit, 2),
        published_precision="minute" if chosen.moment.has_time else "day",
        published_offset=_offset(chosen.moment, candidates, reading.text),
        updated=_updated(reading, chosen.moment.when, candidates),
    )


def _best(reading: Reading) -> tuple[Candidate | None, list[Candidate]]:
    """The most trusted candidate for the publication, and all candidates."""
    around, page = ground(reading), reading.page
    # Each part is searched when its first date is asked for. Above the headline, there may be the day of the visit.
    seen = partial(datelines.seen, around)
    near, shown = tee(islice(chain(seen(around.top, around.near), seen(around.first, around.top)), MOST_LINES))
    far = chain(seen(0, around.first), seen(around.near, len(around.elements)))
    feed = [DateLine(str(utc(page.listed)), "feed", FEED)] if page.listed else []
    pictured = datelines.addressed("".join(said.value for said in reading.structured.images[:1]), PICTURED)
    candidates: list[Candidate] = []
    best = None
    for worth, lines in (  # searched one after the other, until one has a date that is worth more than the next ones
        (1.0, _declared(reading.structured.published)),
        (ADDRESSED, chain(datelines.addressed(page.url, ADDRESSED), feed, near)),
        (MARKED - DOUBT, chain(islice(far, MOST_LINES), datelines.scripted(reading.text), pictured)),
    ):
        if best is None or best.line.confidence <= worth:
            candidates += _candidates(lines, reading)
            best = max(candidates, key=lambda found: found.line.confidence, default=None)
    if best and (earlier := _shown_before(best, shown, reading)):
        return earlier, [*candidates, earlier]
    return best, candidates


def _declared(found: Iterable[structured.Candidate]) -> Iterator[DateLine]:
    """The dates that the page gives for machines."""
    return (DateLine(said.value, said.source, said.confidence) for said in found if DATED.search(said.value))


def _candidates(lines: Iterable[DateLine], reading: Reading) -> Iterator[Candidate]:
    """The moments that may be that of the publication or of a change."""
    visit = utc(reading.page.fetched)
    for said in lines:
        moment, is_sure = _read(said.expression, reading)
        if moment and moment.has_day and WEB_BEGAN < moment.when < visit + SLACK:
            line = said if is_sure else replace(said, confidence=said.confidence - DOUBT)
            # Pages show the day of the visit whatever their story is.
            is_doubtful = line.confidence <= PRINTED - DOUBT and line.source != "url"
            if line.is_updated or not is_doubtful or moment.when.date() != visit.date():
                yield Candidate(moment, line)


def _shown_before(found: Candidate, beside: Iterable[DateLine], reading: Reading) -> Candidate | None:
    """The day beside the headline, if it is the only one there and earlier than the one found.

    Some systems declare the last change as the publication, or the moment at which the page was built.
    """
    when, is_declared = found.moment.when, found.line.confidence > ADDRESSED
    days: dict[str, Candidate] = {}
    for line in beside:
        # A declared story may have changed later. Without a declared day, those that are no change were weighed before.
        is_fit = line.is_sole and line.confidence >= PRINTED if is_declared else line.is_updated
        if not is_fit or RELATIVE.search(line.expression):
            continue
        if {when.day, when.year} <= set(map(int, re.findall(r"\d+", line.expression)[:3])):  # the same day
            return None
        days |= {str(shown.moment.when.date()): shown for shown in _candidates([line], reading)}
    return next((shown for shown in days.values() if len(days) == 1 and shown.moment.when < when + EARLIEST), None)


def _offset(chosen: Moment, candidates: Iterable[Candidate], markup: str) -> int | None:
    """Minutes that the publisher's clock is ahead of UTC; None if nothing says that."""
    ahead = chosen.offset
    if ahead is None and chosen.has_time and chosen.has_zone:
        others = (found.moment for found in candidates if not found.line.is_updated)
        ahead = utc_offset.offset(chosen, others) or utc_offset.spelled(chosen, markup)
    return round(ahead.total_seconds() / 60) if ahead is not None else None


def _read(text: str, reading: Reading) -> tuple[Moment | None, bool]:
    """The moment of a text, and whether its day cannot be its month."""
    language, visit = (reading.story.language or "en").lower(), reading.page.fetched
    read = partial(moment_of, text, visit, languages=(language,))
    if not SLASHED.search(text):
        return read(), True
    if (is_day_first := _is_day_first(language, reading)) is not None:
        return read(is_day_first=is_day_first), True
    found = [moment for moment in (read(is_day_first=True), read(is_day_first=False)) if moment]
    told = [moment for moment in found if f"{moment.when:%Y-%m-%d}" in reading.text]
    new = [moment for moment in found if -SLACK < utc(visit) - moment.when < NEW]  # as most that is read
    best = next((some for some in (told, new, found) if len({moment.when for moment in some}) == 1), [])
    return next(reversed(best or found), None), bool(best)


def _is_day_first(language: str, reading: Reading) -> bool | None:
    """Whether the page writes the day before the month; None if its English may be American, as much is."""
    if said := _leaning(reading):
        return said > 0
    places = [urlsplit(reading.page.url).hostname or "", *(said.value.lower() for said in reading.structured.languages)]
    return language != "en" or any(map(DAY_FIRST.search, places)) or None


@once
def _leaning(reading: Reading) -> int:
    """How many more dates of a page can only have the day first than can only have the month first."""
    return sum((int(first) > 12) - (int(second) > 12) for first, _, second in SLASHED.findall(reading.text))


def _sharpened(best: Candidate, candidates: Iterable[Candidate]) -> Candidate:
    """The best candidate, or one of the same day with a time, or of the same local time with an offset."""
    for other in candidates:
        is_near = EARLIEST <= other.moment.when - best.moment.when < LATEST and other.line.confidence >= FEED
        if is_near and (other.moment.has_time, other.moment.has_zone) > (best.moment.has_time, best.moment.has_zone):
            return other
    return best


def _updated(reading: Reading, published: datetime | None, candidates: Iterable[Candidate]) -> datetime | None:
    """The last change that the page declares, else shows, if it is not before its publication."""
    declared = _candidates(_declared(reading.structured.updated), reading)
    changes = [*declared, *(found for found in candidates if found.line.is_updated)]
    chosen = next((found for found in changes if published is None or found.moment.when >= published), None)
    for found in changes:
        reason = "the first that can be" if found is chosen else "not the first, or before the publication"
        when = found.moment.when.isoformat()
        reading.notes.append(Note("updated", when, found.line.source, found.line.confidence, found is chosen, reason))
    return chosen.moment.when if chosen else None
