from contextlib import closing

import pytest

from aggregator.index import open_index
from tests.support.backends import temporary_index
from tests.support.clients import Agency
from tests.watch.conftest import config, hook, mailbox, subscriber

__all__ = ["config", "hook", "mailbox", "subscriber"]  # imported fixtures


@pytest.fixture
def agency(request, tmp_path):
    request.param = getattr(request, "param", "embedded")
    with temporary_index(request, tmp_path) as address, closing(open_index(address)) as index:
        yield Agency(index, tmp_path)
