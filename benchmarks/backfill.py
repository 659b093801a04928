"""Measures `crawl --since` on a small and a large archive of invented pages, beside an ordinary crawl.

Both archives have the same number of stories a day, in monthly sitemaps. The site is on loopback, and has no delay.
All crawls run with the allocator's variables of the shipped systemd units, unless --default-allocator is given.
With --delay, it measures the time for a request instead.
"""

import argparse
import os
import sys
from itertools import groupby, pairwise
from pathlib import Path
from statistics import mean
from tempfile import TemporaryDirectory

from benchmarks.resources import ResourceUsage, measure_command
from benchmarks.results import Results
from tests.support.archive_site import ArchiveSite
from tests.support.project import ROOT, Project

STORIES_PER_DAY = 20
ORDINARY_PAGES = 200  # the default of MAX_STORIES_PER_CRAWL
ALLOCATOR_VARIABLES = {"MALLOC_ARENA_MAX": "2", "MALLOC_MMAP_THRESHOLD_": "262144"}
PACE_PAGES = 240  # more than two turns at a delay of one second
FEED_PAGE_SIZE = 10  # as in WordPress
MIB = 1 << 20

Sources = dict[str, tuple[str]]  # the attributes of a spec


def publish_sitemaps(site: ArchiveSite, spec_count: int = 1) -> list[Sources]:
    """Divide the site's posts among so many specs, list them in monthly sitemaps, and return the sources of each."""
    specs = []
    for number in range(spec_count):
        paths = []
        for month, posts in groupby(site.posts[number::spec_count], key=lambda post: f"{post.published:%Y-%m}"):
            paths.append(f"/{number}/posts-{month}.xml")
            site.put_sitemap(paths[-1], posts)
        specs.append({"sitemaps": (site.put_index(f"/{number}/sitemap.xml", dict.fromkeys(paths)),)})
    return specs


def publish_feed(site: ArchiveSite) -> list[Sources]:
    """List the site's posts on the pages of a feed, and return the sources of its spec."""
    for number, start in enumerate(range(0, len(site.posts), FEED_PAGE_SIZE), 1):
        site.put_feed(f"/feed/?paged={number}", site.posts[start : start + FEED_PAGE_SIZE])
    return [{"feeds": (site.put_feed("/feed/", site.posts[:FEED_PAGE_SIZE]),)}]


def crawl_site(site: ArchiveSite, specs: list[Sources], *options: str, **settings: str) -> ResourceUsage:
    """Crawl a site into a new project. Exit if a story is missing or was fetched twice."""
    with TemporaryDirectory() as folder:
        project = Project(Path(folder), site.address)
        for number, sources in enumerate(specs):
            project.add_site(f"quay{number}", **sources)
        command = [sys.executable, "-m", "aggregator", "crawl", *options]
        usage = measure_command(command, project.environment(**settings), ROOT)
        page_count, stored, requested = len(site.posts), len(project.stories()), len(site.list_requested())
    if usage.status or stored != page_count or requested != page_count:
        sys.exit(f"of {page_count} stories, {requested} were requested and {stored} stored:\n{usage.output[-3000:]}")
    return usage


def measure_pace(delay_s: float) -> None:
    """Print the time between two requests as the site sees it, with AutoThrottle and the default concurrency."""
    settings = {"DOWNLOAD_DELAY": str(delay_s), "AUTOTHROTTLE_ENABLED": "true", "CONCURRENT_REQUESTS_PER_DOMAIN": "2"}
    for name, publish in (("sitemaps", publish_sitemaps), ("a feed", publish_feed)):
        with ArchiveSite() as site:
            site.add_posts(number / STORIES_PER_DAY for number in range(PACE_PAGES))
            crawl_site(site, publish(site), "--since", "2000-01-01", **settings)
        ratios = [(later - earlier) / delay_s for earlier, later in pairwise(site.request_times_s)]
        times = (
            f"{mean(ratios):.2f} for a request (at least {min(ratios):.2f}), {sum(ratios) / PACE_PAGES:.2f} for a story"
        )
        print(f"by {name}, as a ratio to the delay: {times}", flush=True)


def measure_crawl(page_count: int, *options: str, spec_count: int = 1) -> ResourceUsage:
    """Crawl a site with so many stories, and print what that costs."""
    with ArchiveSite() as site:
        site.add_posts(number / STORIES_PER_DAY for number in range(page_count))
        usage = crawl_site(site, publish_sitemaps(site, spec_count), *options)
    times = f"{1000 * usage.wall_s / page_count:.1f} ms and {1000 * usage.cpu_s / page_count:.1f} CPU ms a page"
    print(
        f"{' '.join(('crawl', *options))}, {page_count:,} pages: {times}, {usage.peak_bytes / MIB:.0f} MiB", flush=True
    )
    return usage


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pages", type=int, nargs=2, default=(2000, 20000), help="the sizes of the two archives")
    parser.add_argument("--default-allocator", action="store_true", help="as in a shell, which takes more memory")
    parser.add_argument("--sites", type=int, default=1, help="divide each archive among so many sites")
    parser.add_argument("--delay", type=float, metavar="SECONDS", help="measure the pace at this DOWNLOAD_DELAY")
    options = parser.parse_args()
    if not options.default_allocator:
        os.environ.update(ALLOCATOR_VARIABLES)
    if options.delay:
        measure_pace(options.delay)
        return
    small_count, large_count = options.pages
    ordinary = measure_crawl(ORDINARY_PAGES)
    small = measure_crawl(small_count, "--since", "2000-01-01", spec_count=options.sites)
    large = measure_crawl(large_count, "--since", "2000-01-01", spec_count=options.sites)
    growth = (large.cpu_s / large_count) / (small.cpu_s / small_count)
    extra_mib = (max(small.peak_bytes, large.peak_bytes) - ordinary.peak_bytes) / MIB
    results = Results()
    results.record(f"CPU time for a page, large archive to small: {growth:.2f}", page_growth=growth)
    results.record(f"memory above the ordinary crawl: {extra_mib:.0f} MiB", extra_mib=extra_mib)
    results.check_floors("backfill")


if __name__ == "__main__":
    main()
