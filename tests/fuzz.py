"""Runs all property tests on new examples: `python -m tests.fuzz [SECONDS [PYTEST_ARGUMENT ...]]`.

Each round prints the command that repeats it. A round that has started is finished, however long it takes.
"""

import os
import shlex
import subprocess
import sys
import time
from itertools import count

from tests.support.fuzzing import EXAMPLES_VARIABLE

EXAMPLES_PER_RUN = 2_000  # for the parsers; the other tests keep their numbers


def main(seconds: float, *arguments: str) -> int:
    """Run the tests with one seed after another, until the time is up or an example fails."""
    deadline = time.monotonic() + seconds
    for seed in count(int(time.time())):
        command = [
            sys.executable,
            "-m",
            "pytest",
            "-qx",
            "-m",
            "hypothesis",
            f"--hypothesis-seed={seed}",
            "--timeout=0",
        ]
        command += arguments
        print(f"{EXAMPLES_VARIABLE}={EXAMPLES_PER_RUN} {shlex.join(command)}", flush=True)  # noqa: T201
        status = subprocess.run(command, env={**os.environ, EXAMPLES_VARIABLE: str(EXAMPLES_PER_RUN)}).returncode
        if status or time.monotonic() > deadline:
            return status
    return 0


if __name__ == "__main__":
    sys.exit(main(float(sys.argv[1]) if len(sys.argv) > 1 else 60.0, *sys.argv[2:]))
