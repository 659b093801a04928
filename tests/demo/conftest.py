"""Demo outlets that are shared by the tests that don't change them."""

from collections.abc import Iterator

import pytest

from aggregator.demo.drafts import Draft, read_drafts
from aggregator.demo.outlets import DemoOutlets
from tests.support.demo_client import NOW


@pytest.fixture(scope="session")
def outlets() -> Iterator[DemoOutlets]:
    with DemoOutlets(NOW) as outlets:
        yield outlets


@pytest.fixture(scope="session")
def drafts() -> tuple[Draft, ...]:
    return read_drafts(NOW)
