"""Collects the figures of a benchmark and compares them with the limits (floors) in floors.toml."""

import sys
import tomllib
from dataclasses import dataclass, field
from pathlib import Path
from statistics import median
from typing import NoReturn

from tests.support.effort import measure_unit_s

FLOORS = Path(__file__).parent / "floors.toml"


@dataclass(slots=True)
class Results:
    """Figures by name, compared with the floors at the end."""

    figures: dict[str, float] = field(default_factory=dict)

    def record(self, text: str, **figures: float) -> None:
        """Print a line and record its figures."""
        self.figures |= figures
        print(text, flush=True)

    def record_cpu_time(self, **seconds: float) -> None:
        """Record CPU times as `NAME_units`. A unit is the time this machine needs to count to a million."""
        unit = median(measure_unit_s() for _ in range(9))
        self.figures |= {f"{name}_units": value / unit for name, value in seconds.items()}

    def missed_floors(self, section: str) -> list[str]:
        """Return a message for each missed floor of the section. A name that ends in _max is an upper limit."""
        floors = tomllib.loads(FLOORS.read_text())[section]
        failures = []
        for name, floor in floors.items():
            figure = self.figures.get(name.removesuffix("_max"))
            if figure is None:
                continue
            is_missed = figure > floor if name.endswith("_max") else figure < floor
            if is_missed:
                failures.append(f"{name}: {figure:.3f}, floor {floor}")
        return failures

    def check_floors(self, section: str) -> NoReturn:
        """Print the missed floors of the section, and exit with status 1 if there are any."""
        failures = self.missed_floors(section)
        print("Missed floors:" if failures else "All floors are met.", *failures, sep="\n")
        sys.exit(bool(failures))
