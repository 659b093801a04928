"""Imitates the systemd unit and the image: their user, environment and writable paths, as the shipped files have them.

Paths are moved into a temporary root. As root, commands run as the unprivileged user, who owns only the writable paths.
Otherwise they run as the current user, and all other directories are made read-only.
"""

import json
import os
import re
import shlex
import shutil
import stat
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from importlib.metadata import PackageNotFoundError, distribution
from pathlib import Path
from typing import Any, Self

from tests.support.skipping import skip_unless_ci
from tests.support.waiting import WAIT_LIMIT_S

ROOT = Path(__file__).parents[2]
IS_ROOT = os.geteuid() == 0
NOBODY = 65534


@dataclass(frozen=True, slots=True)
class Restrictions:
    """How a shipped file runs the program. Paths are as in that file. arguments: of the command that it starts."""

    user_id: int
    directory: str
    writable: tuple[str, ...]
    environment: Mapping[str, str]
    arguments: tuple[str, ...]

    @classmethod
    def of_unit(cls, name: str) -> Self:
        text = (ROOT / "deploy" / "systemd" / name).read_text(encoding="utf-8")

        def get(option: str) -> list[str]:
            return shlex.split(" ".join(re.findall(rf"^{option}=(.*)", text, re.MULTILINE)))

        assert get("User") not in ([], ["root"])
        assert get("ProtectSystem") == ["strict"]
        assert get("ProtectHome") == get("PrivateTmp") == ["true"]
        environment = dict(pair.split("=", 1) for pair in get("Environment"))
        return cls(
            NOBODY, *get("WorkingDirectory"), tuple(get("ReadWritePaths")), environment, (*get("ExecStart")[1:],)
        )

    @classmethod
    def of_image(cls) -> Self:
        text = (
            (ROOT / "deploy" / "Dockerfile").read_text(encoding="utf-8").replace("\\\n", " ").rpartition("\nFROM ")[2]
        )

        def get(instruction: str) -> str:
            return " ".join(re.findall(rf"^{instruction} (.*)", text, re.MULTILINE))

        environment = dict(pair.split("=", 1) for pair in shlex.split(get("ENV")))
        user_id = int(get("USER").partition(":")[0])
        return cls(user_id, get("WORKDIR"), tuple(json.loads(get("VOLUME"))), environment, (*json.loads(get("CMD")),))


@contextmanager
def make_public_folder() -> Iterator[Path]:
    """Only its owner can enter the folder of pytest."""
    folder = Path(tempfile.mkdtemp(prefix="deployment-"))
    folder.chmod(0o755)
    try:
        yield folder
    finally:
        subprocess.run(["find", folder, "-type", "d", "-exec", "chmod", "u+w", "{}", "+"], check=True)
        shutil.rmtree(folder)


def install_wheel(folder: Path, gazetteer_dir: Path) -> Path:
    """Install the wheel and the locked libraries into *folder*, for any user to run. Return the program.

    gazetteer_dir: replaces the shipped people, which would take most of the time.
    """
    subprocess.run([_find_public_python(), "-m", "venv", "--without-pip", folder], check=True)
    (site_packages,) = folder.glob("lib/python*/site-packages")
    _link_libraries(site_packages)
    build = [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", str(folder / "dist")]
    subprocess.run(build, cwd=ROOT, check=True, capture_output=True)
    pip = [
        sys.executable,
        "-m",
        "pip",
        "--python",
        str(folder / "bin" / "python"),
        "install",
        "--no-deps",
        "--no-index",
    ]
    subprocess.run([*pip, *(folder / "dist").glob("*.whl")], check=True, capture_output=True)
    data = site_packages / "aggregator" / "people" / "data"
    for path in data.glob("*.csv"):
        path.unlink()
    for path in gazetteer_dir.glob("*.csv"):
        shutil.copyfile(path, data / path.name)
    return folder / "bin" / "aggregator"


def _find_public_python() -> Path:
    """Return this Python without links, which may lead through root's home directory."""
    python = Path(sys.executable).resolve()
    if IS_ROOT and not all(path.stat().st_mode & stat.S_IXOTH for path in python.parents):
        skip_unless_ci(f"only root can run {python}; use a Python that is installed for all users")
    return python


def _link_libraries(site_packages: Path) -> None:
    """Installing them takes a minute. Symbolic links won't do, because the checkout may be private."""
    for name in set(re.findall(r"^(\S+)==", (ROOT / "requirements.lock").read_text(encoding="utf-8"), re.MULTILINE)):
        with suppress(PackageNotFoundError):  # it is locked for another platform
            for file in distribution(name).files or ():
                source, target = Path(file.locate()), site_packages / file
                if ".." not in file.parts and source.exists() and not target.exists():
                    target.parent.mkdir(parents=True, exist_ok=True)
                    try:
                        target.hardlink_to(source)
                    except OSError:  # another file system
                        shutil.copy2(source, target)


class Deployment:
    """The installed *program* under some restrictions. settings: its environment variables, without the prefix."""

    def __init__(self, program: Path, restrictions: Restrictions, root: Path, settings: Mapping[str, str]) -> None:
        self.restrictions = restrictions
        self.root = root
        self.directory = self._move(restrictions.directory)
        self.directory.mkdir(parents=True)
        self.environment = {
            **{name: str(self._move(value)) if value[0] == "/" else value
               for name, value in restrictions.environment.items()},
            **{f"AGGREGATOR_{name}": value for name, value in settings.items()},
            "PATH": f"{program.parent}:/usr/bin:/bin",
            "HOME": "/nonexistent",
            "TMPDIR": str(self._move("/tmp")),
        }  # fmt: skip
        self._program = program
        self._user: dict[str, Any] = {}
        self._move("/tmp").mkdir()

    def restrict(self) -> None:
        """Until this is called, commands run as the administrator, or as the build of the image."""
        user_id = self.restrictions.user_id
        subprocess.run(["chmod", "-R", "a+rX,a-w", self.root], check=True)
        self.root.chmod(0o755)
        for path in map(self._move, ("/tmp", *self.restrictions.writable)):
            parent_mode = path.parent.stat().st_mode
            path.parent.chmod(0o755)
            path.mkdir(exist_ok=True)
            path.parent.chmod(parent_mode)
            subprocess.run(["chmod", "-R", "u+w", path], check=True)
            if IS_ROOT:
                subprocess.run(["chown", "-R", f"{user_id}:{user_id}", path], check=True)
        if IS_ROOT:
            self._user = {"user": user_id, "group": user_id, "extra_groups": []}

    def start(self, arguments: Sequence[str], **options: Any) -> subprocess.Popen[str]:
        """options: for Popen."""
        options = {"cwd": self.directory, "env": self.environment, "stdin": subprocess.DEVNULL, **self._user, **options}
        return subprocess.Popen([self._program, *arguments], text=True, **options)

    def run(self, *arguments: str, **options: Any) -> str:
        """Run a command that must succeed, and return its stdout."""
        with self.start(arguments, stdout=subprocess.PIPE, stderr=subprocess.PIPE, **options) as process:
            stdout, stderr = process.communicate(timeout=WAIT_LIMIT_S)
        assert process.returncode == 0, stderr
        assert not re.search("Traceback|Permission denied", stderr), stderr
        return stdout

    def _move(self, path: str) -> Path:
        return self.root / path.removeprefix("/")
