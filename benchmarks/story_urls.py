"""How well story URLs are distinguished from other URLs: `python -m benchmarks.story_urls [--show]`."""

import argparse
import csv
from pathlib import Path

from aggregator.utils.urls import is_listing_like, is_story_like
from benchmarks import labelled
from benchmarks.results import Results

NON_STORY_URLS_FILE = Path(__file__).with_name("non_story_urls.tsv")


def read_story_urls() -> tuple[str, ...]:
    """Return the URLs of real stories, from the labelled data."""
    return _read_urls(labelled.locate("..", "story_urls.tsv"))


def read_non_story_urls() -> tuple[str, ...]:
    """Return the URLs of listings, tag pages, galleries, shops and the like."""
    return _read_urls(NON_STORY_URLS_FILE)


def find_rejected(urls: tuple[str, ...]) -> tuple[str, ...]:
    """Return the URLs that a spider would not follow from a listing or a sitemap."""
    return tuple(url for url in urls if is_listing_like(url) or not is_story_like(url))


def _read_urls(file: Path) -> tuple[str, ...]:
    lines = (line for line in file.read_text(encoding="utf-8").splitlines() if not line.startswith("#"))
    return tuple(row["address"] for row in csv.DictReader(lines, delimiter="\t", quoting=csv.QUOTE_NONE))


def main() -> None:
    """Print both scores. Exit with status 1 if one is below its floor."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--show", action="store_true", help="list the misclassified URLs")
    show = parser.parse_args().show
    results = Results()
    stories, non_stories = read_story_urls(), read_non_story_urls()
    missed, accepted = (
        find_rejected(stories),
        tuple(url for url in non_stories if url not in find_rejected(non_stories)),
    )
    results.record(
        f"stories: {len(stories) - len(missed)} of {len(stories)} accepted", accepted=1 - len(missed) / len(stories)
    )
    results.record(
        f"other pages: {len(non_stories) - len(accepted)} of {len(non_stories)} rejected",
        refused=1 - len(accepted) / len(non_stories),
    )
    if show:
        print(*(f"rejected: {url}" for url in missed), *(f"accepted: {url}" for url in accepted), sep="\n")
    results.check_floors("story_urls")


if __name__ == "__main__":
    main()
