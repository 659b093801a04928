"""Describing a parsed query in a sentence."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest

from aggregator.index.query.fields import Lookup
from aggregator.index.query.parser import parse
from aggregator.search.descriptions import QueryDescriber
from aggregator.search.interpretation.parsing import parse_with_time
from aggregator.search.meaning import Chip
from aggregator.utils.days import Clock

CLOCK = Clock(ZoneInfo("UTC"), datetime(2026, 11, 19, 15, tzinfo=UTC))
DESCRIBER = QueryDescriber(
    CLOCK, {"zora-quill": "Zora Quill"}.__getitem__, {"lanternpost": "The Lantern Post"}.__getitem__, str
)
QUILLY = Chip("quilly", (("zora-quill", "Zora Quill"),))


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("latest on quilly", "Stories with Zora Quill."),
        ("Quilly's divorce", "Stories with Zora Quill and “divorce”."),
        ("“river ferry” or “smoked eel”", "Stories with “river ferry” or “smoked eel”."),
        ("ferry site:lanternpost", "Stories with “ferry”, at The Lantern Post."),
        ("about:zora-quill -kind:gallery", "Stories about Zora Quill, not of the kind “gallery”."),
        ("title:ferry OR author:Ada", "Stories with “ferry” in the title or by “Ada”."),
        ("ferry AND NOT eel OR barge", "Stories (with “ferry”, without “eel”) or with “barge”."),
        ("ferry AND (NOT eel OR barge)", "Stories with “ferry”, (without “eel” or with “barge”)."),
        ("ferry OR eel barge", "Stories with (“ferry” or “eel”) and “barge”."),
        ("ferry OR (quilly eel)", "Stories with “ferry” or (Zora Quill and “eel”)."),
        ('"eel or ferry" barge', "Stories with “eel or ferry” and “barge”."),
        ("ferry OR eel site:lanternpost", "Stories with “ferry” or “eel”, at The Lantern Post."),
        ("ferry NOT (eel AND author:Ada)", "Stories with “ferry”, not (with “eel”, by “Ada”)."),
        ("ferry NOT (eel OR author:Ada)", "Stories with “ferry”, not (with “eel” or by “Ada”)."),
        ("ferry today", "Stories with “ferry”, published on Thursday, 19 November 2026."),
        ("ferry yesterday", "Stories with “ferry”, published on Wednesday, 18 November 2026."),
        ("ferry since tuesday", "Stories with “ferry”, published since Tuesday, 17 November 2026."),
        ("ferry until october", "Stories with “ferry”, published until Saturday, 31 October 2026."),
        (
            "ferry last weekend",
            "Stories with “ferry”, published from Saturday, 14 November 2026 to Sunday, 15 November 2026.",
        ),
        ("", "All stories."),
    ],
)
def test_a_query_is_described_in_a_sentence(query: str, expected: str) -> None:
    assert DESCRIBER.sentence(parse_with_time(query, Lookup(when=CLOCK.period), parse).node, [QUILLY]) == expected
