"""`aggregator replay --site`, with and without `--reselect`."""

import shutil
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.model import Page
from aggregator.pipeline.archive import runs
from aggregator.pipeline.archive.compaction import compact
from aggregator.pipeline.archive.runs import DONE, ArchiveWriter
from tests.support.articles import make_article_html
from tests.support.project import Project

FETCHED = datetime(2026, 11, 23, 9, tzinfo=UTC)
HOUR = timedelta(hours=1)
URL = "https://quay.example/news/zora-quill-opens-a-bakery"
FEEDS = ("https://quay.example/feed",)
SELECTOR = "\n    def edit_item(self, item, response):\n        item['authors'] = {}\n"


@pytest.fixture
def project(tmp_path):
    """Two sites have one archived page each, with a wrong author. Neither is indexed."""
    project = Project(tmp_path)
    project.add_site("quay", feeds=FEEDS)
    body = make_article_html("Zora Quill opens a bakery").encode()
    with ArchiveWriter(project.archive) as writer:
        for site in ("quay", "harbour"):
            writer.write(
                Page(URL.replace("quay", site), body, site, FETCHED, spider_values={"authors": ["Share This"]})
            )
    writer.path.rename(writer.path.with_name("20261123T090000Z-0.warc.gz"))
    return project


def extend_spider(project, code):
    with (project.sites_dir / "quay.py").open("a", encoding="utf-8") as file:
        file.write(code)


def replay(project, *options):
    return project.run("replay", *options, READ_PROCESSES="1", TIMEZONE="UTC")


def read_archive(project):
    return [path.read_bytes() for path in runs.walk_files(project.archive)]


def test_a_site_is_replayed_with_its_archived_values_even_without_a_spider(project):
    assert replay(project, "--site", "harbour", "--since", "2026-11-23", "--until", "2026-11-23").status == 0
    assert [(story.site, story.authors) for story in project.stories().values()] == [("harbour", ("Share This",))]


@pytest.mark.parametrize("period", [("--since", "2026-11-24"), ("--reselect", "--until", "2026-11-22")])
def test_a_period_without_pages_is_reported(project, period):
    assert "no page of quay that was fetched in this period" in replay(project, "--site", "quay", *period).err


def test_a_dry_run_shows_what_the_real_one_does(project):
    extend_spider(project, SELECTOR.format("'Ines Calloway'"))
    archive = read_archive(project)
    preview = replay(project, "--site", "quay", "--reselect", "--dry-run")
    assert preview.out == f'{URL}\n  old authors: ["Share This"]\n  new authors: ["Ines Calloway"]\n'
    assert preview.err == "would replace the spider's values on 1 of 1 page\n"
    assert (read_archive(project), project.stories()) == (archive, {})
    assert replay(project, "--site", "quay", "--reselect").status == 0
    assert [story.authors for story in project.stories().values()] == [("Ines Calloway",)]


def test_a_repair_survives_if_the_archive_is_copied_over_a_restored_one(project, tmp_path):
    page, _ = runs.read_pages(*runs.list_files(project.archive, DONE))
    with ArchiveWriter(project.archive) as writer:
        writer.write(replace(page, fetched=FETCHED + HOUR))
    writer.path.rename(writer.path.with_name("20261123T100000Z-0.warc.gz"))
    backup = shutil.copytree(project.archive, tmp_path / "backup")
    extend_spider(project, SELECTOR.format("'Ines Calloway'"))
    replay(project, "--site", "quay", "--reselect")
    compact(project.archive, FETCHED + 100 * HOUR, pack=True)
    repaired = read_archive(project)
    shutil.copytree(backup, project.archive, dirs_exist_ok=True)
    assert replay(project, "--all").status == 0
    assert [story.authors for story in project.stories().values() if story.site == "quay"] == [("Ines Calloway",)]
    assert read_archive(project) == repaired


def test_a_selector_that_raises_an_error_needs_attention(project):
    extend_spider(project, SELECTOR.format("response.css('.missing::text').get().strip()"))
    result = replay(project, "--site", "quay", "--reselect")
    assert result.status == 3
    assert "the old values stay on 1 page: edit_item raised AttributeError at quay.py, line" in result.err


@pytest.mark.parametrize(
    ("code", "options", "message"),
    [
        ("", ["--reselect"], "add --site SITE"),
        ("", ["--all", "--since", "yesterday"], "add --site SITE"),
        ("", ["--site", "quay", "--all"], "mutually exclusive"),
        ("", ["--site", "quay", "--dry-run"], "add --reselect"),
        ("", ["--site", "qauy"], "did you mean quay?"),
        ("", ["--site", "harbour", "--reselect"], "Unknown site 'harbour'"),
        ("", ["--site", "quay", "--reselect", "--since", "soonish"], "soonish"),
        ("", ["--site", "quay", "--reselect", "--since", "2026-11-24", "--until", "2026-11-22"], "swap them"),
        ("    def parse(self, response): pass\n", ["--site", "quay", "--reselect"], "overrides `parse`"),
        ("import scrapy\nclass Quay(scrapy.Spider): name = 'quay'\n", ["--site", "quay", "--reselect"], "plain Scrapy"),
        ("    def edit_item(\n", ["--site", "quay", "--reselect"], "cannot be imported"),
    ],
)
def test_bad_input_changes_nothing(project, code, options, message):
    extend_spider(project, code)
    archive = read_archive(project)
    result = replay(project, *options)
    assert (result.status, read_archive(project), project.stories()) == (1, archive, {})
    assert message in result.err
