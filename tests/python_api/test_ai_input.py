"""Assistants get only the headlines and links of a publisher with `ai-input=no`."""

import json
from contextlib import closing
from dataclasses import replace
from pathlib import Path

from aggregator.config import Config
from aggregator.fetch.content_signals import AI_INPUT, ContentSignal
from aggregator.index import open_index
from aggregator.model import Evidence
from aggregator.pipeline.publisher_signals import PublisherSignals
from aggregator.python_api.mcp_server import AssistantTools
from aggregator.python_api.news import NewsIndex
from tests.support.newsroom import make_full_story

SENTENCE = "Odalys Merrowick denied on Friday that she had bought the marzipan factory beside the old lighthouse."


def test_no_tool_returns_the_text_of_such_a_publisher(tmp_path: Path, small_gazetteer: None) -> None:
    config = Config.load().model_copy(update={"index": f"embedded:{tmp_path / 'index'}", "digest_dir": tmp_path})
    story = replace(
        make_full_story(), body=SENTENCE, mentions=(), attributions=(), evidence=Evidence("denial", SENTENCE)
    )
    with closing(open_index(config.index)) as index:
        index.put([story])
        index.refresh()

    def call_tools() -> list[str]:
        with NewsIndex(config) as news:
            tools = AssistantTools(news)
            results = tools.search(), tools.event(story.id), tools.digest(f"{story.published:%Y-%m-%d}")
        return [json.dumps(result) for result in results]

    assert all("marzipan" in result for result in call_tools())
    signals = PublisherSignals()
    signals.record_robots(story.url, (ContentSignal(AI_INPUT, False),), story.site)
    with closing(open_index(config.index)) as index:
        signals.save(index)
    for result in call_tools():
        assert "marzipan" not in result
        assert story.url in result
