"""Creates a project with real or invented news for a version of the program, and sends it timed requests."""

import gzip
import json
import re
import shlex
import shutil
import subprocess
import time
from collections import defaultdict
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import quote

from aggregator.cli import exit_status
from aggregator.errors import BadInput
from benchmarks.changes import ROOT, Version
from benchmarks.corpus import Corpus, person_id, time_of
from benchmarks.interfaces.catalogue import COMMAND, MCP, TimedRequest
from benchmarks.interfaces.probe import COUNT_FILE, PEOPLE_FOLDER
from benchmarks.labelled import locate, write_jsonl
from benchmarks.resources import children_cpu_s
from benchmarks.scale.news import YEAR_STORIES, fill_indexes

INVENTED = "invented"
EMBEDDED_FOLDER = "var/index"
_CURSOR = re.compile(r'(?:(?<="next":")|(?<=after=))[^"&]+')  # on Elasticsearch, it has a random point in time
_PROBE = f"""
import sys
sys.modules["pytest"] = None  # time_machine would import it, which takes a third of the time of a short command
sys.path.append({str(ROOT)!r})  # after the version's own code
from benchmarks.interfaces.probe import main
main()
"""


@dataclass(frozen=True, slots=True)
class NewsSet:
    """name: INVENTED, or a folder of the labelled data. size: the number of its latest stories that are used."""

    name: str
    size: int

    def read_rows(self) -> list[dict[str, str]]:
        """Return the real stories as `index add` reads them, oldest first."""
        with gzip.open(locate(self.name, "stories.jsonl.gz"), "rt", encoding="utf-8") as file:
            stories = sorted(map(json.loads, file), key=lambda story: story["published"])
        return [
            {"title": story["title"], "url": story["url"], "body": story["text"], "published": story["published"]}
            for story in stories[-self.size :]
        ]

    def find_end(self) -> datetime:
        """Return the time just after the last story, at which the clock stands."""
        if self.name == INVENTED:
            return time_of(YEAR_STORIES) - timedelta(seconds=1)
        return datetime.fromisoformat(self.read_rows()[-1]["published"]) + timedelta(minutes=1)


@dataclass(frozen=True, slots=True)
class Answer:
    """status: as in HTTP, also for a tool or a command. cpu_ms: without that of a search server."""

    status: int
    text: str
    cpu_ms: float
    wall_ms: float
    index_requests: int

    @property
    def is_success(self) -> bool:
        return 200 <= self.status < 300


@dataclass(frozen=True, slots=True)
class TimedProject:
    """A version's project, whose clock stands at *now*. address: on Elasticsearch, or empty for the embedded index."""

    version: Version
    address: str
    now: datetime

    @property
    def folder(self) -> Path:
        return self.version.folder / "project"

    def fill(self, news: NewsSet) -> None:
        """Create the project, and store the news. Raises BadInput if a command fails."""
        self.version.create_project(None)
        with (self.folder / "settings/__init__.py").open("a") as settings:
            settings.write(f"WEB_RATE = 100_000\nINDEX = {self.address or f'embedded:{EMBEDDED_FOLDER}'!r}\n")
        if news.name == INVENTED:
            _write_invented_people(self.folder / PEOPLE_FOLDER)
            fill_indexes({self.address or f"embedded:{self.folder / EMBEDDED_FOLDER}": news.size})
            return
        stories_file = write_jsonl(self.version.folder / "stories.jsonl", news.read_rows())
        for arguments in (["index", "add", str(stories_file)], ["job", "retag"]):
            answer = self.run_command(arguments)
            if not answer.is_success:
                raise BadInput(f"`aggregator {shlex.join(arguments)}` failed in {self.version.name}: {answer.text}")

    def fill_from(self, kept_folder: Path, news: NewsSet) -> None:
        """Copy the project from a folder, in which it is created first if it is not there. It must be embedded."""
        if not kept_folder.exists():
            unfinished = kept_folder.with_name(f"{kept_folder.name}.unfinished")
            shutil.rmtree(unfinished, ignore_errors=True)
            replace(self, version=replace(self.version, folder=unfinished)).fill(news)
            unfinished.rename(kept_folder)
        shutil.copytree(kept_folder, self.version.folder)

    def start_probe(self, *command: str, **streams: Any) -> subprocess.Popen[str]:
        """Start `probe.py` in the project."""
        backend = "elasticsearch" if self.address else "embedded"
        return self.version.start("-c", _PROBE, backend, self.now.isoformat(), *command, **streams)

    def run_command(self, arguments: list[str]) -> Answer:
        """Run a command in a new process, whose start is part of its time."""
        streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        cpu_s, wall_s = children_cpu_s(), time.perf_counter()
        with self.start_probe(*arguments, **streams) as process:
            output, errors = process.communicate()
        cpu_ms, wall_ms = 1000 * (children_cpu_s() - cpu_s), 1000 * (time.perf_counter() - wall_s)
        if process.returncode not in (0, exit_status.NEEDS_ATTENTION):
            return Answer(500, errors, cpu_ms, wall_ms, 0)
        return Answer(200, output, cpu_ms, wall_ms, int((self.folder / COUNT_FILE).read_text()))


