"""Fixtures for the tests of `crawl --since`."""

import pytest

from tests.support.archive_site import ArchiveSite
from tests.support.project import Project


@pytest.fixture
def site():
    with ArchiveSite() as site:
        yield site


@pytest.fixture
def project(tmp_path, site):
    return Project(tmp_path, site.address)


@pytest.fixture
def backfill(project):
    """A function that fetches the past of the site "quay", checks the exit status, and returns the report."""

    def run(days=100, status=0, **settings):
        result = project.crawl("quay", "--since", f"{days} days ago", RETRY_TIMES="0", **settings)
        assert result.status == status, result.out + result.err
        return result.stats["quay"]["backfill"]

    return run


@pytest.fixture
def stored(project, site):
    """A function that returns the posts that are in the index."""

    def list_posts():
        titles = [story.title for story in project.stories().values()]
        return [post for post in site.posts for title in titles if title == post.title]

    return list_posts
