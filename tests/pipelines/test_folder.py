from pathlib import Path

from tests.support.project import ROOT


def test_each_stage_has_its_tests() -> None:
    expected = {f"test_{path.name}" for path in (ROOT / "pipelines").glob("[a-z]*.py")}
    assert expected <= {path.name for path in Path(__file__).parent.iterdir()}
