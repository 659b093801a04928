"""Separate virtual environments for the tools we compare with but don't depend on."""

import argparse
import os
import subprocess
import sys
from pathlib import Path

CACHE = Path(os.environ.get("AGGREGATOR_CACHE") or Path.home() / ".cache" / "celebrity-aggregator")
INSTALLED_MARK = "installed"  # written last, so that an interrupted installation is repeated


def add_peers_option(parser: argparse.ArgumentParser, peers: str) -> None:
    """Add --peers, and --no-peers, which is the default."""
    help = f"also run {peers}; this installs packages from PyPI into separate environments"
    parser.add_argument("--peers", action=argparse.BooleanOptionalAction, default=False, help=help)


def require_package(requirement: str, *, may_install: bool) -> None:
    """Exit with an error message if `python_with` would have to install the requirement without permission."""
    if not may_install and not (CACHE / requirement / INSTALLED_MARK).exists():
        sys.exit(f"this command needs {requirement}; add --install to install it from PyPI into {CACHE}")


def python_with(requirement: str) -> Path:
    """Return the Python of a virtual environment with this requirement installed. Creates it on first use."""
    folder = CACHE / requirement
    python = folder / "bin" / "python"
    if not (folder / INSTALLED_MARK).exists():
        subprocess.run([sys.executable, "-m", "venv", "--clear", folder], check=True)
        subprocess.run([python, "-m", "pip", "install", "--quiet", requirement], check=True)
        (folder / INSTALLED_MARK).touch()
    return python
