"""Runs commands in separate processes without paying for the imports each time.

A server process imports the program once, and forks a child for each command. The child then does what
`python -m aggregator` does. This cuts a small crawl from 2.2 s of CPU to 0.5 s.
"""

import atexit
import ctypes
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
from itertools import pairwise
from multiprocessing import forkserver, resource_tracker, util
from pathlib import Path
from pkgutil import walk_packages
from select import select
from shutil import rmtree
from tempfile import TemporaryFile, mkdtemp
from typing import IO, NoReturn

from tests.support.waiting import WAIT_LIMIT_S

ROOT = Path(__file__).parents[2]
PRELOADED_PACKAGES = ("cli", "fetch", "index", "pipeline", "search", "reading", "spiders", "crawl")  # 1.4 s of CPU
EXTRA_MODULES = ("aggregator.fetch.browser.", "aggregator.index.elastic.opensearch")  # they need optional libraries
LIBRARY_MODULES = (  # Scrapy imports these only when a crawl starts; none of them installs Twisted's reactor
    "scrapy.cmdline",
    "scrapy.commands.check",
    "scrapy.downloadermiddlewares.httpcache",
    "scrapy.downloadermiddlewares.httpcompression",
    "scrapy.downloadermiddlewares.redirect",
    "scrapy.downloadermiddlewares.robotstxt",
    "scrapy.extensions.feedexport",
    "scrapy.pqueues",
    "scrapy.spidermiddlewares.referer",
    "scrapy.squeues",
    "twisted.web.client",
)
PROJECT_MODULES = ("settings", "pipelines", "aggregator.pipeline.workers.preload")  # differ between commands
WORKER_COMMANDS = ("archive", "replay", "read", "demo")  # commands that start their workers with a fork server
SOCKET_VARIABLE = "FORKED_ADDRESS"  # the environment variable with the server's socket
INTEGER = struct.Struct("i")
FIRST_FREE_FD = 500  # no process has this many descriptors
CAPABILITY_VERSION = 0x20080522  # see capset(2)
PR_SET_NO_NEW_PRIVS = 38  # see prctl(2)


class ForkedProcess:
    """A running command, with the part of subprocess.Popen that the tests need.

    environment: replaces the whole environment.
    file_bytes: a limit on file sizes, to simulate a full disk; 0 for none.
    program: the module for `python -m`.
    obeys_permissions: whether the permissions of files apply to the command even if it runs as root.
    """

    def __init__(
        self,
        arguments: Sequence[str],
        folder: Path,
        environment: Mapping[str, str],
        stdout: IO[bytes],
        stderr: IO[bytes],
        file_bytes: int = 0,
        program: str = "aggregator",
        obeys_permissions: bool = False,
    ) -> None:
        self.returncode: int | None = None
        server = _server_socket()
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.connect(server)
        with open(os.devnull, "rb") as devnull:
            socket.send_fds(self._socket, [b"."], [file.fileno() for file in (devnull, stdout, stderr)])
        variables = {**environment, SOCKET_VARIABLE: server}  # for the commands that this one starts
        request = json.dumps([program, list(arguments), str(folder), variables, file_bytes, obeys_permissions])
        self._socket.sendall(f"{request}\n".encode())
        self.pid = self._receive_integer()

    def wait(self, timeout: float | None = None) -> int:
        """Return the exit status, which is -N if signal N ended the process. Raises subprocess.TimeoutExpired."""
        if self.returncode is None:
            self._socket.settimeout(timeout)
            try:
                self.returncode = self._receive_integer()
            except TimeoutError, BlockingIOError:
                raise subprocess.TimeoutExpired("aggregator", timeout or 0) from None
            self._socket.close()
        return self.returncode

    def poll(self) -> int | None:
        """Return the exit status, or None while the process is running."""
        with suppress(subprocess.TimeoutExpired):
            return self.wait(0)
        return None

    def send_signal(self, number: signal.Signals) -> None:
        """Send a signal, unless the process has exited."""
        if self.poll() is None:
            with suppress(ProcessLookupError):  # it has ended, but its status has not arrived yet
                os.kill(self.pid, number)

    def kill(self) -> None:
        """Send SIGKILL."""
        self.send_signal(signal.SIGKILL)

    def _receive_integer(self) -> int:
        message = self._socket.recv(INTEGER.size)
        assert message, "the server process has exited; see its stderr"
        return int(INTEGER.unpack(message)[0])


