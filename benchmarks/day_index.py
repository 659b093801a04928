"""Fills an index with three weeks of whole stories, 2,000 a day, for `benchmarks.day`.

Ten days of one tabloid are analysed and grouped once, and then stored twenty times. Each repetition has its own events
and threads, and its own spelling of the rare terms in the profiles. Texts, people and common terms stay the same.
"""

import gzip
import json
import sys
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from typing import Any

from aggregator.clusters import commonness
from aggregator.config import Config
from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Everything
from aggregator.model import Profile, Story
from aggregator.operations.importing.importer import parse_story
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from benchmarks import labelled

DIFFERENT_STORIES = 2_100  # the later ones of the set are left for crawls
REPETITIONS = 20
PERIOD = timedelta(days=10.5)  # of each repetition; half of them are in each of two periods
MIN_STORIES_OF_LAST_DAY = 800
SITES = 50
BATCH_SIZE = 300


def ensure_filled(index: Index) -> None:
    """Fill an empty index. Exits if it has other stories, or if its stories are no longer recent."""
    if not index.sites():
        fill(index, group_stories())
    now = datetime.now(UTC)
    (last_day,) = index.timeline(Everything(), [now - timedelta(days=1), now])
    if index.counts().stories < DIFFERENT_STORIES * REPETITIONS or last_day < MIN_STORIES_OF_LAST_DAY:
        sys.exit("--index was not filled by this benchmark in the last 12 hours; delete it, or choose a new one")


def read_records() -> list[Mapping[str, Any]]:
    """The tabloid's stories, oldest first."""
    with gzip.open(labelled.locate("tabloid", "stories.jsonl.gz"), "rt") as lines:
        return sorted(map(json.loads, lines), key=lambda record: record["published"])


def group_stories() -> list[Story]:
    """The different stories with their events and threads, spread over the period that ends now."""
    pipeline, start = ReadPipeline.of(Config.load()), datetime.now(UTC) - PERIOD
    stories = []
    for number, record in enumerate(read_records()[:DIFFERENT_STORIES]):
        at = start + PERIOD * number / DIFFERENT_STORIES
        story = pipeline.analyse(parse_story(record, "", at))  # at its real date, by which ages identify people
        stories.append(replace(story, published=at))
    with tempfile.TemporaryDirectory() as folder, closing(open_index(f"embedded:{folder}")) as index:
        index.put(stories)
        index.cluster_pending()
        return list(filter(None, index.get([story.id for story in stories])))


def fill(index: Index, stories: Sequence[Story]) -> None:
    """Store the repetitions of the result of `group_stories`."""
    index.put_entry("threads", "threads", {}, None)  # or the threads would be built again
    for repetition in range(REPETITIONS):
        for start in range(0, len(stories), BATCH_SIZE):
            index.load([_repeat(story, repetition) for story in stories[start : start + BATCH_SIZE]])
    index.refresh()


def _repeat(story: Story, repetition: int) -> Story:
    def rename(id: str) -> str:
        return sha256(f"{repetition} {id}".encode()).hexdigest()[: len(id)]

    at = story.time - PERIOD * (repetition % 2) - timedelta(minutes=repetition)
    site = f"outlet{int(rename(story.id), 16) % SITES}"
    url = f"https://{site}.example/{rename(story.id)}"
    return replace(
        story,
        id=rename(story.id),
        url=url,
        canonical_url=url,
        site=site,
        published=at,
        first_seen=at,
        fetched=at,
        revised=at,
        cluster=rename(story.event_id),
        thread=story.thread and rename(story.thread),
        duplicate_of=story.duplicate_of and rename(story.duplicate_of),
        profile=story.profile and _respell(story.profile, str(repetition or "")),
    )


def _respell(profile: Profile, prefix: str) -> Profile:
    def respell(terms: Iterable[str]) -> tuple[str, ...]:
        return tuple(term if term in commonness.table() or term in profile.people else prefix + term for term in terms)

    weights = dict(zip(respell(profile.terms), profile.terms.values(), strict=True))
    return replace(profile, terms=weights, names=respell(profile.names), lookup=respell(profile.lookup))
