"""Commands of the program, each in a process of its own that does not need to import the program.

One process imports the program once, and forks another for each command. That one then does what
`python -m aggregator` does. A small crawl so takes 0.5 s of CPU, not 2.2 s.
"""

import atexit
import fcntl
import gc
import json
import os
import resource
import runpy
import signal
import socket
import struct
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cache
from importlib import import_module, invalidate_caches
from multiprocessing import forkserver, util
from pathlib import Path
from pkgutil import walk_packages
from select import select
from shutil import rmtree
from tempfile import TemporaryFile, mkdtemp
from typing import IO, NoReturn

ROOT = Path(__file__).parents[1]
FLOORS = ("cli", "fetch", "index", "pipeline", "search", "reading", "spiders", "schedule")  # 1.4 s of CPU
OWN = ("settings", "pipelines", "aggregator.pipeline.workers.preload")  # depends on the project of a command
READING = ("crawl", "replay", "read", "demo")  # commands that start processes which read pages
ADDRESS = "FORKED_ADDRESS"  # variable of the environment
NUMBER = struct.Struct("i")
FREE = 500  # no process has so many descriptors


class Command:
    """A command that runs, with what the tests need of subprocess.Popen. environment: all its variables.

    file_bytes: no file may grow beyond it, as on a disk that is full; 0: as it comes. program: as `python -m` takes it.
    """

    def __init__(
        self,
        arguments: Sequence[str],
        folder: Path,
        environment: Mapping[str, str],
        out: IO[bytes],
        err: IO[bytes],
        file_bytes: int = 0,
        program: str = "aggregator",
    ) -> None:
        self.returncode: int | None = None
        importer = _importer()
        self._watcher = socket.socket(socket.AF_UNIX)
        self._watcher.connect(importer)
        with open(os.devnull, "rb") as nothing:
            socket.send_fds(self._watcher, [b"."], [file.fileno() for file in (nothing, out, err)])
        variables = {**environment, ADDRESS: importer}  # for the commands that this one starts
        asked = json.dumps([program, list(arguments), str(folder), variables, file_bytes])
        self._watcher.sendall(f"{asked}\n".encode())
        self.pid = self._told()

    def wait(self, timeout: float | None = None) -> int:
        """Its exit status; if negative, the signal that ended it. Raises subprocess.TimeoutExpired."""
        if self.returncode is None:
            self._watcher.settimeout(timeout)
            try:
                self.returncode = self._told()
            except (TimeoutError, BlockingIOError):
                raise subprocess.TimeoutExpired("aggregator", timeout or 0) from None
            self._watcher.close()
        return self.returncode

    def poll(self) -> int | None:
        """The same, or None while it runs."""
        with suppress(subprocess.TimeoutExpired):
            return self.wait(0)
        return None

    def send_signal(self, sign: signal.Signals) -> None:
        """Nothing happens if it has ended."""
        if self.poll() is None:
            with suppress(ProcessLookupError):  # it has ended, but its status has not arrived yet
                os.kill(self.pid, sign)

    def kill(self) -> None:
        """End it as a power failure would."""
        self.send_signal(signal.SIGKILL)

    def _told(self) -> int:
        told = self._watcher.recv(NUMBER.size)
        assert told, "the process that forks commands has ended; it says why on stderr"
        return int(NUMBER.unpack(told)[0])


def run(
    arguments: Sequence[str],
    folder: Path,
    environment: Mapping[str, str],
    timeout: float = 280,
    program: str = "aggregator",
) -> "subprocess.CompletedProcess[str]":
    """How a command ended, and what it wrote."""
    with TemporaryFile() as out, TemporaryFile() as err:
        command = Command(arguments, folder, environment, out, err, program=program)
        try:
            status = command.wait(timeout)
        finally:
            command.kill()
        return subprocess.CompletedProcess(arguments, status, _text(out), _text(err))


def _text(file: IO[bytes]) -> str:
    file.seek(0)
    return file.read().decode()


def stand_in(module: str, **_: object) -> NoReturn:
    """In the place of `runpy.run_module` in a new Python: let the same command be done by one that is forked."""
    with open(1, "wb", closefd=False) as out, open(2, "wb", closefd=False) as err:
        command = Command(sys.argv[1:], Path.cwd(), os.environ, out, err)
    signal.signal(signal.SIGTERM, lambda *_: os.kill(command.pid, signal.SIGTERM))
    sys.exit(command.wait())


_started: "list[subprocess.Popen[bytes]]" = []


@cache
def _importer() -> str:
    """The socket of the process that imports the program. That ends when its standard input does, with this process."""
    if ADDRESS in os.environ:  # a forked command has started this process
        return os.environ[ADDRESS]
    folder = mkdtemp(prefix="forked-")
    try:
        with socket.socket(socket.AF_UNIX) as listener:
            listener.bind(f"{folder}/socket")
            listener.listen()
            _started.append(_start(listener.fileno()))
    except BaseException:  # pytest.Skipped, too, where no process may be started
        rmtree(folder)
        raise
    return f"{folder}/socket"


