"""`aggregator forget` names the files that `digest --out` wrote outside DIGEST_DIR."""

import json
import re
import shlex
from pathlib import Path

import pytest

from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.outside_files import SUFFIX

pytestmark = pytest.mark.usefixtures("small_gazetteer")
DAY = ("--date", "2026-11-20")


@pytest.fixture
def site(populated_dir):
    return populated_dir / "my site"


@pytest.fixture
def story(run, site):
    """The story that leads the digest."""
    digest = json.loads(run("digest", *DAY, "--format", "json", "--out", "-").stdout)
    url = digest["events"][0]["lead"]["url"]
    return next(story for story in run("export").records if story["url"] == url)


def write(run, site, *options):
    result = run("digest", *DAY, *options, "--out", str(site))
    assert result.returncode == 0, result.stderr
    return Path(result.stdout.strip())


def rewrite_named_files(run, result):
    commands = re.findall("run `aggregator (digest .*)`", result.stderr)
    assert [run(*shlex.split(command)).returncode for command in commands] == [0] * len(commands)
    return len(commands)


@pytest.mark.parametrize("options", [*(("--format", form) for form in FILE_FORMATS), ("--since", "2026-11-19")])
def test_a_file_is_named_until_its_command_has_written_it_again(run, site, story, options):
    path = write(run, site, *options)
    assert story["url"] in path.read_text()
    assert str(path) in run("forget", story["url"], "--dry-run").stderr
    for _ in range(2):
        result = run("forget", story["url"], "--yes")
        assert (result.returncode, str(path) in result.stderr) == (3, True)
        assert "unfinished" in run("forget", "--list").stdout
    assert rewrite_named_files(run, result) == 1
    assert (list(site.iterdir()), story["url"] in path.read_text()) == ([path], False)
    assert run("forget", story["url"], "--yes").returncode == 0
    assert "unfinished" not in run("forget", "--list").stdout


def test_the_command_has_the_people_and_the_watch_of_its_file(run, site, story):
    run("watch", "add", "mine", f"site:{story['site']}", "--pace", "digest", "--to", "feed")
    selections = [("--watch", "mine"), ("--celebrity", story["people"][0]["name"])]
    for options in selections:
        write(run, site, *options)
    result = run("forget", story["url"], "--yes")
    assert [shlex.join(options) in result.stderr for options in selections] == [True, True]
    assert rewrite_named_files(run, result) == 2
    assert run("forget", story["url"], "--yes").returncode == 0


def test_the_takedown_of_a_site_names_the_file_again_although_the_stories_are_gone(run, site, story):
    write(run, site)
    results = [run("forget", story["site"], "--yes") for _ in range(2)]
    assert [result.returncode for result in results] == [3, 3]
    rewrite_named_files(run, results[1])
    assert run("forget", story["site"], "--yes").returncode == 0
    assert "unfinished" not in run("forget", "--list").stdout


@pytest.mark.parametrize(("text", "status"), [(None, 0), ("Closed for the winter", 0), ("<b>{title}</b>", 3)])
def test_a_changed_file_is_named_only_if_it_still_quotes_the_story(run, site, story, text, status):
    path = write(run, site)
    path.unlink()
    if text:
        path.write_text(text.format(**story))
    assert [run("forget", story["url"], "--yes").returncode for _ in range(2)] == [status, status]


def test_a_file_that_another_day_has_replaced_is_not_named(run, site, story):
    for day in ("2026-11-20", "2026-11-01"):
        run("digest", "--date", day, "--out", str(site / "index.html"))
    assert run("forget", story["url"], "--yes").returncode == 0


def test_only_the_takedown_whose_story_is_in_the_file_stays_unfinished(run, site, story):
    write(run, site)
    run("forget", story["url"], "https://news.example/other", "--yes")
    unfinished = [line for line in run("forget", "--list").stdout.splitlines() if "unfinished" in line]
    assert ["news.example/other" in line for line in unfinished] == [False]


def test_the_record_of_a_file_has_neither_the_url_nor_the_headline(run, populated_dir, site, story):
    write(run, site)
    (record,) = (populated_dir / "digests").rglob(f"*{SUFFIX}")
    assert [story[name] in record.read_text() for name in ("url", "title")] == [False, False]
