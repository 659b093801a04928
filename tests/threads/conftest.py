from contextlib import closing

import pytest

from aggregator.index import open_index
from tests.support.backends import BACKENDS, temporary_index


@pytest.fixture(params=BACKENDS)
def index(request, tmp_path):
    """An empty index on each backend."""
    with temporary_index(request, tmp_path) as address, closing(open_index(address)) as index:
        yield index
