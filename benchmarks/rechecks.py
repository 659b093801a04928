"""Which pages that were fetched twice are shown as edited: `python -m benchmarks.rechecks [FOLDER]`."""

import argparse
import json
import lzma
from collections import Counter
from datetime import UTC, datetime, timedelta
from pathlib import Path

import settings
from aggregator.config import Config
from aggregator.drops import Drop
from aggregator.model import Page
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.revisions.marks import story_marks
from aggregator.revisions.merge import merge_story
from benchmarks import labelled
from benchmarks.results import Results


def is_marked(pipeline: ReadPipeline, url: str, first: bytes, second: bytes) -> bool:
    """Whether the second page gives the story a new mark, or an announced update. Raises Drop."""
    now = datetime.now(UTC)
    before = merge_story(None, pipeline.read(Page(url, first, "paper", now - timedelta(hours=1))).story)
    after = merge_story(before, pipeline.read(Page(url, second, "paper", now)).story)
    is_updated = any(edit.kind == "updated" and not edit.is_minor for edit in after.edits)
    return is_updated or not set(story_marks(after)).issubset(story_marks(before))


def main() -> None:
    """Print the wrong pairs and both scores. Exit with status 1 if one misses its floor."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", nargs="?", type=Path, help="has pairs.jsonl and pages/")
    folder = parser.parse_args().folder or labelled.locate("rechecks")
    pipeline = ReadPipeline.of(Config.load({name: value for name, value in vars(settings).items() if name.isupper()}))
    totals, marks = Counter[str](), Counter[str]()
    for pair in map(json.loads, (folder / "pairs.jsonl").read_text(encoding="utf-8").splitlines()):
        pages = lzma.decompress((folder / "pages" / f"{pair['id']}.xz").read_bytes())
        size_bytes, label = pair["first"]["bytes"], pair["label"]
        try:
            has_mark = is_marked(pipeline, pair["url"], pages[:size_bytes], pages[size_bytes:])
        except Drop as drop:
            print(f"dropped: {drop}")
            continue
        totals[label] += 1
        marks[label] += has_mark
        if has_mark != (label == "edited"):
            print(f"{'false' if has_mark else 'missing'} mark: {pair['url']}")
    results = Results()
    results.record(f"edited: {marks['edited']} of {totals['edited']} marked", marked_edits=marks["edited"])
    results.record(f"unchanged: {marks['same']} of {totals['same']} marked", false_marks=marks["same"])
    results.check_floors("rechecks")


if __name__ == "__main__":
    main()
