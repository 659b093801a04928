"""Scrapy's LOG_FORMATTER for crawls."""

import logging
from typing import Any

from scrapy import Spider
from scrapy.logformatter import LogFormatter, LogFormatterResult

from aggregator.pipeline.blame import find_blamed_pipeline


class CrawlLogFormatter(LogFormatter):
    """Keeps Scrapy from logging a traceback for every page on which a pipeline fails."""

    def item_error(self, item: Any, exception: BaseException, response: Any, spider: Spider) -> LogFormatterResult:
        """Return Scrapy's message, at the level DEBUG if the run has already reported the error."""
        message = super().item_error(item, exception, response, spider)
        if find_blamed_pipeline(exception):
            message["level"] = logging.DEBUG
        return message
