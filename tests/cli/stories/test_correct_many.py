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


@pytest.mark.parametrize(
    ("query", "visible"),
    [
        ("site:quaystreet", ["copy", "divorce"]),
        (" (site:Quaystreet) ", ["copy", "divorce"]),
        ('site:"quaystreet"', ["copy", "divorce"]),
        ("site:quaystreet.example", ["copy", "divorce"]),
        ("site:quaystreet url:quaystreet.example/*", ["divorce"]),
    ],
)
def test_only_a_query_for_a_whole_site_spares_the_reprints_of_others(run, query, visible):
    assert run("correct", "--query", query, "--hide", "--yes").returncode == 0
    assert list_slugs(run) == visible


def interrupt(*_):
    raise KeyboardInterrupt


def refuse_writing(*_):
    raise PermissionError("read-only")


@pytest.fixture
def digest_file(run, data_dir):
    day = make_cli_stories()[0].time.date().isoformat()
    run("digest", "--date", day)
    (path,) = data_dir.rglob(f"digest-{day}.html")
    assert "quaystreet.example" in path.read_text(encoding="utf-8")
    return path


@pytest.mark.parametrize(
    ("function", "failure", "status"),
    [
        ("aggregator.operations.corrections.bulk.remove_from_stories", interrupt, 130),
        ("aggregator.digest.files.tracing.overwrite_file", interrupt, 130),
        ("aggregator.digest.files.tracing.save_source", interrupt, 130),
        ("aggregator.digest.files.tracing.overwrite_file", refuse_writing, 3),
    ],
)
def test_an_undo_is_listed_as_unfinished_until_it_is_repeated(run, digest_file, function, failure, status):
    before = digest_file.read_text(encoding="utf-8")
    (change_id,) = run(*HIDE, "--yes").stdout.split()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(function, failure)
        assert run("correct", "--undo", change_id).returncode == status
    assert "Unfinished undo" in run("correct", "--list").stdout
    assert run("correct", "--undo", change_id).returncode == 0
    assert "Unfinished" not in run("correct", "--list").stdout
    assert digest_file.read_text(encoding="utf-8") == before


@pytest.mark.parametrize(
    ("function", "failure", "status"),
    [
        ("aggregator.operations.corrections.bulk.add_corrections", interrupt, 130),
        ("aggregator.digest.files.tracing.overwrite_file", interrupt, 130),
        ("aggregator.digest.files.tracing.save_source", interrupt, 130),
        ("aggregator.digest.files.tracing.overwrite_file", refuse_writing, 3),
    ],
)
def test_repeating_a_correction_finishes_it_under_the_same_id(run, digest_file, function, failure, status):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(function, failure)
        first = run(*HIDE, "--yes")
    assert first.returncode == status
    assert "Unfinished" in run("correct", "--list").stdout

    second = run(*HIDE, "--yes")
    assert (second.returncode, second.stdout) == (0, first.stdout)
    (line,) = run("correct", "--list").stdout.splitlines()
    assert line.endswith("  Hid 4 stories, selected by --query url:quaystreet.example/*")
    assert "quaystreet.example" not in digest_file.read_text(encoding="utf-8")
    assert "Edited" not in run("correct", "--undo", first.stdout.strip()).stderr


def test_doctor_names_an_unfinished_correction(run, monkeypatch):
    monkeypatch.setattr("aggregator.operations.corrections.bulk.add_corrections", interrupt)
    monkeypatch.setattr("aggregator.operations.doctor.CHECKS", ())
    (change_id,) = run(*HIDE, "--yes").stdout.split()
    assert change_id in run("doctor").stdout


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
