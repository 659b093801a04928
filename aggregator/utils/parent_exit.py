"""Ends a child process with its parent, so that kill -9 leaves nothing running, and collects orphans."""

import ctypes
import fcntl
import os
import signal
import sys
from contextlib import suppress

PR_SET_PDEATHSIG = 1
PR_SET_CHILD_SUBREAPER = 36


def signal_on_parent_exit(signal_number: int) -> None:
    """Ask Linux for a signal when the parent exits. Does nothing on other systems."""
    if sys.platform == "linux":
        ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal_number)


def kill_on_pipe_close(descriptor: int) -> None:
    """Ask Linux to kill this process when the other end of a pipe is closed. Nobody may write to it any more."""
    if sys.platform == "linux":
        fcntl.fcntl(descriptor, fcntl.F_SETOWN, os.getpid())
        fcntl.fcntl(descriptor, fcntl.F_SETSIG, signal.SIGKILL)
        fcntl.fcntl(descriptor, fcntl.F_SETFL, os.O_ASYNC)


def adopt_orphans() -> None:
    """Ask Linux to hand the orphans of this process's descendants to it, not to process 1."""
    if sys.platform == "linux":
        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1)


def reap_process_group(group_id: int) -> None:
    """Wait for the adopted orphans of a command, which would otherwise stay zombies. Returns at once if there are none.

    Every command with a pool of workers leaves one: the resource tracker of multiprocessing exits after its parent.
    """
    with suppress(ChildProcessError):
        while True:
            os.waitpid(-group_id, 0)
