"""Neither the pages that wait for the index nor an imported value can exhaust the process."""

import asyncio
from dataclasses import replace
from unittest.mock import AsyncMock, Mock

import pytest

from aggregator.operations.importing.values import MAX_LIST_CHARS, parse_authors
from aggregator.pipeline.batch import Batch
from aggregator.pipeline.items.item import Item
from aggregator.pipeline.writing.writer import MAX_WAITING_BYTES, BatchedIndexWriter
from tests.support.pages import make_page
from tests.support.stories import make_story

BATCH_SIZE = 200


@pytest.mark.parametrize(("size_bytes", "pauses"), [(MAX_WAITING_BYTES - 1, 1), (MAX_WAITING_BYTES, 0)])
def test_a_large_page_is_written_without_a_pause(monkeypatch: pytest.MonkeyPatch, size_bytes: int, pauses: int) -> None:
    pause = AsyncMock()
    monkeypatch.setattr(Batch, "_pause_after_call", pause)
    monkeypatch.setattr(BatchedIndexWriter, "_put_items", lambda self, items: items)
    writer = BatchedIndexWriter(Mock(), Mock())
    item = replace(Item.of(make_page(bytes(size_bytes))), story=make_story("large"))

    async def write_a_batch_and_one_more() -> None:
        await asyncio.gather(*(writer.write_story(item) for _ in range(BATCH_SIZE + 1)))

    asyncio.run(write_a_batch_and_one_more())
    assert pause.await_count == pauses


def test_a_list_of_authors_that_is_too_deep_to_parse_is_read_as_text() -> None:
    text = f"[{'-' * (MAX_LIST_CHARS - 100)}1]"
    assert parse_authors(text) == (text,)
