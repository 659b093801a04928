"""Quality and cost of threads and happenings: `python -m benchmarks.threads [--year]`.

Runs the scorers that come with the labelled newsroom and headlines, and compares the CPU time of threading with that of
grouping the same stories into events. Exits with status 1 if a result misses its floor.
"""

import argparse
import gzip
import json
import os
import shlex
import shutil
import sys
import time
import tracemalloc
from collections.abc import Iterator, Sequence
from contextlib import closing
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory

from aggregator.clusters import ClusterInput, assign_events, profile
from aggregator.clusters.dedupe.assignments import StoryLabels
from aggregator.clusters.threads.grouper import ThreadGrouper
from aggregator.clusters.threads.similarity import ThreadStory
from aggregator.happenings.labels import label_happenings
from aggregator.index import open_index
from aggregator.model import Story
from aggregator.people import Tagger, load
from benchmarks import labelled
from benchmarks.results import Results

NEWSROOM_SPAN = timedelta(weeks=8)
ROUNDS_IN_A_YEAR = 7
MORE_JUDGMENTS = Path(__file__).with_name("question_judgments.jsonl")


def score_threads(results: Results) -> None:
    """Run the scorer of threads. Its last line has the figures as NAME VALUE."""
    report = labelled.run_scorer(labelled.locate("newsroom", "evaluate.py"))
    words = report.splitlines()[-1].split()
    results.record(report, **{name: float(value) for name, value in zip(words[::2], words[1::2], strict=True)})


def write_labels(folder: Path) -> None:
    """Copy the labels of the happenings, and add our judgments of the results that they lack."""
    for name in ("groups.json", "kinds.jsonl"):
        shutil.copyfile(labelled.locate("happenings", name), folder / name)
    added = {row["qid"]: row["judgments"] for row in map(json.loads, MORE_JUDGMENTS.read_bytes().splitlines())}
    questions = map(json.loads, labelled.locate("happenings", "questions.jsonl").read_bytes().splitlines())
    labelled.write_jsonl(
        folder / "questions.jsonl",
        (row | {"judgments": added.get(row["qid"], {}) | row["judgments"]} for row in questions),
    )


def score_happenings(results: Results) -> None:
    """Run the scorer of happenings. Its last line is "questions NDCG kinds P R F1 core P R F1"."""
    with TemporaryDirectory() as folder:
        write_labels(Path(folder))
        report = labelled.run_scorer(labelled.locate("happenings", "evaluate.py"), "--labels", folder)
    words = report.splitlines()[-1].split()
    results.record(report, questions=float(words[1]), core_p=float(words[-3]), core_f1=float(words[-1]))


def read_stories() -> Iterator[Story]:
    """Yield the stories of the newsroom, tagged and labelled."""
    tagger = Tagger(load())
    with gzip.open(labelled.locate("newsroom", "stories.jsonl.gz"), "rt", encoding="utf-8") as lines:
        for row in map(json.loads, lines):
            published = datetime.fromisoformat(row["published"])
            story = Story(
                row["id"], row["url"], row["url"], row["site"], published, published, row["title"], published=published
            )
            story = replace(story, body=row["text"], people=tagger.tag(row["title"], row["text"]).people)
            yield label_happenings(replace(story, profile=profile(story.title, story.body, story.people)))


def measure_cost(results: Results, stories: Sequence[Story]) -> None:
    """Compare the CPU time per story of threading with that of grouping into events."""
    profiled = [(story, story.profile) for story in stories if story.profile]
    started_s = time.process_time()
    events = assign_events(ClusterInput(story.id, terms, story.published) for story, terms in profiled)
    grouped_s = time.process_time()
    grouper = ThreadGrouper()
    for story, terms in profiled:
        about = StoryLabels.from_story(story).about
        thread_story = ThreadStory.build(story.id, story.first_seen, terms, about, story.happenings)
        grouper.load(story.id, events[story.id], None, thread_story)
        grouper.link(story.id)
        grouper.collect_changes()
    threads_ms = (time.process_time() - grouped_s) * 1000 / len(profiled)
    events_ms = (grouped_s - started_s) * 1000 / len(profiled)
    ratio = threads_ms / events_ms
    results.record(f"threading: {threads_ms:.2f} ms per story, {ratio:.2f} x grouping into events", cost_ratio=ratio)


def measure_memory(results: Results, stories: Sequence[Story]) -> None:
    """Report the peak memory of clustering in each repetition of the newsroom's stories, over a year."""
    peaks_mib = []
    with TemporaryDirectory() as folder, closing(open_index(f"embedded:{folder}")) as index:
        for number in range(ROUNDS_IN_A_YEAR):
            index.put([_shift_story(story, number) for story in stories])
            tracemalloc.start()
            index.cluster_pending()
            peaks_mib.append(tracemalloc.get_traced_memory()[1] / 2**20)
            tracemalloc.stop()
    growth = peaks_mib[-1] / peaks_mib[1]
    results.record(
        f"peak MiB in each eight weeks: {', '.join(f'{mib:.0f}' for mib in peaks_mib)}", memory_growth=growth
    )


def _shift_story(story: Story, number: int) -> Story:
    published, url = story.first_seen + number * NEWSROOM_SPAN, f"{story.url}?{number}"
    return replace(
        story,
        id=f"{story.id}{number}",
        url=url,
        canonical_url=url,
        fetched=published,
        first_seen=published,
        published=published,
    )


def main() -> None:
    """Print the figures, and the floors that they miss."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--year", action="store_true", help="also measure the memory over a year of stories")
    options = parser.parse_args()
    results, stories = Results(), list(read_stories())
    measure_cost(results, stories)
    if options.year:
        measure_memory(results, stories)
    os.environ["AGG"] = shlex.join((sys.executable, "-m", "aggregator"))  # the scorers use the command line
    score_threads(results)
    score_happenings(results)
    results.check_floors("threads")


if __name__ == "__main__":
    main()