def run(
    arguments: Sequence[str],
    folder: Path,
    environment: Mapping[str, str],
    timeout: float = WAIT_LIMIT_S,
    program: str = "aggregator",
    obeys_permissions: bool = False,
) -> subprocess.CompletedProcess[str]:
    """Run a command and wait for it, like subprocess.run."""
    with TemporaryFile() as stdout, TemporaryFile() as stderr:
        process = ForkedProcess(
            arguments, folder, environment, stdout, stderr, program=program, obeys_permissions=obeys_permissions
        )
        try:
            status = process.wait(timeout)
        finally:
            process.kill()
        return subprocess.CompletedProcess(arguments, status, _read_text(stdout), _read_text(stderr))


def make_python_path(*folders: Path) -> str:
    """Return a PYTHONPATH of these folders and the checkout, followed by what a fixture has put there."""
    paths = (*map(str, folders), str(ROOT), os.environ.get("PYTHONPATH"))
    return os.pathsep.join(filter(None, paths))


def _read_text(file: IO[bytes]) -> str:
    file.seek(0)
    return file.read().decode()


def run_module_forked(module: str, **_: object) -> NoReturn:
    """Replaces `runpy.run_module` in a new Python, and runs the same command in a forked process."""
    with open(1, "wb", closefd=False) as stdout, open(2, "wb", closefd=False) as stderr:
        process = ForkedProcess(sys.argv[1:], Path.cwd(), os.environ, stdout, stderr)
    signal.signal(signal.SIGTERM, lambda *_: os.kill(process.pid, signal.SIGTERM))
    sys.exit(process.wait())


@cache
def _server_socket() -> str:
    """Start the server and return the path of its socket. The server exits when this process does."""
    if SOCKET_VARIABLE in os.environ:  # a forked command has started this process
        return os.environ[SOCKET_VARIABLE]
    folder = mkdtemp(prefix="forked-")
    try:
        with socket.socket(socket.AF_UNIX) as listener:
            listener.bind(f"{folder}/socket")
            listener.listen()
            server = _start_server(listener.fileno())
            atexit.register(server.communicate, timeout=5)  # it exits when its stdin is closed
    except BaseException:  # pytest.Skipped, too, where no process may be started
        rmtree(folder)
        raise
    return f"{folder}/socket"


def _start_server(listener: int) -> subprocess.Popen[bytes]:
    ignored = ("AGGREGATOR_", "SCRAPY_", "PYTHONPATH")  # the server outlives the test that has set them
    return subprocess.Popen(
        [sys.executable, "-m", "tests.support.forked", str(listener)],
        cwd=ROOT,
        env={name: value for name, value in os.environ.items() if not name.startswith(ignored)},
        pass_fds=[listener],
        stdin=subprocess.PIPE,
        stdout=subprocess.DEVNULL,
    )


# The rest runs in the server and its children.

_status = [0]
_open_files: set[int] = set()  # descriptors that the imports left open, such as that of the gazetteer


def serve(listener: socket.socket) -> None:
    """Import the program, and start a command for each request. Returns in the process of a command."""
    atexit.register(_exit_immediately)  # it is called last, because it is registered first
    _load_program()
    for name in [name for name in sys.modules if name in PROJECT_MODULES or name.partition(".")[0] in PROJECT_MODULES]:
        del sys.modules[name]
    _open_files.update(number for number in range(3, FIRST_FREE_FD) if os.path.isfile(number))
    gc.freeze()  # a collector that looks at shared objects writes to them, and so copies them
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    while sys.stdin not in select([listener, sys.stdin], [], [])[0]:
        client, _ = listener.accept()
        if not os.fork():
            listener.close()
            return _run_and_report(client)
        client.close()
        with suppress(ChildProcessError):
            while os.waitpid(-1, os.WNOHANG)[0]:  # reap finished children
                pass
    rmtree(Path(listener.getsockname()).parent)
    return None


def _load_program() -> None:
    """Import the modules and build the tables that each command, or each of its workers, would otherwise load."""
    for package in PRELOADED_PACKAGES:
        for module in walk_packages(import_module(f"aggregator.{package}").__path__, f"aggregator.{package}."):
            if not module.name.startswith(EXTRA_MODULES):
                import_module(module.name)
    for name in LIBRARY_MODULES:
        import_module(name)
    import_module("trafilatura").extract("<html><p>Too short.</p></html>")  # its fallback loads 100 stop word lists
    warming = import_module("aggregator.pipeline.workers.warm_up")
    warming.warm_up_rare_cases(warming.warm_up())


