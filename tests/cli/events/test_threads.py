from contextlib import closing

import pytest

import aggregator
from aggregator.config import Config
from aggregator.index import open_configured_index
from aggregator.python_api.mcp_server import AssistantTools
from tests.support.backends import put_and_group
from tests.support.threads import DIVORCE, get_threads, make_thread_stories


@pytest.fixture
def threads(data_dir):
    with closing(open_configured_index(Config.load())) as index:
        return get_threads(index, put_and_group(index, make_thread_stories(-400)))


def test_threads_are_listed_shown_searched_and_exported(run, threads):
    divorce = threads["divorce0"]
    assert f"aggregator threads show {divorce}" in run("threads", "list").stdout
    assert [thread["size"] for thread in run("threads", "list", "--format", "jsonl").records] == [8, 2]
    assert run("threads", "show", divorce, "--format", "json").json["title"] == DIVORCE[0][1]
    assert run("threads", "show", divorce, "--all").stdout.count("https://news.example/") == len(DIVORCE)
    records = run("search", f"thread:{threads['lawsuit0']}", "--format", "jsonl").records
    assert {story["id"] for story in records} == {"lawsuit0", "lawsuit1"}
    assert {story["id"]: story["thread"] for story in run("export").records} == threads


def test_an_editor_corrects_threads(run, threads):
    divorce = threads["divorce0"]
    assert run("threads", "remove", "divorce5").returncode == 0
    assert run("threads", "move", "alone0", divorce).returncode == 0
    assert divorce in run("threads", "merge", threads["lawsuit0"], divorce).stderr
    thread_by_story = {story["id"]: story["thread"] for story in run("export").records}
    assert thread_by_story["divorce5"] is None
    assert thread_by_story["alone0"] == divorce
    assert thread_by_story["lawsuit1"] == divorce


@pytest.mark.parametrize("arguments", [("show", "nowhere"), ("remove", "nowhere"), ("move", "alone0", "nowhere")])
def test_an_unknown_id_is_an_error_that_says_where_to_find_ids(run, threads, arguments):
    result = run("threads", *arguments)
    assert result.returncode == 1
    assert "'nowhere'; `aggregator threads" in result.stderr


def test_the_python_api_and_assistant_tools_return_threads(threads):
    with aggregator.open() as index:
        assert [thread.id for thread in index.threads(limit=1)] == [threads["divorce0"]]
        assert index.thread(threads["lawsuit0"]).events == 2
        points = AssistantTools(index).thread(threads["divorce0"])["turning_points"]
        assert points[0]["quoted"]["title"] == DIVORCE[5][1]
