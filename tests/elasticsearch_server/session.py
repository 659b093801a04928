"""A server for one session of tests or one benchmark."""

import fcntl
import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.elasticsearch_server.distribution import ELASTICSEARCH, Distribution
from tests.elasticsearch_server.node import start

SHM = Path("/dev/shm")
MIN_FREE_BYTES = 2 << 30  # the tests need a tenth of it


def find_memory_folder() -> Path | None:
    """Return a folder in memory for temporary files, or None if this machine has none that may hold programs.

    The server syncs many times while it creates an index: that takes 8 s on a busy disk, and 2 s in memory.
    """
    if not SHM.is_dir() or os.statvfs(SHM).f_flag & os.ST_NOEXEC:  # Docker mounts it like that
        return None
    return SHM if shutil.disk_usage(SHM).free > MIN_FREE_BYTES else None


@contextmanager
def server(distribution: Distribution = ELASTICSEARCH, *, lasting: bool = False, run: str = "") -> Iterator[str]:
    """Yield the URL of a server: the one that the environment names, or else a new one.

    That of `make elasticsearch` is not used unless it is named, because it may have a user's stories.

    lasting: see `start`. run: processes that give the same name at the same time share one server.
    Raises Missing if Java or Maven is not installed, and NotStarted if the server does not come up.
    """
    if url := distribution.url_from_environment:
        yield url
        return
    memory_folder = None if lasting else find_memory_folder()
    folder = Path(memory_folder or tempfile.gettempdir(), f"{distribution.name}-{run or os.getpid()}")
    folder.mkdir(exist_ok=True)
    with (folder / "starting").open("a") as starting, (folder / "users").open("a") as users:
        fcntl.flock(users, fcntl.LOCK_SH)
        fcntl.flock(starting, fcntl.LOCK_EX)
        address = folder / "address"
        own_node = None
        if not address.exists():
            is_busy = distribution is ELASTICSEARCH  # only the contract tests run on the others
            own_node = start(folder / "node", distribution, leashed=True, lasting=lasting, busy=is_busy)
            address.write_text(own_node.url)
        fcntl.flock(starting, fcntl.LOCK_UN)
        try:
            yield address.read_text()
        finally:
            if own_node:
                fcntl.flock(users, fcntl.LOCK_EX)  # waits until nobody uses it any more
                own_node.stop()
                shutil.rmtree(folder)
