"""Shows what the working tree answers differently from a revision: `python -m benchmarks.changes REVISION [INPUT]`.

It needs no labels and gives no verdict: read each difference, and ask whether you meant it. Both versions run with
their default settings in temporary projects. Only their commands are used, because those stay the same in all releases.
"""

import argparse
import compileall
import json
import os
import shutil
import subprocess
import sys
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from rapidfuzz.distance import Prefix

from aggregator import demo
from aggregator.cli import exit_status
from aggregator.config.environment import PREFIX
from aggregator.config.project import PARTS
from aggregator.demo.drafts import read_drafts
from aggregator.demo.outlets import SITE_RENDERERS
from aggregator.demo.rendering import OutletRenderer
from aggregator.errors import AggregatorError, BadInput
from aggregator.model import Page
from aggregator.people.gazetteer.changes.imported import imports_directory
from aggregator.people.gazetteer.changes.record import journal_path
from aggregator.pipeline.archive import runs
from aggregator.utils.printable import sanitize

ROOT = Path(__file__).parent.parent
PEOPLE_FILE = Path("settings", "people.toml")  # in a project
PAGE_SUFFIXES = (".html", ".htm", ".mhtml", ".html.gz")
DIGEST_DAYS = 7  # those with the most stories
SEARCHED_PEOPLE = 10  # those with the most stories
SEARCH_RESULTS = 20
SHOWN_LINES = 3  # of those that an example has lost, and of those that it has gained
SHOWN_CHARS = 140
CONTEXT_CHARS = 30  # what is shown before the first character that differs

Record = Mapping[str, Any]  # a line of a command's JSON Lines
Answers = Mapping[str, Sequence[str]]  # the lines that one version gives for each page, story, day or search


@dataclass(frozen=True, slots=True)
class Comparison:
    """One kind of answer, such as "title", from the revision and from the working tree."""

    kind: str
    old: Answers
    new: Answers

    def list_subjects(self) -> list[str]:
        """Return the pages, stories, days or searches for which either version has an answer."""
        return list({**self.old, **self.new})

    def list_changed(self) -> list[str]:
        """Return the subjects whose answers differ."""
        return [subject for subject in self.list_subjects() if self.old.get(subject) != self.new.get(subject)]


@dataclass(frozen=True, slots=True)
class Version:
    """A version of the program. code: the folder that has its packages. folder: for all that it writes."""

    name: str
    code: Path
    folder: Path

    def create_project(self, people_file: Path | None) -> None:
        """Create the project in which the commands run. people_file: its own people, if any."""
        project = self.folder / "project"
        project.mkdir(parents=True)
        self.run("init", ".", "--empty")
        if people_file:
            copy_people(people_file, project / PEOPLE_FILE)

    def start(self, *arguments: str, **streams: Any) -> subprocess.Popen[str]:
        """Start Python with these arguments in the project. streams: `stdin`, `stdout` and `stderr`."""
        # The user's variables could name a real index, and a shared cache could hide a change.
        environment = {
            name: text for name, text in os.environ.items() if not name.upper().startswith((PREFIX, "SCRAPY_"))
        }
        environment |= {"PYTHONPATH": str(self.code), "XDG_CACHE_HOME": str(self.folder / "cache"), "TZ": "UTC"}
        command = [sys.executable, *arguments]
        return subprocess.Popen(command, cwd=self.folder / "project", env=environment, encoding="utf-8", **streams)

    def run(self, *arguments: str) -> str:
        """Run a command, and return its output. Raises BadInput if it fails."""
        streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        with self.start("-m", "aggregator", *arguments, **streams) as process:
            output, errors = process.communicate()
        if process.returncode not in (0, exit_status.NEEDS_ATTENTION):
            raise BadInput(f"`aggregator {' '.join(arguments)}` failed in {self.name}: {errors.strip()}")
        return output


@dataclass(frozen=True, slots=True)
class VersionPair:
    """The revision and the working tree."""

    old: Version
    new: Version

    def run(self, *arguments: str) -> list[str]:
        """Run a command in both at once, and return the old and the new output."""
        with ThreadPoolExecutor() as pool:
            return list(pool.map(lambda version: version.run(*arguments), (self.old, self.new)))

    def read_records(self, *arguments: str) -> list[list[Record]]:
        """Do the same for a command that writes JSON Lines."""
        outputs = self.run(*arguments, "--format", "jsonl")
        return [[json.loads(line) for line in output.split("\n") if line] for output in outputs]


