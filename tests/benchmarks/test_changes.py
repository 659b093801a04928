"""`python -m benchmarks.changes` reports what a changed rule does, and nothing else."""

import shutil
import subprocess
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.config.project import PARTS
from aggregator.model import Page
from aggregator.people.gazetteer.changes.imported import imports_directory
from aggregator.people.gazetteer.changes.operations import Add
from aggregator.people.gazetteer.journal import Journal
from aggregator.pipeline.archive.runs import ArchiveWriter
from benchmarks import changes
from tests.support.clock import NOON

BODY = (
    "Zendaya is an actor, and this invented text only has to be long enough to be compared. It is about a lighthouse "
    "whose keeper painted the stairs yellow, bought a rowing boat, planted tomatoes behind the harbour wall, and "
    "taught the children of the village to read charts on rainy afternoons."
)


@pytest.fixture
def checkout(tmp_path: Path, small_gazetteer_dir: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A repository with one commit of the program, which the comparison takes for its own."""
    folder = tmp_path / "checkout"
    folder.mkdir()
    subprocess.run(["cp", "-pR", "aggregator", *PARTS, folder], cwd=changes.ROOT, check=True)
    people = folder / "aggregator" / "people" / "data"
    for table in people.glob("*.csv"):
        table.unlink()
    shutil.copytree(small_gazetteer_dir, people, dirs_exist_ok=True)
    (folder / ".gitignore").write_text("__pycache__\n")
    git = ["git", "-c", "user.name=Test", "-c", "user.email=test@news.example", "-c", "commit.gpgsign=false"]
    for command in (["init", "-q"], ["add", "."], ["commit", "-qm", "Start"]):
        subprocess.run([*git, *command], cwd=folder, check=True)
    monkeypatch.setattr(changes, "ROOT", folder)
    return folder


def list_counts(output: str) -> dict[str, str]:
    return dict(line.split(": ") for line in output.splitlines() if not line.startswith(" "))


@pytest.mark.slow
def test_equal_code_gives_no_difference_and_a_changed_rule_is_reported(checkout, tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{tmp_path / 'own-index'}")
    story = {"title": "Zendaya acts in a film", "body": BODY, "published": "2026-11-05"}
    stories = [{**story, "url": f"https://{site}.example/film"} for site in ("quay", "harbour")]
    export = changes.write_records(tmp_path / "stories.jsonl", stories)

    changes.main(["HEAD", str(export)])
    counts = list_counts(capsys.readouterr().out)
    assert {"people", "duplicates", "events", "digests", "searches"} <= counts.keys()
    assert set(counts.values()) == {"0 of 1 differ", "0 of 2 differ"}

    rule = checkout / "pipelines" / "dedupe.py"
    rule.write_text(rule.read_text().replace("if is_long_enough else", "if False else"))
    changes.main(["HEAD", str(export)])
    output = capsys.readouterr().out
    assert list_counts(output)["duplicates"] == "1 of 2 differ"
    assert list_counts(output)["people"] == "0 of 2 differ"
    assert "    - copy of Zendaya acts in a film" in output
    assert not (tmp_path / "own-index").exists()


@pytest.mark.slow
def test_both_versions_know_the_people_of_a_project(checkout, tmp_path, small_gazetteer_dir, capsys):
    people_file = tmp_path / "gossip" / changes.PEOPLE_FILE
    people_file.parent.mkdir(parents=True)
    people_file.write_text('[[person]]\nname = "Odalys Merrowick"\n')
    Journal(people_file, small_gazetteer_dir).write(Add("Caspar Wendle"))
    story = {"url": "https://quay.example/a", "title": "Odalys Merrowick meets Caspar Wendle", "body": BODY}
    export = changes.write_records(tmp_path / "stories.jsonl", [story])
    rule = checkout / "aggregator" / "people" / "tagger.py"
    rule.write_text(rule.read_text().replace("person.name, role, salience", "person.name.upper(), role, salience"))

    changes.main(["HEAD", str(export), "--people", str(tmp_path / "gossip")])
    output = capsys.readouterr().out
    assert "    - Odalys Merrowick (about)" in output
    assert "    - Caspar Wendle (about)" in output


def test_imported_people_are_copied_with_the_journal(tmp_path):
    source, target = tmp_path / "ours.toml", tmp_path / "people.toml"
    imports_directory(source).mkdir()
    (imports_directory(source) / "singers.jsonl").write_text("{}\n")
    changes.copy_people(source, target)
    assert (imports_directory(target) / "singers.jsonl").read_text() == "{}\n"


def test_a_folder_without_a_list_of_people_is_named(tmp_path):
    with pytest.raises(SystemExit, match="has no list of people; name a project"):
        changes.main(["HEAD", "--people", str(tmp_path)])


def test_a_page_that_becomes_a_promotion_is_reported():
    comparisons = changes.compare_fields(changes.PAGE_FIELDS, {"a": {}}, {"a": {"promotion": "shopping"}})
    assert [comparison.kind for comparison in comparisons if comparison.list_changed()] == ["promotion"]


def test_the_last_page_of_each_url_is_taken_from_an_archive_which_stays_unchanged(tmp_path):
    project = tmp_path / "project"
    with ArchiveWriter(project / "var" / "archive") as archive:
        archive.write(Page("https://quay.example/a", b"first", "quay", NOON))
        archive.write(Page("https://quay.example/a", b"second", "quay", NOON + timedelta(hours=1)))
        archive.write(Page("https://quay.example/b", b"gone", "quay", NOON, status=404))
    files = sorted(project.rglob("*"))
    (entry,) = changes.save_pages(changes.read_archived_pages(project), tmp_path)
    assert Path(entry["path"]).read_bytes() == b"second"
    assert sorted(project.rglob("*")) == files


def test_saved_pages_get_their_urls_from_the_truth_file(tmp_path):
    (tmp_path / "a.html.gz").touch()
    (tmp_path / "b.html").touch()
    changes.write_records(tmp_path / "truth.jsonl", [{"id": "a", "url": "https://quay.example/a"}])
    assert [entry["url"] for entry in changes.list_saved_pages(tmp_path)] == ["https://quay.example/a", None]


@pytest.mark.parametrize(
    ("old", "new", "lines"),
    [
        (["a", "b"], ["a", "c"], ["- b", "+ c"]),
        (["a", "a"], ["a"], ["- a"]),
        (["a", "b"], ["b", "a"], ["another order: b", "now precedes:  a"]),
        (["x" * 200 + "a"], ["x" * 200 + "b"], [f"- …{'x' * 30}a", f"+ …{'x' * 30}b"]),
        ([], None, ["only in the revision"]),
    ],
)
def test_an_example_shows_the_part_that_differs(old, new, lines):
    assert changes.describe_change(old, new) == lines


def test_an_unknown_revision_is_named():
    with pytest.raises(SystemExit, match="the revision 'no-such-commit' cannot be read"):
        changes.main(["no-such-commit"])
