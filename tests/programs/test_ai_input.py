"""Assistants get only the headlines and links of a publisher with `ai-input=no`."""

import json
from contextlib import closing
from dataclasses import replace
from pathlib import Path

from aggregator.config import Config
from aggregator.fetch.content_signals import AI_INPUT, ContentSignal
from aggregator.index import open_index
from aggregator.model import Evidence
from aggregator.operations.publisher_signals import PublisherSignals
from aggregator.programs.assistants import AssistantTools
from aggregator.programs.news import NewsIndex
from tests.support.newsroom import make_full_story

SENTENCE = "Odalys Merrowick denied on Friday that she had bought the marzipan factory beside the old lighthouse."


def test_no_tool_gives_their_text(tmp_path: Path, small_gazetteer: None) -> None:
    config = Config.load().model_copy(update={"index": f"embedded:{tmp_path / 'index'}", "digest_dir": tmp_path})
    stored = replace(
        make_full_story(), body=SENTENCE, mentions=(), attributions=(), evidence=Evidence("denial", SENTENCE)
    )
    with closing(open_index(config.index)) as index:
        index.put([stored])
        index.refresh()

    def ask() -> list[str]:
        with NewsIndex(config) as news:
            tools = AssistantTools(news)
            answers = tools.search(), tools.event(stored.id), tools.digest(f"{stored.published:%Y-%m-%d}")
        return [json.dumps(answer) for answer in answers]

    assert all("marzipan" in answer for answer in ask())
    signals = PublisherSignals()
    signals.record_robots(stored.url, (ContentSignal(AI_INPUT, False),), stored.site)
    with closing(open_index(config.index)) as index:
        signals.save(index)
    for answer in ask():
        assert "marzipan" not in answer
        assert stored.url in answer
