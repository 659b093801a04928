"""Gives a process that a test starts the warning filters of the tests."""

import builtins
import tomllib
import warnings
from pathlib import Path


def apply_warning_filters() -> None:
    project = tomllib.loads((Path(__file__).parents[2] / "pyproject.toml").read_text(encoding="utf-8"))
    for line in project["tool"]["pytest"]["ini_options"]["filterwarnings"]:
        action, message, category, module, *_ = f"{line}:::".split(":")
        warnings.filterwarnings(action, message, getattr(builtins, category or "Warning"), module)
