"""The title and the turning points of a thread."""

from contextlib import closing

import pytest

from aggregator.index import open_index
from aggregator.search.ranking.turning_points import MAX_TURNING_POINTS
from aggregator.search.threads import get_thread
from tests.support.backends import put_and_group
from tests.support.stories import day
from tests.support.threads import DIVORCE, ODALYS, TAVIAN, make_thread_stories, make_thread_story


@pytest.fixture
def index(tmp_path):
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        yield index


def store_thread(index, stories):
    index.put_entry("threads", "threads", {}, None)
    index.load(stories)
    index.refresh()
    return get_thread(index, "t")


def test_a_thread_has_a_headline_as_title_and_dated_turning_points(index):
    thread = get_thread(index, put_and_group(index, make_thread_stories())[0].thread)
    assert thread.title == DIVORCE[0][1]
    assert thread.main_event.site == "tattle"
    assert thread.main_event.outlets == 3
    assert thread.size == 8
    assert thread.events == 6
    assert thread.outlets == 3
    assert thread.first_seen == day(0)
    assert thread.last_seen == day(40)
    assert {person.id for person in thread.people} == {ODALYS, TAVIAN}
    times = [point.at for point in thread.turning_points]
    assert len(times) == 5
    assert times[0] == day(40)
    assert times[-1] == day(0)
    assert times == sorted(times, reverse=True)
    assert get_thread(index, "nowhere") is None


def test_every_minor_event_is_folded_under_the_turning_point_before_it(index):
    stories = [
        make_thread_story(f"s{n}", n, f"Odalys Merrowick sings song{n} in court", cluster=f"s{n}", thread="t")
        for n in range(45)
    ]
    points = store_thread(index, stories).turning_points
    assert len(points) == MAX_TURNING_POINTS
    listed = [event.id for point in points for event in (*point.related, point)]
    assert listed == [story.id for story in reversed(stories)]


def test_the_title_is_the_news_and_not_a_reaction_or_a_removed_story(index):
    rows = (
        ("Odalys Merrowick sued by drummer for fraud today", {"removed": day(1)}),
        ("Bram Quillfeather posts a cryptic poem after Odalys Merrowick is sued", {}),
        ("Odalys Merrowick sued by her former drummer", {}),
        ("Why was Odalys Merrowick sued?", {}),
    )
    stories = [
        make_thread_story(f"s{n}", n, title, cluster=f"s{n}", thread="t", **fields)
        for n, (title, fields) in enumerate(rows)
    ]
    assert store_thread(index, stories).title == "Odalys Merrowick sued by her former drummer"
