"""Prints the figures of one backend, and records them for the floors."""

from collections.abc import Sequence
from dataclasses import dataclass

from benchmarks.results import Results


@dataclass(frozen=True, slots=True)
class SizeTable:
    """A table with a column for each size of index, from the smallest to the largest."""

    results: Results
    backend: str

    def report(self, label: str, unit: str, values: Sequence[float]) -> None:
        """Print a figure for each size. The last one and its ratio to the first are compared with the floors."""
        name = "_".join((self.backend, *label.replace(",", "").lower().split()))
        line = f"  {label + ', ' + unit:54s}" + "".join(f"{value:12,.2f}" for value in values)
        figures = {name: values[-1]}
        if len(values) > 1:
            figures[f"{name}_growth"] = growth = values[-1] / values[0]
            line += f"{growth:8.2f} x"
        self.results.record(line, **figures)
