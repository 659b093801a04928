"""`aggregator export --changes`, and the same in Python."""

import gzip
import json
from contextlib import closing

import pytest

import aggregator
from aggregator.errors import UnknownPerson
from aggregator.index import open_index
from aggregator.utils.urls import story_id
from tests.support.backends import fill_index, request_json, temporary_server_index
from tests.support.stories import make_story
from tests.support.story_copy import parse_rows

IDS = {key: story_id(f"https://news.example/{key}") for key in ("boat", "album", "prize", "horse")}
STORIES = [
    make_story(id, f"News of the {key}", url=f"https://news.example/{key}", site="glint" if key == "boat" else "tattle")
    for key, id in IDS.items()
]


@pytest.fixture
def folder(data_dir):
    """The folder for the changes of an index with four stories."""
    fill_index(data_dir / "index", STORIES)
    return data_dir / "changes"


def delete_stories(folder, *keys):
    with closing(open_index(f"embedded:{folder.parent / 'index'}")) as index:
        index.delete([IDS[key] for key in keys])
        index.refresh()


def read_rows(path):
    return parse_rows(path.read_text(encoding="utf-8"), path.suffix[1:])


def test_the_first_file_has_the_full_export_and_the_next_is_empty(run, folder):
    result = run("export", "--changes", str(folder))
    assert result.stderr == f"wrote {folder}/00000001.jsonl: 4 new or changed, 0 deleted\n"
    assert read_rows(folder / "00000001.jsonl") == [{"deleted": False, **row} for row in run("export").records]
    run("export", "--changes", str(folder))
    assert read_rows(folder / "00000002.jsonl") == []


def test_a_takedown_gives_only_the_id(run, folder):
    run("export", "--changes", str(folder))
    run("forget", "https://news.example/boat", "--yes")
    run("export", "--changes", str(folder))
    assert read_rows(folder / "00000002.jsonl") == [{"deleted": True, "id": IDS["boat"]}]


@pytest.fixture
def unlisted_name(run, folder, small_gazetteer):
    """The name of somebody whom only one story knows."""
    name = "Isolde Harrowby"
    body = f"Singer {name} has cancelled her tour, she said. Harrowby, 31, will rest. {name} refunds all tickets."
    record = {"url": "https://news.example/tour", "title": f"Singer {name} cancels her tour", "body": body}
    assert run("index", "add", "-", stdin=json.dumps(record).encode()).returncode == 0
    return name


def test_the_copy_of_one_person_gets_the_takedown_of_her_last_story(run, folder, unlisted_name):
    command = ("export", "--changes", str(folder), "--celebrity", unlisted_name)
    run(*command)
    run("forget", "https://news.example/tour", "--yes")
    assert "would delete 1 of 1 stories" in run(*command).stderr
    assert [run(*command, "--yes").returncode, run(*command).returncode] == [0, 0]
    assert read_rows(folder / "00000002.jsonl") == [{"deleted": True, "id": story_id("https://news.example/tour")}]


def test_a_misspelt_name_does_not_empty_a_copy(run, folder, unlisted_name):
    run("export", "--changes", str(folder), "--celebrity", unlisted_name)
    result = run("export", "--changes", str(folder), "--celebrity", "Wenna Trelawny", "--yes")
    assert "unknown celebrity" in result.stderr
    assert read_rows(folder / "00000002.jsonl") == []


def test_a_new_copy_refuses_an_unknown_name(run, folder, small_gazetteer):
    result = run("export", "--changes", str(folder), "--celebrity", "Isolde Harrowby", "--yes")
    assert (result.returncode, "unknown celebrity" in result.stderr) == (1, True)


def test_python_yields_the_takedown_of_a_last_story_but_deletes_nothing_for_a_wrong_name(run, unlisted_name):
    with aggregator.open() as news:
        known = {change.id: change.checksum for change in news.changes({}, celebrity=unlisted_name)}
        with pytest.raises(UnknownPerson):
            list(news.changes(known, celebrity="Wenna Trelawny"))
    run("forget", "https://news.example/tour", "--yes")
    with aggregator.open() as news:
        changes = list(news.changes(known, celebrity=unlisted_name))
    assert changes == [aggregator.Change(story_id("https://news.example/tour"), None, "")]


def test_a_table_has_the_columns_of_the_export_between_deleted_and_custom(run, folder):
    run("export", "--changes", str(folder), "--format", "csv")
    columns = run("export", "--format", "csv").stdout.splitlines()[0].split(",")
    assert list(read_rows(folder / "00000001.csv")[0]) == ["deleted", *columns, "custom"]


