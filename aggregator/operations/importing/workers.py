"""Analyses the stories of a large import in worker processes, while the command stores the earlier ones."""

from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import Future
from dataclasses import dataclass, replace

from aggregator.config import Config
from aggregator.errors import AggregatorError
from aggregator.model import Story
from aggregator.operations.importing.records import ExportedState, mark_borrowed_section
from aggregator.operations.importing.repairs import NO_BODY, RawBody
from aggregator.pipeline.workers.pool import ReaderPool

RECORDS_WITHOUT_WORKERS = 200  # starting the workers costs as much as analysing a hundred stories
RECORDS_PER_TASK = 10  # with a single one, a worker would mostly wait for the busy command to send the next
MIN_TASKS_AHEAD = 20  # enough to keep the workers busy while a batch is stored


@dataclass(frozen=True, slots=True)
class ParsedRecord:
    """A record of a file, as a story.

    place: where it is in its file, such as "line 7".
    analysed: the story after READ_STAGES, if a worker has run them.
    raw_body: its text as the file has it.
    """

    place: str
    story: Story
    state: ExportedState | None
    analysed: Story | None = None
    raw_body: RawBody = NO_BODY

    def for_analysis(self) -> Story:
        """Return the story as READ_STAGES get it."""
        return mark_borrowed_section(self.story, self.state)


_Task = tuple[Sequence[ParsedRecord | str], Future[list[Story | None]] | None]


class ImportWorkers:
    """The workers of one import. They start only if it has more than RECORDS_WITHOUT_WORKERS records."""

    def __init__(self, config: Config) -> None:
        self._pool = ReaderPool(config)
        self._record_count = 0

    def analyse_ahead(self, records: Iterable[ParsedRecord | str]) -> Iterator[ParsedRecord | str]:
        """Yield the records, and the messages among them, in their order.

        The caller analyses those that lack `analysed`: the first ones, and any on which a stage or a worker failed.
        So it gets the same errors as without workers.
        """
        tasks: deque[_Task] = deque()
        chunk: list[ParsedRecord | str] = []
        read_error = None
        try:
            for record in records:
                chunk.append(record)
                if len(chunk) == RECORDS_PER_TASK:
                    tasks.append(self._submit(chunk))
                    chunk = []
                if len(tasks) > MIN_TASKS_AHEAD + self._pool.processes:
                    yield from _collect(tasks.popleft())
        except (AggregatorError, OSError) as error:  # the records before the damage in a file are still good
            read_error = error
        tasks.append(self._submit(chunk))
        for task in tasks:
            yield from _collect(task)
        if read_error:
            raise read_error

    def close(self) -> None:
        """End the workers."""
        self._pool.close()

    def _submit(self, records: Sequence[ParsedRecord | str]) -> _Task:
        stories = [record.for_analysis() for record in records if isinstance(record, ParsedRecord)]
        self._record_count += len(stories)
        if self._record_count <= RECORDS_WITHOUT_WORKERS or self._pool.processes == 1:
            return records, None
        return records, self._pool.analyse_many(stories)


def _collect(task: _Task) -> Iterator[ParsedRecord | str]:
    """Wait for a task, and yield its records with the results that it has."""
    records, future = task
    if future is None or future.exception():
        yield from records
        return
    stories = iter(future.result())
    for record in records:
        if isinstance(record, ParsedRecord):
            yield replace(record, analysed=next(stories))
        else:
            yield record
