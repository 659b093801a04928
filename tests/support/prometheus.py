"""Parses the text format of Prometheus."""

from collections.abc import Mapping

from prometheus_client.parser import text_string_to_metric_families


def parse_metrics(text: bytes) -> Mapping[tuple[str, ...], float]:
    """Return the value of each sample. The key is the metric's name and its label values, ordered by label name."""
    families = text_string_to_metric_families(text.decode())
    return {
        (sample.name, *(sample.labels[label] for label in sorted(sample.labels))): sample.value
        for family in families
        for sample in family.samples
    }
