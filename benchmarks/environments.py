"""Separate virtual environments for the tools we compare with but don't depend on."""

import os
import subprocess
import sys
from pathlib import Path

CACHE = Path(os.environ.get("AGGREGATOR_CACHE") or Path.home() / ".cache" / "celebrity-aggregator")


def python_with(requirement: str) -> Path:
    """Return the Python of a virtual environment with this requirement installed. Creates it on first use."""
    folder = CACHE / requirement
    python = folder / "bin" / "python"
    if not python.exists():
        subprocess.run([sys.executable, "-m", "venv", folder], check=True)
        subprocess.run([python, "-m", "pip", "install", "--quiet", requirement], check=True)
    return python
