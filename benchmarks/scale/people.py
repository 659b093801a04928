"""Times a search by celebrity, for the people with most stories and for people with few."""

import re
import time
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from itertools import cycle, islice
from math import ceil
from urllib.parse import quote_plus

from elasticsearch import Elasticsearch

from aggregator.index import Index, Search
from aggregator.index.query.nodes import Phrase
from benchmarks.corpus import FILL_TIMEOUT_S, TOPICS, Corpus, person_id
from benchmarks.scale.client import fetch_page
from benchmarks.scale.news import BIG_NEWS, NO_TOPIC
from benchmarks.scale.workloads import rewrite_newest_story

GROUP_SIZE = 20
MUCH_COVERED, LITTLE_COVERED = "much covered", "little covered"
API, PLAIN_QUERY = "name in API", "plain query"
ROUTES = {"celebrity page": "/celebrities/{id}", "name search": "/search?q={name}", API: "/api/v1/search?q={name}"}
_TAG = re.compile(r"<[^>]*>")

Groups = Mapping[str, Sequence[str]]  # the names of each group of people


def choose_people(index: Index, corpus: Corpus) -> Groups:
    """Return the most famous people and the least famous, of those whom a headline names."""

    def choose(names: Sequence[str]) -> list[str]:
        headlined = (name for name in names if index.search(Search(Phrase(name, field="title"), limit=0)).total)
        return list(islice(headlined, GROUP_SIZE))

    return {MUCH_COVERED: choose(corpus.names), LITTLE_COVERED: choose(corpus.names[::-1])}


def time_people(
    index: Index, port: int, clear_cache: Callable[[], None], groups: Groups, requests: int
) -> dict[str, list[float]]:
    """Return the milliseconds of at least so many requests of each kind, none of which finds its result cached."""
    people = [(group, name) for group, names in groups.items() for name in names]
    times = defaultdict(list)
    for _ in range(ceil(requests / GROUP_SIZE)):
        for kind, route in ROUTES.items():
            rewrite_newest_story(index)  # expires the caches of the index
            clear_cache()
            for group, name in people:
                path = route.format(id=person_id(name), name=quote_plus(name))
                elapsed_ms, text = fetch_page(port, path)
                require_headline(text, name, path)
                times[f"{kind}, {group}"].append(elapsed_ms)
    return times


def require_headline(text: str, name: str, path: str) -> None:
    """Raise RuntimeError unless a response has a headline that names the person. An empty page would be too fast."""
    plain = _TAG.sub("", text)
    if not any(f"{name} {topic}" in plain for topic in (*TOPICS, *BIG_NEWS, NO_TOPIC)):
        raise RuntimeError(f"{path} has no headline that names {name}. If the index was kept, delete and refill it")


def time_plain_queries(address: str, groups: Groups, requests: int) -> dict[str, list[float]]:
    """Time what a program could ask Elasticsearch itself: the ten newest stories that name a person."""
    url, _, alias = address.rpartition("/")
    times = defaultdict(list)
    with Elasticsearch(url, request_timeout=FILL_TIMEOUT_S) as client:
        for group, names in groups.items():
            for name in islice(cycle(names), requests):
                query = {"term": {"celebrity": person_id(name)}}
                started_s = time.perf_counter()
                client.search(index=alias, query=query, sort=[{"published_us": "desc"}], size=10)
                times[f"{PLAIN_QUERY}, {group}"].append(1000 * (time.perf_counter() - started_s))
    return times
