import json
import os
import pty
import re
import runpy
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.cli import CliRunner, parse_slugs, run_in_subprocess
from tests.support.waiting import WAIT_LIMIT_S

ROOT = Path(__file__).parents[3]
SPIDER = '''"""Own desk."""

from aggregator.spiders.base import NewsSpider


class Owndesk(NewsSpider):
    """Own desk: everything."""

    name = "owndesk"
    feeds = ("https://owndesk.example/feed",)
'''


def test_a_new_project_has_the_expected_files(project: Path) -> None:
    assert sorted(path.name for path in project.iterdir()) == [
        ".gitignore", "README.md", "pipelines", "pytest.ini", "scrapy.cfg", "settings", "spiders", "tests",
    ]  # fmt: skip
    assert not list(project.rglob("*.pyc"))


def test_a_spider_in_the_project_is_listed_with_the_built_in_sites(project: Path) -> None:
    (project / "spiders" / "owndesk.py").write_text(SPIDER, encoding="utf-8")
    result = run_in_subprocess(project, "sites", "list")
    names = [line.split()[0] for line in result.stdout.splitlines()]
    assert "owndesk" in names, result.stderr
    assert "tmz" in names


def test_commands_use_the_settings_and_folders_of_the_project(project: Path) -> None:
    settings = project / "settings" / "digest.py"
    settings.write_text(settings.read_text(encoding="utf-8").replace('"UTC"', '"Asia/Tokyo"'), encoding="utf-8")
    result = run_in_subprocess(project / "spiders", "digest", "--format", "markdown")
    assert result.returncode == 0, result.stderr
    assert Path(result.stdout.strip()).parent == project / "var" / "digests"
    assert "(Asia/Tokyo)" in Path(result.stdout.strip()).read_text(encoding="utf-8")


def test_a_non_empty_folder_is_rejected_and_left_unchanged(run: CliRunner, tmp_path: Path) -> None:
    folder = tmp_path / "full"
    folder.mkdir()
    (folder / "mine.txt").write_text("mine", encoding="utf-8")
    result = run("init", str(folder))
    assert result.returncode == 1
    assert "is not empty" in result.stderr
    assert [path.name for path in folder.iterdir()] == ["mine.txt"]


