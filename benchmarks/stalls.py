"""A Scrapy extension that measures how long the event loop of a crawl is blocked."""

import asyncio
import json
import os
import time
from pathlib import Path
from typing import Self

from scrapy import signals
from scrapy.crawler import Crawler

INTERVAL_S = 0.05  # 10 ms would cost the crawl 1 % of its time
FILE_VARIABLE = "BENCHMARK_STALLS"


class Stalls:
    """Sleeps for 50 ms at a time and records how late it wakes up."""

    def __init__(self) -> None:
        self.delays_ms: list[float] = []

    @classmethod
    def from_crawler(cls, crawler: Crawler) -> Self:
        """Create the extension and connect its signals."""
        extension = cls()
        crawler.signals.connect(extension.spider_opened, signals.spider_opened)
        crawler.signals.connect(extension.spider_closed, signals.spider_closed)
        return extension

    def spider_opened(self) -> None:
        self._task = asyncio.get_running_loop().create_task(self._record_delays())

    def spider_closed(self) -> None:
        self._task.cancel()
        Path(os.environ[FILE_VARIABLE]).write_text(json.dumps(self.delays_ms))

    async def _record_delays(self) -> None:
        while True:
            started_s = time.perf_counter()
            await asyncio.sleep(INTERVAL_S)
            self.delays_ms.append((time.perf_counter() - started_s - INTERVAL_S) * 1000)