PAGE_FIELDS: Mapping[str, Callable[[Record], list[str]]] = {
    "kind": lambda page: _name_values(page, "kind", "dropped", "error"),
    "title": lambda page: _split_lines(page.get("title")),
    "date": lambda page: _name_values(page, "published", "published_precision", "updated"),
    "authors": lambda page: list(page.get("authors") or ()),
    "body": lambda page: _split_lines(page.get("body")),
    "promotion": lambda page: _name_values(page, "promotion"),
}
STORY_FIELDS: Mapping[str, Callable[[Record], list[str]]] = {
    "imported text": lambda story: _split_lines(story["title"]) + _split_lines(story["body"]),
    "people": lambda story: [f"{person['name']} ({person['role']})" for person in story["people"]],
    "labels and topics": lambda story: _name_values(story, "label", "status", "happenings", "promotion"),
}


def _split_lines(text: str | None) -> list[str]:
    return [line for line in (text or "").splitlines() if line.strip()]


def _name_values(record: Record, *names: str) -> list[str]:
    return [f"{name}: {record[name]}" for name in names if record.get(name)]


def extract_revision(revision: str, folder: Path) -> None:
    """Write the program of a revision into a new folder. Raises BadInput if git doesn't have it."""
    command = ["git", "archive", "--end-of-options", revision, "aggregator", *PARTS]
    archive = subprocess.run(command, cwd=ROOT, capture_output=True, check=False)
    if archive.returncode:
        reason = archive.stderr.decode(errors="replace").strip()
        raise BadInput(f"the revision {revision!r} cannot be read ({reason}); name a commit, such as HEAD")
    folder.mkdir()
    subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)


def prepare_version(revision: str | None, folder: Path) -> Version:
    """Return a revision, or else the working tree, with its modules compiled."""
    folder.mkdir()
    code = folder / "code" if revision else ROOT
    if revision:
        extract_revision(revision, code)
    compileall.compile_dir(code / "aggregator", quiet=1)
    return Version(revision or "the working tree", code, folder)


def find_people_file(path: Path) -> Path:
    """Return the people file of a project, or the file itself. Raises BadInput if there is no such list of people."""
    people_file = path / PEOPLE_FILE if path.is_dir() else path
    has_people = people_file.exists() or journal_path(people_file).exists()
    if people_file.suffix != ".toml" or not has_people:
        raise BadInput(f"{str(path)!r} has no list of people; name a project, or a file such as its {PEOPLE_FILE}")
    return people_file


def copy_people(source: Path, target: Path) -> None:
    """Copy a people file with its journal and the people that the journal imports. Each of them may be missing."""
    if source.exists():
        shutil.copyfile(source, target)
    if journal_path(source).exists():
        shutil.copyfile(journal_path(source), journal_path(target))
    if imports_directory(source).exists():
        shutil.copytree(imports_directory(source), imports_directory(target))


def render_demo_pages() -> Iterator[Page]:
    """Yield the pages of the demo's outlets, without serving them."""
    now = datetime.now(UTC) - timedelta(days=7)  # so that each of their days is over, and has a digest
    drafts = read_drafts(now)
    for name, render_site in SITE_RENDERERS.items():
        origin = f"https://{name}.example"
        outlet = OutletRenderer(name, origin, now, tuple(draft for draft in drafts if draft.outlet == name))
        for resource in render_site(outlet):
            if "html" in resource.content_type:
                headers = {"content-type": resource.content_type}
                yield Page(origin + resource.path, resource.body, name, now, resource.status, headers)


def read_archived_pages(folder: Path) -> Iterator[Page]:
    """Yield the pages in a project's archive, or in an archive's own folder. It takes no lock, so it writes nothing."""
    for archive in (folder, folder / "var" / "archive"):
        for path in runs.list_files(archive, runs.INCOMING, runs.QUARANTINE, runs.DONE):
            yield from runs.read_pages(path)


def save_pages(pages: Iterable[Page], folder: Path) -> list[Record]:
    """Write pages to files, and return a manifest for `aggregator read`, with the last page of each URL."""
    entries: dict[str, Record] = {}
    for page in pages:
        if page.status != 200 or not page.body:
            continue
        path = entries[page.url]["path"] if page.url in entries else str(folder / f"{len(entries)}.html")
        Path(path).write_bytes(page.body)
        fetched, headers = page.fetched.isoformat(), dict(page.headers)
        entries[page.url] = {"id": page.url, "url": page.url, "path": path, "fetched": fetched, "headers": headers}
    return list(entries.values())


