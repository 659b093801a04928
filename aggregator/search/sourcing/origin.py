"""Finds where the news of an event came from.

An outlet is the origin only if another outlet credits it or a canonical link names it. Readers are told that it "had it
first" only if two outlets credit it, because one credit may be for a detail. Publication times alone prove too little,
because we don't crawl every outlet: they give the "earliest we saw".
"""

import math
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from datetime import UTC, timedelta, tzinfo
from itertools import dropwhile
from statistics import median

from aggregator.revisions.marks import story_marks
from aggregator.search.sourcing.cues import join_names
from aggregator.search.sourcing.prepared_stories import OutletReport
from aggregator.search.sourcing.results import Origin
from aggregator.search.sourcing.timing import CLOCK_TOLERANCE, DAY, MINUTE

MIN_RELATIVE_SIMILARITY = 0.6  # a story less similar to the rest than this share of the median is about something else
MAX_CRAWL_DELAY = timedelta(hours=1)  # if stories were fetched later than this, fetch times say nothing about order
MIN_SHARE_CITING_POST = 1 / 3
MAX_NAMED_OUTLETS = 4
MIN_CREDITING_OUTLETS = 2  # for the words "had it first"
UNCLEAR = "It is not clear who had it first: "
_TIME_PHRASE = re.compile(r"(?:,| on \d\d? [A-Z][a-z]+)(?: (?:seen )?at \d\d:\d\d)?(?=;|$)")  # from `_describe_time`

Crediting = dict[str, list[OutletReport]]  # the reports that credit an outlet for the news, by that outlet's id


def find_origin(reports: Sequence[OutletReport], zone: tzinfo = UTC) -> Origin:
    """Work out where the news of an event came from, with an explanation for readers.

    reports: at least one, in order of publication. zone: the time zone of the times in the explanation.
    """
    origin = _choose_origin(reports, zone)
    own_reports = (report for report in reports if report.outlet == origin.outlet or report.id == origin.earliest)
    first = next(own_reports, None)
    if first and "retracted" in story_marks(first.story):  # it earns no credit, and no other outlet was first
        return Origin(f"{first.name} has retracted its story")
    return origin


def _choose_origin(reports: Sequence[OutletReport], zone: tzinfo) -> Origin:
    originals = _drop_outliers([report for report in reports if report.copy_of is None] or list(reports))
    crediting = _collect_credits(originals)
    leaders = _most_credited(crediting, originals)
    if len(leaders) == 1:
        return _credited_origin(leaders[0], crediting, originals, zone)
    if leaders:
        names = join_names([_credited_name(outlet, crediting) for outlet in leaders])
        return Origin(f"{UNCLEAR}{names} are credited equally often")
    current = list(dropwhile(lambda report: not _was_followed_up(report, originals), originals))
    if not current:
        rivals = tuple(report.id for report in originals)
        return Origin(f"{UNCLEAR}the stories are more than a day apart", rivals=rivals)
    return (
        _post_origin(current, zone)
        or _contested_origin(current, crediting)
        or _linked_origin(current[0], reports)
        or _earliest_origin(current, crediting, zone)
    )


def without_time(reason: str) -> str:
    """Remove the time from the explanation of an origin, for readers whose time zone is unknown."""
    return _TIME_PHRASE.sub("", reason)


def _drop_outliers(reports: Sequence[OutletReport]) -> list[OutletReport]:
    """Leave out the stories that share little more than a name or a place with the others."""
    vectors = [report.story.profile.terms if report.story.profile else {} for report in reports]
    total: dict[str, float] = defaultdict(float)
    for vector in vectors:
        for term, weight in vector.items():
            total[term] += weight
    similarities = []
    total_square = sum(weight**2 for weight in total.values())
    for vector in vectors:
        # The cosine with the sum of the others, which is `total - vector`, without building that sum.
        square = sum(weight**2 for weight in vector.values())
        product = sum(weight * (total[term] - weight) for term, weight in vector.items())
        rest_square = total_square - 2 * product - square
        similarities.append(product / math.sqrt(rest_square) if product and rest_square > 0 else 0.0)
    threshold = MIN_RELATIVE_SIMILARITY * median(similarities)
    return [report for report, similarity in zip(reports, similarities, strict=True) if similarity >= threshold]


