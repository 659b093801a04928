"""Loads the program once, and forks a process for each scheduled job.

Usage: python -m aggregator.crawl.schedule.fork_server PEOPLE_FILE [MODULE…], with a socket as standard input. The
modules are imported in addition to PRELOADED. The scheduler's side is in `forking.py`.

Three processes take part in a job:

1. The server waits on its socket. For each job, the scheduler sends it another socket and an output file, and the
   server forks a supervisor.
2. The supervisor talks to the scheduler over the job's socket, in lines of JSON. It receives the arguments, forks the
   command, passes on the signals that the scheduler asks for, and at last sends the exit status.
3. The command runs `aggregator` with those arguments.

The server imports nothing from the project, so each job sees the current settings, pipelines and spiders. If a job
must not use the current settings, the scheduler sends a snapshot of its own settings before the first argument.

In `ps`, the server and all its jobs appear under this module's name. Cron has no such server, so each of its commands
loads the program and the people again.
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
from aggregator.crawl.schedule.job import SCHEDULER_VARIABLE
from aggregator.errors import AggregatorError
from aggregator.people.gazetteer.loading import file_signature
from aggregator.people.tagger import tagger
from aggregator.pipeline.extraction.reuse import code_signature
from aggregator.pipeline.workers.pool import fork_workers
from aggregator.pipeline.workers.warm_up import warm_up, warm_up_rare_cases
from aggregator.utils.imports import fast_imports
from aggregator.utils.parent_exit import adopt_orphans, reap_process_group, signal_on_parent_exit

PRELOADED = (  # what a job would spend most time importing; none of them installs Twisted's reactor
    "aggregator.cli.crawling.crawl",
    "aggregator.cli.services.job",
    "aggregator.clusters.dedupe.clusterer",
    "aggregator.digest.daily.job",
    "aggregator.fetch.addon",
    "aggregator.fetch.robots",
    "aggregator.fetch.transfer.handler",
    "aggregator.index.embedded.index",
    "aggregator.operations.takedown.forget",
    "aggregator.item_processor",
    "aggregator.pipeline.extraction.read_stages",
    "aggregator.search.analytics.cluster_loading",
    "aggregator.spiders.base",
    "aggregator.crawl.pages.paged_stories",
    "aggregator.stage",
    "aggregator.watch.checks",
    "aggregator.watch.digest_series",
    "scrapy.core.downloader",
    "scrapy.crawler",
    "scrapy.downloadermiddlewares.httpcompression",
    "scrapy.downloadermiddlewares.redirect",
    "scrapy.extensions.feedexport",
    "scrapy.squeues",
)


def main() -> None:
    """Run the server, and in each process that is forked for a command, run that command."""
    connection, output = _serve(people_file=Path(sys.argv[1]))
    # Only a supervisor gets here. The server stays in `_serve`.
    arguments = _fork_command(connection, output)
    # Only the process of a command gets here. Its supervisor stays in `_fork_command`.
    if isinstance(arguments[0], dict):
        snapshot = arguments.pop(0)
        use_snapshot(snapshot)
    sys.argv[1:] = arguments
    os.environ[SCHEDULER_VARIABLE] = "1"
    if arguments[0] == "crawl":
        with suppress(AggregatorError):  # the command reports invalid settings
            fork_workers(Config.load())
    runpy.run_module("aggregator", run_name="__main__")


@fast_imports()
def _load(people_file: Path) -> None:
    """Import the modules and build the tables that the jobs would otherwise each load for themselves."""
    extra_modules = sys.argv[2:]
    for module in (*PRELOADED, *extra_modules):
        import_module(module)
    story = warm_up()
    warm_up_rare_cases(story)
    with suppress(AggregatorError):  # each crawl reports an invalid people file
        tagger(people_file).tag_story(story)
    _keep_modules_alive()


def _keep_modules_alive() -> None:
    """Keep the contents of the loaded modules from being freed, which would take each job 0.15 s as it exits.

    They are put into a list that contains itself. Only the garbage collector could free that, and it never sees the
    list, because `fast_imports` freezes all objects when it ends.
    """
    modules = list(sys.modules.values())
    namespaces: list[object] = [dict(getattr(module, "__dict__", {})) for module in modules]
    namespaces.append(namespaces)


def _serve(people_file: Path) -> tuple[socket.socket, int]:
    """Fork a supervisor for each request, and return its connection and output file in that process.

    The server restarts itself if the program or the people have changed, and exits when the scheduler does.
    """
    loaded_version = _current_version(people_file)
    _load(people_file)
    with socket.socket(fileno=os.dup(sys.stdin.fileno())) as requests:
        while True:
            select.select([requests], [], [])  # the request stays unread, so that it survives a restart
            _reap_supervisors()
            if _current_version(people_file) != loaded_version:
                os.execv(sys.executable, sys.orig_argv)
            _, descriptors, _, _ = socket.recv_fds(requests, bufsize=1, maxfds=2)
            if not descriptors:  # the scheduler has closed its end
                sys.exit()
            connection, output = descriptors
            if os.fork() == 0:
                # Standard output is /dev/null. Putting it in place of standard input releases the server's socket.
                os.dup2(sys.stdout.fileno(), sys.stdin.fileno())
                return socket.socket(fileno=connection), output
            os.close(connection)
            os.close(output)


def _current_version(people_file: Path) -> object:
    """Return a value that changes when the files of the program or of the people do."""
    return code_signature(), file_signature(people_file)


def _reap_supervisors() -> None:
    """Collect the supervisors that have exited, so that they don't remain as zombies."""
    with suppress(ChildProcessError):
        while True:
            pid, _ = os.waitpid(-1, os.WNOHANG)
            if not pid:
                return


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
    """Wait for the command, send its exit status to the scheduler, and exit."""
    signal.signal(signal.SIGTERM, signal.SIG_IGN)  # the scheduler must learn when the command has stopped
    Thread(target=_forward_signals, args=(pid, messages), daemon=True).start()
    _, wait_status = os.waitpid(pid, 0)
    status = os.waitstatus_to_exitcode(wait_status)
    with suppress(OSError):
        connection.sendall(f"{status}\n".encode())
    reap_process_group(pid)
    os._exit(0)


def _forward_signals(pid: int, messages: BinaryIO) -> None:
    """Signal the command as the scheduler asks, and terminate it if the scheduler exits."""
    with suppress(OSError):
        for message in messages:
            signal_number = int(message)
            if signal_number == signal.SIGKILL:
                os.killpg(pid, signal_number)  # a killed command cannot end its own children
            else:
                os.kill(pid, signal_number)
        os.kill(pid, signal.SIGTERM)


if __name__ == "__main__":
    main()
