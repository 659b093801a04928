"""`aggregator worker` and `aggregator beat`, which do jobs on several machines through a queue."""

import signal
from typing import Annotated

import typer

from aggregator.cli.arguments.opened import opened
from aggregator.cli.terminal import log
from aggregator.config import Config


def worker(
    name: Annotated[
        str, typer.Option("--name", metavar="NAME@HOST", help="Its name in Celery; needed for two on one machine.")
    ] = "",
) -> None:
    """Do jobs from the queue of BROKER, CRAWLS_AT_ONCE at once, on as many machines as you like.

    SIGTERM or Ctrl-C ends it within 30 seconds; what was cut off is done by another.

    Examples:

        aggregator worker

        aggregator worker --name second@%h
    """
    from aggregator.schedule.tasks import run_worker

    config = Config.load()
    log.start_dated("INFO")
    run_worker(config, ("--hostname", name) if name else ())


def beat() -> None:
    """Put what is due into the queue of BROKER, for `aggregator worker` to do.

    Any number may run; one at a time does it, and another takes over within about two minutes of its end.

    Examples:

        aggregator beat
    """
    from aggregator.pipeline.crawl import plan
    from aggregator.schedule.beat import Beat
    from aggregator.schedule.tasks import Broker

    config = Config.load()
    log.start_dated("INFO")
    plan(config)  # raises BadSetting now instead of in the loop
    one = Beat(lambda: opened(config), lambda: plan(config), Broker(config).send)
    for sign in (signal.SIGTERM, signal.SIGINT):
        signal.signal(sign, lambda *_: one.stop())
    one.run()
