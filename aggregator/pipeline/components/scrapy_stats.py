"""Puts the result of a crawl into Scrapy's stats, and into its log if something is missing."""

import logging

from scrapy.crawler import Crawler

from aggregator.errors import AggregatorError
from aggregator.fetch.addon import is_interrupted, is_started_by_scrapy
from aggregator.fetch.failure_stats import SUCCEEDED_STAT, count_failed_requests
from aggregator.pipeline.plain_spiders import is_news_spider, is_own_plain_spider
from aggregator.pipeline.signals import RUN_JOINED, SITE_FINISHED
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.pipeline.stats.site_summary import describe_failed_crawl, describe_gap
lazy from aggregator.pipeline.run import Run

log = logging.getLogger(__name__)
ERROR_STAT = "aggregator/error"
OTHER_ITEMS_STAT = "aggregator/other_items"


def report_failure(crawler: Crawler, problem: AggregatorError | str) -> None:
    """Record why a crawl has failed. It is logged too, unless one of our commands will print its report."""
    crawler.stats.set_value(ERROR_STAT, str(problem))
    if is_started_by_scrapy(crawler.settings):
        log.error("the crawl of %s failed: %s", crawler.spidercls.name, problem)


class ResultPublisher:
    """Publishes the result of one crawler.

    page_sites: the sites of the pages that a plain spider has yielded. They need not have the spider's name.
    """

    def __init__(self, crawler: Crawler) -> None:
        self.page_sites: set[str] = set()
        self._crawler = crawler
        self._run: Run | None = None
        crawler.signals.connect(self._keep_run, RUN_JOINED)
        crawler.signals.connect(self._publish_run_error, SITE_FINISHED)  # the run's last steps can fail, too

    def publish(self) -> None:
        """Write the stats, and log what is missing. Call this when the last item has passed the pipelines."""
        crawler = self._crawler
        self._publish_run_error()
        has_error = crawler.stats.get_value(ERROR_STAT) is not None
        if not (self._run or has_error or is_own_plain_spider(crawler.spidercls)):
            return  # this is not a crawl, but a command such as `scrapy parse`
        counts = self._collect_counts()
        self._write_stats(counts)
        if not is_interrupted(crawler) and not has_error:  # an interrupted crawl says nothing about its site
            self._report_problem(counts)

    def _keep_run(self, run: Run) -> None:
        self._run = run

    def _publish_run_error(self) -> None:
        if self._run and self._run.error:  # the run has logged it
            self._crawler.stats.set_value(ERROR_STAT, str(self._run.error))

    def _collect_counts(self) -> CrawlCounts:
        """Add what only Scrapy's stats know to the counts of the site, and return the totals of this crawler."""
        stats, spider_class = self._crawler.stats, self._crawler.spidercls
        counts = self._run.counts_for(spider_class.name) if self._run else CrawlCounts()
        counts.other_items = stats.get_value(OTHER_ITEMS_STAT, 0)
        if is_news_spider(spider_class):
            return counts
        counts.failed_requests = count_failed_requests(stats)
        items = stats.get_value("item_scraped_count", 0) + stats.get_value("item_dropped_count", 0)
        total = CrawlCounts(is_plain_spider=True, yielded_items=items, failed_requests=counts.failed_requests)
        if self._run:
            for site in self.page_sites:
                total.add(self._run.counts_for(site))
        return total

    def _write_stats(self, counts: CrawlCounts) -> None:
        stats = self._crawler.stats
        for outcome in ("new", "changed", "unchanged"):
            stats.set_value(f"aggregator/{outcome}", counts.count_stories(outcome))
        stats.set_value("aggregator/headlines", counts.headlines.total())
        stats.set_value("aggregator/dropped", counts.dropped.total() + counts.quarantined)
        stats.set_value("aggregator/failed", counts.all_failures.total())
        if counts.backfill:
            stats.set_value("aggregator/backfill", counts.backfill.to_dict())
        if counts.skip_reason:
            stats.set_value("aggregator/held", counts.skip_reason)

    def _report_problem(self, counts: CrawlCounts) -> None:
        site = self._crawler.spidercls.name
        if counts.notice and is_started_by_scrapy(self._crawler.settings):
            log.warning("%s: %s", site, counts.notice)
        if counts.backfill:  # `ScrapySummary` prints its report
            if counts.backfill.needs_attention or counts.is_blocked_by_pipeline:
                report_failure(self._crawler, "a part of its past is missing; repeat the command")
            return
        if self._run and self._run.takedown_gate.takedowns.has(site):
            return
        has_response = bool(self._crawler.stats.get_value(SUCCEEDED_STAT))
        has_output = counts.stories or counts.yielded_items
        if self._crawler.stats.get_value("spider_exceptions/count") and not has_output:
            report_failure(self._crawler, "its spider raised an error; see the traceback in the log")
        elif problem := describe_failed_crawl(site, counts, has_response=has_response):
            report_failure(self._crawler, problem)
        elif is_started_by_scrapy(self._crawler.settings) and (gap := describe_gap(site, counts)):
            log.warning("the crawl of %s is incomplete: %s", site, gap)
