"""Runs a version's web application in its project, so it uses only names that every version has.

For each line of paths on standard input, it prints their mean CPU time in milliseconds, each with an empty cache.
"""

import gc
import sys
import time
from functools import partial
from statistics import mean

from fastapi.testclient import TestClient

from aggregator.config import Config
from aggregator.index import open_configured_index
from aggregator.people import load
from aggregator.utils.days import Clock
from aggregator.web.app import create_app
from aggregator.web.context import AppContext

GC_THRESHOLD = 20_000  # as in a server


def main() -> None:
    """Answer the lines until the input ends."""
    config = Config.load()
    index = open_configured_index(config)
    app = create_app(AppContext(config, index, load(config.people_file), partial(Clock.of, config.timezone)))
    visitors = app.state.reloader.load_for_visitors()
    visitors.prepare()
    gc.freeze()
    gc.set_threshold(GC_THRESHOLD)

    def measure_ms(path: str) -> float:
        visitors.cache.clear()
        started_s = time.process_time()
        client.get(path).raise_for_status()
        return 1000 * (time.process_time() - started_s)

    with TestClient(app) as client:
        for line in sys.stdin:
            print(mean(map(measure_ms, line.split())), flush=True)
    index.close()


if __name__ == "__main__":
    main()
