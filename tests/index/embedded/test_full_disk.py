"""A disk that is really full loses nothing, causes no rebuild, and gives a clear error."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.full_disk import ROOT, can_mount_disk, on_small_disk


@pytest.mark.skipif(not can_mount_disk(), reason="this machine gives no process a disk of its own")
def test_a_full_disk_is_named_and_costs_nothing(tmp_path: Path) -> None:
    command = on_small_disk(tmp_path, "6m", sys.executable, "-m", "tests.index.full_disk", str(tmp_path))
    ended = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=100)
    assert ended.returncode == 0, ended.stderr[-2000:]
    told = json.loads(ended.stdout)
    assert "the disk is full" in told["put"]
    assert "the disk is full; the stories are safe" in told["index_rows"]
    assert told["copy"].startswith("OSError: [Errno 28] No space left on device")
    assert told["lost"] == 0
    assert told["remade"] is False
