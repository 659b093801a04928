"""A migration in another process that kills itself: `python -m tests.index.migrators ADDRESS WHERE`."""

import os
import signal
import sys
from collections.abc import Callable
from typing import Any

from aggregator.index.elastic.migration import Migration
from aggregator.index.elastic.reindex import Reindexer
from aggregator.index.elastic.server import ElasticAddress, ElasticServer

WHERE: dict[str, tuple[type[Any], str]] = {
    "making": (Migration, "_create_index"),
    "filling": (Reindexer, "_save_checkpoint"),
    "catching up": (Reindexer, "propagate_deletes"),
    "last copy": (Reindexer, "finish"),
    "before the switch": (Migration, "_alias_actions"),
    "after the switch": (Migration, "_finish"),
}


def migration(address: str) -> Migration:
    """Of the index at the address."""
    where = ElasticAddress.parse(address)
    return Migration(ElasticServer(where, timeout_s=30), where.name, lambda said: None)


def main(address: str, place: str) -> None:
    """Migrate until there."""
    of, name = WHERE[place]

    def kill(*given: Any, **named: Any) -> Callable[..., Any]:
        os.kill(os.getpid(), signal.SIGKILL)
        raise AssertionError

    setattr(of, name, kill)
    migration(address).run(1, 0)


if __name__ == "__main__":
    main(*sys.argv[1:])
