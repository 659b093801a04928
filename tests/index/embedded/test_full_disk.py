"""A disk that is really full loses nothing, causes no rebuild, and gives a clear error."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.full_disk import ROOT, can_mount_disk, on_small_disk
from tests.support.waiting import WAIT_LIMIT_S


@pytest.mark.skipif(not can_mount_disk(), reason="this machine does not let a process mount a file system")
def test_a_full_disk_is_reported_and_loses_no_story(tmp_path: Path) -> None:
    command = on_small_disk(tmp_path, "6m", sys.executable, "-m", "tests.support.full_disk", str(tmp_path))
    process = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=WAIT_LIMIT_S)
    assert process.returncode == 0, process.stderr[-2000:]
    outcome = json.loads(process.stdout)
    assert "the disk is full" in outcome["put"]
    assert "the disk is full; the stories are safe" in outcome["index_rows"]
    assert outcome["copy"].startswith("OSError: [Errno 28] No space left on device")
    assert outcome["lost"] == 0
    assert outcome["rebuilt"] is False
