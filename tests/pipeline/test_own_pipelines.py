"""Ordinary Scrapy pipelines drop and edit stories, in crawls and in replays."""

import asyncio
import json
import os
from collections import deque
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from itemadapter import ItemAdapter
from scrapy.exceptions import DropItem

from aggregator.archive import quarantine, runs
from aggregator.archive.runs import ArchiveWriter
from aggregator.config import Config
from aggregator.errors import BadSetting
from aggregator.model import Page
from aggregator.pipeline.fields import warn_once
from aggregator.pipeline.reprocess.replay import replay
from aggregator.stage import Item
from tests import forked
from tests.pipeline.house import ROOT, House
from tests.pipeline.reprocess.test_replay import stored
from tests.spiders.paper import Paper

STAGES = {"pipelines.archive.Archive": 100, "pipelines.read.Read": 200, "pipelines.index.Index": 300}
TEXT = """<p>The singer opened it on Monday, with her sister and a brass band, and sold two hundred buns by noon.</p>
<p>She said that she had wanted to bake since she was six, and that the stage had only been a long detour.</p>
<p>The shop employs eleven people, most of them former classmates, and gives what is left to a shelter.</p>
<p>Her agency says that she will still play two concerts next spring, if the dough allows it.</p>"""
calls: list[str] = []


def article(title: str) -> str:
    return f"<html><title>{title}</title><article><h1>{title}</h1>{TEXT}</article></html>"


@pytest.mark.parametrize("program", ["aggregator", "scrapy"])
def test_the_documented_pipeline_drops_for_good_and_edits(house: House, paper: Paper, program: str) -> None:
    example = (ROOT / "docs" / "scrapy.md").read_text(encoding="utf-8").split("```python\n")[1].split("```")[0]
    (house.folder / "house_style.py").write_text(example, encoding="utf-8")
    paper.put("/story/bakery", article("EXCLUSIVE: Zora Quill opens a bakery"))
    paper.put("/story/lottery", article("Zora Quill wins the lottery"))
    house.site("paper", feeds=(paper.feed("/feed", "/story/bakery", "/story/lottery"),))
    settings = {
        "SPIDER_MODULES": "line_sites",
        "ALLOWED_PRIVATE_HOSTS": paper.address,
        "DOWNLOAD_DELAY": "0",
        "AUTOTHROTTLE_ENABLED": "false",
        "INDEX": house.index,
        "ARCHIVE_DIR": str(house.archive),
        "READ_PROCESSES": "1",
        "ITEM_PIPELINES": json.dumps(STAGES | {"house_style.HouseStyle": 250}),
    }
    environment = {f"AGGREGATOR_{name}": value for name, value in settings.items()}
    environment |= {"PATH": os.environ["PATH"], "PYTHONPATH": f"{house.folder}{os.pathsep}{ROOT}"}
    command = ["crawl", "paper"] + (["-s", "SPIDER_MODULES=line_sites"] if program == "scrapy" else [])
    first = forked.run(command, ROOT, environment, program=program)
    assert first.returncode == 0, first.stderr
    assert program == "scrapy" or "dropped 1 by_pipeline" in first.stderr
    assert house.incoming() == []
    assert forked.run(command, ROOT, environment, program=program).returncode == 0
    assert [story.title for story in house.stories().values()] == ["Zora Quill opens a bakery"]
    assert house.record(paper.url("/story/lottery")).outcome == "by_pipeline"


class Scripted:
    """Does what the last segment of the page's URL says."""

    def __init__(self, crawler: Any) -> None:
        self.crawler = crawler

    @classmethod
    def from_crawler(cls, crawler: Any) -> "Scripted":
        return cls(crawler)

    def open_spider(self) -> None:
        calls.append(f"open {self.crawler.spider.name}")

    def close_spider(self) -> None:
        calls.append("close")

    def process_item(self, item: Item) -> Item | None:
        self.crawler.stats.inc_value("seen")
        fields = ItemAdapter(item)
        match item.page.url.rpartition("/")[2]:
            case "drop":
                raise DropItem("not wanted")
            case "fail":
                raise KeyError("colour")
            case "forget":
                return None
            case "invalid":
                fields["published"] = "some day"
            case "edit":
                fields["body"] = f"A spokesman told TMZ that it was so.\n\n{fields['body']}"
                fields["authors"].append("Ada Lind")
                fields["published"] = "2026-11-20T10:00:00"
                fields["revision"] = 7
        return item


