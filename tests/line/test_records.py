from dataclasses import replace

from aggregator.line import exported, records
from aggregator.model import Claim, Evidence
from tests.newsroom import NOON, story


def test_an_imported_export_keeps_its_extra_text_and_loses_its_verdict() -> None:
    original = replace(
        story(),
        extra_text="Twice the socks\n\nI knit!",
        main_claim=Claim("confirmed", "seen"),
        evidence=Evidence("on_record", "A sentence that is not in the text."),
    )
    for fields in (exported.record(original), exported.cells(original)):
        imported = records.story(fields, "", NOON)
        assert imported.extra_text == original.extra_text
        assert (imported.main_claim, imported.evidence) == (None, None)
