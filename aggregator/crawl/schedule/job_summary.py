"""Summarises the result of a job for one line of the log."""

import json
from collections.abc import Mapping
from typing import Any

MAX_CHARS = 300
NOT_DUE = "was not due"  # the summary of a crawl that found itself not due
NOTHING_TO_DO = "nothing to do"  # the summary of another job that found itself not due, and so printed nothing


def summarise_output(job: str, stdout: str) -> str:
    """Return one line that says what a job has done.

    stdout: what the job's command printed, which is either a sentence or the counts of a crawl as JSON.
    """
    text = " ".join(stdout.split())
    if text.startswith("{"):
        try:
            counts_by_site: Mapping[str, Mapping[str, Any]] = json.loads(text)
            summaries = [summarise_crawl(counts) for counts in counts_by_site.values()]
            text = "; ".join(summaries) or NOT_DUE
        except ValueError, KeyError, AttributeError, TypeError:
            return f"could not parse the output of {job}"
    return text[:MAX_CHARS] or NOTHING_TO_DO


def summarise_crawl(counts: Mapping[str, Any]) -> str:
    """Return one line that says what the crawl of a site has done. counts: the result of `CrawlCounts.to_dict`."""
    if counts["held"]:  # this says why the site was skipped; usually, another process was crawling it
        return str(counts["held"])
    failed = sum(counts["failed"].values())
    headlines = counts.get("headline_outcomes", {})
    new = counts["new"] + headlines.get("new", 0)
    changed = counts["changed"] + headlines.get("changed", 0)
    return f"{new} new, {changed} changed, {counts['fetched']} fetched, {failed} failed"
