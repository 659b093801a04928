"""Finds out which file system a folder is on, and whether it is full."""

import shutil
from collections.abc import Iterable
from pathlib import Path

MOUNTS = Path("/proc/self/mounts")  # Linux only
NETWORK_FILESYSTEMS = frozenset(
    {"nfs", "nfs4", "cifs", "smb3", "smbfs", "9p", "afs", "ceph", "glusterfs", "lustre", "fuse.sshfs"}
)


def nearest_existing(folder: Path) -> Path:
    """Return the folder if it exists, or else its nearest existing ancestor, on whose disk it will be created."""
    return next(path for path in (folder, *folder.parents) if path.exists())


def find_full_disk(folders: Iterable[Path | None], min_free_bytes: int, min_free_share: float) -> Path | None:
    """Return the first of these folders whose disk has less free space than both limits, or None."""
    for folder in filter(None, folders):
        usage = shutil.disk_usage(nearest_existing(folder))
        if usage.free < min(min_free_bytes, min_free_share * usage.total):
            return folder
    return None


def network_filesystem(folder: Path, mounts: Path = MOUNTS) -> str:
    """Return the type of the network file system that holds a folder, or an empty string if it is local or unknown."""
    try:
        rows = [line.split() for line in mounts.read_text(encoding="utf-8", errors="replace").splitlines()]
    except OSError:
        return ""
    candidates = []
    for row in rows:
        if len(row) < 3:
            continue
        mount_point, filesystem = Path(row[1].replace("\\040", " ")), row[2]
        if folder.absolute().is_relative_to(mount_point):
            candidates.append((len(mount_point.parts), filesystem))
    _, innermost = max(candidates, default=(0, ""))
    return innermost if innermost in NETWORK_FILESYSTEMS else ""
