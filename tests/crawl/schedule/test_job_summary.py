"""The one-line summary of a job's output."""

import json
from collections import Counter

from aggregator.crawl.schedule.job_summary import summarise_output
from aggregator.pipeline.stats.counts import CrawlCounts


def test_a_crawl_is_summarised_by_its_counts() -> None:
    counts = CrawlCounts(fetched=7, new=3, changed=1, failed=Counter({"http 500": 2}))
    assert (
        summarise_output("crawl a", json.dumps({"a": counts.to_dict()}, indent=2))
        == "3 new, 1 changed, 7 fetched, 2 failed"
    )


def test_headline_stories_count_as_new_or_changed() -> None:
    counts = CrawlCounts(fetched=128, new=1, headline_outcomes=Counter(new=120, changed=2, unchanged=5))
    output = json.dumps({"a": counts.to_dict()})
    assert summarise_output("crawl a", output) == "121 new, 2 changed, 128 fetched, 0 failed"


def test_the_summary_of_a_leased_site_names_the_holder() -> None:
    assert (
        summarise_output("crawl a", json.dumps({"a": CrawlCounts(skip_reason="crawl a: held by b").to_dict()}))
        == "crawl a: held by b"
    )


def test_a_crawl_without_sites_is_summarised_as_not_due() -> None:
    assert summarise_output("crawl a", "{}\n") == "was not due"


def test_plain_text_is_joined_into_one_line_and_truncated() -> None:
    assert summarise_output("digest", "written\nwell\n") == "written well"
    assert len(summarise_output("digest", "x" * 10_000)) == 300


def test_incomplete_json_does_not_raise() -> None:
    assert summarise_output("crawl a", '{"a": {"new": 3') == "could not parse the output of crawl a"
    assert summarise_output("crawl a", '{"a": 3}') == "could not parse the output of crawl a"
