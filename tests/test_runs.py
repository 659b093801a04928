"""Opening a run."""

import pytest

from aggregator.config import Config
from aggregator.pipeline.run import Run


@pytest.mark.parametrize("method", ["mute_new_matches", "mute_restored", "take_down"])
def test_no_run_opens_without_muting_and_takedowns(method: str) -> None:
    with pytest.raises(TypeError, match=method):
        Run(Config.load())
