"""What people type, on real news: `python -m benchmarks.searches [--errors] [--keep DIR]`.

Runs `benchmarks.scorers.search` on the labelled data. That loads four sets of stories into projects and asks their API,
and needs libfaketime. Exits with status 1 if a result misses its floor.
"""

from benchmarks import labelled
from benchmarks.results import Results
from benchmarks.scorers.search import build_parser, score_files


def main() -> None:
    """Run the scorer, and compare its result with the floors."""
    options = build_parser(__doc__, requires_files=False).parse_args()
    options.stories = options.stories or labelled.locate("searches", "stories.jsonl.gz")
    options.searches = options.searches or labelled.locate("searches", "searches.jsonl")
    Results(score_files(options)).check_floors("searches")


if __name__ == "__main__":
    main()
