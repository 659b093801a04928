"""Scores searches: `python -m benchmarks.scorers.search --stories FILE --searches FILE [--exact FILE]`.

Method
  A search is about the stories of its `set` that were published from `since` to `now`. These are loaded into a new
  project, which is served on loopback and searched through its API. Nothing is crawled. The project's clock is set to
  `now`, which needs libfaketime. The output has a line for each failure, and then these counts:

  good   One of the search's `answers` is among the first five results, and the first result is not in `not_first`.
         If the search has a list `may_be_first`, the first result must also be in that list or be an answer.
  exact  The query matches all stories in `expected`, and no others but those in `optional`. Duplicates are included,
         and events are not collapsed. Partial matches count only if there are no others.

Files (JSON Lines, which may be gzipped)
  --stories   {"id": "a", "set": "march", "title": "...", "text": "...", "url": "https://news.example/a",
               "site": "news.example", "source": "Example News", "author": "...", "published": "2026-03-08T10:00:00Z"}
  --searches  {"id": 1, "set": "march", "since": "2026-03-01T00:00:00Z", "now": "2026-03-09T00:00:00Z",
               "kind": "name", "query": "odessa quill", "answers": ["a"], "not_first": ["b"]}
  --exact     has the same lines, but with `expected` and `optional` in place of `answers` and `not_first`.

  The stories are in English. You may leave out `text`, `source`, `author`, `not_first`, `optional` and `kind`, which
  is only printed. The name of a set consists of letters, digits, "_" and "-".
"""

import argparse
import os
import sys
import tempfile
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from pydantic import AwareDatetime, Field

from benchmarks.scorers.rows import ScorerRow, read_rows, require_known_ids
from benchmarks.scorers.search_project import SearchApi, SearchProject, SearchStoryRow


@dataclass(frozen=True, slots=True)
class SearchWindow:
    """A period of one set of stories. All its searches share a project."""

    set: str
    since: datetime
    now: datetime

    @property
    def folder_name(self) -> str:
        times = [f"{time.astimezone(UTC):%Y%m%d%H%M%S}" for time in (self.since, self.now)]
        return "-".join([self.set, *times])

    def select(self, stories: Iterable[SearchStoryRow]) -> list[SearchStoryRow]:
        """Return the stories of this window, in order of publication."""
        inside = [story for story in stories if story.set == self.set and self.since <= story.published <= self.now]
        return sorted(inside, key=lambda story: story.published)


class SearchRow(ScorerRow):
    """The fields that both kinds of search have."""

    id: int
    set: str = Field(pattern=r"^[\w-]+$")  # it becomes the name of a folder
    since: AwareDatetime
    now: AwareDatetime
    kind: str = "search"
    query: str


class RankedSearchRow(SearchRow):
    """A search whose first five results are scored."""

    answers: tuple[str, ...] = Field(min_length=1)
    not_first: tuple[str, ...] = ()
    may_be_first: tuple[str, ...] | None = None

    def find_fault(self, ids: Sequence[str]) -> str:
        """Return why these results are poor, or an empty string if they are good."""
        if not ids:
            return "no results"
        if not any(id in self.answers for id in ids):
            return "no answer in the first five"
        may_lead = self.may_be_first is None or ids[0] in self.answers + self.may_be_first
        if ids[0] in self.not_first or not may_lead:
            return "a bad first result"
        return ""


class ExactSearchRow(SearchRow):
    """A search whose whole set of matches is scored."""

    expected: tuple[str, ...]
    optional: tuple[str, ...] = ()


AnySearchRow = RankedSearchRow | ExactSearchRow


@dataclass(frozen=True, slots=True)
class SearchVerdict:
    """The result of one search. fault: empty if it passed. details: the lines that --errors prints."""

    search: AnySearchRow
    fault: str
    details: Sequence[str]
    is_answer_first: bool = False


class SearchScorer:
    """Scores searches with an API that serves these stories."""

    def __init__(self, api: SearchApi, stories: Sequence[SearchStoryRow]) -> None:
        self._api = api
        self._ids_by_url = {story.url: story.id for story in stories}
        self._ids_by_title = {story.title: story.id for story in stories}
        self._headlines = {story.id: f"{story.published:%m-%d} {story.title}" for story in stories}

    def score(self, search: AnySearchRow) -> SearchVerdict:
        """Run a search, and compare its results with its labels."""
        if isinstance(search, ExactSearchRow):
            return self._score_matches(search)
        return self._score_ranking(search)

    def _score_ranking(self, search: RankedSearchRow) -> SearchVerdict:
        page = self._api(q=search.query, limit=5)
        ids = [self._identify(story) for story in page["stories"]]
        marks = dict.fromkeys(search.not_first, "-") | dict.fromkeys(search.answers, "+")
        results = [f"{marks.get(id, ' ')} {self._describe(id)}" for id in ids]
        details = [*page["notes"], *results, f"wanted, for example: {self._describe(search.answers[0])}"]
        is_answer_first = bool(ids) and ids[0] in search.answers
        return SearchVerdict(search, search.find_fault(ids), details, is_answer_first)

    def _score_matches(self, search: ExactSearchRow) -> SearchVerdict:
        ids = set(self._fetch_all_ids(search.query))
        missing = sorted(set(search.expected) - ids)
        extra = sorted(ids.difference(search.expected, search.optional))
        if not missing and not extra:
            return SearchVerdict(search, "", ())
        details = [f"missing: {self._describe(id)}" for id in missing[:3]]
        details += [f"extra: {self._describe(id)}" for id in extra[:3]]
        return SearchVerdict(search, f"{len(missing)} of {len(search.expected)} missing, {len(extra)} extra", details)

    def _fetch_all_ids(self, query: str) -> Iterator[str]:
        cursor: dict[str, str] = {}
        while True:
            page = self._api(q=query, stories="true", copies="true", limit=100, **cursor)
            matches = [story for story in page["stories"] if page["partial"] or story["id"] not in page["partial_ids"]]
            yield from map(self._identify, matches)
            if not page["next"] or len(matches) < len(page["stories"]):
                return
            cursor = {"after": page["next"]}

    def _identify(self, result: Mapping[str, Any]) -> str:
        """Return the id that the labels use. The headline is tried too, because the program may shorten a URL."""
        url: str = result["url"]
        return self._ids_by_url.get(url) or self._ids_by_title.get(result["title"]["text"]) or url

    def _describe(self, id: str) -> str:
        return self._headlines.get(id, id)


