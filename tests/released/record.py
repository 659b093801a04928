"""Records what the checked-out commit offers and stores, in `data/COMMIT/`. Run it once for each release:

python -m tests.released.record COMMIT http://127.0.0.1:9200
"""

import inspect
import json
import lzma
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path
from pkgutil import resolve_name
from typing import Any
from urllib.request import urlopen

from fastapi.routing import iter_route_contexts

import settings
from aggregator.cli.commands import LazyCommands
from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Everything
from aggregator.pipeline.archive.compaction import MIN_AGE, compact
from aggregator.pipeline.exporting.exports import EXPORT_FIELDS
from aggregator.serialization import to_dict
from docs.python_reference import NAMES, field_names, supported_members
from tests.support.backends import temporary_server_index
from tests.support.openapi_routes import list_routes
from tests.support.releases import RELEASES_DIR, walk_commands
from tests.support.web import API, make_app, make_client

ELASTIC_NAME = "released0"  # the tests replace it with a name of their own
ELASTIC_SETTINGS = ("number_of_shards", "auto_expand_replicas", "merge", "analysis", "number_of_replicas")


def describe_parameters(function: Any) -> list[str]:
    """Return the parameters in the notation that `test_python_names.check_parameters` reads."""
    descriptions = []
    for parameter in inspect.signature(function).parameters.values():
        if parameter.name in ("self", "cls") or parameter.kind in (parameter.VAR_POSITIONAL, parameter.VAR_KEYWORD):
            continue
        prefix = {parameter.KEYWORD_ONLY: "*", parameter.POSITIONAL_ONLY: "/"}.get(parameter.kind, "")
        descriptions.append(prefix + parameter.name + ("" if parameter.default is parameter.empty else "="))
    return descriptions


def list_names() -> Iterator[tuple[str, list[str] | None]]:
    """Yield the supported names and their members, as "module:name", each with its parameters if it has any."""
    for name in NAMES:
        value = resolve_name(name)
        yield name, describe_parameters(value) if inspect.isfunction(value) else None
        yield from ((f"{name}.{field}", None) for field in field_names(value))
        for key, member in supported_members(name).items():
            yield f"{name}.{key}", describe_parameters(member) if inspect.isroutine(member) else None


def describe_interface(index: Index) -> dict[str, Any]:
    app = make_app(index)
    commands = {path: command for name, top in LazyCommands().items() for path, command in walk_commands(top, name)}
    return {
        "commands": {path: _describe_command(command) for path, command in commands.items()},
        "export_fields": list(EXPORT_FIELDS),
        "pages": sorted({route.path for route in iter_route_contexts(app.routes) if not route.path.startswith(API)}),
        "routes": list_routes(make_client(app).get(f"{API}/openapi.json").json()),
        "settings": sorted(name for name in vars(settings) if name.isupper()),
    }


def _describe_command(command: Any) -> dict[str, Any]:
    names = [name for parameter in command.params for name in (*parameter.opts, *parameter.secondary_opts)]
    options = sorted(name for name in names if name.startswith("-"))
    return {"arguments": len(names) - len(options), "options": options}


def list_stored(index: Index) -> Iterator[dict[str, Any]]:
    for story in index.scan(Everything()):
        yield {"kind": "story", "id": story.id, "value": to_dict(story)}
    for record in index.scan_pages(None):
        yield {"kind": "page", "id": record.url, "value": to_dict(record)}
    for kind in index.entry_kinds():
        for entry in index.list_entries(kind):
            value = {"kind": kind, "key": entry.key, "value": dict(entry.value)}
            yield {"kind": "entry", "id": f"{kind} {entry.key}", "value": value}


def dump_elasticsearch(server: str) -> dict[str, Any]:
    indexes = {}
    for name, index in _get(f"{server}/{ELASTIC_NAME}*").items():
        hits = _get(f"{server}/{name}/_search?size=10000&version=true")["hits"]["hits"]
        indexes[name] = {
            "settings": {key: value for key, value in index["settings"]["index"].items() if key in ELASTIC_SETTINGS},
            "mappings": index["mappings"],
            "aliases": index["aliases"],
            "documents": [{"id": hit["_id"], "version": hit["_version"], "source": hit["_source"]} for hit in hits],
        }
    return indexes


def _get(url: str) -> Any:
    with urlopen(url, timeout=60) as response:
        return json.load(response)


def run_command(project: Path, *arguments: str, statuses: tuple[int, ...] = (0,)) -> None:
    command = [sys.executable, "-m", "aggregator", *arguments]
    result = subprocess.run(command, cwd=project, check=False, stdout=subprocess.DEVNULL)
    if result.returncode not in statuses:
        raise subprocess.CalledProcessError(result.returncode, command)


def create_project(project: Path) -> None:
    run_command(project.parent, "demo", project.name, "--port", "8901")
    run_command(project, "people", "add", "Perpetua Lindqvist", "--alias", "The Lindqvist", "--occupation", "singer")
    run_command(project, "watch", "add", "quill", 'about:"Odessa Quill"', "--to", "feed")
    run_command(project, "forget", "https://news.example/taken-down", "--reason", "request", "--yes", statuses=(0, 3))
    with closing(open_index(f"embedded:{project / 'var/index'}")) as index:
        moved, *others = index.scan(Everything())
        index.regroup(
            {moved.id: next(story.cluster for story in others if story.cluster != moved.cluster)}, by="editor"
        )
    compact(project / "var/archive", datetime.now(UTC) + 2 * MIN_AGE, pack=True)


def _write_xz(path: Path, text: str) -> None:
    path.write_bytes(lzma.compress(text.encode()))


def record(folder: Path, server: str, project: Path) -> None:
    create_project(project)
    folder.mkdir(exist_ok=True)
    for name in ("interface.json", "python.json.xz"):  # only the last release's interface is promised
        for path in RELEASES_DIR.glob(f"*/{name}"):
            path.unlink()
    with closing(open_index(f"embedded:{project / 'var/index'}")) as index:
        _write_xz(folder / "expected.jsonl.xz", "".join(f"{json.dumps(row)}\n" for row in list_stored(index)))
        (folder / "interface.json").write_text(json.dumps(describe_interface(index), indent=1, sort_keys=True) + "\n")
    _write_xz(folder / "python.json.xz", json.dumps(dict(list_names()), indent=0))
    with temporary_server_index(server, ELASTIC_NAME) as address:
        run_command(project, "index", "copy", "embedded:var/index", address)
        _write_xz(folder / "elasticsearch.json.xz", json.dumps(dump_elasticsearch(server)))
    with tarfile.open(folder / "project.tar.xz", "w:xz") as archive:
        archive.add(project, ".", filter=lambda member: None if "__pycache__" in member.name else member)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        record(RELEASES_DIR / sys.argv[1], sys.argv[2], Path(temporary) / "project")
