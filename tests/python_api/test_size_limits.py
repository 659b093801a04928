"""What a program reads, and what an assistant gets, has a limited size."""

from contextlib import closing
from pathlib import Path

import pytest

import aggregator
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.index import open_index
from aggregator.model import Evidence
from aggregator.python_api.mcp_server import AssistantTools
from aggregator.python_api.news import NewsIndex
from tests.support.newsroom import make_full_story
from tests.support.pages import make_article

pytestmark = pytest.mark.usefixtures("small_gazetteer")
SENTENCES = ("Odalys Merrowick denied that she had bought the factory.", "Her agent called the tale of a yacht false.")


def test_a_file_beyond_the_download_limit_is_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    config = Config.load().model_copy(update={"download_maxsize": 1024})
    monkeypatch.setattr(Config, "load", lambda: config)
    path = tmp_path / "page.html"
    path.write_text(make_article(), encoding="utf-8")
    with pytest.raises(BadInput, match="more than 1024 bytes"):
        aggregator.read(path)


def test_the_evidence_of_an_event_is_limited(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    config = Config.load().model_copy(update={"index": f"embedded:{tmp_path / 'index'}"})
    stories = [
        make_full_story(site=site, body=sentence, evidence=Evidence("denial", sentence))
        for site, sentence in zip(("pier", "dock"), SENTENCES, strict=True)
    ]
    event_id = stories[0].id
    with closing(open_index(config.index)) as index:
        index.put(stories)
        index.regroup({story.id: event_id for story in stories})
        index.refresh()
    with NewsIndex(config) as news:
        tools = AssistantTools(news)
        _, latest = tools.event(event_id)["quoted"]["evidence"]
        monkeypatch.setattr("aggregator.python_api.mcp_server.MAX_STORIES", 1)
        assert tools.event(event_id)["quoted"]["evidence"] == [latest]
