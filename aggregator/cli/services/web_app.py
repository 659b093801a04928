"""Builds the web application of `aggregator serve`, and serves it from this process or from several workers."""

import gc
import socket
from collections.abc import AsyncIterator, Callable, Iterable
from contextlib import asynccontextmanager, closing
from dataclasses import dataclass
from datetime import datetime
from functools import partial

from fastapi import FastAPI

from aggregator.cli.services.shared_folder import SharedFolder
from aggregator.cli.terminal import log
from aggregator.config import Config
from aggregator.crawl.schedule.timing.lag import Lag
from aggregator.fetch.pictures import open_picture_cache
from aggregator.index import Index, open_configured_index
from aggregator.operations.metrics import MetricsExporter
from aggregator.operations.metrics.workers import find_shared_folder
from aggregator.operations.sites.catalogue import outlet_names
from aggregator.people import load
from aggregator.utils.days import Clock
from aggregator.web.app import create_app
from aggregator.web.context import AppContext
from aggregator.web.requests.rate import Limits
from aggregator.web.server import create_server
from aggregator.web.workers import run_workers, share_with_workers

GC_THRESHOLD = 20_000  # new objects; with the default, decoding the stories of a page starts many collections

Lags = Callable[[Index, datetime], Iterable[Lag]]
Serve = Callable[[socket.socket], None]


@dataclass(frozen=True, slots=True)
class _ParentSchedule:
    """Tells the workers how far the jobs are overdue. Only their parent knows the settings that the jobs now use."""

    index: Index
    lags: Lags

    def measure_lags(self, now: datetime) -> tuple[Lag, ...]:
        return tuple(self.lags(self.index, now))


def prepare_one_process(config: Config, index: Index, lags: Lags) -> Serve:
    """Build the application, and return a function that serves it from this process until Ctrl-C."""
    app = _build_app(config, MetricsExporter(index, config.archive_dir, lags), Limits.of(config.web_rate))

    def serve(listener: socket.socket) -> None:
        with app.state.preparer.running():
            create_server(app).run([listener])

    return serve


def prepare_workers(config: Config, index: Index, lags: Lags, count: int, log_level: str) -> Serve:
    """Return a function that serves from several processes until Ctrl-C. This one keeps the limits for them all."""
    load(config.people_file)  # otherwise each worker would write the cache of people, or report the same error
    limits = Limits(*map(share_with_workers, Limits.of(config.web_rate)))
    schedule = share_with_workers(_ParentSchedule(index, lags))

    def serve(listener: socket.socket) -> None:
        build_app = partial(_build_worker_app, config, log_level, limits, schedule)
        with closing(SharedFolder()) as folder:
            run_workers(build_app, count, listener, must_replace_all=folder.renew_if_cleaned)

    return serve


def _build_app(config: Config, metrics: MetricsExporter, limits: Limits) -> FastAPI:
    outlets = outlet_names(config.spider_modules)
    make_clock = partial(Clock.of, config.timezone)
    context = AppContext(config, metrics.index, load(config.people_file), make_clock, site_names=outlets)
    app = create_app(context, metrics, limits)
    for_readers = context if config.web_private else app.state.reloader.load_for_visitors()
    for_readers.prepare()
    gc.freeze()  # otherwise every few pages, a request waits while all modules and tables are checked for garbage
    gc.set_threshold(GC_THRESHOLD)
    return app


def _build_worker_app(config: Config, log_level: str, limits: Limits, schedule: _ParentSchedule) -> FastAPI:
    """Build the application in a worker, with an index of its own."""
    log.start_dated(log_level)
    shared_dir = find_shared_folder()
    index = open_configured_index(config)
    metrics = MetricsExporter(index, config.archive_dir, lambda _, now: schedule.measure_lags(now), shared_dir)
    app = _build_app(config, metrics, limits)
    app.state.pictures = open_picture_cache(config, shared_dir)

    @asynccontextmanager
    async def running(_: FastAPI) -> AsyncIterator[None]:
        with closing(index), app.state.preparer.running():
            yield

    app.router.lifespan_context = running
    return app
