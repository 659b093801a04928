"""The stories of an older index get happenings and threads when it is opened."""

from contextlib import closing

from aggregator.dedupe.thread_writer import PROGRESS
from aggregator.index import open_index
from aggregator.search.threads import get_thread
from tests.index.test_contract_labels import find
from tests.support.old_schemas import downgrade
from tests.threads.saga import DIVORCE, saga, threads_of


def test_opening_gives_older_stories_happenings_and_threads(address: str) -> None:
    stories = saga()
    with closing(open_index(address)) as index:
        index.put(stories)
        index.refresh()
        progress = index.get_entry(PROGRESS, PROGRESS)
        index.delete_entry(PROGRESS, PROGRESS, progress.version)  # older versions did not have this entry
    downgrade(address)

    with closing(open_index(address)) as index:
        threads = threads_of(index, stories)
        divorce = {f"divorce{number}" for number in range(len(DIVORCE))} | {"harbourpost", "whisper"}
        assert threads["divorce0"] is not None
        assert {id for id, thread in threads.items() if thread == threads["divorce0"]} == divorce
        assert threads["lawsuit0"] == threads["lawsuit1"] is not None
        assert threads["alone0"] is threads["alone1"] is None
        assert get_thread(index, threads["divorce0"]).id == threads["divorce0"]
        assert set(find(index, f"thread:{threads['lawsuit0']}")) == {"lawsuit0", "lawsuit1"}
        assert {"divorce0", "divorce5"} <= set(find(index, "happening:split")) <= divorce