def _collect_credits(reports: Iterable[OutletReport]) -> Crediting:
    """Return the reports that credit each outlet for the news, by the id of the credited outlet.

    A credit further down in a lead may be for a detail, so it counts only if a second outlet gives it too.
    """
    crediting: Crediting = defaultdict(list)
    for report in reports:
        for credit in report.sources:
            if credit.leads:
                crediting[credit.outlet].append(report)
    return {
        outlet: creditors
        for outlet, creditors in crediting.items()
        if any(outlet in report.main_sources or report.outlet != creditors[0].outlet for report in creditors)
    }


def _most_credited(crediting: Crediting, reports: Sequence[OutletReport]) -> list[str]:
    """Return the ids of the outlets with the most credits. In a tie, the earliest that has a story here wins.

    A single credit may be for a detail, so it counts only if it is in the first story or in half of the stories.
    """
    counts = {
        outlet: len(creditors)
        for outlet, creditors in crediting.items()
        if len(creditors) > 1 or 2 * len(creditors) >= len(reports) or creditors[0] is reports[0]
    }
    highest = max(counts.values(), default=0)
    leaders = {_follow_credits(outlet, crediting, reports) for outlet, count in counts.items() if count == highest}
    with_story = [report.outlet for report in reports if report.outlet in leaders]
    return with_story[:1] or sorted(leaders)


def _follow_credits(outlet: str, crediting: Crediting, reports: Sequence[OutletReport]) -> str:
    """Return the outlet at the end of the chain of credits that starts at *outlet*, or *outlet* if it is a cycle."""
    chain = [outlet]
    while True:
        report = next((report for report in reports if report.outlet == chain[-1]), None)
        if report is None or report.own_sources:
            return chain[-1]
        source = next((credit.outlet for credit in report.sources if credit.leads and credit.outlet in crediting), None)
        if source is None:
            return chain[-1]
        if source in chain:
            return outlet
        chain.append(source)


def _credited_origin(outlet: str, crediting: Crediting, reports: Sequence[OutletReport], zone: tzinfo) -> Origin:
    """Build the origin for a credited outlet, with its own story unless that was published after a credit to it."""
    creditors = crediting[outlet]
    report = next((report for report in reports if report.outlet == outlet), None)
    if report is None or any(creditor.time.is_surely_before(report.time) for creditor in creditors):
        return _origin_by_credits(outlet, _credited_name(outlet, crediting), creditors)
    when = _describe_time(report, reports, zone) if report is reports[0] else ""
    return _origin_by_credits(outlet, report.name, creditors, story=report.id, when=when)


def _origin_by_credits(
    outlet: str, name: str, creditors: Sequence[OutletReport], *, story: str | None = None, when: str = ""
) -> Origin:
    """Build an origin that names the credited outlet, and explains who credits it.

    If too few outlets credit it, the explanation says only who credits whom, and not that it was first.
    """
    names = list(dict.fromkeys(report.name for report in creditors))
    if len(names) < MIN_CREDITING_OUTLETS:
        return Origin(f"{join_names(names)} credits {name}", story, outlet, name)
    others = names[1] if len(names) == 2 else f"{len(names) - 1} others"
    reason = f"{name} had it first{when}; {names[0]} and {others} credit it"
    return Origin(reason, story, outlet, name, is_established=True)


def _post_origin(reports: Sequence[OutletReport], zone: tzinfo) -> Origin | None:
    """Return a social media platform as the origin if many stories cite a post on it, or else None."""
    posts = [credit for report in reports for credit in report.credits if credit.is_platform]
    counts = Counter(credit.outlet for credit in posts)
    platform, count = max(counts.items(), key=lambda item: (item[1], item[0]), default=("", 0))
    if count < max(2, MIN_SHARE_CITING_POST * len(reports)):
        return None
    name = next(credit.name for credit in posts if credit.outlet == platform)
    earliest = f"{reports[0].name}{_describe_time(reports[0], reports, zone)}"
    reason = f"{count} stories mention {name}. Earliest we saw: {earliest}"
    return Origin(reason, outlet=platform, name=name, is_post=True)


