"""The systemd units and the compose file start existing commands."""

import shlex
import shutil
import subprocess
from pathlib import Path

import pytest
import typer.main
import yaml  # type: ignore[import-untyped]

from aggregator.cli import app
from tests.support.skipping import skip_unless_ci

ROOT = Path(__file__).parents[2]
UNITS = sorted((ROOT / "deploy" / "systemd").iterdir())
SERVICES = [unit for unit in UNITS if unit.suffix == ".service"]
EXEC_START_LINES = [
    line.partition("=")[2]
    for unit in UNITS
    for line in unit.read_text(encoding="utf-8").splitlines()
    if line.startswith("ExecStart=")
]


@pytest.mark.parametrize("line", EXEC_START_LINES)
def test_a_unit_starts_an_existing_command_with_valid_options(line: str) -> None:
    program, name, *options = shlex.split(line)
    assert Path(program).name == "aggregator"
    assert_command_accepts(name, options)


def test_the_compose_services_start_existing_commands() -> None:
    services = yaml.safe_load((ROOT / "compose.yaml").read_text(encoding="utf-8"))["services"]
    commands = {name: service.get("command", ["serve"]) for name, service in services.items() if "build" in service}
    assert set(commands) == {"worker", "beat", "serve"}
    for name, *options in commands.values():
        assert_command_accepts(name, options)


def test_no_two_compose_services_build_or_use_the_same_tag() -> None:
    services = yaml.safe_load((ROOT / "compose.yaml").read_text(encoding="utf-8"))["services"]
    tags = [service["image"] for service in services.values() if "image" in service]
    assert len(tags) == len(set(tags))


@pytest.mark.parametrize("unit", UNITS, ids=lambda unit: str(unit.name))
def test_a_unit_passes_systemd_analyze(unit: Path, tmp_path: Path) -> None:
    if not shutil.which("systemd-analyze"):
        skip_unless_ci("systemd-analyze is missing; install it (systemd)")
    for source in UNITS:
        text = source.read_text(encoding="utf-8").replace("/srv/aggregator/.venv/bin/aggregator", "/bin/true")
        (tmp_path / source.name).write_text(text, encoding="utf-8")
    verify = ["systemd-analyze", "verify", "--man=no", str(tmp_path / unit.name)]
    result = subprocess.run(verify, capture_output=True, text=True, check=False)
    assert result.returncode == 0
    assert result.stderr == ""


@pytest.mark.parametrize("unit", SERVICES, ids=lambda unit: str(unit.name))
def test_a_service_has_an_exposure_of_at_most_4(unit: Path) -> None:
    if not shutil.which("systemd-analyze"):
        skip_unless_ci("systemd-analyze is missing; install it (systemd)")
    review = ["systemd-analyze", "security", "--offline=true", "--threshold=40", str(unit)]
    result = subprocess.run(review, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout


@pytest.mark.parametrize("unit", SERVICES, ids=lambda unit: str(unit.name))
def test_a_stop_signals_only_the_main_process(unit: Path) -> None:
    assert "KillMode=mixed" in unit.read_text(encoding="utf-8").splitlines()


@pytest.mark.parametrize("unit", SERVICES, ids=lambda unit: str(unit.name))
def test_a_process_that_is_killed_for_lack_of_memory_does_not_stop_the_service(unit: Path) -> None:
    assert "OOMPolicy=continue" in unit.read_text(encoding="utf-8").splitlines()


def assert_command_accepts(name: str, options: list[str]) -> None:
    """Check that the command exists and has these options."""
    command = typer.main.get_command(app).commands[name]  # type: ignore[attr-defined]
    known = {option for parameter in command.params for option in parameter.opts}
    assert {option for option in options if option.startswith("-")} <= known


def test_the_server_is_not_older_than_its_client() -> None:
    services = yaml.safe_load((ROOT / "compose.yaml").read_text(encoding="utf-8"))["services"]
    server = services["elasticsearch"]["image"].partition(":")[2]
    lock_file = (ROOT / "requirements.lock").read_text(encoding="utf-8")
    client = next(line for line in lock_file.splitlines() if line.startswith("elasticsearch=="))
    assert [int(part) for part in server.split(".")[:2]] >= [
        int(part) for part in client.partition("==")[2].split()[0].split(".")[:2]
    ]
