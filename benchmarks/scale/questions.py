"""The questions that readers ask of a year of news, and what each answer must contain."""

import re
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any
from urllib.parse import urlencode

from elasticsearch import Elasticsearch

from benchmarks.corpus import person_id
from benchmarks.scale.news import DEATH_DAY, HEADLINE, STAR_DAY, TOP_DAY, YEAR, YearCorpus, planted_words

ORDINARY_PAGE = "ordinary page"
YEAR_KINDS = ("year as search", "year as timeline", "over month", "oldest first", "top stories", "who died")
FIRST_RESULTS = 10  # on a search page
_TAG = re.compile(r"<[^>]*>")


@dataclass(frozen=True, slots=True)
class Question:
    """A request for a page.

    patterns: the text of the answer must match them all, or at least *enough* of them.
    plain_query: the nearest thing that a program could ask Elasticsearch itself.
    """

    path: str
    patterns: Sequence[str]
    plain_query: Mapping[str, Any] | None = None
    enough: int | None = None

    def check(self, answer: str) -> None:
        """Raise RuntimeError if an answer lacks its news. An empty page would be too fast."""
        text = _TAG.sub("", answer)
        missing = [pattern for pattern in self.patterns if not re.search(pattern, text)]
        found = len(self.patterns) - len(missing)
        if missing and (self.enough is None or found < self.enough):
            raise RuntimeError(f"{self.path} lacks {', '.join(missing)}. If the index was kept, delete and refill it")


def list_questions(news: YearCorpus, rank: int, size: int, yesterday: date) -> dict[str, Question]:
    """Return a question of each kind. rank: of the person whom they are about, with 0 for the most covered."""
    name = news.names[rank]
    person, headline = person_id(name), [f"{name} {HEADLINE}"]
    big_news = planted_words(STAR_DAY, size) if rank == 0 else headline
    deaths = planted_words(DEATH_DAY, size)
    all_planted = [*deaths, *planted_words(STAR_DAY, size), *planted_words(TOP_DAY, size)]
    words = f"{news.words[100 + rank]} {news.words[200 + rank]}"
    year = f"since={YEAR}-01-01&until={YEAR}-12-31"

    of_person = {"query": {"term": {"celebrity": person}}}
    newest = of_person | {"sort": [{"published_us": "desc"}]}
    oldest = of_person | {"sort": [{"published_us": "asc"}]}
    with_words = {"query": {"match": {"body": {"query": words, "operator": "and"}}}}
    events = {"size": 0, "aggs": {"events": {"terms": {"field": "cluster"}}}}
    months = {"size": 0, "aggs": {"months": {"histogram": {"field": "published_us", "interval": 30 * 86_400e6}}}}
    of_deaths = {"query": {"term": {"happenings": "death"}}}
    return {
        "current front page": Question("/", [HEADLINE]),
        "current digest": Question(f"/digests/{yesterday}", [HEADLINE]),
        "name": Question(search_path(name), headline, newest),
        ORDINARY_PAGE: Question(f"/celebrities/{person}", headline, newest),
        "words": Question(search_path(words), [HEADLINE], with_words),
        "year as search": Question(search_path(f"{name} in {YEAR}"), big_news, of_person | events, FIRST_RESULTS),
        "year as timeline": Question(f"/celebrities/{person}?{year}", big_news, of_person | events),
        "over month": Question(
            f"/api/v1/search/timeline?celebrity={person}&unit=month&{year}", ['"stories":[1-9]'], of_person | months
        ),
        "oldest first": Question(f"{search_path(name)}&sort=oldest", [HEADLINE], oldest),
        "top stories": Question(search_path(f"top stories of {YEAR}"), all_planted, events, FIRST_RESULTS),
        "who died": Question(search_path(f"who died in {YEAR}"), deaths, of_deaths | events, FIRST_RESULTS),
    }


def search_path(text: str) -> str:
    """Return the path of the search page for a query."""
    return f"/search?{urlencode({'q': text})}"


def time_plain_query(client: Elasticsearch, alias: str, body: Mapping[str, Any]) -> float:
    """Return the milliseconds of a search. Raises RuntimeError if it matches nothing."""
    started_s = time.perf_counter()
    response = client.search(index=alias, request_cache=False, **body)
    if not response["hits"]["total"]["value"]:
        raise RuntimeError(f"no story in {alias} matches {body}. Check the names of its fields")
    return 1000 * (time.perf_counter() - started_s)
