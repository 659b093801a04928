"""Starts a server as an ordinary user on free loopback ports, waits until it is ready, and stops it."""

import json
import os
import pwd
import shutil
import signal
import socket
import ssl
import subprocess
import time
import urllib.request
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from urllib.error import HTTPError

import psutil

from tests.elasticsearch_server.distribution import (
    ELASTICSEARCH,
    OPENSEARCH,
    Distribution,
    Missing,
    fetch,
    find_java_home,
)

START_TIMEOUT_S = 600  # it took 14 s on two idle cores, and 65 on slow and busy ones
STOP_TIMEOUT_S = 30
_USER = "elasticsearch"  # for root: the server refuses to run as root
_SETTINGS = {
    "cluster.name": "celebrity-aggregator",
    "discovery.type": "single-node",
    "network.host": "127.0.0.1",
    "action.auto_create_index": "false",  # a write to a wrong name must fail, not create an index
    "cluster.routing.allocation.disk.threshold_enabled": "false",  # a developer's disk may be nearly full
}
_NO_SECURITY = {"xpack.security.enabled": "false"}
# Its own options write logs into its home, which is read-only here, and load an agent that sandboxes plugins. This
# server has none, and the agent inspects the stack at every file access. The server still needs the agent's classes.
_OPENSEARCH_JVM_OPTIONS = f"""-Djava.io.tmpdir=${{OPENSEARCH_TMPDIR}}
-Xbootclasspath/a:agent/opensearch-agent-bootstrap-{OPENSEARCH.version}.jar
-XX:-AlwaysPreTouch
-XX:+UnlockDiagnosticVMOptions
-XX:-BytecodeVerificationRemote
"""
# These roughly halve the CPU time of a start.
_FAST_START_OPTIONS = (
    "-XX:TieredStopAtLevel=1 -XX:-UseG1GC -XX:+UseSerialGC -XX:-AlwaysPreTouch "
    "-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote "
    # With the defaults, loading classes and compiling methods each cause full collections.
    "-XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m "
    # Less memory is touched, and in larger pages. Only a JVM for Linux knows the last option.
    "-Xmn96m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages"
)
# These bring the optimising compiler back, with limits that halve its time. Requests then take a third less CPU time,
# which pays for the compiler after about a hundred tests.
_BUSY_OPTIONS = (
    "-XX:TieredStopAtLevel=4 -XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 "
    "-XX:LoopOptsCount=5 -XX:LoopUnrollLimit=0"
)
# The serial collector leaves garbage until the heap is full, at which the server would begin to refuse requests.
_FAST_START_SETTINGS = {"indices.breaker.total.use_real_memory": "false"}
# Stops the server when its standard input is closed, which happens however this process ends.
_STOP_WITH_PARENT = ("sh", "-c", '"$0" "$@" & read -r _; kill $!; wait $!')


class NotStarted(Exception):
    """The server did not come up; the message has the tail of its log."""


@dataclass(frozen=True, slots=True)
class SecuritySettings:
    """The configuration of a server with TLS and users.

    files: the contents of extra files for its configuration folder, by name.
    ca: the path of the authority's certificate.
    authorization: the Authorization header of a superuser.
    """

    settings: Mapping[str, str]
    files: Mapping[str, str]
    ca: str
    authorization: str


@dataclass(frozen=True, slots=True)
class Node:
    """A running server. folder: holds its settings, data and logs. pid: of the server, not of its launcher."""

    url: str
    pid: int
    folder: Path
    launcher: subprocess.Popen[bytes] | None = field(default=None, repr=False)

    def stop(self) -> None:
        """End the process, and wait until it has ended."""
        self._terminate(signal.SIGTERM)

    def kill(self) -> None:
        """End the process as a power failure would."""
        self._terminate(signal.SIGKILL)

    def pause(self) -> None:
        """Suspend the process. Its connections stay open."""
        os.kill(self.pid, signal.SIGSTOP)

    def resume(self) -> None:
        """Resume the suspended process."""
        os.kill(self.pid, signal.SIGCONT)

    def _terminate(self, signal_number: signal.Signals) -> None:
        with suppress(psutil.NoSuchProcess):
            process = psutil.Process(self.pid)
            process.send_signal(signal_number)
            if not _wait_until(lambda: not is_running(self.pid), STOP_TIMEOUT_S):
                process.kill()
        if self.launcher is not None:
            self.launcher.communicate(timeout=STOP_TIMEOUT_S)


