"""The example of a custom stage in docs/scrapy-reference.md works as documented."""

from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from aggregator.config import Config
from aggregator.drops import Drop
from aggregator.model import Page
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from pipelines.extract import Extract

DOCUMENT = Path(__file__).parents[1] / "docs" / "scrapy-reference.md"
PAGE = "<html><title>Zora Quill</title><article><h1>Zora Quill opens a bakery</h1>{}</article></html>"
TEXT = "<p>The singer opened it on Monday, with her sister and a brass band, and sold two hundred buns by noon.</p>" * 3


@pytest.fixture
def pipeline() -> ReadPipeline:
    """A pipeline with the example stage after the extraction stage."""
    namespace: dict[str, Any] = {"__name__": "press"}
    section = DOCUMENT.read_text(encoding="utf-8").split("# A stage of your own\n")[1]
    exec(section.split("```python\n")[1].split("```")[0], namespace)
    config = Config.load()
    return ReadPipeline([Extract(config), namespace["Press"](config)])


def make_page(text: str) -> Page:
    return Page(
        "https://glimmer.example/bakery", PAGE.format(text).encode(), "glimmer", datetime(2026, 12, 1, tzinfo=UTC)
    )


def test_an_ordinary_story_passes(pipeline: ReadPipeline) -> None:
    assert "brass band" in pipeline.read(make_page(TEXT)).story.body


def test_a_press_release_is_dropped_with_its_reason(pipeline: ReadPipeline) -> None:
    with pytest.raises(Drop) as excinfo:
        pipeline.read(
            make_page(f"<p>FOR IMMEDIATE RELEASE: the company is proud to tell you of its new buns.</p>{TEXT}")
        )
    assert excinfo.value.reason == "press_release"
