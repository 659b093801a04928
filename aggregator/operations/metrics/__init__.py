"""Metrics for a monitor: the counts of crawls, as they were stored, and what this process does."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from aggregator.operations.metrics.exposed import CONTENT_TYPE, Exposed, Process, listen
    from aggregator.operations.metrics.stored import Stored
else:  # the schedule needs only `lag`, and does not wait for the library of the others
    from aggregator.moved import first_used

    _EXPOSED = dict.fromkeys(("CONTENT_TYPE", "Exposed", "Process", "listen"), "exposed")
    __getattr__ = first_used(__name__, {**_EXPOSED, "Stored": "stored"})

__all__ = ["CONTENT_TYPE", "Exposed", "Process", "Stored", "listen"]
