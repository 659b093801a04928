"""Rechecks, replays and takedowns of a story on two pages."""

import pytest

from aggregator.pipeline.archive import runs
from tests.support.mock_site import MockResponse
from tests.support.paged_story import PATH, make_html, make_paragraphs
from tests.support.project import Project

pytestmark = pytest.mark.slow
SECOND = f"{PATH}?page=2"
FIRST_TEXTS = make_paragraphs(1) + make_paragraphs(5)  # too much of the story to pass for a teaser
ALL_TEXTS = FIRST_TEXTS + make_paragraphs(2)
IGNORE_LINKS = "from aggregator.crawl.discovery import pagination\npagination.find_page_link = lambda *_: None\n"


@pytest.fixture
def project(tmp_path, site):
    project = Project(tmp_path, site.address)
    project.add_site("quay", feeds=(site.url("/feed"),))
    serve(site)
    site.add_feed("/feed", PATH)
    return project


def serve(site, second=SECOND):
    site.put(PATH, make_html(FIRST_TEXTS, second))
    site.put(second, make_html(make_paragraphs(2)))


def recheck(project, site):
    project.make_due(site.url(PATH))
    project.crawl("quay")


def describe(project, index=""):
    """Return the paragraphs of the only story, the number of its revision, and how many edits it has."""
    (story,) = project.stories(index).values()
    return story.body.split("\n\n"), story.revision, len(story.edits)


def check_replays(project):
    crawled = describe(project)
    for index in (project.index, f"embedded:{project.folder / 'empty'}"):
        assert project.run("replay", "--all", INDEX=index).status == 0
        assert describe(project, index) == crawled


@pytest.mark.parametrize("status", [200, 403])
def test_a_second_page_that_fails_replaces_nothing_and_its_later_news_is_an_edit(project, site, status):
    project.crawl("quay")
    site.responses[SECOND] = MockResponse(b"<h1>Down for maintenance</h1><p>Please try again later.</p>", status)
    recheck(project, site)
    assert describe(project) == (ALL_TEXTS, 1, 0)
    check_replays(project)
    site.put(SECOND, make_html(make_paragraphs(2) + make_paragraphs(3)))
    recheck(project, site)
    assert describe(project) == (ALL_TEXTS + make_paragraphs(3), 2, 1)
    assert site.statuses(PATH) == [200, 200, 200]  # although the first page has validators, and never changed
    check_replays(project)


def test_a_second_page_that_the_outlet_adds_makes_a_revision(project, site):
    site.put(PATH, make_html(FIRST_TEXTS))
    project.crawl("quay")
    serve(site)
    recheck(project, site)
    assert describe(project) == (ALL_TEXTS, 2, 0)
    check_replays(project)


def test_a_second_page_that_an_earlier_release_ignored_makes_no_revision(project, site):
    site.put(PATH, make_html(FIRST_TEXTS, SECOND), has_validators=False)
    old_behaviour = project.sites_dir / "old_behaviour.py"
    old_behaviour.write_text(IGNORE_LINKS, encoding="utf-8")
    project.crawl("quay")
    assert site.statuses(SECOND) == []
    old_behaviour.unlink()
    recheck(project, site)
    assert describe(project) == (ALL_TEXTS, 1, 0)
    check_replays(project)


def test_a_page_that_was_taken_down_is_not_requested(project, site):
    project.run("forget", site.url(SECOND), "--yes")
    assert "the next page was taken down" in project.crawl("quay").err
    assert site.statuses(SECOND) == []


@pytest.mark.parametrize(("second", "given"), [(SECOND, PATH), (SECOND, SECOND), (f"{PATH}-2", f"{PATH}-2")])
def test_the_takedown_of_either_page_deletes_and_blocks_both(project, site, second, given):
    serve(site, second)
    project.crawl("quay")
    project.run("forget", site.url(given), "--yes")
    site.add_feed("/feed", PATH, second)
    project.crawl("quay")
    assert project.stories() == {}
    assert [page for path in runs.walk_files(project.archive) for page in runs.read_pages(path)] == []


@pytest.mark.parametrize(("given", "other"), [(PATH, f"{PATH}-2"), (f"{PATH}-2", PATH)])
def test_a_takedown_spares_another_post_with_the_same_slug(project, site, given, other):
    site.put(f"{PATH}-2", make_html(make_paragraphs(9), title="Nova Vale records an album on board"))
    site.add_feed("/feed", PATH, f"{PATH}-2")
    project.crawl("quay")
    project.run("forget", site.url(given), "--yes")
    assert [story.url for story in project.stories().values()] == [site.url(other)]
