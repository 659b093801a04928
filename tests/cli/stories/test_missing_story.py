"""`aggregator story URL` says what became of a page that is no story."""

import json
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.fetch.failures import Forbidden, RobotsForbidden, SearchForbidden
from aggregator.index import open_index
from aggregator.index.takedowns import Takedown, save_takedown
from aggregator.model import Absence, PageRecord, Rejection
from aggregator.pipeline.writing.recheck import after_failure
from settings import ITEM_PIPELINES
from tests.support.articles import make_article_html
from tests.support.cli import CliRunner
from tests.support.mock_site import MockSite
from tests.support.newsroom import NOON
from tests.support.project import Project
from tests.support.waiting import WAIT_LIMIT_S

URL = "https://quay.example/news/hotel"
WAITING = PageRecord(URL, "quay", NOON, next_due=NOON)
FETCHED = replace(WAITING, checked=NOON)
PIPELINE = """
from scrapy.exceptions import DropItem

class House:
    def process_item(self, item):
        if "hotel" in item["title"]:
            raise DropItem("not our \\x1b[31msubject \\ud800 https://ada:secret@desk.example/ " + "long " * 9999)
        if "yacht" in item["title"]:
            raise KeyError("mood")
        return item
"""


@pytest.mark.parametrize(
    ("record", "expected"),
    [
        (WAITING, "is waiting for a crawl"),
        (replace(WAITING, url=f"{URL}-two"), "not in the page log"),
        (replace(WAITING, url="http://www.quay.example/news/hotel"), "but http://www.quay.example/news/hotel is"),
        (replace(WAITING, absences=(Absence(NOON, "redirected"),)), "was missing at 2026-11-20 12:00"),
        (after_failure(WAITING, NOON, "timeout"), "failed (timeout).\nA crawl after 2026-11-20 12:10"),
        (after_failure(WAITING, NOON, "dns", max_failures=1), "failed (dns).\nCrawls have given up"),
        (after_failure(WAITING, NOON, RobotsForbidden.reason), "forbidden, because the site's robots.txt disallows"),
        (after_failure(WAITING, NOON, SearchForbidden.reason), "forbidden, because the site's robots.txt has search"),
        (after_failure(WAITING, NOON, Forbidden.reason), "ALLOWED_PRIVATE_HOSTS"),
        (replace(FETCHED, outcome="new", story="3f2a"), "has been deleted from the index"),
        (FETCHED, "read as a feed"),
        # Earlier releases wrote these.
        (replace(FETCHED, failures=2), "2 attempts to fetch it failed."),
        (replace(FETCHED, outcome="by_pipeline"), "was dropped (by_pipeline)."),
        (replace(FETCHED, outcome="quarantined"), "was quarantined."),
        (replace(FETCHED, outcome="unchanged"), "lacks the reason"),
    ],
)
def test_a_record_is_explained(run: CliRunner, data_dir: Path, record: PageRecord, expected: str) -> None:
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        index.put_pages([record])
    result = run("story", f"{URL}/?utm_source=feed", "--format", "json")
    assert (result.returncode, result.stdout) == (1, "")
    assert "is not in the index" in result.stderr
    assert expected in result.stderr


@pytest.mark.parametrize("target", [URL, "https://quay.example/canonical", "quay"])
def test_nothing_is_revealed_of_a_page_that_was_taken_down(run: CliRunner, data_dir: Path, target: str) -> None:
    rejection = Rejection("by_pipeline", "house.House", "Zora Quill buys a hotel", "https://quay.example/canonical")
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        index.put_pages([replace(FETCHED, outcome="by_pipeline", rejection=rejection)])
        save_takedown(index, Takedown(target, target == "quay", NOON, "ada", "Quill's lawyer wrote"))
    message = run("story", URL).stderr
    assert "was taken down" in message
    assert "Quill" not in message


def test_a_crawl_records_who_rejected_a_page_and_why(tmp_path: Path) -> None:
    (tmp_path / "house.py").write_text(PIPELINE, encoding="utf-8")
    with MockSite() as site:
        project = Project(tmp_path, site.address)
        site.put("/robots.txt", "User-agent: *\nDisallow: /story/private")
        site.put("/story/hotel", make_article_html("Zora Quill buys a hotel"))
        site.put("/story/yacht", make_article_html("Zora Quill sells a yacht"))
        site.put("/story/boat", make_article_html("Zora Quill rows a boat"), **{"X-Robots-Tag": "noindex"})
        paths = [f"/story/{name}" for name in ("hotel", "yacht", "boat", "private")]
        hotel, yacht, boat, private = map(site.url, paths)
        project.add_site("paper", feeds=(site.add_feed("/feed", *paths),))
        pipelines = json.dumps(ITEM_PIPELINES | {"house.House": 250})
        project.start("crawl", ITEM_PIPELINES=pipelines, OBEY_NOINDEX="true").process.wait(WAIT_LIMIT_S)
        project.make_due(hotel)
        project.crawl(ITEM_PIPELINES=pipelines)
        assert site.statuses("/story/hotel") == [200, 304]

    message = project.run("story", hotel).err
    assert "dropped by house.House (by_pipeline): not our subject https://***@desk.example/ long" in message
    assert len(message) < 1000
    message = project.run("story", yacht).err
    assert "quarantined after an error in house.House" in message
    assert "KeyError: 'mood'" in message
    assert "dropped by pipelines.extract.Extract (noindex)" in project.run("story", boat).err
    assert "robots.txt disallows it" in project.run("story", private).err

    project.run("replay", "--all")
    assert project.run("story", hotel).status == 0
    assert project.page_record(yacht).rejection is None
