"""Runs scheduled jobs from a thread, beside the web server."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, closing, contextmanager, nullcontext
from threading import Thread

from aggregator.config import Config
from aggregator.crawl.schedule.daemon import Daemon
from aggregator.crawl.schedule.forking import ForkServer
from aggregator.crawl.schedule.live_settings import LiveSettings
from aggregator.crawl.schedule.runner import JobRunner
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.errors import IndexReplaced
from aggregator.index import Index, open_configured_index
from aggregator.index.embedded.database import DATABASE_FILE


def retag_in_background(index: Index, config: Config) -> AbstractContextManager[None]:
    """Run the job "retag" in a child process whenever it is due, for the duration of a block."""
    config_without_jobs = config.model_copy(update={"jobs": {}})
    plan = Plan(config_without_jobs, sites={})  # every plan has the job "retag" when it is needed
    return run_in_background(index, config, lambda: plan)


@contextmanager
def run_in_background(
    index: Index, config: Config, load_plan: Callable[[], Plan], settings: LiveSettings | None = None
) -> Iterator[None]:
    """Run the due jobs of a plan for the duration of a block. Leaving it stops the running jobs and waits for them."""
    runner = JobRunner(config.crawl_limit_s, fork_server=ForkServer(config, settings))
    daemon = Daemon(lambda: _open_current_index(index, config), load_plan, runner, config.crawls_at_once)
    thread = Thread(target=daemon.run, name="scheduler")
    thread.start()
    try:
        yield
    finally:
        daemon.stop()
        thread.join()


def _open_current_index(index: Index, config: Config) -> AbstractContextManager[Index]:
    """Return the server's index, or the embedded one that has replaced it, so that crawls go on until a restart."""
    if config.embedded_dir is None:
        return nullcontext(index)
    try:
        index.change_token()
    except IndexReplaced:
        if not (config.embedded_dir / DATABASE_FILE).exists():
            raise  # opening would create an empty index, which a restore refuses to overwrite
        return closing(open_configured_index(config))
    return nullcontext(index)