def _contested_origin(reports: Sequence[OutletReport], crediting: Crediting) -> Origin | None:
    """Return an unclear origin if a story credits an outlet other than the earliest, or else None.

    Half of such credits are for the news, and half for a detail.
    """
    earliest = reports[0]
    if not crediting or earliest.outlet in crediting:
        return None
    outlet, creditors = next(iter(crediting.items()))
    name = _credited_name(outlet, crediting)
    rivals = (earliest.id, *(report.id for report in reports if report.outlet == outlet))
    reason = f"{UNCLEAR}{earliest.name} is the earliest we saw, but {creditors[0].name} credits {name}"
    return Origin(reason, rivals=rivals)


def _linked_origin(earliest: OutletReport, reports: Sequence[OutletReport]) -> Origin | None:
    """Return as the origin the outlet that a canonical link names as the earliest story's original, or None.

    A reprint of a later story says who wrote that story, not who had the news first.
    """
    for reprint in reports:
        if reprint.original is None or earliest.id not in (reprint.id, reprint.copy_of):
            continue
        outlet, name = reprint.original
        story = next((report for report in reports if report.story.canonical_url == reprint.story.original_url), None)
        if story:
            outlet, name = story.outlet, story.name
        reason = f"{reprint.name} links to {name} as the original"
        return Origin(reason, story.id if story else None, outlet, name)
    return None


def _earliest_origin(reports: Sequence[OutletReport], crediting: Crediting, zone: tzinfo) -> Origin:
    """Build the origin from the earliest story, judged by its own time or else by when we saw it."""
    earliest = reports[0]
    ties = [report for report in reports if report.outlet != earliest.outlet and _is_tied(earliest, report, reports)]
    if ties:
        return _tied_origin([earliest, *ties])
    when = _describe_time(earliest, reports, zone)
    if earliest.outlet in crediting:
        creditors = crediting[earliest.outlet]
        return _origin_by_credits(earliest.outlet, earliest.name, creditors, story=earliest.id, when=when)
    return Origin(f"Earliest we saw: {earliest.name}{when}", rivals=(earliest.id,), earliest=earliest.id)


def _tied_origin(reports: Sequence[OutletReport]) -> Origin:
    names = list(dict.fromkeys(report.name for report in reports))
    if len(names) > MAX_NAMED_OUTLETS:
        names[MAX_NAMED_OUTLETS:] = [f"{len(names) - MAX_NAMED_OUTLETS} more"]
    problem = "published within a minute" if reports[0].time.is_exact else "give no time of publication"
    return Origin(f"{UNCLEAR}{join_names(names)} {problem}", rivals=tuple(report.id for report in reports))


def _was_followed_up(report: OutletReport, reports: Sequence[OutletReport]) -> bool:
    """Return whether another outlet covered a report's news within a day, or the event has no other outlet.

    If the others took longer, the report was about different news.
    """
    delays = [other.time.latest - report.time.latest for other in reports if other.outlet != report.outlet]
    return not delays or any(timedelta(0) <= delay <= DAY for delay in delays)


def _is_tied(earliest: OutletReport, other: OutletReport, reports: Iterable[OutletReport]) -> bool:
    """Return whether the other story may be just as early as the earliest.

    A stated time of day outranks the time of a fetch.
    """
    gap = other.time.latest - earliest.time.latest
    if earliest.time.is_exact:
        return other.time.is_exact and gap < MINUTE
    if other.time.is_exact:
        return False
    times = [report.time for report in reports]
    delays = sorted(time.seen - time.dated for time in times if time.is_exact and time.dated)
    was_crawler_late = bool(delays) and delays[len(delays) // 2] > MAX_CRAWL_DELAY
    return was_crawler_late or gap < CLOCK_TOLERANCE


def _describe_time(report: OutletReport, reports: Sequence[OutletReport], zone: tzinfo) -> str:
    """Return a phrase such as ", at 14:02" for a report's time. It names the day if the stories span more than one."""
    local = report.time.latest.astimezone(zone)
    day = f" on {local.day} {local:%B}"
    if report.time.is_day:
        return day
    clock = f"at {local:%H:%M}" if report.time.is_exact else f"seen at {local:%H:%M}"
    spans_days = reports[-1].time.latest - reports[0].time.latest >= DAY
    return f"{day} {clock}" if spans_days else f", {clock}"


def _credited_name(outlet: str, crediting: Crediting) -> str:
    return next(credit.name for credit in crediting[outlet][0].credits if credit.outlet == outlet)
