"""Explains from the page log why a URL has no story."""

from aggregator.cli.terminal.formatting import format_time, pluralize
from aggregator.drops import QUARANTINED, SearchRefused, TakedownRequested
from aggregator.index import Index
from aggregator.index.takedowns import TakedownCache, url_spellings
from aggregator.model import PageRecord, Rejection
from aggregator.utils.days import Clock

_INDEXED_OUTCOMES = ("new", "changed", "unchanged")
_PROHIBITIONS = {  # by the reasons in `aggregator.fetch.failures`, which imports Scrapy
    "robots": "the site's robots.txt disallows it",
    SearchRefused.reason: "the site's robots.txt has search=no",
    "forbidden address": "the crawler must not connect to its address; see the setting ALLOWED_PRIVATE_HOSTS",
}


def explain_missing_story(index: Index, url: str, clock: Clock) -> list[str]:
    """Return lines that say what became of the page at a canonical URL, and what the user can do about it."""
    (record,) = index.get_pages([url])
    if _is_taken_down(index, url, record):
        return ["The page was taken down. `aggregator forget --list` lists the takedowns."]
    if record is None:
        return _explain_unknown_url(index, url)
    if record.checked is None:
        return _explain_waiting(record, clock)
    last_attempt = f"The last attempt was at {format_time(record.checked, clock)}, for the site {record.site}."
    return [*_explain_last_attempt(record, clock), last_attempt]


def _is_taken_down(index: Index, url: str, record: PageRecord | None) -> bool:
    takedowns = TakedownCache(index)
    if record is None:
        return takedowns.has("", url)
    urls = [url]
    if record.rejection and record.rejection.canonical_url:
        urls.append(record.rejection.canonical_url)
    return record.outcome == TakedownRequested.reason or takedowns.has(record.site, *urls)


def _explain_unknown_url(index: Index, url: str) -> list[str]:
    for record in index.get_pages(sorted(url_spellings(url))):
        if record:
            return [f"The URL is not in the page log, but {record.url} is. Try that one."]
    return [
        "The URL is not in the page log, which has the links that crawls have accepted, before any redirect.",
        "A plain Scrapy spider records only the pages that it yields as items.",
        "`aggregator sites check SITE` shows what a site lists, and `aggregator search` finds a story at another URL.",
    ]


def _explain_waiting(record: PageRecord, clock: Clock) -> list[str]:
    if record.absences:  # a replay records a missing page without its request
        return [f"The page was missing at {format_time(record.absences[-1].at, clock)}."]
    return [
        f"The page is waiting for a crawl. It was discovered at {format_time(record.first_seen, clock)}.",
        f"`aggregator crawl {record.site}` fetches the waiting pages, or says why it can't.",
    ]


def _explain_last_attempt(record: PageRecord, clock: Clock) -> list[str]:
    if record.failures or record.dead:
        return [_describe_failure(record), _describe_retry(record, clock)]
    if record.rejection:
        return _explain_rejection(record.rejection)
    if record.outcome and record.outcome not in _INDEXED_OUTCOMES:  # releases before 0.11 stored only the reason
        return _explain_rejection(Rejection(record.outcome))
    if record.story:
        return ["The page had a story, which has been deleted from the index. It may have expired."]
    if record.outcome:  # in those releases, a 304 response replaced the reason
        return ["The page was dropped or quarantined, and has not changed since. The page log lacks the reason."]
    return ["The URL was read as a feed, a sitemap or a listing page, and not as a story."]


def _describe_failure(record: PageRecord) -> str:
    reason = record.dead or record.last_failure
    if reason in _PROHIBITIONS:
        return f"Fetching the page is forbidden, because {_PROHIBITIONS[reason]}."
    failures = f"The page is failing: {pluralize(record.failures, 'attempt')} to fetch it failed"
    return f"{failures} ({reason})." if reason else f"{failures}."


def _describe_retry(record: PageRecord, clock: Clock) -> str:
    if record.dead or record.next_due is None:
        return "Crawls have given up on it, and try again only while the site lists it with a headline."
    return f"A crawl after {format_time(record.next_due, clock)} will try again."


def _explain_rejection(rejection: Rejection) -> list[str]:
    message = f": {rejection.message}" if rejection.message else "."
    if rejection.reason == QUARANTINED:
        stage = f" after an error in {rejection.stage}" if rejection.stage else ""
        return [
            f"The page was quarantined{stage}{message}",
            "When the cause is fixed, `aggregator quarantine replay` processes the pages in quarantine again.",
        ]
    stage = f" by {rejection.stage}" if rejection.stage else ""
    return [f"The page was dropped{stage} ({rejection.reason}){message}"]