def score_searches(
    searches: Iterable[AnySearchRow], stories: Sequence[SearchStoryRow], folder: Path, first_port: int = 0
) -> list[SearchVerdict]:
    """Score the searches, with one project in the folder for each window."""
    windows: dict[SearchWindow, list[AnySearchRow]] = defaultdict(list)
    for search in searches:
        windows[SearchWindow(search.set, search.since, search.now)].append(search)
    stories_by_window = {window: window.select(stories) for window in windows}
    for window, window_searches in windows.items():
        _check_labels(window_searches, stories_by_window[window])

    def score_window(window: SearchWindow, port: int) -> list[SearchVerdict]:
        project = SearchProject(folder / window.folder_name, window.now)
        project.build(stories_by_window[window])
        with project.serve(port) as api:
            scorer = SearchScorer(api, stories_by_window[window])
            return [scorer.score(search) for search in windows[window]]

    ports = [first_port + number if first_port else 0 for number in range(len(windows))]
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        return [verdict for verdicts in pool.map(score_window, windows, ports) for verdict in verdicts]


def _check_labels(searches: Iterable[AnySearchRow], stories: Sequence[SearchStoryRow]) -> None:
    ids = {story.id for story in stories}
    for search in searches:
        place = f"Search {search.id} ({search.query!r})"
        scope = f"stories of the set {search.set!r} from {search.since} to {search.now}"
        if not ids:
            sys.exit(f"{place}: there are no {scope}. Correct its set or its times.")
        right_ids = search.expected if isinstance(search, ExactSearchRow) else search.answers
        require_known_ids(right_ids, ids, place, f"the {scope}")


def report_verdicts(verdicts: Sequence[SearchVerdict], *, with_details: bool = False) -> dict[str, float]:
    """Print the failures and the totals. Return the counts "good" and "exact"."""
    ranked = [verdict for verdict in verdicts if isinstance(verdict.search, RankedSearchRow)]
    exact = [verdict for verdict in verdicts if isinstance(verdict.search, ExactSearchRow)]
    _print_failures("poor", ranked, with_details)
    _print_failures("inexact", exact, with_details)
    first_count = sum(verdict.is_answer_first for verdict in ranked)
    good_count = sum(not verdict.fault for verdict in ranked)
    exact_count = sum(not verdict.fault for verdict in exact)
    print(f"an answer comes first in {first_count} of {len(ranked)}")
    print(f"good {good_count} of {len(ranked)}, exact {exact_count} of {len(exact)}")
    return {"good": good_count, "exact": exact_count}


def _print_failures(label: str, verdicts: Iterable[SearchVerdict], with_details: bool) -> None:
    failures = [verdict for verdict in verdicts if verdict.fault]
    for verdict in sorted(failures, key=lambda verdict: verdict.search.id):
        search = verdict.search
        print(f"{label} {search.id} [{search.set}, {search.kind}] {search.query}: {verdict.fault}")
        if with_details:
            for line in verdict.details:
                print(f"      {line}")


def build_parser(description: str, *, requires_files: bool = True) -> argparse.ArgumentParser:
    """Return a parser of the options that `score_files` needs."""
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--stories", type=Path, metavar="FILE", required=requires_files)
    parser.add_argument("--searches", type=Path, metavar="FILE", required=requires_files)
    parser.add_argument("--exact", type=Path, metavar="FILE", help="by default exact.jsonl beside the searches, if any")
    parser.add_argument("--errors", action="store_true", help="also print the headlines of each failure")
    keep_help = "keep the projects here for later runs; delete them after a change to the stories or to indexing"
    parser.add_argument("--keep", type=Path, metavar="DIR", help=keep_help)
    parser.add_argument("--port", type=int, default=0, help="serve on this port and the next few, not on any free ones")
    return parser


def score_files(options: argparse.Namespace) -> dict[str, float]:
    """Score the files that the options name, and report the result as `report_verdicts` does."""
    stories = read_rows(options.stories, SearchStoryRow)
    searches: list[AnySearchRow] = [*read_rows(options.searches, RankedSearchRow)]
    exact_file = options.exact or options.searches.with_name("exact.jsonl")
    if options.exact or exact_file.exists():
        searches += read_rows(exact_file, ExactSearchRow)
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(options.keep or temporary).resolve()
        try:
            folder.mkdir(parents=True, exist_ok=True)
        except OSError as error:
            sys.exit(f"Could not create the folder {folder}: {error.strerror}. Choose another --keep.")
        verdicts = score_searches(searches, stories, folder, options.port)
    return report_verdicts(verdicts, with_details=options.errors)


def main(arguments: Sequence[str] | None = None) -> None:
    """Score the files that the arguments name."""
    score_files(build_parser(__doc__).parse_args(arguments))


if __name__ == "__main__":
    main()
