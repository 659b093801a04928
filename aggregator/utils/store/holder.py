"""Identifies the process that holds a lease, so that other processes can check whether it is still running."""

import os
import secrets
import socket
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Self

PROC = Path("/proc")
_DEAD_STATES = "ZX"  # zombie and dead, in /proc/PID/stat
_START_TIME_COLUMN = 18  # counted from the column after the state


@dataclass(frozen=True, slots=True)
class LeaseHolder:
    """A process.

    name: never reused. namespace: the machine's boot id and the PID namespace; empty without /proc. started: the start
    time of the process, which tells it apart from a later one with the same pid.
    """

    name: str
    namespace: str = ""
    pid: int = 0
    started: str = ""

    @classmethod
    def current(cls) -> Self:
        """Describe this process. Each call returns a new name."""
        pid = os.getpid()
        name = f"{socket.gethostname()} process {pid} ({secrets.token_hex(3)})"
        return cls(name, _pid_namespace(), pid, _start_time(pid))

    @classmethod
    def from_dict(cls, value: Mapping[str, Any]) -> Self:
        """Build a holder from the fields that `to_dict` wrote."""
        return cls(value["holder"], value.get("place", ""), value.get("pid", 0), value.get("started", ""))

    def to_dict(self) -> dict[str, Any]:
        """Return the holder's fields as they are stored with a lease."""
        return {"holder": self.name, "place": self.namespace, "pid": self.pid, "started": self.started}

    @property
    def is_on_this_machine(self) -> bool:
        """Whether the process was started on this machine since its last boot, in any container."""
        boot_id = self.namespace.partition(" ")[0]
        return bool(boot_id) and _pid_namespace().startswith(boot_id)

    @property
    def has_ended(self) -> bool:
        """Whether the process has certainly exited. This can only be known on the machine where it ran."""
        is_local = bool(self.namespace) and self.namespace == _pid_namespace()
        return is_local and _start_time(self.pid) != self.started


def _pid_namespace() -> str:
    """Return a string of this machine's boot id and this process's PID namespace, or an empty one if unknown.

    Containers on one machine share the boot id but not their process ids, so both parts are needed.
    """
    try:
        boot_id = (PROC / "sys/kernel/random/boot_id").read_text().strip()
        return f"{boot_id} {os.readlink(PROC / 'self/ns/pid')}"
    except OSError:
        return ""


def _start_time(pid: int) -> str:
    """Return the start of a process in clock ticks since boot, or "" if it has exited."""
    try:
        state, *columns = (PROC / str(pid) / "stat").read_text().rpartition(")")[2].split()
    except OSError, ValueError:
        return ""
    return "" if state in _DEAD_STATES else columns[_START_TIME_COLUMN]
