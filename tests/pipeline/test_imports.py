from dataclasses import replace

from aggregator.model import Claim, Evidence
from aggregator.pipeline import exports, imports
from tests.newsroom import NOON, story


def test_an_imported_export_keeps_its_extra_text_and_loses_its_verdict() -> None:
    original = replace(
        story(),
        extra_text="Twice the socks\n\nI knit!",
        main_claim=Claim("confirmed", "seen"),
        evidence=Evidence("on_record", "A sentence that is not in the text."),
    )
    for fields in (exports.story_to_dict(original), exports.story_to_cells(original)):
        imported = imports.parse_story(fields, "", NOON)
        assert imported.extra_text == original.extra_text
        assert (imported.main_claim, imported.evidence) == (None, None)
