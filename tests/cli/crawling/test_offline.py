"""A crawl on a machine without a network."""

import os
import subprocess
import sys
from pathlib import Path

from tests.support.cli import run_in_subprocess
from tests.support.mock_site import MockSite
from tests.support.waiting import WAIT_LIMIT_S

MAX_DURATION_S = 60  # from the first lookup to the last; starting Python takes long on a busy machine
# Runs a crawl in which every DNS lookup fails, so that no request can leave this machine.
OFFLINE_CRAWL_SCRIPT = """
import socket, sys, time
from aggregator.fetch.guarding.resolver import PublicResolver

async def resolve(self, host, port=0, family=socket.AF_UNSPEC):
    with open("lookups.txt", "a") as file:
        print(time.monotonic(), file=file)
    raise socket.gaierror(socket.EAI_AGAIN, "Temporary failure in name resolution")

PublicResolver.resolve = resolve
from aggregator.cli import main
sys.argv = ["aggregator", "crawl"]
main()
"""


def test_a_crawl_without_a_network_fails_quickly_with_a_short_message(project: Path) -> None:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("AGGREGATOR_")}
    environment["PYTHONPATH"] = str(Path(__file__).parents[3])
    environment["AGGREGATOR_CONTACT"] = "desk@news.example"
    result = subprocess.run(
        [sys.executable, "-c", OFFLINE_CRAWL_SCRIPT],
        cwd=project,
        env=environment,
        capture_output=True,
        text=True,
        timeout=WAIT_LIMIT_S,
    )
    assert result.returncode == 3
    assert len(result.stderr.splitlines()) <= 4
    assert " sites responded, so nothing was fetched" in " ".join(result.stderr.split())
    assert "no network" in result.stderr
    lookups_s = [float(line) for line in (project / "lookups.txt").read_text().split()]
    assert max(lookups_s) - min(lookups_s) < MAX_DURATION_S


def test_refused_connections_are_summarised_in_one_message(project: Path) -> None:
    addresses = []
    for number in range(6):
        with MockSite() as closed_site:
            addresses.append(closed_site.address)
        spec = f'class Site(NewsSpider):\n    name = "site{number}"\n    feeds = ("http://{addresses[-1]}/feed.xml",)\n'
        text = f"from aggregator.spiders.base import NewsSpider\n\n\n{spec}"
        (project / "spiders" / f"site{number}.py").write_text(text, encoding="utf-8")
    result = run_in_subprocess(
        project, "crawl", SPIDER_MODULES="spiders", ALLOWED_PRIVATE_HOSTS=",".join(addresses), DOWNLOAD_DELAY="0.1"
    )
    assert result.returncode == 3
    assert "none of the 6 sites responded, so nothing was fetched: 6 refused" in " ".join(result.stderr.split())


def test_a_crawl_without_sites_or_sources_fails(project: Path) -> None:
    without_sites = run_in_subprocess(project, "crawl", SPIDER_MODULES="spiders")
    assert without_sites.returncode == 1
    assert "there is no site to crawl" in without_sites.stderr
    spec = "from aggregator.spiders.base import NewsSpider\n\n\nclass Quay(NewsSpider):\n    name = 'quay'\n"
    (project / "spiders" / "quay.py").write_text(spec, encoding="utf-8")
    result = run_in_subprocess(project, "crawl", SPIDER_MODULES="spiders")
    assert result.returncode == 3
    assert "quay: has no feed, sitemap or listing" in result.stderr
