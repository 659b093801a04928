"""Importing this module loads everything that the read stages share.

Only a process from which workers are forked imports it. They share its memory and start at once. The gazetteer alone
would cost each of them 0.2 s and 50 MiB.
"""

import gc
from contextlib import suppress

from aggregator.config import Config, project
from aggregator.utils.imports import fast_imports

GC_THRESHOLD = 20_000  # new objects between two collections; with Python's 700, reading takes 1.5 % longer


def _preload() -> None:
    config = Config.load()
    for path in config.read_stages:
        stage_class = project.load(path, "READ_STAGES")
        stage_class.prepare(config)
    from aggregator.pipeline.workers.warm_up import warm_up  # imports are faster while the collector is paused

    warm_up()


with fast_imports(), suppress(Exception):  # a worker reports the same error when it starts
    _preload()
gc.set_threshold(GC_THRESHOLD, 20, 20)
