"""Topics and digests in five other languages than English: `python -m benchmarks.other_languages [--details]`.

Runs the scorer of the benchmark data. Exits with status 1 if a result misses its floor.
"""

import argparse
import ast
import subprocess
from pathlib import Path

from benchmarks import labelled
from benchmarks.results import Results

ROOT = Path(__file__).parent.parent


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--details", action="store_true", help="print each topic and digest")
    arguments = ["-v"] if parser.parse_args().details else []
    command = ["bash", str(labelled.locate("other-languages", "run.sh").resolve()), *arguments]
    scorer = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True, cwd=ROOT)
    details, _, total = scorer.stdout.strip().rpartition("\n")
    print(details)
    counts = {"false": 0} | ast.literal_eval(total[total.index("{") :])  # the scorer omits it if there is none
    results = Results()
    results.record(total, **counts)
    results.check_floors("other_languages")


if __name__ == "__main__":
    main()