def test_a_filter_narrows_the_copy(run, folder):
    run("export", "--changes", str(folder), "--site", "glint")
    assert [row["id"] for row in read_rows(folder / "00000001.jsonl")] == [IDS["boat"]]


@pytest.mark.parametrize(
    ("options", "cause"),
    [
        (["--since", "yesterday"], "leave the period"),
        (["--until", "yesterday"], "leave the period"),
        (["--out", "-"], "leave out --out"),
        (["--excel"], "leave out --out and --excel"),
        (["--format", "xlsx"], "cannot write xlsx"),
        (["--changes", "-"], "give a folder"),
    ],
)
def test_options_that_cannot_keep_a_copy_are_refused(run, folder, options, cause):
    result = run("export", "--changes", str(folder), *options)
    assert result.returncode == 1
    assert cause in result.stderr
    assert not folder.exists()


def test_a_file_is_refused_as_the_folder(run, folder):
    folder.touch()
    assert "cannot be written" in run("export", "--changes", str(folder)).stderr


def test_deleting_half_of_the_copy_needs_no_confirmation(run, folder):
    run("export", "--changes", str(folder))
    delete_stories(folder, "boat", "album")
    assert run("export", "--changes", str(folder)).returncode == 0


def test_deleting_more_than_half_of_the_copy_needs_yes(run, folder):
    run("export", "--changes", str(folder))
    delete_stories(folder, "boat", "album", "prize")
    before = {path: path.read_bytes() for path in folder.iterdir()}
    result = run("export", "--changes", str(folder))
    assert result.returncode == 1
    assert "would delete 3 of 4 stories" in result.stderr
    assert {path: path.read_bytes() for path in folder.iterdir()} == before
    run("export", "--changes", str(folder), "--yes")
    assert len(read_rows(folder / "00000002.jsonl")) == 3


@pytest.mark.parametrize("file_format", ["jsonl", "csv"])
def test_an_import_refuses_files_of_changes(run, folder, file_format):
    run("export", "--changes", str(folder), "--format", file_format)
    delete_stories(folder, "boat")
    run("export", "--changes", str(folder), "--format", file_format)
    first, second = sorted(folder.glob(f"*.{file_format}"))
    results = [run("index", "add", str(path)) for path in (first, second)]
    results.append(run("index", "add", "-", stdin=gzip.compress(first.read_bytes())))
    for result in results:
        assert result.returncode == 1
        assert "is a file of `export --changes`" in result.stderr
    assert len(run("export").records) == 3


def test_an_import_accepts_another_programs_field_deleted(run, folder):
    record = {"deleted": False, "id": "17", "url": "https://news.example/jury", "title": "A jury is chosen"}
    assert run("index", "add", "-", stdin=json.dumps(record).encode()).stdout == "1 story added\n"


def test_a_compressed_export_is_imported_from_standard_input(run, folder):
    content = gzip.compress(run("export").stdout.encode())
    delete_stories(folder, *IDS)
    assert run("index", "add", "-", stdin=content).stdout == "4 stories added\n"


def test_python_yields_what_a_copy_lacks(folder):
    known = {}
    with aggregator.open() as news:
        for change in news.changes(known):
            known[change.id] = change.checksum
        assert not list(news.changes(known))
    delete_stories(folder, "boat")
    with aggregator.open() as news:
        changed, deleted = news.changes(known | {IDS["album"]: "outdated"})
        assert [change.id for change in news.changes({}, site="glint")] == []
    assert (changed.story.to_dict()["title"], changed.checksum) == ("News of the album", known[IDS["album"]])
    assert deleted == aggregator.Change(IDS["boat"], None, "")


@pytest.mark.elasticsearch
def test_it_writes_nothing_to_a_server(run, data_dir, elasticsearch, monkeypatch):
    with temporary_server_index(elasticsearch) as address:
        monkeypatch.setenv("AGGREGATOR_INDEX", address)
        with closing(open_index(address)) as index:
            index.put(STORIES)
            index.refresh()

        def count_writes():
            counts = request_json(f"{address}*/_stats/indexing")["_all"]["primaries"]["indexing"]
            return counts["index_total"] + counts["delete_total"]

        before = count_writes()
        assert "4 new or changed" in run("export", "--changes", str(data_dir / "changes")).stderr
        assert count_writes() == before