def list_saved_pages(folder: Path) -> list[Record]:
    """Return a manifest of the pages in a folder. Its truth.jsonl may give their URLs, as {id, url} by file name."""
    truth = folder / "truth.jsonl"
    rows = map(json.loads, truth.read_bytes().splitlines()) if truth.exists() else ()
    urls = {str(row["id"]): row.get("url") for row in rows}
    fetched = datetime.now(UTC).isoformat()  # "2 hours ago" must mean the same to both versions
    entries: list[Record] = []
    for path in sorted(folder.rglob("*")):
        if path.name.lower().endswith(PAGE_SUFFIXES):
            url = urls.get(path.name.partition(".")[0])
            entries.append({"id": str(path.relative_to(folder)), "url": url, "path": str(path), "fetched": fetched})
    return entries


def write_records(path: Path, records: Iterable[Record]) -> Path:
    """Write a file of JSON Lines, and return its path."""
    path.write_text("".join(f"{json.dumps(record)}\n" for record in records), encoding="utf-8")
    return path


def compare_fields(
    fields: Mapping[str, Callable[[Record], list[str]]], old: Mapping[str, Record], new: Mapping[str, Record]
) -> Iterator[Comparison]:
    """Compare each field of two sets of records."""
    for kind, get_lines in fields.items():
        old_lines, new_lines = ({name: get_lines(record) for name, record in side.items()} for side in (old, new))
        yield Comparison(kind, old_lines, new_lines)


def compare_stories(versions: VersionPair, file: Path) -> Iterator[Comparison]:
    """Import a file into both versions, and compare what they make of it. Raises BadInput if it has no story."""
    versions.run("index", "add", str(file))
    old_stories, new_stories = versions.read_records("export")
    names = {story["url"]: f"{story['title']} <{story['url']}>" for story in (*new_stories, *old_stories)}
    old, new = _name_stories(old_stories, names), _name_stories(new_stories, names)
    if not old and not new:
        raise BadInput(f"{str(file)!r} has no story that can be imported; `aggregator index add` says why")
    yield from compare_fields(STORY_FIELDS, old, new)
    yield Comparison("duplicates", _list_originals(old), _list_originals(new))
    yield Comparison("events", _list_companions(old), _list_companions(new))
    yield _compare_digests(versions, old.values())
    yield _compare_searches(versions, old.values(), names)


def _name_stories(stories: Sequence[Record], names: Mapping[str, str]) -> dict[str, Record]:
    """Return the stories by the names of their URLs. A rule may change ids, so they only tell a URL's stories apart."""
    counts = Counter(story["url"] for story in stories)
    named = {}
    for story in stories:
        name = names[story["url"]]
        named[name if counts[story["url"]] == 1 else f"{name} {story['id']}"] = story
    return dict(sorted(named.items()))


def _list_originals(stories: Mapping[str, Record]) -> Answers:
    names = {story["id"]: name for name, story in stories.items()}
    originals: dict[str, list[str]] = {name: [] for name in stories}
    for name, story in stories.items():
        if original := story["duplicate_of"]:
            originals[name].append(f"{story['duplicate_kind']} of {names.get(original, original)}")
    return originals


def _list_companions(stories: Mapping[str, Record]) -> Answers:
    """Return the other stories in the event of each story. The ids of events may differ without a change."""
    events = defaultdict(list)
    for name, story in stories.items():
        events[story["cluster"] or story["id"]].append(name)
    return {name: [other for other in event if other != name] for event in events.values() for name in event}


def _compare_digests(versions: VersionPair, stories: Iterable[Record]) -> Comparison:
    days = Counter(story["published"][:10] for story in stories if story["published"])
    old, new = {}, {}
    for day, _ in sorted(days.most_common(DIGEST_DAYS)):
        digests = versions.run("digest", "--date", day, "--format", "markdown", "--out", "-")
        old[day], new[day] = map(_split_lines, digests)
    return Comparison("digests", old, new)


def _compare_searches(versions: VersionPair, stories: Iterable[Record], names: Mapping[str, str]) -> Comparison:
    people = Counter(person["name"] for story in stories for person in story["people"] if person["role"] == "about")
    old, new = {}, {}
    for name, _ in people.most_common(SEARCHED_PEOPLE):
        results = versions.read_records("search", name, "--limit", str(SEARCH_RESULTS))
        old[name], new[name] = ([names[story["url"]] for story in hits] for hits in results)
    return Comparison("searches", old, new)


