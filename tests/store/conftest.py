"""The clock of the tests of the schedule."""

from tests.schedule.conftest import clock

__all__ = ["clock"]
