"""Each command in docs/troubleshooting.md works, and shows what the page says it does."""

import json
import re
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from tests.support.console_examples import Shell
from tests.support.forked import ROOT
from tests.support.mock_site import MockSite
from tests.support.noon import find_zone_at_noon
from tests.support.pages import TITLE, make_article
from tests.support.project import Project

pytestmark = pytest.mark.usefixtures("small_gazetteer_in_commands")
PAGE = (ROOT / "docs" / "troubleshooting.md").read_text(encoding="utf-8")
COMMANDS = [*re.findall(r"^aggregator .+", PAGE, re.MULTILINE), *re.findall(r"`(aggregator watch [^`]+)`", PAGE)]
HEADLINE = "Nova Vale buys the lighthouse on the island"
OTHER_STORY = {"url": "https://quay.example/keys", "title": "A singer gets the keys", "published": "2020-05-01"}
EXPECTED_OUTPUT = {
    "aggregator doctor": "2 stories",
    "aggregator health": "healthy",
    "aggregator schedule": "crawl paper",
    "aggregator sites check SITE": "1 of 1 sites passed",
    "aggregator quarantine list": "",
    "aggregator read URL": HEADLINE,
    "aggregator read URL --format jsonl | aggregator index add -": "1 story",
    "aggregator watch list": "none yet",
    "aggregator watch test WATCH": "alerts",
    "aggregator watch check WATCH --dry-run": HEADLINE,
    "aggregator search QUERY": HEADLINE,
    "aggregator digest --out - --format text": HEADLINE,
    "aggregator digest send": "sent",
    "aggregator digest --again --out - --format text": HEADLINE,
    "aggregator digest --celebrity PERSON --out - --format text": HEADLINE,
    "aggregator correct URL --merge-event OTHER_URL": "Merged an event",
    "aggregator story URL": "Nova Vale",
    "aggregator people find PERSON": "nova-vale",
    "aggregator watch resume WATCH": "nova",
}


def run_line(shell: Shell, line: str) -> str:
    """Run a command, or two that are joined by a pipe, for which a file stands in."""
    first, _, second = line.partition(" | ")
    output = shell.run(first)
    if not second:
        return output
    (shell.folder / "piped").write_text(output, encoding="utf-8")
    return shell.run(second.removesuffix("-") + "piped")


def test_each_command_shows_what_the_page_says(tmp_path: Path) -> None:
    yesterday = datetime.now(UTC) - timedelta(hours=18)
    date = f'<meta property="article:published_time" content="{yesterday.isoformat()}">'
    with MockSite() as site:
        site.put("/story/lighthouse", make_article(head=date).replace(TITLE, HEADLINE))
        shell = Shell(tmp_path)
        shell.run("aggregator init . --empty --contact ada@example.org")
        project = Project(tmp_path, site.address)
        project.add_site("paper", feeds=(site.add_feed("/feed", "/story/lighthouse"),))
        shell.environment.update(project.environment(TIMEZONE=find_zone_at_noon(), DIGEST_TO="file:var/sent"))
        shell.run("aggregator people add 'Nova Vale' --occupation singer")
        shell.run("aggregator watch add nova 'Nova Vale' --to file:var/alerts")
        shell.run("aggregator crawl")
        (tmp_path / "other.jsonl").write_text(json.dumps(OTHER_STORY), encoding="utf-8")
        shell.run("aggregator index add other.jsonl")
        values = {
            "OTHER_URL": OTHER_STORY["url"],
            "SITE": "paper",
            "URL": site.url("/story/lighthouse"),
            "WATCH": "nova",
            "QUERY": "lighthouse",
            "PERSON": "'Nova Vale'",
        }

        for command in COMMANDS:
            output = run_line(shell, " ".join(values.get(word, word) for word in command.split()))
            assert EXPECTED_OUTPUT[command] in output, f"$ {command}\n{output}"
    assert set(EXPECTED_OUTPUT) == set(COMMANDS)
