"""The contents of the wheel, and that it works outside the checkout."""

import re
import subprocess
import sys
import tarfile
import zipfile
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from urllib.parse import urlsplit
from urllib.request import urlopen

import pytest

from aggregator import __version__
from aggregator.demo.outlets import DemoOutlets
from tests.support.backends import temporary_server_index
from tests.support.ports import find_free_ports
from tests.support.virtualenv import VirtualEnv
from tests.support.waiting import WAIT_LIMIT_S

ROOT = Path(__file__).parent.parent
STAGES = {"archive", "read", "extract", "date", "people", "attribution", "dedupe", "index", "__init__"}


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A wheel built from the source distribution, as for a release."""
    folder = tmp_path_factory.mktemp("dist")
    _run("-m", "hatchling", "build", "-t", "sdist", "-d", str(folder), cwd=ROOT)
    with tarfile.open(next(folder.glob("*.tar.gz"))) as sdist:
        sdist.extractall(folder)
    source = next(path for path in folder.iterdir() if path.is_dir())
    _run("-m", "hatchling", "build", "-t", "wheel", "-d", str(folder), cwd=source)
    return next(folder.glob("*.whl"))


def test_the_wheel_adds_only_aggregator_to_site_packages(wheel: Path) -> None:
    top_level_names = {name.partition("/")[0] for name in zipfile.ZipFile(wheel).namelist()}
    assert {top for top in top_level_names if not top.endswith(".dist-info")} == {"aggregator"}


def test_the_wheel_contains_the_project_template_and_no_private_files(wheel: Path) -> None:
    names = set(zipfile.ZipFile(wheel).namelist())
    assert {f"aggregator/_project/pipelines/{stage}.py" for stage in STAGES} <= names
    assert {"aggregator/_project/scrapy.cfg", "aggregator/py.typed"} <= names
    assert {f"aggregator/config/locale/{code}.po" for code in ("de", "es", "fr", "it", "pt")} <= names
    assert "aggregator/_project/settings/people.toml" in names
    assert any(name.startswith("aggregator/people/data/") for name in names)
    assert any(name.startswith("aggregator/demo/templates/") for name in names)
    assert {
        "aggregator/web/templates/base.html.jinja",
        "aggregator/web/static/style.css",
        "aggregator/web/static/suggest.js",
    } <= names
    unwanted = [name for name in names if "test" in name.partition("/")[0] or name.endswith((".pyc", ".sqlite", ".gz"))]
    assert unwanted == []


def test_the_wheel_works_beside_a_foreign_settings_module(wheel: Path, tmp_path: Path) -> None:
    site = tmp_path / "site"
    with zipfile.ZipFile(wheel) as file:
        file.extractall(site)
    work = tmp_path / "work"
    work.mkdir()
    (work / "settings.py").write_text("raise RuntimeError('not ours')\n")
    code = (
        f"import sys; sys.path.insert(0, {str(site)!r}); sys.path.insert(0, {str(work)!r})\n"
        "from aggregator.config import Config; import aggregator; config = Config.load(); import settings\n"
        "print(aggregator.__file__, settings.__file__, config.index, sep='\\n')"
    )
    package, settings, index = _run("-I", "-c", code, cwd=work).splitlines()
    assert package.startswith(str(site))
    assert settings.startswith(str(site / "aggregator" / "_project"))
    assert index == f"embedded:{work / 'var' / 'index'}"


@pytest.fixture(scope="module")
def installed(wheel: Path, tmp_path_factory: pytest.TempPathFactory) -> VirtualEnv:
    """An empty environment in which the wheel was installed."""
    environment = VirtualEnv(tmp_path_factory.mktemp("environment") / "venv")
    environment.install(str(wheel))
    return environment


def _read_installed_files(environment: VirtualEnv) -> dict[str, bytes]:
    """Return the contents of the installed files, by path."""
    (package,) = environment.bin_dir.parent.glob("lib/python*/site-packages/aggregator")
    return {
        str(path.relative_to(package)): path.read_bytes()
        for path in package.rglob("*")
        if path.is_file() and path.parent.name != "__pycache__"
    }


def test_installing_from_git_gives_the_same_files_as_the_wheel(
    installed: VirtualEnv, wheel: Path, tmp_path: Path
) -> None:
    source = next(path for path in wheel.parent.iterdir() if path.is_dir())
    for command in (("init", "--quiet"), ("add", "."), ("commit", "--quiet", "--message", "all")):
        author = ("-c", "user.name=Ada", "-c", "user.email=ada@example.org")
        subprocess.run(["git", *author, *command], cwd=source, check=True)
    environment = VirtualEnv(tmp_path / "venv")
    environment.install("--no-compile", f"git+file://{source}")
    assert _read_installed_files(environment) == _read_installed_files(installed)
    assert len(_read_installed_files(installed)) > 500
    assert "0 stories" in environment.run("aggregator", "search", cwd=tmp_path)


def _write_old_wheel(folder: Path) -> Path:
    """A stand-in for the first three releases, which all have the version 0.1.0."""
    info = "celebrity_aggregator-0.1.0.dist-info"
    files = {
        "aggregator/__init__.py": "",
        "aggregator/__main__.py": "print('the old code')",
        "aggregator/only_in_the_old_release.py": "",
        f"{info}/METADATA": "Metadata-Version: 2.1\nName: celebrity-aggregator\nVersion: 0.1.0\n",
        f"{info}/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    }
    files[f"{info}/RECORD"] = "".join(f"{name},,\n" for name in files)
    path = folder / "celebrity_aggregator-0.1.0-py3-none-any.whl"
    with zipfile.ZipFile(path, "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return path


def test_the_documented_upgrade_replaces_an_older_release(wheel: Path, tmp_path: Path) -> None:
    environment = VirtualEnv(tmp_path / "venv")
    environment.install(str(_write_old_wheel(tmp_path)))
    version = ("python", "-m", "aggregator", "--version")
    assert environment.run(*version, cwd=tmp_path) == "the old code\n"
    environment.install("--no-compile", "--upgrade", str(wheel))
    assert environment.run(*version, cwd=tmp_path) == f"aggregator {__version__}\n"
    assert "only_in_the_old_release.py" not in _read_installed_files(environment)


@pytest.fixture(scope="module")
def outlets() -> Iterator[DemoOutlets]:
    """The demo's outlets."""
    with DemoOutlets(datetime.now(UTC), find_free_ports(4)) as outlets:
        yield outlets


