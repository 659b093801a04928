"""Analyses how outlets covered an event: who credits whom, who adds something, and who only repeats."""

lazy from aggregator.search.sourcing.cover import analyse_coverage
lazy from aggregator.search.sourcing.results import Coverage, GraphEdge, GraphNode, Origin, Role, TimelineEntry

__all__ = ["Coverage", "GraphEdge", "GraphNode", "Origin", "Role", "TimelineEntry", "analyse_coverage"]
