"""Moved to tests.support.forked."""

from tests.support.forked import ROOT, run
from tests.support.forked import ForkedProcess as Command
from tests.support.forked import run_module_forked as stand_in

__all__ = ["ROOT", "Command", "run", "stand_in"]
