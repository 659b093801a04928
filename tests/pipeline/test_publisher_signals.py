"""A crawl obeys `search=no`, and stores the publishers' signals for other commands."""

from contextlib import closing
from datetime import UTC, datetime

from aggregator.fetch.content_signals import AI_INPUT, ContentSignal
from aggregator.index import Index, open_index
from aggregator.model import Page
from aggregator.pipeline.publisher_signals import KIND, PublisherSignals
from tests.support.articles import make_article_html
from tests.support.mock_site import MockSite
from tests.support.project import Project


def test_search_no_blocks_a_site_and_other_signals_are_stored(project: Project, site: MockSite) -> None:
    site.put("/robots.txt", "User-agent: *\nContent-Signal: ai-input=no\nContent-Signal: /closed/ search=no")
    site.put("/story/bakery", make_article_html("Zora Quill opens a bakery"), **{"tdm-reservation": "1"})
    project.add_site("paper", feeds=(site.add_feed("/feed", "/story/bakery"),))
    project.add_site("closed", feeds=(site.add_feed("/closed/feed", "/closed/story"),))

    result = project.run("crawl", READ_PROCESSES="1")

    summary = " ".join(result.err.split())
    assert "blocks crawlers: closed (search=no)" in summary
    assert "closed: its robots.txt forbids search indexes (Content-Signal: search=no)" in summary
    assert not [path for path, _ in site.requests if path.startswith("/closed/")]
    (story,) = project.stories().values()
    with closing(open_index(project.index)) as index:
        signals = PublisherSignals.load(index)
    assert signals.labels("paper") == ("ai-input=no", "search=no for /closed/", "tdm-reservation=1")
    assert not signals.allows(story.url, AI_INPUT)
    assert "works · ai-input=no, search=no for /closed/, tdm-reservation=1" in project.run("sites", "list").out


def test_a_signal_lasts_until_its_source_is_read_again(index: Index) -> None:
    url = "https://www.quay.example/a"
    first, second = PublisherSignals(), PublisherSignals()
    first.record_robots(url, (ContentSignal(AI_INPUT, False),), "quay")
    first.record_robots("https://silent.example", (), "silent")
    first.record_page(Page(url, b"", "quay", datetime.now(UTC), headers={"tdm-reservation": "1"}))
    first.save(index)
    assert [entry.key for entry in index.list_entries(KIND)] == ["www.quay.example"]
    assert not PublisherSignals.load(index).allows("https://quay.example/b", AI_INPUT)
    second.record_robots(url, (), "quay")
    second.save(index)
    assert PublisherSignals.load(index).labels("quay") == ("tdm-reservation=1",)
