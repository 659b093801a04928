import json
import os
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.channels.folder import append
from aggregator.channels.message import Message, NotDelivered
from tests.support.newsroom import NOON

MESSAGE = Message("1f2e3d", NOON, "harbour", "Été", "text\n", "", {"alerts": []})


def read_ids(folder: Path) -> list[str]:
    return [json.loads(line)["id"] for line in (folder / "harbour.jsonl").read_text("utf-8").splitlines()]


def test_each_message_is_appended_to_the_file_of_its_series(tmp_path: Path) -> None:
    append(MESSAGE, tmp_path / "alerts")
    append(replace(MESSAGE, id="2"), tmp_path / "alerts")
    assert read_ids(tmp_path / "alerts") == ["1f2e3d", "2"]


def test_a_partial_line_from_a_crash_does_not_corrupt_the_next_message(tmp_path: Path) -> None:
    append(MESSAGE, tmp_path)
    path = tmp_path / "harbour.jsonl"
    path.write_bytes(path.read_bytes() + b'{"id": "to')
    append(replace(MESSAGE, id="3"), tmp_path)
    lines = path.read_text("utf-8").splitlines()
    assert lines[1] == '{"id": "to'
    assert json.loads(lines[2])["id"] == "3"


def test_a_partial_write_is_rolled_back(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    append(MESSAGE, tmp_path)
    write = os.write
    monkeypatch.setattr(os, "write", lambda handle, data: write(handle, data[:5]))
    with pytest.raises(NotDelivered, match="cannot be written"):
        append(replace(MESSAGE, id="2"), tmp_path)
    monkeypatch.undo()
    assert read_ids(tmp_path) == ["1f2e3d"]


def test_concurrent_writes_produce_complete_lines(tmp_path: Path) -> None:
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda n: append(replace(MESSAGE, id=f"{n}"), tmp_path), range(100)))
    assert sorted(read_ids(tmp_path), key=int) == [str(n) for n in range(100)]


def test_a_folder_that_cannot_be_created_raises_not_delivered(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    with pytest.raises(NotDelivered, match="cannot be written"):
        append(MESSAGE, tmp_path / "file" / "alerts")


def test_the_error_for_an_unwritable_folder_suggests_another_folder(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    with pytest.raises(NotDelivered, match="choose a folder that this user can write to"):
        append(MESSAGE, tmp_path / "file" / "alerts")
