"""A large import analyses its stories in workers, with the same result as in one process."""

import json
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.index.takedowns import Takedown, TakedownCache, save_takedown
from aggregator.operations.importing import importer
from aggregator.operations.importing.workers import RECORDS_WITHOUT_WORKERS, ImportWorkers
from settings import READ_STAGES
from tests.support.project import LONG_AGO, Project
from tests.support.waiting import WAIT_LIMIT_S

LARGE = RECORDS_WITHOUT_WORKERS + 45
STAGE = """
import multiprocessing, os
from dataclasses import replace

from aggregator.drops import Drop
from aggregator.stage import ReadStage


class Picky(ReadStage):
    def process(self, reading):
        is_worker = multiprocessing.parent_process() is not None
        if reading.story.url.endswith("/215"):
            raise Drop("not this one")
        if reading.story.url.endswith("/225") and is_worker:
            os._exit(1)
        return replace(reading.story, authors=("Worker" if is_worker else "Command",))
"""
SCRIPT_WITHOUT_GUARD = """
from pathlib import Path

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.operations.importing.importer import import_files

print("started")
index = open_index("embedded:index")
print(sum(step.stories for step in import_files(index, Config.load(), [Path("stories.jsonl")])))
index.close()
"""


def url_of(number: int) -> str:
    return f"https://harbourpost.example/{number}"


def write_records(folder: Path, count: int, last_line: str = "") -> Path:
    lines = []
    for number in range(1, count + 1):
        record = {
            "url": url_of(number),
            "title": f"Mara Quill sells boat{number}",
            "date": f"{1995 + number % 9}-03-04",
        }
        lines.append(json.dumps(record))
    file = folder / "stories.jsonl"
    file.write_text("\n".join([*lines, last_line]))
    return file


def test_workers_give_the_same_stories_and_errors_even_if_one_crashes(project: Project) -> None:
    file = write_records(project.folder, LARGE, last_line="{broken")
    (project.folder / "picky.py").write_text(STAGE)
    stages = ",".join((*READ_STAGES, "picky.Picky"))
    other_index = f"embedded:{project.folder / 'other'}"

    result = project.run("index", "add", str(file), READ_STAGES=stages)
    assert result == project.run("index", "add", str(file), READ_STAGES=stages, READ_PROCESSES="1", INDEX=other_index)
    assert "record 215: not this one" in result.err

    stories = project.stories()
    assert len(stories) == LARGE - 1
    analysers = [stories[url_of(number)].authors[0] for number in (200, 201, 216, 225, LARGE)]
    assert analysers == ["Command", "Worker", "Worker", "Command", "Worker"]
    varying = {"authors": (), "fetched": LONG_AGO, "first_seen": LONG_AGO, "revised": None, "fetches": ()}
    for url, expected in project.stories(other_index).items():
        assert replace(stories[url], **varying) == replace(expected, **varying)


def test_a_script_needs_no_main_guard(tmp_path: Path) -> None:
    write_records(tmp_path, LARGE)
    (tmp_path / "script.py").write_text(SCRIPT_WITHOUT_GUARD)
    command = [sys.executable, "script.py"]
    result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=WAIT_LIMIT_S)
    assert (result.stdout, result.stderr) == (f"started\n{LARGE}\n", "")


def test_the_records_before_the_damage_in_a_file_are_passed_on() -> None:
    messages = [f"line {number}" for number in range(25)]

    def read() -> Iterator[str]:
        yield from messages
        raise BadInput("the file is damaged")

    received = []
    with closing(ImportWorkers(Config.load())) as workers, pytest.raises(BadInput, match="damaged"):
        received.extend(workers.analyse_ahead(read()))
    assert received == messages


@pytest.mark.usefixtures("small_gazetteer")
def test_a_takedown_stops_a_record_that_was_read_ahead(
    index: Index, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(importer, "BATCH_SIZE", 1)
    monkeypatch.setattr(TakedownCache, "is_stale", True)
    steps = importer.import_files(index, Config.load(), [write_records(tmp_path, 2)], use_workers=True)
    assert next(steps).stories == 1
    save_takedown(index, Takedown(url_of(2), False, datetime.now(UTC), "editor"))
    (error,) = [step.error for step in steps if step.error]
    assert "was taken down" in error
