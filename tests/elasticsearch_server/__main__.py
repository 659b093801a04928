"""The commands that start, stop, inspect and download a search server."""

import argparse
import fcntl
import json
import shutil
import sys
import tempfile
from dataclasses import replace
from pathlib import Path
from urllib.parse import urlsplit

from tests.elasticsearch_server.distribution import (
    DISTRIBUTIONS,
    ELASTICSEARCH,
    OPENSEARCH,
    Distribution,
    Missing,
    fetch,
    get_cache_dir,
)
from tests.elasticsearch_server.node import Node, NotStarted, is_healthy, is_running, start
from tests.support.ports import is_free

USUAL_PORT = 9200


def find_developer_node(distribution: Distribution = ELASTICSEARCH) -> Node | None:
    """Return the server that the `start` command left running, or None."""
    node = _read_state(distribution)
    return node if node and node.pid and is_running(node.pid) and is_healthy(node.url) else None


def main(arguments: list[str] | None = None) -> int:
    """Run the command and return its exit status."""
    parser = argparse.ArgumentParser(prog="python -m tests.elasticsearch_server", description=__doc__)
    parser.add_argument("command", choices=list(_COMMANDS))
    parser.add_argument("server", nargs="?", choices=list(DISTRIBUTIONS), default="elasticsearch")
    options = parser.parse_args(arguments)
    try:
        sys.stdout.write(f"{_COMMANDS[options.command](DISTRIBUTIONS[options.server])}\n")
    except (Missing, NotStarted, OSError) as error:
        sys.stderr.write(f"{error}\n")
        return 1
    return 0


def _state_file(distribution: Distribution) -> Path:
    suffix = "" if distribution == ELASTICSEARCH else f"-{distribution.name}-{distribution.version}"
    return get_cache_dir() / f"running{suffix}.json"


def _read_state(distribution: Distribution) -> Node | None:
    try:
        state = json.loads(_state_file(distribution).read_text())
        return Node(str(state["url"]), int(state["pid"]), Path(state["folder"]))
    except OSError, ValueError, KeyError:
        return None


def _write_state(distribution: Distribution, node: Node) -> None:
    _state_file(distribution).write_text(json.dumps({"url": node.url, "pid": node.pid, "folder": str(node.folder)}))


def _start(distribution: Distribution) -> str:
    if distribution.url_from_environment:
        return f"{distribution.name.upper()}_URL is set, so nothing is started: {distribution.url_from_environment}"
    get_cache_dir().mkdir(parents=True, exist_ok=True)
    with (get_cache_dir() / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # concurrent commands must start only one server
        node = find_developer_node(distribution)
        if node is None:
            folder = get_cache_dir() / f"node-{distribution.version}"
            node = start(folder, distribution, port=_choose_port(distribution), lasting=True)
            _write_state(distribution, node)
    return f"{node.url} (INDEX={node.url}/stories)"


def _choose_port(distribution: Distribution) -> int:
    """Return the usual port if it is free, or else the one that the server had last. 0 stands for any free port."""
    last_node = _read_state(distribution)
    last_port = urlsplit(last_node.url).port if last_node else None
    return next((port for port in (USUAL_PORT, last_port) if port and is_free(port)), 0)


def _stop(distribution: Distribution) -> str:
    node = find_developer_node(distribution)
    if node is None:
        return "no server is running"
    node.stop()
    _write_state(distribution, replace(node, pid=0))  # the next start needs its port
    shutil.rmtree(node.folder / "tmp", ignore_errors=True)
    return f"stopped {node.url}"


def _status(distribution: Distribution) -> str:
    node = find_developer_node(distribution)
    return f"{node.url} runs as process {node.pid}, its data in {node.folder}" if node else "no server is running"


def _fetch(distribution: Distribution) -> str:
    return str(fetch(distribution))


def _fetch_all(_: Distribution) -> str:
    """Download the servers that `make test-all` needs."""
    get_cache_dir().mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="fetching-", dir=get_cache_dir()) as repository:
        return "\n".join(str(fetch(server, Path(repository))) for server in (ELASTICSEARCH, OPENSEARCH))


_COMMANDS = {"start": _start, "stop": _stop, "status": _status, "fetch": _fetch, "fetch-all": _fetch_all}

if __name__ == "__main__":
    raise SystemExit(main())
