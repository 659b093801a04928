"""The recipes at the top of docs/digest.md and docs/watch.md bring a mail."""

import json
import re
import runpy
import shlex
from datetime import UTC, datetime, timedelta
from pathlib import Path
from signal import SIGTERM
from tempfile import TemporaryFile
from textwrap import dedent
from zoneinfo import ZoneInfo

import pytest

from aggregator.config.times import Recurrence
from aggregator.utils.spreadsheet import build_workbook
from tests.support.console_examples import Shell
from tests.support.forked import ROOT, ForkedProcess
from tests.support.mail import Mailbox
from tests.support.mail import mailbox as mailbox
from tests.support.ports import find_free_ports
from tests.support.project import wait_until
from tests.support.stories import unique_body
from tests.support.waiting import WAIT_LIMIT_S

pytestmark = pytest.mark.usefixtures("small_gazetteer_in_commands")
HEADLINE = "Odessa Quill opens a bakery by the harbour"
SERVE = "aggregator serve --schedule"


def read_recipe(page: str) -> str:
    """Return the first section of a page."""
    return (ROOT / "docs" / page).read_text(encoding="utf-8").split("\n## ")[1]


def read_commands(recipe: str) -> list[str]:
    (block,) = re.findall(r"```sh\n(.*?) *```", recipe, re.DOTALL)
    return dedent(block).splitlines()


@pytest.fixture
def shell(tmp_path: Path, mailbox: Mailbox) -> Shell:
    """A project with the settings of the digest's recipe, which names the mailbox's server in place of its own."""
    shell = Shell(tmp_path, MAIL_CA_CERTS=str(mailbox.ca))
    shell.run("aggregator init news --empty --contact ada@example.org")
    shell.run("cd news")
    shell.run("aggregator people add 'Odessa Quill'")
    steps = re.findall(r"`(settings/\w+\.py)`.*?```python\n(.*?) *```", read_recipe("digest.md"), re.DOTALL)
    for name, lines in steps:
        with (shell.folder / name).open("a", encoding="utf-8") as file:
            file.write(dedent(lines).replace("smtp.example.org:587", f"127.0.0.1:{mailbox.port}"))
    return shell


def add_stories(shell: Shell, *ages_hours: int) -> None:
    lines = []
    for age in ages_hours:
        published = datetime.now(UTC) - timedelta(hours=age)
        story = {"url": f"https://quay.example/{age}", "title": HEADLINE, "body": unique_body(f"bakery{age}")}
        lines.append(json.dumps(story | {"language": "en", "published": published.isoformat()}))
    (shell.folder / "stories.jsonl").write_text("\n".join(lines), encoding="utf-8")
    shell.run("aggregator index add stories.jsonl")


def test_the_recipe_of_the_digest_mails_it_and_schedules_it_for_seven(shell: Shell, mailbox: Mailbox) -> None:
    add_stories(shell, 0, 12, 24, 36)  # one is from yesterday, whenever the test runs
    send, serve = read_commands(read_recipe("digest.md"))

    shell.run(send)

    assert mailbox.recipients == [["ada@example.org"]]
    assert HEADLINE in mailbox.mails[0]["Subject"]
    assert serve == SERVE
    jobs = runpy.run_path(str(shell.folder / "settings" / "schedule.py"))["JOBS"]
    zone = ZoneInfo(runpy.run_path(str(shell.folder / "settings" / "digest.py"))["TIMEZONE"])
    midnight = datetime(2026, 7, 1, tzinfo=zone)
    assert Recurrence.parse(jobs["digest"]).next_after(midnight, zone) == midnight.replace(hour=7)


def test_the_opening_of_the_digests_guide_leads_from_a_spreadsheet_to_a_mail(shell: Shell, mailbox: Mailbox) -> None:
    add_stories(shell, 0, 12, 24, 36)
    workbook, _ = build_workbook([["Artist"], ["Odessa Quill"], ["Juniper Hale"]])
    (shell.folder / "artists.xlsx").write_bytes(workbook)
    opening = (ROOT / "docs" / "digest.md").read_text(encoding="utf-8").split("\n## ")[0]
    commands = read_commands(opening)

    for command in commands:
        shell.run(command)

    assert HEADLINE in mailbox.mails[0]["Subject"]
    assert b"Juniper Hale" in mailbox.raw[0]
    assert "\n    ".join(commands) in (ROOT / "README.md").read_text(encoding="utf-8")


def test_the_recipe_of_a_watch_mails_a_test_and_an_alert(shell: Shell, mailbox: Mailbox) -> None:
    add, test, serve = read_commands(read_recipe("watch.md"))
    shell.run(add)
    shell.run(test)
    assert "test message" in mailbox.mails[0]["Subject"]
    add_stories(shell, 0)

    _, *arguments = shlex.split(f"{serve} --port {find_free_ports(1)}")
    with TemporaryFile() as output:
        server = ForkedProcess(arguments, shell.folder, shell.environment, output, output)
        try:
            wait_until(lambda: f"odessa: {HEADLINE}" in [mail["Subject"] for mail in mailbox.mails])
        finally:
            server.send_signal(SIGTERM)
            server.wait(WAIT_LIMIT_S)