def test_the_installed_program_crawls_searches_reads_and_serves(
    installed: VirtualEnv, outlets: DemoOutlets, tmp_path: Path
) -> None:
    settings = {
        "SPIDER_MODULES": "aggregator.demo.spiders",
        "DEMO_PORT": outlets.addresses["glimmer"].rpartition(":")[2],
        "ALLOWED_PRIVATE_HOSTS": outlets.addresses["glimmer"],
        "DOWNLOAD_DELAY": "0",
        "AUTOTHROTTLE_ENABLED": "no",
        "MAX_STORIES_PER_CRAWL": "5",
        "READ_PROCESSES": "1",
    }
    installed.run("aggregator", "crawl", "glimmer", cwd=tmp_path, **settings)
    assert "5 stories" in installed.run("aggregator", "search", cwd=tmp_path)
    page = next(resource.path for resource in outlets.resources("glimmer") if "odessa-quill" in resource.path)
    assert "Odessa Quill" in installed.run("aggregator", "read", outlets.url("glimmer", page), cwd=tmp_path, **settings)
    command = installed.popen_arguments("aggregator", "serve", "--port", str(find_free_ports(1)), cwd=tmp_path)
    with subprocess.Popen(**command, stderr=subprocess.PIPE, text=True) as server:
        assert server.stderr
        address = next(word for word in server.stderr.readline().split() if word.startswith("http://"))
        with urlopen(address, timeout=WAIT_LIMIT_S) as response:
            assert "Celebrity" in response.read().decode()
        server.terminate()


def test_the_installed_demo_runs(installed: VirtualEnv, tmp_path: Path) -> None:
    assert "Odessa Quill" in installed.run("aggregator", "demo", "--port", str(find_free_ports(4)), cwd=tmp_path)


def _read_scrapy_recipe():
    """Return the first section of docs/scrapy.md as a shell script. Each Python block begins with its file's name."""
    section = (ROOT / "docs" / "scrapy.md").read_text(encoding="utf-8").split("\n## ")[1]
    script = ""
    for language, code in re.findall(r"```(\w+)\n(.*?)```", section, re.DOTALL):
        script += code if language == "sh" else f"cat > {code.split()[1]} <<'END'\n{code}END\n"
    return script


@pytest.mark.elasticsearch
def test_the_recipe_leads_from_a_spider_to_elasticsearch(installed, elasticsearch, tmp_path):
    with DemoOutlets() as outlets, temporary_server_index(elasticsearch) as address:
        script = _read_scrapy_recipe().replace("127.0.0.1:8901", urlsplit(outlets.url("glimmer")).netloc)
        script = script.replace("stories", address.rpartition("/")[2]).replace("http://localhost:9200", elasticsearch)
        output = installed.run("/bin/sh", "-ec", script, cwd=tmp_path, DOWNLOAD_DELAY="0", AUTOTHROTTLE_ENABLED="no")
    assert "Candidate Marlo Vance ['Harbour Wire'] {'comments': '2 Comments', 'length': 'short'}" in output
    assert "2 passed" in output


def _run(*arguments: str, cwd: Path) -> str:
    run = subprocess.run([sys.executable, *arguments], cwd=cwd, capture_output=True, text=True)
    assert run.returncode == 0, run.stderr
    return run.stdout
