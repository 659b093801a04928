"""The options of pytest with which `.ci/run` runs no test twice, and prints where its time goes."""

from collections import defaultdict
from pathlib import Path

import pytest


class PassedList:
    """Writes the ids of the tests that have passed into a file, one a line."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.ids: list[str] = []

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.when == "call" and report.passed:
            self.ids.append(report.nodeid)

    def pytest_sessionfinish(self) -> None:
        self.path.write_text("\n".join(self.ids), encoding="utf-8")


class LeftOut:
    """Deselects the tests in a `PassedList`, except property tests, of which `make test` tries fewer examples."""

    def __init__(self, path: Path) -> None:
        self.ids = set(path.read_text(encoding="utf-8").splitlines())

    def is_left_out(self, item: pytest.Item) -> bool:
        return item.nodeid in self.ids and not item.get_closest_marker("hypothesis")

    @pytest.hookimpl(trylast=True)  # after Hypothesis has marked its tests
    def pytest_collection_modifyitems(self, config: pytest.Config, items: list[pytest.Item]) -> None:
        config.hook.pytest_deselected(items=[item for item in items if self.is_left_out(item)])
        items[:] = [item for item in items if not self.is_left_out(item)]


class FileTimes:
    """Prints the seconds of each test file with its fixtures, the slowest first."""

    def __init__(self) -> None:
        self.times_s: dict[str, float] = defaultdict(float)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self.times_s[report.fspath] += report.duration

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        terminalreporter.section("seconds of each test file")
        for path in sorted(self.times_s, key=self.times_s.get, reverse=True):
            terminalreporter.write_line(f"{self.times_s[path]:7.1f} {path}")


def add_options(parser: pytest.Parser) -> None:
    """Add --list-passed, --leave-out and --file-times."""
    parser.addoption("--list-passed", type=Path, metavar="FILE", help="write the ids of the passed tests into FILE")
    parser.addoption("--leave-out", type=Path, metavar="FILE", help="of the tests in FILE, run only property tests")
    parser.addoption("--file-times", action="store_true", help="print the seconds of each test file")


def register_plugins(config: pytest.Config) -> None:
    """Register a plugin for each option that was given. Workers of pytest-xdist report to the main process."""
    is_worker = hasattr(config, "workerinput")
    if config.option.list_passed and not is_worker:
        config.pluginmanager.register(PassedList(config.option.list_passed))
    if config.option.leave_out:
        config.pluginmanager.register(LeftOut(config.option.leave_out))
    if config.option.file_times:
        config.pluginmanager.register(FileTimes())
