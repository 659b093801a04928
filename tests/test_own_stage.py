"""The stage that docs/reading.md shows does what it says there."""

from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from aggregator.config import Config
from aggregator.drops import Drop
from aggregator.model import Page
from aggregator.pipeline.read_stages import ReadPipeline
from pipelines.extract import Extract

DOCUMENT = Path(__file__).parents[1] / "docs" / "reading.md"
PAGE = "<html><title>Zora Quill</title><article><h1>Zora Quill opens a bakery</h1>{}</article></html>"
TEXT = "<p>The singer opened it on Monday, with her sister and a brass band, and sold two hundred buns by noon.</p>" * 3


@pytest.fixture
def line() -> ReadPipeline:
    """Reading with the stage that is shown, after the one that finds the body."""
    names: dict[str, Any] = {"__name__": "press"}
    exec(DOCUMENT.read_text(encoding="utf-8").split("```python\n")[1].split("```")[0], names)
    config = Config.load()
    return ReadPipeline([Extract(config), names["Press"](config)])


def page(text: str) -> Page:
    return Page(
        "https://glimmer.example/bakery", PAGE.format(text).encode(), "glimmer", datetime(2026, 12, 1, tzinfo=UTC)
    )


def test_a_story_is_kept(line: ReadPipeline) -> None:
    assert "brass band" in line.read(page(TEXT)).story.body


def test_a_press_release_is_dropped_for_its_reason(line: ReadPipeline) -> None:
    with pytest.raises(Drop) as dropped:
        line.read(page(f"<p>FOR IMMEDIATE RELEASE: the company is proud to tell you of its new buns.</p>{TEXT}"))
    assert dropped.value.reason == "press_release"
