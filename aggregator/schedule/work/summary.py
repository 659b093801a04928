"""Summarises the result of a job for one line of the log."""

import json
from collections.abc import Mapping
from typing import Any

MAX_CHARS = 300
NOT_DUE, NOTHING_TO_DO = "was not due", "nothing to do"  # of a crawl and of another job that found itself not due


def summarise_output(job: str, stdout: str) -> str:
    """stdout: what the job's command printed, either a sentence or the counts of a crawl as JSON."""
    text = " ".join(stdout.split())
    if text.startswith("{"):
        try:
            counts_by_site: Mapping[str, Mapping[str, Any]] = json.loads(text)
            text = "; ".join(summarise_crawl(counts) for counts in counts_by_site.values()) or NOT_DUE
        except (ValueError, KeyError, AttributeError, TypeError):
            return f"could not parse the output of {job}"
    return text[:MAX_CHARS] or NOTHING_TO_DO


def summarise_crawl(counts: Mapping[str, Any]) -> str:
    """counts: from `CrawlCounts.to_dict`."""
    if counts["held"]:
        return str(counts["held"])
    failed = sum(counts["failed"].values())
    return f"{counts['new']} new, {counts['changed']} changed, {counts['fetched']} fetched, {failed} failed"
