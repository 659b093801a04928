"""Stories that their site removes, and later restores."""

from tests.support.exchange import STORY_HTML
from tests.support.mock_site import MockResponse, MockSite
from tests.support.project import Project

REMOVAL_NOTICE = "<html><head><title>Bakery</title></head><body><p>This article has been removed.</p></body></html>"


def test_a_removed_story_is_marked_until_it_returns_and_a_replay_agrees(project: Project, site: MockSite) -> None:
    site.put("/story/1", STORY_HTML)
    site.put("/story/2", STORY_HTML.replace("bakery", "library"))
    project.add_site("daily", feeds=(site.add_feed("/feed", "/story/1", "/story/2"),))
    project.crawl()
    first_url, second_url = site.url("/story/1"), site.url("/story/2")
    site.responses["/story/1"] = MockResponse(b"gone", 410)
    site.put("/story/2", REMOVAL_NOTICE)
    project.make_due(first_url, second_url)
    stats = project.crawl().stats["daily"]
    assert stats["fetched"] == 2
    assert stats["dropped"] == {"gone": 1, "soft_404": 1}
    assert stats["failed"] == {}
    assert stats["pending"] == 0
    assert project.incoming_urls() == []
    before = project.stories()
    assert [before[url].absences[0].reason for url in (first_url, second_url)] == ["http 410", "taken down"]
    for url in (first_url, second_url):
        assert before[url].removed == before[url].absences[0].at
    assert "The shop will stay open" in before[first_url].body

    rebuilt = f"embedded:{project.folder / 'rebuilt'}"
    project.run("replay", "--all", INDEX=rebuilt)
    assert project.stories(rebuilt) == before

    site.put("/story/1", STORY_HTML)
    project.make_due(first_url)
    stats = project.crawl().stats["daily"]
    assert stats["fetched"] == 1
    assert stats["dropped"] == {}
    assert stats["changed"] == 0
    assert site.statuses("/story/1") == [200, 410, 200]
    after = project.stories()
    assert after[first_url].removed is None
    assert after[second_url].removed == before[second_url].removed
