"""The recipe in docs/serving.md leads to a private service that works behind nginx."""

import os
import re
import shutil
import ssl
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import httpx2
import pytest

from tests.support.deployments import install_wheel, make_public_folder
from tests.support.forms import FormUser, find_link_in_last_mail, get_notices
from tests.support.mail import Mailbox, run_mail_server
from tests.support.mock_site import MockSite
from tests.support.pages import TITLE, make_article
from tests.support.project import wait_until
from tests.support.server_recipe import HOST, PAGE, STEPS, RecipeServer
from tests.support.waiting import WAIT_LIMIT_S

pytestmark = pytest.mark.timeout(1500)
PUBLISHED = (datetime.now(UTC) - timedelta(hours=26)).astimezone(ZoneInfo("Europe/London"))  # on a day that has ended
SETTINGS = {
    "SPIDER_MODULES": "spiders",  # no command can reach a real site
    "DOWNLOAD_DELAY": "0",
    "READ_PROCESSES": "1",
    "WEB_RATE": "1000",
    "JOBS": "{}",  # each would start a process at once
}


@dataclass(frozen=True, slots=True)
class Installation:
    """The result of the recipe. key: the first editor's. readers_key: one that only reads."""

    server: RecipeServer
    mailbox: Mailbox
    key: str
    readers_key: str

    def connect(self, **options: Any) -> httpx2.Client:
        """Return a client for nginx. options: for httpx2.Client."""
        trusted = ssl.create_default_context(cafile=self.server.certificate)
        address = self.server.address
        return httpx2.Client(base_url=address, verify=trusted, timeout=WAIT_LIMIT_S, trust_env=False, **options)


@pytest.fixture(scope="module")
def installation(small_gazetteer_dir: Path) -> Iterator[Installation]:
    """Follow the recipe with a site on loopback instead of the shipped ones, and wait until it has been crawled."""
    with make_public_folder() as root, run_mail_server(root) as mailbox, MockSite() as site, ExitStack() as processes:
        server = RecipeServer(root, mailbox, SETTINGS | {"ALLOWED_PRIVATE_HOSTS": site.address}, processes)
        install_wheel(root / "opt" / "aggregator", small_gazetteer_dir)
        server.follow(STEPS[0])
        date = f'<meta property="article:published_time" content="{PUBLISHED.isoformat()}">'
        site.put("/story/lighthouse", make_article(head=date))
        server.run(f"aggregator sites add {site.add_feed('/feed', '/story/lighthouse')} --name paper")
        output = "".join(map(server.follow, STEPS[1:]))
        wait_until(lambda: "crawl paper: " in (root / "service.log").read_text(), poll_s=0.2)
        yield Installation(server, mailbox, *re.findall(r"agg_\w+", output))


@pytest.fixture
def visitor(installation: Installation) -> Iterator[httpx2.Client]:
    """Somebody who has no key."""
    with installation.connect() as client:
        yield client


@pytest.fixture
def reader(installation: Installation) -> Iterator[httpx2.Client]:
    """A feed reader, which sends its key as a password."""
    with installation.connect(auth=("anybody", installation.readers_key)) as client:
        yield client


@pytest.fixture
def program(installation: Installation) -> Iterator[httpx2.Client]:
    """A program that has the editor's key."""
    with installation.connect(headers={"Authorization": f"Bearer {installation.key}"}) as client:
        yield client


def is_refused(response: httpx2.Response) -> bool:
    return response.status_code == 401 or response.headers.get("Location", "").startswith("/sign-in?")


def test_the_lines_to_copy_begin_within_the_first_300_words() -> None:
    assert len(PAGE.partition(STEPS[0])[0].split()) < 300


def test_http_redirects_to_https(installation: Installation, visitor: httpx2.Client) -> None:
    response = visitor.get(f"http://127.0.0.1:{installation.server.http_port}/search?q=quill")
    assert (response.status_code, response.headers["Location"]) == (301, f"https://{HOST}/search?q=quill")


@pytest.mark.parametrize("path", ["/search?q=lighthouse", "/feeds/search.atom", "/api/v1/search", "/search.csv"])
def test_only_a_reader_with_a_key_gets_the_news(reader: httpx2.Client, visitor: httpx2.Client, path: str) -> None:
    assert "/story/lighthouse" in reader.get(path).raise_for_status().text
    assert is_refused(visitor.get(path))
    assert is_refused(visitor.get(path, auth=("reader", "wrong")))
    assert is_refused(visitor.get(path, headers={"Authorization": "Bearer wrong"}))


@pytest.mark.parametrize("path", ["/", "/digests", "/pictures/1", "/api/v1/openapi.json"])
def test_other_pages_need_a_key_too(visitor: httpx2.Client, path: str) -> None:
    assert is_refused(visitor.get(path))


def test_an_installation_that_takes_only_the_new_nginx_conf_does_not_become_public(installation: Installation) -> None:
    with make_public_folder() as root, ExitStack() as processes:
        server = RecipeServer(root, installation.mailbox, SETTINGS, processes)
        (root / "opt").symlink_to(installation.server.root / "opt")
        server.follow(STEPS[0])
        shutil.copy(installation.server.root / "srv/aggregator/spiders/paper.py", root / "srv/aggregator/spiders")
        for step in STEPS[1:4]:
            server.follow(step.replace("AGGREGATOR_WEB_PRIVATE=true\n", ""))
        with replace(installation, server=server).connect() as visitor:
            for path in ("/", "/api/v1/search", "/feeds/search.atom", "/feeds/watches/..%2Fsearch.atom"):
                response = visitor.get(path, headers={"X-Require-Private": ""})
                assert (response.status_code, "WEB_PRIVATE is off" in response.text) == (503, True)


