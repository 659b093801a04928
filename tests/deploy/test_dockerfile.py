"""The Dockerfile passes the linter, and copies only the files that the program needs."""

import json
import re
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.web import monitor

ROOT = Path(__file__).parents[2]
DOCKERFILE = ROOT / "deploy" / "Dockerfile"
TEXT = re.sub(r"\\\n\s*", "", DOCKERFILE.read_text(encoding="utf-8"))
LINES = [line for line in TEXT.splitlines() if line and not line.startswith("#")]


def get_arguments(instruction: str) -> list[str]:
    """Return the arguments of each occurrence of an instruction."""
    return [line.partition(" ")[2] for line in LINES if line.split()[0] == instruction]


def list_copied_paths() -> list[str]:
    """Return the paths that COPY takes from the repository."""
    return [name for line in get_arguments("COPY") if "--from" not in line for name in line.split()[:-1]]


def test_hadolint_passes() -> None:
    hadolint = Path(sys.executable).with_name("hadolint")
    result = subprocess.run([hadolint, "--no-color", DOCKERFILE], capture_output=True, text=True, check=False)
    assert result.returncode == 0
    assert result.stdout == ""


def test_the_image_runs_as_an_unprivileged_user() -> None:
    assert LINES.index(f"USER {get_arguments('USER')[-1]}") > max(
        n for n, line in enumerate(LINES) if line.startswith("RUN")
    )
    assert get_arguments("USER") == ["10001:10001"]


def test_the_first_process_is_an_init_that_the_image_installs() -> None:
    assert json.loads(get_arguments("ENTRYPOINT")[-1]) == ["/usr/bin/tini", "--", "aggregator"]
    assert re.search(r"apt-get install [^&]*\btini\b", TEXT.rpartition("\nFROM ")[2])


def test_dependencies_are_pinned_by_hash_and_no_registry_is_named() -> None:
    first, second = (line for line in get_arguments("RUN") if "pip install" in line)
    assert "--require-hashes" in first
    assert "--no-deps" in first
    assert "-r requirements.lock" in first
    assert "--no-deps" in second
    assert not re.search(r"https?://(?!127\.0\.0\.1)|--(extra-)?index-url|--find-links", TEXT)


def test_the_opensearch_client_is_installed_in_the_tested_versions() -> None:
    def read_pins(name: str) -> set[str]:
        return set(re.findall(r"^\S+==\S+", (ROOT / name).read_text(encoding="utf-8"), re.MULTILINE))

    assert "-r opensearch.lock" in TEXT
    assert any(pin.startswith("opensearch-py==") for pin in read_pins("deploy/opensearch.lock"))
    assert read_pins("deploy/opensearch.lock") | read_pins("requirements.lock") <= read_pins("requirements-test.lock")


def test_the_environment_variables_are_valid_settings() -> None:
    names = set(re.findall(r"AGGREGATOR_([A-Z_]+)=", TEXT))
    assert names
    assert names <= {name.upper() for name in Config.model_fields}


def test_dockerignore_allows_exactly_the_copied_paths() -> None:
    allowed = [line[1:] for line in (ROOT / "deploy" / "Dockerfile.dockerignore").read_text().splitlines()
               if line.startswith("!")]  # fmt: skip
    assert sorted(allowed) == sorted(list_copied_paths())
    assert all((ROOT / name).exists() for name in list_copied_paths())


def test_the_health_check_uses_an_exposed_port_and_an_existing_route() -> None:
    (check,) = get_arguments("HEALTHCHECK")
    match = re.search(r"http://127\.0\.0\.1:(\d+)(/\w+)", check)
    assert match
    assert match[1] in get_arguments("EXPOSE")
    assert match[2] in {route.path for route in monitor.router.routes}  # type: ignore[attr-defined]
    assert json.loads(get_arguments("CMD")[-1])[0] == "serve"


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The wheel that the build stage installs, built from only the copied files."""
    context = tmp_path_factory.mktemp("context")
    for name in list_copied_paths():
        source = ROOT / name
        (context / name).parent.mkdir(exist_ok=True)
        if source.is_dir():
            shutil.copytree(source, context / name, ignore=shutil.ignore_patterns("__pycache__"))
        else:
            shutil.copyfile(source, context / name)
    command = [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", str(context / "dist")]
    subprocess.run(command, cwd=context, check=True, capture_output=True)
    return next((context / "dist").glob("*.whl"))


def test_the_copied_files_are_enough_to_build_the_wheel(wheel: Path) -> None:
    names = set(zipfile.ZipFile(wheel).namelist())
    expected = ("cli/services/serve.py", "_project/scrapy.cfg", "_project/settings/crawl.py")
    assert {f"aggregator/{path}" for path in expected} <= names
