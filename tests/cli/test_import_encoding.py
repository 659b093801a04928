"""Each command that imports a file takes its charset."""

from pathlib import Path

import pytest

from tests.support.cli import CliRunner

NAME = "Małgorzata Żak"


def import_file(run: CliRunner, folder: Path, text: str, *command: str) -> None:
    """Give a command this text in Windows-1250."""
    (folder / "file").write_bytes(text.encode("cp1250"))
    result = run(*command, str(folder / "file"), "--encoding", "windows-1250")
    assert result.returncode == 0, result.stderr
    assert "UTF-8" not in result.stderr


@pytest.mark.parametrize("text", [f"name;born\n{NAME};1990\n", f"{NAME}\nAda Lindqvist\n", f'[{{"name": "{NAME}"}}]'])
@pytest.mark.parametrize("options", [(), ("--roster", "Clients")])
def test_people(run: CliRunner, data_dir: Path, text: str, options: tuple[str, ...]) -> None:
    import_file(run, data_dir, text, "people", "import", *options)
    assert NAME in run("people", "find", "Zak").stdout


@pytest.mark.parametrize(
    "text",
    [f"title,url\n{NAME} sings,https://glint.example/a\n", f'{{"title": "{NAME} sings", "url": "glint.example/a"}}'],
)
def test_stories(run: CliRunner, data_dir: Path, text: str) -> None:
    import_file(run, data_dir, text, "index", "add")
    assert run("export").json["title"] == f"{NAME} sings"


def test_watches(run: CliRunner, data_dir: Path) -> None:
    import_file(run, data_dir, f"name,query\nsinger,{NAME}\n", "watch", "import")
    assert run("watch", "list", "--format", "jsonl").json["query"] == NAME


def test_sites(run: CliRunner, project: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(project)
    import_file(run, project, "name,feed\nŻycie Gwiazd,https://glint.example/feed\n", "sites", "import", "--offline")
    assert any("Życie Gwiazd" in path.read_text(encoding="utf-8") for path in (project / "spiders").glob("*.py"))


def test_an_unknown_charset_is_refused(run: CliRunner) -> None:
    result = run("people", "import", "-", "--encoding", "polish", stdin=b"name\nAda Lindqvist\n")
    assert result.returncode == 1
    assert "'polish' is not a known charset" in result.stderr
