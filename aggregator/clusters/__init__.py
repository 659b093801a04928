"""Groups stories into events, and finds who reported each first.

from aggregator.clusters import ClusterInput, assign_events, profile
assign_events([ClusterInput("a", profile(title, body, people), published), ...])
"""

from aggregator.clusters.assigner import assign_events
from aggregator.clusters.profiles import profile
from aggregator.clusters.window import ClusterInput

__all__ = ["ClusterInput", "assign_events", "profile"]
