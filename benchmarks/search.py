"""Ranking and speed of search: `python -m benchmarks.search [-v] [--no-elasticsearch]`.

Runs the judged queries of search.jsonl through `aggregator search --from-jsonl`, over the labelled stories, headlines
and English pages. The baseline is plain BM25 on the embedded index and on Elasticsearch. Prints nDCG@10 by class of
query and, with -v, each query whose ranking is not ideal. With `--stories 20000 200000` it measures speed on that many
invented stories instead (`benchmarks/search_speed.py`). Exits with status 1 if a result misses its floor.
"""

import argparse
import json
import math
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import mean
from typing import Any

from benchmarks import labelled, plain_search, search_speed
from benchmarks.plain_search import DEPTH
from benchmarks.results import Results
from tests.elasticsearch_server.session import server

QUERIES = Path(__file__).parent / "search.jsonl"
ROOT = Path(__file__).parent.parent


@dataclass(frozen=True, slots=True)
class JudgedQuery:
    """A query and its relevant stories. Grade 2 is what it asks for, and grade 1 is related."""

    group: str
    query: str
    relevant: Mapping[str, int]

    def score(self, ids: Sequence[str]) -> float:
        """Return the nDCG@10 of a ranking."""
        return _gain([self.relevant.get(key, 0) for key in ids]) / _gain(sorted(self.relevant.values(), reverse=True))


def _gain(grades: Sequence[int]) -> float:
    return sum((2.0**grade - 1) / math.log2(rank + 2) for rank, grade in enumerate(grades[:DEPTH]))


def read_judged_queries() -> tuple[JudgedQuery, ...]:
    """Return the queries written for this project."""
    rows = map(json.loads, QUERIES.read_text(encoding="utf-8").splitlines())
    return tuple(JudgedQuery(row["class"], row["query"], row["relevant"]) for row in rows)


def read_stories() -> Iterator[dict[str, Any]]:
    """Yield the labelled stories and headlines, and English pages that are mostly on other subjects."""
    for name in ("stories", "headlines"):
        for row in map(json.loads, (labelled.locate("people") / f"{name}.jsonl").read_text().splitlines()):
            yield {"id": row["id"], "title": row["title"], "text": row["text"]}
    for row in map(json.loads, (labelled.locate("extraction") / "truth.jsonl").read_text().splitlines()):
        if row["language"] in (None, "en") and row["body"]:
            yield {"id": row["id"], "title": row["title"] or "", "text": row["body"]}


def run_ours(folder: Path, rows: Sequence[Mapping[str, Any]], queries: Sequence[JudgedQuery]) -> dict[int, list[str]]:
    """Return the ids that the command returns, by the number of the query."""
    stories_file = labelled.write_jsonl(folder / "stories.jsonl", rows)
    queries_file = labelled.write_jsonl(
        folder / "queries.jsonl",
        ({"qid": number, "query": judged.query} for number, judged in enumerate(queries)),
    )
    command = [
        sys.executable,
        "-m",
        "aggregator",
        "search",
        "--from-jsonl",
        str(stories_file),
        "--queries",
        str(queries_file),
    ]
    run = subprocess.run([*command, "--format", "jsonl"], capture_output=True, text=True, check=True, cwd=ROOT)
    return {row["qid"]: row["ids"] for row in map(json.loads, run.stdout.splitlines())}


def print_table(
    results: Results, queries: Sequence[JudgedQuery], answers: Mapping[str, Mapping[int, Sequence[str]]]
) -> None:
    """Print one row for each class of query and one column for each system."""
    print(f"{'nDCG@10':12s}{'queries':>8s}" + "".join(f"{name:>20s}" for name in answers))
    for group in dict.fromkeys(judged.group for judged in queries):
        numbers = [number for number, judged in enumerate(queries) if judged.group == group]
        means = {
            name: mean(queries[n].score(rankings.get(n, ())) for n in numbers) for name, rankings in answers.items()
        }
        cells = "".join(f"{value:20.3f}" for value in means.values())
        results.record(f"{group:12s}{len(numbers):8d}{cells}", **{group: means["ours"]})


def describe_errors(queries: Sequence[JudgedQuery], rankings: Mapping[int, Sequence[str]]) -> Iterator[str]:
    """Yield a line for each query whose ranking is not ideal, with its grades in order and the missing stories."""
    for number, judged in enumerate(queries):
        ids = rankings.get(number, [])
        if (score := judged.score(ids)) < 0.999:
            missing = sorted(judged.relevant.keys() - set(ids))
            yield f"{score:.2f} {judged.query}: {[judged.relevant.get(key, 0) for key in ids]}, missing {missing}"


def main() -> None:
    """Print the figures and check the floors."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("-v", "--verbose", action="store_true", help="print each query that is not ideal")
    parser.add_argument("--no-elasticsearch", action="store_true", help="without Elasticsearch")
    parser.add_argument("--stories", type=int, nargs="+", help="measure speed on this many invented stories instead")
    options = parser.parse_args()
    results = Results()
    if options.stories:
        search_speed.run(results, options.stories, search_speed.BACKENDS[: 1 if options.no_elasticsearch else None])
    else:
        measure_ranking(results, options)
    results.check_floors("search")


def measure_ranking(results: Results, options: argparse.Namespace) -> None:
    """Run the judged queries and print the table."""
    queries, rows = read_judged_queries(), list(read_stories())
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        texts = [judged.query for judged in queries]
        answers = {
            "ours": run_ours(folder, rows, queries),
            "embedded BM25": plain_search.search_embedded(folder, rows, texts),
        }
    if not options.no_elasticsearch:
        with server(lasting=True) as url:
            answers["elasticsearch BM25"] = plain_search.search_elasticsearch(url, rows, texts)
    print(f"{len(queries)} queries over {len(rows)} stories")
    print_table(results, queries, answers)
    if options.verbose:
        print("\n".join(describe_errors(queries, answers["ours"])))


if __name__ == "__main__":
    main()
