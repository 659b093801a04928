"""The old name, which tests/web imports."""

from tests.support.prometheus import parse_metrics

numbers = parse_metrics