def test_a_file_is_rejected_as_the_project_folder(run: CliRunner, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("", encoding="utf-8")
    result = run("init", str(tmp_path / "file"))
    assert result.returncode == 1
    assert "cannot be written" in result.stderr


def test_the_suggested_command_quotes_the_folder_name(run: CliRunner, tmp_path: Path) -> None:
    assert f"next: cd '{tmp_path / 'my gossip'}'\n" in run("init", str(tmp_path / "my gossip")).stderr


def test_the_next_steps_mention_the_contact_only_if_it_is_missing(run: CliRunner, tmp_path: Path) -> None:
    assert "set CONTACT" in run("init", str(tmp_path / "anonymous")).stderr
    result = run("init", str(tmp_path / "known"), "--contact", "desk@news.example")
    assert "CONTACT" not in result.stderr
    assert "`aggregator crawl`" in result.stderr


def test_the_search_in_the_readme_finds_stories(run: CliRunner, project: Path, populated_dir: Path) -> None:
    lines = (project / "README.md").read_text(encoding="utf-8").splitlines()
    (command,) = (line for line in lines if line.startswith("    aggregator search"))
    assert parse_slugs(run(*shlex.split(command, comments=True)[1:]).stdout)


def test_a_project_starts_with_the_sites_and_languages_that_were_chosen(run: CliRunner, tmp_path: Path) -> None:
    assert run("init", str(tmp_path / "own"), "--language", "es", "--site", "tmz").returncode == 0
    result = run_in_subprocess(tmp_path / "own", "sites", "list", "--format", "json")
    sites = [json.loads(line) for line in result.stdout.splitlines()]
    assert {site["language"] for site in sites if site["name"] != "tmz"} == {"es"}
    assert "tmz" in {site["name"] for site in sites}
    assert len(sites) > 3


def test_an_unknown_site_or_language_is_rejected_before_anything_is_written(run: CliRunner, tmp_path: Path) -> None:
    for option, value, message in (("--site", "tmzz", "did you mean tmz?"), ("--language", "xx", "there are sites in")):
        result = run("init", str(tmp_path / "own"), option, value)
        assert result.returncode == 1, result.stderr
        assert message in result.stderr, result.stderr
    assert not (tmp_path / "own").exists()


def test_on_a_terminal_init_prompts_for_sites_and_a_contact(tmp_path: Path) -> None:
    primary, secondary = pty.openpty()
    command = [sys.executable, "-m", "aggregator", "init", str(tmp_path / "own")]
    with subprocess.Popen(command, cwd=ROOT, stdin=secondary, stdout=subprocess.PIPE, stderr=secondary) as process:
        os.close(secondary)
        os.write(primary, b"bbc, fr\ndesk@news.example\n")
        assert process.wait(WAIT_LIMIT_S) == 0
    os.close(primary)
    spider_modules = (tmp_path / "own" / "settings" / "crawl.py").read_text(encoding="utf-8").partition("]")[0]
    assert '"aggregator.spiders.bbc"' in spider_modules
    assert '"aggregator.spiders.voici"' in spider_modules
    assert "tmz" not in spider_modules
    assert 'CONTACT = "desk@news.example"' in (tmp_path / "own" / "settings" / "crawl.py").read_text(encoding="utf-8")


def test_an_invalid_contact_is_rejected_before_anything_is_written(run: CliRunner, tmp_path: Path) -> None:
    assert "CONTACT" in run("init", str(tmp_path / "own"), "--contact", "two\nlines").stderr
    assert not (tmp_path / "own").exists()


def test_a_crawl_warns_unless_init_got_a_contact(run: CliRunner, tmp_path: Path) -> None:
    run("init", str(tmp_path / "anonymous"))
    assert "CONTACT is not set" in run_in_subprocess(tmp_path / "anonymous", "crawl", "no-such-site").stderr
    run("init", str(tmp_path / "known"), "--contact", "desk@news.example")
    assert "CONTACT is not set" not in run_in_subprocess(tmp_path / "known", "crawl", "no-such-site").stderr


@pytest.mark.parametrize(
    "address", ["https://elastic.example:9200/gossip", "https://ada:s3cret@elastic.example", 'embedded:a@"b"\\🎬']
)
def test_the_index_is_set_and_a_password_is_announced(run: CliRunner, tmp_path: Path, address: str) -> None:
    result = run("init", str(tmp_path / "new"), "--empty", "--index", address)
    settings_file = tmp_path / "new" / "settings" / "index.py"
    assert runpy.run_path(str(settings_file))["INDEX"] == address
    assert ("password was written to settings/index.py" in result.stderr) == ("s3cret" in address)
    assert "s3cret" not in result.stdout + result.stderr


def test_only_the_owner_can_read_the_password_of_the_index(run: CliRunner, tmp_path: Path) -> None:
    run("init", str(tmp_path / "new"), "--empty", "--index", "https://ada:s3cret@elastic.example")
    assert (tmp_path / "new" / "settings" / "index.py").stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize(
    "address",
    [
        "",
        "embedded:",
        "embedded:\udcff",
        "ada:s3cret@elastic.example:9200",
        "https://elastic.example/Stories",
        "https://elastic.example/stories?key=s3cret",
        "https://ada:a/s3cret@elastic.example/stories",
        "https://ada:a/s3cret@elastic.example",
    ],
)
def test_an_invalid_index_creates_no_project(run: CliRunner, tmp_path: Path, address: str) -> None:
    result = run("init", str(tmp_path / "new"), "--empty", "--index", address)
    assert result.returncode == 1
    assert "s3cret" not in result.stderr
    assert not (tmp_path / "new").exists()


def test_no_file_points_to_the_docs_folder(project: Path) -> None:
    assert [path for path in project.rglob("*.*") if b"docs/" in path.read_bytes()] == []


def test_the_documented_crontab_finds_the_program_with_crons_path(project: Path) -> None:
    (project / ".venv").symlink_to(sys.prefix)
    page = (ROOT / "docs" / "schedule.md").read_text(encoding="utf-8")
    commands = re.findall(r"^    \*/5 \* \* \* \*  (.+)", page, re.MULTILINE)
    assert len(commands) == 2
    for command in commands:
        line = command.replace("/srv/aggregator", shlex.quote(str(project)))
        assert b"--due" in subprocess.check_output(["/bin/sh", "-c", f"{line} --help"], env={"PATH": "/usr/bin:/bin"})


def test_plain_pytest_runs_the_model_test_and_a_copy_for_a_spider_of_the_project(project: Path) -> None:
    (project / "spiders" / "owndesk.py").write_text(SPIDER, encoding="utf-8")
    model = (project / "tests" / "test_example.py").read_text(encoding="utf-8")
    copy = model.replace("(Example,", "(Owndesk,").replace('("Ada Lind",)', "()")  # it has no selector for authors
    (project / "tests" / "test_owndesk.py").write_text(f"from spiders.owndesk import Owndesk\n{copy}", encoding="utf-8")
    environment = {"XDG_CACHE_HOME": os.environ["XDG_CACHE_HOME"], "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    command = [Path(sys.executable).with_name("pytest")]
    result = subprocess.run(command, cwd=project, env=environment, capture_output=True, encoding="utf-8")
    assert "= 2 passed in " in result.stdout, result.stdout
    assert not (project / "var").exists()


@pytest.mark.parametrize("language", ["de", "en"])
def test_the_language_of_the_digest_is_mentioned_but_not_set(run: CliRunner, tmp_path: Path, language: str) -> None:
    result = run("init", str(tmp_path / "new"), "--language", language)
    assert (f'set DIGEST_LANGUAGE to "{language}"' in result.stderr) == (language == "de")
    assert runpy.run_path(str(tmp_path / "new/settings/digest.py"))["DIGEST_LANGUAGE"] == "en"
