"""Prometheus metrics: the stored statistics of all crawls, and measurements of this process."""

from aggregator.operations.metrics.collector import IndexCollector
from aggregator.operations.metrics.exporter import CONTENT_TYPE, MetricsExporter, ProcessMetrics, serve_metrics

__all__ = ["CONTENT_TYPE", "IndexCollector", "MetricsExporter", "ProcessMetrics", "serve_metrics"]
