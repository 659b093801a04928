"""The stories of an older index get happenings and threads when it is opened."""

from contextlib import closing

from aggregator.clusters.dedupe.thread_writer import PROGRESS
from aggregator.index import Search, open_index
from aggregator.index.query.parser import parse
from aggregator.search.threads import get_thread
from tests.support.old_schemas import downgrade
from tests.support.threads import DIVORCE, get_threads, make_thread_stories


def search_ids(index, query: str) -> set[str]:
    return {hit.story.id for hit in index.search(Search(parse(query).node)).hits}


def test_opening_gives_older_stories_happenings_and_threads(address: str) -> None:
    stories = make_thread_stories()
    with closing(open_index(address)) as index:
        index.put(stories)
        index.refresh()
        progress = index.get_entry(PROGRESS, PROGRESS)
        index.delete_entry(PROGRESS, PROGRESS, progress.version)  # older versions did not have this entry
    downgrade(address)

    with closing(open_index(address)) as index:
        threads = get_threads(index, stories)
        divorce = {f"divorce{number}" for number in range(len(DIVORCE))} | {"harbourpost", "whisper"}
        assert threads["divorce0"] is not None
        assert {id for id, thread in threads.items() if thread == threads["divorce0"]} == divorce
        assert threads["lawsuit0"] is not None
        assert threads["lawsuit1"] == threads["lawsuit0"]
        assert threads["alone0"] is None
        assert threads["alone1"] is None
        assert get_thread(index, threads["divorce0"]).id == threads["divorce0"]
        assert search_ids(index, f"thread:{threads['lawsuit0']}") == {"lawsuit0", "lawsuit1"}
        assert {"divorce0", "divorce5"} <= search_ids(index, "happening:split") <= divorce
