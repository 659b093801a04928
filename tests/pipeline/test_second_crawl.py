"""Crawling a site again right after the first crawl."""

from tests.support.exchange import STORY_HTML
from tests.support.hostile_server import HostileServer
from tests.support.mock_site import MockSite
from tests.support.project import Project

PATHS = [f"/story/{number}" for number in range(5)]


def test_only_due_pages_are_fetched_again_and_a_changed_text_becomes_a_revision(
    project: Project, site: MockSite, server: HostileServer
) -> None:
    for path in PATHS:
        site.put(path, STORY_HTML.replace("opens a bakery", f"opens bakery {path}"))
    changing_url = server.url("/changing")
    project.add_site(
        "daily", feeds=(site.add_feed("/feed", *PATHS, changing_url),), allowed_domains=(site.address, server.address)
    )
    assert project.crawl().stats["daily"]["new"] == len(PATHS) + 1

    second = project.crawl()
    assert second.status == 0
    assert second.stats["daily"]["fetched"] == 0
    assert second.stats["daily"]["failed"] == {}
    assert [site.statuses(path) for path in PATHS] == [[200]] * len(PATHS)
    assert server.hits("/changing") == 1

    project.make_due(changing_url, site.url("/story/0"))
    stats = project.crawl().stats["daily"]
    assert stats["fetched"] == 2
    assert stats["changed"] == 1
    assert stats["unchanged"] == 1
    assert stats["new"] == 0
    assert site.statuses("/story/0") == [200, 304]
    story = project.stories()[changing_url]
    assert story.revision == 2
    assert "gone within the hour, and so was the cake" in story.body
    (earlier,) = story.revisions
    assert "gone within an hour." in earlier.body
