"""Collects the figures of a benchmark and compares them with the limits (floors) in floors.toml."""

import sys
import tomllib
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from statistics import median
from typing import NoReturn

from tests.support.effort import measure_unit_s

FLOORS = Path(__file__).parent / "floors.toml"
DATA_DOCS = "docs/benchmarks.md#data"


@dataclass(slots=True)
class Results:
    """Figures by name, compared with the floors at the end."""

    figures: dict[str, float] = field(default_factory=dict)

    def record(self, text: str, **figures: float) -> None:
        """Print a line and record its figures."""
        self.figures |= figures
        print(text, flush=True)

    def missed_floors(self, section: str) -> list[str]:
        """Return a message for each missed floor of the section. A name that ends in _max is an upper limit."""
        failures = []
        for name, floor in _read_floors(section).items():
            figure = self.figures.get(name.removesuffix("_max"))
            if figure is None:
                continue
            is_met = figure <= floor if name.endswith("_max") else figure >= floor
            if not is_met:
                failures.append(f"{name}: {figure:.3f}, floor {floor}")
        return failures

    def check_floors(self, section: str) -> NoReturn:
        """Print how many floors were measured and met. Exit with status 1 if one was missed or none was measured."""
        floors, failures = _read_floors(section), self.missed_floors(section)
        unmeasured = [name for name in floors if name.removesuffix("_max") not in self.figures]
        measured = len(floors) - len(unmeasured)
        summary = f"Measured {measured} of {len(floors)} floors"
        if not measured:
            print(f"{summary}, so nothing was checked. See {DATA_DOCS}.")
            sys.exit(1)
        if unmeasured:
            print(f"Not measured: {', '.join(unmeasured)}. They need other options or more data; see {DATA_DOCS}.")
        if failures:
            print("Missed floors:", *failures, sep="\n")
        print(f"{summary}: {measured - len(failures)} met, {len(failures)} missed.")
        sys.exit(bool(failures))


def format_spread(values: Sequence[float]) -> str:
    """Return the median of several runs, with their range in brackets."""
    return f"{median(values):,.2f} ({min(values):,.2f} to {max(values):,.2f})"


def median_unit_s() -> float:
    """Return the CPU time that this machine needs to count to a million."""
    return median(measure_unit_s() for _ in range(9))


def _read_floors(section: str) -> dict[str, float]:
    return dict(tomllib.loads(FLOORS.read_text())[section])
