"""Shows what a command is doing, with a progress bar while it reads all stories."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager

from rich.console import Console
from rich.progress import BarColumn, Progress, TaskProgressColumn, TextColumn, TimeRemainingColumn

from aggregator.index import Index, Search
from aggregator.index.query.visibility import ALL_STORED


class ScanProgress:
    """Has a line for the present step, and one more during a scan."""

    def __init__(self, progress: Progress, message: str, index: Index) -> None:
        self._progress = progress
        self._step = progress.add_task(message, total=None)
        self._index = index

    def describe(self, message: str) -> None:
        """Name the present step."""
        self._progress.update(self._step, description=message)

    def track[T](self, stories: Iterable[T]) -> Iterator[T]:
        """Yield the stories of a scan, and show which share of the index they are."""
        total = self._index.search(Search(ALL_STORED, limit=0, deduplicated=False)).total
        scan = self._progress.add_task("reading all stories")
        yield from self._progress.track(stories, total, task_id=scan)
        self._progress.remove_task(scan)


@contextmanager
def show_scans(console: Console, message: str, index: Index) -> Iterator[ScanProgress]:
    """Show the progress while the block runs, if the console is a terminal. The block must not write to stdout."""
    columns = TextColumn("{task.description}", markup=False), BarColumn(), TaskProgressColumn(), TimeRemainingColumn()
    with Progress(*columns, console=console, transient=True, disable=not console.is_terminal) as progress:
        yield ScanProgress(progress, message, index)
