"""Prints the figures of one backend, and records them for the floors."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from statistics import median

from benchmarks.results import Results, format_spread


@dataclass(frozen=True, slots=True)
class SizeTable:
    """A table with a column for each size of index, from the smallest to the largest."""

    results: Results
    backend: str
    _runs: dict[tuple[str, str], list[Sequence[float]]] = field(default_factory=dict)  # by label and unit

    def report(self, label: str, unit: str, values: Sequence[float]) -> None:
        """Print a figure for each size. The last one and its ratio to the first are compared with the floors.

        If a figure is reported several times, the floors get the medians.
        """
        runs = self._runs.setdefault((label, unit), [])
        runs.append(values)
        name = "_".join((self.backend, *label.replace(",", "").lower().split()))
        line = f"  {label + ', ' + unit:54s}" + "".join(f"{value:12,.2f}" for value in values)
        figures = {name: median(run[-1] for run in runs)}
        if len(values) > 1:
            figures[f"{name}_growth"] = median(map(_growth, runs))
            line += f"{_growth(values):8.2f} x"
        self.results.record(line, **figures)

    def print_medians(self) -> None:
        """Print the median and the range of each figure that was reported several times, for the largest index."""
        print(f"{self.backend}, median and range of the runs")
        for (label, unit), runs in self._runs.items():
            if len(runs) == 1:
                continue
            line = f"  {label + ', ' + unit:54s}{format_spread([run[-1] for run in runs])}"
            if len(runs[0]) > 1:
                line += f", from {format_spread([run[0] for run in runs])}"
                line += f", growth {format_spread([_growth(run) for run in runs])}"
            print(line, flush=True)


def _growth(values: Sequence[float]) -> float:
    return values[-1] / values[0]
