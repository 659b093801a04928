"""`make benchmarks` accounts for every benchmark, and each of them explains itself without its data."""

import runpy
import sys
from pathlib import Path

import pytest

from benchmarks import labelled, suite

FOLDER = Path(suite.__file__).parent
SOURCES = {
    file.relative_to(FOLDER).parts[0].removesuffix(".py"): text
    for file in sorted((*FOLDER.glob("*.py"), *FOLDER.glob("*/__main__.py")))
    if '__name__ == "__main__"' in (text := file.read_text("utf-8"))
}


@pytest.mark.filterwarnings("ignore:.*found in sys.modules")
@pytest.mark.parametrize("name", SOURCES)
def test_help_needs_no_data(name, monkeypatch, tmp_path, capsys):
    monkeypatch.setenv(labelled.DATA_VARIABLE, str(tmp_path))
    monkeypatch.setattr(sys, "argv", [name, "--help"])
    with pytest.raises(SystemExit, match=r"^0$"):
        runpy.run_module(f"benchmarks.{name}", run_name="__main__", alter_sys=True)
    assert "usage:" in capsys.readouterr().out


def test_every_benchmark_with_floors_is_run_or_skipped():
    listed = {*suite.QUICK, *suite.SKIPPED}
    assert {name for name, text in SOURCES.items() if "check_floors(" in text} <= listed <= set(SOURCES)


@pytest.mark.parametrize(
    ("status", "output", "result"),
    [
        (0, "Measured 2 of 3 floors: 2 met, 0 missed.", "met"),
        (1, "Measured 2 of 3 floors: 1 met, 1 missed.", "missed"),
        (1, "labelled data not found: pages does not exist", "skipped"),
        (1, "Measured 0 of 3 floors, so nothing was checked.", "failed"),
        (0, "", "failed"),
    ],
)
def test_only_measured_floors_are_met(status, output, result):
    assert suite.judge(status, output)[0] == result
