"""Fixtures for the tests of discovery."""

import pytest

from aggregator.index import Index
from tests.support.polled_site import PolledSite


@pytest.fixture
def site(index: Index) -> PolledSite:
    """A site without sources or documents, which has never been polled."""
    return PolledSite(index)
