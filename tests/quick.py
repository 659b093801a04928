"""Runs the tests that open no socket and start no process: `pytest -p tests.quick`.

A test that tries to open a socket or start a process is left out at that moment, unless it has the marker `main_job`.
Tests that are marked as needing Elasticsearch are deselected.
"""

import asyncio
import multiprocessing.util
import socket
import sys
from collections.abc import Generator
from typing import Any, NoReturn

import pytest
from hypothesis import settings

from tests.support.fuzzing import PROFILE

EXAMPLES = 10  # per property test; `make test-all` tries 100
SKIP_REASON = "opens a socket or starts a process; `make test-all` runs it"
BLOCKED = {  # audit events, see https://docs.python.org/3/library/audit_events.html
    *("socket.getaddrinfo", "socket.gethostbyname", "subprocess.Popen", "os.exec", "os.fork", "os.forkpty"),
    *("os.posix_spawn", "os.system"),
    "socket.connect",  # the main job leaves a server running, which would start processes for later tests
}
WATCHED = {*BLOCKED, "socket.__new__"}
NETWORKS = {socket.AF_INET, socket.AF_INET6}


class Guard:
    """Skips the running test when it opens a socket or starts a process."""

    def __init__(self) -> None:
        self.is_active = self.was_triggered = False

    def skip_test(self) -> NoReturn:
        """Skip the test."""
        self.was_triggered = True
        pytest.skip(SKIP_REASON)

    def audit(self, event: str, args: tuple[Any, ...]) -> None:
        """Called by Python before each of its audited events."""
        if not self.is_active or event not in WATCHED:
            return
        if event == "socket.connect":
            args[0].close()  # otherwise a ResourceWarning fails a later test
        if event in BLOCKED or args[1] in NETWORKS:
            self.skip_test()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Item) -> Generator[None, object, object]:
        """Guard the test with its fixtures, but not what pytest-xdist does between tests."""
        self.is_active = item.get_closest_marker("main_job") is None
        self.was_triggered = False
        try:
            return (yield)
        finally:
            self.is_active = False
            asyncio._set_running_loop(None)  # Playwright leaves one behind if its process cannot start

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        """Keep other tests from the process that the crawls of the main job share, which a skip would leave broken."""
        if self.is_active and "reactor_process" in getattr(item, "fixturenames", ()):
            self.skip_test()

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_makereport(self, call: pytest.CallInfo[None]) -> None:
        """Also report a skip if it was raised in a thread or a shared fixture, or if the test caught it."""
        error = call.excinfo and call.excinfo.value
        if is_caused_by_guard(error) or (self.was_triggered and (error or call.when == "call")):
            call.excinfo = SKIPPED


def make_skip_info() -> pytest.ExceptionInfo[BaseException]:
    """Return an exception info for all skips to share, because formatting a deep traceback is slow."""
    try:
        pytest.skip(SKIP_REASON)
    except pytest.skip.Exception as error:
        return pytest.ExceptionInfo.from_exception(error)


SKIPPED = make_skip_info()


def is_caused_by_guard(error: BaseException | None) -> bool:
    """Return whether an error was caused by the guard."""
    while error and SKIP_REASON not in str(error):
        error = error.__context__
    return error is not None


def pytest_report_teststatus(report: pytest.TestReport) -> tuple[str, str, str] | None:
    """Count what the guard has stopped apart from tests that skip themselves."""
    if report.skipped and SKIP_REASON in str(report.longrepr):
        return "left out", "-", "LEFT OUT"
    return None


def pytest_unconfigure(config: pytest.Config) -> None:
    """End the output by saying what was not tested."""
    reporter = config.pluginmanager.get_plugin("terminalreporter")
    if reporter is None:
        return
    reporter.write_line(
        "Left out: the tests on Elasticsearch, OpenSearch, Redis and Chromium, and all others that open"
    )
    reporter.write_line("a socket or start a process, except for those with the marker main_job.")
    if "not slow" in config.option.markexpr:
        reporter.write_line("The tests that are marked as slow were left out too.")
    if config.args_source == pytest.Config.ArgsSource.ARGS:
        reporter.write_line("Only some test files were run. `make test-quick` adds the others.")
    reporter.write_line("`make test-all` runs everything. CONTRIBUTING.md says what that installs.")


def pytest_configure(config: pytest.Config) -> None:
    """Guard all tests of this run, and try fewer examples of each property."""
    settings.register_profile("quick", PROFILE, max_examples=EXAMPLES)
    settings.load_profile("quick")
    config.option.markexpr = config.option.markexpr or "not elasticsearch"
    guard = Guard()
    config.pluginmanager.register(guard)
    sys.addaudithook(guard.audit)
    start = multiprocessing.util.spawnv_passfds  # has no audit event

    def spawn(*args: Any) -> int:
        if guard.is_active:
            guard.skip_test()
        return int(start(*args))

    multiprocessing.util.spawnv_passfds = spawn
