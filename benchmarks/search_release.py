"""Search time and index size beside an earlier release: `python -m benchmarks.search_release CHECKOUT FOLDER`.

CHECKOUT is that release, with its `.venv`. Each version loads the same invented stories into indexes of its own, which
are named after FOLDER and used again by later runs. Then the versions take turns at the queries of `search_speed`.
Exits with status 1 if a result misses its floor.
"""

import argparse
import json
import subprocess
import sys
from pathlib import Path
from statistics import median

from benchmarks.results import Results
from tests.elasticsearch_server.session import server

TURNS = 3
# Runs in both checkouts, so it uses only what the release has.
_TURN = """
import json, sys
from benchmarks import corpus, search_speed as speed
address, stories, queries = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
corpus.fill(address, stories)
index, invented = speed.open_index(address, timeout_s=120), corpus.Corpus()
searcher = speed.make_searcher(index, invented)
for turn in (1, 0):  # the first warms the caches
    times = speed.time_queries(invented.queries(queries, turn), lambda query: searcher.find(speed.make_request(query)))
p95s = {kind: speed.p95(values) for kind, values in (times | {"all": speed.flatten(times)}).items()}
print(json.dumps({"p95_ms": p95s, "size_bytes": index.counts().size_bytes}))
index.close()
"""


def run_turn(checkout: Path, address: str, stories: int, queries: int) -> dict[str, float]:
    """Return the size of the index, and the p95 in ms of each kind of query and of "all"."""
    command = [str(checkout / ".venv/bin/python"), "-c", _TURN, address, str(stories), str(queries)]
    figures = json.loads(subprocess.run(command, cwd=checkout, stdout=subprocess.PIPE, check=True).stdout)
    return {"size_bytes": figures["size_bytes"], **figures["p95_ms"]}


def compare(results: Results, backend: str, addresses: dict[Path, str], stories: int, queries: int) -> None:
    """addresses: by checkout, the release first."""
    turns = [[run_turn(*pair, stories, queries) for pair in addresses.items()] for _ in range(TURNS)]
    old, new = ({name: median(turn[side][name] for turn in turns) for name in turns[0][side]} for side in (0, 1))
    for name in old:
        print(f"  {name:14s} {old[name]:14,.1f} {new[name]:14,.1f}", file=sys.stderr)
    time_ratio, size_ratio = new["all"] / old["all"], new["size_bytes"] / old["size_bytes"]
    figures = {f"{backend}_p95_ratio": time_ratio, f"{backend}_size_ratio": size_ratio}
    results.record(f"{backend}: p95 {time_ratio:.2f} and size {size_ratio:.2f} times the release's", **figures)


def main() -> None:
    """Compare both backends, and the results with the floors."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("checkout", type=Path)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--stories", type=int, default=100_000)
    parser.add_argument("--queries", type=int, default=360)
    options = parser.parse_args()
    folder = options.folder.resolve()
    checkouts = {options.checkout.resolve(): "release", Path(__file__).parent.parent: "current"}
    results = Results()
    with server(lasting=True) as url:
        for backend, prefix in (("embedded", f"embedded:{folder}/"), ("elasticsearch", f"{url}/{folder.name}-")):
            addresses = {checkout: prefix + name for checkout, name in checkouts.items()}
            compare(results, backend, addresses, options.stories, options.queries)
    results.check_floors("search_release")


if __name__ == "__main__":
    main()
