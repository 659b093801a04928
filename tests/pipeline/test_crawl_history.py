"""The counts and timings of a crawl are stored in the index."""

from aggregator.index import open_index
from aggregator.pipeline.stats import history as crawl_history
from tests.support.exchange import STORY_HTML
from tests.support.mock_site import MockSite
from tests.support.project import Project


def test_a_crawl_stores_its_counts_and_timings_and_a_replay_does_not(project: Project, site: MockSite) -> None:
    site.put("/story/1", STORY_HTML)
    project.add_site("daily", feeds=(site.add_feed("/feed", "/story/1", "/story/2"), site.url("/gone")))
    stats = project.crawl().stats["daily"]
    project.run("replay", "--all")
    index = open_index(project.index)
    (history,) = crawl_history.load_histories(index)
    timings = crawl_history.load_timings(index)
    index.close()
    assert history.site == "daily"
    assert history.crawls == 1
    assert history.total.counts == {name: stats[name] for name in history.total.counts}
    assert history.total.counts["fetched"] == 2
    assert history.total.counts["new"] == 1
    assert stats["dropped"] == {}
    assert history.total.dropped == {}
    assert stats["headlines"] == {"no text": 1}  # the page with too little text gets its feed title
    assert history.total.headlines == {"no text": 1}
    assert history.total.discovery_failed == {"http 404": 1}
    assert {name: timing.calls for name, timing in timings.stages.items()} == {"archive": 2, "read": 2, "index": 2}
    assert timings.index["put"].calls in (1, 2)  # the two stories may share a batch
    assert all(timing.seconds > 0 for timing in timings.stages.values())
