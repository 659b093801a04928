"""Sites that block crawlers give headline stories, and are not requested over and over."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from email.utils import format_datetime
from pathlib import Path

import pytest

from aggregator.model import Story
from tests.support.mock_site import MockResponse, MockSite
from tests.support.newsroom import BODY
from tests.support.project import CommandResult, Project

STORIES = 9
TEXT = "".join(f"<p>{paragraph}</p>" for paragraph in BODY.split("\n\n")) * 3


def add_blocked_feed(site: MockSite, *, has_text: bool = False) -> str:
    """Add a feed with titles, summaries and dates, whose pages all return 403. Return its URL."""
    now = format_datetime(datetime.now(UTC))
    text = f"<content:encoded><![CDATA[{TEXT}]]></content:encoded>" if has_text else ""
    items = "".join(
        f"<item><title>Odalys Merrowick bakes loaf {n}</title><link>{site.url(f'/story/loaf-{n}')}</link>"
        f"<description>She took loaf {n} out of the oven at dawn.</description><pubDate>{now}</pubDate>{text}</item>"
        for n in range(STORIES)
    )
    namespace = 'xmlns:content="http://purl.org/rss/1.0/modules/content/"'
    site.put("/feed", f'<rss version="2.0" {namespace}><channel><title>Quay</title>{items}</channel></rss>')
    for n in range(STORIES):
        site.responses[f"/story/loaf-{n}"] = MockResponse(b"<h1>Forbidden</h1>", 403)
    return site.url("/feed")


def add_dead_end_redirects(site: MockSite, other_site: MockSite) -> None:
    """Redirect three stories: to the home page, to a login page, and to an advertisement on another host."""
    site.put("/", "".join(f"<h2><a href='/story/loaf-{n}'>Loaf {n}</a></h2><p>{BODY}</p>" for n in range(9)))
    site.put("/login?to=1", "<title>Sign in</title><h1>Sign in</h1><p>Please log in to continue reading.</p>")
    other_site.put("/soup", "<title>Welcome</title><p>Your story begins in five seconds. Until then: soup!</p>")
    for n, location in enumerate(("/", "/login?to=1", other_site.url("/soup"))):
        site.responses[f"/story/loaf-{n}"] = MockResponse(b"", 302, {"Location": location})


@dataclass(frozen=True, slots=True)
class FinishedCrawl:
    """A crawl of three sites: one blocks crawlers, one has a full-text feed, and one redirects its stories."""

    project: Project
    result: CommandResult
    blocking_site: MockSite
    full_text_site: MockSite
    redirecting_site: MockSite

    def stories(self, site: str) -> list[Story]:
        """Return the stored stories of one site."""
        return [story for story in self.project.stories().values() if story.site == site]


@pytest.fixture(scope="module")
def crawl(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FinishedCrawl]:
    folder: Path = tmp_path_factory.mktemp("headlines")
    with (
        MockSite() as blocking_site,
        MockSite() as full_text_site,
        MockSite() as redirecting_site,
        MockSite() as other_site,
    ):
        project = Project(
            folder, blocking_site.address, full_text_site.address, redirecting_site.address, other_site.address
        )
        project.add_site("redirecting", feeds=(add_blocked_feed(redirecting_site),))
        add_dead_end_redirects(redirecting_site, other_site)
        project.add_site("blocking", feeds=(add_blocked_feed(blocking_site),))
        project.add_site("fulltext", feeds=(add_blocked_feed(full_text_site, has_text=True),), has_whole_feed=True)
        yield FinishedCrawl(
            project, project.crawl(CONCURRENT_REQUESTS_PER_DOMAIN="1"), blocking_site, full_text_site, redirecting_site
        )


def test_every_blocked_story_is_stored_once_as_a_headline_story(crawl: FinishedCrawl) -> None:
    stories = crawl.stories("blocking")
    assert sorted(story.title for story in stories) == [f"Odalys Merrowick bakes loaf {n}" for n in range(STORIES)]
    assert {story.kind for story in stories} == {"headline"}
    assert "took loaf 3 out of the oven" in " ".join(story.body for story in stories)


def test_not_all_pages_of_a_blocking_site_are_requested(crawl: FinishedCrawl) -> None:
    story_requests = [path for path, _ in crawl.blocking_site.requests if path.startswith("/story/")]
    assert 3 <= len(story_requests) < STORIES
    headlines = crawl.result.stats["blocking"]["headlines"]
    assert headlines == {"http 403": len(story_requests), "not asked": STORIES - len(story_requests)}
    assert crawl.result.stats["blocking"]["pending"] == 0


def test_a_full_text_feed_is_used_instead_of_the_pages(crawl: FinishedCrawl) -> None:
    assert [path for path, _ in crawl.full_text_site.requests if path.startswith("/story/")] == []
    stories = crawl.stories("fulltext")
    assert len(stories) == STORIES
    assert {story.kind for story in stories} == {"story"}
    assert all("bought eleven more for his film crew" in story.body for story in stories)


def test_a_story_that_redirects_to_a_dead_end_is_a_headline_story_at_its_own_url(crawl: FinishedCrawl) -> None:
    kinds = {story.canonical_url: story.kind for story in crawl.stories("redirecting")}
    assert kinds == {crawl.redirecting_site.url(f"/story/loaf-{n}"): "headline" for n in range(STORIES)}