def _run_and_report(client: socket.socket) -> None:
    """Start the command; send its process id, and later its exit status."""
    _, streams, *_ = socket.recv_fds(client, 1, 3)
    with client.makefile("rb") as lines:
        program, arguments, folder, environment, file_bytes, obeys_permissions = json.loads(lines.readline())
    pid = os.fork()
    if not pid:
        client.close()
        _keep_descriptors(dict(enumerate(streams)))
        if file_bytes:
            resource.setrlimit(resource.RLIMIT_FSIZE, (file_bytes, file_bytes))
        if obeys_permissions and os.geteuid() == 0:
            _drop_capabilities()
        return _run_program(program, arguments, folder, environment)
    _keep_descriptors({0: client.fileno()})
    os.write(0, INTEGER.pack(pid))
    _, status = os.waitpid(pid, 0)
    with suppress(BrokenPipeError):
        os.write(0, INTEGER.pack(os.waitstatus_to_exitcode(status)))
    os._exit(0)


def _drop_capabilities() -> None:
    """Give up the privileges of root, for this process and for the programs that it starts."""
    libc = ctypes.CDLL(None)
    header = (ctypes.c_uint32 * 2)(CAPABILITY_VERSION, 0)
    no_capabilities = (ctypes.c_uint32 * 6)()
    assert libc.prctl(PR_SET_NO_NEW_PRIVS, *map(ctypes.c_ulong, (1, 0, 0, 0))) == 0
    assert libc.capset(header, no_capabilities) == 0


def _run_program(program: str, arguments: Sequence[str], folder: str, environment: Mapping[str, str]) -> None:
    """Do what a new `python -m PROGRAM` does."""
    signal.signal(signal.SIGINT, signal.default_int_handler)
    for number, name in enumerate(("stdin", "stdout", "stderr")):  # the inherited streams cache their old state
        setattr(sys, name, open(number, "w" if number else "r", buffering=1 if number > 1 else -1))  # noqa: SIM115
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    extra_paths = filter(None, environment.get("PYTHONPATH", "").split(os.pathsep))
    sys.path[:] = [folder, *extra_paths, *(path for path in sys.path if path != str(ROOT))]
    invalidate_caches()
    sys.modules.pop("sitecustomize", None)  # Debian has one of its own
    with suppress(ImportError):
        import_module("sitecustomize")
    if arguments[:1] and arguments[0] in WORKER_COMMANDS:
        _start_fork_server()
    sys.argv = [program, *arguments]
    _status[0] = 1
    try:
        runpy.run_module(program, run_name="__main__", alter_sys=True)
        _status[0] = 0
    except SystemExit as error:
        _status[0] = int(error.code or 0)


def _exit_immediately() -> None:
    """Skip the interpreter's cleanup. Freeing each object copies all shared memory, which takes 0.1 s."""
    sys.stdout.flush()
    sys.stderr.flush()
    os._exit(_status[0])


def _start_fork_server() -> None:
    """Fork the workers' fork server from this process, so that it imports nothing either."""
    from aggregator.pipeline.workers import pool

    original, util.spawnv_passfds = util.spawnv_passfds, _spawn
    forkserver.set_forkserver_preload(list(pool.PRELOADED))
    resource_tracker.ensure_running()  # otherwise the next call starts it, and unblocks SIGINT
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
    forkserver.ensure_running()
    signal.pthread_sigmask(signal.SIG_SETMASK, mask)
    util.spawnv_passfds = original


def _spawn(path: str, arguments: Sequence[str], descriptors: Sequence[int]) -> int:
    """Replace `util.spawnv_passfds` for `python -c CODE` with a fork."""
    pid = os.fork()
    if not pid:
        _keep_descriptors({number: number for number in (0, 1, 2, *descriptors)})
        try:
            exec(arguments[-1], {"__name__": "__main__"})
        finally:
            os._exit(0)
    return pid


def _keep_descriptors(descriptors: Mapping[int, int]) -> None:
    """Close all descriptors but these and `_open_files`. *descriptors* maps new numbers to old ones."""
    copies = {number: fcntl.fcntl(old, fcntl.F_DUPFD, FIRST_FREE_FD) for number, old in descriptors.items()}
    for low, high in pairwise((-1, *sorted(_open_files), FIRST_FREE_FD)):
        os.closerange(low + 1, high)
    for number, old in copies.items():
        os.dup2(old, number)
        os.close(old)


if __name__ == "__main__":
    serve(socket.socket(fileno=int(sys.argv[1])))
