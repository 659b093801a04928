"""Search on whole texts: `python -m benchmarks.known_items [--errors] [--keep DIR] [--server URL/NAME]`.

Runs the scorer of the benchmark data, which makes queries from the stories' own words and asks the web application.
Exits with status 1 if a result misses its floor.
"""

import argparse
import re
import runpy
import subprocess
import sys
from contextlib import chdir, closing
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory

from aggregator.utils.wordlists import read_list
from benchmarks import labelled
from benchmarks.results import Results

WATCHED_PEOPLE = Path(__file__).parent / "watched_people.txt"


def run_scorer(scorer_file: Path, *more_arguments: str) -> Results:
    """Pass the command's arguments on to the scorer, and return each share of right answers."""
    command = [sys.executable, str(scorer_file), *sys.argv[1:], *more_arguments]
    scorer = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    details, _, summary = scorer.stdout.rstrip().rpartition("\n")
    print(details)
    scores = re.findall(r"(\w+) (\d+)/(\d+)", summary)
    if scorer.returncode or not scores:
        sys.exit(f"{summary}\nThe scorer gave no result.")
    results = Results()
    for name, right, tried in scores:
        results.record(f"{name} {right} of {tried}", **{name: int(right) / int(tried)})
    return results


def count_on_topic(scorer_file: Path, project: Path) -> int:
    """Count the right matches of watches such as "NAME lawsuit", by the scorer's rule but for a fixed list of people.

    The scorer chooses its people by the program's tags. Its own count therefore changes with those tags, even if each
    watch finds the same stories.
    """
    scorer = runpy.run_path(str(scorer_file))
    count = 0
    with chdir(project):
        backend = scorer["Backend"]("embedded:var/index")
        with closing(backend.news):
            for name, (word, pattern) in product(read_list(WATCHED_PEOPLE), scorer["GRAVE"].items()):
                ids, _ = backend.watched(f"{name.lower()} {word}")
                for story in backend.context.index.get(sorted(ids)):
                    if re.search(rf"\b({pattern})", f"{story.title} {story.body}", re.IGNORECASE):
                        count += 1
    return count


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep the project here, for the next run")
    options, _ = parser.parse_known_args()
    scorer_file = labelled.locate("known-items", "evaluate.py")
    with TemporaryDirectory() as temporary:
        folder = options.keep or Path(temporary)
        results = run_scorer(scorer_file, "--keep", str(folder))
        count = count_on_topic(scorer_file, folder / "project")
    results.record(f"on_topic for the people in {WATCHED_PEOPLE.name}: {count} right", on_topic_right=count)
    results.check_floors("known_items")


if __name__ == "__main__":
    main()
