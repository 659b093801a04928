"""Writers for concurrency tests: `python -m tests.support.index_writers ACTION ADDRESS NAME`."""

import os
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from itertools import count
from tempfile import TemporaryFile

from aggregator.index import open_index
from tests.support.forked import ROOT, ForkedProcess
from tests.support.stories import make_story, make_wire_story
from tests.support.waiting import WAIT_LIMIT_S

WRITER_NAMES = ("ann", "bo", "cy")
STORIES_PER_WRITER = 60
RACE_ROUNDS = 40


def write_stories(address: str, name: str) -> int:
    """Store stories in small batches and return their number. All writers share the texts and half of the ids.

    Each writer's fetches are a little later than those of the writer before it.
    """
    delay = WRITER_NAMES.index(name) / 100
    stories = [
        make_wire_story(
            f"shared-{n}" if n % 2 else f"{name}-{n}", f"text{n}of", at=n + delay, title=f"Zora {n}", byline=name
        )
        for n in range(STORIES_PER_WRITER)
    ]
    with closing(open_index(address)) as index:
        return sum(len(index.put(stories[start : start + 6])) for start in range(0, len(stories), 6))


def race_for_entries(address: str, name: str) -> int:
    """Try to create the same entries as the other writers, and return how many this writer created."""
    with closing(open_index(address)) as index:
        entries = [index.put_entry("race", f"{n:03}", {"by": name, "round": n}, None) for n in range(RACE_ROUNDS)]
    return sum(entry is not None for entry in entries)


def write_until_killed(address: str, name: str) -> None:
    """Store stories forever, and print the id of each as soon as it is acknowledged."""
    index = open_index(address)
    for n in count():
        index.put([make_story(f"{name}-{n}", "Zora Quill", f"number {n} " * 100)])
        print(f"{name}-{n}", flush=True)  # noqa: T201  the test reads it
        if n % 7 == 6:
            index.refresh()


def run_in_threads(action, address: str) -> list[int]:
    """Run the action for all writers at once, each in a thread, and return the results."""
    with ThreadPoolExecutor(len(WRITER_NAMES)) as pool:
        return list(pool.map(lambda name: action(address, name), WRITER_NAMES))


def run_in_processes(action, address: str) -> list[int]:
    """Run the action for all writers at once, each in a process, and return the results."""
    with ExitStack() as stack:
        outputs = [stack.enter_context(TemporaryFile()) for _ in WRITER_NAMES]
        processes = []
        for name, output in zip(WRITER_NAMES, outputs, strict=True):
            arguments = [action.__name__, address, name]
            processes.append(ForkedProcess(arguments, ROOT, os.environ, output, sys.__stderr__, program=__name__))
            stack.callback(processes[-1].kill)
        assert [process.wait(timeout=WAIT_LIMIT_S) for process in processes] == [0] * len(WRITER_NAMES)
        return [int(os.pread(output.fileno(), 100, 0)) for output in outputs]


if __name__ == "__main__":
    action_name, *arguments = sys.argv[1:]
    print(globals()[action_name](*arguments))  # noqa: T201  the test reads it
