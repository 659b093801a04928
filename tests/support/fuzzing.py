"""Hypothesis settings for the tests that `python -m tests.fuzz` can run for longer."""

import os
from datetime import timedelta

from hypothesis import HealthCheck, settings

EXAMPLES_VARIABLE = "FUZZ_EXAMPLES"
DEFAULT_EXAMPLES = 40


def fuzz_settings() -> settings:
    """Return settings for a few fixed examples, or for as many random ones as the environment variable asks for."""
    requested_examples = int(os.environ.get(EXAMPLES_VARIABLE, 0))
    return settings(
        max_examples=requested_examples or min(DEFAULT_EXAMPLES, settings.default.max_examples),
        derandomize=not requested_examples,
        database=None,
        deadline=timedelta(seconds=5),
        suppress_health_check=list(HealthCheck),
    )