class Stuck:
    async def process_item(self, item: Item) -> None:
        await asyncio.Future()


class Unopenable:
    def open_spider(self) -> None:
        raise OSError("no database")


def configure(folder: Path, pipeline: str, order: int) -> Config:
    stages = ("pipelines.extract.Extract", "pipelines.attribution.Attribution")
    values = {"index": f"embedded:{folder / 'index'}", "archive_dir": folder / "archive", "read_stages": stages}
    values |= {"read_processes": 1, "item_pipelines": STAGES | {f"{__name__}.{pipeline}": order}}
    warn_once.cache_clear()
    calls.clear()
    return Config.load().model_copy(update=values)


def archive(config: Config, *names: str) -> list[Path]:
    writer = ArchiveWriter(config.archive_dir)
    for name in names:
        writer.write(Page(f"https://news.example/{name}", article(name).encode(), "bbc", datetime.now(UTC)))
    writer.close(is_done=False)
    return [writer.path]


def test_a_replay_runs_them_and_gives_every_page_an_outcome(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    config = configure(tmp_path, "Scripted", 250)
    counts = replay(config, archive(config, "drop", "fail", "forget", "invalid", "edit"))["bbc"]
    assert counts.new == 1
    assert dict(counts.dropped) == {"by_pipeline": 1}
    assert counts.quarantined == 3
    assert counts.pending == 0
    assert calls == ["open bbc", "close"]
    assert runs.unfinished_files(config.archive_dir) == ()
    errors = {page.page.url.rpartition("/")[2]: page.error for page in quarantine.list_pages(config.archive_dir)}
    assert "KeyError: 'colour'" in errors["fail"]
    assert "returned NoneType instead of the item" in errors["forget"]
    assert "'published' an invalid value" in errors["invalid"]
    (story,) = stored(config)
    assert story.authors == ("Ada Lind",)
    assert story.revision == 1
    assert story.published == datetime(2026, 11, 20, 10, tzinfo=UTC)
    assert [story.body[credit.start : credit.end] for credit in story.attributions] == ["TMZ"]
    assert "'revision', which is read-only" in caplog.text


def test_a_pipeline_after_the_index_is_told_so(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    config = configure(tmp_path, "Scripted", 400)
    counts = replay(config, archive(config, "drop", "edit"))["bbc"]
    assert counts.new == 2
    assert counts.dropped.total() == 0
    assert counts.pending == 0
    assert "dropped a story that was already indexed" in caplog.text
    assert "edited a story that was already indexed" in caplog.text


def test_a_pipeline_that_never_ends_does_not_block_a_recovery(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.pipeline.reprocess.pipelines.ITEM_TIMEOUT_S", 0)
    config = configure(tmp_path, "Stuck", 50)
    assert replay(config, archive(config, "edit"))["bbc"].quarantined == 1


def test_pages_wait_if_a_pipeline_cannot_be_opened(tmp_path: Path) -> None:
    config = configure(tmp_path, "Unopenable", 250)
    paths = archive(config, "edit")
    with pytest.raises(BadSetting, match="no database"):
        replay(config, paths)
    assert list(runs.unfinished_files(config.archive_dir)) == paths


def test_adapters_of_an_item_share_their_fields_and_others_can_be_registered() -> None:
    item = Item.of(Page("https://news.example/a", b"", "news", datetime.now(UTC)))
    ItemAdapter(item)["mood"] = "calm"
    assert ItemAdapter(item).asdict()["mood"] == "calm"
    assert ItemAdapter(item).item is item
    assert isinstance(ItemAdapter.ADAPTER_CLASSES, deque)
