"""A benchmark says how many floors it measured, and passes only if it measured some."""

from pathlib import Path

import pytest

from benchmarks.results import Results


@pytest.mark.parametrize(
    ("figures", "status", "message"),
    [
        ({"f1": 0.9, "errors": 0}, 0, "Measured 2 of 2 floors: 2 met, 0 missed.\n"),
        ({"errors": 0}, 0, "Measured 1 of 2 floors: 1 met, 0 missed."),
        ({"errors": 0}, 0, "Not measured: f1."),
        ({"f1": 0.8, "errors": 0}, 1, "1 met, 1 missed"),
        ({"errors": 2}, 1, "errors_max: 2.000, floor 1"),
        ({"f1": float("nan")}, 1, "0 met, 1 missed"),
        ({"other": 1}, 1, "Measured 0 of 2 floors"),
    ],
)
def test_the_verdict(
    figures: dict[str, float],
    status: int,
    message: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    (tmp_path / "floors.toml").write_text("[tags]\nf1 = 0.9\nerrors_max = 1\n")
    monkeypatch.setattr("benchmarks.results.FLOORS", tmp_path / "floors.toml")
    with pytest.raises(SystemExit) as raised:
        Results(figures).check_floors("tags")
    assert raised.value.code == status
    assert message in capsys.readouterr().out
