"""How well story URLs are distinguished from other URLs: `python -m benchmarks.addresses [--show]`."""

import argparse
import csv
import sys
from pathlib import Path

from aggregator.text.urls import is_listing_like, is_story_like
from benchmarks import labelled
from benchmarks.results import Results

OTHER_URLS_FILE = Path(__file__).with_name("other_addresses.tsv")


def story_urls() -> tuple[str, ...]:
    """URLs of real stories, from the labelled data."""
    return _read_urls(labelled.folder("..", "story_urls.tsv"))


def others() -> tuple[str, ...]:
    """URLs of listings, tag pages, galleries, shops and the like."""
    return _read_urls(OTHER_URLS_FILE)


def refused(urls: tuple[str, ...]) -> tuple[str, ...]:
    """The URLs that a spider would not follow from a listing or a sitemap."""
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
    stories, non_stories = story_urls(), others()
    missed, accepted = refused(stories), tuple(url for url in non_stories if url not in refused(non_stories))
    results.tell(
        f"stories: {len(stories) - len(missed)} of {len(stories)} accepted", accepted=1 - len(missed) / len(stories)
    )
    results.tell(
        f"others: {len(non_stories) - len(accepted)} of {len(non_stories)} refused",
        refused=1 - len(accepted) / len(non_stories),
    )
    if show:
        print(*(f"refused: {url}" for url in missed), *(f"accepted: {url}" for url in accepted), sep="\n")
    if failures := results.fallen("addresses"):
        sys.exit("\n".join(failures))


if __name__ == "__main__":
    main()
