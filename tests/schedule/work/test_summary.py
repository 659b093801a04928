"""What a job tells of itself."""

import json
from collections import Counter

from aggregator.operations.crawl_counts import CrawlCounts
from aggregator.schedule.work.summary import summarise_output


def test_of_a_crawl_the_counts_are_told() -> None:
    tally = CrawlCounts(fetched=7, new=3, changed=1, failed=Counter({"http 500": 2}))
    assert (
        summarise_output("crawl a", json.dumps({"a": tally.to_dict()}, indent=2))
        == "3 new, 1 changed, 7 fetched, 2 failed"
    )


def test_of_a_site_that_somebody_else_crawls_it_is_told_who() -> None:
    assert (
        summarise_output("crawl a", json.dumps({"a": CrawlCounts(held="crawl a: held by b").to_dict()}))
        == "crawl a: held by b"
    )


def test_a_crawl_of_what_was_not_due_says_so() -> None:
    assert summarise_output("crawl a", "{}\n") == "was not due"


def test_a_sentence_is_told_as_it_is_but_on_one_line_and_not_for_ever() -> None:
    assert summarise_output("digest", "written\nwell\n") == "written well"
    assert len(summarise_output("digest", "x" * 10_000)) == 300


def test_what_a_killed_process_left_half_written_is_no_error() -> None:
    assert summarise_output("crawl a", '{"a": {"new": 3') == "could not parse the output of crawl a"
    assert summarise_output("crawl a", '{"a": 3}') == "could not parse the output of crawl a"
