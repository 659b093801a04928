"""The recipe at the top of docs/sites.md adds a site whose stories can then be found."""

from pathlib import Path

from tests.support.console_examples import Shell
from tests.support.forked import ROOT
from tests.support.mock_site import MockSite

PAGE = (ROOT / "docs" / "sites.md").read_text(encoding="utf-8")
INTRODUCTION, _, REST = PAGE.partition("```sh\n")
RECIPE = REST.partition("```")[0]


def test_the_lines_to_copy_come_within_the_first_300_words() -> None:
    assert len(f"{INTRODUCTION} {RECIPE}".split()) < 300


def test_the_recipe_adds_and_crawls_a_section(tmp_path: Path) -> None:
    with MockSite() as site:
        feed = site.add_feed("/celebrity/feed", "/celebrity/nova-vale-leaves-the-island")
        site.put("/celebrity/", f'<html><head><link rel="alternate" type="application/rss+xml" href="{feed}"></head>')
        shell = Shell(tmp_path, ALLOWED_PRIVATE_HOSTS=site.address, DOWNLOAD_DELAY="0", AUTOTHROTTLE_ENABLED="false")
        shell.run("aggregator init . --empty --contact ada@example.org")

        *_, results = map(shell.run, RECIPE.replace("https://news.example/", site.url("/")).splitlines())

    assert "/celebrity/nova-vale-leaves-the-island" in results
