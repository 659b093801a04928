"""An index and an archive with something to report for each metric."""

from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from aggregator.index import Index, open_index
from aggregator.operations.health import Incident, incident
from aggregator.operations.metrics import MetricsExporter
from aggregator.pipeline.archive.runs import QUARANTINE, ArchiveWriter
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.history import CallStats, PipelineTimings, record_run
from tests.support.archive_runs import make_numbered_page
from tests.support.newsroom import NOON, make_full_story


@contextmanager
def open_index_with_crawl_stats(folder: Path) -> Iterator[Index]:
    """Open an index in *folder* with one story, two incidents and the statistics of a crawl."""
    index = open_index(f"embedded:{folder / 'index'}")
    counts = CrawlCounts(
        discovered=9, fetched=5, new=2, dropped=Counter(listing=3), failed=Counter({"robots": 4, "tls": 1})
    )
    timings = PipelineTimings({"read": CallStats(5, 2.5)}, {"put": CallStats(2, 0.2, 1)})
    record_run(
        index, {"quaystreet": counts, "odd": CrawlCounts(discovery_failed=Counter({"http 404": 1}))}, timings, NOON
    )
    incident.save_incident(index, None, Incident("odd", "unreachable", "http 404", NOON, NOON))
    incident.save_incident(index, None, Incident("odd", "silence", "no story", NOON, NOON, healed=NOON))
    index.put([make_full_story()])
    index.refresh()
    yield index
    index.close()


def make_exporter(index: Index, folder: Path) -> MetricsExporter:
    """Return an exporter for the index and for an archive in *folder* with one quarantined page."""
    writer = ArchiveWriter(folder / "archive", QUARANTINE)
    writer.write(make_numbered_page(1), "failed")
    writer.close(is_done=False)
    return MetricsExporter(index, folder / "archive")
