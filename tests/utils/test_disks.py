from pathlib import Path

import pytest

from aggregator.utils.disks import network_filesystem

MOUNTS = """/dev/vda / ext4 rw 0 0
server:/data /srv/shared\\040data nfs4 rw 0 0
tmpfs /srv/shared\\040data/local tmpfs rw 0 0
"""


@pytest.mark.parametrize(
    ("folder", "kind"),
    [("/srv/shared data/index", "nfs4"), ("/srv/shared data/local/index", ""), ("/srv/other", ""), ("/", "")],
)
def test_a_folder_on_a_network_is_recognised(tmp_path: Path, folder: str, kind: str) -> None:
    (tmp_path / "mounts").write_text(MOUNTS)
    assert network_filesystem(Path(folder), tmp_path / "mounts") == kind
    assert network_filesystem(Path(folder), tmp_path / "nowhere") == ""
