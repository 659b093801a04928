"""Property tests run alike with and without CI, and only fuzzing draws new examples."""

import subprocess
import sys

from tests.support.forked import ROOT
from tests.support.fuzzing import EXAMPLES_VARIABLE


def describe_profile(**variables: str) -> str:
    command = [sys.executable, "-c", "from tests.support.fuzzing import PROFILE; print(PROFILE)"]
    return subprocess.check_output(command, cwd=ROOT, env=variables, text=True)


def test_only_fuzzing_changes_the_settings() -> None:
    plain = describe_profile()
    assert "derandomize=True" in plain
    assert describe_profile(CI="true") == plain
    assert "derandomize=False" in describe_profile(CI="true", **{EXAMPLES_VARIABLE: "5"})
