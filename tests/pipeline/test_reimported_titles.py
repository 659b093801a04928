"""A title that an earlier release cleaned differently is replaced without an edit."""

import pytest
import time_machine

from aggregator.config import Config
from aggregator.index.query.nodes import Everything
from aggregator.operations.importing import importer


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize(
    ("title", "old", "new"),
    [
        (
            "Nova Vale sings on <A Quiet Ferry> at dawn",
            "Nova Vale sings on at dawn",
            "Nova Vale sings on <A Quiet Ferry> at dawn",
        ),
        ("Nova Vale sings<o:p> at dawn", "Nova Vale sings<o:p> at dawn", "Nova Vale sings at dawn"),
    ],
)
def test_a_second_import_corrects_the_story(index, tmp_path, monkeypatch, title, old, new):
    path = tmp_path / "stories.csv"
    path.write_text(f"title,url,published\n{title},https://glint.example/dawn?a=1&amp;b=2,2026-11-20\n")
    with monkeypatch.context() as earlier, time_machine.travel("2026-11-21"):
        earlier.setattr(importer, "parse_title", lambda value: old)
        earlier.setattr(importer, "parse_url", lambda text: text)
        list(importer.import_files(index, Config.load(), [path]))
    with time_machine.travel("2026-11-22"):
        list(importer.import_files(index, Config.load(), [path]))
    (story,) = index.scan(Everything())
    assert (story.title, story.edits) == (new, ())
