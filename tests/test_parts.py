"""CI runs every part of the tests."""

from pathlib import Path

import yaml

from tests.parts import PARTS

ROOT = Path(__file__).parent.parent


def test_the_workflow_has_a_job_for_each_part() -> None:
    workflow = yaml.safe_load((ROOT / ".github" / "workflows" / "ci.yml").read_text())
    assert workflow["jobs"]["check"]["strategy"]["matrix"]["part"] == list(PARTS)