def _start(listener: int) -> "subprocess.Popen[bytes]":
    return subprocess.Popen(
        [sys.executable, "-m", "tests.forked", str(listener)],
        cwd=ROOT,
        env={name: value for name, value in os.environ.items() if not name.startswith(("AGGREGATOR_", "SCRAPY_"))},
        pass_fds=[listener],
        stdin=subprocess.PIPE,
        stdout=subprocess.DEVNULL,
    )


# What follows is done in the other processes.

_status = [0]


def serve(listener: socket.socket) -> None:
    """Import the program, and start a command whenever one is asked for. Returns in the process of a command."""
    atexit.register(_leave)  # it is called last, because it is registered first
    for floor in FLOORS:
        for module in walk_packages(import_module(f"aggregator.{floor}").__path__, f"aggregator.{floor}."):
            import_module(module.name)
    for name in [name for name in sys.modules if name in OWN or name.partition(".")[0] in OWN]:
        del sys.modules[name]
    gc.freeze()  # a collector that looks at shared objects writes to them, and so copies them
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    while sys.stdin not in select([listener, sys.stdin], [], [])[0]:
        told, _ = listener.accept()
        if not os.fork():
            listener.close()
            return _watch(told)
        told.close()
        with suppress(ChildProcessError):
            while os.waitpid(-1, os.WNOHANG)[0]:  # those that have ended
                pass
    rmtree(Path(listener.getsockname()).parent)
    return None


def _watch(told: socket.socket) -> None:
    """Start the command; tell its process id, and its status when it has ended."""
    _, streams, *_ = socket.recv_fds(told, 1, 3)
    with told.makefile("rb") as lines:
        program, arguments, folder, environment, file_bytes = json.loads(lines.readline())
    pid = os.fork()
    if not pid:
        told.close()
        _keep(dict(enumerate(streams)))
        if file_bytes:
            resource.setrlimit(resource.RLIMIT_FSIZE, (file_bytes, file_bytes))
        return _become(program, arguments, folder, environment)
    _keep({0: told.fileno()})
    os.write(0, NUMBER.pack(pid))
    _, status = os.waitpid(pid, 0)
    with suppress(BrokenPipeError):
        os.write(0, NUMBER.pack(os.waitstatus_to_exitcode(status)))
    os._exit(0)


def _become(program: str, arguments: Sequence[str], folder: str, environment: Mapping[str, str]) -> None:
    """Do what a new `python -m PROGRAM` does."""
    signal.signal(signal.SIGINT, signal.default_int_handler)
    for number, name in enumerate(("stdin", "stdout", "stderr")):  # the old ones remember what they were open for
        setattr(sys, name, open(number, "w" if number else "r", buffering=1 if number > 1 else -1))  # noqa: SIM115
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    more = filter(None, environment.get("PYTHONPATH", "").split(os.pathsep))
    sys.path[:] = [folder, *more, *(path for path in sys.path if path != str(ROOT))]
    invalidate_caches()
    with suppress(ImportError):
        import_module("sitecustomize")
    if arguments[:1] and arguments[0] in READING:
        _start_readers()
    sys.argv = [program, *arguments]
    _status[0] = 1
    try:
        runpy.run_module(program, run_name="__main__", alter_sys=True)
        _status[0] = 0
    except SystemExit as ended:
        _status[0] = int(ended.code or 0)


def _leave() -> None:
    """End at once. Python would first free each object, and so copy all that is shared: 0.1 s."""
    sys.stdout.flush()
    sys.stderr.flush()
    os._exit(_status[0])


def _start_readers() -> None:
    """Start the process from which the readers are forked, in the way of this file."""
    from aggregator.pipeline.workers import pool

    real, util.spawnv_passfds = util.spawnv_passfds, _spawn
    forkserver.set_forkserver_preload(list(pool.PRELOADED))
    pool._start_deaf_forkserver()
    util.spawnv_passfds = real


def _spawn(path: str, arguments: Sequence[str], descriptors: Sequence[int]) -> int:
    """What `util.spawnv_passfds` does for `python -c CODE`."""
    pid = os.fork()
    if not pid:
        _keep({number: number for number in (0, 1, 2, *descriptors)})
        try:
            exec(arguments[-1], {"__name__": "__main__"})
        finally:
            os._exit(0)
    return pid


def _keep(descriptors: Mapping[int, int]) -> None:
    """Close all descriptors but these, which get other numbers. descriptors: the old number of each new one."""
    moved = {number: fcntl.fcntl(old, fcntl.F_DUPFD, FREE) for number, old in descriptors.items()}
    os.closerange(0, FREE)
    for number, old in moved.items():
        os.dup2(old, number)
        os.close(old)


if __name__ == "__main__":
    serve(socket.socket(fileno=int(sys.argv[1])))
