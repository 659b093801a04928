"""How fast `archive import` skips the records of other sites: `python -m benchmarks.archives [--megabytes N]`.

The file has the layout of CC-NEWS: a request and a response for each page, every record compressed on its own. Its
pages are the real ones of the extraction benchmark, at invented URLs on 5,000 hosts. It is matched against all
shipped sites. Each reading is followed by one that only decompresses the file, because the machine's speed drifts.
"""

import argparse
import gzip
import sys
import time
from itertools import count, cycle
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from aggregator.config import project
from aggregator.crawl.specs.loading import scan_sites
from aggregator.pipeline.archive.foreign import ForeignReader
from aggregator.pipeline.archive.foreign_pages import SiteFinder
from benchmarks import labelled
from benchmarks.results import Results

HOSTS = 5000
MAX_PAGES = 200
PAIRS = 7
CHUNK_BYTES = 2**16


def write_archive(path: Path, bodies: list[bytes], size_bytes: int) -> None:
    """Write a file with at least this much uncompressed WARC."""
    written_bytes = 0
    with path.open("wb") as file:
        for number, body in zip(count(), cycle(bodies)):
            url = f"https://www.outlet{number % HOSTS}.com/news/story-{number}"
            response = b"HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n" + body
            for kind, block in (("request", b"GET / HTTP/1.1\r\n\r\n"), ("response", response)):
                head = f"WARC/1.0\r\nWARC-Type: {kind}\r\nWARC-Target-URI: {url}\r\nWARC-Date: 2026-11-01T00:00:00Z\r\n"
                record = f"{head}Content-Length: {len(block)}\r\n\r\n".encode() + block + b"\r\n\r\n"
                file.write(gzip.compress(record, 6))
                written_bytes += len(record)
            if written_bytes >= size_bytes:
                return


def measure_reading_s(reader: ForeignReader, path: Path) -> float:
    """Return the CPU time that the reader needs to skip all pages of the file."""
    start_s = time.process_time()
    with path.open("rb") as file:
        imported = list(reader.read(file))
    if imported:
        sys.exit(f"{len(imported)} pages of invented hosts were imported, although no site should match them.")
    return time.process_time() - start_s


def measure_gzip_s(path: Path) -> float:
    """Return the CPU time that it takes only to decompress the file."""
    start_s = time.process_time()
    with gzip.open(path) as file:
        while file.read(CHUNK_BYTES):
            pass
    return time.process_time() - start_s


def main() -> None:
    """Print the speed in megabytes of uncompressed WARC for each second of CPU time."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--megabytes", type=int, default=200, help="of uncompressed WARC")
    size_bytes = parser.parse_args().megabytes * 10**6
    files = sorted(labelled.locate("extraction", "pages").rglob("*.gz"))
    bodies = [gzip.decompress(file.read_bytes()) for file in files[:MAX_PAGES]]
    finder = SiteFinder(scan_sites(project.SITES, on_fault="raise").spiders.values())
    with TemporaryDirectory() as folder:
        path = Path(folder, "news.warc.gz")
        write_archive(path, bodies, size_bytes)
        speeds, ratios = [], []
        for _ in range(PAIRS):
            reader = ForeignReader(finder.find, size_bytes, Path(folder))
            reading_s = measure_reading_s(reader, path)
            speeds.append(reader.counts.size_bytes / 1e6 / reading_s)
            ratios.append(reading_s / measure_gzip_s(path))
    print(f"{reader.counts.skipped.total()} pages skipped; the median and range of {PAIRS} pairs:")
    print(f"{median(speeds):.0f} MB/s ({min(speeds):.0f} to {max(speeds):.0f})")
    print(f"{median(ratios):.2f} times the CPU time of gzip alone ({min(ratios):.2f} to {max(ratios):.2f})")
    Results({"skipped_mb_per_s": median(speeds)}).check_floors("archives")


if __name__ == "__main__":
    main()
