"""`aggregator correct --query`."""

import pytest

from tests.support.backends import fill_index
from tests.support.cli_stories import make_cli_stories

HIDE = ("correct", "--query", "url:quaystreet.example/*", "--hide")


@pytest.fixture(autouse=True)
def _store_stories(data_dir):
    fill_index(data_dir / "index", make_cli_stories())


def list_slugs(run):
    return sorted(record["url"].rpartition("/")[2] for record in run("export").records)


def assert_unchanged(run):
    assert len(list_slugs(run)) == 5
    assert run("correct", "--list").stdout == ""


def test_a_dry_run_lists_every_address_and_counts_by_site(run):
    result = run(*HIDE, "--dry-run", "--yes")
    slugs = [line.split()[0].rpartition("/")[2] for line in result.stdout.splitlines()]
    assert (sorted(slugs[:3]), slugs[3:]) == (["bakery", "hostile", "undated"], ["copy"])
    assert "Selected: 3 stories (quaystreet 3)" in result.stderr
    assert "corrected too: 1 story (harbourpost 1)" in result.stderr
    assert "no synonyms" in result.stderr
    assert "\x1b" not in result.stdout
    assert_unchanged(run)


def test_a_folder_without_a_star_selects_nothing_and_says_why(run):
    result = run("correct", "--query", "url:/celebrity/", "--hide", "--yes")
    assert "add a star" in result.stderr
    assert_unchanged(run)


def test_nothing_changes_without_a_confirmation(run, monkeypatch):
    monkeypatch.setattr("aggregator.cli.stories.correct_many.MAX_SHOWN_STORIES", 1)
    result = run(*HIDE)
    assert result.returncode
    assert "and 2 more" in result.stderr
    assert "Hide 4 stories? Cannot ask" in result.stderr
    assert_unchanged(run)


def test_one_entry_has_the_query_and_its_id_undoes_everything(run):
    (change_id,) = run(*HIDE, "--yes").stdout.split()
    assert list_slugs(run) == ["divorce"]
    (line,) = run("correct", "--list").stdout.splitlines()
    assert line.endswith("  Hid 4 stories, selected by --query url:quaystreet.example/*")
    assert run("correct", "www.quaystreet.example/celebrity/undated", "--list").stdout.startswith(change_id)
    assert run("correct", "--undo", change_id).returncode == 0
    assert len(list_slugs(run)) == 5


def test_a_query_without_matches_logs_nothing(run):
    result = run("correct", "--query", "split", "--hide", "--yes")  # a search would find the divorce
    assert (result.returncode, result.stdout) == (0, "")
    assert_unchanged(run)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("--query", "", "--hide"), "is empty"),
        (("--query", "site:quaystreet is:sponsord", "--hide"), "was left out"),
        (("--query", "lighthouse -site:quaystret", "--hide"), "which has no stories"),
        (("--query", "site:quaystreet", "lighthouse", "--hide"), "in quotes"),
        (("--query", "lighthouse", "--query", "site:quaystreet", "--hide"), "only once"),
        (("--query", "lighthouse", "--excluded", "quaystreet", "--hide"), "only once"),
        (("--query", "lighthouse"), "exactly one of"),
        (("--query", "lighthouse", "--show"), "exactly one of"),
        (("--query", "lighthouse", "--hide", "--promotion"), "exactly one of"),
        (("--query", "lighthouse", "--remove-topic", "gossip"), "There is no topic"),
        (("--excluded", "nowhere", "--hide"), "There is no site"),
        (("www.quaystreet.example/celebrity/undated", "--hide", "--dry-run"), "--dry-run needs"),
    ],
)
def test_bad_input_is_refused(run, arguments, message):
    result = run("correct", *arguments, "--yes")
    assert result.returncode
    assert message in result.stderr
    assert_unchanged(run)
