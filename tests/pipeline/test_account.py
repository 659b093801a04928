"""What a crawl came to is kept for whoever asks later."""

from aggregator.index import open_index
from aggregator.operations import crawl_history
from tests.exchange import STORY
from tests.pipeline.house import House
from tests.spiders.paper import Paper


def test_a_crawl_leaves_its_account_and_what_it_spent_and_a_replay_does_not(house: House, paper: Paper) -> None:
    paper.put("/story/1", STORY)
    house.site("daily", feeds=(paper.feed("/feed", "/story/1", "/story/2"), paper.url("/gone")))
    told = house.crawl().account["daily"]
    house.begin("replay", "--all").end()
    index = open_index(house.index)
    (account,), line = crawl_history.load_histories(index), crawl_history.load_timings(index)
    index.close()
    assert account.site == "daily"
    assert account.crawls == 1
    assert account.total.counts == {name: told[name] for name in account.total.counts}
    assert account.total.counts["fetched"] == 2
    assert account.total.counts["new"] == 1
    assert account.total.dropped == told["dropped"] == {}
    assert account.total.headlines == told["headlines"] == {"no text": 1}  # the feed's title of a page without text
    assert account.total.discovery_failed == {"http 404": 1}
    assert {name: spent.calls for name, spent in line.stages.items()} == {"archive": 2, "read": 2, "index": 2}
    assert line.index["put"].calls in (1, 2)  # of two stories, which may meet in one batch
    assert all(spent.seconds > 0 for spent in line.stages.values())