@pytest.mark.parametrize("path", ["/metrics", "/healthz", "/readyz"])
def test_not_even_a_reader_gets_the_endpoints_for_monitoring(reader: httpx2.Client, path: str) -> None:
    assert reader.get(path).status_code == 403


def test_a_feed_links_to_the_public_address(installation: Installation, reader: httpx2.Client) -> None:
    assert f'href="{installation.server.address}/feeds/search.atom' in reader.get("/feeds/search.atom").text


def test_an_editor_signs_in_and_submits_a_form(installation: Installation, visitor: httpx2.Client) -> None:
    visitor.headers["Origin"] = installation.server.address
    editor = FormUser(visitor, None)  # type: ignore[arg-type]
    form = editor.press(editor.open("/corrections/people"), "Sign in", key=installation.key)
    assert [cookie.secure for cookie in visitor.cookies.jar] == [True]
    added = editor.press(form, "Add the person", name="Mira Solano")
    assert "Added the person Mira Solano" in get_notices(added)


def test_a_key_adds_a_watch_whose_feed_needs_no_key(program: httpx2.Client, visitor: httpx2.Client) -> None:
    watch = {"name": "coast", "query": "lighthouse", "to": ["feed"]}
    assert program.post("/api/v1/watchlists", json=watch).status_code == 201
    (path,) = re.findall(r"/feeds/watches/[\w-]+\.atom", program.get("/api/v1/watchlists/coast").text)
    assert "coast" in visitor.get(path).raise_for_status().text


def test_the_last_step_sends_a_mail(installation: Installation) -> None:
    assert installation.mailbox.recipients[0] == ["ada@example.org"]


def test_a_broken_site_is_reported_by_mail(installation: Installation) -> None:
    installation.server.run("echo 'not Python' > /srv/aggregator/spiders/broken.py; ! aggregator health --tell")
    assert installation.mailbox.recipients[-1] == ["ada@example.org"]
    assert "broken" in installation.mailbox.mails[-1]["Subject"]


def test_a_recipient_unsubscribes_without_a_key(installation: Installation, visitor: httpx2.Client) -> None:
    server, mailbox = installation.server, installation.mailbox
    server.run(f"aggregator digest send --date {PUBLISHED.date()} --to mail:cy@example.org")
    assert TITLE in mailbox.mails[-1].get_body(("plain",)).get_content()  # type: ignore[union-attr]
    path = find_link_in_last_mail(mailbox, "unsubscribe")
    assert f"<{server.address}{path}>" in mailbox.mails[-1]["List-Unsubscribe"]

    page = FormUser(visitor, None).open(path)  # type: ignore[arg-type]
    files = page.xpath("//script/@src | //link[@rel='stylesheet' or @rel='icon']/@href")
    assert {visitor.get(file).status_code for file in files} == {200}
    response = visitor.post(path, data={"List-Unsubscribe": "One-Click"})
    assert 'value="subscribe"' in response.raise_for_status().text
    assert path not in (server.root / "etc" / "nginx" / "access.log").read_text()


def test_the_link_to_confirm_an_address_needs_no_key(visitor: httpx2.Client) -> None:
    assert "Copy all of it from the mail" in visitor.get("/confirm/cut/off").text


def test_the_daily_backup_is_intact_and_replaces_those_that_are_old(installation: Installation) -> None:
    backups = installation.server.root / "var" / "backups" / "aggregator"
    first = min(backups.glob("*Z"))
    old, notes = backups / "20200101T000000Z", backups / "notes"
    for folder in (old, notes):
        folder.mkdir()
        os.utime(folder, (0, 0))
    installation.server.run("/etc/cron.daily/aggregator-backup")
    assert (old.exists(), notes.exists(), first.exists()) == (False, True, True)
    assert "is intact" in installation.server.run("aggregator restore /var/backups/aggregator --check")


def test_a_backup_is_restored_on_a_new_server(installation: Installation) -> None:
    old_root = installation.server.root
    private_file = "/srv/aggregator/settings/index.py"
    installation.server.run(f"chown -R aggregator {private_file} && chmod 600 {private_file}")
    installation.server.run("/etc/cron.daily/aggregator-backup")
    (restore,) = re.findall(r"^    (.+ restore .+)", PAGE, re.MULTILINE)
    change_owner = "\n".join(re.findall(r"^    (.*chown .+)", PAGE, re.MULTILINE))
    with make_public_folder() as root, ExitStack() as processes:
        server = RecipeServer(root, installation.mailbox, SETTINGS, processes)
        (root / "opt").symlink_to(old_root / "opt")
        shutil.copytree(old_root / "var/backups/aggregator", root / "var/backups/aggregator")

        server.follow(re.sub(r".+ init .+", restore, STEPS[0]))
        server.run(change_owner)

        assert TITLE in server.run("aggregator search lighthouse")
        assert "paper" in server.run("aggregator sites list")
        assert "ada" in server.run("aggregator keys list")
        assert server.run(f"stat -c %a /srv/aggregator/var {private_file}").split() == ["750", "600"]
