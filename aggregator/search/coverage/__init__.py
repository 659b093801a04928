"""Analyses how outlets covered an event: who credits whom, who adds something, and who only repeats."""

from typing import TYPE_CHECKING

from aggregator.utils.imports import first_used

if TYPE_CHECKING:
    from aggregator.search.coverage.cover import analyse_coverage
    from aggregator.search.coverage.results import Coverage, GraphEdge, GraphNode, Origin, Role, TimelineEntry
else:  # a crawl or a search needs only a few small modules of this package
    _RESULTS = ("Coverage", "GraphEdge", "GraphNode", "Origin", "Role", "TimelineEntry")
    __getattr__ = first_used(__name__, {"analyse_coverage": "cover", **dict.fromkeys(_RESULTS, "results")})

__all__ = ["Coverage", "GraphEdge", "GraphNode", "Origin", "Role", "TimelineEntry", "analyse_coverage"]
