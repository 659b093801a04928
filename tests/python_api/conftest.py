"""An index with the demo's stories."""

import os
import shutil
from pathlib import Path

import pytest

from aggregator.demo import PEOPLE
from aggregator.demo.outlets import DemoOutlets
from aggregator.demo.spiders.base import FIRST_PORT_VARIABLE
from tests.support import forked
from tests.support.demo_client import YESTERDAY_NOON
from tests.support.ports import find_free_ports

DATA_SETTINGS = {"INDEX": "embedded:var/index", "ARCHIVE_DIR": "var/archive", "DIGEST_DIR": "var/digests"}


@pytest.fixture(scope="session")
def crawled_dir(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with the index and the archive from a crawl of the demo's outlets."""
    folder, port = tmp_path_factory.mktemp("demo"), find_free_ports(4)
    with DemoOutlets(YESTERDAY_NOON, port) as outlets:
        settings = DATA_SETTINGS | {
            "SPIDER_MODULES": "aggregator.demo.spiders",
            "ALLOWED_PRIVATE_HOSTS": ",".join(outlets.addresses.values()),
            "DOWNLOAD_DELAY": "0",
            "AUTOTHROTTLE_ENABLED": "no",
            "PEOPLE_FILE": str(PEOPLE),
        }
        variables = {name: value for name, value in os.environ.items() if not name.startswith("AGGREGATOR_")}
        variables |= {f"AGGREGATOR_{name}": value.replace("var/", f"{folder}/var/") for name, value in settings.items()}
        variables |= {"PYTHONPATH": str(forked.ROOT), FIRST_PORT_VARIABLE: str(port)}
        assert forked.run(["crawl"], folder, variables).returncode == 0
    return folder


@pytest.fixture
def demo(crawled_dir: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A copy of the crawled data, which is also the working directory."""
    shutil.copytree(crawled_dir / "var", tmp_path / "var")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(forked.ROOT))
    monkeypatch.setenv("AGGREGATOR_PEOPLE_FILE", str(PEOPLE))
    for name, value in DATA_SETTINGS.items():
        monkeypatch.setenv(f"AGGREGATOR_{name}", value.replace("var/", f"{tmp_path}/var/"))
    return tmp_path
