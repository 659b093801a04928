"""Lets a recheck reuse the stored analysis of a story, such as its people, if the same story was extracted again.

The page log keeps a checksum of the analysed story and of the code, settings and people that produced it. The stored
fields are reused only if they give that checksum together with today's extraction. So reuse never changes a result.
"""

import inspect
import os
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from hashlib import sha256
from pathlib import Path

from aggregator.config import Config
from aggregator.model import Story
from aggregator.people.gazetteer.loading import file_signature
from aggregator.reading.stage import ReadStage
from aggregator.revisions.corrections import without_corrections
from aggregator.serialization import to_json
from aggregator.version import __version__

_ANY_TIME = datetime(2000, 1, 1, tzinfo=UTC)


@dataclass(frozen=True, slots=True)
class AnalysedStory:
    """A story with the checksum of its analysis, which is empty if the analysis can't be reused.

    drop_reason: as in `Reading`.
    """

    story: Story
    checksum: str
    drop_reason: str = ""


class ReusableStages:
    """Divides the stages into those whose results can be reused, and those that always run.

    stages: the first run of consecutive stages that declare `computes`. before, after: the stages around that run.
    version: see `analysis_version`. If it is empty, nothing is reused.
    """

    def __init__(self, stages: Sequence[ReadStage], version: str) -> None:
        start = 0
        while start < len(stages) and not _declared_fields(stages[start]):
            start += 1
        end = start
        while end < len(stages) and _declared_fields(stages[end]):
            end += 1
        self.before = stages[:start]
        self.stages = list(stages[start:end])
        self.after = list(stages[end:])
        self._version = version

    def reuse(self, extracted: Story, previous: AnalysedStory) -> Story | None:
        """Return the story as these stages would, or None if they have to run."""
        stored = without_corrections(previous.story)
        fields = {name: getattr(stored, name) for stage in self.stages for name in stage.computes}
        story = replace(extracted, **fields)
        if previous.checksum and self.checksum(story) == previous.checksum:
            return story
        return None

    def checksum(self, story: Story) -> str:
        """Return the checksum of a story that these stages have just analysed. It is empty if it can't be reused."""
        if not self.stages or not self._version:
            return ""
        timeless = replace(story, fetched=_ANY_TIME, first_seen=_ANY_TIME, fetches=())  # these differ at each fetch
        try:
            content = to_json(timeless)
        except ValueError:  # the text has a lone surrogate
            return ""
        return sha256(f"{self._version}{content}".encode()).hexdigest()[:24]


def analysis_version(config: Config, stages: Sequence[ReadStage]) -> str:
    """Return a hash that changes with the files of the program and of the stages, the settings and the people."""
    parts = (__version__, code_signature(stages), config, file_signature(config.people_file))
    return sha256(repr(parts).encode()).hexdigest()


def code_signature(stages: Sequence[ReadStage] = ()) -> list[tuple[int, int]]:
    """Return the size and modification time of each file of the program and of the stages."""
    signatures = []
    for path in (*_program_files(), *_stage_files(stages)):
        with suppress(OSError):  # a broken link
            status = os.stat(path)
            signatures.append((status.st_size, status.st_mtime_ns))
    return sorted(signatures)


def _program_files() -> Iterator[str]:
    for folder, subfolders, names in os.walk(Path(__file__).parents[2]):
        subfolders[:] = (name for name in subfolders if name != "__pycache__")
        yield from (f"{folder}/{name}" for name in names)


def _stage_files(stages: Sequence[ReadStage]) -> Iterator[str]:
    for stage in stages:
        with suppress(TypeError, OSError):  # the class has no source file
            yield inspect.getfile(type(stage))


def _declared_fields(stage: ReadStage) -> tuple[str, ...]:
    """Return the fields that the class of a stage lists in `computes`.

    The declaration is not inherited, because a subclass may read the page or set more fields.
    """
    fields: tuple[str, ...] = vars(type(stage)).get("computes", ())
    return fields
