"""A spider whose `name` was changed: what `doctor` says, and that a takedown still holds."""

from contextlib import closing
from datetime import UTC, datetime

import pytest

from aggregator.index import open_index
from aggregator.index.takedowns import Takedown, load_takedowns, source_checksums
from tests.support.articles import make_article_html
from tests.support.mock_site import MockSite
from tests.support.project import Project

STORY = "/story/zora-quill-opens-a-bakery"
FEED, SITEMAP = "https://www.quay.example/feed/", "https://www.quay.example/news.xml"


@pytest.fixture
def site():
    with MockSite() as site:
        site.put(STORY, make_article_html("Zora Quill opens a bakery"))
        yield site


@pytest.fixture
def project(tmp_path, site):
    project = Project(tmp_path, site.address)
    project.add_site("qauy", feeds=(site.add_feed("/feed?key=opensesame", STORY),))
    return project


def rename(project, site, old_name, new_name):
    (project.sites_dir / f"{old_name}.py").unlink()
    project.add_site(new_name, feeds=(site.url("/feed?key=opensesame"),))


def crawl(project, *options):
    return project.run("crawl", *options, READ_PROCESSES="1")


def test_doctor_reports_a_new_name_until_the_old_one_is_back(project, site):
    crawl(project)
    rename(project, site, "qauy", "quay")
    assert 'set name = "qauy" again' in project.run("doctor").out
    crawl(project)
    assert 'set name = "qauy" again' in project.run("doctor").out
    rename(project, site, "quay", "qauy")
    assert "has no spider" not in project.run("doctor").out


def test_a_removed_site_is_not_taken_for_the_one_that_was_crawled_beside_it(project, site):
    project.add_site("harbour", feeds=(site.add_feed("/harbour/feed"),))
    crawl(project, "harbour")
    crawl(project, "qauy")
    (project.sites_dir / "qauy.py").unlink()
    project.add_site("other", feeds=(FEED,))
    assert "has no spider" not in project.run("doctor").out


def test_a_site_that_was_taken_down_is_not_crawled_under_a_new_name(project, site):
    project.run("forget", "qauy", "--yes")
    rename(project, site, "qauy", "quay")
    project.run("forget", "qauy", "--yes")
    result = crawl(project)
    assert (result.status, site.requests) == (0, [])
    assert "quay has the sources of qauy, which was taken down" in result.err
    assert "which was taken down" in crawl(project, "--since", "yesterday").err
    assert not site.requests
    assert "`aggregator forget qauy --undo`" in project.run("doctor").out
    with closing(open_index(project.index)) as index:
        assert "opensesame" not in repr(load_takedowns(index))

    project.run("forget", "qauy", "--undo")
    crawl(project)
    assert [story.site for story in project.stories().values()] == ["quay"]


def test_a_takedown_spares_a_site_that_already_shared_its_feed(project, site):
    project.add_site("harbour", feeds=(site.url("/feed?key=opensesame"),), sections=("story",))
    project.run("forget", "qauy", "--yes")
    crawl(project)
    assert [story.site for story in project.stories().values()] == ["harbour"]


@pytest.mark.parametrize(
    ("urls", "is_renamed"),
    [
        ((SITEMAP, FEED), True),
        (("http://quay.example/feed",), True),
        ((FEED, SITEMAP, "https://www.quay.example/latest/"), True),
        (("https://www.quay.example/music/feed/",), False),
        (("https://www.quay.example/music/feed/", SITEMAP), False),
        ((), False),
    ],
)
def test_a_site_is_recognised_by_its_sources_and_not_by_its_domain(urls, is_renamed):
    sources = source_checksums((FEED, SITEMAP))
    takedown = Takedown("qauy", True, datetime(2026, 11, 23, tzinfo=UTC), "editor", sources=sources)
    assert takedown.is_renamed_as("quay", urls) == is_renamed
