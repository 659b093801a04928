"""Scores the results of a crawl with the scripts that come with the labelled data."""

import json
from collections import Counter
from collections.abc import Mapping, Sequence
from urllib.parse import urlsplit

from benchmarks import labelled
from benchmarks.crawl_setup import CrawlSetup
from benchmarks.resources import ResourceUsage

QUERIES = (
    'celebrity:"Donald Trump"',
    "trump",
    '"prime minister"',
    "police AND NOT court",
    "election OR vote",
    "(president OR minister) AND government",
    "published:[2019-01-01 TO 2020-01-01]",
    "site:outlet3",
    "polic*",
    "climate -trump",
    "new york",
    "title:president",
)


def report_outcomes(setup: CrawlSetup, name: str, usage: ResourceUsage) -> None:
    """Report the outcomes of a crawl. A page counts as lost unless it was indexed or dropped with a reason."""
    sites = json.loads(usage.output[usage.output.index("{") :])
    total: Counter[str] = Counter()
    for site in sites.values():
        total.update({key: site[key] for key in ("new", "changed", "unchanged", "quarantined", "pending")})
        total.update({f"dropped {reason}": count for reason, count in site["dropped"].items()})
        total.update({f"only a headline, {reason}": count for reason, count in site["headlines"].items()})
        total.update({f"failed {reason}": count for reason, count in site["failed"].items()})
    summary = ", ".join(f"{count} {outcome}" for outcome, count in total.items() if count)
    finished = sum(
        count for outcome, count in total.items() if outcome != "pending" and not outcome.startswith("failed")
    )
    setup.results.record(
        f"{name}: {setup.page_count} pages served; {summary}; {setup.page_count - finished} lost",
        lost=setup.page_count - finished,
    )


def report_extraction_scores(setup: CrawlSetup, exported: str) -> None:
    """Score the exported stories. A dropped page counts as an empty extraction."""
    stories = map(json.loads, exported.splitlines())
    predictions = [
        {"id": setup.ids[path]} | {name: story[name] for name in ("title", "authors", "published", "body")}
        for story in stories
        if (path := urlsplit(story["url"]).path) in setup.ids
    ]
    root = labelled.locate("extraction")
    file = labelled.write_jsonl(setup.folder / "predictions.jsonl", predictions)
    for language, suffix in (("en", "_en"), ("", "")):
        scores_file = setup.folder / "scores.json"
        language_option = ("--language", language) if language else ()
        labelled.run_scorer(root / "evaluate.py", root / "truth.jsonl", file, "--json", scores_file, *language_option)
        scores = {
            f"{name}{suffix}": value
            for name, value in json.loads(scores_file.read_text())["all"].items()
            if value is not None
        }
        summary = " ".join(f"{name}={value:.3f}" for name, value in scores.items() if isinstance(value, float))
        setup.results.record(f"extraction {language or 'all'}: {summary}", **scores)


def compare_backends(setup: CrawlSetup, environments: Sequence[Mapping[str, str]]) -> None:
    """Check that both backends return the same stories for the same queries."""
    differing_count = 0
    for query in QUERIES:
        first_ids, second_ids = (
            {story["id"] for story in search_stories(setup, environment, query)} for environment in environments
        )
        differing_count += first_ids != second_ids
        marker = "" if first_ids == second_ids else "DIFFERENT "
        print(f"backends: {len(first_ids):5d} and {len(second_ids):5d} stories {marker}{query}")
    setup.results.record(
        f"backends: {differing_count} of {len(QUERIES)} queries differ", queries_differing=differing_count
    )


def search_stories(setup: CrawlSetup, environment: Mapping[str, str], query: str) -> list[dict[str, str]]:
    """Up to 1,000 results, including duplicates, since each crawl may choose a different original."""
    output = setup.run_command(environment, "search", query, "--all-copies", "--limit", "1000", "--format", "jsonl")
    return [json.loads(line) for line in output.splitlines()]
