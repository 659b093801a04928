"""`python -m aggregator.demo` serves the bundled outlets until SIGTERM or Ctrl-C."""

import argparse
import signal
import sys
import threading
from collections.abc import Sequence
from datetime import UTC, datetime

from aggregator.demo.outlets import FIRST_PORT, DemoOutlets
from aggregator.errors import AggregatorError


def main(arguments: Sequence[str] | None = None) -> int:
    """Serve the outlets. Returns 1 if a port is in use."""
    parser = argparse.ArgumentParser(prog="python -m aggregator.demo", description="Serve the bundled demo outlets.")
    parser.add_argument(
        "--port", type=int, default=FIRST_PORT, help="first of four ports, or 0 for free ports (default: %(default)s)"
    )
    parser.add_argument(
        "--now",
        type=_parse_time,
        help="date the stories relative to this ISO 8601 time, or to `midnight`, the start of today in UTC "
        "(default: now)",
    )
    options = parser.parse_args(arguments)
    stop = threading.Event()
    for signal_number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(signal_number, lambda *_: stop.set())
    try:
        with DemoOutlets(options.now, options.port) as outlets:
            for name in outlets.addresses:
                sys.stdout.write(f"{name} {outlets.url(name)}\n")
            sys.stdout.flush()
            stop.wait()
    except AggregatorError as error:
        sys.stderr.write(f"{error}\n")
        return 1
    return 0


def _parse_time(text: str) -> datetime:
    if text == "midnight":
        return datetime.now(UTC).replace(hour=0, minute=0, second=0, microsecond=0)
    moment = datetime.fromisoformat(text)
    return moment if moment.tzinfo else moment.replace(tzinfo=UTC)


if __name__ == "__main__":
    raise SystemExit(main())
