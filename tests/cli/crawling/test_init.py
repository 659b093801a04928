import json
import os
import pty
import subprocess
import sys
from pathlib import Path

from tests.cli.conftest import Command, aggregator

ROOT = Path(__file__).parents[3]
SPEC = '''"""Own desk."""

from aggregator.spiders.base import NewsSpider


class Owndesk(NewsSpider):
    """Own desk: everything."""

    name = "owndesk"
    feeds = ("https://owndesk.example/feed",)
'''


def test_a_project_of_ones_own_has_the_same_top_level(project: Path) -> None:
    assert sorted(path.name for path in project.iterdir()) == [
        ".gitignore", "README.md", "pipelines", "scrapy.cfg", "settings", "spiders",
    ]  # fmt: skip
    assert not list(project.rglob("*.pyc"))


def test_a_spec_in_its_spiders_is_a_site_beside_the_shipped_ones(project: Path) -> None:
    (project / "spiders" / "owndesk.py").write_text(SPEC, encoding="utf-8")
    ended = aggregator(project, "sites", "list")
    names = [line.split()[0] for line in ended.stdout.splitlines()]
    assert "owndesk" in names, ended.stderr
    assert "tmz" in names


def test_its_own_settings_and_folders_are_in_force(project: Path) -> None:
    settings = project / "settings" / "digest.py"
    settings.write_text(settings.read_text(encoding="utf-8").replace('"UTC"', '"Asia/Tokyo"'), encoding="utf-8")
    ended = aggregator(project / "spiders", "digest", "--format", "markdown")
    assert ended.returncode == 0, ended.stderr
    assert Path(ended.stdout.strip()).parent == project / "var" / "digests"
    assert "(Asia/Tokyo)" in Path(ended.stdout.strip()).read_text(encoding="utf-8")


def test_a_folder_with_something_in_it_is_rejected_and_left_as_it_is(run: Command, tmp_path: Path) -> None:
    folder = tmp_path / "full"
    folder.mkdir()
    (folder / "mine.txt").write_text("mine", encoding="utf-8")
    ended = run("init", str(folder))
    assert ended.status == 1
    assert "is not empty" in ended.err
    assert [path.name for path in folder.iterdir()] == ["mine.txt"]


def test_a_file_is_no_folder_to_write_to(run: Command, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("", encoding="utf-8")
    ended = run("init", str(tmp_path / "file"))
    assert ended.status == 1
    assert "cannot be written" in ended.err


def test_the_next_command_can_be_pasted_whatever_the_folder_is_called(run: Command, tmp_path: Path) -> None:
    assert f"next: cd '{tmp_path / 'my gossip'}', set CONTACT" in run("init", str(tmp_path / "my gossip")).err


def test_a_project_starts_with_the_sites_and_languages_that_were_chosen(run: Command, tmp_path: Path) -> None:
    assert run("init", str(tmp_path / "own"), "--language", "es", "--site", "tmz").status == 0
    listed = aggregator(tmp_path / "own", "sites", "list", "--format", "json")
    sites = [json.loads(line) for line in listed.stdout.splitlines()]
    assert {site["language"] for site in sites if site["name"] != "tmz"} == {"es"}
    assert "tmz" in {site["name"] for site in sites}
    assert len(sites) > 3


def test_a_site_or_language_that_is_not_there_is_rejected_before_anything_is_written(
    run: Command, tmp_path: Path
) -> None:
    for option, value, said in (("--site", "tmzz", "did you mean tmz?"), ("--language", "xx", "there are sites in")):
        ended = run("init", str(tmp_path / "own"), option, value)
        assert ended.status == 1, ended.err
        assert said in ended.err, ended.err
    assert not (tmp_path / "own").exists()


def test_on_a_terminal_it_asks_which_sites_to_start_with_and_for_a_contact(tmp_path: Path) -> None:
    primary, secondary = pty.openpty()
    command = [sys.executable, "-m", "aggregator", "init", str(tmp_path / "own")]
    with subprocess.Popen(command, cwd=ROOT, stdin=secondary, stdout=subprocess.PIPE, stderr=secondary) as asking:
        os.close(secondary)
        os.write(primary, b"bbc, fr\ndesk@news.example\n")
        assert asking.wait(60) == 0
    os.close(primary)
    chosen = (tmp_path / "own" / "settings" / "crawl.py").read_text(encoding="utf-8").partition("]")[0]
    assert '"aggregator.spiders.bbc"' in chosen
    assert '"aggregator.spiders.voici"' in chosen
    assert "tmz" not in chosen
    assert 'CONTACT = "desk@news.example"' in (tmp_path / "own" / "settings" / "crawl.py").read_text(encoding="utf-8")


def test_a_contact_that_cannot_be_sent_is_rejected_before_anything_is_written(run: Command, tmp_path: Path) -> None:
    assert "CONTACT" in run("init", str(tmp_path / "own"), "--contact", "two\nlines").err
    assert not (tmp_path / "own").exists()


def test_a_crawl_warns_unless_init_got_a_contact(run: Command, tmp_path: Path) -> None:
    warnings = []
    for name, options in (("anonymous", ()), ("known", ("--contact", "desk@news.example"))):
        run("init", str(tmp_path / name), *options)
        warnings.append("CONTACT is not set" in aggregator(tmp_path / name, "crawl", "no-such-site").stderr)
    assert warnings == [True, False]
