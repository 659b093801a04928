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
from itertools import dropwhile, takewhile
from pathlib import Path

from aggregator.config import Config
from aggregator.model import Story, to_json
from aggregator.people.gazetteer.loading import file_signature
from aggregator.reading.stage import ReadStage
from aggregator.revisions.corrections import without_corrections
from aggregator.version import __version__

_ANY_TIME = datetime(2000, 1, 1, tzinfo=UTC)


@dataclass(frozen=True, slots=True)
class AnalysedStory:
    """A story with the checksum of its analysis, which is empty if the analysis can't be reused."""

    story: Story
    checksum: str


class ReusableStages:
    """The first consecutive stages that declare `computes`. before, after: the other stages, which always run."""

    def __init__(self, stages: Sequence[ReadStage], version: str) -> None:
        rest = list(dropwhile(lambda stage: not _declared_fields(stage), stages))
        self.before = stages[: len(stages) - len(rest)]
        self.stages = list(takewhile(_declared_fields, rest))
        self.after = rest[len(self.stages) :]
        self._version = version

    def reuse(self, extracted: Story, previous: AnalysedStory) -> Story | None:
        """The story as these stages would return it, or None if they have to run."""
        stored = without_corrections(previous.story)
        fields = {name: getattr(stored, name) for stage in self.stages for name in stage.computes}
        story = replace(extracted, **fields)
        return story if previous.checksum and self.checksum(story) == previous.checksum else None

    def checksum(self, story: Story) -> str:
        """The checksum of a story that these stages have just returned."""
        if not self.stages or not self._version:
            return ""
        try:
            content = to_json(replace(story, fetched=_ANY_TIME, first_seen=_ANY_TIME))
        except ValueError:  # a lone surrogate
            return ""
        return sha256(f"{self._version}{content}".encode()).hexdigest()[:24]


def analysis_version(config: Config, stages: Sequence[ReadStage]) -> str:
    """A hash that changes with the files of the program and of the stages, with the settings and with the people."""
    parts = (__version__, code_signature(stages), config, file_signature(config.people_file))
    return sha256(repr(parts).encode()).hexdigest()


def code_signature(stages: Sequence[ReadStage] = ()) -> list[tuple[int, int]]:
    """The size and modification time of each file of the program and of the stages."""
    signatures = []
    for path in (*_program_files(), *_stage_files(stages)):
        with suppress(OSError):  # a broken link
            status = os.stat(path)
            signatures.append((status.st_size, status.st_mtime_ns))
    return sorted(signatures)


def _program_files() -> Iterator[str]:
    for folder, _, names in os.walk(Path(__file__).parents[1]):
        yield from (f"{folder}/{name}" for name in names if ".pyc" not in name)


def _stage_files(stages: Sequence[ReadStage]) -> Iterator[str]:
    for stage in stages:
        with suppress(TypeError, OSError):  # the class has no source file
            yield inspect.getfile(type(stage))


def _declared_fields(stage: ReadStage) -> tuple[str, ...]:
    """The declaration is not inherited, because a subclass may read the page or set more fields."""
    fields: tuple[str, ...] = vars(type(stage)).get("computes", ())
    return fields
