"""Virtual environments that contain only the program and its libraries, as after a user's `pip install`."""

import os
import subprocess
import sys
import venv
from collections.abc import Iterator
from pathlib import Path

from tests.support.waiting import WAIT_LIMIT_S

OWN_PACKAGES = ("aggregator", "celebrity_aggregator", "_celebrity_aggregator", "_editable_impl_celebrity_aggregator")
PYTEST_SCRIPT = "import pytest\n\nraise SystemExit(pytest.main())\n"
SCRAPY_SCRIPT = "from scrapy.cmdline import execute\n\nif __name__ == '__main__':\n    execute()\n"


class VirtualEnv:
    """A new environment. It links to the libraries of the current one, because installing them takes minutes."""

    def __init__(self, folder: Path) -> None:
        venv.create(folder, symlinks=True, with_pip=False)
        self.bin_dir = folder / "bin"
        (site_packages,) = folder.glob("lib/python*/site-packages")
        for library in _installed_libraries():
            if not (site_packages / library.name).exists():
                (site_packages / library.name).symlink_to(library)

    def install(self, *requirements: str) -> None:
        """Run `pip install` without dependencies, which are already linked."""
        options = ("--quiet", "--no-deps", "--no-build-isolation", "--no-index", "--disable-pip-version-check")
        self.run("python", "-m", "pip", "install", *options, *requirements, cwd=self.bin_dir)
        for name, script in (("scrapy", SCRAPY_SCRIPT), ("pytest", PYTEST_SCRIPT)):
            (self.bin_dir / name).write_text(f"#!{self.bin_dir / 'python'}\n{script}")
            (self.bin_dir / name).chmod(0o755)

    def run(self, *command: str, cwd: Path, returncode: int = 0, **settings: str) -> str:
        """Run an installed program, check its exit status and return its stdout."""
        result = subprocess.run(
            **self.popen_arguments(*command, cwd=cwd, **settings),
            capture_output=True,
            text=True,
            timeout=WAIT_LIMIT_S,
        )
        assert result.returncode == returncode, result.stderr + result.stdout
        return result.stdout

    def popen_arguments(self, program: str, *arguments: str, cwd: Path, **settings: str) -> dict[str, object]:
        """Return the keyword arguments of `subprocess.Popen`. *settings* become environment variables."""
        ignored = ("AGGREGATOR_", "SCRAPY_", "PYTHONPATH")
        variables = {name: value for name, value in os.environ.items() if not name.startswith(ignored)}
        variables["PATH"] = f"{self.bin_dir}{os.pathsep}{variables.get('PATH', '')}"
        variables |= {f"AGGREGATOR_{name}": value for name, value in settings.items()}
        return {"args": [str(self.bin_dir / program), *arguments], "cwd": cwd, "env": variables}


def _installed_libraries() -> Iterator[Path]:
    for folder in map(Path, sys.path):
        if folder.name == "site-packages" and folder.is_dir():
            yield from (
                path
                for path in folder.iterdir()
                if path.name.partition("-")[0].partition(".")[0] not in OWN_PACKAGES and path.suffix != ".pth"
            )
