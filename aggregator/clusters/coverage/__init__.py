"""Analyses how outlets covered an event: who credits whom, who adds something, and who only repeats."""

from aggregator.clusters.coverage.cover import analyse_coverage
from aggregator.clusters.coverage.results import Coverage, GraphEdge, GraphNode, Origin, Role, TimelineEntry

cover = analyse_coverage  # its earlier name; the alias table cannot shadow the module of that name

__all__ = ["Coverage", "GraphEdge", "GraphNode", "Origin", "Role", "TimelineEntry", "analyse_coverage", "cover"]
