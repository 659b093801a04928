"""Runs a site check in a forked process, because Scrapy can start only once in each process.

The call and its result are passed as pickles, through a temporary file.
"""

import os
import pickle
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import settings
from aggregator.config import Config
from aggregator.operations.sites.check import SiteCheck, check_sites
from aggregator.operations.sites.inspection import SiteInspection, inspect_site
from aggregator.spiders.base import NewsSpider
from tests.support import forked
from tests.support.waiting import WAIT_LIMIT_S
from tests.support.warning_filters import apply_warning_filters


def make_check_config(*hosts: str) -> Config:
    """Return settings without delays or retries that allow these loopback addresses."""
    defaults = {name: value for name, value in vars(settings).items() if name.isupper()}
    overrides = {
        "DOWNLOAD_DELAY": 0,
        "AUTOTHROTTLE_ENABLED": False,
        "RETRY_TIMES": 0,
        "DOWNLOAD_TIMEOUT": 20,
        "READ_STAGES": ("pipelines.extract.Extract", "pipelines.date.Date", "pipelines.kind.Kind"),
        "ALLOWED_PRIVATE_HOSTS": hosts,
    }
    return Config.load(defaults | overrides)


def check_in_subprocess(specs: Sequence[Mapping[str, Any]], *hosts: str) -> tuple[SiteCheck, ...]:
    """Call `check_sites` for spiders with these class attributes."""
    return _call_in_subprocess(_check, specs, hosts)


def inspect_in_subprocess(url: str, *hosts: str) -> SiteInspection:
    """Call `inspect_site` for a URL."""
    return _call_in_subprocess(_inspect, url, hosts)


def _check(specs: Sequence[Mapping[str, Any]], hosts: Sequence[str]) -> tuple[SiteCheck, ...]:
    spiders = [type("Site", (NewsSpider,), {"name": f"site{n}", **spec}) for n, spec in enumerate(specs)]
    return check_sites(make_check_config(*hosts), spiders)


def _inspect(url: str, hosts: Sequence[str]) -> SiteInspection:
    return inspect_site(make_check_config(*hosts), url)


def _call_in_subprocess(function: Any, *arguments: object) -> Any:
    with TemporaryDirectory() as folder:
        path = Path(folder) / "call.pickle"
        path.write_bytes(pickle.dumps((function, arguments)))
        process = forked.run([str(path)], forked.ROOT, os.environ, timeout=WAIT_LIMIT_S, program=__name__)
        assert process.returncode == 0, process.stderr
        return pickle.loads(path.read_bytes())


def _run_pickled_call(path: Path) -> None:
    function, arguments = pickle.loads(path.read_bytes())
    apply_warning_filters()
    path.write_bytes(pickle.dumps(function(*arguments)))


if __name__ == "__main__":
    _run_pickled_call(Path(sys.argv[1]))
