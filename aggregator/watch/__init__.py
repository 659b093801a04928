"""Watches, which are saved searches, with the alerts and the reports that they send."""

lazy from aggregator.watch.query.parsing import WatchQueryParser
lazy from aggregator.watch.store import (
    add_watch,
    get_watch,
    list_watches,
    pause_watch,
    remove_watch,
    resume_watch,
    signing_keys,
    update_watch,
)
lazy from aggregator.watch.watch import PACES, Pace, Watch

__all__ = [
    "PACES",
    "Pace",
    "Watch",
    "WatchQueryParser",
    "add_watch",
    "get_watch",
    "list_watches",
    "pause_watch",
    "remove_watch",
    "resume_watch",
    "signing_keys",
    "update_watch",
]
