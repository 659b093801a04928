"""Which warnings fail a test."""

import warnings

import pytest


@pytest.mark.parametrize(
    ("category", "module", "fails"),
    [
        (DeprecationWarning, "tld.base", False),
        (DeprecationWarning, "aggregator.utils.urls", True),
        (DeprecationWarning, "tests.test_warnings", True),
        (ResourceWarning, "tld.base", True),  # it is raised wherever garbage is collected
    ],
)
def test_only_deprecations_inside_dependencies_are_ignored(category, module, fails):
    has_failed = False
    try:
        warnings.warn_explicit("a warning", category, "file.py", 1, module)
    except category:
        has_failed = True
    assert has_failed == fails