def start(
    folder: Path,
    distribution: Distribution = ELASTICSEARCH,
    *,
    heap_mb: int = 1024,
    security: SecuritySettings | None = None,
    port: int = 0,
    leashed: bool = False,
    lasting: bool = False,
    busy: bool = False,
    settings: Mapping[str, str] | None = None,
    limit_s: float = START_TIMEOUT_S,
) -> Node:
    """Start a server with its data in *folder*, and wait until it is ready.

    port: 0 for any free port.
    leashed: stop the server when this process ends.
    lasting: use the production JVM options, which start more slowly but run faster.
    busy: a server that is not lasting will serve hundreds of tests.
    settings: added to the settings of a single node, or replacing them.
    limit_s: how long to wait for the server.
    Raises Missing, NotStarted.
    """
    home, java = fetch(distribution), find_java_home()
    user = _ordinary_user()
    port = port or _free_port()
    overrides = {"http.port": str(port), **({} if lasting else _FAST_START_SETTINGS), **(settings or {})}
    _configure(distribution, home, folder, security, overrides)
    for path in (folder, *folder.rglob("*")):
        if user:
            shutil.chown(path, user, user)
    prefix = distribution.variable_prefix
    options = f"{_FAST_START_OPTIONS} {_BUSY_OPTIONS}" if busy else _FAST_START_OPTIONS
    environment = {
        "PATH": os.environ.get("PATH", os.defpath),
        "HOME": str(folder),
        f"{prefix}_JAVA_HOME": str(java),
        f"{prefix}_JAVA_OPTS": f"-Xms{heap_mb}m -Xmx{heap_mb}m {'' if lasting else options}",
        "CLI_JAVA_OPTS": "-XX:TieredStopAtLevel=1",  # for Elasticsearch's launcher, which is a JVM too
        f"{prefix}_PATH_CONF": str(folder / "config"),
        f"{prefix}_TMPDIR": str(folder / "tmp"),
    }
    command = [str(home / "bin" / distribution.name), "-p", str(folder / "pid")]
    (folder / "pid").unlink(missing_ok=True)
    with (folder / "logs" / "launcher.log").open("wb") as log:
        launcher = subprocess.Popen(
            [*_STOP_WITH_PARENT, *command] if leashed else [*command, "-d"],
            stdin=subprocess.PIPE if leashed else subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            env=environment,
            cwd=folder,
            user=user,
            group=user,
            extra_groups=[] if user else None,
            start_new_session=True,  # Ctrl-C in a test run must not reach the server
        )
    url = f"{'https' if security else 'http'}://127.0.0.1:{port}"
    return _wait_until_ready(Node(url, 0, folder, launcher), security, leashed, limit_s)


def is_running(pid: int) -> bool:
    """Return whether the process exists and is not a zombie."""
    try:
        return psutil.Process(pid).status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False


def is_healthy(url: str, security: SecuritySettings | None = None) -> bool:
    """Return whether the server is up and has all its primary shards."""
    request = urllib.request.Request(f"{url}/_cluster/health?wait_for_status=yellow&timeout=2s")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # the default one would load all authorities at each poll
    if security:
        request.add_header("Authorization", security.authorization)
        context = ssl.create_default_context(cafile=security.ca)
    opener = urllib.request.build_opener(  # without the proxy of the environment: this is loopback
        urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)
    )
    try:
        with opener.open(request, timeout=5) as response:
            return json.load(response)["timed_out"] is False
    except HTTPError as error:
        error.close()
        return False
    except OSError, ValueError, KeyError:
        return False


def _wait_until_ready(node: Node, security: SecuritySettings | None, leashed: bool, limit_s: float) -> Node:
    """Wait until the server is ready, and return the node with its process id."""
    launcher = node.launcher
    assert launcher is not None

    def is_ready_or_failed() -> bool:
        return is_healthy(node.url, security) or launcher.poll() not in (None, 0)

    _wait_until(is_ready_or_failed, limit_s)
    pid_text = (node.folder / "pid").read_text() if (node.folder / "pid").exists() else ""
    started = Node(node.url, int(pid_text or 0), node.folder, launcher if leashed else None)
    if is_healthy(node.url, security):
        if not leashed:
            launcher.wait(STOP_TIMEOUT_S)
        return started
    if started.pid:
        started.kill()
    launcher.kill()
    launcher.communicate()
    raise NotStarted(
        f"The server did not come up at {node.url}; its log ends with:\n{_read_log_tail(node.folder / 'logs')}"
    )


def _wait_until(condition: Callable[[], bool], limit_s: float) -> bool:
    """Poll the condition, and return whether it became true in time."""
    deadline = time.monotonic() + limit_s
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.1)
    return True


def _read_log_tail(logs: Path) -> str:
    lines = [line for log in sorted(logs.glob("*.log")) for line in log.read_text(errors="replace").splitlines()]
    return "\n".join(lines[-20:])


def _ordinary_user() -> str | None:
    """Return the user to run the server as, or None for the current user."""
    if os.geteuid() != 0:
        return None
    try:
        pwd.getpwnam(_USER)
    except KeyError:
        program = shutil.which("useradd")
        if program is None:
            raise Missing(f"Elasticsearch does not run as root; add a user {_USER!r}") from None
        subprocess.run([program, "--system", "--user-group", "--no-create-home", _USER], check=True)
    return _USER


def _configure(
    distribution: Distribution,
    home: Path,
    folder: Path,
    security: SecuritySettings | None,
    overrides: Mapping[str, str],
) -> None:
    for part in ("data", "logs", "tmp", "snapshots"):
        (folder / part).mkdir(parents=True, exist_ok=True)
    shutil.copytree(home / "config", folder / "config", dirs_exist_ok=True)
    for name, text in (security.files if security else {}).items():
        (folder / "config" / name).write_text(text)
    security_settings = security.settings if security else _NO_SECURITY
    if distribution == OPENSEARCH:
        security_settings = {}  # it has no security plugin
        (folder / "config" / "jvm.options").write_text(_OPENSEARCH_JVM_OPTIONS)
    settings = {
        **_SETTINGS,
        **security_settings,
        "transport.port": str(_free_port()),
        "path.data": str(folder / "data"),
        "path.logs": str(folder / "logs"),
        "path.repo": str(folder / "snapshots"),
        **overrides,
    }
    lines = [f"{name}: {json.dumps(value)}\n" for name, value in settings.items()]
    (folder / "config" / f"{distribution.name}.yml").write_text("".join(lines))


def _free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port: int = probe.getsockname()[1]
        return port