class ProjectClient:
    """Sends requests to a project. routes: the method and path of each route, and MCP with the name of each tool."""

    def __init__(self, project: TimedProject, probe: subprocess.Popen[str]) -> None:
        self.project = project
        self._probe = probe
        self.routes = [(method, route) for method, route in self._read_line()]

    def send(self, request: TimedRequest, values: Mapping[str, str]) -> Answer:
        """Return the answer, without the project's own folder, index and cursors. values: for the words in braces."""
        if request.method == COMMAND:
            answer = self.project.run_command([_fill(word, values) for word in request.target.split()])
        else:
            in_url = {name: quote(value) for name, value in values.items()}
            target = request.target if request.method == MCP else _fill(request.target, in_url)
            fields = {"method": request.method, "route": request.route, "target": target}
            print(json.dumps(fields | {"body": _fill_body(request, values)}), file=self._probe.stdin, flush=True)
            answer = Answer(**self._read_line())
        text = answer.text.replace(str(self.project.version.folder), "FOLDER")
        if self.project.address:
            text = _CURSOR.sub("CURSOR", text.replace(self.project.address, "INDEX"))
        return replace(answer, text=text)

    def _read_line(self) -> Any:
        assert self._probe.stdout
        line = self._probe.stdout.readline()
        if not line:
            raise BadInput(f"the application of {self.project.version.name} has failed; see its error above")
        return json.loads(line)


@contextmanager
def open_client(project: TimedProject) -> Iterator[ProjectClient]:
    """Yield a client of the project's web application, its server for MCP and its commands."""
    with project.start_probe(stdin=subprocess.PIPE, stdout=subprocess.PIPE) as probe:
        yield ProjectClient(project, probe)


def _write_invented_people(folder: Path) -> None:
    """Write them in the form of the shipped list. As a project's own people, they would be counted for each visitor."""
    people = [f"{person_id(name)},{name},,,,,2," for name in Corpus().names]
    tables = {
        "people": ["id,name,aliases,occupations,born,qid,fame,links", *people],
        "couples": ["name,people"],
        "groups": ["id,name,aliases,kind,members"],
        "not_people": ["name,kind"],
    }
    folder.mkdir()
    for name, lines in tables.items():
        (folder / f"{name}.csv").write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")


def _fill(template: str, values: Mapping[str, str]) -> str:
    """Replace the words in braces. One without a value, such as the secret in a path, becomes "none"."""
    return template.format_map(defaultdict(lambda: "none", values))


def _fill_body(request: TimedRequest, values: Mapping[str, str]) -> dict[str, Any] | None:
    if request.body is None:
        return None
    return {name: _fill(value, values) if isinstance(value, str) else value for name, value in request.body.items()}