def compare_versions(
    revision: str, source: Path | None, folder: Path, people_file: Path | None = None
) -> Iterator[Comparison]:
    """Compare the working tree with a revision.

    source: None for the demo. folder: an empty one, to work in. people_file: the own people of both projects.
    """
    if not source and not people_file:
        people_file = Path(demo.__file__).with_name("people.toml")
    extract_revision(revision, folder / "code")
    versions = VersionPair(
        Version(revision, folder / "code", folder / "old"), Version("the working tree", ROOT, folder / "new")
    )
    for version in (versions.old, versions.new):
        version.create_project(people_file)
    if source and not source.is_dir():
        yield from compare_stories(versions, source)
        return

    entries = save_pages(read_archived_pages(source) if source else render_demo_pages(), folder)
    if source and not entries:
        entries = list_saved_pages(source)
    if not entries:
        raise BadInput(f"{str(source)!r} has no pages; name a folder of HTML files, a project, or its ARCHIVE_DIR")
    manifest = write_records(folder / "manifest.jsonl", entries)
    old, new = versions.read_records("read", "--manifest", str(manifest))
    yield from compare_fields(PAGE_FIELDS, {page["id"]: page for page in old}, {page["id"]: page for page in new})
    if not source:
        stories = (page for page in old if not page["dropped"] and not page["error"])
        yield from compare_stories(versions, write_records(folder / "stories.jsonl", stories))


def describe_change(old: Sequence[str] | None, new: Sequence[str] | None) -> list[str]:
    """Return the first lines that an answer has lost and gained. None stands for a story that a version lacks."""
    if old is None or new is None:
        return ["only in the working tree" if old is None else "only in the revision"]
    lost = list((Counter(old) - Counter(new)).elements())
    gained = list((Counter(new) - Counter(old)).elements())
    if not lost and not gained:
        before, after = next(pair for pair in zip(old, new, strict=True) if pair[0] != pair[1])
        return [f"another order: {after[:SHOWN_CHARS]}", f"now precedes:  {before[:SHOWN_CHARS]}"]
    if lost and gained:  # a long paragraph may differ only at its end
        start = Prefix.similarity(lost[0], gained[0]) - CONTEXT_CHARS
        if start > CONTEXT_CHARS:
            lost[0], gained[0] = f"…{lost[0][start:]}", f"…{gained[0][start:]}"
    lines = []
    for sign, changed in (("-", lost), ("+", gained)):
        lines += [f"{sign} {line[:SHOWN_CHARS]}" for line in changed[:SHOWN_LINES]]
        if len(changed) > SHOWN_LINES:
            lines.append(f"{sign} and {len(changed) - SHOWN_LINES} more")
    return lines


def print_comparison(comparison: Comparison, examples: int) -> None:
    """Print how many answers differ, and the first examples."""
    changed = comparison.list_changed()
    print(f"{comparison.kind}: {len(changed):,} of {len(comparison.list_subjects()):,} differ", flush=True)
    for subject in changed[:examples]:
        print(f"  {sanitize(subject)}")
        for line in describe_change(comparison.old.get(subject), comparison.new.get(subject)):
            print(f"    {sanitize(line)}")


def main(arguments: Sequence[str] | None = None) -> None:
    """Print the differences. The exit status is 1 only if the comparison could not be made."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("revision", help="a commit, such as HEAD or that of the last release")
    parser.add_argument(
        "input",
        nargs="?",
        type=Path,
        help="a folder of saved pages, a project, its ARCHIVE_DIR, or an export of stories; default: the demo",
    )
    parser.add_argument("--examples", type=int, default=5, help="how many differences of each kind are shown")
    parser.add_argument("--people", type=Path, help="a project or a people.toml, whose people both versions also know")
    options = parser.parse_args(arguments)
    if options.input and not options.input.exists():
        parser.error(f"{str(options.input)!r} does not exist")
    source = options.input.resolve() if options.input else None
    try:
        people_file = find_people_file(options.people.resolve()) if options.people else None
        with TemporaryDirectory() as folder:
            for comparison in compare_versions(options.revision, source, Path(folder), people_file):
                print_comparison(comparison, options.examples)
    except AggregatorError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
