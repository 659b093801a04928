"""Loads the program once, and forks a process for each scheduled job.

Usage: python -m aggregator.pipeline.fork_server PEOPLE_FILE [MODULE…], with a socket as standard input. For each job,
the scheduler sends another socket and an output file. The server forks a supervisor, which forks the job. Over that
socket, the supervisor receives the arguments and then signal numbers, and sends the exit status, as lines of JSON.

The server imports nothing from the project, so each job sees the current settings, pipelines and spiders. If a job
must not use the current settings, a snapshot of the scheduler's comes before its arguments.
"""

import json
import os
import runpy
import select
import signal
import socket
import sys
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from threading import Thread
from typing import Any, BinaryIO, NoReturn

from aggregator.config import Config
from aggregator.config.snapshot import use_snapshot
from aggregator.errors import AggregatorError
from aggregator.imports import fast_imports
from aggregator.parent_exit import adopt_orphans, reap_process_group, signal_on_parent_exit
from aggregator.people.gazetteer.loading import file_signature
from aggregator.people.tagger import tagger
from aggregator.pipeline.reuse import code_signature
from aggregator.pipeline.workers.pool import fork_workers
from aggregator.pipeline.workers.warm_up import warm_up, warm_up_rare_cases
from aggregator.schedule.job import SCHEDULER_VARIABLE

PRELOADED = (  # what a job would spend most time importing; none of them installs Twisted's reactor
    "aggregator.cli.crawling.crawl",
    "aggregator.cli.services.job",
    "aggregator.fetch.addon",
    "aggregator.fetch.robots",
    "aggregator.fetch.transfer.handler",
    "aggregator.pipeline.processor",
    "aggregator.pipeline.read_stages",
    "aggregator.spiders.base",
    "aggregator.stage",
    "scrapy.crawler",
    "scrapy.extensions.feedexport",
)


def main() -> None:
    """Each of the first two calls returns only in the process that it forks."""
    connection, output = _serve(people_file=Path(sys.argv[1]))
    arguments = _fork_command(connection, output)
    if isinstance(arguments[0], dict):
        use_snapshot(arguments.pop(0))
    sys.argv[1:] = arguments
    os.environ[SCHEDULER_VARIABLE] = "1"
    if sys.argv[1] == "crawl":
        with suppress(AggregatorError):  # the command reports invalid settings
            fork_workers(Config.load())
    runpy.run_module("aggregator", run_name="__main__")


@fast_imports()
def _load(people_file: Path) -> None:
    for module in (*PRELOADED, *sys.argv[2:]):
        import_module(module)
    story = warm_up()
    warm_up_rare_cases(story)
    with suppress(AggregatorError):  # each crawl reports an invalid people file
        tagger(people_file).tag_story(story)
    # A cycle that the collector never sees. Without it, each job spends 0.15 s on freeing these modules as it exits.
    namespaces: list[object] = [dict(getattr(module, "__dict__", {})) for module in list(sys.modules.values())]
    namespaces.append(namespaces)


def _serve(people_file: Path) -> tuple[socket.socket, int]:
    """Fork a supervisor for each request, and return its connection and output file in that process.

    The server restarts itself if the program or the people have changed, and exits when the scheduler does.
    """
    loaded_version = code_signature(), file_signature(people_file)
    _load(people_file)
    with socket.socket(fileno=os.dup(sys.stdin.fileno())) as requests:
        while True:
            select.select([requests], [], [])
            _reap_supervisors()
            if (code_signature(), file_signature(people_file)) != loaded_version:
                os.execv(sys.executable, sys.orig_argv)
            _, descriptors, _, _ = socket.recv_fds(requests, 1, 2)
            if not descriptors:
                sys.exit()
            connection, output = descriptors
            if os.fork() == 0:
                os.dup2(sys.stdout.fileno(), sys.stdin.fileno())  # /dev/null, to release the server's socket
                return socket.socket(fileno=connection), output
            os.close(connection)
            os.close(output)


def _reap_supervisors() -> None:
    with suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass


def _fork_command(connection: socket.socket, output: int) -> list[Any]:
    """Fork the process of the command, and return its arguments in that process."""
    with connection, connection.makefile("rb") as messages:
        arguments: list[Any] = json.loads(messages.readline())
        adopt_orphans()
        if pid := os.fork():
            _supervise(pid, connection, messages)
    os.setsid()
    signal_on_parent_exit(signal.SIGTERM)
    os.dup2(output, sys.stdout.fileno())
    os.close(output)
    return arguments


def _supervise(pid: int, connection: socket.socket, messages: BinaryIO) -> NoReturn:
    signal.signal(signal.SIGTERM, signal.SIG_IGN)  # the scheduler must learn when the command has stopped
    Thread(target=_forward_signals, args=(pid, messages), daemon=True).start()
    status = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
    with suppress(OSError):
        connection.sendall(f"{status}\n".encode())
    reap_process_group(pid)
    os._exit(0)


def _forward_signals(pid: int, messages: BinaryIO) -> None:
    """Signal the command as the scheduler asks, and terminate it if the scheduler exits."""
    with suppress(OSError):
        for message in messages:
            send = os.killpg if int(message) == signal.SIGKILL else os.kill
            send(pid, int(message))
        os.kill(pid, signal.SIGTERM)


if __name__ == "__main__":
    main()
