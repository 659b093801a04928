"""Runs the property tests of the parsers on new examples: `python -m tests.fuzz [SECONDS]`.

Each run prints its seed. `pytest tests/test_parsers.py --hypothesis-seed=SEED` repeats it.
"""

import os
import subprocess
import sys
import time
from itertools import count

from tests.support.fuzzing import EXAMPLES_VARIABLE

EXAMPLES_PER_RUN = 2_000
FILES = ("tests/test_parsers.py",)


def main(seconds: float) -> int:
    """Run the tests with one seed after another, until the time is up or an example fails."""
    deadline = time.monotonic() + seconds
    for seed in count(int(time.time())):
        print(f"seed {seed}", flush=True)  # noqa: T201
        command = [sys.executable, "-m", "pytest", "-q", "-x", f"--hypothesis-seed={seed}", "--timeout=0", *FILES]
        status = subprocess.run(command, env={**os.environ, EXAMPLES_VARIABLE: str(EXAMPLES_PER_RUN)}).returncode
        if status or time.monotonic() > deadline:
            return status
    return 0


if __name__ == "__main__":
    sys.exit(main(float(sys.argv[1]) if len(sys.argv) > 1 else 60.0))
