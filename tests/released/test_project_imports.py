"""The files of a project import only the names that the Python reference lists for them."""

import ast
import re
from pathlib import Path
from pkgutil import resolve_name

import pytest

from aggregator.config import project
from tests.support.cli import run_in_subprocess
from tests.support.releases import BEFORE_0_7, RELEASES_DIR, unpack_project

REFERENCE = Path(__file__).parents[2] / "docs/python-reference.md"
SINCE_0_7 = sorted(folder.name for folder in RELEASES_DIR.iterdir() if folder.name not in BEFORE_0_7)


def read_listed_names():
    section = REFERENCE.read_text(encoding="utf-8").partition("## What a project's files import")[2]
    names = set()
    for module, cell in re.findall(r"^\| `([\w.]+)` \| (.*) \|$", section, re.MULTILINE):
        names.update(f"aggregator.{module}.{name}" for name in re.findall(r"`(\w+)`", cell))
    return names


def find_imported_names(folder):
    names = set()
    for path in folder.rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.ImportFrom):
                names.update(f"{node.module}.{alias.name}" for alias in node.names)
            elif isinstance(node, ast.Import):
                names.update(alias.name for alias in node.names)
            elif isinstance(node, ast.Constant) and re.fullmatch(r"[a-z_.]+\.[A-Z]\w+", str(node.value)):
                names.add(node.value)  # a setting names a class
    return {name for name in names if name.startswith("aggregator")}


def test_a_new_project_imports_exactly_the_listed_names(tmp_path):
    project.write(tmp_path)
    assert find_imported_names(tmp_path) == read_listed_names()


@pytest.mark.parametrize("commit", SINCE_0_7)
def test_a_project_since_0_7_imports_only_listed_names(commit, tmp_path):
    unpack_project(RELEASES_DIR / commit, tmp_path)
    assert find_imported_names(tmp_path) <= read_listed_names()


def test_the_listed_names_exist():
    assert all(map(resolve_name, read_listed_names()))


@pytest.mark.parametrize(("commit", "file"), [("9409b2a", "pipelines/extract.py"), ("9e8f6c81", "pipelines/kind.py")])
@pytest.mark.usefixtures("small_gazetteer_in_commands")
def test_an_older_project_is_told_the_file_and_the_steps(commit, file, tmp_path):
    result = run_in_subprocess(unpack_project(RELEASES_DIR / commit, tmp_path), "doctor")
    output = " ".join(result.stdout.split())
    assert result.returncode != 0
    assert f"{tmp_path / file} imports a name that this version of the program lacks" in output
    assert "aggregator init ../new --empty" in output
