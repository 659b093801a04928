"""An index with accounts of crawls in it, and its numbers."""

from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

import pytest
from prometheus_client.parser import text_string_to_metric_families

from aggregator.archive.runs import QUARANTINE, ArchiveWriter
from aggregator.index import Index, open_index
from aggregator.operations.crawl_counts import CrawlCounts
from aggregator.operations.crawl_history import CallStats, PipelineTimings, record_run
from aggregator.operations.health import Incident, incident
from aggregator.operations.metrics import MetricsExporter
from tests.archive.test_runs import page
from tests.newsroom import NOON, story

Numbers = Mapping[tuple[str, ...], float]


@contextmanager
def counted(folder: Path) -> Iterator[Index]:
    """An index in the folder, with accounts of crawls in it."""
    opened = open_index(f"embedded:{folder / 'index'}")
    tally = CrawlCounts(
        discovered=9, fetched=5, new=2, dropped=Counter(listing=3), failed=Counter({"robots": 4, "tls": 1})
    )
    line = PipelineTimings({"read": CallStats(5, 2.5)}, {"put": CallStats(2, 0.2, 1)})
    record_run(opened, {"quaystreet": tally, "odd": CrawlCounts(discovery_failed=Counter({"http 404": 1}))}, line, NOON)
    incident.save_incident(opened, None, Incident("odd", "unreachable", "http 404", NOON, NOON))
    incident.save_incident(opened, None, Incident("odd", "silence", "no story", NOON, NOON, healed=NOON))
    opened.put([story()])
    opened.refresh()
    yield opened
    opened.close()


def exposition(index: Index, folder: Path) -> MetricsExporter:
    """The numbers of the index, and of an archive in the folder with one page in quarantine."""
    kept = ArchiveWriter(folder / "archive", QUARANTINE)
    kept.write(page(1), "failed")
    kept.close(is_done=False)
    return MetricsExporter(index, folder / "archive")


@pytest.fixture
def index(tmp_path: Path) -> Iterator[Index]:
    with counted(tmp_path) as opened:
        yield opened


@pytest.fixture
def exposed(index: Index, tmp_path: Path) -> MetricsExporter:
    return exposition(index, tmp_path)


def numbers(text: bytes) -> Numbers:
    """By name and values of labels, these by the names of the labels."""
    families = text_string_to_metric_families(text.decode())
    return {
        (one.name, *(one.labels[label] for label in sorted(one.labels))): one.value
        for family in families
        for one in family.samples
    }
