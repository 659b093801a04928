"""Ends a child process with its parent, so that kill -9 leaves nothing running."""

import ctypes
import sys

PR_SET_PDEATHSIG = 1


def signal_on_parent_exit(signal_number: int) -> None:
    """Ask Linux for a signal when the parent exits. Does nothing on other systems."""
    if sys.platform == "linux":
        ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal_number)
