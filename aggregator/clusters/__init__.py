"""Groups stories into duplicates, events and threads."""

from aggregator.clusters.assigner import assign_events
from aggregator.clusters.profiles import profile
from aggregator.clusters.window import ClusterInput

__all__ = ["ClusterInput", "assign_events", "profile"]
