"""`aggregator forget` with several URLs."""

import json
from contextlib import closing, nullcontext
from datetime import timedelta
from unittest.mock import Mock, patch

import pytest

from aggregator.config import Config
from aggregator.index import open_configured_index
from aggregator.index.embedded import EmbeddedIndex
from aggregator.index.takedowns import TAKEDOWNS, Takedown, load_takedowns, save_takedown
from aggregator.model import PageRecord
from aggregator.operations.takedown import forget
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.compaction import compact
from aggregator.utils.store.entries import read_entries
from aggregator.utils.urls import story_id
from tests.support.archive_runs import write_past_run
from tests.support.archived_pages import FETCHED, make_archived_page
from tests.support.backends import temporary_server_index
from tests.support.stories import make_story, unique_body
from tests.support.waiting import WAIT_LIMIT_S

pytestmark = pytest.mark.usefixtures("small_gazetteer")
NAMES = ("boat", "jury", "album", "prize", "horse", "hotel", "owls")
BOAT, JURY, ALBUM, *OTHERS = URLS = [f"https://news.example/{name}" for name in NAMES]
GONE = (BOAT, JURY, ALBUM)
on_both_indexes = pytest.mark.parametrize(
    "config", ["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)], indirect=True
)


class Killed(BaseException):
    pass


@pytest.fixture
def config(request, data_dir, monkeypatch):
    """A project with a story of each name. Their pages are in the files of three days."""
    is_on_server = getattr(request, "param", "") == "elasticsearch"
    with temporary_server_index(request.getfixturevalue("elasticsearch")) if is_on_server else nullcontext() as address:
        if address:
            monkeypatch.setenv("AGGREGATOR_INDEX", address)
            monkeypatch.setenv("AGGREGATOR_INDEX_TIMEOUT_S", str(WAIT_LIMIT_S))
        config = Config.load()
        with closing(open_configured_index(config)) as index:
            index.put([make_story(story_id(url), url, unique_body(url), url=url, site="news") for url in URLS])
            index.put_pages([PageRecord(url, "news", FETCHED, story=story_id(url)) for url in URLS])
            index.refresh()
        for day in range(3):
            pages = [make_archived_page(name, name, minutes=day * 1440) for name in NAMES[day::3]]
            write_past_run(config.archive_dir, *pages)
        yield config


def list_stored(run):
    return {story["url"] for story in run("export").records}


def list_archived(config):
    return {page.url for path in runs.walk_files(config.archive_dir) for page in runs.read_pages(path)}


def list_takedowns(config):
    with closing(open_configured_index(config)) as index:
        return {takedown.what: takedown for takedown in load_takedowns(index)}


@on_both_indexes
@pytest.mark.parametrize("is_packed", [False, True])
def test_all_are_deleted_from_the_index_and_the_archive(run, config, is_packed):
    if is_packed:
        compact(config.archive_dir, FETCHED + timedelta(days=9), pack=True)
    assert {runs.is_packed(path) for path in runs.walk_files(config.archive_dir)} == {is_packed}
    assert "would delete: 3 stories, 3 notes, 3 pages" in run("forget", *GONE, "--dry-run").stderr
    assert (list_stored(run), list_takedowns(config)) == (set(URLS), {})
    result = run("forget", *GONE, f"{BOAT}?utm_source=mail", "--reason", "a letter", "--yes")
    assert (result.returncode, "deleted: 3 stories, 3 notes, 3 pages" in result.stderr) == (0, True)
    assert list_stored(run) == list_archived(config) == set(OTHERS)
    assert {url: takedown.reason for url, takedown in list_takedowns(config).items()} == dict.fromkeys(GONE, "a letter")


def test_the_stories_and_the_archive_are_read_once(run, config, monkeypatch):
    scans, scan_fields = [], EmbeddedIndex.scan_fields
    monkeypatch.setattr(EmbeddedIndex, "scan_fields", lambda *arguments: scans.append(1) or scan_fields(*arguments))
    monkeypatch.setattr(runs, "read_records", Mock(wraps=runs.read_records))
    run("forget", *GONE, "--yes")
    assert (len(scans), runs.read_records.call_count) == (1, 3)


def test_each_can_be_lifted_alone_and_several_only_if_all_are_in_force(run, config):
    run("forget", *GONE, "--yes")
    run("forget", BOAT, "--undo")
    assert run("forget", JURY, BOAT, "--undo").returncode == 1
    assert {url for url, takedown in list_takedowns(config).items() if takedown.lifted} == {BOAT}
    assert run("forget", JURY, ALBUM, "--undo").returncode == 0
    assert all(takedown.lifted for takedown in list_takedowns(config).values())


@pytest.mark.parametrize(
    ("last", "message"), [("news", "is a whole site"), ("boat", "neither a site nor a URL"), ("ftp://a/b", "ftp://a/b")]
)
def test_one_bad_argument_changes_nothing(run, config, last, message):
    result = run("forget", *GONE, last, "--yes")
    assert (result.returncode, message in result.stderr) == (1, True)
    assert (list_stored(run), list_takedowns(config)) == (set(URLS), {})


def test_a_url_without_a_story_is_named_and_stops_no_other(run, config):
    wrong, only_archived = "https://news.example/baot", "https://news.example/draft"
    write_past_run(config.archive_dir, make_archived_page("draft", "draft"))
    assert f"nothing is stored for {wrong};" in run("forget", wrong, only_archived, JURY, "--dry-run").stderr
    result = run("forget", wrong, only_archived, JURY, "--yes")
    assert (result.returncode, result.stderr.count("no story was found under")) == (3, 1)
    assert JURY not in list_stored(run)
    assert [url for url, takedown in list_takedowns(config).items() if takedown.has_found_nothing] == [wrong]


@on_both_indexes
@pytest.mark.parametrize("step", ["_clean_index", "_remove_traces"])
def test_after_a_kill_each_is_listed_and_can_be_finished_alone(run, config, step):
    with patch.object(forget, step, side_effect=Killed), pytest.raises(Killed):
        run("forget", *GONE, "--yes")
    assert run("forget", "--list").stdout.count("unfinished") == 3
    assert run("forget", JURY, "--yes").returncode == 0
    assert list_archived(config) == set(URLS) - {JURY}
    assert [url for url in GONE if list_takedowns(config)[url].is_unfinished] == [BOAT, ALBUM]
    assert run("forget", *GONE, "--yes").returncode == 0
    assert list_stored(run) == list_archived(config) == set(OTHERS)


def test_only_the_takedown_with_a_page_in_a_running_crawl_stays_unfinished(run, config):
    with runs.ArchiveWriter(config.archive_dir) as writer:
        writer.write(make_archived_page("jury", "jury"))
        assert run("forget", *GONE, "--yes").returncode == 1
    assert [url for url, takedown in list_takedowns(config).items() if takedown.is_unfinished] == [JURY]


def test_a_copy_gets_all_deletions_and_a_story_that_returns_after_an_undo(run, config, data_dir):
    def export_changes():
        assert run("export", "--changes", str(data_dir / "changes")).returncode == 0
        lines = max((data_dir / "changes").glob("*.jsonl")).read_text(encoding="utf-8").splitlines()
        return {row["id"]: row["deleted"] for row in map(json.loads, lines)}

    export_changes()
    run("forget", *GONE, "--yes")
    assert export_changes() == dict.fromkeys(map(story_id, GONE), True)
    run("forget", BOAT, "--undo")
    assert export_changes() == {}
    run("index", "add", "-", stdin="\n".join(json.dumps({"url": url, "title": "News"}) for url in GONE).encode())
    assert export_changes() == {story_id(BOAT): False}


@pytest.mark.parametrize(("options", "reason"), [((), "a letter"), (("--reason", "court order 17"), "court order 17")])
def test_a_repeat_keeps_the_date_the_user_and_without_a_new_one_the_reason(run, config, monkeypatch, options, reason):
    run("forget", BOAT, "--reason", "a letter", "--yes")
    first = list_takedowns(config)[BOAT]
    monkeypatch.setattr("getpass.getuser", lambda: "bo")
    run("forget", BOAT, JURY, *options, "--yes")
    takedowns = list_takedowns(config)
    assert (takedowns[BOAT].at, takedowns[BOAT].by, takedowns[BOAT].reason) == (first.at, first.by, reason)
    assert takedowns[JURY].by == "bo"


def test_a_takedown_after_an_undo_is_a_new_one(run, config):
    run("forget", BOAT, "--reason", "a letter", "--yes")
    run("forget", BOAT, "--undo")
    run("forget", BOAT, "--yes")
    assert list_takedowns(config)[BOAT].reason == ""


def test_the_advised_compaction_leaves_nothing_of_the_story_in_the_index(run, config):
    def find_files():
        files = (path for path in config.embedded_dir.rglob("*") if path.is_file())
        return [path.name for path in files if b"quinquereme" in path.read_bytes()]

    url = "https://news.example/ship"
    run(
        "index", "add", "-", stdin=json.dumps({"url": url, "title": "A quinquereme", "body": "A quinquereme."}).encode()
    )
    assert find_files()
    assert "`aggregator index compact`" in run("forget", url, "--yes").stderr
    assert run("index", "compact").returncode == 0
    assert find_files() == []


@pytest.mark.parametrize("separator", ["\n", "\r\n", " ", "\t", "\N{NO-BREAK SPACE}", ",", ", ", ",\n", " , "])
def test_a_pasted_list_is_split(run, config, separator):
    assert run("forget", separator.join(GONE) + separator, "--yes").returncode == 0
    assert (list_stored(run), set(list_takedowns(config))) == (set(OTHERS), set(GONE))


def test_a_comma_inside_a_url_stays_and_one_after_an_argument_goes(run, config):
    with_commas = "https://news.example/people/0,1518,7,00.html"
    run("forget", f"{with_commas},", ",", f"{BOAT},", "--yes")
    assert set(list_takedowns(config)) == {with_commas, BOAT}


def test_a_list_with_other_words_changes_nothing(run, config):
    assert run("forget", f"{BOAT} and {JURY}", "--yes").returncode == 1
    assert (list_stored(run), list_takedowns(config)) == (set(URLS), {})


def test_a_takedown_that_was_recorded_with_a_comma_can_be_lifted(run, config):
    with closing(open_configured_index(config)) as index:
        save_takedown(index, Takedown(f"{BOAT},", False, FETCHED, "ada"))
    assert run("forget", f"{BOAT},", "--undo").returncode == 0


@on_both_indexes
@pytest.mark.parametrize("step", ["find_target", "record_takedown"])
def test_after_an_early_kill_each_is_listed_and_can_be_finished_or_withdrawn(run, config, step):
    with patch.object(forget, step, side_effect=Killed), pytest.raises(Killed):
        run("forget", *GONE, "--reason", "a letter", "--yes")
    assert run("forget", "--list").stdout.count("a letter  (unfinished") == 3
    assert run("forget", JURY, "--yes").returncode == 0
    assert run("forget", BOAT, "--undo").returncode == 0
    assert [ALBUM in line for line in run("forget", "--list").stdout.splitlines() if "unfinished" in line] == [True]
    assert {url: takedown.reason for url, takedown in list_takedowns(config).items()} == {JURY: "a letter"}
    assert list_stored(run) == set(URLS) - {JURY}


def test_a_running_takedown_is_listed_as_in_progress(run, config):
    lists = []
    with closing(open_configured_index(config)) as index:
        takedown = Takedown(BOAT, False, FETCHED, "ada")
        forget.take_down(config, index, takedown, on_index_cleaned=lambda _: lists.append(run("forget", "--list")))
    assert "(in progress)" in lists[0].stdout


def test_the_takedowns_are_loaded_no_more_often_for_a_longer_list(run, config):
    def count_loads(urls):
        with patch("aggregator.utils.store.table.read_entries", wraps=read_entries) as reader:
            assert run("forget", *urls, "--yes").returncode == 0
        return [call.args[1] for call in reader.call_args_list].count(TAKEDOWNS.kind)

    run("forget", *URLS, "--yes")
    assert count_loads(URLS) == count_loads([BOAT]) > 0
