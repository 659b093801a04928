from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

import pytest

from aggregator.index import Index, open_index
from aggregator.model import Story


@pytest.fixture
def store(tmp_path: Path) -> Iterator[Callable[..., Index]]:
    """A function that stores stories without regrouping them, and returns the index."""
    with closing(open_index(f"embedded:{tmp_path}")) as index:

        def load(*stories: Story) -> Index:
            index.load(stories)
            index.refresh()
            return index

        yield load


@pytest.fixture
def index(tmp_path):
    """An empty embedded index, in place of the filled one of tests/search/."""
    with closing(open_index(f"embedded:{tmp_path / 'index'}")) as index:
        yield index
