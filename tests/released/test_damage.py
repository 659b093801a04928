"""The upgrade and a replay repair what release 0.6.0 did to the stories of `record_damage`."""

import tarfile
from datetime import UTC, datetime

import pytest

from aggregator.index.pagelog import story_at
from aggregator.operations.jobs.retag import retag_job
from aggregator.pipeline.archive import runs
from aggregator.revisions.marks import story_marks
from aggregator.runs import replay
from aggregator.watch import Watch, add_watch
from aggregator.watch.state import load_bulletins
from tests.released.record_damage import DAMAGED_PROJECT, change_outlet
from tests.support.changing_outlet import ChangingOutlet
from tests.support.history import START, open_history


@pytest.fixture
def history(tmp_path, small_gazetteer):
    with tarfile.open(DAMAGED_PROJECT) as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall(tmp_path / "damaged")
    with open_history(tmp_path, ChangingOutlet(), files=tmp_path / "damaged") as history:
        list(change_outlet(history))
        history.wait(30)
        yield history


def test_the_upgrade_gives_back_a_summary_and_removes_its_mark(history):
    post, sent = history.outlet.posts[-1], history.alerts()
    (damaged,) = history.stories(post)
    assert (damaged.body, [*story_marks(damaged)]) == ("", ["silent", "headline"])
    retag_job()(history.index, history.config, datetime.now(UTC))
    (story,) = history.stories(post)
    assert (story.title, story.body, [*story_marks(story)]) == (post.title, post.summary, ["headline"])
    assert history.alerts() == sent


@pytest.mark.slow
def test_a_replay_brings_back_the_lost_stories_without_alerts(history):
    posts = history.outlet.posts
    assert [len(history.stories(post)) for post in posts] == [0, 0, 0, 1, 1, 1]
    assert history.stories(posts[3])[0].revisions[0].title == posts[2].title
    add_watch(history.index, Watch("later", "site:quay", ("feed",), START))  # it has never seen the lost ones
    sent = history.alerts()
    replay(history.config, runs.list_files(history.config.archive_dir, runs.DONE))
    stories = [story_at(post.urls[0], history.index) for post in posts]
    assert [story.title for story in stories] == [post.title for post in posts]
    assert [story.revision for story in stories] == [1, 1, 2, 1, 1, 1]
    assert len(history.stories()) == len(posts)
    assert history.alerts() == sent
    assert len(load_bulletins(history.index, "later")) == 1
    history.rebuild()
