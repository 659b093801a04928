"""How much a file of 2,000 synonyms slows down the searches of a running server: `python -m benchmarks.synonyms`.

Two applications share an embedded index of invented stories (`benchmarks/corpus.py`), and only one has the file. Both
get the same requests in turns, with a key. Each round gives the ratio of their CPU times, and the figure is the median.

The floor is for the corpus's usual queries, of which few have a listed word. A search for a listed word looks for
further words and finds more, so its ratio is only printed.
"""

import argparse
import random
import tempfile
import time
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path
from statistics import median
from string import ascii_lowercase
from zoneinfo import ZoneInfo

from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.search.words.own_synonyms import NO_SYNONYMS, load_synonyms
from aggregator.utils.days import Clock
from aggregator.web.app import create_app
from aggregator.web.context import AppContext
from aggregator.web.requests import api_keys
from benchmarks.corpus import Corpus, fill, time_of
from benchmarks.results import Results, format_spread

LINES = 2_000
QUERIES = 60  # in each round
LISTED_WORDS = 20  # of the corpus; the other lines have words that no story has


def write_file(path: Path, listed_words: Sequence[str]) -> None:
    """Write LINES lines of three expressions. The first lines join words of the corpus."""
    rng = random.Random(1)

    def invent_word() -> str:
        return "".join(rng.choices(ascii_lowercase, k=9))

    lines = [f"{word}, {rng.choice(listed_words)}, {invent_word()} {invent_word()}" for word in listed_words]
    while len(lines) < LINES:
        separator = rng.choice((",", " =>"))
        lines.append(f"{invent_word()}{separator} {invent_word()}, {invent_word()} {invent_word()}")
    path.write_text("\n".join(lines), encoding="utf-8")


def measure_ratio(without_file: TestClient, with_file: TestClient, queries: Sequence[str]) -> float:
    """Return the CPU time with the file, divided by that without. Each goes first for half of the queries."""
    clients = [without_file, with_file]
    cpu_s = dict.fromkeys(clients, 0.0)
    for query in queries:
        clients.reverse()
        for client in clients:
            started_s = time.process_time()
            client.get("/api/v1/search", params={"q": query}).raise_for_status()
            cpu_s[client] += time.process_time() - started_s
    return cpu_s[with_file] / cpu_s[without_file]


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--stories", type=int, default=2_000)
    parser.add_argument("--rounds", type=int, default=7)
    options = parser.parse_args()
    corpus, results = Corpus(), Results()
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    clock, gazetteer = Clock(ZoneInfo("UTC"), time_of(options.stories)), corpus.gazetteer()
    words = [query.text.split()[0] for query in corpus.queries(1_000, options.rounds) if query.kind == "words"]
    listed_words = list(dict.fromkeys(words))[:LISTED_WORDS]

    with tempfile.TemporaryDirectory() as folder:
        path, address = Path(folder) / "synonyms.txt", f"embedded:{folder}/index"
        write_file(path, listed_words)
        fill(address, options.stories)
        started_s = time.process_time()
        synonyms = load_synonyms(path)
        results.record(f"reading {LINES:,} lines once: {time.process_time() - started_s:.2f} s of CPU time")

        with closing(open_index(address)) as index:
            headers = {"Authorization": f"Bearer {api_keys.add(index, 'reader', (), clock.now.date())}"}
            without_file, with_file = (
                TestClient(create_app(AppContext(config, index, gazetteer, lambda: clock, given_synonyms=given)))
                for given in (NO_SYNONYMS, synonyms)
            )
            without_file.headers.update(headers)
            with_file.headers.update(headers)
            measure_ratio(without_file, with_file, [query.text for query in corpus.queries(QUERIES, options.rounds)])
            rounds = [[query.text for query in corpus.queries(QUERIES, turn)] for turn in range(options.rounds)]
            usual = [measure_ratio(without_file, with_file, queries) for queries in rounds]
            listed = [measure_ratio(without_file, with_file, listed_words) for _ in rounds]

    results.record(f"usual queries take {format_spread(usual)} times as long", slowdown=median(usual))
    results.record(f"a listed word takes {format_spread(listed)} times as long")
    results.check_floors("synonyms")


if __name__ == "__main__":
    main()
