"""After two indexes were merged, a story may have a correction that the log of changes lacks."""

from pathlib import Path

from aggregator.config import Config
from aggregator.index import Index
from aggregator.index.corrections import add_correction
from aggregator.model import Correction
from aggregator.operations.corrections.corrector import Corrector
from tests.support.newsroom import NOON, make_full_story
from tests.support.searching import GAZETTEER


def test_show_removes_a_hiding_that_the_log_lacks(index: Index, tmp_path: Path) -> None:
    (story,) = index.put([make_full_story()])
    add_correction(index, story.id, Correction("not-logged", "hide"))
    config = Config.load().model_copy(update={"digest_dir": tmp_path / "digests"})
    Corrector(config, index, lambda: GAZETTEER, "ada", NOON).correct("show", story.id)
    assert not index.get([story.id])[0].is_hidden
