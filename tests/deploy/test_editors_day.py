"""An editor's day under the restrictions of the systemd unit and of the image. Neither systemd nor a container runs."""

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import httpx2
import pytest

from tests.support.deployments import Deployment, Restrictions, install_wheel, make_public_folder
from tests.support.forms import FormUser, get_notices
from tests.support.mail import Mailbox, run_mail_server
from tests.support.mock_site import MockSite
from tests.support.noon import find_zone_at_noon
from tests.support.pages import TITLE, make_article
from tests.support.ports import find_free_ports
from tests.support.project import SITES_PACKAGE, Project, wait_until
from tests.support.waiting import WAIT_LIMIT_S

pytestmark = pytest.mark.timeout(1500)
POLL_S = 0.2
EARLIER_CHANGE = {"number": 1, "at": "2026-01-01T00:00:00+00:00", "do": "add", "with": {"name": "Teo Brandt"}}


@pytest.fixture(scope="module")
def program(small_gazetteer_dir: Path) -> Iterator[Path]:
    with make_public_folder() as folder:
        yield install_wheel(folder, small_gazetteer_dir)


@pytest.fixture
def root() -> Iterator[Path]:
    with make_public_folder() as folder:
        yield folder


@pytest.fixture
def site() -> Iterator[MockSite]:
    with MockSite() as site:
        date = f'<meta property="article:published_time" content="{datetime.now(UTC).isoformat()}">'
        site.put("/story/lighthouse", make_article(head=date))
        yield site


@pytest.fixture
def mailbox(root: Path) -> Iterator[Mailbox]:
    with run_mail_server(root) as mailbox:
        yield mailbox


def deploy(program: Path, restrictions: Restrictions, root: Path, site: MockSite, mailbox: Mailbox) -> Deployment:
    """With one site and a mail server, both on loopback."""
    Project(root).add_site("paper", feeds=(site.add_feed("/feed", "/story/lighthouse"),))
    settings = {
        "SPIDER_MODULES": SITES_PACKAGE,
        "ALLOWED_PRIVATE_HOSTS": site.address,
        "CONTACT": "desk@example.org",
        "DOWNLOAD_DELAY": "0",
        "READ_PROCESSES": "1",
        "TIMEZONE": find_zone_at_noon(),
        "WEB_RATE": "1000",
        "JOBS": "{}",  # each would start a process at once; the day runs those that it needs
        "MAIL_SERVER": f"smtp://127.0.0.1:{mailbox.port}",
        "MAIL_CA_CERTS": str(mailbox.ca),
        "MAIL_FROM": "news@example.org",
        "DIGEST_TO": "readers@example.org",
    }
    deployment = Deployment(program, restrictions, root, settings)
    deployment.environment["PYTHONPATH"] = str(root)
    return deployment


@contextmanager
def serve(deployment: Deployment, log_file: Path) -> Iterator[httpx2.Client]:
    """Run the shipped command, but on loopback. It must stop when it is told to, and log no error."""
    port = find_free_ports(1)
    arguments = (*deployment.restrictions.arguments, "--host", "127.0.0.1", "--port", str(port))
    with (
        log_file.open("w") as log,
        deployment.start(arguments, stdout=log, stderr=log) as server,
        httpx2.Client(base_url=f"http://127.0.0.1:{port}", timeout=WAIT_LIMIT_S, trust_env=False) as client,
    ):

        def is_healthy() -> bool:
            assert server.poll() is None, log_file.read_text()
            with suppress(httpx2.ConnectError):
                return client.get("/healthz").is_success
            return False

        try:
            wait_until(is_healthy, poll_s=POLL_S)
            yield client
        finally:
            server.terminate()
    assert not re.search("Traceback|Permission denied|ERROR|: failed", log_file.read_text()), log_file.read_text()


def work_through_a_day(deployment: Deployment, mailbox: Mailbox, log_file: Path) -> Path:
    """Crawl, sign in, add a person, correct, alert, digest and back up. Return the backup."""
    key = re.findall(r"agg_\w+", deployment.run("keys", "add", "ada", "--may", "review"))[0]
    deployment.run("watch", "add", "coast", "lighthouse", "--to", "mail:ada@example.org")
    with serve(deployment, log_file) as client:
        if "--schedule" not in deployment.restrictions.arguments:
            deployment.run("crawl")
        else:
            wait_until(lambda: "crawl paper: " in log_file.read_text(), poll_s=POLL_S)

        def search(query: str) -> Any:
            return client.get("/api/v1/search", params={"q": query}).raise_for_status().json()["stories"]

        (story,) = search("lighthouse")
        editor = FormUser(client, None)  # type: ignore[arg-type]
        editor.press(editor.open("/sign-in"), "Sign in", key=key)
        added = editor.press(editor.open("/corrections/people"), "Add the person", name="Mira Solano")
        assert "Added the person Mira Solano" in get_notices(added)
        wait_until(lambda: search('about:"Mira Solano"'), poll_s=POLL_S)  # the server retags in a child process
        corrected = editor.press(editor.open(f"/stories/{story['id']}/correct"), "Only mentioned")
        assert "Mira Solano" in get_notices(corrected)
        assert not search('about:"Mira Solano"')

        assert "1 delivered" in deployment.run("job", "alerts")
        today = datetime.now(ZoneInfo(deployment.environment["AGGREGATOR_TIMEZONE"])).date()
        editor.press(editor.open(f"/editor/{today}"), "Send to all")
        assert mailbox.recipients == [["ada@example.org"], ["readers@example.org"]]
        assert all(TITLE in mail.get_body(("plain",)).get_content() for mail in mailbox.mails)  # type: ignore[union-attr]
        backup = deployment.directory / deployment.run("backup", "var/backups").strip()
    assert list(deployment.directory.glob("var/cache/gazetteer/*.sqlite")), "each command builds the gazetteer"
    return backup


def test_a_day_under_the_systemd_unit(
    program: Path, root: Path, site: MockSite, mailbox: Mailbox, tmp_path: Path
) -> None:
    deployment = deploy(program, Restrictions.of_unit("aggregator.service"), root, site, mailbox)
    deployment.run("init", ".")
    (deployment.directory / "settings" / "people.jsonl").write_text(json.dumps(EARLIER_CHANGE) + "\n")
    deployment.restrict()

    backup = work_through_a_day(deployment, mailbox, tmp_path / "log")

    restored = root / "tmp" / "restored"
    restored.mkdir()
    restored.chmod(0o777)
    deployment.run("restore", str(backup), cwd=restored)
    changes = deployment.run("people", "log", cwd=restored)
    assert "Teo Brandt" in changes
    assert "Mira Solano" in changes


def test_a_day_in_the_image(program: Path, root: Path, site: MockSite, mailbox: Mailbox, tmp_path: Path) -> None:
    deployment = deploy(program, Restrictions.of_image(), root, site, mailbox)
    deployment.run("people", "find", "zendaya")  # the build fills the cache
    deployment.restrict()

    backup = work_through_a_day(deployment, mailbox, tmp_path / "log")

    assert "Mira Solano" in (backup / "people" / "people.jsonl").read_text()


def test_both_units_have_the_same_restrictions_and_can_write_only_to_var() -> None:
    service, timer = map(Restrictions.of_unit, ("aggregator.service", "aggregator-due.service"))
    assert (timer.directory, timer.environment) == (service.directory, service.environment)
    assert timer.writable == service.writable == (f"{service.directory}/var",)
